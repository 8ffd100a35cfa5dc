/** `hostless replay list` and `export`. They only read a data directory, so its node can keep running. */
import { Args, Command, Options } from "@effect/cli"
import { Console, Effect, Option } from "effect"
import { join } from "node:path"
import { versionsOf } from "../../../core/diagnosis/replay/Parts.ts"
import * as AsideRetention from "../../../layers/consensus/group/AsideRetention.ts"
import { expandHome } from "../../../layers/network/identity/UserPath.ts"
import { roomOf } from "../../../layers/peer/journal/Disk.ts"
import * as History from "../../../layers/peer/journal/History.ts"
import * as JournalFiles from "../../../layers/peer/journal/JournalFiles.ts"
import * as Reading from "../../../layers/peer/journal/Reading.ts"
import { roomIdOf } from "../../../protocol/RoomName.ts"
import * as ExitCode from "../../cli/ExitCode.ts"
import * as Ink from "../../cli/Ink.ts"
import * as Table from "../../cli/Table.ts"
import { optional, target } from "../../host/backend/Calling.ts"
import * as Files from "./Files.ts"
import * as FromServer from "./FromServer.ts"

const dataDir = optional(
  Options.text("data-dir"),
  "DIR",
  "a peer's data directory; without it, a running server is asked"
)
const server = { url: target.url, token: target.token }

/** The journals' matches of all games, newest first, and committed games' logs that were set aside. Fails if there are none. */
const kept = Effect.fnUntraced(function*(directory: string) {
  const journals = JournalFiles.within(directory)
  const all = yield* Effect.forEach(
    yield* JournalFiles.gamesIn(journals),
    (game) =>
      Effect.flatMap(
        JournalFiles.diskAt(join(journals, game)),
        (disk) =>
          Effect.map(Reading.recordings(disk), (found) => found.map((recording) => ({ ...recording, game, disk })))
      )
  )
  const recordings = all.flat().sort((a, b) => b.atMs - a.atMs)
  const logs = yield* AsideRetention.list(join(expandHome(directory), "raft"))
  if (recordings.length + logs.length > 0) return { recordings, logs }
  const detail =
    `No matches are stored in ${directory} by a peer. To reach a server with a storage, omit --data-dir. A peer's first match appears 10 s after starting "hostless play" or "serve --private --election bully" `
    + "with this --data-dir. Committed games record none."
  return yield* new Files.ReplayError({ detail })
})

const notes = {
  aside: "set aside for another version, cluster or node",
  damaged: "its log was damaged",
  replaced: "a longer match was continued instead",
  undone: "undone by another history"
}

const howToContinue = ({ continuedBy, game, version }: AsideRetention.AsideLog): string =>
  `start ${game} version ${version} with this --data-dir to ${
    continuedBy === undefined ? "continue it" : "undo the update"
  }`

interface Row {
  readonly id: string
  readonly game: string
  readonly atMs: number
  readonly bytes: number
  readonly note?: keyof typeof notes | undefined
  readonly advice?: string
  readonly continuedBy?: number
}

const rowsOf = ({ logs, recordings }: Effect.Effect.Success<ReturnType<typeof kept>>): ReadonlyArray<Row> =>
  [
    ...recordings,
    ...logs.map((log): Row =>
      log.isUndone ? { ...log, note: "undone" } : { ...log, note: "aside", advice: howToContinue(log) }
    )
  ]
    .sort((a, b) => b.atMs - a.atMs)

const columns: ReadonlyArray<Table.Column<Row>> = [
  { title: "match", cell: ({ id }) => id },
  { title: "game", cell: ({ game }) => game },
  { title: "last played", cell: ({ atMs }) => new Date(atMs).toLocaleString("sv").slice(0, -3) },
  { title: "KB", cell: ({ bytes }) => `${Math.ceil(bytes / 1_000)}`, align: "right" },
  {
    title: "note",
    cell: ({ advice, continuedBy, note }) => {
      if (advice === undefined) return note === undefined ? "" : notes[note]
      return `${
        continuedBy === undefined ? "set aside" : `kept from before the update to version ${continuedBy}`
      }; ${advice}`
    }
  }
]

export const list = Command.make(
  "list",
  { dataDir, ...server, json: Files.json },
  ({ dataDir, json, ...given }) =>
    dataDir === undefined ? Effect.catchAll(FromServer.list(given, json), ExitCode.complain) : kept(dataDir).pipe(
      Effect.map(rowsOf),
      Effect.flatMap((all) =>
        Console.log(
          json
            ? JSON.stringify(all, ["id", "game", "atMs", "bytes", "note", "advice", "continuedBy"], 2)
            : Table.format(columns, all, Ink.ofOutput()).join("\n")
        )
      ),
      Effect.catchAll(ExitCode.complain)
    )
).pipe(Command.withDescription("Lists a server's replays, or the matches in a peer's data directory."))

const match = Args.text({ name: "match" }).pipe(
  Args.withDescription(
    "a match from \"replay list\", or a room name for that room's newest match (default: the newest match)"
  ),
  Args.optional
)

export const exportOne = Command.make(
  "export",
  { match, dataDir, ...server, out: Files.out, force: Files.force, game: Files.gameFiles },
  (given) =>
    Effect.gen(function*() {
      const wanted = Option.getOrNull(given.match)
      if (given.dataDir === undefined) return yield* FromServer.save(given, wanted, given)
      yield* Files.checkTarget(given)
      const { logs, recordings } = yield* kept(given.dataDir)
      const matching = recordings.filter(({ id }) =>
        wanted === null || wanted.normalize("NFC").toLowerCase() === id || roomIdOf(wanted) === roomOf(id)
      )
      const found = matching.find(({ note }) => note === undefined) ?? matching[0]
      if (found === undefined) {
        const log = logs.findLast(({ id }) => wanted === null || wanted === id)
        if (log !== undefined) {
          return yield* new Files.ReplayError({
            detail: `${log.id} is the log of a committed game and cannot be exported. `
              + (log.isUndone ? "Another history has replaced it." : `You can ${howToContinue(log)}.`)
          })
        }
        return yield* new Files.ReplayError({
          detail: `There is no match ${wanted}. Run "hostless replay list" to see the stored matches.`
        })
      }
      const { missing, parts } = yield* History.read(
        found.disk,
        yield* Files.gamesFor(given.game, found.game),
        found.id
      )
      if (missing.length > 0) {
        const played = `was played by ${versionsOf(missing)} of ${found.game}`
        const advice = `Add --game with ${missing.length === 1 ? "that version's file" : "each version's file"}.`
        if (parts.length === 0) {
          return yield* new Files.ReplayError({ detail: `Match ${found.id} ${played}. ${advice}` })
        }
        yield* Console.error(`Part of the match ${played}, and is left out. ${advice}`)
      }
      yield* Files.write(found.id, parts, given)
    }).pipe(Effect.catchAll(ExitCode.complain))
).pipe(Command.withDescription("Saves a server's replay as JSON lines, or a peer's match as a replay file."))
