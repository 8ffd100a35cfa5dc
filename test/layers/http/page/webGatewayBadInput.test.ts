import { assert, describe, it } from "@effect/vitest"
import { Effect, Metric, MetricState, TestClock } from "effect"
import { subscribe, unsubscribe } from "node:diagnostics_channel"
import type { Socket } from "node:net"
import { invalidMessagesMax, slowAfterMs } from "../../../../src/layers/clients/sessions/ClientSession.ts"
import { decodeBody } from "../../../../src/protocol/Frame.ts"
import { Gather } from "../../../../src/showcase/games/gather/Gather.ts"
import { varied } from "../../../setup/definition.ts"
import { ScreenClient } from "../../clients/sessions/sessionClient.ts"
import { eventually, eventuallyEffect, gone, house, ticks, token } from "./gatewayHouse.ts"

/** Opens a client and returns it with the server's end of its connection. */
const withServerSocket = <R>(open: Effect.Effect<ScreenClient, never, R>) =>
  Effect.gen(function*() {
    const accepted: Array<Socket> = []
    const onSocket = (message: unknown) => void accepted.push((message as { socket: Socket }).socket)
    subscribe("net.server.socket", onSocket)
    const client = yield* Effect.ensuring(open, Effect.sync(() => unsubscribe("net.server.socket", onSocket)))
    assert.lengthOf(accepted, 1)
    return [client, accepted[0]!] as const
  })

describe("WebGateway: bad input", () => {
  it.scoped(
    "20,000 garbage messages are counted, and disconnect only their senders",
    () =>
      Effect.gen(function*() {
        const { game, gateway, open } = yield* house()
        const player = yield* open
        player.join("main", token(1))
        yield* Effect.promise(() => player.message("snapshot"))
        let seed = 1
        const random = () => (seed = (seed * 48271) % 0x7fffffff) / 0x7fffffff
        const garbage = (): Uint8Array => {
          const bytes = Uint8Array.from({ length: Math.floor(random() * 80) }, () => Math.floor(random() * 256))
          if (random() < 0.5 && bytes.length > 0) bytes[0] = Math.floor(random() * 3)
          return bytes
        }
        let sent = 0
        while (sent < 20_000) {
          const vandal = yield* open
          yield* Effect.promise(() => vandal.message("welcome"))
          for (let i = 0; i < 500; i++, sent++) {
            if (random() < 0.9) vandal.socket.send(garbage())
            else vandal.socket.send(String(random()))
          }
          const { code } = yield* gone(vandal)
          assert.isTrue(code === 1008 || code === 1006, `closed with ${code}`)
          yield* ticks(game, 1)
        }
        // The minimum number decoded from each sender before it was disconnected.
        assert.isTrue((yield* gateway.rejected) >= (20_000 / 500) * invalidMessagesMax)
        const room = game.rooms.get("main")!
        yield* ticks(game, 1)
        yield* Effect.promise(() => player.until("the newest view", () => player.receiver.shown?.view.seq === room.seq))
        assert.isNull(player.closed)
      })
  )

  it.scoped("an oversized message or an invalid input changes nothing", () =>
    Effect.gen(function*() {
      const { game, gateway, open } = yield* house()
      const screen = yield* open
      screen.join("main", token(1))
      yield* Effect.promise(() => screen.message("snapshot"))
      const bad: ReadonlyArray<ReadonlyArray<unknown>> = [
        [[1, { dx: 2, dy: 0 }]],
        [[1, { dx: 0, dy: 0, extra: 1 }]],
        [[1, null]],
        [[2, { dx: 0, dy: 1 }], [1, { dx: 0, dy: 1 }]],
        [[1, { dx: 0, dy: 1 }], [3, { dx: 0, dy: 1 }]],
        [[0, { dx: 0, dy: 1 }]],
        Array.from({ length: 65 }, (_, index) => [index + 1, { dx: 0, dy: 1 }])
      ]
      for (const inputs of bad) screen.say({ _tag: "inputs", epoch: 1, inputs })
      screen.say({ _tag: "ping", at: 7 })
      yield* Effect.promise(() => screen.message("pong"))
      assert.strictEqual(yield* gateway.rejected, bad.length)
      assert.strictEqual(game.rooms.get("main")!.seats.get(1)!.waiting.size, 0)
      screen.socket.send(new Uint8Array(20_000))
      assert.strictEqual((yield* gone(screen)).code, 1009)
    }))

  it.scoped("inputs beyond the rate limit are dropped", () =>
    Effect.gen(function*() {
      const { game, open } = yield* house()
      const screen = yield* open
      screen.join("main", token(1))
      yield* Effect.promise(() => screen.message("snapshot"))
      for (let number = 1; number <= 2000; number++) {
        screen.say({ _tag: "inputs", epoch: 1, inputs: [[number, { dx: (number % 3) - 1, dy: 0 }]] })
      }
      yield* eventually(() => game.rooms.get("main")!.seats.get(1)!.waiting.size >= 10)
      assert.isNull(screen.closed)
      assert.isTrue(game.rooms.get("main")!.seats.get(1)!.waiting.size < 1000)
    }))

  it.scoped(
    "a client that reads nothing has its views skipped and is then closed, without affecting the others",
    () =>
      Effect.gen(function*() {
        // Every view is larger than `busyBytes`.
        const big = varied(Gather, {
          View: undefined,
          ahead: undefined,
          predict: undefined,
          view: (state) => ({ state, ballast: String(Math.random()).repeat(8_000) })
        })
        const { game, gateway, open } = yield* house({ game: big })
        const [lazy, toLazy] = yield* withServerSocket(open)
        const brisk = yield* open
        lazy.join("main")
        brisk.join("main")
        yield* Effect.promise(() => Promise.all([lazy.message("snapshot"), brisk.message("snapshot")]))
        const room = game.rooms.get("main")!
        const skipped = Effect.map(Metric.snapshot, (all) => {
          const found = all.find(({ metricKey }) => metricKey.name === "hostless_views_skipped_total")?.metricState
          return found !== undefined && MetricState.isCounterState(found) ? Number(found.count) : 0
        })
        const receivesNewest = (client: ScreenClient) =>
          Effect.promise(() => client.until("the newest view", () => client.receiver.shown?.view.seq === room.seq))
        const tenTicks = Effect.repeatN(Effect.zipRight(ticks(game, 1), receivesNewest(brisk)), 9)

        // The kernel grows a socket's buffers whenever it likes, so pausing the reader does not reliably block the writer.
        // A corked socket behaves like one whose kernel buffers are full.
        const skippedBefore = yield* skipped
        toLazy.cork()
        yield* tenTicks
        assert.isAtLeast((yield* skipped) - skippedBefore, 8)
        toLazy.uncork()
        yield* receivesNewest(lazy)
        assert.isAtMost(lazy.receptions.length, brisk.receptions.length - 8)

        toLazy.cork()
        yield* tenTicks
        yield* TestClock.adjust(slowAfterMs - 1)
        yield* tenTicks
        assert.strictEqual(yield* gateway.screens, 2)
        yield* TestClock.adjust(1)
        yield* tenTicks
        yield* eventuallyEffect(Effect.map(gateway.screens, (count) => count === 1))
        assert.isNull(brisk.closed)
      })
  )

  it.scoped("stopping the page server closes its clients' connections", () =>
    Effect.gen(function*() {
      const screen = yield* Effect.scoped(Effect.gen(function*() {
        const { page } = yield* house()
        const opened = yield* Effect.promise(() => ScreenClient.open(page))
        yield* Effect.promise(() => opened.message("welcome"))
        return opened
      }))
      yield* gone(screen)
      assert.isDefined(decodeBody(screen.frames[0]!))
    }))
})
