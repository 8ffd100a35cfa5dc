/** A broker session notices a dying connection, whatever its callers are waiting for. */
import { assert, it } from "@effect/vitest"
import { Effect, Fiber } from "effect"
import { type BrokerDriver, type DriverEvents, lost } from "../../../../src/layers/network/broker/BrokerDriver.ts"
import * as BrokerSession from "../../../../src/layers/network/broker/BrokerSession.ts"

const turn = Effect.async<void>((resume) => void setImmediate(() => resume(Effect.void)))

/** A generous timeout, so that a deadlock fails the test instead of hanging it. */
const attemptsMax = 1_000

it.scopedLive("a subscription during a disconnect waits for the next connection without blocking it", () =>
  Effect.gen(function*() {
    let attempts = 0
    const connections: Array<{ readonly events: DriverEvents; dead: boolean }> = []
    const driver: BrokerDriver = {
      name: "a broker",
      connect: Effect.fnUntraced(function*(events) {
        const connection = { events, dead: false }
        connections.push(connection)
        // Like a real connection, it flushes published messages before closing.
        yield* Effect.addFinalizer(() => turn)
        return {
          publish: (to, datagram, from) => {
            if (!connection.dead) events.receive(to, datagram, from)
          },
          subscribe: () => {
            if (!connection.dead) return Effect.void
            return ++attempts > attemptsMax
              ? Effect.dieMessage("it tries without end")
              : Effect.tryPromise({ try: () => Promise.reject(new Error()), catch: () => lost("closed") })
          },
          unsubscribe: () => {},
          isTaken: () => Effect.succeed(false)
        }
      })
    }
    const { broker } = yield* BrokerSession.make(driver)
    const [first] = connections
    first!.dead = true
    const subscriber = yield* Effect.fork(broker.subscribe("x", { receive: () => {}, undelivered: () => {} }))
    yield* Effect.yieldNow()
    first!.events.lost(lost("closed"))
    yield* Fiber.join(subscriber)
    assert.lengthOf(connections, 2)
    // Late events from the first connection are ignored.
    first!.events.lost(lost("closed, too"))
    yield* broker.subscribe("y", { receive: () => {}, undelivered: () => {} })
    assert.lengthOf(connections, 2)
    assert.isBelow(attempts, 10)
  }))

it.scopedLive("a synchronous throw from the library costs one datagram or attempt, and crashes nothing", () =>
  Effect.gen(function*() {
    const heard: Array<string> = []
    const refused = new Set<string>()
    /** Each call throws the first time. */
    const refuse = (what: string): void => {
      if (refused.has(what)) return
      refused.add(what)
      throw new Error(`no ${what}`)
    }
    const { broker } = yield* BrokerSession.make({
      name: "a broker",
      connect: (events) =>
        Effect.succeed({
          publish: (to, datagram, from) => {
            refuse(`datagram to ${to}`)
            events.receive(to, datagram, from)
          },
          subscribe: (subject) => Effect.sync(() => refuse(`subscription to ${subject}`)),
          unsubscribe: () => refuse("end of a subscription"),
          isTaken: (subject) => {
            refuse(`question for ${subject}`)
            return Effect.succeed(true)
          }
        })
    })
    const end = yield* broker.subscribe("x", {
      receive: (datagram) => heard.push(new TextDecoder().decode(datagram)),
      undelivered: () => {}
    })
    for (const word of ["one", "two"]) broker.publish("x", new TextEncoder().encode(word), "x")
    assert.deepStrictEqual(heard, ["two"])
    assert.isTrue(yield* broker.isTaken("x"))
    end()
  }))
