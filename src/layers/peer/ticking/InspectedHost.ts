/** How the inspector orders events at the host of a game that ticks. */
import { Effect } from "effect"
import { optionRulesOf } from "../../../core/room/Rules.ts"
import type { Engine } from "../../hosting/DevHooks.ts"
import type { Host } from "./SleepHooks.ts"

export const engineOf = ({ alone, context, isSure, ordering }: Host): Engine => ({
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
