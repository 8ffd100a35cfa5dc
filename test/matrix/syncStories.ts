/** Stories about power cuts, full disks and database outages, which must not cost an acknowledged action. */
import { Effect, Layer } from "effect"
import assert from "node:assert/strict"
import type { Room } from "../../src/browser/client/index.ts"
import { Store } from "../../src/core/cluster/Store.ts"
import type { Context } from "../../src/entries/games.ts"
import { PageStore } from "../../src/layers/clients/sessions/PageStore.ts"
import { groupOf, shardOf } from "../../src/layers/server/placement/Ring.ts"
import type { RoomId } from "../../src/protocol/Ids.ts"
import { JournalError } from "../../src/services/storage/Journal.ts"
import { SimulatedDisk } from "../../src/tools/simulation/SimulatedDisk.ts"
import { Substitutes } from "../../src/tools/simulation/Substitutes.ts"
import type { Play } from "../mutation/Mutant.ts"
import { roomName } from "./harness/Running.ts"
import type { State, View } from "./ledger/game.ts"
import { entriesOf } from "./ledger/History.ts"
import type { Way } from "./modes.ts"
import { rules } from "./syncRules.ts"
import { audited, type Options, type Stage } from "./ways.ts"

interface Listed extends Options {
  readonly ways: ReadonlyArray<Way>
  readonly tell: (stage: Stage, diskOf: (node: string) => SimulatedDisk, substitutes: Substitutes) => Promise<void>
}

const servers = ["A", "B", "C"]

/** Makes a node tell its clients that it saves. */
const dataDirectory = Layer.succeed(PageStore, { found: { access: null, bots: [] }, save: () => Effect.void })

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

const waitsAndSaysSo = async (stage: Stage, fail: () => void, mend: () => void): Promise<void> => {
  const room = await stage.running.roomOf("Ada")
  const shown = () => [room.connection.status, room.connection.waitsFor, room.connection.isSaved]
  fail()
  await waitsUntil(stage, 7_000, () => {
    assert.deepEqual(shown(), ["unavailable", "storage", false])
    mend()
  })
  await stage.world.sleep(3_500)
  assert.deepEqual(shown(), ["connected", undefined, true])
}

const troubledDisks = (fault: "fill" | "hang"): Listed => ({
  ways: ["peers"],
  nodes: ["A"],
  tell: async (stage, diskOf) => {
    const { nodes } = stage.running
    await waitsAndSaysSo(stage, () => nodes.forEach((node) => diskOf(node)[fault]()), () => {
      for (const node of nodes) diskOf(node).mend()
    })
    stage.running.cutPower(...nodes)
    await stage.running.start(...nodes)
  }
})

const countingTicks = { step: (state: State) => state.version++ }

/** While Ada's move waits for a second, the other room gets most of its ticks. */
const playsOnBeside = async (stage: Stage, other: Room, mend: () => void): Promise<void> => {
  const clock = () => (other.view as View).version
  const from = clock()
  await waitsUntil(stage, 1_000, () => {
    const ticks = clock() - from
    assert.ok(ticks >= 0.8 * stage.running.release.game.tickRate, `stalled: the other room got ${ticks} ticks`)
    mend()
  })
}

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
    ways: ["peers", "broker"],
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
    ways: ["peers", "broker", "quorum", "Raft", "runners"],
    tell: async (stage) => {
      await burst(stage)
      await blackout(stage)
    }
  },

  "all lose power right after a tick's effect": {
    ways: ["peers", "Raft", "runners"],
    rules: {
      tickRate: 60,
      step: (state: State, _: unknown, ctx: Context) => {
        if (state.moves.length !== 1 || state.deadlines.length >= 30) return
        const name = `tick ${state.deadlines.length}`
        state.deadlines.push(name)
        ctx.emit(name)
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

  "the disk of the only server fills up": troubledDisks("fill"),
  "the disk of the only server hangs": troubledDisks("hang"),
  "the disks of all servers fill up": { ...troubledDisks("fill"), ways: ["peers", "Raft"], nodes: servers },

  "a server with a full disk is stopped while a move waits": {
    ways: ["peers"],
    nodes: ["A"],
    tell: async (stage, diskOf) => {
      await burst(stage)
      diskOf("A").fill()
      await waitsUntil(stage, 5_000, async () => {
        await stage.running.stop("A")
        diskOf("A").empty()
        await stage.running.start("A")
      })
    }
  },

  "a host whose journal fails hands over, and its players move": {
    ways: ["peers", "quorum", "Raft"],
    tell: async (stage, diskOf, substitutes) => {
      const { ledger, running, world } = stage
      const host = await running.host()
      await running.join("Ada", { through: host })
      const files = diskOf(host)["files"]
      const failure = new JournalError({ reason: "disk", detail: "input/output error" })
      substitutes.put(files["delays"], "write", Effect.fail(failure))
      await burst(stage)
      await world.sleep(5_000)
      assert.notEqual(await running.host(), host, "stuck: the host has not handed over")
      assert.equal((await running.status(host)).storage, "relieved")
      await ledger.play()
      substitutes.put(files["delays"], "write", Effect.void)
    }
  },

  "a slow sync delays only the room that has a move in it": {
    ways: ["peers", "Raft"],
    rules: countingTicks,
    tell: async (stage, diskOf, substitutes) => {
      const { running, world } = stage
      const other = await running.visit("Bo", { room: "other" })
      for (const node of servers) substitutes.put(diskOf(node)["files"]["delays"], "sync", Effect.sleep(1_200))
      await world.sleep(1_500)
      await playsOnBeside(stage, other, () => {})
      other.close()
    }
  },

  "a waiting move delays no other room of its shard": {
    ways: ["runners"],
    rules: countingTicks,
    tell: async (stage) => {
      const { running } = stage
      const group = groupOf(running.release.game)
      const room = Array.from({ length: 999 }, (_, at) => `room-${at}` as RoomId)
        .find((name) => shardOf(group, name) === shardOf(group, roomName as RoomId))!
      const other = await running.visit("Bo", { room })
      running.cut("database")
      await playsOnBeside(stage, other, () => running.heal())
      other.close()
    }
  },

  "a new seat waits for the database": {
    ways: ["runners"],
    tell: async ({ running, world }) => {
      running.cut("database")
      const joined = running.join("Bo")
      assert.equal(await Promise.race([joined, world.sleep(2_000).then(() => "waiting")]), "waiting", "early: seated")
      running.heal()
      await joined
    }
  },

  "a standby takes over a move that is not stored": {
    ways: ["runners"],
    tell: async (stage, _, substitutes) => {
      const { running, world } = stage
      const { append } = Store.prototype
      const owner = await running.host()
      substitutes.put(Store.prototype, "append", () => false)
      world.after(50, () => running.kill(owner))
      await waitsUntil(stage, 2_000, () => Store.prototype.append = append)
    }
  },

  "a match waits for the database, and says so": {
    ways: ["runners"],
    tell: (stage) => waitsAndSaysSo(stage, () => stage.running.cut("database"), () => stage.running.heal())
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
  const all = { players: ["Ada"], limitMs: 40_000, release: { services: dataDirectory }, ...story, ...options }
  return audited(way, (stage) => story.tell(stage, (node) => disks.get(node)!, substitutes), all).finally(() =>
    substitutes.restore()
  )
}

export const play: Play<Scenario> = (scenario, variation, trace) =>
  run(scenario, { seed: variation + 1, trace }).then(() => null, ({ message }: Error) => message)
