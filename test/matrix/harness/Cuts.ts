/** The splits and the narrow links of a story's network, by the names of nodes and players. */
export class Cuts {
  private sides: ReadonlyArray<ReadonlyArray<string>> = []
  private readonly withDatabase = new WeakSet<ReadonlyArray<string>>()
  private readonly rates = new Map<string, number>()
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

  /** Limits a node's or a player's link in each direction. */
  narrow(name: string, kbitPerSecond: number): void {
    this.rates.set(name, kbitPerSecond / 8)
    this.set(this.sides)
  }

  bytesPerMs(name: string): number {
    return this.rates.get(name) ?? Infinity
  }

  clear(): void {
    this.rates.clear()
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
