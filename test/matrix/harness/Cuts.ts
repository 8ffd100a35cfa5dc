/** The splits of a story's network, by the names of nodes and players. */
export class Cuts {
  private sides: ReadonlyArray<ReadonlyArray<string>> = []
  private readonly withDatabase = new WeakSet<ReadonlyArray<string>>()
  /** Called after each change. */
  readonly listeners = new Set<() => void>()

  add(side: ReadonlyArray<string>): void {
    this.set([...this.sides, side])
  }

  /** Like `add`, but both sides reach the database. */
  isolate(side: ReadonlyArray<string>): void {
    this.withDatabase.add(side)
    this.add(side)
  }

  clear(): void {
    this.set([])
  }

  separate(one: string, other: string): boolean {
    const sides = this.sides.filter((side) => other !== "database" || !this.withDatabase.has(side))
    return sides.some((side) => side.includes(one) !== side.includes(other))
  }

  /** A player whom no cut names reaches both sides, so that both can be played on. */
  keepFrom(player: string, node: string): boolean {
    return this.sides.some((side) => side.includes(player) && !side.includes(node))
  }

  private set(sides: Cuts["sides"]): void {
    this.sides = sides
    for (const listener of this.listeners) listener()
  }
}
