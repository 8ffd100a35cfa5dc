/** How the inspector orders events: at the host of a game that ticks, or at the leader of a committed log. */
import { Effect } from "effect"
import type { Verdict } from "../../../core/host/faults/Trial.ts"
import type { Draft, RoomState } from "../../../core/room/Room.ts"
import { optionRulesOf } from "../../../core/room/Rules.ts"
import type { PeerId, RoomId } from "../../../protocol/Ids.ts"
import type { DevContext, Leader } from "../../host/ticking/DevHooks.ts"
import type { Host } from "../../host/ticking/SleepHooks.ts"

export interface Engine {
  readonly context: DevContext
  readonly ids: () => ReadonlyArray<RoomId>
  readonly stateOf: (room: RoomId) => RoomState | undefined
  readonly isHost: () => boolean
  readonly followers: Effect.Effect<ReadonlyArray<PeerId>>
  /** Surrounds the calls of `open` and `order`. Returns null if the node cannot order events at the moment. */
  readonly whenReady: <A>(steps: Effect.Effect<A>) => Effect.Effect<A | null>
  /** Logs the ticks that an idle room has skipped. */
  readonly catchUp?: (room: RoomId) => Effect.Effect<unknown>
  /** The room may appear a little later. */
  readonly open: (room: RoomId) => Effect.Effect<unknown>
  /** Returns null if the events were not ordered, because the room has moved on from this state. */
  readonly order: (state: RoomState, drafts: ReadonlyArray<Draft>) => Effect.Effect<Verdict | null>
}

export const ofHost = ({ alone, context, isSure, ordering }: Host): Engine => ({
  context,
  ids: () => context.store.ids(),
  stateOf: (room) => context.store.get(room)?.state,
  isHost: () => context.hosting !== null,
  followers: Effect.sync(() => context.hosting?.hasBegun ? [...context.hosting.followers.appliers] : []),
  whenReady: (steps) =>
    alone(Effect.uninterruptible(Effect.gen(function*() {
      const hosting = context.hosting
      return hosting?.running && hosting.hasBegun && (yield* isSure(hosting)) ? yield* steps : null
    }))),
  catchUp: (room) => {
    const state = context.store.get(room)?.state
    return ordering.order(context.hosting!, room, (state && context.sequencer.idle?.catchUp(state)) ?? [])
  },
  open: (room) => ordering.open(context.hosting!, room, optionRulesOf(context.game)?.defaults),
  order: ({ room }, drafts) => {
    // Inputs are buffered by the number of their seat, and clients resend them.
    if (drafts.some((draft) => draft._tag === "placed" && draft.seats)) context.room(room)?.inputs.clear()
    return ordering.order(context.hosting!, room, drafts)
  }
})

const committedWithinMs = 2_000

export const ofLeader = ({ context, followers, isHost, orders, present, submit, wake }: Leader): Engine => ({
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
