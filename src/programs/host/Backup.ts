/** `hostless backup`: saves the rooms and players of running servers in one file. */
import { Args, Command } from "@effect/cli"
import { Clock, Console, Effect, Exit, Random, Stream } from "effect"
import type { LeftOut } from "../../protocol/BackupCalls.ts"
import type { Unreadable } from "../../protocol/Operation.ts"
import { storeNames } from "../../protocol/Stores.ts"
import * as OutputFile from "../cli/OutputFile.ts"
import * as BackupFile from "./backend/BackupFile.ts"
import * as BackupPages from "./backend/BackupPages.ts"
import { complain, connect, type Connection, flag, target } from "./backend/Calling.ts"
import * as EarlierBackups from "./backend/EarlierBackups.ts"
import * as Progress from "./backend/Progress.ts"

const options = {
  file: Args.withDescription(
    Args.text({ name: "file" }),
    "the file to write; an earlier backup of the same storage and version is replaced, and any other is renamed"
  ),
  stop: flag("stop", "stops play first, until the servers restart, so that the backup has every move and the replays"),
  url: target.url,
  token: target.token
}

const namedMax = 20
const attemptsMax = 3
/** Well within the time after which the servers resume play by themselves. */
const keepStoppedEveryMs = 10_000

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

/** Reads one snapshot into a file that has no name yet. */
const download = Effect.fnUntraced(function*(ask: Connection, writer: BackupFile.Writer) {
  const show = yield* Progress.make
  // A scheduled backup of stopped servers takes the replays too, because it may replace the file of the move.
  const { isStopped, pages, ...source } = yield* BackupPages.open(ask, "backup")
  const header = yield* writer.begin({ ...source, atMs: yield* Clock.currentTimeMillis })
  const unreadable: Array<Unreadable> = []
  const leftOut: Record<LeftOut, number> = { replays: 0, expired: 0, discarded: 0 }
  let setAside = 0
  let isWhole = true
  for (const store of storeNames) {
    yield* Stream.runForEach(
      pages(store),
      Effect.fnUntraced(function*(page) {
        yield* writer.add(page.lines)
        unreadable.push(...page.unreadable)
        isWhole &&= page.unreadable.length === 0 || (store === "replays" && !isStopped)
        setAside += page.setAside
        for (const [what, count] of Object.entries(page.leftOut)) leftOut[what as LeftOut] += count
        if (page.next !== null && writer.counts[store] > 0) {
          yield* show(`Saved ${Progress.count(writer.counts[store], store)} so far`)
        }
      })
    )
  }
  return { header, isWhole, leftOut, setAside, unreadable }
}, Effect.scoped)

const save = Effect.fnUntraced(function*({ file, stop, ...given }: Command.Command.ParseConfig<typeof options>) {
  yield* OutputFile.check(file, EarlierBackups.kind)
  const ask = yield* connect(given)
  const writer = yield* BackupFile.create(file)
  const hold: Hold = stop ? yield* stopPlay(ask) : () => Effect.void
  const { header, isWhole, ...found } = yield* download(ask, writer).pipe(
    Effect.retry({ times: attemptsMax - 1, while: (error) => error instanceof BackupPages.SnapshotLost }),
    Effect.catchTag(
      "SnapshotLost",
      ({ detail }) => Effect.fail(`The backup was interrupted ${attemptsMax} times, and nothing was saved. ${detail}`)
    ),
    Effect.raceFirst(Effect.forever(Effect.delay(hold("keep"), keepStoppedEveryMs)))
  )
  yield* hold("keep")
  // The earlier backup may hold the only copy of what this one lacks.
  const path = !isWhole && OutputFile.holdsData(file) ? `${file}.incomplete` : file
  yield* writer.finish
  if (!stop && (yield* EarlierBackups.isOvertaken(path, header))) return null
  const kept = yield* Effect.uninterruptible(Effect.zipLeft(EarlierBackups.makeWay(path, header), writer.rename(path)))
  yield* hold("finish")
  return { ...found, counts: writer.counts, kept, path }
}, Effect.scoped)

const keptBecause: Readonly<Record<EarlierBackups.Kept["reason"], string>> = {
  storage: "The earlier backup is of another storage or release",
  history: "The earlier backup may have play that this storage lacks, as if it came from an older copy",
  version: "The earlier backup is of other rules"
}

const describeLeftOut = (leftOut: Readonly<Record<LeftOut, number>>): string =>
  new Intl.ListFormat("en-GB").format(
    Object.entries(leftOut).flatMap(([what, count]) => count > 0 ? Progress.count(count, what as LeftOut) : [])
  )

export const command = Command.make("backup", options, (given) =>
  Effect.gen(function*() {
    const saved = yield* save(given)
    if (saved === null) return yield* Console.log(`Saved nothing, because ${given.file} now holds a later backup.`)
    const { counts, kept, leftOut, path, setAside, unreadable } = saved
    yield* Console.log(
      `Saved ${Progress.count(counts.rooms)} in ${path}. It contains hidden information and account ids.`
    )
    if (setAside > 0) {
      yield* Console.log(`That includes ${Progress.count(setAside)} that the running version has set aside.`)
    }
    if (counts.players > 0) yield* Console.log(`It also has the data of ${Progress.count(counts.players, "players")}.`)
    if (counts.replays > 0) yield* Console.log(`It also has ${Progress.count(counts.replays, "replays")}.`)
    const missing = describeLeftOut(leftOut)
    if (missing !== "") yield* Console.log(`It leaves out ${missing}.`)
    if (path !== given.file) yield* Console.log(`${given.file} still holds the earlier backup.`)
    for (const one of kept) yield* Console.log(`${keptBecause[one.reason]}, so it was kept as ${one.path}.`)
    if (given.stop) yield* Console.log("Play stays stopped until the servers restart. Shut them down now.")
    if (unreadable.length === 0) return
    const reasons = unreadable.slice(0, namedMax).map(({ detail, id }) => `${id}: ${detail}`)
    const lacking = Progress.count(unreadable.length, "items")
    yield* complain([`The backup lacks ${lacking} that cannot be read.`, ...reasons].join("\n"))
  }).pipe(Effect.catchAll(complain))).pipe(
    Command.withDescription("Saves the rooms and players of running servers in one file, while players play.")
  )
