/** `hostless restore`: puts the contents of a backup into running servers that have no rooms. */
import { Args, Command } from "@effect/cli"
import { Chunk, Console, Effect, Option, Sink, Stream } from "effect"
import { Restored } from "../../protocol/Operation.ts"
import { type ByStore, isEntry, type StoreName, storeNames } from "../../protocol/Stores.ts"
import * as BackupFile from "./backend/BackupFile.ts"
import { complain, connect, type Connection, flag, target } from "./backend/Calling.ts"
import * as Progress from "./backend/Progress.ts"

const options = {
  file: Args.withDescription(Args.text({ name: "file" }), "a file from \"hostless backup\""),
  continues: flag(
    "continue",
    "finishes an interrupted restore of this file, and leaves the rooms that exist as they are"
  ),
  url: target.url,
  token: target.token
}

const linesPerPage = 256
/** A page has at least one line, however long. Rooms go to their owners one by one, and other pages in one message. */
const pageBytes: ByStore<number> = { players: 256 * 1024, replays: 512 * 1024, rooms: 2 * 2 ** 20 }
const namedMax = 10

const pagesOf = ({ lines }: BackupFile.Backup, store: StoreName): Stream.Stream<ReadonlyArray<string>, string> =>
  lines(store).pipe(
    Stream.transduce(Sink.foldWeighted({
      initial: Chunk.empty<string>(),
      maxCost: pageBytes[store],
      cost: (_, line: string) => Math.max(Buffer.byteLength(line), pageBytes[store] / linesPerPage),
      body: (page, line: string) => Chunk.append(page, line)
    })),
    Stream.filter(Chunk.isNonEmpty),
    Stream.map(Chunk.toReadonlyArray)
  )

/** How many entries have had one result, and the first few of them. */
interface Tally {
  count: number
  readonly ids: Array<string>
}

type Results = (result: Restored) => Tally

const restoreStore = Effect.fnUntraced(function*(ask: Connection, backup: BackupFile.Backup, store: StoreName) {
  const show = yield* Progress.make
  const tallies = new Map(Restored.literals.map((result): [Restored, Tally] => [result, { count: 0, ids: [] }]))
  const results: Results = (result) => tallies.get(result)!
  const total = backup.counts[store]
  let done = 0
  const send = Effect.fnUntraced(function*(lines: ReadonlyArray<string>) {
    const { others, restored } = yield* ask("restore", { store, lines })
    results("restored").count += restored
    for (const { id, result } of others) if (results(result).count++ < namedMax) results(result).ids.push(id)
    done += lines.filter((line) => isEntry(store, line)).length
    if (done > 0 && done < total) {
      yield* show(`Restored ${done.toLocaleString("en")} of ${Progress.count(total, store)}`)
    }
  })
  if (total > 0) yield* Stream.runForEach(pagesOf(backup, store), send)
  return results
}, Effect.scoped)

const named = ({ count, ids }: Tally): string =>
  ids.join(", ") + (count > ids.length ? ` and ${count - ids.length} more` : "")

const roomProblems = {
  closed: "Restored but closed, until you deploy rules that can continue them",
  taken: "Not restored, because other matches have their names",
  ended: "Not restored, because they have ended or been deleted on these servers"
} as const

const playerProblems = {
  closed: "Restored but unreadable, until you deploy rules whose Saved and savedMigrations fit their data",
  taken: "Not restored, because they have gained other data on these servers during the restore"
} as const

/** The results that another run with `--continue` may improve, once the game has been changed. */
const deferred: ReadonlyArray<Restored> = ["set-aside", "unkept"]

const reports: ByStore<(results: Results, file: string, continues: boolean) => Effect.Effect<void>> = {
  players: Effect.fnUntraced(function*(results) {
    const restored = results("restored").count + results("present").count + results("closed").count
    if (restored > 0) yield* Console.log(`Restored the data of ${Progress.count(restored, "players")}.`)
    for (const [result, problem] of Object.entries(playerProblems)) {
      const { count, ids } = results(result as Restored)
      const some = `${Progress.count(count, "players")}, such as ${ids.map((id) => JSON.stringify(id)).join(", ")}`
      if (count > 0) yield* complain(`${problem}: ${some}.`)
    }
  }),
  replays: Effect.fnUntraced(function*(results) {
    const { count } = results("restored")
    if (count > 0) yield* Console.log(`Restored ${Progress.count(count, "replays")}.`)
    const unkept = results("unkept").count
    if (unkept === 0) return
    yield* complain(
      `Not restored: ${Progress.count(unkept, "replays")}. They need servers with a storage, and a game with replays.`
    )
  }),
  rooms: Effect.fnUntraced(function*(results, file, continues) {
    const present = results("present").count
    // A first run begins on empty servers, so they have a room only because a slow write of it was repeated.
    const restored = results("restored").count + results("closed").count + (continues ? 0 : present)
    yield* Console.log(`Restored ${Progress.count(restored)} from ${file}.`)
    if (continues && present > 0) {
      yield* Console.log(`The servers already had ${Progress.count(present)} of this backup.`)
    }
    const setAside = results("set-aside")
    if (setAside.count > 0) {
      const reason = "the game has no migration that connects their versions with its own"
      yield* Console.log(`Left in the backup, because ${reason}: ${named(setAside)}.`)
    }
    for (const [result, problem] of Object.entries(roomProblems)) {
      const tally = results(result as Restored)
      if (tally.count > 0) yield* complain(`${problem}: ${named(tally)}.`)
    }
  })
}

const restore = Effect.fnUntraced(
  function*({ continues, file, ...given }: Command.Command.ParseConfig<typeof options>) {
    const backup = yield* BackupFile.read(file)
    const { counts: { players, rooms }, game, signIns = [], version } = backup
    const ask = yield* connect(given)
    const sample = Option.getOrElse(yield* Stream.runHead(pagesOf(backup, "rooms")), () => [])
    const { isDone, lacks } = yield* Effect.mapError(
      ask("restore-begin", { backup: backup.id, game, version, rooms, players, signIns, sample, continues }),
      (problem) => `${problem} Nothing was changed.`
    )
    if (isDone) return yield* Console.log(`${file} has already been restored into these servers. Nothing was changed.`)
    let isComplete = true
    for (const store of storeNames) {
      const results = yield* Effect.mapError(
        restoreStore(ask, backup, store),
        (problem) => `${problem} The restore is incomplete. To finish it, run the command again with --continue.`
      )
      yield* reports[store](results, file, continues)
      isComplete &&= deferred.every((result) => results(result).count === 0)
    }
    if (isComplete) yield* ask("restore-end", { backup: backup.id })
    if (lacks.length === 0) return
    yield* Console.log(
      `The backup's servers had ${lacks.join(" and ")}, which these lack. ` +
        "Restart them with your server file before players can reach them."
    )
  },
  Effect.scoped
)

export const command = Command.make("restore", options, (given) => Effect.catchAll(restore(given), complain)).pipe(
  Command.withDescription("Puts the contents of a backup into running servers that have no rooms.")
)
