/** Records the replays of the rooms that a dev node hosts, so that a dev server offers them as a deployed one does. */
import { Effect, Exit, Scope } from "effect"
import { ViewCache } from "../../../core/host/faults/ViewCache.ts"
import type { ReplayRecorder } from "../../../core/storage/replays/ReplayRecorder.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { Replica } from "../../../services/host/Replica.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { every, runner, supervised } from "../../../services/node/Supervisor.ts"
import * as ReplayWriter from "../../hosting/replays/ReplayWriter.ts"

const lookEveryMs = 50

/** Runs until the scope closes. The nodes of a dev server restart with new epochs, so their writes are not fenced. */
export const start = Effect.gen(function*() {
  const writer = yield* ReplayWriter.make
  if (writer === null) return
  const [replica, { peerId }, scope] = yield* Effect.all([Replica, NodeIdentity, Effect.scope])
  // The node reports a failing view when a page needs it.
  const views = new ViewCache(yield* CurrentGame, peerId, { failed: () => {}, loops: () => false })
  const run = yield* runner("replay recording")
  const followed = new Map<RoomId, Scope.CloseableScope>()

  const follow = Effect.fnUntraced(function*(room: RoomId) {
    const own = yield* Scope.fork(scope, scope.strategy)
    followed.set(room, own)
    let recorder: ReplayRecorder | null = null
    yield* Scope.extend(
      replica.follow(room, ({ state }) => {
        recorder = state.reign.host === peerId ? recorder ?? writer.recorderOf(views, 0) : null
        recorder?.record(state)
        const writes = recorder?.take(state.seq) ?? []
        if (writes.length > 0) run(writer.save(writes))
      }),
      own
    )
  })

  const look = Effect.gen(function*() {
    for (const { room } of yield* replica.rooms) if (!followed.has(room)) yield* follow(room)
    for (const [room, own] of followed) {
      if (replica.now(room) !== null) continue
      followed.delete(room)
      yield* Scope.close(own, Exit.void)
    }
  })
  yield* supervised("replay rooms", every(lookEveryMs, look))
})
