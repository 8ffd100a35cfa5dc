/** Finds the rooms in a journal and in the files of sleeping rooms as a start would, even while their node is writing. */
import { Effect, Logger, LogLevel } from "effect"
import { markOf, outranksIn } from "../../core/sleep/Marks.ts"
import { withRules } from "../../core/updates/RulesId.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { Disk, FileInfo } from "../../layers/journal/Disk.ts"
import * as Owner from "../../layers/journal/Owner.ts"
import * as Recovery from "../../layers/journal/Recovery.ts"
import { scan } from "../../layers/sleeping/Scanning.ts"
import * as SleeperFile from "../../layers/sleeping/SleeperFile.ts"
import { JournalError } from "../../services/Journal.ts"
import { failed, type Judge, type Result } from "./Report.ts"

/** A running node may replace a file between the listing and the read. */
const attempts = 4

const readOnly = ({ list, place, read }: Disk): Disk => {
  const skip = () => Effect.void
  return { place, list, read, append: skip, sync: skip, close: skip, remove: skip }
}

const recover = Effect.fnUntraced(function*(disk: Disk, game: AnyGame, hasQuorum: boolean) {
  const owner = (yield* Owner.read(disk)) ?? { cluster: "", peerId: null }
  const once = Recovery.recover(disk, game, owner, false, hasQuorum)
  let found = yield* once
  for (let left = attempts; left > 1 && !found.isWhole; left--) found = yield* once
  const { header } = found.unused[0] ?? {}
  if (header == null) return found
  return yield* new JournalError({
    reason: "format",
    detail: `The rooms in ${disk.place} were saved by version ${header.version} of ${header.game}. No migration `
      + `connects that with version ${game.version}, which would set them aside.`
  })
})

export const rehearse = Effect.fnUntraced(function*(
  disks: Readonly<Record<"journal" | "sleeping", Disk>>,
  game: AnyGame,
  hasQuorum: boolean,
  judge: Judge
): Effect.fn.Return<ReadonlyArray<Result>, JournalError> {
  // The journal comes first, because a room leaves it only once its file is complete.
  const { blocked, damaged, log } = yield* recover(readOnly(disks.journal), game, hasQuorum)
  const [{ ends, rooms }, outranks] = [log.held, outranksIn(game.tickRate, hasQuorum)]
  const journaled = new Set([...rooms, ...ends].map(({ room }) => SleeperFile.keyOf(room)))
  const results = new Map(rooms.map((state) => [SleeperFile.keyOf(state.room), judge(state)]))

  const add = (key: string, { sleeper, state }: SleeperFile.SleeperFile): void => {
    const awake = log.newestOf(sleeper.room)
    if (awake !== undefined && outranks(markOf(game.version, awake), sleeper)) return
    if (state === null || ends.some(({ room, seed }) => room === state.room && seed === state.seed)) results.delete(key)
    else results.set(key, judge(withRules(state, sleeper.version)))
  }

  const [disk, done, unreadable] = [readOnly(disks.sleeping), new Set<string>(), new Set<string>()]
  for (let left = attempts; left > 0; left--) {
    const all = yield* disk.list
    const keyOf = ({ name }: FileInfo): string => SleeperFile.parseName(name)?.key ?? ""
    const changed = new Set(all.filter(({ name }) => !done.has(name)).map(keyOf))
    const list = Effect.succeed(all.filter((file) => changed.has(keyOf(file))))
    unreadable.clear()
    for (const [key, { name }] of (yield* scan({ ...disk, list }, game, outranks, journaled)).files) {
      const file = SleeperFile.decode(yield* disk.read(name))
      if (typeof file === "string") unreadable.add(name)
      else add(key, file)
    }
    for (const { name } of all) if (!unreadable.has(name)) done.add(name)
  }
  return [
    ...results.values(),
    ...Array.from(blocked.reasons, ([room, reason]) => failed(room, reason)),
    ...[...damaged, ...unreadable].map((name) => failed(name, "the file is damaged"))
  ]
}, Logger.withMinimumLogLevel(LogLevel.None))
