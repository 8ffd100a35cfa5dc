/** Guests, saved data, ratings, parties and the queue, behind the public client. */
import { Schema } from "effect"
import { expect } from "vitest"
import { game } from "../../../src/entries/games.ts"
import { refuse, type RoomsFailure, type ServerHooks } from "../../../src/server/index.ts"
import type { PlayersClient } from "../../../src/services/backend/PlayersClient.ts"
import type { Play } from "../../mutation/Mutant.ts"
import { reasonOf } from "../cells.ts"
import { aliasStories } from "./aliasStories.ts"
import { Doubles, doublesWith } from "./game.ts"
import { queueStories } from "./queueStories.ts"
import { codeOf, type Page, type Stage, staged, teamOf } from "./stage.ts"

const four = ["Ada", "Bo", "Cy", "Di"]
const alone = { nodes: ["server"] }

const failing = doublesWith({
  onErase: () => {},
  settle: () => {
    throw new Error("a bug in settle")
  }
})

const Solo = game({
  name: "solo",
  State: Schema.Struct({}),
  Saved: Schema.Struct({ wins: Schema.Int }),
  savedDefaults: { wins: 0 },
  setup: () => ({}),
  moves: { win: (_state, ctx) => ctx.end({ winner: ctx.seat }) },
  settle: (saved) => void saved.wins++,
  mergeSaved: (saved, guest) => void (saved.wins += guest.wins),
  leaderboards: { wins: (saved) => saved.wins }
})

const Shop = game({
  name: "shop",
  State: Schema.Struct({}),
  Saved: Schema.Struct({ gold: Schema.Int, bag: Schema.Array(Schema.String) }),
  savedDefaults: { gold: 0, bag: [] },
  setup: () => ({}),
  moves: { look: () => {} }
})

/** Runs a story with the `players` that a hook gets. */
const withPlayers = (tell: (players: PlayersClient<typeof Shop>, stage: Stage) => Promise<void>): Promise<void> => {
  let given: PlayersClient<typeof Shop>
  const hooks: ServerHooks = {
    onAuth: ({ players, token }) => {
      given = players as never
      return { id: token! }
    }
  }
  return staged(Shop, async (stage) => {
    await stage.open("Ada", { room: "a", token: "ada" })
    await tell(given, stage)
  }, { ...alone, hooks })
}

const outcomeOf = (update: Promise<unknown>): Promise<string> =>
  update.then(
    () => "done",
    ({ message, reason }: RoomsFailure) => reason === "refused" ? `refused: ${message}` : reason
  )

export const stories = {
  "gives a key one outcome, and frees it only after a failure": () =>
    withPlayers(async (players, { query, running }) => {
      const pay = (key?: string, reason = "Too\0poor.") =>
        outcomeOf(players.update("ada", (saved) => saved.gold < 50 ? refuse(reason) : saved.gold -= 50, { key }))
      const earn = (key?: string) => outcomeOf(players.update("ada", (saved) => saved.gold += 100, { key }))
      const refusal = "refused: Too\ufffdpoor."
      expect([await pay("first"), await pay("silent", ""), await pay()]).toEqual([
        refusal,
        "refused: ",
        "refused: Too\0poor."
      ])
      await earn()
      expect([await pay("first"), await earn("first"), await pay("silent")], "applied").toEqual([
        refusal,
        refusal,
        "refused: "
      ])
      expect(await outcomeOf(players.update("ada", (saved) => saved.gold = 0.5, { key: "second" }))).toBe("failed")
      expect([await pay("second"), await pay("second")]).toEqual(["done", "done"])
      expect((await players.read("ada"))!.saved.gold).toBe(50)

      const reject = (key: string) => outcomeOf(players.update("ada", () => refuse("No."), { key }))
      const races = [await Promise.all([reject("a"), earn("a")]), await Promise.all([earn("b"), reject("b")])]
      expect(races.map(([one, other]) => one === other), "split").toEqual([true, true])

      await running.backend().erase("ada", { force: true })
      expect(query("SELECT 1 FROM hostless_refused")).toEqual([])
    }),

  "refuses an update that exceeds the size limit, also once there is space again": () =>
    withPlayers(async (players) => {
      const add = (key: string) =>
        outcomeOf(players.update("ada", (saved) => saved.bag.push("x".repeat(3_000)), { key }))
      expect(await add("first")).toBe("done")
      const refusal = await add("second")
      expect(refusal).toMatch(/^refused: The saved data has \d+ bytes, but the limit is 4096/)
      await players.update("ada", (saved) => void (saved.bag = []))
      expect([await add("second"), await add("third")], "applied").toEqual([refusal, "done"])
    }),

  "settles a rated match once although its host dies, and shows the new data to an unrated rematch": () =>
    staged(Doubles, async ({ board, match, player, playing, running, win, world }) => {
      const pages = await match(...four)
      const [ada] = pages as [Page]
      expect(pages.map(teamOf).sort()).toEqual([1, 1, 2, 2])
      expect([ada.rated, ada.search]).toEqual([true, null])
      const host = await running.host(ada.id)
      await ada.moves.win(teamOf(ada))
      running.kill(host)
      await world.sleep(3_000)
      const won = pages.map((page) => teamOf(page) === teamOf(ada))
      const first = await Promise.all(four.map((name) => player(name)))
      expect(first.map(({ rating, saved }) => [saved.wins, saved.games, rating > 1_000])).toEqual(
        won.map((is) => [+is, 1, is])
      )
      expect((await board("Ada", { board: "wins" })).entries.map(({ rank }) => rank)).toEqual([1, 1, 3, 3])

      for (const page of pages) page.setReady()
      await playing(pages)
      expect([ada.rated, ada.view![ada.seat!]], "stale").toEqual([false, 1])
      await win(ada)
      expect(await player("Ada")).toMatchObject({ rating: first[0]!.rating, saved: { wins: 2 }, isGuest: true })
    }),

  "keeps a party in one team, through a reload, a player who never arrives, and a second search": () =>
    staged(Doubles, async ({ open, playing, search, until, win, world }) => {
      const ada = await open("Ada", { party: true })
      const code = codeOf(ada)
      const bo = await open("Bo", { code })
      expect(await reasonOf(open("Third", { code }))).toBe("full")
      ada.setReady()
      const [cy, gone] = [await search("Cy"), await search("Gone")]
      await world.sleep(2_000)
      expect([ada.search, cy.search === null]).toEqual([null, false])

      const waitsIn = cy.id
      gone.subscribe(() => gone.seat === null && gone.close())
      bo.setReady()
      await until(() => cy.id !== waitsIn)
      const { sinceMs } = cy.search!
      const di = await search("Di")
      await world.sleep(5_000)
      expect(cy.search).toEqual({ sinceMs })
      await playing([ada, bo, cy, di])
      expect([teamOf(bo), teamOf(di)]).toEqual([teamOf(ada), teamOf(cy)])

      bo.close()
      const again = await open("Bo", { code })
      expect([again.id, again.seat]).toEqual([ada.id, bo.seat])
      await win(ada)
      for (const page of [cy, di]) page.leave()
      for (const page of [ada, again]) page.setReady()
      await playing([ada, again, await search("Eve"), await search("Fay")])
      expect([teamOf(again), ada.rated]).toEqual([teamOf(ada), true])
    }, alone),

  "fills up with bots, and rates neither that match nor one by invitation": () =>
    staged(doublesWith({ queue: { teams: 2, rated: true, botsAfterMs: 2_000 } }), async (stage) => {
      const { open, player, playing, search, win } = stage
      const ada = await search("Ada")
      await playing([ada])
      expect(ada.players.map(({ away, bot, team }) => [bot, away, team])).toEqual(
        [[false, false, 1], [true, false, 2], [true, false, 1], [true, false, 2]]
      )
      await win(ada)
      ada.leave()
      const friends = await Promise.all(four.map((name) => open(name, { room: "garden" })))
      for (const page of friends) page.setReady()
      await playing(friends)
      await win(friends[0]!)
      expect(await player("Ada")).toMatchObject({ rating: 1_000, saved: { wins: 2 } })
    }, alone),

  "makes a player who leaves lose while their team wins, and admits no stranger or bot": () =>
    staged(doublesWith({ lateJoin: true }), async ({ match, open, player, until, win }) => {
      const pages = await match(...four)
      const mate = pages.findLast((page) => teamOf(page) === teamOf(pages[0]!))!
      pages[0]!.leave()
      await until(() => mate.players.length === 3)
      expect(await reasonOf(open("Eve", { room: mate.id })), "stranger").toBe("locked")
      const errors: Array<string> = []
      mate.onError(({ message }) => errors.push(message))
      mate.addBot()
      await until(() => errors.length > 0)
      await win(mate)
      const [leaver, winner] = [await player("Ada"), await player(four[pages.indexOf(mate)]!)]
      expect([leaver.saved.wins, leaver.rating < 1_000, winner.saved.wins, winner.rating > 1_000]).toEqual([
        0,
        true,
        1,
        true
      ])
    }, alone),

  "keeps a result while settle fails, lets it follow a sign-in, and never recreates an erased account": () =>
    staged(failing, async ({ logs, player, playing, query, redeploy, running, search, win, world }) => {
      const pages = await Promise.all(four.map((name) => search(name, name === "Bo" ? { token: "bo" } : {})))
      await playing(pages)
      await win(pages[0]!)
      expect(logs.join()).toMatch(/a bug in settle.*hook="?settle/)
      pages[0]!.close()
      expect(await player("Ada", "ada")).toMatchObject({ isGuest: false, saved: { games: 0 } })
      pages[1]!.leave()
      await running.backend().erase("bo", { force: true })
      await redeploy(doublesWith({ onErase: () => {} }))
      await world.sleep(5_000)
      expect(await player("Ada's phone", "ada"), "lost").toMatchObject({ saved: { wins: 1, games: 1 } })
      expect(await player("Ada")).toMatchObject({ isGuest: true, saved: { games: 0 } })
      expect(query("SELECT 1 FROM hostless_players WHERE account = 'bo'")).toEqual([])
      expect(query("SELECT 1 FROM hostless_scores WHERE board = 'wins'")).toHaveLength(3)
    }, alone),

  "settles a game without a lobby, merges a guest into an account, and gives that account the guest's seat": () =>
    staged(Solo, async ({ board, open, player, world }) => {
      const [guest, own] = [await open("Ada", { room: "a" }), await open("Phone", { room: "b", token: "ada" })]
      await Promise.all([guest, own].map(({ moves }) => Reflect.apply(moves.win, null, [])))
      await world.sleep(1_000)
      guest.close()
      expect((await player("Ada", "ada")).saved).toEqual({ wins: 2 })
      expect((await player("Ada", "ada")).saved).toEqual({ wins: 2 })
      const later = await open("Tablet", { room: "a", token: "ada" })
      expect([later.seat, later.players.length]).toEqual([guest.seat, 1])
      expect(await board("Ada", { board: "wins", token: "ada" })).toEqual(
        { entries: [{ rank: 1, isExact: true, name: "Tablet", score: 2, isOwn: true }], next: null }
      )
    }, alone),

  "erases the rooms of a guest with the account that the guest has signed in to": () =>
    staged(Solo, async ({ open, player, query, running, world }) => {
      const pages = [await open("Ada", { room: "ada" }), await open("Bo", { room: "bo" })]
      for (const page of pages) page.close()
      await player("Ada", "ada")
      await world.sleep(1_000)
      const erased = await running.backend().erase("ada")
      expect(erased.rooms.map(({ id }) => id)).toEqual(["ada"])
      expect((await running.backend().erase("ada", { dryRun: true })).rooms).toEqual([])
      expect(await reasonOf(running.backend().read("ada"))).toBe("not-found")
      expect(await running.backend().read("bo")).toMatchObject({ id: "bo" })
      expect(query("SELECT 1 FROM hostless_players")).toHaveLength(1)
    }, alone),

  "pairs a party and two others on a server without accounts": () =>
    staged(Doubles, async ({ open, playing, search }) => {
      const ada = await open("Ada", { party: true })
      const bo = await open("Bo", { code: codeOf(ada) })
      for (const page of [ada, bo]) page.setReady()
      const pages = [ada, bo, await search("Cy"), await search("Di")]
      await playing(pages, 8_000)
      expect([teamOf(ada) === teamOf(bo), ada.rated]).toEqual([true, false])
    }, { ...alone, hooks: { onMatchEnd: () => {} } }),

  "erases a player without force after their party has moved on": () =>
    staged(Doubles, async ({ open, playing, query, running, search, win }) => {
      const ada = await open("Ada", { party: true, token: "ada" })
      const bo = await open("Bo", { code: codeOf(ada) })
      for (const page of [ada, bo]) page.setReady()
      await playing([ada, bo, await search("Cy"), await search("Di")])
      await win(ada)
      expect((await running.backend().erase("ada")).rooms.map(({ id }) => id)).toEqual([ada.id])
      expect(query("SELECT 1 FROM hostless_players WHERE account = 'ada'")).toEqual([])
    }, alone),

  "names the cause when settle returns new data, or when stored data no longer fits": () =>
    staged(doublesWith({ settle: (saved: object) => ({ ...saved, games: 1 }) }), async (stage) => {
      await stage.win((await stage.match(...four))[0]!)
      expect(stage.logs.join()).toMatch(/returned new data, which is ignored/)
      await stage.redeploy(Doubles)
      await stage.world.sleep(5_000)
      expect((await stage.player("Ada")).saved.games).toBe(1)
      await stage.redeploy(doublesWith({
        Saved: Schema.Struct({ wins: Schema.Int, coins: Schema.Int }),
        savedDefaults: { wins: 0, coins: 0 }
      }))
      await expect(stage.player("Ada")).rejects.toThrow(/cannot read your saved data/)
      expect(stage.logs.join()).toMatch(/sign-in failed.*savedMigrations/)
    }, alone),

  "sends no client another's saved data or id, stores no secret, and takes no id for a secret": () =>
    staged(Doubles, async ({ board, browserOf, open, player, playing, query, search, win }) => {
      await player("Ada")
      const id = query("SELECT account FROM hostless_players")[0]!["account"] as string
      query(`UPDATE hostless_players SET saved = '{"wins":0,"games":0,"secret":"swordfish"}'`)
      let received = ""
      const tap: NonNullable<Parameters<typeof open>[1]["tap"]> = (endpoint) => ({
        ...endpoint,
        open: (events) =>
          endpoint.open({
            ...events,
            message: (body) => {
              received += Buffer.from(body).toString("latin1")
              events.message(body)
            }
          })
      })
      const pages = await Promise.all(four.map((name) => search(name, { tap })))
      await playing(pages)
      await win(pages[0]!)
      const shown = received + JSON.stringify(await board("Bo", { board: "wins", limit: 2 }))
      expect(shown).toContain("Ada")
      expect(shown).not.toMatch(/swordfish|guest:/)
      expect((await player("Ada")).saved.secret).toBe("swordfish")

      expect((await player("Eve", id)).saved).toEqual({ wins: 0, games: 0, secret: "" })
      const secret = browserOf("Ada").storage.getItem("hostless:app:doubles:guest")!
      expect((await player("Script", `guest:${secret}`)).saved.secret).toBe("swordfish")
      expect(JSON.stringify(query("SELECT * FROM hostless_players"))).not.toContain(secret)
    }, alone),

  "limits the new guests of one address, and deletes only those who have never had a seat": () =>
    staged(Doubles, async ({ match, open, query, running, world }) => {
      const visit = (name: string) =>
        reasonOf(open(name, { address: "10.1.2.3", spectate: true }).then((page) => page.close()))
      expect([await visit("One"), await visit("Two"), await visit("Three"), await visit("One")]).toEqual([
        null,
        null,
        "busy",
        null
      ])
      for (const page of await match(...four)) page.close()
      await running.stop("server")
      await world.sleep(8 * 86_400_000)
      await running.start("server")
      await world.sleep(2_000)
      expect(query("SELECT 1 FROM hostless_players")).toHaveLength(4)
    }, { ...alone, hooks: { guests: { perHour: 2 } }, limitMs: 9 * 86_400_000 }),

  "counts a result once although it is delivered again": () => {
    let calls = 0
    const onMatchEnd = () => ++calls < 3 ? Promise.reject(new Error("not yet")) : undefined
    return staged(Doubles, async ({ match, player, win, world }) => {
      await win((await match(...four))[0]!)
      await world.sleep(3_000)
      expect([calls, (await player("Ada")).saved.games], "repeated").toEqual([3, 1])
    }, { ...alone, hooks: { guests: true, onMatchEnd } })
  }
}

const all = { ...stories, ...aliasStories, ...queueStories }

export type Scenario = keyof typeof all

export const play: Play<Scenario> = (title) => all[title]().then(() => null, ({ message }: Error) => message)
