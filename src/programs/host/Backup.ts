/** `hostless backup`: saves all rooms of running servers in one file. */
import { Args, Command } from "@effect/cli"
import { Clock, Console, Effect, Exit, Random, Stream } from "effect"
import type { Answers, BackupPage } from "../../protocol/BackupCalls.ts"
import type { Unreadable } from "../../protocol/Operation.ts"
import * as OutputFile from "../cli/OutputFile.ts"
import * as BackupFile from "./backend/BackupFile.ts"
import { complain, connect, type Connection, flag, target } from "./backend/Calling.ts"
import * as Progress from "./backend/Progress.ts"
import { countPlayers, playerPages } from "./backend/StoredPlayers.ts"

const options = {
  file: Args.withDescription(
    Args.text({ name: "file" }),
    "the file to write; an earlier backup of the same version is replaced"
  ),
  stop: flag("stop", "stops play first, until the servers restart, so that the backup has every move"),
  url: target.url,
  token: target.token
}

const kind: OutputFile.Kind = { kind: "a backup", option: "FILE", startsLike: BackupFile.startsLikeBackup }
const namedMax = 20

type Hold = (step: "keep" | "finish") => Effect.Effect<unknown, string>

/** Play resumes if the scope fails. */
const stopPlay = Effect.fnUntraced(function*(ask: Connection) {
  const id = yield* Random.nextIntBetween(1, 2 ** 31)
  const cancel = Effect.ignore(Effect.timeout(Effect.interruptible(ask("stop", { id, step: "cancel" })), 5_000))
  yield* Effect.addFinalizer((exit) => Exit.isSuccess(exit) ? Effect.void : cancel)
  yield* ask("stop", { id, step: "begin" })
  const hold: Hold = (step) =>
    Effect.filterOrFail(
      ask("stop", { id, step }),
      ({ isStopped }) => isStopped,
      () => "A server has restarted or joined during the backup, or another backup has begun. Run the command again."
    )
  return hold
})

/**
 * The new name of the earlier backup, or null if it may be replaced. One of another version may be the only way back from
 * a faulty migration.
 */
const nameForEarlier = Effect.fnUntraced(function*(file: string, current: Answers["backup"]) {
  if (!OutputFile.holdsData(file)) return null
  const earlier = yield* BackupFile.headerOf(file)
  const label = earlier?.game === current.game ? `v${earlier.version}` : "earlier"
  if (label === `v${current.version}`) return null
  const name = `${file}.${label}`
  yield* OutputFile.check(name, kind)
  return name
})

const save = Effect.fnUntraced(function*({ file, stop, ...given }: Command.Command.ParseConfig<typeof options>) {
  yield* OutputFile.check(file, kind)
  const ask = yield* connect(given)
  const writer = yield* BackupFile.create(file)
  const show = yield* Progress.make
  const hold: Hold = stop ? yield* stopPlay(ask) : () => Effect.void
  const unreadable: Array<Unreadable> = []
  let rooms = 0
  const addAll = Effect.fnUntraced(function*<Cursor>(
    start: BackupPage<Cursor>,
    pageAfter: (after: Cursor) => Effect.Effect<BackupPage<Cursor>, string>
  ) {
    for (let page = start;; page = yield* pageAfter(page.next)) {
      yield* writer.add(page.rooms)
      unreadable.push(...page.unreadable)
      rooms += page.rooms.length
      yield* hold("keep")
      if (page.next === null) return
      yield* show(`Saved ${Progress.count(rooms)} so far`)
    }
  })
  const first = yield* ask("backup", { after: null })
  yield* writer.begin({ game: first.game, version: first.version, atMs: yield* Clock.currentTimeMillis })
  yield* addAll(first, (after) => ask("backup", { after }))
  const continued = rooms
  const setAsideAfter = (after: string | null) => ask("backup-set-aside", { after })
  yield* addAll(yield* setAsideAfter(null), setAsideAfter)
  // The players come last, so every result is either waiting in a saved room or part of their data.
  let players = 0
  yield* Stream.runForEach(playerPages(ask), (lines) => {
    players += lines.length
    return Effect.zipRight(writer.add(lines), hold("keep"))
  })
  // The earlier backup may hold the only copy of the rooms that this one lacks.
  const path = unreadable.length > 0 && OutputFile.holdsData(file) ? `${file}.incomplete` : file
  const keptAs = path === file ? yield* nameForEarlier(file, first) : null
  yield* writer.finish(path, keptAs)
  yield* hold("finish")
  return { path, keptAs, players, rooms, setAside: rooms - continued, unreadable }
}, Effect.scoped)

export const command = Command.make("backup", options, (given) =>
  Effect.gen(function*() {
    const { keptAs, path, players, rooms, setAside, unreadable } = yield* save(given)
    yield* Console.log(
      `Saved ${Progress.count(rooms)} in ${path}. It contains hidden information and account ids.`
    )
    if (players > 0) yield* Console.log(`It also has the data of ${countPlayers(players)}.`)
    if (path !== given.file) yield* Console.log(`${given.file} still holds the earlier backup.`)
    if (keptAs !== null) yield* Console.log(`The earlier backup is of other rules, so it was kept as ${keptAs}.`)
    if (setAside > 0) {
      yield* Console.log(`That includes ${Progress.count(setAside)} that the running version has set aside.`)
    }
    if (given.stop) yield* Console.log("Play stays stopped until the servers restart. Shut them down now.")
    if (unreadable.length === 0) return
    const reasons = unreadable.slice(0, namedMax).map(({ detail, id }) => `${id}: ${detail}`)
    yield* complain(
      [`The backup lacks ${Progress.count(unreadable.length)} that cannot be read.`, ...reasons].join("\n")
    )
  }).pipe(Effect.catchAll(complain))).pipe(
    Command.withDescription("Saves all rooms of running servers in one file, while players play.")
  )
