/** A seeded run in which parties arrive, reload, go offline and cancel, while runners and gateways crash. */
import assert from "node:assert/strict"
import { isOn } from "../../../src/core/room/Match.ts"
import { arrivalMs } from "../../../src/core/room/queue/Lineups.ts"
import { doublesWith } from "./game.ts"
import { Link } from "./link.ts"
import { codeOf, type Page, type Stage, staged, teamOf } from "./stage.ts"

const nodes = ["A", "B", "gateway 1", "gateway 2"]
const game = doublesWith({ queue: { teams: 2, rated: true, gap: 100, gapPerSecond: 25 } })

/** The documented time from a possible match to its pairing, and what a crash or a player who does not arrive adds. */
const pairedWithinMs = 2_000
const delayMs = arrivalMs + pairedWithinMs

interface Party {
  readonly names: ReadonlyArray<string>
  readonly rating: number
  pages: ReadonlyArray<Page>
  /** Each page's network. */
  links: ReadonlyArray<Link>
  code: string
  state: "arriving" | "searching" | "interrupted" | "cancelled" | "matched"
  sinceMs: number
  /** Whether a member has been offline since the others saw the party's match begin. */
  wasAway: boolean
}

/** The parties that can make a match of two against two with those whom they accept. It knows nothing of the matchmaker. */
const withLegalMatch = (parties: ReadonlyArray<Party>, nowMs: number): ReadonlyArray<Party> =>
  parties.filter((own) => {
    const gap = 100 + 25 * (nowMs - own.sinceMs) / 1_000
    const others = parties.filter((one) => one !== own && Math.abs(one.rating - own.rating) <= gap)
    const [solos, pairs] = [1, 2].map((size) => others.filter(({ names }) => names.length === size).length) as [
      number,
      number
    ]
    return own.names.length === 2 ? pairs >= 1 || solos >= 2 : solos >= 3 || (solos >= 1 && pairs >= 1)
  })

/** Opens the page of a member, for the first time or again. */
const openPage = async ({ open, world }: Stage, party: Party, at: number): Promise<void> => {
  const name = party.names[at]!
  // Every third page is far away, and so sees the countdown late.
  const link = Object.assign(new Link(world), Number(name.slice(1)) % 3 === 0 && { downMs: 60, upMs: 60 })
  const wanted = at > 0 ? { code: party.code } : party.names.length > 1 ? { party: true } : { quickMatch: true }
  const page = await open(name, { token: name, roomList: false, tap: link.tap, ...wanted })
  if (wanted.party && party.code === "") party.code = codeOf(page)
  party.pages = party.pages.toSpliced(at, 1, page)
  party.links = party.links.toSpliced(at, 1, link)
}

const isInPlay = ({ match }: Page): boolean => match?.stage === "playing" || match?.stage === "frozen"

export interface Figures {
  players: number
  matches: number
  cancelled: number
  /** The cancellations that came after the player's vote. */
  lastMoment: number
  reloads: number
  absences: number
  crashes: number
  /** The longest time for which a party had a legal match, without and with a crash or a cancellation meanwhile. */
  calmMs: number
  disturbedMs: number
}

export const arrivals = async (seed: number, count: number): Promise<Figures> => {
  const figures: Figures = {
    players: 0,
    matches: 0,
    cancelled: 0,
    lastMoment: 0,
    reloads: 0,
    absences: 0,
    crashes: 0,
    calmMs: 0,
    disturbedMs: 0
  }
  await staged(game, async (stage) => {
    const { player, query, running, world } = stage
    const chance = world.chance.stream("arrivals")
    const below = (limit: number): number => chance.uint32() % limit
    const parties: Array<Party> = []
    const matches = new Map<string, Set<string>>()
    const seatedIn = new Map<string, string>()
    const legalSince = new Map<Party, number>()
    const disturbances: Array<number> = []
    const errors: Array<unknown> = []
    let isCalm = false

    const arrive = async (): Promise<void> => {
      const names = Array.from({ length: below(3) === 0 ? 2 : 1 }, () => `P${++figures.players}`)
      const party: Party = {
        names,
        rating: 600 + 40 * below(21),
        pages: [],
        links: [],
        code: "",
        state: "arriving",
        sinceMs: 0,
        wasAway: false
      }
      parties.push(party)
      for (const name of names) {
        await player(name, name)
        query(`UPDATE hostless_players SET mu = ${party.rating / 40}, sigma = 5 WHERE account = '${name}'`)
      }
      for (const at of names.keys()) await openPage(stage, party, at)
      for (const page of party.pages) search(page)
      Object.assign(party, { state: "searching", sinceMs: world.nowMs })
      if (isCalm || below(20) > 0) return
      const [page] = party.pages as [Page]
      page.subscribe(() => {
        if (party.state !== "searching" || page.match?.stage !== "starting") return
        figures.lastMoment++
        cancel(party)
      })
    }

    const search = (page: Page): void => {
      page.onError((error) => errors.push(error))
      page.setReady()
    }

    const noteAbsences = (): void => {
      for (const party of parties.filter(({ names }) => seatedIn.has(names[0]!))) {
        party.wasAway ||= party.state === "interrupted" ||
          party.pages.some(({ connection }) => connection.status !== "connected")
      }
    }

    const look = (): void => {
      for (const party of parties.filter(({ state }) => state === "searching")) {
        // A match does not wait for an absent player, and may be over by their return.
        const playedIn = seatedIn.get(party.names[0]!)
        if (playedIn !== undefined && party.pages.some(({ id, match }) => id !== playedIn || match?.stage === "over")) {
          assert.ok(party.wasAway, `${party.names} was online, and has missed its match`)
          assert.ok(party.names.every((name) => seatedIn.get(name) === playedIn), "a split party")
          party.state = "matched"
          for (const page of party.pages) page.leave()
          continue
        }
        if (!party.pages.every(isInPlay)) continue
        const [first] = party.pages as [Page]
        assert.ok(party.pages.every((page) => page.id === first.id && teamOf(page) === teamOf(first)), "a split party")
        const names = first.players.map(({ name }) => name)
        assert.ok(party.names.every((name) => names.includes(name)) && new Set(names).size === 4, "a wrong lineup")
        for (const name of names) {
          assert.equal(seatedIn.get(name) ?? first.id, first.id, `${name} is seated twice`)
          seatedIn.set(name, first.id)
        }
        matches.set(first.id, new Set(names))
        party.state = "matched"
        world.after(1_000, () => party.pages.forEach((page) => page.leave()))
      }
      noteAbsences()
      const waiting = parties.filter(({ pages, state }) =>
        state === "searching" && pages.every(({ players }) => players.length <= pages.length)
      )
      const legal = withLegalMatch(waiting, world.nowMs)
      for (const party of legalSince.keys()) if (!legal.includes(party)) legalSince.delete(party)
      for (const party of legal) {
        if (!legalSince.has(party)) legalSince.set(party, world.nowMs)
        const sinceMs = legalSince.get(party)!
        const delays = disturbances.filter((atMs) => atMs > sinceMs - delayMs).length
        const waitedMs = world.nowMs - sinceMs
        if (waitedMs > pairedWithinMs + delays * delayMs) {
          const all = waiting.map(({ names, pages, rating, sinceMs: fromMs }) =>
            `${names} at ${rating} since ${fromMs} in ${
              pages.map(({ id, match, search }) => search ? id : `${id}, ${match?.stage}`)
            }`
          )
          assert.fail(
            `${party.names} has had a legal match for ${waitedMs} ms at ${world.nowMs}, among:\n${all.join("\n")}`
          )
        }
        const figure = delays === 0 ? "calmMs" : "disturbedMs"
        figures[figure] = Math.max(figures[figure], Math.round(waitedMs))
      }
    }

    const anySearching = (): Party | undefined => {
      const searching = parties.filter(({ pages, state }) =>
        state === "searching" && pages.every(({ search }) => search !== null)
      )
      return searching[below(searching.length || 1)]
    }

    const cancel = (party: Party | undefined): void => {
      if (party === undefined) return
      party.state = "cancelled"
      figures.cancelled++
      disturbances.push(world.nowMs)
      const { pages } = party
      if (below(2) === 0) pages[0]!.setReady(false)
      else pages[0]!.leave()
      world.after(5_000, () => pages.forEach((page) => page.leave()))
    }

    /** One member reloads the page, or is offline for up to 4 s. */
    const interrupt = async (party: Party | undefined): Promise<void> => {
      if (party === undefined) return
      party.state = "interrupted"
      disturbances.push(world.nowMs)
      const at = below(party.pages.length)
      const [link, page] = [party.links[at]!, party.pages[at]!]
      link.off()
      if (below(2) === 0) {
        figures.reloads++
        await world.sleep(below(1_000))
        // The old page writes to the same storage until it is gone.
        page.close()
        await openPage(stage, party, at)
        if (!isOn(party.pages[at]!.match!) && !seatedIn.has(party.names[at]!)) search(party.pages[at]!)
      } else {
        figures.absences++
        await world.sleep(below(4_000))
        link.on()
        await stage.until(() => page.connection.status === "connected")
      }
      disturbances.push(world.nowMs)
      party.state = "searching"
    }

    const crash = (): void => {
      const node = nodes[below(nodes.length)]!
      if (running.nodes.length < nodes.length) return
      figures.crashes++
      disturbances.push(world.nowMs)
      running.kill(node)
      world.after(2_000, () => void running.start(node))
    }

    const pass = async (ms: number): Promise<void> => {
      for (const endMs = world.nowMs + ms; world.nowMs < endMs; await world.sleep(100)) look()
      assert.deepEqual(errors, [])
    }

    for (let step = 1; step <= count; step++) {
      arrive().catch((error: unknown) => errors.push(error))
      await pass(below(500))
      // Every other hundred is calm, so that the shorter bound is tested too.
      isCalm = Math.floor(step / 100) % 2 === 1
      if (isCalm) continue
      if (below(10) === 0) cancel(anySearching())
      if (below(5) === 0) interrupt(anySearching()).catch((error: unknown) => errors.push(error))
      if (step % 25 === 12) crash()
    }
    await pass(45_000)
    const left = parties.filter(({ state }) => state !== "matched" && state !== "cancelled")
    const blocked = left.filter(({ pages }) => pages.length === 0 || pages.some(({ search }) => search === null))
    assert.deepEqual(blocked.map(({ names }) => names), [], "blocked")
    assert.deepEqual(withLegalMatch(left, world.nowMs).map(({ names }) => names), [], "still waiting")
    const muOf = (name: string): unknown => query(`SELECT mu FROM hostless_players WHERE account = '${name}'`)[0]!["mu"]
    const rerated = parties.filter(({ names, rating }) => names.some((name) => muOf(name) !== rating / 40))
    assert.deepEqual(rerated.filter(({ state }) => state !== "matched").map(({ names }) => names), [], "rated")
    assert.ok(rerated.length >= matches.size, "the matches have changed no ratings")
    figures.matches = matches.size
  }, { seed, nodes, limitMs: 3_600_000 })
  return figures
}
