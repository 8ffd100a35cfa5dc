/**
 * Works out the housekeeping that a leader must propose: record its epoch, open the main room, mark absent players and
 * expire old seats and rooms. Synchronous.
 */
import { Struct } from "effect"
import { absentAfterMs, missingBy } from "../../../core/host/sequencer/Absences.ts"
import {
  emptyKeptMs,
  isAbandoned,
  keepsAllSeats,
  seatExpiry,
  type SeatRules
} from "../../../core/host/sequencer/Lifecycle.ts"
import { PageLoads } from "../../../core/host/sequencer/PageLoads.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { CommittedRequest, CommittedRequestOf } from "../../../protocol/Committed.ts"
import { mainRoom, type PeerId, type RoomId } from "../../../protocol/Ids.ts"
import { vacantNode } from "../../../protocol/Placement.ts"
import { equals, type ReignCause, type ReignRef } from "../../../protocol/Reign.ts"
import type { ClusterSettings } from "../../../services/node/ClusterConfig.ts"

/** Parameters of a new room: its seeds and, optionally, its moderator. A new reign uses the fresh seed as its nonce. */
export type Opening = Pick<CommittedRequestOf<"open">, "seed" | "secret" | "moderator" | "salt" | "dateMs">

/** The leader's view of the cluster. Times are monotonic milliseconds. */
export interface LeaderView {
  readonly self: PeerId
  readonly reign: ReignRef
  readonly cause: ReignCause
  /** The newest committed `Reign`. */
  readonly committed: ReignRef | null
  readonly rooms: ReadonlyMap<RoomId, RoomState>
  /** Health of the peers that are currently linked. */
  readonly health: ReadonlyMap<PeerId, { readonly state: "up" | "suspect" }>
  readonly nowMs: number
  readonly opening: Opening
  /** The players at a peer with other rules cannot play until the deploy is over. */
  readonly hasOtherRules: (peer: PeerId) => boolean
}

type Operation = Exclude<CommittedRequest, { readonly _tag: "inputs" }>

export class Housekeeping {
  readonly pageLoads = new PageLoads()
  /** When each tracked condition first became true. */
  private since = new Map<string, number>()
  /** When a peer last had other rules. It is unlinked while it restarts. */
  private mixedAtMs = -Infinity

  /** `restartedAtMs` is set if this node restarted. It then keeps all seats for a while, as others may be booting. */
  constructor(
    private readonly rules: SeatRules,
    private readonly config: Pick<ClusterSettings, "dropAfterMs" | "seatKeptAfterRestartMs" | "seatKeptMs">,
    private restartedAtMs: number | null
  ) {}

  /** Returns the operations that are due. Each is returned on every call until it has taken effect. */
  due(view: LeaderView): ReadonlyArray<Operation> {
    const { cause, committed, opening, reign, rooms } = view
    const due: Array<Operation> = []
    if (!equals(committed, reign)) {
      const follows = committed !== null && { follows: committed.epoch }
      due.push({
        _tag: "reigns",
        reign,
        cause,
        nonce: opening.seed,
        ...follows,
        ...Struct.pick(opening, "dateMs", "salt")
      })
    }
    if (!rooms.has(mainRoom)) due.push({ _tag: "open", room: mainRoom, ...opening })
    const since = new Map<string, number>()
    /** Milliseconds for which the condition has held without interruption. */
    const age = (what: string): number => {
      const from = this.since.get(what) ?? view.nowMs
      since.set(what, from)
      return view.nowMs - from
    }
    due.push(...this.absent(view, age), ...this.over(view, age))
    this.since = since
    return due
  }

  /** Restarts the time after which an empty room ends. */
  keepOpen(room: RoomId): void {
    this.since.delete(`empty ${room}`)
  }

  /** Players have to reload after a change of rules, so their seats are kept as after a restart. */
  rulesChanged(nowMs: number): void {
    this.restartedAtMs = nowMs
  }

  /** Resets all timers. Call it while this node is not the leader. */
  reset(): void {
    this.since.clear()
  }

  private absent(
    { hasOtherRules, health, reign, rooms, self }: LeaderView,
    age: (what: string) => number
  ): ReadonlyArray<Operation> {
    const nodes = new Map<PeerId, Set<RoomId>>()
    for (const { room, seats } of rooms.values()) {
      for (const { awaySince, node } of seats) {
        if (awaySince === null) nodes.set(node, (nodes.get(node) ?? new Set<RoomId>()).add(room))
      }
    }
    nodes.delete(vacantNode)
    return [...nodes].filter(([node]) => {
      const missing = node === self ? null : hasOtherRules(node) ? "gone" : missingBy(health.get(node))
      return missing !== null && age(`absent ${node}`) >= absentAfterMs(missing)
    }).flatMap(([node, used]) => [...used].map((room) => ({ _tag: "absent", reign, node, room } as const)))
  }

  private over(
    { hasOtherRules, health, nowMs, reign, rooms }: LeaderView,
    age: (what: string) => number
  ): ReadonlyArray<Operation> {
    const due: Array<Operation> = []
    const { config, restartedAtMs, rules } = this
    if ([...health.keys()].some(hasOtherRules)) this.mixedAtMs = nowMs
    const isSuperseded = nowMs - this.mixedAtMs < config.seatKeptAfterRestartMs
    const keepsSeats = keepsAllSeats(rules, config, nowMs - (restartedAtMs ?? -Infinity))
    for (const state of rooms.values()) {
      const { room, seats } = state
      for (const record of seats) {
        const { awaySince, seat } = record
        if (awaySince === null) continue
        const awayMs = age(`away ${room} ${seat}`) - this.pageLoads.excusedMs(room, record)
        const expiry = seatExpiry(rules, config, state, { seat, isSuperseded, hasLasted: (ms) => awayMs >= ms })
        if (expiry !== null && !keepsSeats) due.push({ _tag: "release", reign, room, seat })
      }
      if (isAbandoned(rules, state) && age(`empty ${room}`) >= emptyKeptMs(state)) {
        due.push({ _tag: "close", reign, room })
      }
    }
    return due
  }
}
