/**
 * Remembers the calls of the rules that have led to each state of a game with `prediction`, so that a client can repeat them
 * instead of receiving their result. Every node applies the events itself, so every node has the trail.
 *
 * All clients get these calls. A rule whose arguments come from the backend, such as an account, must not be `called`.
 */
import { isObject } from "../../protocol/Records.ts"
import { commandsOf, type IsPlain, normalised, stateOf } from "./Commands.ts"
import type { AnyRules } from "./Rules.ts"

export type PublicRule = "step" | "onAction" | "join" | "leave" | "away" | "back" | "onDeadline" | "onWake"

/** A rule, and its arguments after the state. */
export type Call = readonly [rule: PublicRule, ...given: ReadonlyArray<unknown>]

/** A trail reaches back at least this far. */
export const callsMax = 1_024

/** It refers to no state, so a trail keeps none alive. */
interface Link {
  readonly call: Call | null
  readonly depth: number
  previous: Link | null
}

const links = /* @__PURE__ */ new WeakMap<object, Link>()

const cutBehind = (link: Link): void => {
  let last = link
  while (last.previous !== null && link.depth - last.depth < callsMax) last = last.previous
  last.previous = null
}

const remember = (before: unknown, call: Call, after: unknown): void => {
  if (after === before || !isObject(before) || !isObject(after)) return
  let previous = links.get(before)
  if (previous === undefined) {
    previous = { call: null, depth: 0, previous: null }
    links.set(before, previous)
  }
  const link = { call, depth: previous.depth + 1, previous }
  links.set(after, link)
  if (link.depth % callsMax === 0) cutBehind(link)
}

type Callable = Record<PublicRule, (...given: ReadonlyArray<unknown>) => unknown>

/** A host checks every new state anyway. If it does so as `step` returns, it need not check its stored form too. */
export interface Tried {
  readonly confirmsStep?: IsPlain
}

/** An action that emits an effect may hold something for the backend alone, such as a voucher's code. */
const isPublicAction = ({ prediction }: AnyRules, result: unknown): boolean => {
  const isAllowed = typeof prediction === "object" && prediction.publicActions === true
  return isAllowed && commandsOf(result).every(({ _tag }) => _tag !== "emit")
}

/** Calls a rule that the game has, and returns its result. A rule with a context also gets the `room`, which no client has. */
export const called = (
  rules: AnyRules,
  rule: PublicRule,
  state: unknown,
  given: ReadonlyArray<unknown>,
  room?: object
): unknown => {
  const isPlain = rule === "step" ? (rules as Tried).confirmsStep : undefined
  const all = room === undefined ? given : [...given, room]
  const result = normalised((rules as unknown as Callable)[rule](state, ...all), state, isPlain)
  if (!rules.prediction) return result
  const isPrivate = rule === "onAction" && !isPublicAction(rules, result)
  if (!isPrivate) remember(state, [rule, ...given], stateOf(result))
  return result
}

/** The calls that have turned one state into the other, or null if they are not all known. */
export const callsBetween = (before: unknown, after: unknown): ReadonlyArray<Call> | null => {
  if (Object.is(before, after)) return []
  const first = links.get(before as object)
  let link = links.get(after as object) ?? null
  if (first === undefined || link === null || link.depth - first.depth > callsMax) return null
  const calls: Array<Call> = []
  for (; link !== null && link.depth > first.depth; link = link.previous) calls.push(link.call!)
  return link === first ? calls.reverse() : null
}

/** The state after these calls. Throws if the rules do. */
export const repeated = (rules: object, state: unknown, calls: ReadonlyArray<Call>): unknown =>
  calls.reduce((now, [rule, ...given]) => stateOf(normalised((rules as Callable)[rule](now, ...given), now)), state)
