/** Provides `Accounts` and `EffectHandler` from the hooks of a server file (see `hostless/server`). */
import { Context, Deferred, Effect, Layer, Option, Record, Schema } from "effect"
import { reasonOf, refuse } from "../../../core/data/Refusal.ts"
import { describe } from "../../../core/data/text/Thrown.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { Account } from "../../../protocol/Account.ts"
import { idOfRoom } from "../../../protocol/Unlisted.ts"
import { invoke, methodsOver } from "../../../services/backend/CallArguments.ts"
import { groundsIn, withGrounds } from "../../../services/backend/Grounds.ts"
import { type PlayersClient, playersOver } from "../../../services/backend/PlayersClient.ts"
import { type RoomsClient, RoomsFailure } from "../../../services/backend/RoomsClient.ts"
import {
  defineServer,
  type EffectContext,
  type HooksWith,
  type RoomsContext
} from "../../../services/backend/ServerHooks.ts"
import { Accounts, AuthError, type SignedIn } from "../../../services/clients/Accounts.ts"
import { LoggedAccounts } from "../../../services/clients/LoggedAccounts.ts"
import { Guests } from "../../../services/clients/Players.ts"
import { type Attempt, EffectError, EffectHandler } from "../../../services/host/EffectHandler.ts"
import { ErrorHandler } from "../../../services/host/RuleErrors.ts"
import { UndoHandler } from "../../../services/host/UndoHandler.ts"
import { type Route, Routes } from "../../../services/http/Routes.ts"
import type { Failure } from "./HookErrors.ts"
import { HookPlayers, HookRooms } from "./HookRooms.ts"

const call = <E>(
  hook: (signal: AbortSignal) => unknown,
  errorOf: (failure: Failure, result?: unknown) => E
): Effect.Effect<unknown, E> =>
  Effect.flatMap(
    Effect.tryPromise({
      try: async (signal) => hook(signal),
      catch: (thrown) => errorOf({ reason: "failed", detail: describe(thrown) })
    }),
    (result) => {
      const detail = reasonOf(result)
      return detail === null ? Effect.succeed(result) : Effect.fail(errorOf({ reason: "refused", detail }, result))
    }
  )

const authError = (failure: Failure, result: unknown): AuthError =>
  withGrounds(new AuthError(failure), groundsIn(result))

const startsWithinMs = 10_000

/** A hook may run while its node is still starting. */
const started = async <Client>(client: Deferred.Deferred<Client>): Promise<Client> => {
  const found = await Effect.runPromise(
    Effect.filterOrElse(
      Effect.flatMap(Deferred.poll(client), Effect.transposeOption),
      Option.isSome,
      () => Effect.timeoutOption(client, startsWithinMs)
    )
  )
  if (Option.isSome(found)) return found.value
  throw new RoomsFailure({ reason: "unavailable", detail: "This node has not started its rooms service." })
}

/** With guests alone, a client that is no guest has nothing to sign in with. */
const guestsOnly = (): unknown =>
  refuse("This server has no onAuth, and admits only guests. Connect with hostless/client, and without a token.")

const noteAccount = (result: unknown): Effect.Effect<void> =>
  Effect.map(LoggedAccounts, (note) => {
    const { id }: { readonly id?: unknown } = Object(result)
    if (Schema.is(Account.fields.id)(id)) note(id)
  })

/**
 * Provide it to a node, a runner or a gateway. It installs no process handlers, so an error that escapes from a hook's
 * promise is your program's to handle.
 *
 * @example
 * ```ts
 * const node = LanNode.serverLayer({ game: MyGame, address: "0.0.0.0" }).pipe(
 *   Layer.provide(ServerFile.layer({ onMatchEnd: (result) => console.log(result) }))
 * )
 * ```
 */
export const layer = <G extends AnyGame>(
  hooks: HooksWith<G, RoomsContext<G>>
): Layer.Layer<Accounts | EffectHandler> =>
  Layer.effectContext(
    Effect.zipWith(Deferred.make<RoomsClient>(), Deferred.make<PlayersClient>(), (client, playersClient) => {
      const { guests = false, onEffect, onError, onMatchEnd, onUndo, routes = {}, ...rest } = defineServer(hooks)
      const onAuth = rest.onAuth ?? (guests === false ? undefined : guestsOnly)
      const rooms = methodsOver<RoomsClient<G>>(async (name, args) =>
        invoke<unknown>(await started(client), name, args)
      )
      const players = playersOver<G>(async (use) => use(await started(playersClient)))
      const handlerOf = <A>(hook: ((given: A, context: EffectContext & RoomsContext<G>) => unknown) | undefined) =>
        hook &&
        ((given: A, attempt: Attempt) =>
          call(
            (signal) => hook(given, { ...attempt, room: idOfRoom(attempt.room), players, rooms, signal }),
            (failure) => new EffectError(failure)
          ))
      const handler = { onEffect: handlerOf(onEffect), onMatchEnd: handlerOf(onMatchEnd) }
      return Context.make(EffectHandler, onEffect === undefined && onMatchEnd === undefined ? null : handler).pipe(
        Context.add(HookRooms, client),
        Context.add(HookPlayers, playersClient),
        Context.add(Guests, guests === true ? {} : guests || null),
        Context.add(
          Routes,
          Record.map(routes, (route): Route => (request, context) => route(request, { ...context, players, rooms }))
        ),
        Context.add(
          UndoHandler,
          onUndo === undefined ? null : (withdrawal) =>
            call(
              (signal) => onUndo({ ...withdrawal, room: idOfRoom(withdrawal.room) }, { players, rooms, signal }),
              (failure) => new EffectError(failure)
            )
        ),
        Context.add(
          ErrorHandler,
          onError === undefined ?
            null :
            (failure) =>
              call(
                (signal) => onError({ ...failure, room: idOfRoom(failure.room) }, { players, rooms, signal }),
                ({ detail }) => detail
              )
        ),
        Context.add(
          Accounts,
          onAuth === undefined ? null : {
            admitsOnlyGuests: rest.onAuth === undefined,
            authenticate: ({ room, ...request }) =>
              Effect.tap(
                call(
                  (signal) => onAuth({ ...request, room: room && idOfRoom(room), players, rooms, signal }),
                  authError
                ),
                noteAccount
              ) as Effect.Effect<SignedIn, AuthError>
          }
        )
      )
    })
  )
