/** Stories in which the servers keep players out. */
import { Layer, Schema } from "effect"
import assert from "node:assert/strict"
import type { ClientError, Endpoint, QueuePlace, Room } from "../../../src/browser/client/index.ts"
import { lockoutMsMax, movingMs } from "../../../src/core/cluster/Lockouts.ts"
import { joinsMax } from "../../../src/core/network/admission/JoinQueue.ts"
import { sourceOf } from "../../../src/core/network/admission/Source.ts"
import { type AnyGame, game } from "../../../src/entries/games.ts"
import { ServedClient } from "../../../src/services/clients/ServedClient.ts"
import { Sessions } from "../../../src/services/clients/Sessions.ts"
import { Memory, type MemoryLevel } from "../../../src/services/node/Memory.ts"
import { WebStorage } from "../../layers/tab/evenings/Browser.ts"
import type { World } from "../../layers/tab/evenings/World.ts"
import type { Play } from "../../mutation/Mutant.ts"
import type { Release } from "../harness/Driver.ts"
import type { Running } from "../harness/Running.ts"
import { story } from "../ways.ts"

const absenceMs = 5_000
const rules = { State: Schema.Struct({}), setup: () => ({}), moves: { play: () => {} }, tickRate: 2 }
const Duel: AnyGame = game({ ...rules, name: "duel", players: { min: 2, max: 2 }, absenceMs: { match: absenceMs } })
const Table: AnyGame = game({ ...rules, name: "table", lifetime: { roomMs: 86_400_000 } })

interface Stage {
  readonly running: Running
  readonly world: World
  readonly memory: { level: MemoryLevel }
}

interface Story {
  readonly game: AnyGame
  readonly nodes?: ReadonlyArray<string>
  readonly release?: Partial<Release>
  readonly tell: (stage: Stage) => Promise<void>
}

const outcomeOf = (joining: Promise<Room>): Promise<string> =>
  joining.then(() => "in", (error: ClientError) => error.reason)

/** Ada plays through gateway 1, and Bo through gateway 2. */
const startDuel = async ({ running, world }: Stage): Promise<readonly [Room, Room]> => {
  const ada = await running.join("Ada", { through: "gateway 1", address: "10.0.0.1" })
  const bo = await running.join("Bo", { through: "gateway 2", address: "10.0.0.2" })
  ada.setReady()
  bo.setReady()
  while (bo.match!.stage !== "playing") await world.sleep(250)
  return [ada, bo]
}

const assertPlaying = ({ players }: Room): void =>
  assert.equal(players.length, 2, "forfeit: a player has lost the seat")

export const stories = {
  "a player whose gateway has died gets time to move, but not for ever": {
    game: Duel,
    tell: async (stage) => {
      const { running, world } = stage
      const [, bo] = await startDuel(stage)
      running.kill("gateway 1")
      running.close("Ada")
      await world.sleep(movingMs)
      assertPlaying(bo)
      await world.sleep(3 * absenceMs)
      assert.equal(bo.players.length, 1, "held: the seat is still kept")
    }
  },

  "a player who closes the page forfeits as usual": {
    game: Duel,
    tell: async (stage) => {
      const [, bo] = await startDuel(stage)
      stage.running.close("Ada")
      await stage.world.sleep(2 * absenceMs)
      assert.equal(bo.players.length, 1, "held: the seat is still kept")
    }
  },

  "a full gateway admits a player who has a seat, and a newcomer once there is space": {
    game: Duel,
    release: { screensMax: 1 },
    tell: async (stage) => {
      const { running, world } = stage
      const [ada] = await startDuel(stage)
      await running.stop("gateway 1")
      await world.sleep(3_000)
      assert.equal(ada.connection.node, "gateway 2")
      assert.deepEqual(ada.players.map(({ away }) => away), [false, false])
      running.close("Ada")
      await world.sleep(100)
      const options = { room: "other", address: "10.0.0.3", timeoutMs: 4_000 }
      assert.equal(await outcomeOf(running.visit("Cy", options)), "busy", "limit: a newcomer was admitted")
      await assert.rejects(running.visit("Cy", options), { message: "The server is full. Try again later." })
      const patient = outcomeOf(running.visit("Cy", { ...options, timeoutMs: 15_000 }))
      await world.sleep(3_000)
      running.close("Bo")
      assert.equal(await patient, "in")
    }
  },

  "a newcomer gets past a full gateway behind a load balancer that takes its servers in turn": {
    game: Table,
    release: { screensMax: 1 },
    tell: async ({ running }) => {
      await running.visit("Ada", { through: "gateway 1", address: "10.0.0.1" })
      const [full, free] = running.servers.endpoints("Bo", { through: "gateway 1", address: "10.0.0.2" })
      let requests = 1
      const next = () => (requests++ % 2 === 0 ? full : free)!
      const balancer: Endpoint = {
        address: "balancer",
        open: (events) => next().open(events),
        probe: () => next().probe()
      }
      const bo = await running.visit("Bo", { transport: { endpoints: async () => [balancer] } })
      assert.deepEqual([bo.connection.node, requests], ["gateway 2", 4])
    }
  },

  "a seat is kept while its player waits in a queue, within a bound": {
    game: Duel,
    nodes: ["A", "gateway 1", "gateway 2"],
    tell: async (stage) => {
      const { running, world } = stage
      const [ada, bo] = await startDuel(stage)
      const { runners } = running.service("gateway 2", ServedClient)
      const token = Reflect.get(ada, "seating").wanted.token
      running.close("Ada")
      const wait = async (ms: number): Promise<void> => {
        for (const endMs = world.nowMs + ms; world.nowMs < endMs; await world.sleep(3_000)) {
          runners!.keepSeat(bo.id as never, token)
        }
      }
      await wait(lockoutMsMax - absenceMs)
      assertPlaying(bo)
      await wait(5 * absenceMs)
      assert.equal(bo.players.length, 1, "held: the seat is still kept")
    }
  },

  "a seat is kept while its server is too full to hear whose connection it refuses": {
    game: Duel,
    nodes: ["A", "gateway 1", "gateway 2"],
    tell: async (stage) => {
      const { memory, running, world } = stage
      const [, bo] = await startDuel(stage)
      running.close("Ada")
      memory.level = "spent"
      for (const endMs = world.nowMs + 6 * absenceMs; world.nowMs < endMs; await world.sleep(2_000)) {
        assert.equal(running.service("gateway 1", Sessions).hasMargin(sourceOf("10.0.0.1")), false)
      }
      assertPlaying(bo)
      await world.sleep(2 * absenceMs)
      assert.equal(bo.players.length, 1, "held: the seat is still kept")
    }
  },

  "after a restart, newcomers leave space for all the players who had a seat": {
    game: Table,
    nodes: ["A", "gateway 1"],
    release: { screensMax: 4 },
    tell: async ({ running, world }) => {
      const storages = Array.from({ length: 4 }, () => new WebStorage())
      const comeBack = (at: number) =>
        running.visit(`P${at}`, { room: `room-${at}`, address: `10.0.0.${at}`, storage: storages[at]! })
      const arrive = (at: number) => outcomeOf(running.visit(`N${at}`, { address: `10.0.1.${at}`, timeoutMs: 3_000 }))
      const before = await Promise.all([0, 1, 2, 3].map(comeBack))
      await world.sleep(2_000)
      running.kill("A", "gateway 1")
      for (const room of before) room.close()
      await running.start("A", "gateway 1")
      await running.settle()
      const back = [await comeBack(0)]
      const outcomes = [await arrive(0), await arrive(1), await arrive(2)]
      assert.deepEqual(outcomes, ["in", "in", "busy"], `limit: ${outcomes}`)
      for (const at of [1, 2, 3]) back.push(await comeBack(at))
      assert.deepEqual(back.map(({ seat }) => seat), [1, 1, 1, 1])
      for (const room of back) room.close()
      await world.sleep(120_000)
      assert.equal(await arrive(2), "in")
    }
  },

  "a crowd hears its places, and gets in": {
    game: Table,
    nodes: ["A", "gateway 1"],
    tell: async ({ running }) => {
      const reports: Array<QueuePlace | null> = []
      const crowd = Array.from(
        { length: 3 * joinsMax },
        (_, at) => running.visit(`P${at}`, { room: `room-${at >> 3}`, onQueue: (queue) => reports.push(queue) })
      )
      const rooms = await Promise.all(crowd)
      const places = Array.from({ length: 2 * joinsMax }, (_, at) => at + 1)
      assert.deepEqual(reports.map((queue) => queue?.place ?? null), [...places, ...places.map(() => null)])
      assert.ok(rooms.every(({ connection }) => connection.status === "connected" && !connection.queue))
    }
  },

  "a client whose server dies hears that it has left the queue": {
    game: Table,
    nodes: ["A", "gateway 1"],
    tell: async ({ running }) => {
      const latest = new Map<number, QueuePlace | null>()
      const onQueue = (at: number) => (queue: QueuePlace | null): void => {
        latest.set(at, queue)
        if (queue?.place === joinsMax) running.kill("gateway 1")
      }
      const crowd = Array.from(
        { length: 2 * joinsMax },
        (_, at) => outcomeOf(running.visit(`P${at}`, { room: `room-${at >> 3}`, onQueue: onQueue(at) }))
      )
      await Promise.all(crowd)
      assert.deepEqual([...latest.values()], Array(joinsMax).fill(null))
    }
  },

  "a gateway that stops closes its connections a few at a time": {
    game: Table,
    tell: async ({ running, world }) => {
      const rooms = []
      for (let at = 0; at < 60; at++) {
        rooms.push(await running.visit(`P${at}`, { room: `room-${at >> 3}`, through: "gateway 1", roomList: false }))
      }
      const stopped = running.stop("gateway 1")
      await world.sleep(150)
      const left = rooms.filter(({ connection }) =>
        connection.node === "gateway 1" && connection.status === "connected"
      )
      assert.ok(left.length >= 15, `pace: only ${left.length} clients have stayed`)
      await stopped
      await world.sleep(3_000)
      assert.ok(rooms.every(({ connection }) => connection.node === "gateway 2"))
    }
  },

  "a gateway that is short of memory admits only players who have a seat": {
    game: Table,
    nodes: ["A", "gateway 1"],
    tell: async ({ memory, running, world }) => {
      const [ada, storage] = [await running.join("Ada"), new WebStorage()]
      ;(await running.visit("Bo", { room: "asleep", storage })).close()
      await world.sleep(30_000)
      memory.level = "short"
      assert.equal(await outcomeOf(running.visit("Cy", { timeoutMs: 3_000 })), "busy", "limit: a newcomer was admitted")
      await assert.rejects(running.visit("Cy", { timeoutMs: 3_000 }), { message: /^The server is short of memory/ })
      await ada.moves.play!()
      assert.equal((await running.visit("Bo", { room: "asleep", storage })).seat, 1)
      await assert.rejects(ada.join({ room: "new" }), { reason: "too-many-rooms" })
      memory.level = "enough"
      await running.visit("Cy")
    }
  },

  "each runner adds its own rooms, and a player may wake one more": {
    game: Table,
    nodes: ["A", "B", "gateway 1"],
    release: { roomsMax: 4 },
    tell: async ({ running, world }) => {
      const storage = new WebStorage()
      ;(await running.visit("Ada", { room: "asleep", storage })).close()
      await world.sleep(30_000)
      const outcomes = []
      for (let at = 0; at < 20; at++) outcomes.push(await outcomeOf(running.visit(`P${at}`, { room: `room-${at}` })))
      const opened = outcomes.filter((one) => one === "in").length
      assert.ok(opened === 7 || opened === 8, `${outcomes}`)
      assert.equal(outcomes.at(-1), "too-many-rooms")
      assert.equal((await running.visit("Ada", { room: "asleep", storage })).seat, 1)
    }
  }
} satisfies Record<string, Story>

export type Scenario = keyof typeof stories

export const run = (title: Scenario, seed = 1): Promise<void> => {
  const { game, nodes = ["A", "gateway 1", "gateway 2"], release, tell }: Story = stories[title]
  const memory: Stage["memory"] = { level: "enough" }
  const services = Layer.succeed(Memory, { level: () => memory.level })
  const options = { nodes, seed, release: { ...release, services } }
  return story("runners", game, null, (running, world) => tell({ running, world, memory }), options)
}

export const play: Play<Scenario> = (title, variation) =>
  run(title, 1 + variation).then(() => null, (error: Error) => error.message)
