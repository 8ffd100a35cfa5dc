/** Parties, cancelling, the limits on rated matches and on rooms, and what the queue leaves behind. */
import { Schema } from "effect"
import { expect } from "vitest"
import { game } from "../../../src/entries/games.ts"
import { reasonOf } from "../cells.ts"
import { story } from "../ways.ts"
import { Doubles } from "./game.ts"
import { Link } from "./link.ts"
import { codeOf, type Page, type Stage, staged, teamOf } from "./stage.ts"

const alone = { nodes: ["server"] }

/** Everybody plays for themselves, and wins with one move. */
const soloWith = (changes: object): typeof Doubles =>
  game({
    name: "duel",
    tickRate: 4,
    players: { min: 2, max: 2 },
    queue: { rated: true, gap: 1_000 },
    State: Schema.Struct({}),
    setup: () => ({}),
    moves: { win: (_state, ctx) => ctx.end({ winner: ctx.seat }) },
    ...changes
  }) as never

const Duel = soloWith({})

const win = async ({ world }: Stage, page: Page): Promise<void> => {
  await Reflect.apply(page.moves.win, null, [])
  await world.sleep(500)
}

const readyIn = ({ players }: Page): ReadonlyArray<string> => players.flatMap(({ name, ready }) => ready ? name : [])

const ratingsOf = ({ player }: Stage, ...names: ReadonlyArray<string>): Promise<ReadonlyArray<number>> =>
  Promise.all(names.map(async (name) => (await player(name)).rating))

/** Ada and Bo are searching as a party. */
const searchingParty = async ({ open, until, world }: Stage) => {
  const links = { ada: new Link(world), bo: new Link(world) }
  const ada = await open("Ada", { party: true, tap: links.ada.tap })
  const code = codeOf(ada)
  const bo = await open("Bo", { code, tap: links.bo.tap })
  for (const page of [ada, bo]) page.setReady()
  await until(() => ada.search !== null && bo.search !== null)
  return { ada, bo, code, links }
}

/** Ada's page is behind, and still shows a search while Bo's has the countdown. */
const atTheLastMoment = async (stage: Stage, upMs = 150, other = new Link(stage.world)) => {
  const link = Object.assign(new Link(stage.world), { downMs: 300 })
  const ada = await stage.search("Ada", { tap: link.tap })
  await stage.until(() => ada.search !== null)
  const bo = await stage.search("Bo", { tap: other.tap })
  await new Promise<void>((resolve) => bo.subscribe(() => bo.match?.stage === "countdown" && resolve()))
  expect(ada.search).not.toBe(null)
  link.upMs = upMs
  return { ada, bo }
}

export const queueStories = {
  "clears Ready when a friend joins or leaves, and not for a short absence": () =>
    staged(Doubles, async ({ open, until, world }) => {
      const ada = await open("Ada", { party: true })
      ada.setReady()
      await until(() => ada.search !== null)
      const link = new Link(world)
      const bo = await open("Bo", { code: codeOf(ada), tap: link.tap })
      bo.setReady()
      await world.sleep(2_000)
      expect([readyIn(ada), ada.search], "still ready").toEqual([["Bo"], null])
      ada.setReady()
      await until(() => ada.search !== null)
      link.off()
      await until(() => ada.search === null)
      await world.sleep(2_000)
      link.on()
      await until(() => ada.search !== null)
      bo.leave()
      await world.sleep(2_000)
      expect([readyIn(ada), ada.search]).toEqual([[], null])
    }, alone),

  "clears the Ready of a leader whose page has not heard of the friend yet": () =>
    staged(Doubles, async ({ open, until, world }) => {
      const link = new Link(world)
      const ada = await open("Ada", { party: true, tap: link.tap })
      ada.setReady()
      await until(() => ada.search !== null)
      link.downMs = 1_500
      const bo = await open("Bo", { code: codeOf(ada) })
      await world.sleep(300)
      expect([ada.players.length, readyIn(bo)], "still ready").toEqual([1, []])
    }, alone),

  "keeps a Ready that was called before the page had heard of a friend's arrival": () =>
    staged(Doubles, async ({ open, until, world }) => {
      const ada = await open("Ada", { party: true, tap: Object.assign(new Link(world), { downMs: 200 }).tap })
      const bo = await open("Bo", { code: codeOf(ada) })
      expect(ada.players).toHaveLength(1)
      for (const page of [ada, bo]) page.setReady()
      await until(() => ada.search !== null && ada.players.length === 2, 2_000)
    }, alone),

  "keeps a leader out of a match while the friend is offline, and lets the friend find the party again": () =>
    staged(Doubles, async (stage) => {
      const { ada, bo, links } = await searchingParty(stage)
      links.bo.off()
      await stage.until(() => ada.search === null)
      const others = await Promise.all(["Cy", "Di", "Ed"].map((name) => stage.search(name)))
      await stage.world.sleep(40_000)
      links.bo.on()
      await stage.until(() => bo.connection.status === "connected" && ada.players.every(({ away }) => !away))
      await stage.world.sleep(2_000)
      expect([bo.id, ada.players.length, readyIn(ada)]).toEqual([ada.id, 2, []])
      for (const page of [ada, bo]) page.setReady()
      await stage.playing([ada, bo, others[0]!, others[1]!])
      expect(teamOf(ada)).toBe(teamOf(bo))
    }, alone),

  "lets a friend continue without the leader, but only after asking again": () =>
    staged(Doubles, async (stage) => {
      const { ada, bo } = await searchingParty(stage)
      ada.close()
      await stage.until(() => bo.search === null)
      const others = await Promise.all(["Cy", "Di", "Ed"].map((name) => stage.search(name)))
      await stage.until(() => readyIn(bo).length === 0, 12_000)
      await stage.world.sleep(2_000)
      expect([bo.search, bo.match!.stage]).toEqual([null, "lobby"])
      bo.setReady()
      await stage.playing([bo, ...others], 8_000)
    }, alone),

  "rates no party that plays against itself, and pairs it with no stranger who wants a rated match": () =>
    staged(soloWith({ players: { min: 2, max: 3 } }), async (stage) => {
      const cy = await stage.search("Cy")
      const { ada, bo } = await searchingParty(stage)
      expect([ada.rated, cy.rated]).toEqual([false, true])
      await stage.playing([ada, bo])
      expect([ada.rated, ada.players.length, cy.search === null], "mixed").toEqual([false, 2, false])
      await win(stage, ada)
      expect(await ratingsOf(stage, "Ada", "Bo")).toEqual([1_000, 1_000])
    }, alone),

  "rates only a few matches a day between the same two accounts, and shows that in the countdown": () =>
    staged(soloWith({ queue: { rated: true, gap: 1_000, ratedPerDay: 2 } }), async (stage) => {
      const play = async (...names: ReadonlyArray<string>): Promise<readonly [shown: boolean, counted: boolean]> => {
        const [before] = await ratingsOf(stage, "Ada")
        const pages = await Promise.all(names.map((name) => stage.search(name)))
        await stage.until(() => pages[0]!.match?.stage === "countdown")
        const { rated } = pages[0]!
        await stage.playing(pages)
        await win(stage, pages[0]!)
        for (const page of pages) page.leave()
        return [rated, (await ratingsOf(stage, "Ada"))[0] !== before]
      }
      const matches = [
        await play("Ada", "Bo"),
        await play("Bo", "Ada"),
        await play("Ada", "Bo"),
        await play("Ada", "Cy")
      ]
      expect(matches, "too often").toEqual([[true, true], [true, true], [false, false], [true, true]])
      await stage.running.stop("server")
      await stage.world.sleep(86_400_000)
      await stage.running.start("server")
      expect(await play("Ada", "Bo")).toEqual([true, true])
    }, { ...alone, limitMs: 2 * 86_400_000 }),

  "voids a match that a player has cancelled before seeing it, and keeps the other's place": async () => {
    for (const cancel of [(page: Page) => page.leave(), (page: Page) => page.setReady(false)]) {
      await staged(Duel, async (stage) => {
        const { ada, bo } = await atTheLastMoment(stage)
        cancel(ada)
        await stage.until(() => bo.search !== null, 2_000)
        expect(bo.result).toMatchObject({ voided: true, winners: [] })
        await stage.playing([bo, await stage.search("Cy")], 6_000)
        expect([ada.search === null || ada.connection.status === "closed", bo.rated]).toEqual([true, true])
        expect(await ratingsOf(stage, "Ada", "Bo")).toEqual([1_000, 1_000])
      }, alone)
    }
  },

  "lets a player continue to search who was offline while another cancelled their match": () =>
    staged(Duel, async (stage) => {
      const link = new Link(stage.world)
      const { ada, bo } = await atTheLastMoment(stage, 150, link)
      link.off()
      ada.leave()
      await stage.world.sleep(2_000)
      link.on()
      await stage.playing([bo, await stage.search("Cy")])
    }, alone),

  "makes a player forfeit who has seen the countdown, or claims too late not to have": async () => {
    await staged(Duel, async (stage) => {
      const pages = [await stage.search("Ada"), await stage.search("Bo")]
      await stage.until(() => pages[0]!.match?.stage === "countdown")
      pages[0]!.leave()
      await stage.world.sleep(1_000)
      expect((await ratingsOf(stage, "Ada"))[0]).toBeLessThan(1_000)
    }, alone)
    await staged(soloWith({ pauseWhenAway: false }), async (stage) => {
      const { ada } = await atTheLastMoment(stage, 2_700)
      ada.leave()
      await stage.world.sleep(5_000)
      expect((await ratingsOf(stage, "Ada"))[0], "believed").toBeLessThan(1_000)
    }, alone)
  },

  "pairs everybody although their waiting rooms have used up the limit, and deletes those rooms": () =>
    staged(Duel, async ({ open, running, until, world }) => {
      const pages: Array<Page> = []
      for (let number = 0; number < 6; number++) pages.push(await open(`P${number}`, { quickMatch: true }))
      expect(await reasonOf(open("Late", { quickMatch: true }))).toBe("too-many-rooms")
      const waitedIn = pages.map(({ id }) => id)
      for (const page of pages) page.setReady()
      await until(() => pages.every(({ match }) => match?.stage === "playing"), 6_000)
      await world.sleep(2_000)
      const { rooms } = await running.backend().list({})
      expect(rooms.map(({ id }) => id).sort(), "left behind").toEqual(
        ["main", ...new Set(pages.map(({ id }) => id))].sort()
      )
      expect(await reasonOf(running.backend().read(waitedIn[0]!))).toBe("not-found")
      await open("Late", { quickMatch: true })
    }, { ...alone, roomsMax: 7 }),

  "pairs a party beyond the limit among peers too, and ends the waiting rooms": () =>
    story("LAN", Duel, null, async (running, world) => {
      const open = (name: string, options: object) =>
        running.visit(name, { room: undefined, ...options }) as Promise<Page>
      const ada = await open("Ada", { party: true })
      const bo = await open("Bo", { code: codeOf(ada) })
      const pages = [ada, bo, await open("Cy", { quickMatch: true }), await open("Di", { quickMatch: true })]
      await world.sleep(2_000)
      expect(await reasonOf(open("Late", { quickMatch: true }))).toBe("too-many-rooms")
      for (const page of pages) page.setReady()
      expect(await world.until(() => pages.every(({ match }) => match?.stage === "playing"), 8_000)).toBe(true)
      expect([bo.id, pages[2]!.id === ada.id]).toEqual([ada.id, false])
      await world.sleep(2_000)
      await open("Late", { quickMatch: true })
    }, { release: { roomsMax: 4 } }),

  "pairs a recent player after the clock has been set back": () =>
    staged(Duel, async (stage) => {
      const pages = await stage.match("Ada", "Bo")
      await win(stage, pages[0]!)
      for (const page of pages) page.leave()
      const cy = await stage.search("Cy")
      await stage.world.sleep(2_000)
      stage.world.aheadMs.set("server", -3_600_000)
      await stage.playing([cy, await stage.search("Ada")], 16_000)
    }, alone),

  "does not lead a player back into a match that has ended since they closed it": async () => {
    for (const wanted of [{ party: true }, { quickMatch: true }]) {
      await staged(Duel, async (stage) => {
        const ada = await stage.open("Ada", wanted)
        ada.setReady()
        const bo = await stage.search("Bo")
        await stage.playing([ada, bo])
        await win(stage, bo)
        ada.close()
        const again = await stage.open("Ada", wanted)
        expect([again.id === bo.id, again.seat, again.match!.stage]).toEqual([false, 1, "lobby"])
      }, alone)
    }
  },

  "opens a new party for a leader who has closed the finished match of the last one": () =>
    staged(Doubles, async (stage) => {
      const { ada, bo } = await searchingParty(stage)
      await stage.playing([ada, bo, await stage.search("Cy"), await stage.search("Di")])
      await stage.win(ada)
      ada.close()
      const again = await stage.open("Ada", { party: true })
      expect([again.players.length, again.match!.stage, codeOf(again).length > 0]).toEqual([1, "lobby", true])
    }, alone),

  "does not lead a player back into a suspended match that they have left": () => {
    const setup = ({ players }: { players: ReadonlyArray<{ name: string }> }) => {
      if (players.some(({ name }) => name === "Bo")) throw new Error("a bug in setup")
      return {}
    }
    return staged(soloWith({ setup }), async (stage) => {
      const [ada] = [await stage.search("Ada"), await stage.search("Bo")]
      await stage.until(() => ada.connection.status === "suspended")
      ada.leave()
      await stage.world.sleep(11_000)
      await stage.playing([await stage.search("Ada"), await stage.search("Cy")])
    }, alone)
  },

  "loses no room's slot to a burst of searchers": () =>
    staged(Duel, async ({ open, running, world }) => {
      const arrivals = Array.from({ length: 12 }, (_, at) => open(`P${at}`, { quickMatch: true }))
      const pages = (await Promise.allSettled(arrivals)).flatMap((one) => one.status === "fulfilled" ? one.value : [])
      await world.sleep(1_000)
      const { rooms } = await running.backend().list({})
      expect([pages.length, rooms.length]).toEqual([3, 4])
    }, { ...alone, roomsMax: 4 }),

  "survives the deletion of a waiting room whose player was offline, with or without a reload": () =>
    staged(Duel, async (stage) => {
      const links = [new Link(stage.world), new Link(stage.world)] as const
      const ada = await stage.search("Ada", { tap: links[0].tap })
      const waitedIn = ada.id
      await stage.until(() => ada.search !== null)
      await stage.open("Bo", { quickMatch: true, tap: links[1].tap })
      for (const link of links) link.off()
      await stage.world.sleep(15_000)
      expect(await reasonOf(stage.running.backend().read(waitedIn))).toBe("not-found")
      expect((await stage.open("Bo", { autoJoin: false })).id).toBe("main")
      links[0].on()
      await stage.playing([ada, await stage.search("Cy")])
    }, alone),

  "still shows the result after a reload": () =>
    staged(Duel, async (stage) => {
      const link = new Link(stage.world)
      const pages = [await stage.search("Ada", { tap: link.tap }), await stage.search("Bo")]
      await stage.playing(pages)
      await win(stage, pages[1]!)
      link.off()
      const again = await stage.open("Ada", { quickMatch: true })
      expect([again.id, again.result?.winner]).toEqual([pages[1]!.id, pages[1]!.seat])
    }, alone)
}
