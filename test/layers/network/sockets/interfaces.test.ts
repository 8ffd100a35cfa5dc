import { assert, describe, it } from "@effect/vitest"
import { Effect, Layer, Logger, TestClock } from "effect"
import { vi } from "vitest"
import * as BeatChannelUdp from "../../../../src/layers/network/health/BeatChannelUdp.ts"
import * as NodeIdentityFixed from "../../../../src/layers/network/identity/NodeIdentityFixed.ts"
import { InterfaceCache, interfaceCache, type Interfaces } from "../../../../src/layers/network/sockets/Interfaces.ts"
import * as Networks from "../../../../src/layers/network/sockets/Networks.ts"
import type { Heartbeat } from "../../../../src/protocol/Heartbeat.ts"
import { BeatChannel } from "../../../../src/services/network/BeatChannel.ts"
import { ClusterConfig } from "../../../../src/services/node/ClusterConfig.ts"
import { idOf } from "../../../../src/tools/transportkit/LinkNodes.ts"

const on = (address: string): Interfaces => ({
  wlan: [{ address, netmask: "255.255.255.0", family: "IPv4", internal: false }]
})

/** A machine whose answer is null while listing its interfaces fails. */
const machine = (answer: Interfaces | null) => {
  const state = { answer, calls: 0, nowMs: 0 }
  const cache = new InterfaceCache(() => {
    state.calls++
    if (state.answer === null) throw new Error("EAGAIN")
    return state.answer
  }, () => state.nowMs)
  return { cache, state }
}

describe("the machine's network interfaces", () => {
  it("are empty until the first successful call", () => {
    const { cache, state } = machine(null)
    assert.deepStrictEqual(cache.current(), {})
    Object.assign(state, { answer: on("192.0.2.5"), nowMs: 1_000 })
    assert.deepStrictEqual(cache.current(), on("192.0.2.5"))
  })

  it.effect("are listed once a second for all watchers, and an error changes nothing and is logged once", () => {
    const logged: Array<unknown> = []
    return Effect.gen(function*() {
      const { cache, state } = machine(on("192.0.2.5"))
      vi.spyOn(interfaceCache, "current").mockImplementation(() => cache.current())
      vi.spyOn(interfaceCache, "takeError").mockImplementation(() => cache.takeError())
      yield* Effect.addFinalizer(() => Effect.sync(() => vi.restoreAllMocks()))
      const seen: Array<string> = []
      for (let i = 0; i < 3; i++) {
        yield* Networks.watch(Networks.everywhere, ([first]) => void seen.push(first!.address))
      }
      const pass = (seconds: number) =>
        Effect.repeatN(Effect.zipRight(Effect.sync(() => state.nowMs += 500), TestClock.adjust(500)), 2 * seconds - 1)

      yield* pass(3)
      assert.strictEqual(state.calls, 4)
      state.answer = null
      yield* pass(3)
      assert.deepStrictEqual([state.calls, seen, logged.length], [7, [], 1])
      assert.deepStrictEqual(Networks.addressesOf(Networks.everywhere), ["192.0.2.5"])
      state.answer = on("192.0.2.6")
      yield* pass(1)
      assert.deepStrictEqual(seen, ["192.0.2.6", "192.0.2.6", "192.0.2.6"])
    }).pipe(
      Effect.scoped,
      Effect.provide(Logger.replace(Logger.defaultLogger, Logger.make(({ message }) => logged.push(message))))
    )
  })

  it.scoped("are listed at once when a peer has just fallen silent, but not while it rests or stays away", () =>
    Effect.gen(function*() {
      const { cache, state } = machine(on("192.0.2.5"))
      vi.spyOn(interfaceCache, "current").mockImplementation((maxAgeMs) => cache.current(maxAgeMs))
      yield* Effect.addFinalizer(() => Effect.sync(() => vi.restoreAllMocks()))
      const seen: Array<string> = []
      yield* Networks.watch(Networks.everywhere, ([first]) => void seen.push(first!.address))
      const channel = yield* BeatChannel
      const self = { address: "127.0.0.1", beatPort: channel.port, peerId: idOf(1) } as never
      const send = (heartbeat: Partial<Heartbeat>) => channel.send(self, heartbeat as Heartbeat)

      Object.assign(state, { answer: on("192.0.2.6"), nowMs: 200 })
      yield* send({ echoAgeMs: 60 })
      yield* send({ echoAgeMs: 150, rests: true })
      yield* send({ echoAgeMs: 150, idle: "patient" })
      yield* send({ echoAgeMs: 2_000 })
      assert.deepStrictEqual([state.calls, seen], [1, []])
      for (let peer = 0; peer < 4; peer++) yield* send({ echoAgeMs: 150 })
      assert.deepStrictEqual([state.calls, seen], [2, ["192.0.2.6"]])
    }).pipe(Effect.provide(Layer.provide(
      BeatChannelUdp.layer({ address: "127.0.0.1" }),
      Layer.merge(ClusterConfig.layer({}), NodeIdentityFixed.layer({ peerId: idOf(1), name: "Ada" }))
    ))))
})
