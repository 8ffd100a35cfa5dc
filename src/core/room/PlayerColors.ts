/**
 * The sixteen default player colours, enough for the largest built-in game. They are distinguishable on light and dark
 * themes.
 */
export const playerColors: ReadonlyArray<string> = (
  "#e8503a #3f9bdc #3fa35b #c24fb8 #f28a2e #1fa39a #8257d4 #ea5f8b "
  + "#4a63d8 #8a9a3b #a8694a #70809a #d4a51c #5cc8a8 #9c3d54 #7a5c9e"
).split(" ")

/** The requested colour if it is free, otherwise the next free one. If all are taken, the requested one. */
export const unlike = (preferred: string, taken: ReadonlySet<string>): string => {
  if (!taken.has(preferred)) return preferred
  const from = playerColors.indexOf(preferred) + 1
  for (let i = 0; i < playerColors.length; i++) {
    const color = playerColors[(from + i) % playerColors.length]!
    if (!taken.has(color)) return color
  }
  return preferred
}
