/** Finds the histories on this node's disk that have lost to another one: in replaced logs, and in copies of sleeping rooms. */
import { Effect } from "effect"
import { withRules } from "../../core/host/RulesId.ts"
import { isUnused } from "../../core/replication/updates/Namesakes.ts"
import type { RoomState } from "../../core/room/Room.ts"
import { digest } from "../../core/room/SeatTokens.ts"
import { Restoring } from "../../core/storage/journal/Restoring.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { Failed } from "../../protocol/PortMessage.ts"
import { type Disk, numbered } from "../journal/Disk.ts"
import { storageOf } from "../journal/Storage.ts"
import { readLog } from "../journal/StoredLog.ts"
import { namesIn } from "../sleeping/Directory.ts"
import * as SleeperFile from "../sleeping/SleeperFile.ts"
import { diskFailure, type Parts } from "./Parts.ts"

const inLogs = Effect.fnUntraced(function*(game: AnyGame, disk: Disk) {
  const files = numbered((yield* namesIn(disk)).map((name) => ({ name, bytes: 0, atMs: 0 })))
  const logs = yield* Effect.forEach(files.filter(({ kind }) => kind === "replaced"), (file) => readLog(disk, file))
  return logs.flatMap((log) => new Restoring(game, [log]).log.held.rooms)
})

const inSleep = Effect.fnUntraced(function*(disk: Disk) {
  const names = (yield* namesIn(disk)).filter((name) => name.endsWith(".room.undone"))
  const files = yield* Effect.forEach(names, (name) => Effect.map(disk.read(name), SleeperFile.decode))
  return files.flatMap((file) =>
    typeof file === "string" || file.state === null ? [] : withRules(file.state, file.sleeper.version)
  )
})

/** By key. A replaced log also holds rooms that have continued. */
export const find = ({ context, deletions, stored }: Parts): Effect.Effect<ReadonlyMap<string, RoomState>, Failed> =>
  Effect.gen(function*() {
    const { game, journal, store } = context
    const disk = storageOf(journal)?.disk
    const continues = ({ room, seed }: RoomState): boolean =>
      store.head(room)?.seed === seed || store.get(room)?.state.seed === seed || stored?.index.get(room)?.seed === seed
    const states = [
      ...disk === undefined ? [] : (yield* inLogs(game, disk)).filter((state) => !continues(state)),
      ...stored === null ? [] : yield* inSleep(stored.rest)
    ].filter((state) => !state.ended && !isUnused(state) && !deletions.set.has(state))
    return new Map(states.map((state) => [digest(`${state.room} ${state.seed} ${state.seq}`).slice(0, 12), state]))
  }).pipe(Effect.mapError(diskFailure))
