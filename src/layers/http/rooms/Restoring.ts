/** The server's side of `hostless restore`. Each call handles one page of one store. */
import { Array as Arr, Effect } from "effect"
import { isRelated, originOf, rulesOf } from "../../../core/host/RulesId.ts"
import { isUnused } from "../../../core/replication/updates/Namesakes.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { migratesFrom } from "../../../games/Migrate.ts"
import { restoring } from "../../../games/Restore.ts"
import type { Answers, RequestOf } from "../../../protocol/BackupCalls.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { Restored } from "../../../protocol/Operation.ts"
import type { RestoredPage } from "../../../protocol/StorageCalls.ts"
import type { ByStore, SignIn } from "../../../protocol/Stores.ts"
import { idOfRoom } from "../../../protocol/Unlisted.ts"
import type { PortPage } from "../../../services/clients/RoomPort.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import * as ReplayBackup from "../../hosting/replays/ReplayBackup.ts"
import { freshSecret } from "../../hosting/Seeds.ts"
import { audited } from "./Audit.ts"
import { read, roomsPerPage } from "./BackingUp.ts"
import type { Backend, Call } from "./Queries.ts"
import { invalid } from "./Requests.ts"
import * as RoomFile from "./RoomFile.ts"

const writesAtOnce = 32

const noPlayers = new RoomsError({
  reason: "unsupported",
  detail: "The backup has players, which peers cannot hold. Restore it into servers that have a storage."
})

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
    const listed: PortPage = yield* backend.port.list({ after, limit: roomsPerPage })
    for (const { room } of listed.rooms) {
      const found = yield* read(backend, room)
      if (found !== null && (typeof found === "string" || !isUnused(found.state))) return room
    }
    after = listed.next
  } while (after !== null)
  return null
})

const obstacleOf = (backend: Backend, player: string | null): Call<string | null> =>
  Effect.map(firstUsed(backend), (room) =>
    room !== null
      ? `rooms, such as "${idOfRoom(room)}"`
      : player === null
      ? null
      : `the data of players, such as ${JSON.stringify(player)}`)

const gameProblem = (game: AnyGame, { game: name, version }: RequestOf<"restore-begin">): string | null =>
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

/** Changes nothing unless the backup fits. `own` are this server's ways to sign in. */
export const begin = (
  backend: Backend,
  request: RequestOf<"restore-begin">,
  own: ReadonlyArray<SignIn>
): Call<Answers["restore-begin"]> =>
  Effect.gen(function*() {
    const { game, players, port } = backend
    const { backup, signIns } = request
    const refuse = (reason: RoomsError["reason"], detail: string) => new RoomsError({ reason, detail })
    const problem = gameProblem(game, request) ?? rulesProblem(game, yield* statesIn(game, request.sample))
    if (problem !== null) return yield* refuse("invalid", problem)
    const space = yield* port.operate({ _tag: "space" })
    if (request.rooms > (space.rooms ?? Infinity)) {
      const limit = `The backup has ${request.rooms} rooms, but these servers can hold ${space.rooms}.`
      return yield* refuse("limit", `${limit} Raise --max-rooms, or use --storage.`)
    }
    if (request.players > 0 && (port.storage ?? players) === null) return yield* noPlayers
    const lacks = signIns.filter((one) => !own.includes(one))
    const target = port.storage && (yield* port.storage({ _tag: "target" }))
    // Peers do not remember a restore, and have no players that continuing one could bring back.
    const earlier = target === null ? { isDone: false } : target.restore?.backup === backup ? target.restore : null
    if (request.continues && earlier?.isDone) return { lacks, isDone: true }
    const obstacle = request.continues && earlier !== null
      ? null
      : yield* obstacleOf(backend, request.players > 0 ? target?.player ?? null : null)
    if (obstacle !== null) {
      const advice = earlier?.isDone === false
        ? " To finish a restore that was interrupted, add --continue."
        : request.continues
        ? " No restore of this file was interrupted here, so there is nothing to continue."
        : ""
      return yield* refuse(
        "conflict",
        `These servers already have ${obstacle}. Restore into an empty installation, on a port that neither players nor ` +
          `your backend use yet.${advice}`
      )
    }
    if (port.storage !== null) yield* port.storage({ _tag: "renew", signIns, backup })
    return { lacks, isDone: false }
  })

/** Matches with one name are restored in the backup's order, which gives the name to the one that had it. */
const restoreRooms = Effect.fnUntraced(function*({ game, port }: Backend, lines: ReadonlyArray<string>) {
  const isContinued = isContinuedBy(game)
  const restoreOne = Effect.fnUntraced(function*(state: RoomState) {
    const result: Restored = isContinued(state) ? (yield* port.operate({ _tag: "restore", state })).result : "set-aside"
    return { id: idOfRoom(state.room), result }
  })
  const byName = new Map<RoomId, ReadonlyArray<RoomState>>()
  for (const state of yield* statesIn(game, lines)) byName.set(state.room, [...byName.get(state.room) ?? [], state])
  const results = Arr.flatten(
    yield* Effect.forEach(byName.values(), (states) => Effect.forEach(states, restoreOne), {
      concurrency: writesAtOnce
    })
  )
  const others = results.filter(({ result }) => result !== "restored")
  return { restored: results.length - others.length, others }
})

const restores: ByStore<(backend: Backend, lines: ReadonlyArray<string>) => Call<RestoredPage>> = {
  players: ({ players, port }, lines) =>
    port.storage?.({ _tag: "restore", store: "players", lines }) ?? players?.restore(lines) ?? noPlayers,
  replays: ({ port }, lines) =>
    port.storage?.({ _tag: "restore", store: "replays", lines }) ?? ReplayBackup.skip(lines),
  rooms: restoreRooms
}

export const page = (backend: Backend, { lines, store }: RequestOf<"restore">): Call<RestoredPage> =>
  restores[store](backend, lines).pipe(
    Effect.map(({ others, restored }) => ({ restored, others })),
    audited("restore", null, { [store]: lines.length })
  )
