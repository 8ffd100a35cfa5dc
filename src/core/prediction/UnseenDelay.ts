/**
 * Learns the part of an input's way that no ping measures. Only late inputs reveal it, because the host holds an early one.
 * So the estimate rises when inputs are late, and falls while they are not: hardly at first, and then ever faster.
 */

/** This many late inputs in a row show that the lead is too short. Fewer were probably lost and resent. */
const lateInARow = 3
/** The rise after an input that has just missed its tick. About 150 punctual inputs take it back. */
const nudgeTicks = 0.25
const fallPerCube = 2e-9

export class UnseenDelay {
  ticks = 0
  private punctual = 0
  /** The inputs that have been late since the last punctual one. */
  private late: ReadonlyArray<{ readonly namedTick: number; readonly lateTicks: number }> = []

  /** Returns by how many ticks the estimate has risen. */
  landed(namedTick: number, appliedTick: number): number {
    const lateTicks = appliedTick - namedTick
    if (lateTicks <= 0) {
      const count = ++this.punctual
      this.late = []
      this.ticks = Math.max(0, this.ticks - fallPerCube * count * count * count)
      return 0
    }
    const last = this.late.at(-1)
    // Inputs that have waited behind a lost packet catch up quickly, and count as one.
    if (last !== undefined && 2 * (last.lateTicks - lateTicks) >= namedTick - last.namedTick) return 0
    this.late = [...this.late, { namedTick, lateTicks }]
    const isShort = this.late.length === lateInARow
    const riseTicks = isShort ? Math.min(...this.late.map((one) => one.lateTicks)) : lateTicks === 1 ? nudgeTicks : 0
    if (isShort) this.late = []
    if (riseTicks > 0) this.punctual = 0
    this.ticks += riseTicks
    return riseTicks
  }
}
