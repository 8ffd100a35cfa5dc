import { assert, it } from "vitest"
import { Play } from "../../../../src/browser/client/Play.ts"
import * as ActionQueue from "../../../../src/core/client/session/ActionQueue.ts"
import * as Room from "../../../../src/core/room/Room.ts"
import type { Epoch, RoomId, SeatId } from "../../../../src/protocol/Ids.ts"
import { after, opened } from "../../hosting/events/hosting.ts"
import { Skaters, skatersWith, speed, step, track } from "./skaters.ts"

const tickMs = 1_000 / 60

/** Four seconds at 200 ms in which the other player turns every 5 ticks. `costMs` is the price of a step in each frame. */
const played = (costMs: (frame: number) => number, budgetMs?: number) => {
  let [spentMs, frame] = [0, 0]
  const costly: typeof step = (...given) => {
    spentMs += costMs(frame)
    step(...given)
  }
  const play = new Play(60, () => true, { stopwatchMs: () => spentMs, actions: () => ActionQueue.empty })
  play.use({ game: skatersWith({ step: costly }), track, budgetMs }, 60)
  play.seated(1 as SeatId)
  play.predictor!.measured(200)
  let state = after(Skaters, opened(Skaters), { _tag: "tick", inputs: [[1, 1, 1]] })
  const frames = []
  for (; frame < 240; frame++) {
    const inputs = frame % 5 === 0 ? [[2, frame / 5 + 1, frame % 2 === 0 ? 1 : -1]] : []
    state = after(Skaters, state, { _tag: "tick", inputs })
    play.viewed({ epoch: 1 as Epoch, view: Room.view(Skaters, state) }, 1 as SeatId, frame * tickMs)
    const before = spentMs
    const { points, prediction } = play.draw(frame * tickMs + 2)!
    frames.push({ ms: spentMs - before, x: points[1]![0]!, depth: prediction!.depthTicks })
  }
  return { frames, play, state }
}

it("light rules are predicted a whole round trip ahead, even after one slow frame", () => {
  for (const { depth } of played((frame) => frame === 100 ? 20 : 0.1).frames) assert.strictEqual(depth, 13)
})

it.each([[2, undefined, 8], [1, 4, 4]])(
  "a step of %i ms gets less depth within the budget %s",
  (costMs, given, budgetMs) => {
    const frames = played(() => costMs, given).frames.slice(30)
    for (const [at, { depth, ms, x }] of frames.entries()) {
      assert.isAtMost(ms, budgetMs)
      assert.oneOf(depth, [2, 3, 4])
      if (at > 0) assert.closeTo(x - frames[at - 1]!.x, speed, speed / 3)
    }
  }
)

it("a step that exceeds the budget by itself runs once a frame", () => {
  for (const { ms } of played(() => 12).frames.slice(5)) assert.isAtMost(ms, 12)
})

it("the depth returns when the device gets faster", () => {
  assert.strictEqual(played((frame) => frame < 100 ? 2 : 0.1).frames.at(-1)!.depth, 13)
})

it("a replay is drawn as it was recorded", () => {
  const { play, state } = played(() => 0)
  const view = { ...Room.view(Skaters, state), room: "replay--1" as RoomId }
  play.enter()
  play.viewed({ epoch: 1 as Epoch, view }, null, 5_000)
  assert.deepStrictEqual(play.draw(6_000), { view: view.game, points: track(view.game as never) })
})
