/** Keeps the files of sleeping rooms that have lost to another copy, or were damaged. Nothing ever loads them again. */
import { Clock, Effect } from "effect"
import { dropsMoves } from "../../../core/replication/replica/Losses.ts"
import type { Keep } from "../../../core/storage/Keep.ts"
import { eventsLost } from "../../../core/storage/sleep/Marks.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { undoneMessage } from "../../hosting/UndonePlay.ts"
import { appendSynced, type Disk } from "../journal/Disk.ts"
import type { Files } from "./Scanning.ts"
import * as SleeperFile from "./SleeperFile.ts"

const dayMs = 86_400_000

/** Copies a file that `next` does not continue. Call it before `next` is written, so that no crash comes in between. */
export const keep = Effect.fnUntraced(
  function*(disk: Disk, game: AnyGame, before: Files, next: SleeperFile.SleeperFile) {
    const { name, sleeper: old } = before
    const { sleeper, state } = next
    const lost = old === null || old.ended === true ? 0 : eventsLost(old, sleeper, state)
    if (old !== null && lost === 0) return
    const bytes = yield* disk.read(name)
    const file = SleeperFile.open(game, bytes)
    const hasMoves = typeof file === "string" || file.state === null || state === null || dropsMoves(state, file.state)
    // Most crashes of a host leave a few ticks that nobody saw.
    if (old?.seed === sleeper.seed && lost <= game.tickRate && !hasMoves) return
    const copy = `${name}.${old === null ? "damaged" : "undone"}`
    yield* disk.remove(copy)
    yield* appendSynced(disk, copy, bytes)
    if (old === null) return
    const details = { room: sleeper.room, events: lost, file: copy, directory: disk.place }
    yield* Effect.annotateLogs(Effect.logWarning(undoneMessage), details)
  }
)

/** Keeps a match that has lost its name to another one, which is asleep. */
export const keepLoser = Effect.fnUntraced(function*(disk: Disk, { bytes, sleeper }: SleeperFile.SleeperFile) {
  const copy = `${SleeperFile.named(SleeperFile.keyOf(sleeper.room), sleeper.version, sleeper.seed >>> 0).name}.undone`
  yield* disk.remove(copy)
  yield* appendSynced(disk, copy, bytes)
  const details = { room: sleeper.room, file: copy, directory: disk.place }
  yield* Effect.annotateLogs(Effect.logWarning("history set aside"), details)
})

/** Removes the oldest copies that exceed the limit. */
export const trim = Effect.fnUntraced(function*(disk: Disk, limit: Keep) {
  const copies = (yield* disk.list).filter(({ name }) => /\.room\.(?:undone|damaged)$/.test(name))
  const nowMs = yield* Clock.currentTimeMillis
  let total = copies.reduce((sum, { bytes }) => sum + bytes, 0)
  for (const { atMs, bytes, name } of copies.sort((a, b) => a.atMs - b.atMs)) {
    if ("bytes" in limit ? total <= limit.bytes : nowMs - atMs <= limit.days * dayMs) return
    yield* disk.remove(name)
    yield* Effect.logWarning(`Retention has removed ${name}, a match that was set aside, from ${disk.place}.`)
    total -= bytes
  }
})
