/**
 * On a runner, the times in which an absent player could not have got in, and which therefore do not count as an absence. A
 * player is locked out after the seat's gateway has gone, while a gateway reports that it keeps the player waiting, and while a
 * gateway refuses connections, any of which may be the player's.
 */
import type { SeatRecord } from "../../protocol/Event.ts"
import type { PeerId, SeatId, TokenHash } from "../../protocol/Ids.ts"
import { vacantNode } from "../../protocol/Placement.ts"
import { setBounded } from "../data/BoundedMap.ts"

/** The time that the players of a lost gateway get to find another. */
export const movingMs = 60_000
/** The longest lockout of one absence, so that nobody can hold up a match by staying in a queue. */
export const lockoutMsMax = 300_000
const gatewaysMax = 256
const seatsMax = 1_024

/** What concerns all rooms of a runner. */
export class LostGateways {
  private readonly lostAtMs = new Map<PeerId, number>()
  private fullAtMs = -Infinity

  constructor(private readonly isThere: (gateway: PeerId) => boolean) {}

  /** The gateway has gone, or is closing its connections. It may be back soon, but its players are not. */
  lost(gateway: PeerId, nowMs: number): void {
    setBounded(this.lostAtMs, gateway, nowMs, gatewaysMax)
  }

  /** Some gateway has refused a connection without learning whose it is. */
  wasFull(nowMs: number): void {
    this.fullAtMs = nowMs
  }

  /** Until when the absent players of this gateway are locked out. */
  untilMs(gateway: PeerId, nowMs: number): number {
    // It may have gone before this runner started.
    if (!this.lostAtMs.has(gateway) && !this.isThere(gateway)) this.lost(gateway, nowMs)
    const atMs = this.lostAtMs.get(gateway) ?? -Infinity
    return Math.max(atMs + movingMs, this.fullAtMs)
  }
}

interface Absence {
  readonly awaySince: SeatRecord["awaySince"]
  /** When this runner learned of it. */
  readonly fromMs: number
  /** When a gateway last reported that it keeps the player waiting. */
  waitedAtMs: number
}

/** The lockouts in one room. */
export class Lockouts {
  /** Null until a player is absent. */
  private absences: Map<SeatId, Absence> | null = null

  /** Once a player could get in, the seat lasts for `keptMs` more. */
  constructor(private readonly gateways: LostGateways, private readonly keptMs: number) {}

  /** A gateway keeps the client with this token waiting. Anybody can claim a seat, so only a token that has one counts. */
  waiting(seats: ReadonlyArray<SeatRecord>, token: TokenHash, nowMs: number): void {
    const record = seats.find(({ tokenHash }) => tokenHash === token)
    if (record !== undefined) this.absenceOf(record, nowMs).waitedAtMs = nowMs
  }

  /** Whether this absent player's seat must not expire yet. A bot does not come back. */
  keeps(record: SeatRecord, nowMs: number): boolean {
    if (record.node === vacantNode || record.profile.bot === true) return false
    const { fromMs, waitedAtMs } = this.absenceOf(record, nowMs)
    const untilMs = Math.max(waitedAtMs, this.gateways.untilMs(record.node, nowMs))
    return nowMs < Math.min(untilMs, fromMs + lockoutMsMax) + this.keptMs
  }

  private absenceOf({ awaySince, seat }: SeatRecord, nowMs: number): Absence {
    this.absences ??= new Map()
    const known = this.absences.get(seat)
    if (known?.awaySince === awaySince) return known
    const absence = { awaySince, fromMs: nowMs, waitedAtMs: -Infinity }
    setBounded(this.absences, seat, absence, seatsMax)
    return absence
  }
}
