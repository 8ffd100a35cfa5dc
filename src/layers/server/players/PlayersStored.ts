/** Provides `Players` to a node whose game or server file needs it, and gives the server file its client. */
import { Cause, Clock, Context, Deferred, Effect, Exit, Layer, Runtime, Schedule } from "effect"
import { boardsOf } from "../../../core/host/players/Settling.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { PlayersClient } from "../../../services/backend/PlayersClient.ts"
import { RoomsFailure } from "../../../services/backend/RoomsClient.ts"
import { Accounts } from "../../../services/clients/Accounts.ts"
import { Guests, notRemembered, Players, type PlayersService } from "../../../services/clients/Players.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import { EffectHandler } from "../../../services/host/EffectHandler.ts"
import { background } from "../../../services/node/Supervisor.ts"
import { PlayerDatabase, type PlayerDatabaseService } from "../../../services/storage/PlayerDatabase.ts"
import { HookPlayers } from "../../hosting/backend/HookRooms.ts"
import { retry } from "../../network/queues/Retry.ts"
import * as PlayerStore from "./PlayerStore.ts"
import { PlayerTables } from "./PlayerTables.ts"
import * as Ranker from "./Ranker.ts"

const unusedGuestsKeptMs = 7 * 24 * 3_600_000
const cleanUpEveryMs = 3_600_000
/** If the storage is out of reach at the start. */
const mergeAgainMs = 60_000

const checkedId = (account: unknown): Effect.Effect<string, RoomsError> =>
  typeof account === "string" && account !== ""
    ? Effect.succeed(account)
    : new RoomsError({ reason: "invalid", field: "account", detail: "Expected the id of an account." })

export const clientOf = (players: PlayersService | null): Effect.Effect<PlayersClient> =>
  Effect.map(Effect.runtime(), (runtime): PlayersClient => {
    const run = async <A>(call: (service: PlayersService) => Effect.Effect<A, RoomsError>): Promise<A> => {
      if (players === null) throw new RoomsFailure({ reason: "unsupported", detail: notRemembered })
      const exit = await Runtime.runPromiseExit(runtime, call(players))
      if (Exit.isSuccess(exit)) return exit.value
      const error = Cause.squash(exit.cause)
      throw error instanceof RoomsError ? new RoomsFailure(error) : error
    }
    return {
      read: (account) => run(({ read }) => Effect.flatMap(checkedId(account), read)),
      update: (account, change, options) =>
        run(({ update }) => Effect.flatMap(checkedId(account), (id) => update(id, change, options?.key))),
      leaderboard: (name, options = {}) =>
        run(({ leaderboard, skipped }) =>
          Effect.zipWith(leaderboard(name, options), skipped, (page, count) => ({
            ...page,
            ...count > 0 && { skipped: count }
          }))
        ),
      list: (options = {}) => run(({ list }) => list(options)),
      setName: (account, name) => run(({ setName }) => Effect.flatMap(checkedId(account), (id) => setName(id, name)))
    }
  })

const deleteUnusedGuests = (tables: PlayerTables): Effect.Effect<unknown> =>
  Effect.flatMap(Clock.currentTimeMillis, (nowMs) => tables.deleteUnused(Math.round(nowMs) - unusedGuestsKeptMs)).pipe(
    Effect.delay(1_000),
    Effect.repeat({ while: (hasMore) => hasMore }),
    Effect.catchAll(({ detail }) => Effect.annotateLogs(Effect.logWarning("guest cleanup failed"), { reason: detail })),
    Effect.repeat(Schedule.spaced(cleanUpEveryMs))
  )

/** What this node would have to store, for a message, or null if nothing. */
export const needOf = Effect.fnUntraced(function*({ remembers }: AnyGame) {
  if ((yield* Guests) !== null) return "The server file's guests"
  if (remembers === undefined || (yield* Accounts) === null) return null
  return remembers.Saved === undefined ? "A rated queue" : "The game's Saved"
})

/** `open` supplies the database if the node has none yet, or else fails. It gets the result of `needOf`. */
export const layer = <E, R>(
  game: AnyGame,
  cluster: string,
  open: (need: string) => Effect.Effect<PlayerDatabaseService, E, R>
) =>
  Layer.scopedContext(Effect.gen(function*() {
    const need = yield* needOf(game)
    const database = need === null ? null : (yield* PlayerDatabase) ?? (yield* open(need))
    const tables = database && new PlayerTables(database, `${game.name}/${cluster}`)
    const guests = yield* Guests
    const players = tables && PlayerStore.make(tables, game, guests)
    const hooks = yield* HookPlayers
    if (hooks !== null) yield* Deferred.succeed(hooks, yield* clientOf(players))
    if (tables === null || players === null) return Context.empty()
    if (guests !== null) yield* background("guest cleanup", deleteUnusedGuests(tables))
    if (guests !== null) {
      yield* background(
        "guest merges",
        Effect.ignore(retry(players.mergeAll, Schedule.spaced(mergeAgainMs)))
      )
    }
    if (game.remembers !== undefined && boardsOf(game.remembers).length > 0) {
      yield* background("ranking", Ranker.run(tables, game.remembers, game.version))
    }
    return Context.empty().pipe(
      Context.add(Players, players),
      Context.add(PlayerDatabase, database),
      // Results and loads are delivered like effects.
      Context.add(EffectHandler, (yield* EffectHandler) ?? (game.remembers === undefined ? null : {}))
    ) as Context.Context<never>
  }))
