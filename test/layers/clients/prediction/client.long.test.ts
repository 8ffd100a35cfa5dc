import { assert, describe, it, vi } from "vitest"
import { prepare } from "../../../../src/entries/games.ts"
import { atRink, frameMs, settleMs, stridesOf } from "./rinks.ts"
import { Skaters, skatersWith, speed, type State, step, track, view as viewOf } from "./skaters.ts"

describe.each(["peers", "runners", "tabs"] as const)("at 200 ms, with %s", (shape) => {
  it("draws a player's move in the next frame, and ends with the same exact state for everyone", () =>
    atRink(shape, Skaters, async ({ join, world }) => {
      const [ada, bo, eve] = [await join(), await join(), await join({ spectate: true })]
      await world.sleep(settleMs)
      bo.room.setInput(1)
      const from = bo.frames.length
      await world.sleep(frameMs)
      assert.isAbove(bo.frames[from]!.view.skaters[bo.seat]!.x, 0)
      assert.isAbove(bo.frames[from]!.points[bo.seat]![0]!, 0)
      assert.isAtLeast(bo.frames[from]!.prediction!.depthTicks, 12)
      assert.strictEqual(bo.room.view.skaters[bo.seat]!.x, 0)
      await world.sleep(1_000)
      for (const stride of stridesOf(bo.frames.slice(from), bo.seat)) assert.closeTo(stride, speed, speed / 3)

      // The others learn of the move 12 ticks late, and glide there.
      assert.isAbove(Math.max(...ada.frames.slice(-60).map(({ prediction }) => prediction!.correctionsPerSecond)), 0)
      assert.isBelow(Math.max(...stridesOf(ada.frames.slice(-70), bo.seat)), 5 * speed)
      assert.isAbove(ada.frames.at(-1)!.points[bo.seat]![0]!, ada.room.view.skaters[bo.seat]!.x + 10 * speed)
      assert.closeTo(stridesOf(eve.frames.slice(-2), bo.seat)[0]!, speed, speed / 3)
      assert.isBelow(eve.frames.at(-1)!.prediction!.depthTicks, 9)

      bo.room.setInput(0)
      await world.sleep(1_000)
      const { x } = bo.room.view.skaters[bo.seat]!
      assert.notStrictEqual(x, Math.round(x))
      for (const { frames, room } of [ada, bo, eve]) {
        assert.deepStrictEqual(room.view.skaters, bo.room.view.skaters)
        assert.deepStrictEqual(frames.at(-1)!.points[bo.seat], [x])
      }
    }))

  it("keeps moving while the host is silent, and counts the inputs made meanwhile", () =>
    atRink(shape, Skaters, async ({ join, silenceHost, world }) => {
      const players = []
      for (const name of ["Ada", "Bo", "Cy"]) players.push({ name, ...await join({ name, delay: 10 }) })
      await world.sleep(settleMs)
      const { frames, room, seat } = players.find(({ name, room }) => room.connection.hostPlayer !== name)!
      room.setInput(1)
      await world.sleep(500)
      const [from, { epoch }] = [frames.length, room.connection]
      await silenceHost()
      await world.sleep(200)
      room.setInput(-1)
      await world.sleep(frameMs)
      assert.strictEqual(frames.at(-1)!.view.skaters[seat]!.dx, -1)
      assert.isTrue(await world.until(() => room.connection.epoch > epoch, 20_000))
      await world.sleep(3_000)
      const strides = stridesOf(frames.slice(from), seat).map(Math.abs)
      assert.isBelow(Math.max(...strides), 2 * speed)
      assert.isAtMost(strides.slice(0, 24).filter((stride) => stride < speed / 3).length, 1)
      assert.strictEqual(room.view.skaters[seat]!.turns, 2)
      assert.isBelow(frames.at(-1)!.prediction!.depthTicks, 20)
    }))
})

/** Counts the calls of `step` in one client. */
const counting = () => {
  const counts = { steps: 0 }
  const counted: typeof step = (...given) => {
    counts.steps++
    step(...given)
  }
  return { counts, game: skatersWith({ step: counted }) }
}

describe("prediction", () => {
  it("computes each tick once while its own inputs land on their ticks", () =>
    atRink("peers", Skaters, async ({ join, world }) => {
      const { counts, game } = counting()
      const { frames, room } = await join({ game })
      await world.sleep(settleMs)
      counts.steps = 0
      for (let turn = 0; turn < 20; turn++) {
        room.setInput(turn % 2 === 0 ? 1 : -1)
        await world.sleep(100)
      }
      assert.isTrue(frames.slice(-120).every(({ prediction }) => prediction!.correctionsPerSecond === 0))
      // Each tick is predicted once and decoded once. An input can repeat the tick under way.
      assert.isAtMost(counts.steps, 2 * 120 + 20 + 6)
    }))

  it("shows an input after the input delay", () =>
    atRink("peers", skatersWith({ prediction: { inputDelayTicks: 4 } }), async ({ join, world }) => {
      // The node enforces the delay by the round trip of its own probes, which `simulateNetwork` does not slow down.
      const { frames, room, seat } = await join({ delay: 0 })
      await world.sleep(settleMs)
      room.setInput(1)
      const from = frames.length
      await world.sleep(1_000)
      assert.oneOf(frames.slice(from).findIndex(({ view }) => view.skaters[seat]!.dx === 1), [3, 4])
      assert.strictEqual(frames.at(-1)!.prediction!.correctionsPerSecond, 0)
    }))

  it("steps only while a match is being played, and not beyond its end", () => {
    const race = skatersWith({
      players: { min: 1, max: 1 },
      step: (state: State, inputs, ctx) => {
        step(state, inputs, ctx)
        if (state.flag !== null) ctx.end({ winner: state.flag })
      }
    })
    return atRink("peers", race, async ({ join, world }) => {
      const { frames, room } = await join({ track: (seen) => seen === null ? {} : track(seen) })
      await world.sleep(settleMs)
      room.setReady()
      room.setInput(1)
      assert.isTrue(await world.until(() => room.match!.stage === "playing", 10_000))
      assert.isTrue(frames.slice(0, -4).every(({ view }) => (view?.steps ?? 0) === 0))
      assert.isTrue(await world.until(() => room.match!.stage === "over", 10_000))
      await world.sleep(500)
      assert.strictEqual(Math.max(...frames.map(({ view }) => view?.steps ?? 0)), room.view.steps)
      assert.strictEqual(frames.at(-1)!.prediction!.depthTicks, 0)
    })
  })

  it.each(["step", "view"] as const)("survives a %s that throws in a tick that never happens", (rule) => {
    const game = skatersWith({
      [rule]: (...given: Parameters<typeof step>) => {
        if (Object.values(given[0].skaters).some(({ x }) => x < -9)) throw new Error("thin ice")
        return rule === "step" ? step(...given) : viewOf(given[0])
      }
    })
    const warn = vi.spyOn(console, "warn").mockImplementation(() => {})
    return atRink("peers", game, async ({ join, world }) => {
      const [ada, bo] = [await join({ delay: 0 }), await join()]
      await world.sleep(settleMs)
      ada.room.setInput(-1)
      await world.sleep(400)
      ada.room.setInput(0)
      await world.sleep(1_000)
      assert.lengthOf(warn.mock.calls, 1)
      assert.strictEqual(bo.room.connection.status, "connected")
      assert.isAbove(bo.frames.at(-1)!.view.steps, bo.room.view.steps + 10)
    }).finally(() => warn.mockRestore())
  })

  it("runs rules that need preparing", async () => {
    let isLoaded = false
    const game = skatersWith({
      prepare: async () => isLoaded = true,
      step: (...given) => {
        assert.isTrue(isLoaded)
        step(...given)
      }
    })
    await prepare(game)
    await atRink("tabs", game, async ({ join, world }) => {
      const { room, seat } = await join()
      room.setInput(1)
      assert.strictEqual(room.frame().view.skaters[seat]!.dx, 1)
      assert.isTrue(await world.until(() => room.view.skaters[seat]!.dx === 1, 2_000))
    })
  })

  it("is absent from the frames of a game without the option", () =>
    atRink("peers", skatersWith({ prediction: false }), async ({ join }) => {
      assert.isUndefined((await join()).room.frame().prediction)
    }))
})
