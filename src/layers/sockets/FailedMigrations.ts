/** The rooms whose failed migration keeps this node from hosting, if it has peers. It tells them in its introduction. */
import { Effect, Option } from "effect"
import { ofThisUpdate, type Unmigrated } from "../../core/journal/Carrying.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { Journal } from "../../services/Journal.ts"
import { TabPresence } from "../../services/TabPresence.ts"

/** Empty in a tab, whose player cannot correct the game and may start another match meanwhile. */
export const failures: Effect.Effect<ReadonlyArray<Unmigrated>> = Effect.gen(function*() {
  const game = Option.getOrNull(yield* Effect.serviceOption(CurrentGame))
  const { before = [], rooms, unmigrated = [] } = (yield* Journal).found
  const isTab = (yield* TabPresence)() !== null
  if (game?.migrations === undefined || isTab) return []
  return ofThisUpdate(unmigrated, [...before, ...rooms]).filter(({ old, problem }) =>
    problem !== undefined && old.nextSeat > 1
  )
})
