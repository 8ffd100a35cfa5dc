/**
 * Remembers the calls of the rules that have led to each state of a game with `prediction`, so that a client can repeat them
 * instead of receiving their result. A gateway, which runs no moves, gets the calls from the room's owner.
 */
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { SeatId } from "../../protocol/Ids.ts"
import { isObject } from "../../protocol/Records.ts"
import { callOn } from "./Applying.ts"
import type { AnyRules, SeatInput, Transition } from "./Rules.ts"

/** The other calls follow a change of the room that clients cannot repeat. */
export type PublicCall =
  | readonly [rule: "timers"]
  | readonly [rule: "step", inputs: ReadonlyArray<SeatInput<unknown>>]
  | readonly [rule: "move", action: unknown, by: SeatId]

/** A trail reaches back at least this far. */
export const callsMax = 1_024

/** It refers to no state, so a trail keeps none alive. */
interface Link {
  readonly call: PublicCall | null
  readonly depth: number
  previous: Link | null
}

const links = /* @__PURE__ */ new WeakMap<object, Link>()

const cutBehind = (link: Link): void => {
  let last = link
  while (last.previous !== null && link.depth - last.depth < callsMax) last = last.previous
  last.previous = null
}

const remember = (before: unknown, call: PublicCall, after: unknown): void => {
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

/** A move that emits an effect may hold something for the backend alone, such as a voucher's code. */
const isPublicMove = ({ prediction }: AnyRules, { commands }: Transition): boolean =>
  typeof prediction === "object" && prediction.publicActions === true && commands.every(({ _tag }) => _tag !== "emit")

/** Like `callIn`, but predicting clients may repeat the call. */
export const callPublicly = (rules: AnyRules, room: RoomState, call: PublicCall): Transition => {
  const before = rules.stateIn(room)
  const result = callOn(rules, before, call, room)
  if (rules.prediction && (call[0] !== "move" || isPublicMove(rules, result))) remember(before, call, result.state)
  return result
}

/** The calls that have turned one state into the other, or null if they are not all known. */
export const callsBetween = (before: unknown, after: unknown): ReadonlyArray<PublicCall> | null => {
  if (Object.is(before, after)) return []
  const first = links.get(before as object)
  let link = links.get(after as object) ?? null
  if (first === undefined || link === null || link.depth - first.depth > callsMax) return null
  const calls: Array<PublicCall> = []
  for (; link !== null && link.depth > first.depth; link = link.previous) calls.push(link.call!)
  return link === first ? calls.reverse() : null
}

/** Notes that these calls have turned one state into the other on another node. */
export const rememberAll = (before: unknown, calls: ReadonlyArray<PublicCall>, after: unknown): void =>
  void calls.reduce((now, call, at) => {
    const next = at === calls.length - 1 ? after : {}
    remember(now, call, next)
    return next
  }, before)

/** The state after these calls. Throws if the rules do. */
export const repeated = (rules: Pick<AnyRules, "run">, state: unknown, calls: ReadonlyArray<PublicCall>): unknown =>
  calls.reduce((now, call) => callOn(rules, now, call).state, state)
