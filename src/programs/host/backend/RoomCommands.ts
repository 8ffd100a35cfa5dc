/** The subcommands of `hostless rooms`, one for each call of the backend API. The server checks their JSON values. */
import { Args, Command, Options } from "@effect/cli"
import { Effect } from "effect"
import { randomUUID } from "node:crypto"
import { writeFile } from "node:fs/promises"
import type { Answers } from "../../../protocol/BackupCalls.ts"
import { readable, type RoomId, seatIdMax } from "../../../protocol/Ids.ts"
import { RoomStatus } from "../../../protocol/Listing.ts"
import type { Discarded } from "../../../protocol/Operation.ts"
import { idOfRoom } from "../../../protocol/Unlisted.ts"
import type { RoomsClient } from "../../../services/backend/RoomsClient.ts"
import type {
  Erasure,
  Player,
  RecordingList,
  RoomChanged,
  RoomInfo,
  RoomPage
} from "../../../services/clients/BackendCalls.ts"
import * as ExitCode from "../../cli/ExitCode.ts"
import * as Ink from "../../cli/Ink.ts"
import * as OptionChecks from "../../cli/OptionChecks.ts"
import * as OutputFile from "../../cli/OutputFile.ts"
import * as Table from "../../cli/Table.ts"
import { flag, jsonOption, oneOf, optional, printed, run, target, textOf } from "./Calling.ts"

const dateOf = (atMs: number | null): string => atMs === null ? "" : new Date(atMs).toISOString()

const changeText = (what: string) => ({ id, isRepeat }: RoomChanged): string =>
  isRepeat ? `Room ${id} already has this change.` : `${what} room ${id}.`

const roomColumns: ReadonlyArray<Table.Column<RoomInfo>> = [
  { title: "id", cell: ({ id }) => id },
  { title: "status", cell: ({ status }) => status },
  { title: "deadline", cell: ({ deadlineAtMs }) => dateOf(deadlineAtMs) },
  { title: "players", cell: ({ players }) => players.map(({ account, name }) => account ?? name).join(", ") }
]

const roomPageText = ({ next, rooms }: RoomPage): string =>
  [
    ...rooms.length === 0 ? ["No rooms found."] : Table.format(roomColumns, rooms, Ink.ofOutput()),
    ...next === null ? [] : [`For the next page, add --after ${next}`]
  ].join("\n")

const discardedColumns: ReadonlyArray<Table.Column<Discarded>> = [
  { title: "key", cell: ({ key }) => key },
  { title: "room", cell: ({ room }) => idOfRoom(room) },
  { title: "version", cell: ({ version }) => String(version) },
  { title: "events", cell: ({ events }) => String(events), align: "right" },
  { title: "players", cell: ({ players }) => readable(players.join(", ")) }
]

const discardedText = (histories: ReadonlyArray<Discarded>): string =>
  histories.length === 0 ? "No discarded histories found." : [
    ...Table.format(discardedColumns, histories, Ink.ofOutput()),
    "To open one as a new room, run: hostless rooms recover KEY"
  ].join("\n")

const messageLengthMax = 80

const recordingColumns: ReadonlyArray<Table.Column<RecordingList["recordings"][number]>> = [
  { title: "id", cell: ({ id }) => id },
  { title: "key", cell: ({ key }) => key },
  { title: "recorded", cell: ({ atMs }) => dateOf(atMs) },
  { title: "result", cell: ({ result }) => result },
  { title: "count", cell: ({ count }) => String(count) },
  { title: "rule", cell: ({ rule }) => rule },
  { title: "error", cell: ({ message }) => readable(message.split("\n")[0]!.slice(0, messageLengthMax)) }
]

const recordingsText = (list: RecordingList): string =>
  list.recordings.length === 0 ? "No recordings found." : [
    ...Table.format(recordingColumns, list.recordings, Ink.ofOutput()),
    ...list.next === undefined ? [] : [`For the next page, add --after ${list.next}`],
    "To save one, run: hostless rooms recording ID --key KEY --out bug.hostless-recording"
  ].join("\n")

const erasedColumns: ReadonlyArray<Table.Column<Erasure["rooms"][number]>> = [
  { title: "id", cell: ({ id }) => id },
  { title: "status", cell: ({ status }) => status },
  { title: "needs --force", cell: ({ needsForce }) => needsForce.join(", ").replaceAll("-", " ") }
]

const erasureText = ({ goneAtMs, isPlayer, outOfReach, rooms }: Erasure): string => {
  const kept = rooms.filter(({ isKept }) => isKept).map(({ id }) => id)
  const deleted = rooms.length - kept.length
  const count = `${deleted} ${deleted === 1 ? "room" : "rooms"}${isPlayer ? " and the player's data" : ""}`
  return [
    ...Table.format(erasedColumns, rooms, Ink.ofOutput()),
    goneAtMs === null
      ? `Dry run: ${count} would be deleted.`
      : `Deleted ${count}. The data will be gone from all running servers by ${dateOf(goneAtMs)}.`,
    ...kept.length > 0 ? [`Kept, without the account: ${kept.join(", ")}.`] : [],
    "Out of reach:",
    ...outOfReach.map((place) => `- ${readable(place)}`)
  ].join("\n")
}

const argument = (name: string, description: string) => Args.withDescription(Args.text({ name }), description)
const text = (name: string, placeholder: string, description: string) =>
  optional(Options.text(name), placeholder, description)
const seat = (name: string, description: string) => optional(OptionChecks.integer(name, 1, seatIdMax), "N", description)

const roomId = argument("id", "the room's UUID or name")
const key = text("key", "KEY", "makes it safe to repeat this command")
const player = (what: string) =>
  oneOf<Player>({ account: text("account", "ID", `${what} this account`), seat: seat("seat", `${what} this seat`) })

const missing = (options: string): never => {
  throw new Error(`This command needs ${options}.`)
}

const create = Command.make(
  "create",
  {
    id: text("id", "ID", "a UUID (default: a random one)"),
    seats: oneOf({
      account: Options.text("account").pipe(
        Options.withPseudoName("ID"),
        Options.withDescription("reserves the next seat for this account; repeatable"),
        Options.repeated,
        Options.map((accounts) => accounts.length === 0 ? undefined : accounts.map((account) => ({ account })))
      ),
      seats: jsonOption("seats", "the seats with names and data, such as [{\"account\":\"7\",\"name\":\"Ada\"}]")
    }),
    options: jsonOption("options", "the game's options"),
    open: flag("open", "also admits other players who know the id"),
    watchable: flag("watchable", "lets anybody who knows the id watch"),
    start: flag("start", "begins the match at once"),
    target
  },
  ({ seats = [], target, ...rest }) =>
    run(target, (rooms) => rooms.create({ ...rest, seats } as never), changeText("Created"))
).pipe(
  Command.withDescription("Creates an unlisted room with seats for accounts.")
)

const list = Command.make("list", {
  account: text("account", "ID", "only rooms in which this account has a seat"),
  status: optional(Options.choice("status", RoomStatus.literals), "STATUS", "playing, asleep, suspended or over"),
  limit: optional(OptionChecks.integer("limit", 1, 1_000), "N", "the number of rooms on a page (default: 100)"),
  after: text("after", "NAME", "continues after the previous page"),
  target
}, ({ target, ...request }) => run(target, (rooms) => rooms.list(request), roomPageText)).pipe(
  Command.withDescription("Lists all rooms in pages, including unlisted and sleeping ones.")
)

const read = Command.make(
  "read",
  { id: roomId, player: player("prints only the view of"), target },
  ({ id, player, target }) =>
    run<unknown>(target, (rooms) => player === undefined ? rooms.read(id) : rooms.read(id, { player }), printed)
).pipe(Command.withDescription("Prints a room's state or one player's view, without waking the room."))

const send = Command.make("send", {
  id: roomId,
  command: jsonOption("command", "a value of the game's Command schema"),
  key: text("key", "KEY", "names the command; a room applies one command for each key"),
  target
}, ({ command, id, key, target }) =>
  run(
    target,
    (rooms) => rooms.send(id, command === undefined ? missing("--command") : command, { key: key ?? missing("--key") }),
    changeText("Applied the command to")
  )).pipe(Command.withDescription("Sends a trusted command to a room's rules."))

const remove = Command.make(
  "remove",
  { id: roomId, player: player("removes"), target },
  ({ id, player, target }) =>
    run(
      target,
      (rooms) => rooms.remove(id, player ?? missing("--account or --seat")),
      changeText("Removed the player from")
    )
).pipe(Command.withDescription("Removes a player or a spectator from a room."))

const end = Command.make(
  "end",
  {
    id: roomId,
    winner: oneOf<Player | null>({
      "winner": text("winner", "ID", "the winner's account (default: the game's scores decide)"),
      "winner-seat": seat("winner-seat", "the winner's seat"),
      "draw": Options.map(flag("draw", "ends it without a winner"), (isDraw) => isDraw ? null : undefined)
    }),
    voided: flag("void", "ends it without a winner, and changes no rating or saved data"),
    scores: jsonOption("scores", "the scores, such as [{\"player\":1,\"score\":3}]"),
    key,
    target
  },
  ({ id, target, ...options }) =>
    run(target, (rooms) => rooms.end(id, options as never), changeText("Ended the match in"))
).pipe(
  Command.withDescription("Ends a room's match with a result.")
)

const deleteRoom = Command.make("delete", { id: roomId, target }, (given) =>
  run(
    given.target,
    (rooms) => rooms.delete(given.id),
    (result) => result.existed ? `Deleted room ${result.id}.` : `There is no room ${result.id}.`
  )).pipe(Command.withDescription("Deletes a room for good, with its logs, replays and copies."))

const resume = Command.make(
  "resume",
  { id: roomId, state: jsonOption("state", "a repaired state of the game"), key, target },
  ({ id, target, ...options }) => run(target, (rooms) => rooms.resume(id, options), changeText("Resumed"))
).pipe(Command.withDescription("Retries a suspended room, or restores an expired one."))

const roomFile: OutputFile.Kind = {
  kind: "an exported room",
  option: "--out",
  startsLike: (start) => /^\{\s*"hostlessRoom"/.test(start.toString())
}

const recordingFile: OutputFile.Kind = {
  kind: "a recording",
  option: "--out",
  startsLike: (start) => /^\{\s*"hostlessRecording"/.test(start.toString())
}

const out = text("out", "FILE", "the file to write (default: standard output)")

const save = (
  { id, out, target }: {
    readonly id: string
    readonly out: string | undefined
    readonly target: Parameters<typeof run>[0]
  },
  kind: OutputFile.Kind,
  fileOf: (rooms: RoomsClient) => Promise<string>
) =>
  out === undefined ?
    run(target, (rooms) => fileOf(rooms).then(JSON.parse), printed) :
    run(target, async (rooms) => {
      await Effect.runPromise(OutputFile.check(out, kind))
      await writeFile(out, await fileOf(rooms), { mode: 0o600 }).catch((error) => {
        throw new Error(ExitCode.unwritable(out, error, "--out"))
      })
      return { id, out }
    }, () => `Wrote ${out}. It contains hidden information and account ids.`)

const exportRoom = Command.make(
  "export",
  { id: roomId, out, target },
  (given) => save(given, roomFile, (rooms) => rooms.export(given.id))
).pipe(Command.withDescription("Saves a room as a file."))

const recordings = Command.make(
  "recordings",
  {
    id: text("id", "ID", "only the recordings of this room"),
    after: text("after", "NAME", "continues after the previous page"),
    target
  },
  ({ target, ...request }) => run(target, (rooms) => rooms.recordings(request), recordingsText)
).pipe(Command.withDescription("Lists the failures of rules that have a recording."))

const recording = Command.make(
  "recording",
  {
    id: roomId,
    key: text("key", "KEY", "a listed failure (default: the room's suspension, or else its recent play)"),
    out,
    target
  },
  (given) => save(given, recordingFile, (rooms) => rooms.recording(given.id, { key: given.key }))
).pipe(Command.withDescription("Saves a failure or a room's recent play, for the inspector and for tests."))

const importRoom = Command.make(
  "import",
  {
    file: argument("file", "an exported room"),
    id: text("id", "ID", "a new id, which must be a UUID (default: the file's)"),
    target
  },
  ({ file, id, target }) =>
    run(
      target,
      async (rooms) => rooms.import(await Effect.runPromise(textOf(file)), { id }),
      changeText("Imported")
    )
).pipe(Command.withDescription("Creates a room from an exported file."))

const erase = Command.make("erase", {
  account: argument("account", "the account's id"),
  dryRun: flag("dry-run", "lists the rooms, and deletes nothing"),
  force: flag("force", "also deletes unfinished rooms with other players, and rooms with waiting effects"),
  target
}, ({ account, target, ...options }) => run(target, (rooms) => rooms.erase(account, options), erasureText)).pipe(
  Command.withDescription(
    "Deletes the rooms in which an account has had a seat, or removes it from them if the game has onErase."
  )
)

const discarded = Command.make("discarded", { target }, ({ target }) =>
  run(target, async (_, ask) => {
    const histories: Array<Discarded> = []
    let after: RoomId | null = null
    do {
      const page: Answers["discarded"] = await ask("discarded", { after })
      histories.push(...page.histories)
      after = page.next
    } while (after !== null)
    return histories
  }, discardedText)).pipe(
    Command.withDescription("Lists the histories that have lost to another of the same name.")
  )

const recover = Command.make(
  "recover",
  { key: argument("key", "a discarded history"), id: text("id", "ID", "a UUID (default: a random one)"), target },
  ({ id = randomUUID(), key, target }) =>
    run(target, (_, ask) => ask("recover", { key, id }), changeText("Recovered the history as"))
).pipe(Command.withDescription("Opens a discarded history as a new room."))

export const all = [
  create,
  list,
  read,
  send,
  remove,
  end,
  deleteRoom,
  resume,
  exportRoom,
  importRoom,
  discarded,
  recover,
  erase,
  recordings,
  recording
] as const
