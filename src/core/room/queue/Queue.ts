/** The main room's list of waiting parties and recent pairings (see `protocol/Queue`). Nodes repeat their requests. */
import type { RoomId } from "../../../protocol/Ids.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"
import {
  type Pairing,
  type Party,
  type Queue,
  queuedMax,
  type QueueRequest,
  type Report,
  type WaitingRoom
} from "../../../protocol/Queue.ts"
import { groupsOf } from "../../data/Groups.ts"
import { isEqual } from "../../data/StateHash.ts"
import { areEqual, reservedForMs } from "../QuickMatch.ts"
import { arrivalMs } from "./Lineups.ts"
import type { Searcher } from "./Matchmaker.ts"

type RequestOf<Tag> = Extract<QueueRequest, { readonly _tag: Tag }>

/** How long a pairing is remembered, so that its players are not paired again in another tab. */
export const pairedForMs = 30_000

export const empty: Queue = { waiting: [], pairings: [] }

/** The lists are immutable, so each is indexed only once. */
const indexer = <List extends object, Index>(build: (list: List) => Index): (list: List) => Index => {
  const built = new WeakMap<List, Index>()
  return (list) => built.get(list) ?? built.set(list, build(list)).get(list)!
}

const byRoom = indexer((waiting: Queue["waiting"]) => {
  const rooms = new Map<RoomId, WaitingRoom>()
  for (const one of waiting) rooms.set(one.room, one)
  return rooms
})

/** Oldest first. */
const byPlayer = indexer((pairings: Queue["pairings"]) =>
  groupsOf(
    pairings.flatMap((pairing) =>
      pairing.lineup.parties.flatMap(({ from, members }) => members.map((id) => ({ id, from, members, pairing })))
    ),
    ({ id }) => id
  )
)

export const leaseEndMs = ({ leases }: Queue, by: string | undefined): number =>
  leases?.find((one) => one.by === by)?.untilMs ?? 0

const isListed = (queue: Queue, { by, parties, untilMs }: WaitingRoom, atMs: number): boolean =>
  untilMs > atMs || (parties.length > 0 && leaseEndMs(queue, by) > atMs)

const isRecent = ({ lineup }: Pairing, atMs: number): boolean => atMs < lineup.atMs + pairedForMs

const keeping = <A>(all: ReadonlyArray<A>, isKept: (one: A) => boolean): ReadonlyArray<A> =>
  all.every(isKept) ? all : all.filter(isKept)

/** The queue without all that has expired. */
export const current = (queue: Queue, atMs: number): Queue => ({
  waiting: keeping(queue.waiting, (one) => isListed(queue, one, atMs)),
  pairings: keeping(queue.pairings, (one) => isRecent(one, atMs)),
  ...queue.leases && { leases: keeping(queue.leases, ({ untilMs }) => untilMs > atMs) }
})

/** Encoding a snapshot with more would delay a tick. */
const storedMax = 256

/** The part of the queue that is stored. After a restart the nodes report all rooms again, and these keep their places. */
export const stored = (queue: Queue): Queue =>
  queue.leases === undefined || queue.waiting.length <= storedMax
    ? queue
    : { ...queue, waiting: queue.waiting.slice(0, storedMax) }

export const entryOf = (queue: Queue, room: RoomId, atMs: number): WaitingRoom | null => {
  const entry = byRoom(queue.waiting).get(room)
  return entry !== undefined && isListed(queue, entry, atMs) ? entry : null
}

const pairedIn = ({ pairings }: Queue, id: string, atMs: number) =>
  byPlayer(pairings).get(id)?.filter(({ pairing }) => isRecent(pairing, atMs)) ?? []

/** The match to which this player's party may still move from this room, and that party's members. Null if there is none. */
export const pairingOf = (
  queue: Queue,
  id: string,
  room: RoomId,
  atMs: number
): { readonly pairing: Pairing; readonly members: ReadonlyArray<string> } | null =>
  pairedIn(queue, id, atMs).findLast(({ from, pairing }) => from === room && atMs < pairing.lineup.atMs + arrivalMs) ??
    null

/** The rooms from which a party may still move to its match. */
export const pairedRooms = ({ pairings }: Queue, atMs: number): ReadonlySet<RoomId> =>
  new Set(
    pairings.flatMap(({ lineup }) => atMs < lineup.atMs + arrivalMs ? lineup.parties.map(({ from }) => from) : [])
  )

/** Whether the player has recently been paired in this room. */
export const hasWaitedIn = (queue: Queue, id: string, room: RoomId, atMs: number): boolean =>
  pairedIn(queue, id, atMs).some(({ from }) => from === room)

/** The room in which this player is already searching with these options, or null. */
export const roomOf = (queue: Queue, id: string, options: RoomOptions, atMs: number): RoomId | null =>
  queue.waiting.find((one) =>
    one.parties.some(({ members }) => members.includes(id)) && areEqual(one.options, options) &&
    isListed(queue, one, atMs)
  )?.room ?? null

const searchersOf = indexer(({ options, parties, room, sinceMs }: WaitingRoom): ReadonlyArray<Searcher> =>
  parties.map((party: Party) => ({ sinceMs, ...party, from: room, options }))
)

/**
 * The parties that are free to be paired. A paired player is still reported by the room that they are leaving, and perhaps by a
 * second one, in another tab. A party that has not moved in time is free again, except in a report without a lease, whose
 * node would still send it on.
 */
export function* searchersIn(queue: Queue, atMs: number): Generator<Searcher> {
  const paired = byPlayer(queue.pairings)
  const isBound = (id: string, { by, room, sinceMs }: WaitingRoom): boolean => {
    if (!paired.has(id)) return false
    const all = pairedIn(queue, id, atMs)
    const last = all.at(-1)
    if (last === undefined || last.pairing.room === room) return false
    const pairedAtMs = last.pairing.lineup.atMs
    if (atMs < pairedAtMs + arrivalMs) return true
    if (by !== undefined && last.from === room) return false
    return all.some(({ from }) => from === room) || sinceMs <= pairedAtMs
  }
  const seen = new Set<string>()
  for (const entry of queue.waiting) {
    if (!isListed(queue, entry, atMs)) continue
    for (const searcher of searchersOf(entry)) {
      if (searcher.members.some((id) => seen.has(id) || isBound(id, entry))) continue
      for (const id of searcher.members) seen.add(id)
      yield searcher
    }
  }
}

/** The next time at which `searchersIn` may change without a request, apart from the end of a lease. */
export const changesAtMs = ({ pairings }: Queue, atMs: number): number =>
  pairings.reduce((soonest, { lineup }) => {
    const nextMs = lineup.atMs + (atMs < lineup.atMs + arrivalMs ? arrivalMs : pairedForMs)
    return nextMs > atMs ? Math.min(soonest, nextMs) : soonest
  }, Infinity)

export const isSameReport = (known: Report, { options, parties }: Report): boolean =>
  isEqual(known.parties, parties) && areEqual(known.options, options)

/** Whether the list should take this report of the node `by`. A node takes a room over from one that is about to lose its lease. */
export const isNews = (queue: Queue, by: string, report: Report, atMs: number): boolean => {
  const known = entryOf(queue, report.room, atMs)
  if (known === null) return report.parties.length > 0
  if (report.seq < known.seq) return false
  const isOrphan = known.by !== by && report.parties.length > 0 &&
    leaseEndMs(queue, known.by) - atMs < reservedForMs / 4
  return isOrphan || !isSameReport(known, report)
}

export const needsRenewal = (queue: Queue, by: string, atMs: number): boolean =>
  leaseEndMs(queue, by) - atMs < reservedForMs / 2

/** A room without parties stays listed until it expires, so that a player who reconnects keeps their place. */
export const reported = (before: Queue, { atMs, by, rooms }: RequestOf<"waiting">): Queue => {
  const queue = current(before, atMs)
  const untilMs = atMs + reservedForMs
  const leases = [...queue.leases?.filter((one) => one.by !== by) ?? [], { by, untilMs }].slice(-queuedMax)
  const news = new Map(rooms.filter((one) => isNews(before, by, one, atMs)).map((one) => [one.room, one]))
  if (news.size === 0) return { ...queue, leases }
  const waiting = queue.waiting.map((known) => {
    const report = news.get(known.room)
    news.delete(known.room)
    return report === undefined ? known : { ...report, sinceMs: known.sinceMs, untilMs, by }
  })
  for (const report of news.values()) {
    if (waiting.length < queuedMax) waiting.push({ ...report, sinceMs: atMs, untilMs, by })
  }
  return { ...queue, waiting, leases }
}

/** Those of the proposed matches whose parties are all free. Several nodes propose the same ones. */
export const accepted = (queue: Queue, { atMs, pairings }: RequestOf<"paired">): ReadonlyArray<Pairing> => {
  const rooms = new Set(pairings.flatMap(({ lineup }) => lineup.parties.map(({ from }) => from)))
  const free = searchersIn({ ...queue, waiting: queue.waiting.filter(({ room }) => rooms.has(room)) }, atMs)
  const unused = new Map(Array.from(free, ({ from, members, options }) => [`${from} ${members}`, options]))
  return pairings.filter(({ lineup, options }) => {
    const keys = lineup.parties.map(({ from, members }) => `${from} ${members}`)
    return keys.every((key) => unused.has(key) && areEqual(unused.get(key)!, options)) &&
      keys.every((key) => unused.delete(key))
  }).slice(0, queuedMax - current(queue, atMs).pairings.length)
}

export const withPairings = (before: Queue, pairings: ReadonlyArray<Pairing>, atMs: number): Queue => {
  const queue = current(before, atMs)
  return { ...queue, pairings: [...queue.pairings, ...pairings] }
}
