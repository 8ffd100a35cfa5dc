/**
 * Bots that players add from the page. They run on this node, and give up their seats, newest first, when people join.
 */
import { Effect, Fiber, Stream } from "effect"
import * as BotProfiles from "../../core/BotProfiles.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { BotLevel } from "../../protocol/Session.ts"
import type { RoomView } from "../../protocol/View.ts"
import type { CurrentGame } from "../../services/CurrentGame.ts"
import { GameClient } from "../../services/GameClient.ts"
import { runner } from "../../services/Organs.ts"
import * as BotsPlaying from "../clients/BotsPlaying.ts"

/** The maximum number of such bots on one node. */
export const companionsMax = 8

interface Company {
  /** Oldest first. */
  readonly bots: Array<Fiber.RuntimeFiber<unknown, unknown>>
  people: number
}

/** Counts human players, including those who are briefly away, for example while their page reloads. */
const peopleIn = ({ seats }: RoomView): number =>
  Object.values(seats).filter(({ profile }) => profile.bot !== true).length

export const make = Effect.gen(function*() {
  const client = yield* GameClient
  const run = yield* runner<GameClient | CurrentGame>("added bots")
  const companies = new Map<RoomId, Company>()

  /** Removes one bot for each person who joins, and all bots when the last person leaves. */
  const makeRoom = (company: Company, view: RoomView): Effect.Effect<unknown> => {
    const people = peopleIn(view)
    const gone = people === 0 ? company.bots.length : Math.max(0, people - company.people)
    company.people = people
    return Fiber.interruptAll(company.bots.splice(Math.max(0, company.bots.length - gone)))
  }

  const lookAfter = (room: RoomId, company: Company) =>
    client.watch(room).pipe(
      Stream.takeWhile(({ view }) => company.bots.length > 0 && !view.ended),
      Stream.runForEach(({ view }) => makeRoom(company, view)),
      Effect.ensuring(Effect.suspend(() => {
        companies.delete(room)
        return Fiber.interruptAll(company.bots.splice(0))
      }))
    )

  /** Adds a bot to the view's room, unless the limit has been reached. */
  const add = Effect.fnUntraced(function*(view: RoomView, level: BotLevel) {
    const { room } = view
    const all = [...companies.values()].reduce((sum, { bots }) => sum + bots.length, 0)
    if (all >= companionsMax) return
    const token = yield* BotsPlaying.freshToken
    const profile = BotProfiles.choose(token, Object.values(view.seats).map((seat) => seat.profile))
    const bot = run(Effect.ignore(BotsPlaying.play({ room, profile, level, token })))
    const before = companies.get(room)
    const company = before ?? { bots: [], people: peopleIn(view) }
    company.bots.push(bot)
    bot.addObserver(() => {
      const at = company.bots.indexOf(bot)
      if (at !== -1) company.bots.splice(at, 1)
    })
    if (before !== undefined) return
    companies.set(room, company)
    run(lookAfter(room, company))
  })
  return { add }
})
