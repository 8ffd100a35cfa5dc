/** Slows a tab's engine down while no room changes (see `core/cluster/Idleness`). */
import { Effect, Layer } from "effect"
import { isUnchanged, needsTicks } from "../../core/host/sequencer/Stillness.ts"
import type { RoomState } from "../../core/room/Room.ts"
import { mainRoom, type RoomId } from "../../protocol/Ids.ts"
import { Election } from "../../services/Election.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { Replica } from "../../services/host/Replica.ts"
import { Activity, tabIdleMs } from "../../services/node/Activity.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import * as ClusterActivity from "../cluster/ClusterActivity.ts"
import { inline } from "../queues/Subscribers.ts"
import { Directory } from "./Directory.ts"

/** Goes below the engine. */
export const layer: Layer.Layer<never> = Layer.scoped(
  Activity,
  ClusterActivity.make({ beatEveryMs: tabIdleMs, isTab: true })
)

/** Goes above the engine, and reports its work. */
export const monitor = Layer.scopedDiscard(Effect.gen(function*() {
  const [activity, election, replica] = [yield* ClusterActivity.service, yield* Election, yield* Replica]
  const [game, { beatEveryMs }] = [yield* CurrentGame, yield* ClusterConfig]
  let seen = new Map<RoomId, RoomState>()
  const isActive = (state: RoomState): boolean => {
    const before = seen.get(state.room)
    return before !== state && (before === undefined || !isUnchanged(before, state) || needsTicks(game, state))
  }
  activity.busyWhile(() => {
    const states = Effect.runSync(replica.rooms)
    const isBusy = states.length === 0 || states.some(isActive)
    seen = new Map(states.map((state) => [state.room, state]))
    return isBusy
  })
  activity.busyWhile(() => election.now().role === "electing" || beatEveryMs >= tabIdleMs)
  const directory = yield* Directory
  let { tab } = directory.own()
  yield* directory.watch(() => {
    if (tab !== (tab = directory.own().tab)) activity.stir()
  })
  yield* election.watch(inline(activity.stir))
  yield* replica.follow(mainRoom, () => {
    const state = activity.isPatient() ? replica.now(mainRoom) : null
    if (state !== null && isActive(state)) activity.stir()
  })
}))
