import { assert, it } from "vitest"
import { hear, type Heard } from "../../../../src/core/client/session/Hearing.ts"
import { Playback } from "../../../../src/core/diagnosis/replay/Playback.ts"
import * as Replay from "../../../../src/core/diagnosis/replay/Replay.ts"
import { verify } from "../../../../src/core/diagnosis/replay/Verify.ts"
import type { RoomId } from "../../../../src/protocol/Ids.ts"
import { history } from "../../../../src/tools/simulation/BotMatch.ts"
import { chimes } from "./chimes.ts"

it("a replay plays the events that it passes, again after seeking back, and none that it skips", () => {
  const game = chimes()
  const replay = Replay.of(game, history(game, 2, 90))
  assert.isNull(verify(game, replay))
  const playback = new Playback(game, replay, "replay--1" as RoomId)
  let heard: Heard | null = null
  const playFrom = (to: number) => {
    playback.steer({ to, isPlaying: true })
    return [0, 500, 500].flatMap((ms) => {
      playback.pass(ms)
      const hearing = hear(heard, playback.shown, { seat: null })
      heard = hearing.heard
      assert.isFalse(hearing.isGap)
      return hearing.events
    })
  }
  const [first, again, later] = [10, 10, 50].map(playFrom)
  assert.isNotEmpty(first!)
  assert.deepEqual(again, first)
  assert.isAtLeast(later![0]!.tick, 50)
})
