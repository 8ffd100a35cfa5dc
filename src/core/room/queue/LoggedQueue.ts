/**
 * The requests `wait` and `pair`, which no node sends any more. Stored logs have them, and must still lead to the same states,
 * so nothing here may change its results.
 */
import type { RoomId } from "../../../protocol/Ids.ts"
import { type Pairing, type Queue, queuedMax, type QueueRequest } from "../../../protocol/Queue.ts"
import { createQuickRoom } from "../../../protocol/Unlisted.ts"
import { groupsOf } from "../../data/Groups.ts"
import { reservedForMs } from "../QuickMatch.ts"
import type { AnyRules } from "../Rules.ts"
import { digest } from "../SeatTokens.ts"
import { keyOfOptions, poolRulesOf, proposalOf, type Searcher } from "./Matchmaker.ts"
import { Pool } from "./Pool.ts"
import { current, entryOf, isSameReport, searchersIn } from "./Queue.ts"

type RequestOf<Tag> = Extract<QueueRequest, { readonly _tag: Tag }>

const nameOf = (fresh: RoomId, number: number): RoomId => {
  const hex = digest(`${fresh} ${number}`)
  return createQuickRoom((length) => Uint8Array.from({ length }, (_, at) => parseInt(hex.substr(2 * at, 2), 16)))
}

export const pairingsOf = (
  rules: AnyRules,
  before: Queue,
  { atMs, fresh }: RequestOf<"pair">
): ReadonlyArray<Pairing> => {
  const queue = current(before, atMs)
  const groups = groupsOf([...searchersIn(queue, atMs)], ({ options }) => keyOfOptions(options))
  return [...groups.values()].flatMap((searchers) => {
    const { options } = searchers[0]!
    const pool = new Pool<Searcher>(poolRulesOf(rules, options))
    for (const searcher of searchers) pool.add(searcher)
    return [...pool.look(atMs)].flatMap((teams) => teams === null ? [] : { ...proposalOf(rules, teams, atMs), options })
  }).slice(0, queuedMax - queue.pairings.length)
    .map((one, at) => ({ room: nameOf(fresh, queue.pairings.length + at), ...one }))
}

export const reported = (before: Queue, { _tag, atMs, ...report }: RequestOf<"wait">): Queue => {
  const queue = current(before, atMs)
  const known = queue.waiting.find(({ room }) => room === report.room)
  const next = { ...report, sinceMs: known?.sinceMs ?? atMs, untilMs: atMs + reservedForMs }
  const waiting = known === undefined
    ? [...queue.waiting, next]
    : queue.waiting.map((one) => one === known ? next : one)
  return { ...queue, waiting }
}

export const isNews = (queue: Queue, request: RequestOf<"wait">): boolean => {
  const { atMs, parties, room, seq } = request
  const known = entryOf(queue, room, atMs)
  if (known === null) return parties.length > 0 && current(queue, atMs).waiting.length < queuedMax
  const isStale = parties.length > 0 && known.untilMs - atMs < reservedForMs / 2
  return seq >= known.seq && (isStale || !isSameReport(known, request))
}
