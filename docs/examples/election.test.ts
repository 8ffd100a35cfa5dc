import { expect, it } from "@effect/vitest"
import { Effect, TestClock } from "effect"
import { VirtualLan, VirtualNode } from "hostless/layers"
import { Election } from "hostless/services"
import { Taps } from "./own-game.js"

const standing = Effect.flatMap(Election, (election) => election.standing)

it.scoped("the next node takes over from a crashed host", () =>
  Effect.gen(function*() {
    const lan = yield* VirtualLan.make()
    const ada = yield* VirtualNode.start(lan, { game: Taps, rank: 2 })
    const bo = yield* VirtualNode.start(lan, { game: Taps, rank: 1 })
    yield* TestClock.adjust("2 seconds")
    const before = yield* bo.run(standing)
    expect(before.reign?.host).toBe(ada.peerId)

    yield* ada.kill
    yield* TestClock.adjust("1 second")
    const after = yield* bo.run(standing)
    expect(after.role).toBe("host")
    expect(after.reign!.epoch).toBeGreaterThan(before.reign!.epoch)
  }), 60_000)
