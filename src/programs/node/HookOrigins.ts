/** Marks the promises, timers and sockets that a server file starts, so that their errors can be told from a node's own. */
import { Record } from "effect"
import { AsyncLocalStorage } from "node:async_hooks"
import { setBounded } from "../../core/data/BoundedMap.ts"
import type { Hook } from "../../layers/hosting/backend/HookErrors.ts"
import { invoke, methodsOver } from "../../services/backend/CallArguments.ts"
import { playersOver } from "../../services/backend/PlayersClient.ts"
import type { RoomsClient } from "../../services/backend/RoomsClient.ts"
import type { RoomsContext, ServerHooks } from "../../services/backend/ServerHooks.ts"

export interface Origin {
  readonly hook: Hook
  /** The tokens that an error from here may quote. */
  readonly tokens: () => ReadonlyArray<string>
}

/** A connection pool or a timer serves many calls, so its errors can quote the token of any recent one. */
const recentTokensMax = 256

const origins = new AsyncLocalStorage<Origin | undefined>()

/** The part of the server file that has started the running code, if any. */
export const current = (): Origin | undefined => origins.getStore()

/** Runs the node's own code, wherever it is called from. */
export const outside = <A>(run: () => A): A => origins.run(undefined, run)

/** Before version 24, Node leaves a microtask's context before it reports its exception. A promise keeps the context. */
const markMicrotasks = (): void => {
  const queue = globalThis.queueMicrotask
  globalThis.queueMicrotask = (task) =>
    current() === undefined || typeof task !== "function" ? queue(task) : void Promise.resolve().then(() => task())
}

const outsideRooms = (rooms: RoomsClient): RoomsClient =>
  methodsOver(async (name, args) => await outside(() => invoke<unknown>(rooms, name, args)))

/** Listeners run in the context of the code that aborts, so the hook gets a signal of its own. */
const call = <A, C extends Partial<RoomsContext> & { readonly signal: AbortSignal }>(
  origin: Origin,
  context: C,
  hook: (context: C) => A
): A => {
  const { players, rooms, signal } = context
  const own = new AbortController()
  signal.addEventListener("abort", () => origins.run(origin, () => own.abort(signal.reason)))
  // A query builder only begins its work in `then`.
  return origins.run(
    origin,
    async () =>
      await hook({
        ...context,
        rooms: rooms && outsideRooms(rooms),
        players: players && playersOver(async (use) => await outside(() => use(players))),
        signal: own.signal
      })
  ) as A
}

/** Loads a server file, and returns its hooks. Everything that they or the file's top level start has an `Origin`. */
export const track = async (load: () => Promise<ServerHooks>): Promise<ServerHooks> => {
  const recent = new Map<string, null>()
  const originOf = (hook: Hook, token: string | null = null): Origin => {
    if (token !== null) setBounded(recent, token, null, recentTokensMax)
    return { hook, tokens: () => [token ?? "", ...recent.keys()] }
  }
  markMicrotasks()
  const { guests, onAuth, onEffect, onError, onMatchEnd, onUndo, routes } = await origins.run(originOf("file"), load)
  return {
    ...(guests !== undefined && { guests }),
    ...(routes && {
      routes: Record.map(
        routes,
        (route): (typeof routes)[string] => (request, context) =>
          call(originOf("routes"), context, (own) => route(request, own))
      )
    }),
    ...(onAuth && {
      onAuth: (request) => call(originOf("onAuth", request.token), request, onAuth)
    }),
    ...(onEffect && {
      onEffect: (effect, context) => call(originOf("onEffect"), context, (own) => onEffect(effect, own))
    }),
    ...(onError && {
      onError: (failure, context) => call(originOf("onError"), context, (own) => onError(failure, own))
    }),
    ...(onUndo && {
      onUndo: (withdrawal, context) => call(originOf("onUndo"), context, (own) => onUndo(withdrawal, own))
    }),
    ...(onMatchEnd && {
      onMatchEnd: (result, context) => call(originOf("onMatchEnd"), context, (own) => onMatchEnd(result, own))
    })
  }
}
