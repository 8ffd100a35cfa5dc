/** Decides when a missing player is marked away, and measures each absence for `Lifecycle`. */
import type { SeatRecord } from "../../../protocol/Event.ts"
import type { PeerId, RoomId } from "../../../protocol/Ids.ts"
import { vacantNode } from "../../../protocol/Placement.ts"
import * as Timeouts from "../../election/health/Timeouts.ts"
import { isOpen } from "../../room/Match.ts"
import type { Draft, RoomState } from "../../room/Room.ts"
import type { LiveRoom } from "../LiveRoom.ts"
import { AwayTimes } from "./AwayTimes.ts"
import { seatExpiry, type SeatRules, type SeatTimes } from "./Lifecycle.ts"
import { PageLoads } from "./PageLoads.ts"
import type { OrderedRules } from "./Requests.ts"
import type { Period } from "./Timers.ts"

/** A suspected node's seats are marked away if it does not recover within this time. */
const suspectedMsMax = 1_000

const none: ReadonlyArray<Draft> = []

/** A node that is `gone` has no link. One that is `suspect` has a link but is silent. */
export type Missing = "gone" | "suspect"

/** Interprets a failure detector's entry for a node. Null if the node is up. */
export const missingBy = (health: { readonly state: "up" | "suspect" } | undefined): Missing | null =>
  health === undefined ? "gone" : health.state === "up" ? null : "suspect"

/** How long a node may be missing before its players are marked away, outside a game of matches. */
export const absentAfterMs = (missing: Missing): number => missing === "gone" ? 0 : suspectedMsMax

/** How long the player of a seat on a missing node is given to arrive at another, in milliseconds. */
export type MoveTime = (room: RoomId, seat: SeatRecord) => number

export interface AbsenceTimes extends SeatTimes {
  readonly freezeAfterMs: number
}

export interface AttendedRules extends OrderedRules {
  readonly match?: NonNullable<OrderedRules["match"] & SeatRules["match"]>
  readonly bot?: unknown
}

export class Absences {
  /** Whether some nodes have restarted with other rules, and their players wait there for these rooms. */
  isSuperseded = false
  moveMs: MoveTime = () => 0
  /** Whether an absent player has not had the time to get back in, through no fault of their own. */
  isLockedOut: (seat: SeatRecord) => boolean = () => false
  readonly pageLoads = new PageLoads()
  private readonly nodes = new Map<PeerId, { readonly sinceMs: number; readonly missing: Missing }>()
  private readonly awayTimes = new AwayTimes()
  private allowanceMs = 0
  private readonly withoutBot: SeatRules

  constructor(private readonly game: AttendedRules, private readonly times: AbsenceTimes) {
    const { absenceMs, has, lifetime, match } = game
    this.withoutBot = { has, ...absenceMs && { absenceMs }, ...lifetime && { lifetime }, ...match && { match } }
  }

  /**
   * Records which of the nodes that serve seats in these rooms are missing. Call it before each tick. `allowanceMs` is that
   * of the longest path over which a player may come back.
   */
  watch(
    rooms: ReadonlyArray<LiveRoom>,
    missingOf: (node: PeerId) => Missing | null,
    nowMs: number,
    allowanceMs = 0
  ): void {
    const { nodes } = this
    this.allowanceMs = allowanceMs
    let seen: Set<PeerId> | undefined
    const note = (node: PeerId): void => {
      const missing = missingOf(node)
      if (missing === null || seen?.has(node)) return
      seen = (seen ?? new Set<PeerId>()).add(node)
      nodes.set(node, { sinceMs: nodes.get(node)?.sinceMs ?? nowMs, missing })
    }
    for (const { soleNode, state } of rooms) {
      if (soleNode !== null) note(soleNode)
      else for (const { node } of state.seats) note(node)
    }
    if (nodes.size === 0) return
    for (const node of nodes.keys()) if (!seen?.has(node)) nodes.delete(node)
  }

  /** Restarts a node's timeout, because one of its players has just returned. */
  heardFrom(node: PeerId): void {
    this.nodes.delete(node)
  }

  /** The events that are due. While `keepsSeats` is set, no away player loses a seat. */
  due({ soleNode, state }: LiveRoom, nowMs: number, keepsSeats: boolean): ReadonlyArray<Draft> {
    if (this.game.ordering === "committed") {
      this.awayTimes.update(state, nowMs)
      this.pageLoads.forgetReturned(state)
    }
    if (soleNode !== null && soleNode !== vacantNode && this.nodes.size === 0) return none
    const drafts: Array<Draft> = []
    let abandoning = 0
    for (const record of state.seats) {
      const _tag = record.awaySince === null
        ? this.ifMissing(state, record, nowMs)
        : keepsSeats || this.isLockedOut(record)
        ? null
        : this.ifAway(state, record)
      if (_tag === "abandoned") abandoning++
      else if (_tag !== null) drafts.push({ _tag, seat: record.seat })
    }
    return abandoning > 0 && abandoning === state.match?.players.length ? [{ _tag: "abandoned" }] : drafts
  }

  /** How long an absent player has been away. `skippedTicks` are those that the clock of an idle room lacks. */
  awayMs({ clock, room }: RoomState, record: SeatRecord, skippedTicks: number): number {
    const awayMs = this.game.ordering === "committed"
      ? this.awayTimes.awayMs(room, record.seat)
      : (clock + skippedTicks - record.awaySince!) * 1_000 / this.game.tickRate
    return awayMs - this.pageLoads.excusedMs(room, record)
  }

  /** Whether a player who counts as present is on a missing node. */
  isMissingAny({ seats }: RoomState): boolean {
    return this.nodes.size > 0 && seats.some(({ awaySince, node }) => awaySince === null && this.nodes.has(node))
  }

  /** Whether some seat may be kept beyond its time, so that it has no timer. */
  holdsAny({ seats }: RoomState): boolean {
    return this.isSuperseded || seats.some((record) => record.awaySince !== null && this.isLockedOut(record))
  }

  /** The periods on which the absent players' seats depend at the moment. */
  periods(state: RoomState): ReadonlyArray<Period> {
    const { isSuperseded, times } = this
    const periods: Array<Period> = []
    for (const record of state.seats) {
      const { awaySince, seat } = record
      if (awaySince === null) continue
      const hasLasted = (keptMs: number, since: number = awaySince): boolean => {
        const ms = keptMs + this.pageLoads.excusedMs(state.room, record)
        periods.push({ since, ms })
        return this.isOver(state, { since, ms })
      }
      // Without `bot`, no rule is called that could throw.
      seatExpiry(this.withoutBot, times, state, { seat, hasLasted, isSuperseded })
    }
    return periods
  }

  private isOver({ clock }: RoomState, { ms, since }: Period): boolean {
    return clock - since >= Math.round(ms / (1_000 / this.game.tickRate))
  }

  private ifMissing({ match, room }: RoomState, record: SeatRecord, nowMs: number): "away" | null {
    const { node } = record
    // A vacant seat stays in its game, but must not hold up the next match.
    if (node === vacantNode) return match !== null && isOpen(match) ? "away" : null
    const absence = this.nodes.get(node)
    if (absence === undefined) return null
    // A match waits for all its players, so give this one time to come back through another node first.
    const afterMs = match !== null
      ? Timeouts.of(this.times, "freezeAfterMs", this.allowanceMs)
      : absentAfterMs(absence.missing)
    return nowMs - absence.sinceMs >= Math.max(afterMs, this.moveMs(room, record)) ? "away" : null
  }

  private ifAway(state: RoomState, record: SeatRecord): ReturnType<typeof seatExpiry> {
    const { game, isSuperseded, times } = this
    const { awaySince, seat } = record
    const excusedMs = this.pageLoads.excusedMs(state.room, record)
    const hasLasted = (ms: number, since: number = awaySince!): boolean =>
      game.ordering === "committed"
        ? this.awayTimes.awayMs(state.room, seat) >= ms + excusedMs
        : this.isOver(state, { since, ms: ms + excusedMs })
    return seatExpiry(game, times, state, { seat, hasLasted, isSuperseded })
  }
}
