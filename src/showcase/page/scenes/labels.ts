/** Chooses which name labels to draw when players are close together. */

export interface Box {
  readonly left: number
  readonly top: number
  readonly right: number
  readonly bottom: number
}

const touch = (a: Box, b: Box): boolean => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom

/** Returns the boxes that do not overlap an earlier chosen one. Pass the most important first. */
export const legible = <A extends Box>(boxes: ReadonlyArray<A>): ReadonlySet<A> => {
  const found = new Set<A>()
  for (const box of boxes) {
    if (![...found].some((other) => touch(other, box))) found.add(box)
  }
  return found
}
