/** `hostless backup`: saves all rooms of running servers in one file. */
import { Args, Command } from "@effect/cli"
import { Clock, Console, Effect, Exit, Random } from "effect"
import type { Answers } from "../../protocol/BackupCalls.ts"
import * as OutputFile from "../cli/OutputFile.ts"
import * as BackupFile from "./backend/BackupFile.ts"
import { complain, connect, type Connection, flag, target } from "./backend/Calling.ts"
import * as Progress from "./backend/Progress.ts"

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

/** Backups with the same label cover the same versions' matches. */
const labelOf = ({ lacksBefore, version }: Pick<BackupFile.Header, "lacksBefore" | "version">): string =>
  lacksBefore === undefined ? `v${version}` : `v${version}-from-v${lacksBefore}`

/**
 * The new name of the earlier backup, or null if it may be replaced. Other rules may not see all of its rooms, for example
 * if their migration was forgotten.
 */
const nameForEarlier = Effect.fnUntraced(function*(file: string, current: Answers["backup"]) {
  if (!OutputFile.holdsData(file)) return null
  const earlier = yield* BackupFile.headerOf(file)
  const label = earlier?.game === current.game ? labelOf(earlier) : "earlier"
  if (label === labelOf(current)) return null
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
  const unreadable: Array<Answers["backup"]["unreadable"][number]> = []
  let rooms = 0
  const first = yield* ask("backup", { after: null })
  const { game, lacksBefore, version } = first
  yield* writer.begin({ game, version, lacksBefore, atMs: yield* Clock.currentTimeMillis })
  for (let page = first;; page = yield* ask("backup", { after: page.next })) {
    yield* writer.add(page.rooms)
    unreadable.push(...page.unreadable)
    rooms += page.rooms.length
    yield* hold("keep")
    if (page.next === null) break
    yield* show(`Saved ${Progress.count(rooms)} so far`)
  }
  // The earlier backup may hold the only copy of the rooms that this one lacks.
  const path = unreadable.length > 0 && OutputFile.holdsData(file) ? `${file}.incomplete` : file
  const keptAs = path === file ? yield* nameForEarlier(file, first) : null
  yield* writer.finish(path, keptAs)
  yield* hold("finish")
  return { path, keptAs, lacksBefore, rooms, unreadable }
}, Effect.scoped)

export const command = Command.make("backup", options, (given) =>
  Effect.gen(function*() {
    const { keptAs, lacksBefore, path, rooms, unreadable } = yield* save(given)
    yield* Console.log(
      `Saved ${Progress.count(rooms)} in ${path}. It contains hidden information and account ids.`
    )
    if (path !== given.file) yield* Console.log(`${given.file} still holds the earlier backup.`)
    if (keptAs !== null) yield* Console.log(`The earlier backup is of other rules, so it was kept as ${keptAs}.`)
    if (lacksBefore !== undefined) {
      yield* Console.error(
        `The backup lacks any matches that the storage holds from before version ${lacksBefore}, because the game has no `
          + `migration for them. Add migrations[${
            lacksBefore - 1
          }] to include them, or startsAfreshAt: ${lacksBefore} to give them up.`
      )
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
