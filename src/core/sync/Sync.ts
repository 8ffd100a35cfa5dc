/**
 * The sync, in which a new host brings all logs to the same end before it orders any event. It tracks which peers to
 * ask, how far their logs go, and what to fetch from whom. A pure step function, with no clock or I/O.
 *
 * Heads are compared by the reign that ordered the log's last event, then by that event's seq. For example, A, B and C
 * hold a room up to event 88 of epoch 6, event 90 of epoch 6 and event 120 of epoch 5. If A becomes host, it fetches
 * the room from B and continues with event 91. C's extra events were ordered by a host that epoch 6 had deposed.
 */
import type { Head } from "../../protocol/Event.ts"
import type { PeerId, RoomId } from "../../protocol/Ids.ts"
import type { Reign } from "../../protocol/Reign.ts"
import { areNarrow } from "../election/health/Congestion.ts"
import { longestOf } from "../election/health/Path.ts"
import { resentMs } from "../election/health/Stalled.ts"
import { majority } from "../raft/Quorum.ts"
import * as ColdStart from "../replication/ColdStart.ts"
import * as Forks from "../replication/Forks.ts"
import { isEndOf } from "../replication/RoomStore.ts"
import { compareHeads } from "../room/Room.ts"

/** How long a sync waits for answers from suspected peers, plus the allowance of their paths. */
export const suspectsAskedMs = 300

/** A suspected peer is not awaited at all if it fell silent at least this long before the previous host did. */
export const lingeringMs = 500

/**
 * How long a sync without a quorum waits for a live peer: for its answer, counted from the first request, and for a
 * room that it claims to hold. With a quorum the sync waits indefinitely.
 */
export const patienceMs = 5_000
/** The wait if the paths to all peers are narrow. The delay is then probably this node's own. */
const narrowPatienceMs = 120_000

/** When a host needs a majority, only the logs of the reign's members count. */
export interface Quorum {
  readonly members: ReadonlyArray<PeerId>
  readonly self: PeerId
  readonly removed?: Reign["removed"]
}

/**
 * - `claimed`: the reign has not begun, or is being handed over. Peers are only asked.
 * - `begun`: answers are awaited, and longer logs are fetched.
 * - `over`: all logs have the same end, and events may be ordered.
 */
export type Stage = "claimed" | "begun" | "over"

/** A room in which a peer's log is ahead of this node's. */
export interface Ahead {
  readonly room: RoomId
  readonly peer: PeerId
}

/** One of this node's rooms that a peer knows to have ended. */
interface Over {
  readonly end: Head
  readonly peer: PeerId
}

export interface State {
  readonly self: PeerId
  /** Null if no majority is needed. */
  readonly quorum: Quorum | null
  /** The previous host, while this reign is only claimed. */
  readonly deposed: PeerId | null
  /** When this node started asking, in monotonic milliseconds. */
  readonly sinceMs: number
  readonly stage: Stage
  /** This node's heads when it started asking. */
  readonly own: ReadonlyArray<Head>
  /** The heads of the peers that have answered in this reign. */
  readonly answers: ReadonlyMap<PeerId, ReadonlyArray<Head>>
  /** Nodes, including this one, that lost part of their logs in a restart. */
  readonly forgetful: ReadonlySet<PeerId>
  /** The fetch in progress, and when it started. */
  readonly fetching: (Ahead & { readonly sinceMs: number }) | null
  /** Peers that did not send a room that they claimed to hold. */
  readonly mute: ReadonlySet<PeerId>
  /** The copies whose play has had its turn, by peer and room. Three copies could otherwise replace each other for ever. */
  readonly fetched?: ReadonlySet<string>
  /** Set once only the rules have kept the sync from completing. */
  readonly isWaiting?: true
  /** Set while the winner of a heal waits for its pair. It fetches nothing, because the loser's log may rank higher. */
  readonly hasWon?: boolean
}

export type Input =
  /** Ask, or ask again, every peer that has not answered. */
  | { readonly _tag: "ask" }
  /** A peer has connected or recovered, or may have missed the request. */
  | { readonly _tag: "there"; readonly peer: PeerId }
  /** The peer's link is down, or it is suspected. */
  | { readonly _tag: "gone"; readonly peer: PeerId }
  /**
   * The reign has begun. `whole`: it continues reigns that ended by consent, which spares the sync unless there is a quorum.
   * `isHeal`: it continues this node's own reign after a split.
   */
  | { readonly _tag: "accepted"; readonly whole: boolean; readonly isHeal: boolean }
  | { readonly _tag: "answered"; readonly from: PeerId; readonly heads: ReadonlyArray<Head>; readonly forgot: boolean }
  /**
   * A room has arrived from a peer. `head` corrects that peer's earlier answer, and this node's log has caught up with
   * it.
   */
  | { readonly _tag: "taken"; readonly from: PeerId; readonly head: Head }
  /** The peer sent a room that is forged or outdated. */
  | { readonly _tag: "unusable"; readonly from: PeerId }
  /** This node stops ordering events for a handover, and resumes if the handover fails. */
  | { readonly _tag: "suspended" }
  | { readonly _tag: "resumed" }

export type Output =
  | { readonly _tag: "ask"; readonly peers: ReadonlyArray<PeerId> }
  | ({ readonly _tag: "fetch" } & Ahead)
  /** The room has ended, so there is nothing to fetch. The driver must reply with `taken`. */
  | ({ readonly _tag: "conclude" } & Over)
  /** The sync is complete. Each peer that has answered follows from its heads. */
  | { readonly _tag: "begin" }
  /** This node has the newest logs, but may not run them. */
  | { readonly _tag: "yield" }
  /** A peer answered after the sync, and follows too. */
  | { readonly _tag: "follow"; readonly peer: PeerId; readonly heads: ReadonlyArray<Head> }

/** The environment of a step. */
export interface Context {
  /** Monotonic milliseconds. */
  readonly nowMs: number
  /** The health of every peer whose link is up. */
  readonly health: ReadonlyMap<
    PeerId,
    {
      readonly state: "up" | "suspect"
      readonly silentMs?: number
      readonly allowanceMs?: number
      readonly isNarrow?: true
    }
  >
  /** The head of this node's own log of a room. */
  readonly head: (room: RoomId) => Head | undefined
  /** Whether a peer's copy cannot be continued. The driver then keeps its room closed, unless another copy is as new. */
  readonly isUnusable?: (peer: PeerId, head: Head) => boolean
  /** A peer that can hold nothing that was shown and that this node lacks. Its answer is not awaited. */
  readonly formerPartner?: PeerId | null | undefined
  /** Whether this node is in a pair, and does not know yet which of the two continues. */
  readonly awaitsPair?: boolean | undefined
  /** Set if this node restarted from its journal. */
  readonly restart?: ColdStart.Restart | null
  /**
   * Whether this node has the rules and the right to continue its logs as they are now. Until it has, the sync keeps reading
   * its peers'. `read` are those whose logs it has in full.
   */
  readonly mayBegin?: (read: ReadonlyArray<PeerId>) => boolean
}

export interface Step {
  readonly state: State
  readonly outputs: ReadonlyArray<Output>
}

/** The state before any peer is asked. `forgot`: this node lost part of its logs in a restart. */
export const initial = (
  { deposed, forgot, own = [], quorum, self, sinceMs }: Pick<State, "deposed" | "quorum" | "self" | "sinceMs"> & {
    readonly forgot: boolean
    readonly own?: State["own"]
  }
): State => ({
  self,
  quorum,
  deposed,
  sinceMs,
  stage: "claimed",
  own,
  answers: new Map(),
  forgetful: new Set(forgot ? [self] : []),
  fetching: null,
  mute: new Set()
})

export const step = (state: State, input: Input, context: Context): Step => {
  switch (input._tag) {
    case "ask": {
      const peers = awaited(state, context).filter((peer) => !state.answers.has(peer))
      const settled = settle(state, context)
      return peers.length === 0 ? settled : { ...settled, outputs: [{ _tag: "ask", peers }, ...settled.outputs] }
    }
    case "there":
      return { state, outputs: [{ _tag: "ask", peers: [input.peer] }] }
    case "gone":
      return settle(state.stage === "over" || state.isWaiting ? without(state, input.peer) : state, context)
    case "accepted": {
      if (state.stage === "over") return { state, outputs: [] }
      const isWhole = input.whole && state.quorum === null
      const begun: State = { ...state, stage: "begun" }
      if (isWhole && context.mayBegin?.([]) !== false) return over(begun)
      return settle(isWhole && input.isHeal ? { ...begun, hasWon: true } : begun, context)
    }
    case "answered": {
      const { forgot, from, heads } = input
      const answers = new Map(state.answers).set(from, heads)
      const forgetful = forgot ? new Set(state.forgetful).add(from) : state.forgetful
      const next = { ...state, answers, forgetful }
      if (state.stage !== "over") return settle(next, context)
      return { state: next, outputs: [{ _tag: "follow", peer: from, heads }] }
    }
    case "taken":
      return settle(corrected(state, input.from, input.head), context)
    case "unusable":
      return { state: without(state, input.from), outputs: [] }
    case "suspended":
      return { state: { ...state, stage: "claimed" }, outputs: [] }
    case "resumed":
      return { state: { ...state, stage: "over" }, outputs: [] }
  }
}

const over = (state: State): Step => ({
  state: { ...state, stage: "over", fetching: null },
  outputs: [{ _tag: "begin" }]
})

/** Replaces a peer's reported head of one room with its actual head. Sending a room does not resume a peer's play. */
const corrected = (state: State, peer: PeerId, head: Head): State => {
  const heads = state.answers.get(peer)
  if (heads === undefined) return state
  const others = heads.filter(({ room }) => room !== head.room)
  const { play, restored } = heads.find(({ room }) => room === head.room) ?? {}
  const actual = { ...head, ...(restored && { restored }), ...(play && { play }) }
  const fetched = play && { fetched: new Set(state.fetched).add(`${peer} ${head.room}`) }
  return { ...state, ...fetched, answers: new Map(state.answers).set(peer, [...others, actual]) }
}

/** Discards a peer's answer. */
const without = (state: State, peer: PeerId): State => {
  const answers = new Map(state.answers)
  answers.delete(peer)
  return { ...state, answers, fetching: state.fetching?.peer === peer ? null : state.fetching }
}

/**
 * The peers whose answers the sync waits for: the live ones and, briefly, the suspected ones, because an overloaded
 * node may hold events that no other does. A host that was deposed for its silence is not awaited. Nor is a peer that
 * fell silent well before that host, such as a killed tab whose link lingers: the host has sent its events here since.
 */
export const awaited = (
  { deposed, sinceMs }: State,
  { health, nowMs }: Pick<Context, "health" | "nowMs">
): ReadonlyArray<PeerId> => {
  const askedMs = nowMs - sinceMs
  const hostSilentMs = (deposed === null ? undefined : health.get(deposed)?.silentMs) ?? askedMs
  return [...health].filter(([peer, { allowanceMs = 0, silentMs = 0, state }]) =>
    state === "up" ||
    (peer !== deposed && askedMs < suspectsAskedMs + allowanceMs && silentMs - hostSilentMs < lingeringMs + allowanceMs)
  ).map(([peer]) => peer)
}

/** Once a majority, or else every awaited peer, has answered, fetches the longest logs and then completes the sync. */
const settle = (state: State, context: Context): Step => {
  if (state.stage !== "begun") return { state, outputs: [] }
  if (state.hasWon === true) {
    if (context.awaitsPair === true) return { state, outputs: [] }
    // If the partner has continued instead, it may have shown moves that this node has to fetch.
    const decided: State = { ...state, hasWon: false }
    return context.mayBegin?.([]) !== false ? over(decided) : settle(decided, context)
  }
  const { fetching, quorum, sinceMs } = state
  // A link whose stream has stalled must be closed before the sync gives up on its peer, as on a LAN.
  const withinMs = areNarrow(context.health.values(), 1)
    ? narrowPatienceMs
    : patienceMs + 2 * resentMs(longestOf(context.health))
  const isLate = (since: number) => quorum === null && context.nowMs - since >= withinMs
  const waits = awaited(state, context).some((peer) =>
    peer !== context.formerPartner && counts(state, peer) && !state.answers.has(peer)
  )
  if (waits && !isLate(sinceMs) && !hasIntactMajority(state)) return { state, outputs: [] }
  if (quorum === null && context.restart != null && ColdStart.waits(context.restart, state.answers)) {
    return { state, outputs: [] }
  }
  const mute = new Set(state.mute)
  let now: State = { ...state, fetching: null, mute }
  // Each iteration either fetches or discards one peer's answer, so there is at most one per peer.
  for (let next = ahead(now, context); next !== null; next = ahead(now, context)) {
    if ("end" in next) return { state: now, outputs: [{ _tag: "conclude", ...next }] }
    const { peer, room } = next
    const before = fetching?.peer === peer && fetching.room === room ? fetching.sinceMs : context.nowMs
    if (isLate(before)) mute.add(peer)
    else if (context.health.get(peer)?.state === "up") {
      return { state: { ...now, fetching: { ...next, sinceMs: before } }, outputs: [{ _tag: "fetch", ...next }] }
    } else now = without(now, peer)
  }
  if (!heardEnough(now)) return { state: now, outputs: [] }
  if (context.mayBegin?.([...now.answers.keys()].filter((peer) => !mute.has(peer))) !== false) return over(now)
  // A peer that arrives during the wait gets as much time to answer as the others had.
  return { state: { ...now, isWaiting: true, sinceMs: context.nowMs }, outputs: [{ _tag: "yield" }] }
}

/**
 * Whether the peer's log counts at the start of a reign. With a quorum, members hold everything that clients were
 * shown. The last one to be removed counts only if half of them have lost their logs, and any other node if all have.
 */
const counts = ({ forgetful, mute, quorum }: State, peer: PeerId): boolean => {
  if (quorum === null) return !mute.has(peer)
  const { members, removed } = quorum
  const lost = members.filter((id) => forgetful.has(id)).length
  return members.includes(peer) || (peer === removed?.peer ? 2 * lost : lost) >= members.length
}

/** Like `counts`, for a decision that cannot wait until the others have answered. */
export const mayCount = (state: State, peer: PeerId): boolean =>
  counts(state, peer) || peer === state.quorum?.removed?.peer

/**
 * With a quorum, whether a majority of the members, including this node, has reported its heads. Members that lost
 * their logs do not count, unless there is nobody left to ask. Always true without a quorum.
 */
const heardEnough = (state: State): boolean =>
  state.quorum === null || hasIntactMajority(state) || missing(state, state.quorum).length === 0

/**
 * The nodes that have not answered, and may hold an acknowledged event that no intact log among the answers has.
 *
 * Half of the members intersect every majority of this reign, but not of one with a member more. If A and C stored an
 * event of A, B and C, and C was removed before A lost its log, then B must hear from C, unless it has caught up since.
 */
const missing = ({ answers, forgetful, own, self }: State, { members, removed }: Quorum): ReadonlyArray<PeerId> => {
  const intact = members.filter((id) => !forgetful.has(id))
  const hasCaughtUp = (id: PeerId, since: number): boolean => {
    const open = (id === self ? own : answers.get(id) ?? []).filter(({ ended }) => ended !== true)
    return open.length > 0 && open.every(({ reign }) => reign.epoch >= since)
  }
  const needsRemoved = removed !== undefined && 2 * intact.length === members.length
    && !intact.some((id) => hasCaughtUp(id, removed.epoch))
  return (needsRemoved ? [...members, removed.peer] : members).filter((id) => id !== self && !answers.has(id))
}

const hasIntactMajority = ({ answers, forgetful, quorum, self }: State): boolean => {
  if (quorum === null) return false
  const heard = quorum.members.filter((id) => id === self || answers.has(id))
  const remembering = heard.filter((id) => !forgetful.has(id))
  return remembering.length >= majority(quorum.members.length)
}

/** A sync that has a majority, but too few intact logs to rule out that a missing member holds a later event. */
export interface Blocked {
  readonly missing: ReadonlyArray<PeerId>
  /** How many members must be stopped before a manual recovery applies, which it does only without a majority. */
  readonly toStop: number
}

/** Null unless lost logs keep the sync from completing. */
export const blocked = (state: State): Blocked | null => {
  if (state.quorum === null || state.stage !== "begun" || heardEnough(state)) return null
  const { members, self } = state.quorum
  const toStop = members.filter((id) => id === self || state.answers.has(id)).length - majority(members.length) + 1
  return toStop > 0 ? { missing: missing(state, state.quorum), toStop } : null
}

/**
 * The first room in which a peer's log is ahead of this node's, with the peer that is furthest ahead. A room that any
 * peer has seen end is over, even if others missed its end.
 */
const ahead = (state: State, { head: own, isUnusable, restart }: Context): Ahead | Over | null => {
  const told = [...state.answers].flatMap(([peer, heads]) =>
    counts(state, peer) ? heads.map((head) => ({ peer, head })) : []
  )
  const ends = told.filter(({ head }) => head.ended === true)
  const furthest = new Map<RoomId, { readonly peer: PeerId; readonly head: Head }>()
  for (const { head, peer } of told) {
    const ownHead = own(head.room)
    if (head.ended === true) {
      if (ownHead !== undefined && isEndOf(head, ownHead)) return { end: head, peer }
      continue
    }
    if (ownHead !== undefined && isEndOf(ownHead, head)) continue
    if (state.quorum === null && restart?.prevailsOver?.(head) === true && Forks.compare(head, ownHead) <= 0) continue
    if (ends.some((end) => end.head.room === head.room && isEndOf(end.head, head))) continue
    if (isUnusable?.(peer, head) === true) continue
    const before = furthest.get(head.room)?.head ?? ownHead
    const byPlay = Forks.compare(head, before)
    if (byPlay > 0 && state.fetched?.has(`${peer} ${head.room}`) === true) continue
    if (before === undefined || (byPlay || compareHeads(head, before)) > 0) furthest.set(head.room, { peer, head })
  }
  for (const [room, { peer }] of furthest) return { room, peer }
  return null
}

/** Describes each invariant that the state violates. */
export const invariants = (state: State): ReadonlyArray<string> => {
  const { answers, deposed, fetching, self, stage } = state
  const broken: Array<string> = []
  if (answers.has(self)) broken.push("it answered itself")
  if (deposed === self) broken.push("it deposed itself")
  if (fetching === null) return broken
  if (stage === "over") broken.push("it orders events before all logs are in sync")
  if (!counts(state, fetching.peer)) broken.push("it fetches from a peer whose log is not eligible")
  const heads = answers.get(fetching.peer)
  if (!heads?.some(({ room }) => room === fetching.room)) broken.push("it fetches a room that the peer did not report")
  return broken
}
