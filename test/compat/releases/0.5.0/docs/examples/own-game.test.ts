import { expect, it } from "@effect/vitest"
import { Effect, Fiber, Layer, Stream, TestClock } from "effect"
import { BotsPlaying, VirtualLan, VirtualNode } from "hostless/layers"
import { mainRoom } from "hostless/protocol"
import { GameClient, NodeStatus } from "hostless/services"
import { VirtualTime } from "hostless/simulation"
import { Taps } from "./own-game.js"

/** The host is killed while Cleo plays on the other node. */
const killed = Effect.gen(function*() {
  const lan = yield* VirtualLan.make()
  const ada = yield* VirtualNode.start(lan, { game: Taps, rank: 2 })
  const bo = yield* VirtualNode.start(lan, { game: Taps, rank: 1 })
  const bot = BotsPlaying.play({ room: mainRoom, profile: { name: "Cleo", color: "#3f9bdc" } })
  yield* Effect.forkScoped(bo.run(bot))
  const score = bo.run(
    Effect.map(Effect.flatMap(NodeStatus, (node) => node.status), ({ players }) => players[0]!.score)
  )
  yield* Effect.sleep("5 seconds")
  const before = yield* score
  yield* ada.kill
  yield* Effect.sleep("1 second")
  return [before, yield* score] as const
})

it("a player keeps scoring after the host is killed", { timeout: 60_000 }, () => {
  for (let seed = 1; seed <= 3; seed++) {
    const [before, after] = VirtualTime.runSync(killed, { seed })
    expect(after).toBeGreaterThan(before)
  }
})

/** The code under test: waits up to five seconds for the first view. */
const seen = Effect.flatMap(GameClient, ({ watch }) =>
  Effect.timeoutTo(Stream.runHead(watch(mainRoom)), {
    duration: "5 seconds",
    onSuccess: () => "connected",
    onTimeout: () => "no host"
  }))

it.effect("reports a missing host after five seconds", () =>
  Effect.gen(function*() {
    const alone = Layer.mock(GameClient, { watch: () => Stream.never })
    const waiting = yield* Effect.fork(Effect.provide(seen, alone))
    yield* TestClock.adjust("5 seconds")
    expect(yield* Fiber.join(waiting)).toBe("no host")
  }))
