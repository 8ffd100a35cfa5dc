/** Stories about power cuts, full disks and database outages, which must not cost an acknowledged action. */
import assert from "node:assert/strict"
import { Store } from "../../src/core/standby/Store.ts"
import { emit } from "../../src/games/index.ts"
import { SimulatedDisk } from "../../src/simulation/SimulatedDisk.ts"
import { Substitutes } from "../../src/simulation/Substitutes.ts"
import type { Play } from "../mutation/Mutant.ts"
import type { State } from "./ledger/game.ts"
import { entriesOf } from "./ledger/History.ts"
import type { Way } from "./modes.ts"
import { rules } from "./syncRules.ts"
import { audited, type Options, type Stage } from "./ways.ts"

interface Listed extends Options {
  readonly ways: ReadonlyArray<Way>
  readonly tell: (stage: Stage, diskOf: (node: string) => SimulatedDisk, substitutes: Substitutes) => Promise<void>
}

const lifetime = { roomMs: 86_400_000 }
const servers = ["A", "B", "C"]

/** The host comes first. */
const rolesIn = async ({ running }: Stage): Promise<ReadonlyArray<string>> => {
  const host = await running.host()
  return [host, ...servers.filter((node) => node !== host)]
}

/** These moves come faster than the periodic syncs. */
const burst = async ({ ledger }: Stage): Promise<void> => {
  for (let moves = 0; moves < 4; moves++) await ledger.play(["Ada"])
}

const blackout = async ({ running }: Stage): Promise<void> => {
  running.cutPower(...servers)
  await running.start(...servers)
}

/** Sends a move that must stay unanswered until `mend` has run. */
const waitsUntil = async ({ ledger, world }: Stage, forMs: number, mend: () => unknown): Promise<void> => {
  const result = ledger.move("Ada")
  assert.equal(await Promise.race([result, world.sleep(forMs).then(() => "waiting")]), "waiting", "early: not stored")
  await mend()
  assert.equal(await result, null)
}

const fullDisks = (first: number): Listed => ({
  ways: ["Raft"],
  tell: async (stage, diskOf) => {
    const roles = await rolesIn(stage)
    const [one, other] = [diskOf(roles[first]!), diskOf(roles[2]!)]
    one.fill()
    await burst(stage)
    other.fill()
    await waitsUntil(stage, 1_000, () => one.empty())
    other.empty()
  }
})

const table = {
  "one server is down, one loses power, and the third is cut off": {
    ways: ["quorum", "Raft"],
    tell: async (stage) => {
      const { ledger, running } = stage
      const [host, holder, absent] = await rolesIn(stage)
      running.kill(absent!)
      await burst(stage)
      running.cutPower(holder!)
      running.cut(host!)
      await running.start(holder!, absent!)
      await running.join("Bo", { through: holder! })
      await ledger.play(["Bo"])
    }
  },

  "a host without followers loses power right after a move": {
    ways: ["servers", "broker"],
    tell: async (stage) => {
      const { ledger, running } = stage
      running.kill(...(await rolesIn(stage)).slice(1))
      await running.settle()
      await burst(stage)
      running.cutPower(...running.nodes)
      await running.start(...servers)
      await ledger.play(["Ada"])
    }
  },

  "all lose power right after a move": {
    ways: ["servers", "broker", "quorum", "Raft", "Raft runners"],
    tell: async (stage) => {
      await burst(stage)
      await blackout(stage)
    }
  },

  "all lose power right after a tick's effect": {
    ways: ["servers", "Raft"],
    rules: {
      tickRate: 60,
      step: (state: State) => {
        const name = `tick ${state.deadlines.length}`
        return state.moves.length === 1 && state.deadlines.length < 30
          ? emit({ ...state, deadlines: [...state.deadlines, name] }, name)
          : state
      }
    },
    tell: async (stage) => {
      await stage.ledger.play()
      while (entriesOf(stage.ledger.history, "effect").length < 6) await stage.world.sleep(0.1)
      await blackout(stage)
    }
  },

  "the disks of both followers fill up": fullDisks(1),
  "the disks of the host and a follower fill up": fullDisks(0),

  "all lose power right after a move in a long match": {
    ways: ["runners"],
    rules: { lifetime },
    tell: async (stage) => {
      await burst(stage)
      await blackout(stage)
    }
  },

  "a standby takes over a move that is not stored": {
    ways: ["runners"],
    rules: { lifetime },
    tell: async (stage, _, substitutes) => {
      const { running, world } = stage
      const { append } = Store.prototype
      const owner = await running.host()
      substitutes.put(Store.prototype, "append", () => false)
      world.after(50, () => running.kill(owner))
      await waitsUntil(stage, 2_000, () => Store.prototype.append = append)
    }
  },

  "a long match waits for the database, and says so": {
    ways: ["runners"],
    rules: { lifetime },
    tell: async (stage) => {
      const { running, world } = stage
      const room = await running.roomOf("Ada")
      running.cut("database")
      await waitsUntil(stage, 7_000, () => {
        assert.deepEqual([room.connection.status, room.connection.waitsFor], ["unavailable", "storage"])
        running.heal()
      })
      await world.sleep(2_500)
      assert.deepEqual([room.connection.status, room.connection.waitsFor], ["connected", undefined])
    }
  },

  "a short match continues without the database": {
    ways: ["runners"],
    tell: async (stage) => {
      stage.running.cut("database")
      await burst(stage)
    }
  }
} satisfies Record<string, Listed>

type Title = keyof typeof table

export type Scenario = { readonly way: Way; readonly title: Title } | { readonly rule: keyof typeof rules }

export const scenarios: ReadonlyArray<Scenario> = [
  ...Object.keys(rules).map((rule) => ({ rule: rule as keyof typeof rules })),
  ...Object.entries(table).flatMap(([title, { ways }]) => ways.map((way) => ({ title: title as Title, way })))
]

export const run = async (scenario: Scenario, options?: Options): Promise<void> => {
  if ("rule" in scenario) return rules[scenario.rule]()
  const { title, way } = scenario
  const story: Listed = table[title]
  const [disks, substitutes] = [new Map<string, SimulatedDisk>(), new Substitutes()]
  const { identity } = SimulatedDisk.prototype
  substitutes.put(SimulatedDisk.prototype, "identity", function(this: SimulatedDisk, node: string) {
    disks.set(node, this)
    return identity.call(this, node)
  })
  const all = { players: ["Ada"], limitMs: 40_000, ...story, ...options }
  return audited(way, (stage) => story.tell(stage, (node) => disks.get(node)!, substitutes), all).finally(() =>
    substitutes.restore()
  )
}

export const play: Play<Scenario> = (scenario, variation, trace) =>
  run(scenario, { seed: variation + 1, trace }).then(() => null, ({ message }: Error) => message)
