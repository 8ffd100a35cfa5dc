/** Stories in which play is undone, or only seems to be, while its player is away. */
import { Effect, Stream } from "effect"
import assert from "node:assert/strict"
import type { Room, StorageLike } from "../../src/browser/client/index.ts"
import { GameClient } from "../../src/services/clients/GameClient.ts"
import { Election } from "../../src/services/Election.ts"
import { WebStorage } from "../layers/tab/evenings/Browser.ts"
import { promise, type World } from "../layers/tab/evenings/World.ts"
import type { Play } from "../mutation/Mutant.ts"
import type { Definition } from "../setup/definition.ts"
import { isGateway, type JoinOptions, type Release } from "./harness/Driver.ts"
import type { Running } from "./harness/Running.ts"
import { rulesFor, type View } from "./ledger/game.ts"
import { modes, type Way, ways } from "./modes.ts"
import { story } from "./ways.ts"

const lifetime = { roomMs: 30 * 86_400_000 }

/** Ada plays at the node `home`, and her page is always killed, never closed. */
class Table {
  readonly isTabs: boolean
  readonly home: string
  private readonly stored = new WebStorage()
  private page = { isAlive: false }
  private room!: Room

  constructor(
    readonly way: Way,
    readonly running: Running,
    readonly world: World,
    readonly logs: ReadonlyArray<string>
  ) {
    this.isTabs = modes[way].engine === "tabs"
    this.home = { nodes: "A", runners: "gateway 1", tabs: "Ada" }[modes[way].engine]
  }

  async open(options: JoinOptions = {}): Promise<Room> {
    const page = this.page = { isAlive: true }
    const { getItem, setItem } = this.stored
    const storage: StorageLike = { getItem, setItem: (key, value) => void (page.isAlive && setItem(key, value)) }
    return this.room = await this.running.join("Ada", this.isTabs ? {} : { storage, through: this.home, ...options })
  }

  move(move: string): Promise<void> {
    return this.room.moves.play!({ move })
  }

  kill(): void {
    this.page.isAlive = false
    if (this.isTabs) this.running.kill("Ada")
    else this.running.close("Ada")
  }

  /** Ada returns, and finds these moves and this many notices. */
  async returns(moves: ReadonlyArray<string>, notices: number, options?: JoinOptions): Promise<void> {
    const room = await this.open(options)
    let count = 0
    room.onRollback(() => count++)
    if (notices === 0) assert.deepEqual((room.view as View).moves, moves, "stale: the first view lacks a move")
    await this.running.settle()
    await this.world.sleep(1_500)
    assert.deepEqual((room.view as View).moves, moves)
    assert.equal(count, notices, `notices: ${count} instead of ${notices}`)
    this.kill()
  }

  async asleep(): Promise<void> {
    while (await this.running.isAwake()) await this.world.sleep(1_000)
  }

  /** Checks how many warnings say where an undone history is kept. */
  keeps(count: number): void {
    const lines = this.logs.filter((line) => /was undone|were dropped|set aside/.test(line) && !/room=main/.test(line))
    const kept = lines.filter((line) => /\b(?:replay|file|kept|row)=/.test(line))
    assert.equal(kept.length, count, `kept: ${kept.length} histories instead of ${count}\n${lines.join("\n")}`)
  }

  /** Returns a check of whether the servers claim that their next change of host has lost nothing. */
  hearClaims(): (expected: boolean) => void {
    if (this.isTabs) return () => {}
    const claims = new Set<boolean>()
    for (const node of this.running.nodes) {
      const { notices } = this.running.service(node, GameClient)
      this.world.fork(
        Stream.runForEach(notices, (one) => Effect.sync(() => "cause" in one && claims.add(one.nothingLost)))
      )
    }
    return (expected) => assert.ok(!claims.has(!expected) && claims.has(true) === expected, `claim: ${[...claims]}`)
  }
}

interface Listed {
  readonly ways: ReadonlyArray<Way>
  readonly rules?: Definition
  readonly release?: Partial<Release>
  readonly tell: (table: Table) => Promise<void>
}

/** By default, runners acknowledge no move that they could lose. */
const withoutWaiting = { journalSync: 100 }

const table = {
  "her side of a split loses": {
    ways: ["LAN", "peers", "broker"],
    tell: async (t) => {
      const claims = t.hearClaims()
      t.running.cut(t.home)
      await t.world.sleep(3_000)
      await t.move("lost")
      t.kill()
      t.running.heal()
      await t.running.settle()
      await t.returns(["first"], 1, { through: "B" })
      t.keeps(t.way === "LAN" ? 0 : 1)
      claims(false)
      await t.returns(["first"], 0)
    }
  },

  "her copy of a sleeping room loses": {
    ways: ["peers"],
    rules: { lifetime },
    tell: async (t) => {
      t.running.cut("A")
      await t.world.sleep(2_000)
      await t.move("lost")
      t.kill()
      await t.world.sleep(15_000)
      t.running.close("Bo")
      await t.asleep()
      t.running.heal()
      await t.running.settle()
      await t.returns(["first"], 1)
      t.keeps(1)
    }
  },

  "a minority is recovered without her move": {
    ways: ["quorum", "Raft", "committed", "committed tabs"],
    tell: async (t) => {
      const { running, world } = t
      const [survivor, others] = t.isTabs ? ["Bo", ["Founder"]] : ["B", ["A", "C"]]
      const claims = t.hearClaims()
      running.cut(survivor)
      await t.move("lost")
      t.kill()
      running.kill(...others)
      await world.sleep(6_000)
      if (t.isTabs) await (await running.roomOf("Bo")).recover()
      else await promise(world, running.service(survivor, Election).recover)
      running.heal()
      await running.settle()
      claims(false)
      await t.returns(["first"], 1)
      if (!t.isTabs) await running.start(...others)
      await world.sleep(5_000)
      t.keeps(t.isTabs ? 1 : 2)
    }
  },

  "all runners die before the journal has her move": {
    ways: ["runners"],
    release: withoutWaiting,
    tell: async (t) => {
      const runners = t.running.nodes.filter((node) => !isGateway(node))
      // One write runs at a time, so the move stays out of the journal while an earlier write is stuck.
      t.running.cut(...t.running.nodes)
      await t.world.sleep(250)
      await t.move("lost")
      t.kill()
      t.running.kill(...runners)
      t.running.heal()
      await t.running.start(...runners)
      await t.running.settle()
      await t.returns(["first"], 1)
      t.keeps(1)
    }
  },

  "runners that were cut off return with her move": {
    ways: ["runners"],
    release: withoutWaiting,
    tell: async (t) => {
      t.running.cut("A", "B", "gateway 1")
      await t.move("lost")
      t.kill()
      t.running.kill("gateway 1")
      await t.running.start("C", "gateway 2")
      await t.world.sleep(8_000)
      t.running.heal()
      await t.running.settle()
      await t.returns(["first"], 1)
      t.keeps(1)
    }
  },

  "all disks are lost, and another room takes the name": {
    ways: ["LAN", "peers", "quorum", "committed"],
    tell: async (t) => {
      const { nodes } = t.running
      const bo = await t.running.roomOf("Bo")
      t.kill()
      t.running.wipe(...nodes)
      await t.running.start(...nodes)
      await t.running.settle()
      await t.world.sleep(4_000)
      assert.deepEqual((bo.view as View).moves, [], "stale: an open page still shows the lost room")
      await t.returns([], 1)
    }
  },

  "all nodes restart, hers first": {
    ways: ways.filter((way) => way !== "LAN"),
    tell: async (t) => {
      await t.move("second")
      t.kill()
      const { nodes } = t.running
      if (modes[t.way].engine === "runners") await t.world.sleep(200)
      t.running.kill(...nodes)
      if (!t.isTabs) await t.running.start(t.home)
      const late = t.world.sleep(modes[t.way].ordering === "committed" ? 7_000 : 500)
      const others = late.then(() => t.running.start(...nodes.filter((node) => node !== t.home)))
      await Promise.all([others, t.returns(["first", "second"], 0)])
      t.keeps(0)
    }
  },

  "the host changes ten times": {
    ways: ["peers", "Raft", "committed"],
    tell: async (t) => {
      t.kill()
      for (let count = 0; count < 10; count++) {
        const claims = t.hearClaims()
        const host = await t.running.killHost()
        await t.running.settle()
        claims(true)
        await t.running.start(host)
        await t.running.settle()
      }
      await t.returns(["first"], 0)
      t.keeps(0)
    }
  },

  "her room expires": {
    ways: ["LAN", "peers", "runners"],
    rules: { lifetime: { roomMs: 300_000 } },
    tell: async (t) => {
      const { nodes } = t.running
      t.kill()
      t.running.close("Bo")
      await t.world.sleep(9_000)
      t.running.kill(...nodes)
      await t.world.sleep(360_000)
      await t.running.start(...nodes)
      await t.running.settle()
      await t.world.sleep(5_000)
      await t.returns([], 0)
    }
  }
} satisfies Record<string, Listed>

export interface Scenario {
  readonly way: Way
  readonly title: keyof typeof table
}

export const scenarios: ReadonlyArray<Scenario> = Object.entries(table).flatMap(([title, listed]) =>
  listed.ways.map((way) => ({ way, title }) as Scenario)
)

export const run = ({ title, way }: Scenario): Promise<void> => {
  const { release = {}, rules, tell }: Listed = table[title]
  return story(way, rulesFor(modes[way], rules), { onEffect: () => {} }, async (running, world, logs) => {
    const seated = new Table(way, running, world, logs)
    await seated.open()
    const bo = await running.join("Bo", modes[way].engine === "nodes" ? { through: "B" } : {})
    bo.onRollback(() => {})
    await seated.move("first")
    await running.settle()
    await tell(seated)
  }, { release })
}

export const play: Play<Scenario> = (scenario) => run(scenario).then(() => null, ({ message }: Error) => message)
