/** A shot hits what its player saw, at any round trip within the game's limit, and on every node. */
import assert from "node:assert/strict"
import { describe, it } from "vitest"
import { z } from "zod"
import Respawning, { pointsOf, radius } from "../../docs/examples/shooter/game.ts"
import { type GameRoom, simulateNetwork } from "../../src/browser/client/index.ts"
import { game, move } from "../../src/entries/games.ts"
import type { World } from "../layers/tab/evenings/World.ts"
import { slow } from "../setup/slow.ts"
import { failureOf } from "./guests.ts"
import type { Running } from "./harness/Running.ts"
import { story } from "./ways.ts"

/** Its targets never respawn, so every shot counts. */
const Shooter = game({
  ...Respawning.definition,
  join: (state: Record<number, object>, { seat }: { seat: number }) => {
    state[seat] = { x: 300, y: 50 + 50 * seat, heading: 0, health: 1_000, hits: 0 }
  }
} as never) as typeof Respawning

type Page = GameRoom<typeof Shooter>

const pair = async (running: Running, world: World, roundTripMs: number) => {
  const options = { track: pointsOf } as never
  const [ada, bo] = [await running.join("Ada", options), await running.join("Bo", options)] as [Page, Page]
  await running.settle()
  simulateNetwork(ada, { delay: roundTripMs / 2 })
  await world.sleep(1_000)
  return [ada, bo] as const
}

/** Bo runs to and fro. Ada fires at where she draws him, or this far beside. Returns her hits. */
const duel = async (world: World, ada: Page, bo: Page, shots: number, beside = 0) => {
  const before = ada.view[ada.seat!]!.hits
  const fired: Array<Promise<void>> = []
  for (let frame = -30; fired.length < shots; frame++) {
    if (frame % 30 === 0) bo.setInput(frame % 60 === 0 ? 1 : -1)
    const [x, y] = ada.frame().points[bo.seat!]!
    if (frame >= 0 && frame % 13 === 0) fired.push(ada.moves.fire([x! + beside, y!]))
    await world.sleep(16)
  }
  await Promise.all(fired)
  return ada.view[ada.seat!]!.hits - before
}

describe.each(["runners", "tabs"] as const)("%s", (way) => {
  slow(it.each([100, 150]))(
    "a round trip of %i ms changes no shot",
    (roundTripMs) =>
      story(way, Shooter, null, async (running, world) => {
        const [ada, bo] = await pair(running, world, roundTripMs)
        assert.equal(await duel(world, ada, bo, 15, radius - 0.5), 15)
        assert.equal(await duel(world, ada, bo, 8, radius + 0.5), 0)
        assert.equal(await duel(world, ada, bo, 8, -radius - 0.5), 0)
      })
  )

  it("a shot that the old host never got hits on the new one", () =>
    story(way, Shooter, null, async (running, world) => {
      const [ada, bo] = await pair(running, world, 40)
      const host = await running.host()
      await duel(world, ada, bo, 2)
      bo.setInput(1)
      for (let frame = 0; frame < 20; frame++) await world.sleep(16).then(ada.frame)
      const [x, y] = ada.frame().points[bo.seat!]!
      const shot = ada.moves.fire([x! + radius - 0.5, y!])
      running.kill(host)
      await shot
      await world.sleep(500)
      assert.equal(bo.view[ada.seat!]!.hits, 3)
    }))
})

it("beyond the limit, most shots at a running player miss", () =>
  story("runners", Shooter, null, async (running, world) => {
    const [ada, bo] = await pair(running, world, 600)
    assert.ok(await duel(world, ada, bo, 20) < 8)
  }))

it("an input is stamped too, and so is a move that its schema transforms", () => {
  const Runner = game({
    tickRate: 30,
    State: z.object({ x: z.int(), seen: z.array(z.number()) }),
    Input: z.object({ looks: z.boolean() }),
    setup: () => ({ x: 0, seen: [] }),
    rewind: { ms: 300, of: ({ x }) => ({ runner: [x] }) },
    step: (state, inputs, ctx) => {
      for (const { input, seat } of inputs) if (input.looks) state.seen.push(ctx.seen(seat)["runner"]![0]!)
      state.x += 10
    },
    moves: { look: move(z.string().trim(), (state, _, ctx) => state.seen.push(ctx.seen(ctx.seat)["runner"]![0]!)) }
  })
  return story("runners", Runner, null, async (running, world) => {
    const track = ({ x }: { x: number }) => ({ runner: [x] })
    const ada = await running.join("Ada", { track } as never) as GameRoom<typeof Runner>
    simulateNetwork(ada, { delay: 60 })
    for (let frame = 0; frame < 90; frame++) await world.sleep(16).then(ada.frame)
    const drawn = ada.frame().points["runner"]![0]!
    ada.setInput({ looks: true })
    await ada.moves.look(" ")
    await world.sleep(500)
    assert.equal(ada.view.seen.length, 2)
    for (const seen of ada.view.seen) assert.ok(Math.abs(seen - drawn) <= 0.051, `${seen} and ${drawn}`)
  })
})

it("a page that predicts the other players is refused", () =>
  story("runners", Shooter, null, async (running) => {
    const joined = running.join("Ada", { track: pointsOf, predicts: "everything" } as never)
    assert.match(await failureOf(joined), /^invalid: .*draws no past/)
  }))
