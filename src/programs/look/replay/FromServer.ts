/** The replays that a server keeps for its players, for `hostless replay list` and `export`. */
import { Console, Effect, Option } from "effect"
import { createWriteStream } from "node:fs"
import { rename, rm } from "node:fs/promises"
import { pipeline } from "node:stream/promises"
import { decodeFrames, type ReplayFrame } from "../../../core/storage/replays/ReplayFrames.ts"
import { readable, type SeatId } from "../../../protocol/Ids.ts"
import { replaysPerPage } from "../../../protocol/Limits.ts"
import type { ReplayAnswer, ReplayInfo, ReplayQuery } from "../../../protocol/MatchReplay.ts"
import { toJson } from "../../../protocol/PlainData.ts"
import { roomIdOf } from "../../../protocol/RoomName.ts"
import { timeOf } from "../../../protocol/Showing.ts"
import { idOfRoom } from "../../../protocol/Unlisted.ts"
import * as ExitCode from "../../cli/ExitCode.ts"
import * as Ink from "../../cli/Ink.ts"
import * as Table from "../../cli/Table.ts"
import { connect, type Connection, printed } from "../../host/backend/Calling.ts"
import * as Files from "./Files.ts"

type Server = Parameters<typeof connect>[0]
type Of<Union, Tag> = Extract<Union, { readonly _tag: Tag }>

const ask = <Tag extends ReplayQuery["_tag"]>(
  connection: Connection,
  query: Omit<Of<ReplayQuery, Tag>, "passes"> & { readonly _tag: Tag }
): Effect.Effect<Of<ReplayAnswer, Tag>, string> =>
  Effect.flatMap(
    connection("replays", { query: { ...query, passes: [] } as ReplayQuery }),
    ({ answer }) => answer._tag === "refused" ? Effect.fail(answer.detail) : Effect.succeed(answer as never)
  )

/** Newest first. It stops after the page that has a replay which `isEnough`. */
const replaysOf = Effect.fnUntraced(function*(connection: Connection, isEnough: (info: ReplayInfo) => boolean) {
  const all: Array<ReplayInfo> = []
  for (;;) {
    const last = all.at(-1)
    const after = last && { after: { id: last.id, endedAtMs: last.endedAtMs } }
    const { replays } = yield* ask(connection, { _tag: "list", ...after })
    all.push(...replays)
    if (replays.length < replaysPerPage || replays.some(isEnough)) return all
  }
})

const described = ({ ownSeat: _o, room, stride: _s, ...info }: ReplayInfo): object => ({
  ...info,
  room: idOfRoom(room)
})

const columns: ReadonlyArray<Table.Column<ReplayInfo>> = [
  { title: "replay", cell: ({ id }) => id },
  { title: "room", cell: ({ room }) => idOfRoom(room) },
  { title: "ended", cell: ({ endedAtMs }) => new Date(endedAtMs).toLocaleString("sv").slice(0, -3) },
  {
    title: "length",
    cell: ({ firstTick, lastTick, tickRate }) => timeOf(lastTick - firstTick, tickRate),
    align: "right"
  },
  { title: "KB", cell: ({ bytes }) => `${Math.ceil(bytes / 1_000)}`, align: "right" },
  { title: "players", cell: ({ players }) => players.map(({ name }) => readable(name)).join(", ") }
]

const failure = (detail: string): Files.ReplayError => new Files.ReplayError({ detail })

export const list = Effect.fnUntraced(function*(server: Server, isJson: boolean) {
  const all = yield* replaysOf(yield* connect(server), () => false)
  if (isJson) return yield* Console.log(printed(all.map(described)))
  yield* Console.log(
    all.length === 0 ? "No match has ended yet." : Table.format(columns, all, Ink.ofOutput()).join("\n")
  )
}, Effect.mapError(failure))

/** `seats` has the same frame as each seat saw it. Events that are not after the log entry `afterSeq` are repeats. */
const lineOf = (frame: ReplayFrame, seats: ReadonlyArray<readonly [SeatId, ReplayFrame]>, afterSeq: number): string => {
  const { seq, shared: { context, game: view, match, seats: players }, tick } = frame
  const eventsIn = ({ events }: ReplayFrame): ReadonlyArray<unknown> =>
    events.flatMap(([announcedIn, , , event]) => announcedIn > afterSeq ? [event] : [])
  const own = seats.map(([seat, one]) => [seat, { privateView: one.own?.privateView ?? null, events: eventsIn(one) }])
  const stage = match?.stage ?? null
  return toJson({ seq, tick, stage, view, events: eventsIn(frame), context, players, seats: Object.fromEntries(own) })
}

async function* linesOf(connection: Connection, id: string): AsyncIterable<string> {
  const chunkOf = (seq: number, seat: SeatId | null) =>
    Effect.runPromise(Effect.mapError(ask(connection, { _tag: "chunk", id, seq, seat }), failure))
  let lastSeq = -1
  for (let seq: number | undefined = 0; seq !== undefined;) {
    const { frames, info, next, seats }: Of<ReplayAnswer, "chunk"> = await chunkOf(seq, null)
    if (seq === 0) yield `${toJson({ hostless: "views", format: 1, ...described(info) })}\n`
    const seen = new Map<SeatId, ReadonlyArray<ReplayFrame>>()
    for (const seat of seats) seen.set(seat, decodeFrames((await chunkOf(seq, seat)).frames))
    for (const [at, frame] of decodeFrames(frames).entries()) {
      yield `${lineOf(frame, seats.map((seat) => [seat, seen.get(seat)![at]!]), lastSeq)}\n`
      lastSeq = frame.seq
    }
    seq = next?.seq
  }
}

/** `wanted` is a replay's id or a room's name. Without it, this saves the newest replay. */
export const save = Effect.fnUntraced(function*(server: Server, wanted: string | null, { force, out }: Files.Target) {
  const connection = yield* Effect.mapError(connect(server), failure)
  const isWanted = ({ room }: ReplayInfo): boolean => wanted === null || room === roomIdOf(wanted)
  const id = wanted !== null && /^[0-9a-f]{32}$/.test(wanted)
    ? wanted
    : (yield* Effect.mapError(replaysOf(connection, isWanted), failure)).find(isWanted)?.id
  if (id === undefined) return yield* failure(`There is no such replay. Run "hostless replay list" to see them.`)
  const path = Option.getOrElse(out, () => `${id}.jsonl`)
  yield* Files.checkTarget({ force, out: Option.some(path) })
  const partial = `${path}.${process.pid}.partial`
  yield* Effect.tryPromise({
    try: () =>
      pipeline(linesOf(connection, id), createWriteStream(partial, { mode: 0o600 }))
        .then(() => rename(partial, path)).finally(() => rm(partial, { force: true })),
    catch: (error) =>
      failure("code" in (error as Error) ? ExitCode.unwritable(path, error, "--out") : (error as Error).message)
  })
  yield* Console.log(path)
})
