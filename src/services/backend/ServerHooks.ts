/** The hooks of a server file. They use promises; `layers/hosting/backend/ServerFile` turns them into services. */
import type { Refusal } from "../../core/data/Refusal.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { AuthRequest, SignedIn } from "../clients/Accounts.ts"
import type { GuestOptions } from "../clients/Players.ts"
import type { Attempt, MatchResult } from "../host/EffectHandler.ts"
import type { RuleFailure } from "../host/RuleErrors.ts"
import type { Withdrawal } from "../host/UndoHandler.ts"
import { parseRoute, type Route, type RouteContext } from "../http/Routes.ts"
import type { PlayersClient } from "./PlayersClient.ts"
import type { RoomsClient } from "./RoomsClient.ts"

type Awaitable<A> = A | PromiseLike<A>
type TypeOf<G extends AnyGame, Name extends "Effect" | "Answer" | "AccountData"> = NonNullable<G[Name]>["Type"]

export interface EffectContext extends Attempt {
  /** Aborts when the attempt times out, or the node stops. */
  readonly signal: AbortSignal
}

export interface RoomsContext<G extends AnyGame = AnyGame> {
  /** Reaches all rooms of the cluster. It needs no backend token. */
  readonly rooms: RoomsClient<G>
  /** Reads and changes players' saved data, and reads leaderboards. */
  readonly players: PlayersClient<G>
}

/**
 * A hook that throws, or takes too long, has failed and is tried again. One that returns `refuse(reason)` is not.
 */
export interface HooksWith<G extends AnyGame, Context> {
  /** Gives each visitor without a token a lasting account. `onAuth` then gets only tokens. @default false */
  readonly guests?: boolean | GuestOptions
  /** HTTP routes below `/api/game`, by method and path, such as `"GET /shop/:item"`. Each has 30 s. */
  readonly routes?: Readonly<Record<string, Route<RouteContext & Context>>>
  /** Admits a client or refuses it, before it gets a view or a seat. It has 10 s. */
  readonly onAuth?: (
    request: AuthRequest & Context & { readonly signal: AbortSignal }
  ) => Awaitable<SignedIn<TypeOf<G, "AccountData">> | Refusal>
  /** Handles what the rules `emit`, at least once. The result goes to their `onAnswer`. It has 30 s. */
  readonly onEffect?: (
    effect: TypeOf<G, "Effect">,
    context: EffectContext & Context
  ) => Awaitable<([TypeOf<G, "Answer">] extends [null] ? unknown : TypeOf<G, "Answer">) | Refusal>
  /** Handles the result of each match, at least once. It has 30 s. */
  readonly onMatchEnd?: (result: MatchResult, context: EffectContext & Context) => Awaitable<unknown>
  /** Hears what `--undo-version` withdraws from a room, at least once. The room waits for it. It has 30 s. */
  readonly onUndo?: (withdrawal: Withdrawal, context: Context & { readonly signal: AbortSignal }) => Awaitable<unknown>
  /** Hears of a failure of the game's rules, on the node that has met it. It has 10 s, and is not tried again. */
  readonly onError?: (failure: RuleFailure, context: Context & { readonly signal: AbortSignal }) => Awaitable<unknown>
}

/** A node always passes `rooms` and `players`. This type lets a test that calls a hook leave them out. */
export interface ServerHooks<G extends AnyGame = AnyGame> extends HooksWith<G, Partial<RoomsContext<G>>> {}

const names: ReadonlySet<string> = new Set(["onAuth", "onEffect", "onMatchEnd", "onUndo", "onError"])

const guestsProblem = (guests: unknown): string | null => {
  const { data: _, perHour = 1, ...others }: GuestOptions = Object(guests)
  const isValid = typeof guests === "boolean" ||
    (typeof guests === "object" && guests !== null && perHour >= 1 && perHour < Infinity &&
      Object.keys(others).length === 0)
  return isValid ? null : "guests must be true, false, or an object with data or a perHour of at least 1"
}

const routesProblem = (routes: unknown): string | null => {
  if (typeof routes !== "object" || routes === null) return "routes must be an object of functions"
  for (const [name, route] of Object.entries(routes)) {
    if (parseRoute(name) === null) return `the route "${name}" must be a method and a path, such as "GET /shop/:item"`
    if (typeof route !== "function") return `the route "${name}" is not a function`
  }
  return null
}

/**
 * Defines the hooks of a server file. Name the game's type to have its effects and answers checked.
 * @throws TypeError if a hook is unknown or is not a function, or if there is none. An `onAuth` that is
 * `undefined` is refused too, because a missing import would otherwise admit everybody.
 */
export const defineServer = <G extends AnyGame = AnyGame>(hooks: HooksWith<G, RoomsContext<G>>): ServerHooks<G> => {
  if (Object.hasOwn(Object(hooks), "onAuth") && hooks.onAuth === undefined) {
    throw new TypeError("Invalid server file: onAuth is undefined. Omit it to admit everybody.")
  }
  const { guests, routes, ...others } = Object(hooks)
  const mistake = guestsProblem(guests ?? false) ?? routesProblem(routes ?? {})
  if (mistake !== null) throw new TypeError(`Invalid server file: ${mistake}.`)
  const given = Object.entries(others).filter(([, hook]) => hook !== undefined)
  const [wrong] = given.find(([name, hook]) => !names.has(name) || typeof hook !== "function") ?? []
  if ((given.length > 0 || (guests ?? routes) !== undefined) && wrong === undefined) return hooks as ServerHooks<G>
  const problem = wrong === undefined
    ? "it has no hooks"
    : `${wrong} is not a ${names.has(wrong) ? "function" : "hook"}`
  throw new TypeError(
    `Invalid server file: ${problem}. The hooks are onAuth, onEffect, onMatchEnd, onUndo and onError. It may also have guests and routes.`
  )
}
