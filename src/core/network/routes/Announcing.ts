/**
 * Decides when a node announces itself at the meeting servers, which may belong to volunteers. Every node answers a
 * newcomer at once, so announcements only have to make up for lost messages and to reunite a room that has split. They
 * are frequent while somebody is missing, and become rarer the longer that lasts. Times are in milliseconds.
 */

/** `stranded`: heard, but there is no route to it. `silent`: neither linked nor heard, and it has not said goodbye. */
export type Standing = "linked" | "stranded" | "silent"

/** The standing of each known node, by its endpoint. */
export type Roster = ReadonlyMap<string, Standing>

/** The shortest pause. A node is dialled for 10 s after it was last heard. */
const leastPauseMs = 3_500
/** A linked room announces itself once in this time, whatever its size. */
const roomPauseMs = 60_000
/** While a peer is stranded, the pause stays at its shortest for `eagerMs`, and then grows to `mostMs`. */
const stranded = { eagerMs: 15_000, mostMs: 120_000 }
/** A newcomer has been answered, and normally links within this time. */
const joinMs = 1_500

interface Missing {
  readonly sinceMs: number
  readonly isNewcomer: boolean
}

const strandedPauseMs = (ageMs: number): number =>
  Math.min(Math.max(leastPauseMs, (ageMs - stranded.eagerMs) / 2), stranded.mostMs)

/** Each pause is three times the one before. */
const searchPauseMs = (ageMs: number): number => Math.max(leastPauseMs, ageMs * 2 / 3)

export class Announcing {
  private roster: Roster = new Map()
  private missing = new Map<string, Missing>()
  private announcedAtMs = -Infinity

  constructor(private readonly startedAtMs: number) {}

  /** Returns whether to announce now. Call it every few seconds. */
  isDue(roster: Roster, nowMs: number): boolean {
    this.update(roster, nowMs)
    const linked = Array.from(roster.values()).filter((standing) => standing === "linked").length
    const pausesMs = Array.from(this.missing, ([endpoint, { isNewcomer, sinceMs }]) => {
      if (isNewcomer && nowMs - sinceMs < joinMs) return Infinity
      return (roster.get(endpoint) === "stranded" ? strandedPauseMs : searchPauseMs)(nowMs - sinceMs)
    })
    if (linked === 0) pausesMs.push(searchPauseMs(nowMs - this.startedAtMs))
    const isDue = nowMs - this.announcedAtMs >= Math.min(roomPauseMs * Math.max(2, linked + 1), ...pausesMs)
    if (isDue) this.announcedAtMs = nowMs
    return isDue
  }

  /** How much longer than usual a node may be silent and still be there, because the pause between rounds has grown. */
  slackMs(endpoint: string, nowMs: number): number {
    const missing = this.roster.get(endpoint) === "stranded" ? this.missing.get(endpoint) : undefined
    return missing === undefined ? 0 : strandedPauseMs(nowMs - missing.sinceMs) - leastPauseMs
  }

  private update(roster: Roster, nowMs: number): void {
    const missing = new Map<string, Missing>()
    for (const [endpoint, standing] of roster) {
      const before = this.roster.get(endpoint)
      if (standing === "linked") continue
      const isNew = before === "linked" || (standing === "stranded" && before !== "stranded")
      const entry = isNew ? { sinceMs: nowMs, isNewcomer: before !== "linked" } : this.missing.get(endpoint)
      if (entry !== undefined) missing.set(endpoint, entry)
    }
    this.roster = roster
    this.missing = missing
  }
}
