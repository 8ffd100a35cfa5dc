/** The stories that the ledger audits. Each runs unchanged in every mode that has the features it needs. */
import assert from "node:assert/strict"
import type { Play } from "../mutation/Mutant.ts"
import { rulesFor } from "./ledger/game.ts"
import { entriesOf } from "./ledger/History.ts"
import { allWays, type Mode, modes, type Way } from "./modes.ts"
import { audited, type Options, type Story } from "./ways.ts"

interface Listed extends Options {
  readonly tell: Story
  /** Only for features that a mode lacks by design. Never use it to avoid a failure. */
  readonly needs?: (mode: Mode) => boolean
}

const hasStorage = ({ storage }: Mode): boolean => storage !== "none"
const hasOthers = ({ isAlone }: Mode): boolean => !isAlone

const table = {
  "the host is killed and restarted": {
    tell: async ({ ledger, mode, running }) => {
      await ledger.play()
      await ledger.during(async () => {
        const host = await running.killHost()
        if (hasOthers(mode)) await ledger.play()
        await running.restart(host)
        await running.settle()
      })
    }
  },

  "a page reloads, and the host is stopped and later wiped, with two rooms in play": {
    needs: hasOthers,
    tell: async ({ ledger, running }) => {
      await running.join("Di", { room: "den" })
      await running.settle()
      await ledger.during(async () => {
        await running.join("Bo")
        await running.restart(await running.host())
        await running.settle()
        const host = await running.host()
        running.wipe(host)
        await running.start(host)
      })
    }
  },

  "the host is cut off, and the network heals": {
    needs: hasOthers,
    tell: async ({ ledger, mode, running, world }) => {
      const bothPlay = !mode.hasMajority && mode.engine !== "tabs"
      await ledger.play()
      await ledger.during(async () => {
        running.cut(await running.host())
        await (bothPlay ? ledger.play() : world.sleep(4_000))
        // The first moves were also sent to the old host, and may still reach it.
        if (bothPlay) await ledger.play()
        running.heal()
        await running.settle()
      })
      await ledger.play()
      assert.equal(entriesOf(ledger.history, "vanished").length > 0, bothPlay, "story: one side loses")
    }
  },

  "all nodes are killed at once, and later lose power": {
    tell: async ({ ledger, running }) => {
      const { nodes } = running
      await ledger.play()
      await ledger.during(async () => {
        running.kill(...nodes)
        await running.start(...nodes)
        await running.settle()
      })
      await ledger.play()
      running.cutPower(...nodes)
      await running.start(...nodes)
    }
  },

  "a new version is deployed to one node after another": {
    tell: async ({ ledger, mode, running }) => {
      await ledger.during(() => running.redeploy({ game: rulesFor(mode, { version: 2 }) }))
      await running.settle()
      await ledger.play()
      assert.equal(ledger.view("Ada").version, 2)
    }
  },

  "bursts of legal and illegal moves meet a stall and a failover": {
    tell: async ({ ledger, mode, running, world }) => {
      await running.join("Sam", { spectate: true })
      await running.settle()
      const host = await running.host()
      const senders = ledger.present.filter((player) => player !== host)
      const expected = Array.from({ length: 40 }, (_, at) => at % 3 === 0 ? null : "refused")
      const burst = (player: string) =>
        Promise.all(expected.map((result) => ledger.move(player, { isIllegal: result !== null })))
      const early = senders.map(burst)
      // The first moves reach the host, but their results do not return, so the next host gets them again.
      await world.sleep(1.5)
      running.cut(...senders)
      await world.sleep(250)
      running.kill(host)
      // Otherwise a node would answer from what it has kept of the old reign. Tabs need the senders for an election.
      if (mode.engine !== "tabs") await world.sleep(1_000)
      running.heal()
      if (!hasOthers(mode)) await running.start(host)
      for (const results of await Promise.all([...early, ...senders.map(burst)])) assert.deepEqual(results, expected)
    }
  },

  "a sleeping room and its deadline survive a crash of all nodes": {
    needs: (mode) => hasStorage(mode) && mode.ordering !== "committed",
    rules: { lifetime: { roomMs: 30 * 86_400_000 } },
    tell: async ({ ledger, mode, running, world }) => {
      await ledger.move("Ada", { deadlineMs: 60_000 })
      const { nodes, players } = running
      const seats = () => Promise.all(players.map(async (player) => (await running.roomOf(player)).seat))
      const before = await seats()
      running.close(...players)
      while (await running.isAwake()) await world.sleep(1_000)
      running.kill(...running.nodes)
      await world.sleep(60_000)
      await running.start(...nodes)
      await running.settle()
      for (const player of players) await running.join(player)
      // Runners record the outage, and tabs closed during play, so the timer still has its time.
      if (mode.engine !== "nodes") await world.sleep(60_000)
      await ledger.play()
      assert.deepEqual([ledger.view("Ada").deadlines, await seats()], [["deadline of Ada-1"], before])
    }
  }
} satisfies Record<string, Listed>

export type Title = keyof typeof table

export const stories: Readonly<Record<Title, Listed>> = table

export const titles = Object.keys(table) as ReadonlyArray<Title>

export const waysOf = (title: Title): ReadonlyArray<Way> =>
  allWays.filter((way) => stories[title].needs?.(modes[way]) !== false)

export interface Scenario {
  readonly way: Way
  readonly title: Title
}

export const run = ({ title, way }: Scenario, options?: Options): Promise<void> =>
  audited(way, stories[title].tell, { ...stories[title], ...options })

export const play: Play<Scenario> = (scenario, variation, trace) =>
  run(scenario, { seed: variation + 1, trace }).then(() => null, ({ message }: Error) => message)
