/**
 * Bots that players add from the page. They run on this node, and give up their seats, newest first, when people join.
 * With a data directory they return after a restart.
 */
import { Effect, Fiber, Option, Stream } from "effect"
import * as BotProfiles from "../../core/BotProfiles.ts"
import { mainRoom, type PeerId, type RoomId } from "../../protocol/Ids.ts"
import type { BotLevel } from "../../protocol/Session.ts"
import type { RoomView } from "../../protocol/View.ts"
import { ClusterConfig } from "../../services/ClusterConfig.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { GameClient } from "../../services/GameClient.ts"
import { NodeIdentity } from "../../services/NodeIdentity.ts"
import { runner } from "../../services/Organs.ts"
import * as BotsPlaying from "../clients/BotsPlaying.ts"
import { PageStore, type SavedBot } from "./PageStore.ts"

/** The maximum number of such bots on one node. */
const botsMax = 8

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
const isExpected = (bot: SavedBot, view: RoomView, self: PeerId): boolean =>
  peopleIn(view) > 0 &&
  Object.values(view.seats).some(({ node, profile }) =>
    node === self && (profile.bot !== true || profile.name === bot.profile.name)
  )

export const make = Effect.gen(function*() {
  const client = yield* GameClient
  const { name: game } = yield* CurrentGame
  const { peerId } = yield* NodeIdentity
  const { seatKeptAfterRestartMs } = yield* ClusterConfig
  const store = yield* PageStore
  const run = yield* runner<GameClient | CurrentGame>("added bots")
  const byRoom = new Map<RoomId, RoomBots>()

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

  /** Removes one bot for each person who joins, and all bots when the last person leaves. */
  const makeRoom = (inRoom: RoomBots, view: RoomView): Effect.Effect<unknown> => {
    const people = peopleIn(view)
    const gone = people === 0 ? inRoom.bots.length : Math.max(0, people - inRoom.people)
    inRoom.people = people
    return Fiber.interruptAll(inRoom.bots.splice(Math.max(0, inRoom.bots.length - gone)))
  }

  const followRoom = (room: RoomId, inRoom: RoomBots) =>
    client.watch(room).pipe(
      Stream.takeWhile(({ view }) => inRoom.bots.length > 0 && !view.ended),
      Stream.runForEach(({ view }) => makeRoom(inRoom, view)),
      Effect.ensuring(Effect.suspend(() => {
        byRoom.delete(room)
        return Fiber.interruptAll(inRoom.bots.splice(0))
      }))
    )

  const isFull = (): boolean => [...byRoom.values()].reduce((sum, { bots }) => sum + bots.length, 0) >= botsMax

  const start = (bot: SavedBot, view: RoomView): void => {
    const { room } = bot
    const fiber = run(Effect.ignore(BotsPlaying.play(bot)))
    const before = byRoom.get(room)
    const inRoom = before ?? { bots: [], people: peopleIn(view) }
    inRoom.bots.push(fiber)
    fiber.addObserver(() => {
      const at = inRoom.bots.indexOf(fiber)
      if (at !== -1) inRoom.bots.splice(at, 1)
      forget(bot)
    })
    if (before !== undefined) return
    byRoom.set(room, inRoom)
    run(followRoom(room, inRoom))
  }

  const resume = Effect.fnUntraced(function*(bot: SavedBot) {
    // The wait for the other nodes has no limit, so the timeout starts once there is a host.
    yield* Stream.runHead(client.watch(mainRoom))
    const shown = yield* client.watch(bot.room).pipe(
      Stream.filter(({ view }) => isExpected(bot, view, peerId)),
      Stream.runHead,
      Effect.timeoutOption(seatKeptAfterRestartMs),
      Effect.map(Option.flatten)
    )
    if (Option.isNone(shown) || isFull()) forget(bot)
    else start(bot, shown.value.view)
  })
  for (const bot of saved) if (bot.game === game) run(resume(bot))

  /** Adds a bot to the view's room, unless the limit has been reached. */
  const add = Effect.fnUntraced(function*(view: RoomView, level: BotLevel) {
    if (isFull()) return
    const token = yield* BotsPlaying.freshToken
    const profile = BotProfiles.choose(token, Object.values(view.seats).map((seat) => seat.profile))
    const bot: SavedBot = { game, room: view.room, token, profile, level }
    saved.add(bot)
    save()
    start(bot, view)
  })
  return { add }
})
