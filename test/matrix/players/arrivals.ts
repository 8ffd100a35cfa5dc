/** A seeded run in which parties arrive and cancel, while runners and gateways crash. */
import assert from "node:assert/strict"
import { arrivalMs } from "../../../src/core/room/queue/Lineups.ts"
import { doublesWith } from "./game.ts"
import { type Page, type Stage, staged, teamOf } from "./stage.ts"

const nodes = ["A", "B", "gateway 1", "gateway 2"]
const game = doublesWith({ queue: { teams: 2, rated: true, gap: 100, gapPerSecond: 25 } })

/** The documented time from a possible match to its pairing, and what a crash or a player who does not arrive adds. */
const pairedWithinMs = 2_000
const delayMs = arrivalMs + pairedWithinMs

interface Party {
  readonly names: ReadonlyArray<string>
  readonly rating: number
  pages: ReadonlyArray<Page>
  state: "arriving" | "searching" | "cancelled" | "matched"
  sinceMs: number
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

const enter = async ({ open, query }: Stage, party: Party): Promise<void> => {
  const [first, second] = party.names as [string, string?]
  const leader = await open(first, {
    token: first,
    roomList: false,
    ...second ? { party: true } : { quickMatch: true }
  })
  let code = ""
  if (second) leader.offerCode((offer) => code = offer.code!)
  party.pages = [leader, ...second ? [await open(second, { token: second, roomList: false, code })] : []]
  assert.equal(query(`SELECT mu FROM hostless_players WHERE account = '${first}'`)[0]!["mu"], party.rating / 40)
}

export interface Figures {
  players: number
  matches: number
  cancelled: number
  crashes: number
  /** The longest time for which a party had a legal match, without and with a crash or a cancellation meanwhile. */
  calmMs: number
  disturbedMs: number
}

export const arrivals = async (seed: number, count: number): Promise<Figures> => {
  const figures: Figures = { players: 0, matches: 0, cancelled: 0, crashes: 0, calmMs: 0, disturbedMs: 0 }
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

    const arrive = async (): Promise<void> => {
      const names = Array.from({ length: below(3) === 0 ? 2 : 1 }, () => `P${++figures.players}`)
      const party: Party = { names, rating: 600 + 40 * below(21), pages: [], state: "arriving", sinceMs: 0 }
      parties.push(party)
      for (const name of names) {
        await player(name, name)
        query(`UPDATE hostless_players SET mu = ${party.rating / 40}, sigma = 5 WHERE account = '${name}'`)
      }
      await enter(stage, party)
      for (const page of party.pages) {
        page.onError((error) => errors.push(error))
        page.setReady()
      }
      Object.assign(party, { state: "searching", sinceMs: world.nowMs })
    }

    const look = (): void => {
      for (const party of parties.filter(({ state }) => state === "searching")) {
        if (!party.pages.every(({ match }) => match?.stage === "countdown" || match?.stage === "playing")) continue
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
        assert.ok(
          waitedMs <= pairedWithinMs + delays * delayMs,
          `${party.names} has had a legal match for ${waitedMs} ms`
        )
        const figure = delays === 0 ? "calmMs" : "disturbedMs"
        figures[figure] = Math.max(figures[figure], Math.round(waitedMs))
      }
    }

    const cancel = (): void => {
      const searching = parties.filter(({ pages, state }) =>
        state === "searching" && pages.every(({ search }) => search !== null)
      )
      const party = searching[below(searching.length || 1)]
      if (party === undefined) return
      party.state = "cancelled"
      figures.cancelled++
      disturbances.push(world.nowMs)
      const how = below(2) === 0 ? "leave" : "close"
      for (const page of party.pages) page[how]()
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
      if (Math.floor(step / 100) % 2 === 1) continue
      if (below(10) === 0) cancel()
      if (step % 25 === 12) crash()
    }
    await pass(45_000)
    const left = parties.filter(({ state }) => state === "searching" || state === "arriving")
    assert.deepEqual(withLegalMatch(left, world.nowMs).map(({ names }) => names), [], "still waiting")
    figures.matches = matches.size
  }, { seed, nodes, limitMs: 3_600_000 })
  return figures
}
