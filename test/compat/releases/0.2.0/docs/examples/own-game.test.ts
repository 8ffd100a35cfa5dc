import { expect, it } from "@effect/vitest"
import { Effect, Fiber, Layer, Stream, TestClock } from "effect"
import { BotsPlaying, VirtualLan, VirtualNode } from "hostless/layers"
import { mainRoom } from "hostless/protocol"
import { GameClient, NodeStatus } from "hostless/services"
import { VirtualTime } from "hostless/simulation"
import { Taps } from "./own-game.js"

/** The host is killed while Cleo plays at the other node. */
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

it("a player's points outlive the host, in whatever order things happen", { timeout: 60_000 }, () => {
  for (let seed = 1; seed <= 3; seed++) {
    const [before, after] = VirtualTime.runSync(killed, { seed })
    expect(after).toBeGreaterThan(before)
  }
})

/** What a program of yours may do: it says so where there is nothing to see for too long. */
const seen = Effect.flatMap(GameClient, ({ watch }) =>
  Effect.timeoutTo(Stream.runHead(watch(mainRoom)), {
    duration: "5 seconds",
    onSuccess: () => "the room is there",
    onTimeout: () => "nobody hosts"
  }))

it.effect("who sees no room is told after five seconds", () =>
  Effect.gen(function*() {
    const alone = Layer.mock(GameClient, { watch: () => Stream.never })
    const told = yield* Effect.fork(Effect.provide(seen, alone))
    yield* TestClock.adjust("5 seconds")
    expect(yield* Fiber.join(told)).toBe("nobody hosts")
  }))
