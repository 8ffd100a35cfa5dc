/** Provides `Accounts` and `EffectHandler` from the hooks of a server file (see `hostless/server`). */
import { Context, Deferred, Effect, Layer, Option, Schema } from "effect"
import { reasonOf } from "../../../core/data/Refusal.ts"
import { describe } from "../../../core/data/text/Thrown.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { Account } from "../../../protocol/Account.ts"
import { idOfRoom } from "../../../protocol/Unlisted.ts"
import { invoke, methodsOver } from "../../../services/backend/CallArguments.ts"
import { groundsIn, withGrounds } from "../../../services/backend/Grounds.ts"
import { type RoomsClient, RoomsFailure } from "../../../services/backend/RoomsClient.ts"
import {
  defineServer,
  type EffectContext,
  type HooksWith,
  type RoomsContext
} from "../../../services/backend/ServerHooks.ts"
import { Accounts, AuthError, type SignedIn } from "../../../services/clients/Accounts.ts"
import { LoggedAccounts } from "../../../services/clients/LoggedAccounts.ts"
import { type Attempt, EffectError, EffectHandler } from "../../../services/host/EffectHandler.ts"
import { ErrorHandler } from "../../../services/host/RuleErrors.ts"
import { UndoHandler } from "../../../services/host/UndoHandler.ts"
import type { Failure } from "./HookErrors.ts"
import { HookRooms } from "./HookRooms.ts"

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
const roomsOf = <G extends AnyGame>(client: Deferred.Deferred<RoomsClient>): RoomsClient<G> =>
  methodsOver(async (name, args) => {
    const found = await Effect.runPromise(
      Effect.filterOrElse(
        Effect.flatMap(Deferred.poll(client), Effect.transposeOption),
        Option.isSome,
        () => Effect.timeoutOption(client, startsWithinMs)
      )
    )
    if (Option.isSome(found)) return invoke<unknown>(found.value, name, args)
    throw new RoomsFailure({ reason: "unavailable", detail: "This node has not started its rooms service." })
  })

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
  Layer.effectContext(Effect.map(Deferred.make<RoomsClient>(), (client) => {
    const { onAuth, onEffect, onError, onMatchEnd, onUndo } = defineServer(hooks)
    const rooms = roomsOf<G>(client)
    const handlerOf = <A>(hook: ((given: A, context: EffectContext & RoomsContext<G>) => unknown) | undefined) =>
      hook &&
      ((given: A, attempt: Attempt) =>
        call(
          (signal) => hook(given, { ...attempt, room: idOfRoom(attempt.room), rooms, signal }),
          (failure) => new EffectError(failure)
        ))
    const handler = { onEffect: handlerOf(onEffect), onMatchEnd: handlerOf(onMatchEnd) }
    return Context.make(EffectHandler, onEffect === undefined && onMatchEnd === undefined ? null : handler).pipe(
      Context.add(HookRooms, client),
      Context.add(
        UndoHandler,
        onUndo === undefined ? null : (withdrawal) =>
          call(
            (signal) => onUndo({ ...withdrawal, room: idOfRoom(withdrawal.room) }, { rooms, signal }),
            (failure) => new EffectError(failure)
          )
      ),
      Context.add(
        ErrorHandler,
        onError === undefined ?
          null :
          (failure) =>
            call(
              (signal) => onError({ ...failure, room: idOfRoom(failure.room) }, { rooms, signal }),
              ({ detail }) => detail
            )
      ),
      Context.add(
        Accounts,
        onAuth === undefined ? null : {
          authenticate: ({ room, ...request }) =>
            Effect.tap(
              call((signal) => onAuth({ ...request, room: room && idOfRoom(room), rooms, signal }), authError),
              noteAccount
            ) as Effect.Effect<SignedIn, AuthError>
        }
      )
    )
  }))
