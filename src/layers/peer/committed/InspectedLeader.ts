/** How the inspector orders events at the leader of a committed log. */
import { Effect } from "effect"
import type { Verdict } from "../../../core/host/faults/Trial.ts"
import type { Draft, RoomState } from "../../../core/room/Room.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { Server } from "../../../services/GameServer.ts"
import type { DevContext, Engine } from "../../hosting/DevHooks.ts"

/** Events for a committed room. They need no request, because a verdict carries their result. */
export interface Order {
  /** They are dropped unless this is still the room's last event. */
  readonly seq: number
  readonly drafts: ReadonlyArray<Draft>
  readonly committed: (verdict: Verdict) => void
}

/** The game server of a committed game. Run `wake` after adding to its `orders`. */
export interface Leader extends Pick<Server, "followers" | "submit"> {
  readonly context: DevContext
  readonly present: () => ReadonlyMap<RoomId, RoomState>
  readonly isHost: () => boolean
  readonly orders: Map<RoomId, Order>
  readonly wake: Effect.Effect<void>
}

const committedWithinMs = 2_000

export const engineOf = ({ context, followers, isHost, orders, present, submit, wake }: Leader): Engine => ({
  context,
  ids: () => [...present().keys()],
  stateOf: (room) => present().get(room),
  isHost,
  followers,
  whenReady: Effect.unsafeMakeSemaphore(1).withPermits(1),
  open: (room) => submit((reign) => ({ _tag: "open-room", reign, room, options: {} })),
  order: Effect.fnUntraced(function*({ room, seq }, drafts) {
    const verdicts: Array<Verdict> = []
    orders.set(room, { seq, drafts, committed: (verdict) => verdicts.push(verdict) })
    yield* wake
    const endMs = context.nowMs() + committedWithinMs
    while (verdicts.length === 0 && present().get(room)?.seq === seq && context.nowMs() < endMs) yield* Effect.sleep(2)
    orders.delete(room)
    return verdicts[0] ?? null
  })
})
