/** Judges what one player is shown and told, through all of that player's tabs. */
import type { Note } from "../Pupil.ts"
import type { Risk, Risks } from "./Risks.ts"

/** A loss and its notice are at most this much play apart. */
export const toldWithinMs = 3_000

/** What a player has while playing. */
export interface Sight {
  readonly atMs: number
  readonly ledger: ReadonlyArray<number>
  readonly seat: number | null
  readonly sent: ReadonlyArray<Note>
  /** The number of loss notices so far. */
  readonly notices: number
}

export class Witness {
  /** The notes that this player has seen and then lost. */
  readonly lost: Array<number> = []
  private playedMs = 0
  private ledger: Sight["ledger"] = []
  private shown = new Set<number>()
  private readonly confirmed = new Set<number>()
  /** Notes that should be in the view, and since when they are not. Like all times of play, this counts `playedMs`. */
  private readonly missing = new Map<number, number>()
  private readonly noticesMs: Array<number> = []
  /** When each risk was first met in play. It accounts for one notice, soon after. */
  private readonly metMs = new Map<Risk, number>()
  private seated: { readonly seat: Sight["seat"]; readonly atMs: number } | null = null
  private seatlessMs = 0

  /** All witnesses share `firstShownMs`, the time at which anybody first had each note. */
  constructor(
    private readonly risks: Risks,
    private readonly firstShownMs: Map<number, number>,
    private readonly fail: (promise: string, detail: string) => void
  ) {}

  /** The player has played for `passedMs` more. */
  saw(sight: Sight, passedMs: number) {
    this.playedMs += passedMs
    if (sight.ledger !== this.ledger) this.checkLedger(sight)
    this.checkResults(sight)
    this.checkNotices(sight)
    this.checkLosses()
    this.checkSeat(sight, passedMs)
  }

  private checkLedger({ atMs, ledger }: Sight) {
    const shown = new Set(ledger)
    if (shown.size < ledger.length) this.fail("exactly once", "sees a note twice")
    for (const number of ledger.filter((one) => !this.shown.has(one))) {
      if (!this.firstShownMs.has(number)) this.firstShownMs.set(number, atMs)
    }
    for (const number of this.ledger) if (!shown.has(number)) this.missing.set(number, this.playedMs)
    const moved = this.ledger.find((number, at) => at < ledger.length && ledger[at] !== number)
    if (moved !== undefined && !this.risks.covers(this.firstShownMs.get(moved)!)) {
      this.fail("kept", `sees another history from note ${moved} on`)
    }
    this.ledger = ledger
    this.shown = shown
  }

  private checkResults({ sent }: Sight) {
    for (const { number, settledAtMs, state } of sent) {
      if (state === "refused" && this.shown.has(number)) this.fail("exactly once", `sees refused note ${number}`)
      if (state !== "confirmed" || this.confirmed.has(number)) continue
      this.confirmed.add(number)
      this.missing.set(number, this.playedMs)
      if (!this.firstShownMs.has(number)) this.firstShownMs.set(number, settledAtMs)
    }
  }

  private checkNotices({ notices }: Sight) {
    const { metMs, noticesMs, playedMs, risks } = this
    for (const risk of risks.all) {
      // A newcomer has lost nothing to earlier faults.
      if (!metMs.has(risk)) metMs.set(risk, this.seated === null ? -Infinity : playedMs)
    }
    while (noticesMs.length < notices) {
      noticesMs.push(playedMs)
      const risk = risks.all.find((one) => one.toMs === Infinity || playedMs - metMs.get(one)! <= 3 * toldWithinMs)
      if (risk === undefined) this.fail("no false notice", "is told of a loss that no fault accounts for")
      else metMs.set(risk, -Infinity)
    }
  }

  private checkLosses() {
    for (const [number, sinceMs] of this.missing) {
      if (this.shown.has(number)) this.missing.delete(number)
      else if (this.playedMs - sinceMs >= toldWithinMs) {
        this.missing.delete(number)
        this.lost.push(number)
        if (!this.risks.covers(this.firstShownMs.get(number)!)) this.fail("kept", `has lost note ${number}`)
        if (this.noticesMs.some((atMs) => atMs >= sinceMs - toldWithinMs)) continue
        this.fail("told", `has lost note ${number} without a notice`)
      }
    }
  }

  private checkSeat({ atMs, seat }: Sight, passedMs: number) {
    const before = this.seated ??= { seat, atMs }
    this.seatlessMs = seat === null ? this.seatlessMs + passedMs : 0
    if (this.seatlessMs > toldWithinMs) this.fail("seated", "has no seat")
    if (seat === null || seat === before.seat) return
    if (before.seat !== null && !this.risks.covers(before.atMs)) {
      this.fail("seated", `had seat ${before.seat}, and now has ${seat}`)
    }
    this.seated = { seat, atMs }
  }
}
