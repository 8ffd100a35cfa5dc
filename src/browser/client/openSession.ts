/** Opens a client at once, for front ends that draw their own lobby and connection screens, as the built-in page does. */
import { Struct } from "effect"
import { offered } from "../../core/client/session/KeptSeats.ts"
import type { Viewed } from "../../core/client/session/ViewCodec.ts"
import { predicts } from "../../core/room/PredictedRules.ts"
import type { Party } from "../../core/tab/Joining.ts"
import { ownId, seatsOf, seenFrom } from "../../core/tab/Viewpoint.ts"
import { withTools } from "../../games/ClientTools.ts"
import type { AnyGame } from "../../games/Game.ts"
import { isPrepared, prepare } from "../../games/Prepare.ts"
import { wholeGameTools } from "../../games/WholeGameTools.ts"
import type { Elsewhere } from "../../protocol/Session.ts"
import { systemClock } from "../webrtc/Clock.ts"
import type { Client } from "./Client.ts"
import { ClientError } from "./ClientError.ts"
import { ConnectedRoom } from "./ConnectedRoom.ts"
import type { ConnectOptions } from "./ConnectOptions.ts"
import { internals } from "./NetworkSimulator.ts"
import * as Opening from "./Opening.ts"
import type { RoomSession, SessionDetails } from "./RoomSession.ts"
import { savedIn } from "./saved/listSavedMatches.ts"

export interface SessionOptions
  extends Pick<ConnectOptions, "url" | "key" | "WebSocket" | "transport" | "storage" | "token">
{
  /** As for `connect`: a player who gets no seat spectates, and takes one as soon as it is free. */
  readonly spectate?: "if-full" | undefined
  /**
   * The session connects to another node when its own is gone. This is for when that is not enough, because the others refuse
   * this page's origin or its node lacks the rules in force. It is called for each other node until it resolves to true, and
   * should navigate to that node's page. Take `savedSeat` along.
   */
  readonly relocate?: ((to: Elsewhere) => Promise<boolean>) | undefined
}

const detailsOf = (
  { client, notices: { isOwed, lastChange }, queue }: ConnectedRoom,
  party: Party | undefined
): SessionDetails => {
  const { clock, cluster, link, play: { ledger, mispredicted, seat, shown }, session } = client
  return {
    link,
    node: session.node,
    cluster: seenFrom(party, cluster),
    page: client.connection.endpoint?.link ?? null,
    lastChange,
    isRollbackOwed: isOwed,
    room: session.room,
    view: shown?.view ?? null,
    epoch: shown?.epoch ?? null,
    seat,
    awaitsSeat: queue.isWaiting,
    silentMs: client.silentMs(clock.nowMs()),
    download: client.connection.pieces.download(clock.nowMs()),
    queue: client.connection.queue ?? undefined,
    inputs: ledger && { acknowledged: ledger.acknowledged, waiting: ledger.pending.length, disputed: ledger.disputed },
    counters: { ...session.counters, regressions: session.views.regressions, mispredicted }
  }
}

/** A front end may give only some parts of a game. */
const equipped = (game: Viewed): Viewed => withTools(game, wholeGameTools)

/** A client that predicts calls the rules for every view. Until they are ready, it shows the views as they come. */
const whenPrepared = (game: Viewed, use: () => void): void =>
  predicts(game) && !isPrepared(game as AnyGame) ? void prepare(game as AnyGame).then(use, console.error) : use()

/**
 * Like `connect`, but for any game, and without waiting for the node or entering a room. The session keeps trying to reach
 * the node, and `details.link` says how that goes. In a built site it resolves once the tab's node runs.
 * @example
 * ```ts
 * import { openSession } from "hostless/client"
 *
 * const session = await openSession()
 * session.onUpdate(() => console.log(session.details.cluster?.rooms))
 * await session.watch("main")
 * ```
 */
export const openSession = async (options: SessionOptions = {}): Promise<RoomSession> => {
  const opening = await Opening.open(options, await Opening.tabOfSite(options), systemClock)
  const { index, invitedRoom, nodes, seats, tab } = opening
  opening.useLink()
  const first = await nodes.first()
  if (first instanceof ClientError) throw first
  const room = new ConnectedRoom(options, opening)
  const { client, notices, seating, updates } = room
  const session: RoomSession = {
    ...Struct.pick(room, "join", "watch", "resume", "leave", "close", "setInput", "setReady", "addBot"),
    ...Struct.pick(
      room,
      "request",
      "lock",
      "remove",
      "recover",
      "restart",
      "playHere",
      "offerCode",
      "subscribe",
      "onError",
      "onHostChange",
      "onRollback"
    ),
    move: (move, arg) => room.sendMove(arg === undefined ? { move } : { move, arg }),
    invitedRoom,
    tab: tab && {
      storage: tab.node.storage,
      invite: tab.invite!,
      playerAt: (name) => tab.node.party.people.find(({ node }) => node === name)?.name ?? null,
      isOwn: (peerId) => ownId(tab.node.party) === peerId,
      seatsAt: (peerId) => {
        const person = tab.node.party.people.find(({ id }) => id === peerId)
        const view = client.play.shown?.view
        return person && view ? seatsOf(person, view) : []
      },
      get link() {
        return tab.node.link
      },
      get name() {
        return tab.node.visitor.name
      }
    },
    onUpdate: (listener) => updates.add(listener),
    use: (played) =>
      whenPrepared(
        played.game,
        () =>
          client.use(
            { ...played, game: equipped(played.game) } as Parameters<Client["use"]>[0],
            client.session.node?.tickRate ?? 60
          )
      ),
    useRules: (rules) => whenPrepared(rules, () => client.useRules(equipped(rules))),
    savedMatches: async () => {
      const [records, matches] = index === null || tab !== null ? [[], []] : [index.all, await savedIn(index)]
      return matches.flatMap((match) => {
        const seat = records.find(({ game, id }) => id === match.id && game === client.session.node?.game)?.seat
        return seat === undefined ? [] : { ...match, seat }
      })
    },
    get room() {
      return room.state && room
    },
    get details() {
      return detailsOf(room, tab?.node.party)
    },
    get recentRoom() {
      return seats.kept.find((kept) => client.cluster?.rooms.some((one) => one.room === kept.room))?.room ?? null
    },
    get savedSeat() {
      return seating.saved
    },
    get vacantSeats() {
      const view = client.play.shown?.view
      return view === undefined || !Object.values(view.seats).some(({ away }) => away) ? [] : offered(seats.kept, view)
    }
  }
  internals.set(session, room)
  notices.handedOver()
  const unsubscribe = room.subscribe(() => {
    unsubscribe()
    tab?.node.viewed()
  })
  room.start(first)
  return session
}
