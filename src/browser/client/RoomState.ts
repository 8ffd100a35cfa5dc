/** Derives the public values of a room from a client. */
import { mayMoveIn } from "../../core/client/session/OwnTurn.ts"
import type { ReceivedView } from "../../core/client/session/Views.ts"
import { isSameInOrder } from "../../core/data/Same.ts"
import { majority } from "../../core/raft/Quorum.ts"
import { optionRulesOf } from "../../core/room/Rules.ts"
import { seenFrom } from "../../core/tab/Viewpoint.ts"
import type { MatchEnd } from "../../games/form/Form.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { MatchView } from "../../protocol/Match.ts"
import type { ReplayTicket } from "../../protocol/MatchReplay.ts"
import type { Clock } from "../webrtc/Clock.ts"
import type { Client } from "./Client.ts"
import type { ClientError } from "./ClientError.ts"
import type { ContextState, Turn } from "./Context.ts"
import type { ConnectionState, Match, Player, RoomState } from "./Room.ts"
import type { NodeInTab } from "./tab/NodeInTab.ts"

/** Keeps the identity of small, plain values that have not changed. */
export const stable = <A>(before: A | undefined, now: A): A => isSameInOrder(before, now) ? before! : now

const sourcesOf = new WeakMap<object, ReadonlyArray<unknown>>()

/** The same for a long list, which is not computed again for each view while its sources stay the same. */
const derived = <A extends object>(before: A | undefined, sources: ReadonlyArray<unknown>, compute: () => A): A => {
  if (before !== undefined && sourcesOf.get(before)?.every((one, at) => one === sources[at])) return before
  const now = stable(before, compute())
  sourcesOf.set(now, sources)
  return now
}

const roomsOf = ({ cluster }: Client): RoomState["rooms"] =>
  (cluster?.rooms ?? []).map(({ options, players, room: id, seatsMax, stage }) => ({
    id,
    players,
    seatsMax,
    stage,
    options
  }))

export const playersOf = (
  { view: { context, match, seats } }: ReceivedView,
  own: number | null
): ReadonlyArray<Player> =>
  Object.entries(seats).map(([key, { away, profile: { bot = false, color, name } }]) => {
    const seat = Number(key)
    const team = context?.queue?.teams[seat]
    return {
      seat,
      name,
      color,
      away,
      bot,
      ready: match?.ready.some((one) => one === seat) ?? false,
      self: seat === own,
      ...team !== undefined && { team }
    }
  })

export const secondsLeftIn = ({ until }: Pick<MatchView, "until">, tick: number, tickRate: number): number | null =>
  until === null ? null : Math.max(0, Math.ceil((until - tick) / tickRate))

const matchOf = (
  { view: { clock, match, options, room } }: ReceivedView,
  { cluster, isReady, session }: Client
): Match | null => {
  if (match === null) return null
  const { awaited, players, round, stage } = match
  const secondsLeft = secondsLeftIn(match, clock, session.node!.tickRate)
  const chosen = options ?? cluster?.rooms.find((one) => one.room === room)?.options ?? undefined
  return { stage, round, players, awaited, secondsLeft, ready: isReady, options: chosen }
}

/** What the room knows beyond its client. `tab` is set if the node runs in this tab. */
export interface Circumstances {
  readonly error: ClientError | null
  readonly isClosed: boolean
  readonly isSuperseded: boolean
  readonly isRemoved: boolean
  readonly link: string
  readonly tab: Pick<NodeInTab, "party" | "status"> | undefined
}

const statusOf = (
  { cluster, connection, link, session, signIn }: Client,
  { error, isClosed, tab }: Circumstances
): ConnectionState["status"] => {
  if (isClosed) return error?.isOutdated ? "outdated" : "closed"
  if (link.standing._tag !== "open" || !session.isWelcome || tab?.status.isReconnecting === true) return "reconnecting"
  if (signIn.failures > 0 || connection.queue !== null) return "reconnecting"
  if (cluster !== null && "servers" in cluster && cluster.servers === "unavailable") return "unavailable"
  if (session.fault?.kind === "suspended" || session.isBarred) return "suspended"
  return cluster?.host == null ? "waiting" : "connected"
}

const faultMessages = {
  suspended: "The game is paused because of an error. It continues from here once that is fixed.",
  view: "The game cannot be shown at the moment, because of an error."
}

const connectionOf = (client: Client, epoch: number, circumstances: Circumstances): ConnectionState => {
  const { cluster, pingMs, session: { fault, node, seat } } = client
  const { host, isStorageFailing, missing, servers, trouble, voters = 0 } = cluster ?? {}
  const own = circumstances.tab?.party.people.find(({ isSelf }) => isSelf)
  const status = statusOf(client, circumstances)
  const { pieces, queue } = client.connection
  const nowMs = client.clock.nowMs()
  const download = pieces.download(nowMs)
  return {
    status,
    ...(pieces.isWeak(nowMs) || circumstances.tab?.status.isWeak === true) && { isWeak: true },
    ...download && { download },
    ...queue && { queue },
    ...status === "unavailable" && isStorageFailing && { waitsFor: "storage" },
    ...fault && !circumstances.isClosed &&
      {
        fault: { kind: fault.kind, message: faultMessages[fault.kind], canRestart: fault.canRestart && seat !== null }
      },
    ...circumstances.isSuperseded && !circumstances.isClosed && { isSuperseded: true },
    ...circumstances.isRemoved && { isRemoved: true },
    node: node?.name ?? null,
    // Apps compare `node` with `host` to find out whether their own tab hosts.
    ...own && node && own.id !== node.peerId && { node: own.node, servedBy: node.name },
    host: host?.name ?? null,
    ...circumstances.tab &&
      { hostPlayer: circumstances.tab.party.people.find(({ id }) => id === host?.peerId)?.name ?? null },
    epoch,
    pingMs: pingMs === null ? null : Math.round(pingMs + (host?.rttMs ?? 0)),
    majority: missing === undefined ? null : { missing, needed: majority(voters), of: voters },
    isSaved: circumstances.tab?.status.isSaved ??
      (!isStorageFailing && trouble !== "stopped" && (servers !== undefined || node?.saves === true)),
    error: circumstances.error
  }
}

/** `shown` is the latest view. It may be of the previous room, until the next one's first view arrives. */
export const stateOf = (
  before: RoomState | null,
  client: Client,
  shown: ReceivedView,
  circumstances: Circumstances
): RoomState => {
  const { cluster, play } = client
  // A seat is announced before the first view that contains it.
  const seat = play.seat !== null && shown === play.shown && play.seat in shown.view.seats ? play.seat : null
  // A node takes orders only from its owner, whose URL is on loopback.
  const mayDecide = circumstances.tab !== undefined ||
    /^https?:\/\/(?:localhost|127\.|\[::1)/.test(client.connection.endpoint?.link ?? "")
  return {
    id: shown.view.room,
    view: shown.view.game,
    privateView: seat === null ? null : shown.own?.privateView ?? null,
    seat,
    players: derived(
      before?.players,
      [shown.view.seats, shown.view.match?.ready, shown.view.context?.queue, seat],
      () => playersOf(shown, seat)
    ),
    match: stable(before?.match, matchOf(shown, client)),
    rooms: derived(before?.rooms, [cluster?.rooms], () => roomsOf(client)),
    hasMoreRooms: cluster?.hasMoreRooms === true,
    connection: stable(before?.connection, connectionOf(client, shown.epoch, circumstances)),
    moderation: stable(before?.moderation, {
      isModerator: mayDecide &&
        seenFrom(circumstances.tab?.party, cluster)?.rooms.some(({ isOurs, room }) =>
          isOurs === true && room === shown.view.room
        ) === true,
      isLocked: shown.view.moderation?.isLocked === true || circumstances.tab?.party.isLocked === true
    }),
    link: circumstances.link
  }
}

const turnOf = (shown: ReceivedView, seat: number | null): Turn | null => {
  const turn = shown.view.context?.turn
  if (turn === undefined) return null
  // A move during the countdown is refused as a false start.
  const hasBegun = shown.view.match?.stage !== "countdown"
  return { seats: turn.seats, mine: hasBegun && seat !== null && mayMoveIn(shown, seat) }
}

/** The result that a view shows, with the id of its replay if the ticket is for that match. */
const resultIn = (
  { view: { context, match, room } }: ReceivedView,
  ticket: ReplayTicket | null
): MatchEnd | null => {
  const result = context?.result ?? null
  const isOwn = ticket?.room === room && (ticket.round === 0 || ticket.round === match?.round)
  return result !== null && isOwn ? { ...result, replay: ticket.id } : result
}

type Context = ContextState<AnyGame> & { readonly timers: unknown }

/** A search continues while the player moves to the match's room, and waits for the others there. */
const searchOf = (
  before: Context["search"],
  { view }: ReceivedView,
  seat: number | null,
  clock: Clock
): Context["search"] => {
  const { role, searching = [] } = view.context?.queue ?? {}
  if (searching.some((one) => one === seat)) return before ?? { sinceMs: clock.dateMs() }
  return (role === "paired" && view.match?.round === 0) || (role === "waiting" && seat === null) ? before : null
}

/** Nothing unless the game comes from `game()`. The timers are there so that their changes reach the room's listeners. */
export const contextOf = (
  before: Partial<Context> | null,
  shown: ReceivedView,
  seat: number | null,
  game: AnyGame | undefined,
  clock: Clock,
  ticket: ReplayTicket | null = null
): Context | undefined => {
  const { context, options } = shown.view
  return context && {
    lobby: stable(before?.lobby, context.lobby),
    turn: stable(before?.turn, turnOf(shown, seat)),
    search: searchOf(before?.search ?? null, shown, seat, clock),
    rated: context.queue?.isRated === true,
    result: stable(before?.result, resultIn(shown, ticket)),
    options: stable(before?.options, { ...optionRulesOf(game)?.defaults, ...options }),
    timers: stable(before?.timers, [context.timers, context.turn?.dueTick ?? null])
  }
}
