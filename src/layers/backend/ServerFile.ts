/** Provides `Accounts` and `EffectHandler` from the hooks of a server file (see `hostless/server`). */
import { Context, Effect, Layer } from "effect"
import { reasonOf } from "../../core/Rules.ts"
import { describe } from "../../core/text/Thrown.ts"
import type { AnyGame } from "../../games/Game.ts"
import { groundsIn } from "../../server/Grounds.ts"
import { defineServer, type EffectContext, type ServerHooks } from "../../server/ServerHooks.ts"
import { Accounts, AuthError, type SignedIn } from "../../services/Accounts.ts"
import { type Attempt, EffectError, EffectHandler } from "../../services/EffectHandler.ts"
import { ErrorHandler } from "../../services/RuleErrors.ts"
import type { Failure } from "./HookErrors.ts"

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

const authError = (failure: Failure, result: unknown): AuthError => new AuthError({ ...failure, ...groundsIn(result) })

const handlerOf = <A>(hook: ((given: A, context: EffectContext) => unknown) | undefined) =>
  hook &&
  ((given: A, attempt: Attempt) =>
    call((signal) => hook(given, { ...attempt, signal }), (failure) => new EffectError(failure)))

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
export const layer = <G extends AnyGame>(hooks: ServerHooks<G>): Layer.Layer<Accounts | EffectHandler> =>
  Layer.syncContext(() => {
    const { onAuth, onEffect, onError, onMatchEnd } = defineServer(hooks)
    const handler = { onEffect: handlerOf(onEffect), onMatchEnd: handlerOf(onMatchEnd) }
    return Context.make(EffectHandler, onEffect === undefined && onMatchEnd === undefined ? null : handler).pipe(
      Context.add(
        ErrorHandler,
        onError === undefined
          ? null
          : (failure) => call((signal) => onError(failure, { signal }), ({ detail }) => detail)
      ),
      Context.add(
        Accounts,
        onAuth === undefined ? null : {
          authenticate: (request) =>
            call((signal) => onAuth({ ...request, signal }), authError) as Effect.Effect<
              SignedIn,
              AuthError
            >
        }
      )
    )
  })
