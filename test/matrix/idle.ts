/** Stories about games without `step`, whose rooms get no events while nothing happens. */
import { Effect, Schema } from "effect"
import assert from "node:assert/strict"
import type { ConnectedRoom } from "../../src/browser/client/ConnectedRoom.ts"
import type { Room } from "../../src/browser/client/index.ts"
import { progressBeforeDeadlineMs } from "../../src/core/host/sequencer/Timers.ts"
import { type AnyGame, type Context, game, move } from "../../src/entries/games.ts"
import { PeerLinks } from "../../src/services/PeerLinks.ts"
import type { World } from "../layers/tab/evenings/World.ts"
import type { Play } from "../mutation/Mutant.ts"
import type { Definition } from "../setup/definition.ts"
import type { Running } from "./harness/Running.ts"
import { modes, type Way, ways } from "./modes.ts"
import { story } from "./ways.ts"

const tickRate = 10

type Notes = Array<string>

const gameWith = (rules: Definition = {}): AnyGame =>
  game({
    name: "notes",
    tickRate,
    State: Schema.Array(Schema.String),
    setup: (): Notes => [],
    leave: (notes: Notes) => notes.push("left"),
    moves: {
      note: move(Schema.String, (notes: Notes, note) => notes.push(note)),
      arm: move(Schema.Int, (_: Notes, afterMs, ctx: Context) => ctx.after(afterMs, "deadline"))
    },
    ...rules
  } as never)

const timers = { deadline: (notes: Notes) => notes.push("deadline") }
const players = { min: 2, max: 2 }

const clientOf = (room: Room) => (room as ConnectedRoom).client
const positionOf = (room: Room) => clientOf(room).play.shown!.view

interface Stage {
  readonly running: Running
  readonly world: World
  readonly ada: Room
  readonly bo: Room
  /** Resolves to the time at which the condition holds. */
  readonly until: (what: string, withinMs: number, holds: () => boolean) => Promise<number>
  /** Fails if Ada's room gets an event, or appears to be stalled. */
  readonly quiet: (ms: number) => Promise<void>
}

interface Listed {
  readonly rules?: Definition
  /** The modes in which CI runs it, and whether it also applies to all others. */
  readonly usual: ReadonlyArray<Way>
  readonly isGeneral?: true
  readonly tell: (stage: Stage) => Promise<void>
}

const near = (what: string, value: number, min: number, max: number): void =>
  assert.ok(value >= min && value <= max, `${what}: ${value} is not between ${min} and ${max}`)

const begin = async ({ ada, bo, until }: Stage): Promise<void> => {
  for (const room of [ada, bo]) room.setReady()
  await until("start", 3_500, () => ada.match!.stage === "playing")
}

/** The messages that the client sends in this time. */
const sentIn = async (room: Room, world: World, ms: number): Promise<number> => {
  const { connection } = clientOf(room)
  const { cable } = connection
  let count = 0
  connection.cable = (direction, bytes, deliver) => {
    if (direction === "up") count++
    cable(direction, bytes, deliver)
  }
  await world.sleep(ms)
  connection.cable = cable
  return count
}

/** The connection stays open, but nothing more reaches the node. */
const mute = (room: Room): void => {
  clientOf(room).connection.cable = (direction, _bytes, deliver) => direction === "down" && deliver()
}

const isAway = (room: Room, other: Room): boolean => positionOf(room).seats[other.seat!]!.away

const table = {
  "a waiting player pings every few seconds, and is missed within four": {
    rules: { players },
    usual: ["LAN", "runners"],
    tell: async (stage) => {
      const { ada, bo, quiet, until, world } = stage
      await begin(stage)
      const [sent] = await Promise.all([sentIn(bo, world, 12_000), quiet(12_000)])
      near("pings", sent, 3, 5)
      mute(bo)
      await until("absence", 4_000, () => isAway(ada, bo))
    }
  },

  "a match that pauses misses a player at once, although the lobby was quiet": {
    rules: { players, pauseWhenAway: true },
    usual: ["LAN", "runners"],
    tell: async ({ ada, bo, until, world }) => {
      await world.sleep(1_000)
      near("pings", await sentIn(bo, world, 9_000), 2, 4)
      // The match begins early in a rest.
      while (await sentIn(bo, world, 50) === 0);
      for (const room of [ada, bo]) room.setReady()
      await until("countdown", 700, () => ada.match!.stage === "countdown")
      mute(bo)
      await until("absence", 900, () => isAway(ada, bo))
    }
  },

  "a resting client keeps its connection, and gives up a silent node as soon as a move is unanswered": {
    usual: ["peers"],
    tell: async ({ bo, until, world }) => {
      const statuses = new Set<string>()
      bo.subscribe(() => statuses.add(bo.connection.status))
      near("pings", await sentIn(bo, world, 15_000), 4, 7)
      assert.deepEqual([...statuses].filter((status) => status !== "connected"), [], "connection: it was lost")
      // The link fails early in a rest.
      while (await sentIn(bo, world, 50) === 0);
      await world.sleep(100)
      const { connection } = clientOf(bo)
      const { cable } = connection
      const socket: unknown = Reflect.get(connection, "socket")
      connection.cable = (...message) => void (Reflect.get(connection, "socket") !== socket && cable(...message))
      const sent = bo.moves.note!("late")
      await until("timeout", 4_050, () => statuses.has("reconnecting"))
      await sent
    }
  },

  "an idle room gets no events, and its clock and its deadline keep time": {
    rules: { timers, onWake: (notes: Notes) => notes.push("woken") },
    usual: ["quorum", "runners", "tabs"],
    isGeneral: true,
    tell: async ({ ada, bo, quiet, until, world }) => {
      await ada.moves.note!("first")
      const [{ clock }, sinceMs] = [positionOf(ada), world.nowMs]
      await quiet(2_000)
      await ada.moves.arm!(3_000)
      const setAtMs = world.nowMs
      near("clock", (positionOf(ada).clock - clock) * 1_000 / tickRate - (setAtMs - sinceMs), -150, 150)
      // Except on runners, the progress towards a near deadline is logged this often.
      await quiet(progressBeforeDeadlineMs - 600)
      near("deadline", await until("deadline", 2_200, () => bo.view.includes("deadline")) - setAtMs, 2_850, 3_150)
      assert.deepEqual(bo.view, ["first", "deadline"])
    }
  },

  "a deadline and an absence run on through a failover": {
    rules: { timers },
    usual: ["peers"],
    isGeneral: true,
    tell: async ({ ada, running, until, world }) => {
      const failovers: Array<number> = []
      ada.onHostChange(({ failoverMs }) => failovers.push(failoverMs ?? 0))
      ada.onRollback(() => failovers.push(Infinity))
      await ada.moves.arm!(12_000)
      const [sinceMs, keptMs] = [world.nowMs, clientOf(ada).session.node!.seatKeptMs!]
      running.close("Bo")
      await world.sleep(8_000)
      await running.killHost()
      near("deadline", await until("deadline", 9_000, () => ada.view.includes("deadline")) - sinceMs, 11_850, 13_200)
      for (const ms of failovers) near("failover", ms, 0, 2_500)
      // Tabs keep a seat for ten minutes.
      if (keptMs > 60_000) return
      const leftAtMs = await until("seat", keptMs, () => ada.view.includes("left"))
      near("seat", leftAtMs - sinceMs, keptMs - 200, keptMs + 5_500)
    }
  },

  "a match counts down, stays in play with a hidden tab, and gets a bot for a player who has gone": {
    rules: {
      players,
      pauseWhenAway: true,
      absenceMs: { match: 15_000 },
      bot: ({ memory }) => {
        memory.ticks = (memory.ticks ?? 0) + 1
        return memory.ticks === 11 ? { move: "note", arg: "bot" } : null
      }
    },
    usual: ["tabs"],
    isGeneral: true,
    tell: async (stage) => {
      const { ada, bo, quiet, running, until } = stage
      const seconds = new Set<number | null>()
      ada.subscribe(() => ada.match!.stage === "countdown" && seconds.add(ada.match!.secondsLeft))
      await begin(stage)
      assert.deepEqual([...seconds], [3, 2, 1], "countdown: a second is missing")
      Object.assign(clientOf(bo), { flush: () => {} })
      await quiet(2_000)
      running.close("Bo")
      await until("pause", 2_000, () => ada.match!.stage === "frozen")
      await until("resumption", 40_000, () => ada.match!.stage === "playing")
      await until("bot", 1_300, () => ada.view.includes("bot"))
      await quiet(1_000)
    }
  },

  "a last move that no follower has received is sent again": {
    usual: ["quorum"],
    tell: async ({ ada, bo, quiet, running, until, world }) => {
      const links = running.service(await running.host(), PeerLinks)
      const { broadcast } = links
      const lossy: typeof broadcast = (to, lane, message) =>
        lane === "replication" ? Effect.void : broadcast(to, lane, message)
      Object.assign(links, { broadcast: lossy })
      const sent = ada.moves.note!("last")
      await world.sleep(150)
      assert.deepEqual(bo.view, [])
      Object.assign(links, { broadcast })
      await until("repair", 1_000, () => bo.view.includes("last"))
      await sent
      await quiet(1_000)
    }
  },

  "a backend's command reaches an idle room": {
    rules: { Command: Schema.String, onCommand: (notes: Notes, command: string) => notes.push(command) },
    usual: ["runners", "peers"],
    tell: async ({ ada, quiet, running }) => {
      await running.backend().send("table", "gift", { key: "one" })
      await quiet(500)
      assert.deepEqual(ada.view, ["gift"])
    }
  },

  "a follower that restarts shows the room": {
    usual: ["quorum"],
    tell: async ({ ada, running, until }) => {
      await ada.moves.note!("first")
      const [host, ...used] = [await running.host(), ...running.players]
      for (const player of used) await running.join(player, { through: host })
      const through = running.nodes.find((node) => node !== host)!
      await running.settle()
      await running.restart(through)
      await running.settle()
      let view: Notes = []
      void running.visit("Sam", { spectate: true, through }).then((room) => view = room.view)
      await until("view", 500, () => view.includes("first"))
    }
  },

  "a stored match of a few moves replaces one that an empty node has just begun": {
    usual: ["peers"],
    tell: async ({ ada, running, until, world }) => {
      await world.sleep(12_000)
      await ada.moves.note!("stored")
      await world.sleep(500)
      running.kill(...running.nodes)
      running.close(...running.players)
      await running.start("D")
      const di = await running.join("Di", { through: "D" })
      await running.start("A")
      await until("stored match", 10_000, () => di.view.includes("stored"))
    }
  }
} satisfies Record<string, Listed>

export interface Scenario {
  readonly way: Way
  readonly title: keyof typeof table
}

const tickingWays = ways.filter((way) => modes[way].ordering !== "committed")

export const scenarios = (suite: "usual" | "long"): ReadonlyArray<Scenario> =>
  Object.entries<Listed>(table).flatMap(([title, { isGeneral, usual }]) =>
    (suite === "usual" ? usual : tickingWays.filter((way) => isGeneral && !usual.includes(way)))
      .map((way) => ({ title, way }) as Scenario)
  )

export const run = ({ title, way }: Scenario, seed = 1): Promise<void> => {
  const { rules, tell }: Listed = table[title]
  const nodes = modes[way].engine === "runners" && { nodes: ["A", "B", "C", "gateway 1"] }
  return story(way, gameWith(rules), null, async (running, world) => {
    const [ada, bo] = [await running.join("Ada"), await running.join("Bo")]
    await running.settle()
    const until: Stage["until"] = async (what, withinMs, holds) => {
      for (const endMs = world.nowMs + withinMs; !holds(); await world.sleep(20)) {
        assert.ok(world.nowMs < endMs, `${what}: not within ${withinMs} ms`)
      }
      return world.nowMs
    }
    const quiet: Stage["quiet"] = async (ms) => {
      await world.sleep(400)
      const [{ seq }, client] = [positionOf(ada), clientOf(ada)]
      await world.sleep(ms)
      assert.equal(positionOf(ada).seq, seq, "quiet: the room has got events")
      assert.equal(client.silentMs(client.clock.nowMs()), 0, "quiet: the room appears to be stalled")
    }
    await tell({ running, world, ada, bo, until, quiet })
  }, { limitMs: 90_000, seed, ...nodes })
}

export const play: Play<Scenario> = (scenario, variation) =>
  run(scenario, variation + 1).then(() => null, ({ message }: Error) => message)
