/** Timers, lobbies, options and the rest of the rules' context, behind the public client. */
import assert from "node:assert/strict"
import { describe, it, onTestFinished, vi } from "vitest"
import { z } from "zod"
import type { ConnectedRoom } from "../../src/browser/client/ConnectedRoom.ts"
import { type GameRoom, simulateNetwork } from "../../src/browser/client/index.ts"
import { Draws } from "../../src/core/data/SecretRandom.ts"
import { game, move, Schema } from "../../src/entries/games.ts"
import { setDeadline } from "../../src/upgrade/Define.ts"
import { Dice, payMs, turnMs } from "../games/form/dice.ts"
import type { World } from "../layers/tab/evenings/World.ts"
import { formerGame } from "./formerGame.ts"
import { failureOf } from "./guests.ts"
import type { Running } from "./harness/Running.ts"
import { inModes } from "./inModes.ts"
import { devStory } from "./timeline/devServer.ts"
import { story } from "./ways.ts"

type Page = GameRoom<typeof Dice>

const engines = ["peers", "runners", "tabs"] as const

const until = async (world: World, what: string, holds: () => boolean): Promise<void> =>
  assert(await world.until(holds, 30_000), `stuck: ${what}`)

const started = async (running: Running, world: World, options = {}): Promise<[Page, Page]> => {
  const pages = [await running.join("Ada", options), await running.join("Bo", options)] as never as [Page, Page]
  for (const page of pages) page.setReady()
  await until(world, "the match has not begun", () => pages.every(({ match }) => match!.stage === "playing"))
  return pages
}

const near = (actual: number | null, expected: number, marginMs = 200): void =>
  assert(actual !== null && Math.abs(actual - expected) <= marginMs, `timer: ${actual} ms are left, not ${expected}`)

inModes(describe)(engines)("%s", (way) => {
  it("timers count down in an idle room, for a newcomer too, and survive a failover", () =>
    story(way, Dice, null, async (running, world) => {
      const [ada, bo] = await started(running, world)
      await ada.moves.roll(3)
      await world.sleep(2_000)
      const paid = ada.view!.points[1]!
      near(bo.timeLeft("turn"), turnMs - 2_000)
      const sam = await running.join("Sam", { spectate: true }) as Page
      await world.sleep(300)
      near(sam.timeLeft("turn"), bo.timeLeft("turn")!)
      assert.throws(() => bo.timeLeft("pay", 1), /shownTimers/)

      await until(world, "the turn has not passed", () => ada.view!.turn === 1)
      await ada.moves.peek()
      await ada.moves.roll(1)
      await running.killHost()
      await until(world, "the die is still shown", () => ada.view!.peeking.length === 0 && ada.view!.missed === 2)
      assert(paid >= 3 && ada.view!.points[1]! > paid && ada.view!.points[1]! <= paid + 6)
    }))

  it("a match has the lobby's options, starts without everybody, and ends with a result", () =>
    story(way, Dice, null, async (running, world) => {
      const [ada, bo, cy] = [await running.join("Ada"), await running.join("Bo"), await running.join("Cy")] as Array<
        Page
      >
      assert.deepEqual([ada.view, ada.options, ada.result], [null, { goal: 1_000 }, null])
      await ada.moves.goal(1)
      await cy.moves.say("Wait")
      assert.equal(await failureOf(ada.moves.start()), "refused: At least 2 players must be ready.")
      bo.setReady()
      await until(world, "Bo is not ready", () => ada.players[1]!.ready)
      await ada.moves.start()
      await until(world, "the match has not begun", () => cy.match!.stage === "playing")
      assert.equal(await failureOf(cy.moves.peek()), "refused: You are not playing in this match.")
      await ada.moves.roll(1)
      await world.sleep(payMs + 500)
      assert.deepEqual([cy.result!.winner, cy.options, bo.lobby], [1, { goal: 1 }, { chat: ["Cy: Wait"] }])
    }))

  it("a room without a lobby has options, and its players bring their own", () => {
    const Camp = game({
      Options: z.object({ map: z.string() }),
      defaults: { map: "cave" },
      PlayerOptions: z.object({ hero: z.enum(["elf", "orc"]) }),
      playerDefaults: { hero: "elf" },
      State: z.object({ log: z.array(z.string()) }),
      setup: (ctx) => ({ log: [ctx.options.map] }),
      moves: { tell: (state, ctx) => state.log.push(...ctx.players.map(({ options }) => options.hero)) }
    })
    return story(way, Camp, null, async (running) => {
      const room = "camp"
      await running.join("Ada", { room, options: { map: "moor" }, playerOptions: { hero: "orc" } })
      const bo = await running.join("Bo", { room }) as GameRoom<typeof Camp>
      assert.match(await failureOf(bo.join({ playerOptions: { hero: "cat" } })), /^invalid: .*hero/)
      await running.settle()
      await running.killHost(room)
      await bo.moves.tell()
      assert.deepEqual(bo.view.log, ["moor", "orc", "elf"])
    })
  })

  it("a room from define, without secrets, continues with its deadline as a timer", () => {
    const State = Schema.Struct({ n: Schema.Int })
    const before = formerGame({
      State,
      Action: Schema.Null,
      initial: () => ({ n: 0 }),
      onAction: ({ n }: typeof State.Type) => setDeadline({ n: n + 1 }, 60_000),
      onDeadline: (state: unknown) => state
    })
    const after = game({
      version: 2,
      State,
      setup: () => ({ n: 0 }),
      timers: { roll: (state, ctx) => state.n += 10 * ctx.random.die() },
      shownTimers: ["roll"],
      migrations: {
        1: (old, ctx) => {
          ctx.after(ctx.timeLeft("deadline")!, "roll", { keepsDate: true })
          ctx.cancel("deadline")
          return { n: old.n + ctx.players.length }
        }
      }
    })
    return story(way, before, null, async (running, world) => {
      await (await running.join("Ada") as ConnectedRoom).sendMove(null)
      const dueMs = world.nowMs + 60_000
      await running.settle()
      running.release = { ...running.release, game: after }
      await running.restart(...running.nodes)
      const ada = await running.join("Ada") as GameRoom<typeof after>
      await running.settle()
      assert.equal(ada.view.n, 2)
      near(ada.timeLeft("roll"), dueMs - world.nowMs, 1_500)
      await world.sleep(61_000)
      assert(ada.view.n > 10 && ada.view.n % 10 === 2)
    })
  })

  it("Math.random and Date give every node the same result, also after a long wait and a failover", () => {
    const Stamps = game({
      State: z.object({ openedAtMs: z.number(), stamps: z.array(z.object({ card: z.number(), atMs: z.number() })) }),
      setup: () => ({ openedAtMs: Date.now(), stamps: [] }),
      moves: { stamp: (state) => state.stamps.push({ card: Math.random(), atMs: Date.now() }) }
    })
    return story(way, Stamps, null, async (running, world, logs) => {
      const startMs = Date.now()
      const ada = await running.join("Ada") as GameRoom<typeof Stamps>
      const bo = await running.join("Bo") as GameRoom<typeof Stamps>
      near(ada.view.openedAtMs, startMs, 15_000)
      const stamp = async () => {
        await bo.moves.stamp()
        near(bo.view.stamps.at(-1)!.atMs, Date.now(), 1_500)
      }
      await stamp()
      await world.sleep(60_000)
      await stamp()
      await running.settle()
      const { stamps } = bo.view
      await running.killHost()
      await running.settle()
      await stamp()
      assert.deepEqual(bo.view.stamps.slice(0, 2), stamps)
      assert.doesNotMatch(logs.join(), /desync|differs/i)
    })
  })

  it("clients predict moves, dice and timers", () => {
    const Racing = game({
      prediction: { publicActions: true },
      State: z.object({ ticks: z.int(), rolls: z.array(z.int()), rang: z.array(z.int()) }),
      setup: () => ({ ticks: 0, rolls: [], rang: [] }),
      step: (state) => state.ticks++,
      moves: {
        roll: move(z.int(), (state, ms, ctx) => {
          state.rolls.push(ctx.random.int(1, 1e9))
          ctx.after(ms, "ring")
        })
      },
      timers: { ring: (state, ctx) => state.rang.push(ctx.now) }
    })
    return story(way, Racing, null, async (running, world, logs) => {
      const ada = await running.join("Ada") as GameRoom<typeof Racing>
      simulateNetwork(ada, { delay: 150 })
      const frames = async (count: number, holds = () => false) => {
        for (let frame = 0; frame < count && !holds(); frame++) await world.sleep(16).then(ada.frame)
      }
      await frames(200)
      const sent = ada.moves.roll(1_000)
      await frames(2)
      const { rolls } = ada.frame().view
      assert.deepEqual([rolls.length, ada.view.rolls], [1, []])
      await frames(200, () => ada.view.rolls.length > 0 && ada.frame().view.rang.length > 0)
      const { rang } = ada.frame().view
      assert.deepEqual([rang.length, ada.view.rang], [1, []])
      await sent
      await frames(60)
      assert.deepEqual([ada.view.rolls, ada.view.rang], [rolls, rang])
      assert.doesNotMatch(logs.join(), /desync|differs/i)
    })
  })
})

it("a committed game draws Math.random from its log, and fails a move that reads Date", () => {
  const Stamps = game({
    ordering: "committed",
    State: z.object({ seen: z.array(z.number()) }),
    setup: () => ({ seen: [] }),
    moves: { draw: (state) => state.seen.push(Math.random()), stamp: (state) => state.seen.push(Date.now()) }
  })
  return story("committed", Stamps, null, async (running, _world, logs) => {
    const ada = await running.join("Ada") as GameRoom<typeof Stamps>
    await ada.moves.draw()
    await running.settle()
    const { seen } = ada.view
    await running.killHost()
    await failureOf(ada.moves.stamp())
    assert.match(logs.join(), /A committed game has no clock/)
    assert.deepEqual((await running.join("Bo")).view, { seen })
  })
})

inModes(it)(["peers", "runners"] as const)("no client receives the private parts of the context: %s", (way) => {
  const draws = vi.spyOn(Draws.prototype, "below")
  onTestFinished(() => draws.mockRestore())
  const hooks = { onAuth: ({ token }) => ({ id: `account-of-${token}`, data: { purse: "private-purse" } }) }
  return story(way, Dice, hooks, async (running, world) => {
    const received: Array<Buffer> = []
    const tap = (endpoint) => ({
      ...endpoint,
      open: (events) =>
        endpoint.open({
          ...events,
          message: (body) => {
            received.push(Buffer.from(body))
            events.message(body)
          }
        })
    })
    const [ada] = await started(running, world, { playerOptions: { charm: "private-charm" } })
    await ada.moves.roll(3)
    await ada.moves.peek()
    const sam = await running.join("Sam", { spectate: true, tap }) as Page
    await ada.moves.say("public-chat")
    await running.killHost()
    await until(world, "the turn has not passed", () => sam.view!.missed > 0)
    const bytes = Buffer.concat(received)
    // Packed views are not aligned to bytes.
    const shifted = Array.from({ length: 8 }, (_, by) => [
      bytes.map((byte, at) => byte << by | (bytes[at + 1] ?? 0) >> 8 - by),
      bytes.map((byte, at) => byte >> by | (bytes[at + 1] ?? 0) << 8 - by)
    ]).flat()
    const has = (text: string | Buffer) => shifted.some((one) => Buffer.from(one).includes(text))
    const generators = new Set(draws.mock.contexts.map((one) => (one as Draws).next.key))
    assert(has("public-chat") && generators.size > 0)
    const keys = [...generators].flatMap((key) => [key, Buffer.from(key, "hex")])
    const secrets = [
      "private-charm",
      "private-purse",
      "account-of-Ada",
      "for the timer alone",
      "cover",
      "hidden",
      ...keys
    ]
    assert.deepEqual(secrets.filter(has), [])
  })
})

it("a failure is logged with its move or timer, and a suspended room's timer does not jump back", () => {
  const Broken = game({
    State: z.object({ n: z.int() }),
    setup: () => ({ n: 0 }),
    moves: { halve: move(z.int(), (state) => state.n = 0.5), arm: (_, ctx) => ctx.after(8_000, "fuse") },
    timers: { fuse: () => assert.fail("planted") },
    shownTimers: ["fuse"]
  })
  return story("peers", Broken, null, async (running, world, logs) => {
    const ada = await running.join("Ada") as GameRoom<typeof Broken>
    assert.match(
      await failureOf(ada.moves.halve("1" as never)),
      /^invalid: The move "halve" does not match its schema: arg/
    )
    assert.match(await failureOf(ada.moves.halve(1)), /^refused/)
    await ada.moves.arm()
    const whileSuspended: Array<number | null> = []
    ada.subscribe(() => ada.connection.status === "suspended" && whileSuspended.push(ada.timeLeft("fuse")))
    await world.sleep(10_000)
    near(whileSuspended[0] ?? null, 0)
    near(ada.timeLeft("fuse"), 0)
    assert.match(logs.join(), /rule=moves.halve[^]*rule=timers.fuse/)
  })
})

it("the inspector shows the game's own state, and rewinds its dice and timers", () =>
  devStory(Dice, null, async ({ control, inspect, running, world }) => {
    const [ada, bo] = await started(running, world)
    for (const page of [ada, bo]) page.onRollback(() => {})
    await ada.moves.peek()
    await ada.moves.roll(3)
    await bo.moves.roll(3)
    await world.sleep(2_000)
    const first = ada.view!.points
    await control("step", { by: -2, unit: "move" })
    const { deadlineInMs, state } = (await inspect()).position
    assert.deepEqual(Object.keys(state as object).sort(), ["hidden", "missed", "peeking", "points", "turn"])
    assert.deepEqual(
      [ada.view!.points, ada.view!.peeking, ada.privateView!.die],
      [{ 1: 0, 2: 0 }, [1], state.hidden[1]]
    )
    near(deadlineInMs, 1_500)
    await control("play")
    await ada.moves.roll(3)
    await bo.moves.roll(3)
    await world.sleep(2_000)
    assert.deepEqual([bo.view!.points, bo.view!.peeking], [first, []])
    await control("skip")
    assert.equal(bo.view!.missed, 1)
  }))
