/**
 * The server's side of `hostless backup` and `hostless restore`, which serves `protocol/BackupCalls` beside the backend
 * API. Each call handles one page, so its memory is bounded.
 */
import { Array as Arr, Effect, Option } from "effect"
import { isRelated, originOf, rulesOf } from "../../../core/host/RulesId.ts"
import { isUnused } from "../../../core/replication/updates/Namesakes.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { migratesFrom } from "../../../games/Migrate.ts"
import { restoring } from "../../../games/Restore.ts"
import { type Answers, type CallName, type RequestOf, requests } from "../../../protocol/BackupCalls.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { Restored } from "../../../protocol/Operation.ts"
import { idOfRoom } from "../../../protocol/Unlisted.ts"
import { notRemembered, Players } from "../../../services/clients/Players.ts"
import { type FoundRoom, type PortPage, RoomPort } from "../../../services/clients/RoomPort.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { freshSecret } from "../../host/ticking/Seeds.ts"
import { audited } from "./Audit.ts"
import type { OtherCalls } from "./BackendRoutes.ts"
import { recover } from "./Changes.ts"
import type { Backend, Call } from "./Queries.ts"
import { invalid, validateBy } from "./Requests.ts"
import * as RetryingPort from "./RetryingPort.ts"
import * as RoomFile from "./RoomFile.ts"

const roomsPerPage = 256
/** A page ends early at this size. */
const pageBytes = 2 * 2 ** 20
const readsAtOnce = 8
const writesAtOnce = 32

/** Returns the reason if the room exists, but cannot be read. */
const read = ({ port }: Backend, room: RoomId): Call<FoundRoom | string | null> =>
  Effect.catchIf(port.read(room), ({ reason }) => reason === "unreadable", ({ detail }) => Effect.succeed(detail))

const backup = (backend: Backend, { after }: RequestOf<"backup">): Call<Answers["backup"]> =>
  Effect.gen(function*() {
    const { game, port } = backend
    const page = yield* port.list({ after, limit: roomsPerPage })
    const rooms: Array<string> = []
    const unreadable: Array<{ id: string; detail: string }> = []
    const result = { game: game.name, version: game.version, rooms, unreadable }
    let bytes = 0
    for (const names of Arr.chunksOf(page.rooms.map(({ room }) => room), readsAtOnce)) {
      const found = yield* Effect.forEach(names, (room) => read(backend, room), { concurrency: "unbounded" })
      for (const [at, one] of found.entries()) {
        if (typeof one === "string") unreadable.push({ id: idOfRoom(names[at]!), detail: one })
        else if (one !== null) {
          const line = RoomFile.lineOf(game, one)
          rooms.push(line)
          bytes += line.length
        }
      }
      if (bytes >= pageBytes) return { ...result, next: names.at(-1)! }
    }
    return { ...result, next: page.next }
  }).pipe(audited("backup", null))

const backUpSetAside = (
  { game, port }: Backend,
  { after }: RequestOf<"backup-set-aside">
): Call<Answers["backup-set-aside"]> =>
  Effect.map(port.operate({ _tag: "set-aside", after }), ({ next, rooms }) => {
    const lineOf = (state: RoomState): string =>
      RoomFile.lineOf(game, { state, version: originOf(state)!.version, isAwake: false })
    return {
      rooms: rooms.flatMap((one) => "detail" in one ? [] : lineOf(one)),
      unreadable: rooms.filter((one) => "detail" in one),
      next
    }
  }).pipe(audited("backup", null))

/** A backup also has the matches that its servers had set aside. Restoring one would only close its name. */
const isContinuedBy = (game: AnyGame): (state: RoomState) => boolean => {
  const own = rulesOf(game)
  return (state) => isRelated(own, originOf(state)!)
}

const statesIn = (game: AnyGame, lines: ReadonlyArray<string>): Call<ReadonlyArray<RoomState>> =>
  Effect.forEach(lines, (line) => {
    const saved = RoomFile.savedIn(game, line)
    return typeof saved === "string" ? invalid("room", saved) : Effect.succeed(saved.state)
  })

const firstUsed = Effect.fnUntraced(function*(backend: Backend) {
  let after: RoomId | null = null
  do {
    const page: PortPage = yield* backend.port.list({ after, limit: roomsPerPage })
    for (const { room } of page.rooms) {
      const found = yield* read(backend, room)
      if (found !== null && (typeof found === "string" || !isUnused(found.state))) return room
    }
    after = page.next
  } while (after !== null)
  return null
})

const gameProblem = (game: AnyGame, { game: name, version }: RequestOf<"check-restore">): string | null =>
  name !== game.name
    ? `The backup holds rooms of ${name}, but this server runs ${game.name}.`
    : version === game.version || migratesFrom(game, version)
    ? null
    : `The backup is of version ${version} of ${name}, but this server runs version ${game.version}` +
      (version < game.version ? " and has no migration for it." : ".")

/** Single rooms may be closed, as they were in the source. If all of them would be, these are the wrong rules. */
const rulesProblem = (game: AnyGame, sample: ReadonlyArray<RoomState>): string | null => {
  const options = { rules: rulesOf(game), atMs: 0, newSecret: freshSecret }
  const changes = sample.filter(isContinuedBy(game)).filter((state) => state.stranded === undefined && !isUnused(state))
    .filter(({ rules }) => rules!.version <= game.version).map((state) => restoring(game, state, 0, options))
  const [first] = changes
  return first?._tag === "stranded" && changes.every(({ _tag }) => _tag === "stranded")
    ? `This server's rules cannot continue the backup's rooms. ${first.problem}`
    : null
}

const checkRestore = (backend: Backend, request: RequestOf<"check-restore">): Call<object> =>
  Effect.gen(function*() {
    const { game, port } = backend
    const refuse = (reason: RoomsError["reason"], detail: string) => new RoomsError({ reason, detail })
    const problem = gameProblem(game, request) ?? rulesProblem(game, yield* statesIn(game, request.sample))
    if (problem !== null) return yield* refuse("invalid", problem)
    const space = yield* port.operate({ _tag: "space" })
    if (request.rooms > (space.rooms ?? Infinity)) {
      const limit = `The backup has ${request.rooms} rooms, but these servers can hold ${space.rooms}.`
      return yield* refuse("limit", `${limit} Raise --max-rooms, or use --storage.`)
    }
    const used = request.continues ? null : yield* firstUsed(backend)
    return used === null ? {} : yield* refuse(
      "conflict",
      `These servers already have rooms, such as "${idOfRoom(used)}". Restore into an empty installation, ` +
        "on a port that players do not use yet. To finish a restore that was interrupted, add --continue."
    )
  })

const restore = ({ game, port }: Backend, { rooms }: RequestOf<"restore">): Call<Answers["restore"]> =>
  Effect.gen(function*() {
    const isContinued = isContinuedBy(game)
    const one = Effect.fnUntraced(function*(state: RoomState) {
      const result: Restored = isContinued(state)
        ? (yield* port.operate({ _tag: "restore", state })).result
        : "set-aside"
      return { id: idOfRoom(state.room), result }
    })
    return { rooms: yield* Effect.forEach(yield* statesIn(game, rooms), one, { concurrency: writesAtOnce }) }
  }).pipe(audited("restore", null, { rooms: rooms.length }))

const calls: { readonly [Name in CallName]: (backend: Backend, request: RequestOf<Name>) => Call<Answers[Name]> } = {
  backup,
  "backup-set-aside": backUpSetAside,
  "backup-players": ({ players }, { after }) =>
    Effect.map(players?.backUp(after) ?? Effect.succeed({ lines: [], next: null }), ({ lines, next }) => ({
      players: lines,
      next
    })),
  "restore-players": ({ players }, request) =>
    players === null
      ? new RoomsError({ reason: "unsupported", detail: `The backup has players. ${notRemembered}` })
      : Effect.map(players.restore(request.players), (taken) => ({ taken })).pipe(
        audited("restore", null, { players: request.players.length })
      ),
  "stop": ({ port }, request) => port.operate({ _tag: "stop", ...request }),
  "check-restore": checkRestore,
  restore,
  "discarded": ({ port }, { after }) => port.operate({ _tag: "discarded", after }),
  "recover": (backend, { id, key }) => recover(backend, key, id),
  "replays": ({ port }, { query }) => port.operate({ _tag: "replays", request: { _tag: "operator", query } })
}

export const make: Effect.Effect<OtherCalls, never, CurrentGame> = Effect.gen(function*() {
  const game = yield* CurrentGame
  const port = yield* Effect.serviceOption(RoomPort)
  if (Option.isNone(port)) return {}
  const backend: Backend = {
    game,
    players: yield* Players,
    port: RetryingPort.make(port.value, Effect.never),
    randomUuid: () => crypto.randomUUID()
  }
  const routeOf = (name: CallName): OtherCalls[string] => (request) =>
    Effect.flatMap(validateBy(requests[name], request), (): Call<unknown> => calls[name](backend, request as never))
  return Object.fromEntries(Object.keys(calls).map((name) => [`POST /api/backend/${name}`, routeOf(name as CallName)]))
})
