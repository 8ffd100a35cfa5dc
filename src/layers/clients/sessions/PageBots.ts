/**
 * Bots that players add from the page. They run on this node, and give up their seats, newest first, when people join.
 * With a data directory they return after a restart.
 */
import { Effect, Fiber, Option, Stream } from "effect"
import * as BotProfiles from "../../../core/host/BotProfiles.ts"
import type { Holder } from "../../../core/network/admission/Allowances.ts"
import { mainRoom, type PeerId, type RoomId, type SeatId, type SeatToken } from "../../../protocol/Ids.ts"
import type { BotLevel } from "../../../protocol/Session.ts"
import type { SavedBot } from "../../../protocol/Tunnel.ts"
import type { RoomView } from "../../../protocol/View.ts"
import { Capacity } from "../../../services/clients/Capacity.ts"
import { GameClient } from "../../../services/clients/GameClient.ts"
import { type Served, ServedClient, type ServedSeat } from "../../../services/clients/ServedClient.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import * as BotsPlaying from "../BotsPlaying.ts"
import type { AddressQuotas } from "./AddressQuotas.ts"
import { type ClientSession, encode } from "./ClientSession.ts"
import { PageStore } from "./PageStore.ts"

/** A node runs one such bot for this many clients of its capacity, and at least `botsLeast`. */
const clientsPerBot = 32
const botsLeast = 8

/** The player who is charged for a bot. Once that seat is gone, another player of the room is. */
interface Sponsor {
  holder: Holder
  readonly seat: SeatId
}

interface RoomBots {
  /** Oldest first. */
  readonly bots: Array<Fiber.RuntimeFiber<unknown, unknown>>
  people: number
}

/** Counts human players, including those who are briefly away, for example while their page reloads. */
const peopleIn = ({ seats }: RoomView): number =>
  Object.values(seats).filter(({ profile }) => profile.bot !== true).length

/**
 * Whether a saved bot should return to this room: it still has its seat, or a person who played on this node has. After
 * a graceful shutdown only the latter is true. Otherwise the match has moved on without this node.
 */
const isExpected = (hasSeat: boolean, view: RoomView, self: PeerId): boolean =>
  peopleIn(view) > 0 &&
  (hasSeat || Object.values(view.seats).some(({ node, profile }) => node === self && profile.bot !== true))

export const refuse = (session: ClientSession, reason: string): void =>
  session.send(encode({ _tag: "bot-refused", detail: `Cannot add a bot. ${reason}` }))

/** Calls `refused` if the bot never gets a seat. */
const play = (
  client: Served,
  bot: SavedBot,
  onSeat: (held: ServedSeat) => void,
  refused?: (detail: string) => void
) => {
  const take: Served["take"] = (room, player) => Effect.tap(client.take(room, player), onSeat)
  let wasSeated = false
  return Effect.catchAll(
    Effect.provideService(BotsPlaying.play({ ...bot, record: () => void (wasSeated = true) }), GameClient, {
      ...client,
      take
    }),
    (error) => Effect.sync(() => wasSeated || error._tag === "BotFailedError" || refused?.(error.message))
  )
}

export const make = Effect.fnUntraced(function*(quotas: AddressQuotas) {
  const gameClient = yield* ServedClient
  const { name: game } = yield* CurrentGame
  const { peerId } = yield* NodeIdentity
  const { seatKeptAfterRestartMs } = yield* ClusterConfig
  const store = yield* PageStore
  const run = yield* runner<CurrentGame>("added bots")
  const byRoom = new Map<RoomId, RoomBots>()
  const botsMax = Math.max(botsLeast, Math.floor((yield* Capacity).screens / clientsPerBot))
  const allowance = quotas.allowances.bots
  const sponsors = new WeakMap<object, Sponsor>()

  const seats = new WeakMap<SavedBot, ServedSeat>()
  const saved = new Set(store?.found.bots)
  // Bots that stop because the node does must stay in the file.
  let isStopping = false
  yield* Effect.addFinalizer(() => Effect.sync(() => isStopping = true))
  const save = (): void => {
    if (store !== null && !isStopping) run(store.save({ bots: [...saved] }))
  }
  const forget = (bot: SavedBot): void => {
    saved.delete(bot)
    save()
  }

  const passOn = (sponsor: Sponsor | undefined, { room, seats }: RoomView): void => {
    if (sponsor === undefined || sponsor.seat in seats) return
    const seated = quotas.holdersIn(room)
    const next = seated.includes(sponsor.holder) ? undefined : seated.find((one) => allowance.refusal(one) === null)
    if (next === undefined) return
    allowance.add(sponsor.holder, -1)
    sponsor.holder = next
    allowance.add(next, 1)
  }

  /** Removes one bot for each person who joins, and all bots when the last person leaves. */
  const makeRoom = (inRoom: RoomBots, view: RoomView): Effect.Effect<unknown> => {
    const people = peopleIn(view)
    const gone = people === 0 ? inRoom.bots.length : Math.max(0, people - inRoom.people)
    inRoom.people = people
    for (const bot of inRoom.bots) passOn(sponsors.get(bot), view)
    return Fiber.interruptAll(inRoom.bots.splice(Math.max(0, inRoom.bots.length - gone)))
  }

  const followRoom = (room: RoomId, inRoom: RoomBots) =>
    gameClient.watch(room).pipe(
      Stream.takeWhile(({ view }) => inRoom.bots.length > 0 && !view.ended),
      Stream.runForEach(({ view }) => makeRoom(inRoom, view)),
      Effect.ensuring(Effect.suspend(() => {
        byRoom.delete(room)
        return Fiber.interruptAll(inRoom.bots.splice(0))
      }))
    )

  const isFull = (): boolean => [...byRoom.values()].reduce((sum, { bots }) => sum + bots.length, 0) >= botsMax

  const start = (
    bot: SavedBot,
    view: RoomView,
    refused?: (detail: string) => void
  ): Fiber.RuntimeFiber<unknown, unknown> => {
    const { room } = bot
    const fiber = run(play(gameClient, bot, (held) => void seats.set(bot, held), refused))
    const before = byRoom.get(room)
    const inRoom = before ?? { bots: [], people: peopleIn(view) }
    inRoom.bots.push(fiber)
    fiber.addObserver(() => {
      const at = inRoom.bots.indexOf(fiber)
      if (at !== -1) inRoom.bots.splice(at, 1)
      forget(bot)
    })
    if (before !== undefined) return fiber
    byRoom.set(room, inRoom)
    run(followRoom(room, inRoom))
    return fiber
  }

  const resume = Effect.fnUntraced(function*(bot: SavedBot) {
    // The wait for the other nodes has no limit, so the timeout starts once there is a host.
    yield* Stream.runHead(gameClient.watch(mainRoom))
    const shown = yield* gameClient.watch(bot.room).pipe(
      Stream.filter(({ view }) => isExpected(gameClient.hasSeat(bot.room, bot.token), view, peerId)),
      Stream.runHead,
      Effect.timeoutOption(seatKeptAfterRestartMs),
      Effect.map(Option.flatten)
    )
    if (Option.isNone(shown) || isFull()) forget(bot)
    else start(bot, shown.value.view)
  })
  for (const bot of saved) if (bot.game === game) run(resume(bot))

  /** Adds a bot to a player's room, or reports why not. A request with the token of a known bot is a repetition. */
  const add = Effect.fnUntraced(function*(session: ClientSession, level: BotLevel, given?: SeatToken) {
    const token = given ?? (yield* BotsPlaying.freshToken)
    if ([...saved].some((bot) => bot.token === token)) return
    const { feed, seating, source: holder } = session
    const view = feed?.newest?.view
    if (seating === null || view === undefined || gameClient.isRemoved(view.room, seating.token as SeatToken)) {
      return refuse(session, "Only a player with a seat can add a bot.")
    }
    if (!quotas.allows("bots", holder, isFull())) {
      return refuse(session, `${isFull() ? "This server" : "Your account or address"} has reached its limit of bots.`)
    }
    const profile = BotProfiles.choose(token, Object.values(view.seats).map((seat) => seat.profile))
    const bot: SavedBot = { game, room: view.room, token, profile, level }
    saved.add(bot)
    save()
    const sponsor: Sponsor = { holder, seat: seating.seat }
    const fiber = start(bot, view, (detail) => refuse(session, detail))
    sponsors.set(fiber, sponsor)
    allowance.add(holder, 1)
    fiber.addObserver(() => allowance.add(sponsor.holder, -1))
  })
  return { add, moveOn: (withinMs: number): void => saved.forEach((bot) => seats.get(bot)?.moveOn(withinMs)) }
})
