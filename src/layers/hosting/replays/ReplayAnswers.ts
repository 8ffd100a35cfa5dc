/** Answers the requests for replays, on a node that has their database. */
import { Clock, Effect } from "effect"
import { loggable } from "../../../core/data/text/Thrown.ts"
import { attempt, Failed } from "../../../core/host/faults/TimeLimit.ts"
import { hashOfAccount } from "../../../core/room/Bans.ts"
import { digest } from "../../../core/room/SeatTokens.ts"
import { decodeFrames, encodeFrames } from "../../../core/storage/replays/ReplayFrames.ts"
import { type Credentials, framesFor, ownSeats, watchableSeats } from "../../../core/storage/replays/ReplayReading.ts"
import { convertedFrames } from "../../../games/form/Replays.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { bodyBytesMax } from "../../../protocol/Frame.ts"
import {
  type ReplayAnswer,
  ReplayEnding,
  type ReplayInfo,
  type ReplayQuery,
  type ReplayRefusal,
  type ReplayRequest,
  type SentFrame
} from "../../../protocol/MatchReplay.ts"
import type { OutcomeOf } from "../../../protocol/Operation.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { formats, tooNew } from "../../../protocol/StoredFormat.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import type { ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import type { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { ReplayDatabase } from "../../../services/storage/ReplayDatabase.ts"
import type { ReplayTables, StoredReplay } from "./ReplayTables.ts"
import { tablesOf } from "./ReplayWriter.ts"

export type ReplayAnswering = (request: ReplayRequest) => Effect.Effect<OutcomeOf<"replays">, RoomsError>

type Answered<A> = Effect.fn.Return<A, ClusterStorageError | ReplayRefusal>

const refused = (reason: ReplayRefusal["reason"], detail: string): Effect.Effect<never, ReplayRefusal> =>
  Effect.fail({ _tag: "refused", reason, detail })

const missing = refused("no-room", "There is no such replay. It may have expired, or been deleted.")
const damaged = refused("refused", "This replay is damaged.")
const nowhere =
  "Replays need a server with a storage, as from \"hostless serve\". Peer clusters, LAN nodes and tabs keep none."

const readEnding = bodyReader(ReplayEnding)

const infoOf = Effect.fnUntraced(function*(stored: StoredReplay, caller: Credentials | null): Answered<ReplayInfo> {
  const { bytes, endedAtMs, expiresAtMs, firstTick, format, id, isCut, lastTick, players, room, version } = stored
  const unreadable = tooNew("This replay", format, formats.replays)
  if (unreadable !== null) return yield* refused("refused", unreadable)
  if (endedAtMs === null) return yield* refused("locked", "This match has not ended yet.")
  const ending = readEnding(stored.ending!) ?? (yield* damaged)
  const ownSeat = caller && (ownSeats(players, caller)[0] ?? null)
  const named = players.map(({ name, seat }) => ({ seat, name }))
  return {
    ...ending,
    id,
    room,
    version,
    endedAtMs,
    expiresAtMs,
    firstTick,
    lastTick,
    bytes,
    isCut,
    players: named,
    ownSeat
  }
})

/** Why this version cannot show the replay, or null. */
const versionProblem = (game: AnyGame, { oldestVersion, version }: StoredReplay): string | null => {
  const newest = Math.max(oldestVersion, version)
  const oldest = Math.min(oldestVersion, version)
  const recorded = newest > game.version ? newest : oldest
  return recorded === game.version || (recorded < game.version && game.definition.replays?.convert !== undefined)
    ? null
    : `This replay was recorded by version ${recorded} of the game, and version ${game.version} cannot show it.`
}

const inTodaysForm = (game: AnyGame, frames: ReadonlyArray<SentFrame>, version: number) => {
  const converted = attempt(() => encodeFrames(convertedFrames(game, decodeFrames(frames), version)), "long")
  if (!(converted instanceof Failed)) return Effect.succeed(converted)
  return Effect.zipRight(
    Effect.annotateLogs(Effect.logError("replays.convert failed"), {
      version,
      reason: loggable(String(converted.thrown))
    }),
    refused(
      "refused",
      `This replay was recorded by version ${version} of the game, and cannot be converted. The server's log says why.`
    )
  )
}

/** `caller` is null for an operator. */
const chunkOf = Effect.fnUntraced(function*(
  game: AnyGame,
  tables: ReplayTables,
  query: Extract<ReplayQuery, { readonly _tag: "chunk" }>,
  caller: Credentials | null
): Answered<ReplayAnswer> {
  const stored = (yield* tables.find(query.id, Math.round(yield* Clock.currentTimeMillis))) ?? (yield* missing)
  const { players } = stored
  const seats = caller === null
    ? players.map(({ seat }) => seat)
    : watchableSeats(players, ownSeats(players, caller), game.replays!)
  if (seats === null) return yield* refused("locked", "Only the players of this match may watch its replay.")
  const info = yield* infoOf(stored, caller)
  const { seat = info.ownSeat } = query
  if (seat !== null && !seats.includes(seat)) return yield* refused("locked", `You may not watch from seat ${seat}.`)
  const problem = caller && versionProblem(game, stored)
  if (problem !== null) return yield* refused("refused", problem)

  const pieces = yield* tables.chunk(
    query.id,
    query.tick === undefined ? { seq: query.seq ?? 0 } : { tick: query.tick }
  )
  const first = pieces[0] ?? (yield* missing)
  const last = pieces.at(-1)!
  const next = last !== first && last.after === null ? { seq: last.seq as SentFrame[0], tick: last.tick } : null
  const recorded = yield* Effect.orElse(Effect.try(() => framesFor(pieces, next, seat)), () => damaged)
  if (recorded.length === 0) return yield* damaged
  const isCurrent = caller === null || first.version === game.version
  const frames = isCurrent ? recorded : yield* inTodaysForm(game, recorded, first.version)
  const bytes = frames.reduce((sum, [, , shared, own]) => sum + (shared?.length ?? 0) + (own?.length ?? 0) + 20, 0)
  if (bytes > 0.95 * bodyBytesMax) return yield* refused("refused", "The views of this replay are too large to send.")
  return { _tag: "chunk", info, seat, seats, frames, isFirst: first.seq === stored.firstSeq, next }
})

export const make: Effect.Effect<ReplayAnswering, never, ClusterConfig | CurrentGame> = Effect.gen(function*() {
  const database = yield* ReplayDatabase
  const game = yield* CurrentGame
  const tables = database && (yield* tablesOf(database))

  const answer = Effect.fnUntraced(function*(request: ReplayRequest): Answered<ReplayAnswer> {
    if (request._tag === "erase" || request._tag === "delete") {
      const wanted = request._tag === "erase" ? { account: hashOfAccount(request.account) } : request
      const found = tables === null ? [] : yield* tables.search(wanted)
      if (tables !== null && (request._tag === "delete" || !request.isDryRun)) {
        yield* Effect.zipRight(tables.delete(found), database!.scrub)
      }
      return { _tag: "deleted", rooms: [...new Set(found.map(({ room }) => room))] }
    }
    if (game.replays === undefined && (request._tag === "player" || tables === null)) {
      return yield* refused("invalid", "This game keeps no replays. Give it the member replays.")
    }
    if (tables === null) return yield* refused("invalid", nowhere)
    const { query } = request
    const caller: Credentials | null = request._tag === "operator" ? null : {
      accounts: request.account === null ? [] : [request.account, ...request.aliases ?? []].map(hashOfAccount),
      trustsAccounts: request.aliases !== undefined,
      passes: query.passes.map(digest)
    }
    if (query._tag === "chunk") return yield* chunkOf(game, tables, query, caller)
    const found = yield* tables.list(caller, query.after, Math.round(yield* Clock.currentTimeMillis))
    return { _tag: "list", replays: yield* Effect.forEach(found, (one) => infoOf(one, caller)) }
  })
  return (request) =>
    Effect.mapBoth(Effect.catchTag(answer(request), "refused", Effect.succeed), {
      onSuccess: (found) => ({ _tag: "replays", answer: found }),
      onFailure: ({ detail }) =>
        new RoomsError({ reason: "unavailable", detail: `The replays are out of reach: ${detail}` })
    })
})
