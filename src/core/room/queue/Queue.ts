/** Applies the requests of the queue (see `protocol/Queue`). Nodes repeat them, so each says whether it would change anything. */
import type { RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"
import { type Pairing, type Queue, queuedMax, type QueueRequest, type WaitingRoom } from "../../../protocol/Queue.ts"
import type { MatchRequest } from "../../../protocol/QuickMatch.ts"
import { createQuickRoom } from "../../../protocol/Unlisted.ts"
import { groupsOf } from "../../data/Groups.ts"
import { isEqual } from "../../data/StateHash.ts"
import { areEqual, reservedForMs } from "../QuickMatch.ts"
import type { AnyRules } from "../Rules.ts"
import { digest } from "../SeatTokens.ts"
import { arrivalMs, isDueToDisband, pairedForMs, partyMax } from "./Lineups.ts"
import { matchesAmong } from "./Matchmaking.ts"

type RequestOf<Tag> = Extract<QueueRequest, { readonly _tag: Tag }>

export const isQueueRequest = (request: MatchRequest): request is QueueRequest =>
  request._tag !== "reserve" && request._tag !== "report"

const isLive = ({ lineup }: Pairing, atMs: number): boolean => atMs < lineup.atMs + pairedForMs

const current = (queue: Queue | undefined, atMs: number): Queue => ({
  waiting: queue?.waiting.filter(({ untilMs }) => untilMs > atMs) ?? [],
  pairings: queue?.pairings.filter((one) => isLive(one, atMs)) ?? []
})

/** The match to which this player has to move from this room, or null. */
export const pairingOf = (queue: Queue | undefined, id: string, room: RoomId, atMs: number): Pairing | null =>
  queue?.pairings.findLast((one) =>
    isLive(one, atMs) && one.lineup.parties.some(({ from, members }) => from === room && members.includes(id))
  ) ?? null

/** The room in which this player is already searching with these options, or null. */
export const roomOf = (queue: Queue | undefined, id: string, options: RoomOptions, atMs: number): RoomId | null =>
  current(queue, atMs).waiting.find((one) =>
    one.parties.some(({ members }) => members.includes(id)) && areEqual(one.options, options)
  )?.room ?? null

/**
 * The parties that are free to be paired, by their options. A paired player is still reported by the room that they are leaving,
 * and perhaps by a second one, in another tab.
 */
const candidatesIn = ({ pairings, waiting }: Queue, atMs: number) => {
  const paired = groupsOf(
    pairings.flatMap(({ lineup, room }) =>
      lineup.parties.flatMap(({ from, members }) => members.map((id) => ({ id, from, to: room, atMs: lineup.atMs })))
    ),
    ({ id }) => id
  )
  const isBound = (id: string, { room, sinceMs }: WaitingRoom): boolean => {
    const all = paired.get(id) ?? []
    const last = all.at(-1)
    if (last === undefined || last.to === room) return false
    return all.some(({ from }) => from === room) || sinceMs <= last.atMs || atMs < last.atMs + arrivalMs
  }
  const seen = new Set<string>()
  const free = waiting.flatMap((one) =>
    one.parties.flatMap((party) => {
      if (party.members.some((id) => seen.has(id) || isBound(id, one))) return []
      for (const id of party.members) seen.add(id)
      return { sinceMs: one.sinceMs, ...party, from: one.room, options: one.options }
    })
  )
  return groupsOf(free, ({ options }) => JSON.stringify(options, Object.keys(options).sort())).values()
}

const nameOf = (fresh: RoomId, number: number): RoomId => {
  const hex = digest(`${fresh} ${number}`)
  return createQuickRoom((length) => Uint8Array.from({ length }, (_, at) => parseInt(hex.substr(2 * at, 2), 16)))
}

const newPairings = (rules: AnyRules, queue: Queue, { atMs, fresh }: RequestOf<"pair">): ReadonlyArray<Pairing> => {
  const hasTeams = rules.queue!.teams !== null
  return [...candidatesIn(queue, atMs)].flatMap((candidates) => {
    const { options } = candidates[0]!
    return matchesAmong(rules.queue!, partyMax(rules, options), candidates, atMs).map((teams) => {
      const parties = teams.flatMap((team, at) =>
        team.map(({ from, members, sinceMs }) => ({ members, ...hasTeams && { team: at + 1 }, from, sinceMs }))
      )
      return { options, lineup: { atMs, parties } }
    })
  }).slice(0, queuedMax - queue.pairings.length)
    .map((one, at) => ({ room: nameOf(fresh, queue.pairings.length + at), ...one }))
}

/** A room without parties stays listed until it expires, so that a player who reconnects keeps their place. */
const reported = (queue: Queue, { _tag, atMs, ...report }: RequestOf<"wait">): Queue => {
  const known = queue.waiting.find(({ room }) => room === report.room)
  const next = { ...report, sinceMs: known?.sinceMs ?? atMs, untilMs: atMs + reservedForMs }
  const waiting = known === undefined
    ? [...queue.waiting, next]
    : queue.waiting.map((one) => one === known ? next : one)
  return { ...queue, waiting }
}

const isNews = (queue: Queue | undefined, { atMs, options, parties, room, seq }: RequestOf<"wait">): boolean => {
  const known = queue?.waiting.find((one) => one.room === room && one.untilMs > atMs)
  if (known === undefined) return parties.length > 0 && current(queue, atMs).waiting.length < queuedMax
  const isSame = isEqual(known.parties, parties) && areEqual(known.options, options)
  return seq >= known.seq && (!isSame || (parties.length > 0 && known.untilMs - atMs < reservedForMs / 2))
}

export const matters = (rules: AnyRules, state: RoomState, request: QueueRequest): boolean => {
  if (rules.queue === undefined) return false
  switch (request._tag) {
    case "wait":
      return isNews(state.queue, request)
    case "pair":
      return newPairings(rules, current(state.queue, request.atMs), request).length > 0
    case "party":
      return state.isParty === undefined
    case "line-up":
      return state.lineup === undefined
    case "disband":
      return isDueToDisband(rules, state, request.atMs)
  }
}

export const after = (rules: AnyRules, state: RoomState, request: QueueRequest): RoomState => {
  if (rules.queue === undefined) return state
  switch (request._tag) {
    case "wait":
      return { ...state, queue: reported(current(state.queue, request.atMs), request) }
    case "pair": {
      const queue = current(state.queue, request.atMs)
      return { ...state, queue: { ...queue, pairings: [...queue.pairings, ...newPairings(rules, queue, request)] } }
    }
    case "party":
      return { ...state, isParty: true }
    case "line-up":
      return { ...state, lineup: request.lineup }
    case "disband":
      return state.lineup === undefined ? state : { ...state, lineup: { ...state.lineup, isDisbanded: true } }
  }
}
