// @duration 45 s
/** A room at relays with the default limits of strfry, nostream and nostr-rs-relay, in virtual time. */
import { Effect, Logger, LogLevel } from "effect"
import { assert, it } from "vitest"
import * as VirtualTime from "../../../src/simulation/time/VirtualTime.ts"
import { allOf } from "../../../src/webrtc/Driver.ts"
import * as Nostr from "../../../src/webrtc/Nostr.ts"
import { mockRelay, nostream, nostrRsRelay, strfry } from "./mockRelay.ts"
import { inMemory, node } from "./network.ts"

/** Each virtual minute takes more than a second. `RELAY_MINUTES=120` plays for two hours. */
const minutes = Number(process.env["RELAY_MINUTES"] ?? 15)

const room = Effect.gen(function*() {
  const { created, rtc } = yield* inMemory
  const relays = yield* Effect.forEach([strfry(), nostream(), nostrRsRelay()], (policy) => mockRelay(policy))
  const drivers = relays.map(({ clock, websocket }, at) => Nostr.driver([`ws://relay${at}`], websocket, { clock }))
  const players = yield* Effect.forEach(
    [2, 3, 4, 5, 6, 7, 8, 9],
    (n) => Effect.zipLeft(node({ rtc, meeting: allOf(drivers) }, n), Effect.sleep(2_000))
  )
  const connections = created()
  for (let period = 0; period < minutes / 15; period++) {
    const before = relays.map(({ events }) => events.length)
    yield* Effect.sleep("15 minutes")
    const sent = relays.map(({ events }, at) => events.length - before[at]!)
    assert.isAtMost(Math.max(...sent), 30, "events in a quarter of an hour")
    for (const { linked } of players) assert.equal(yield* linked, 7)
  }
  assert.equal(created(), connections, "no link was lost")
  assert.deepEqual(relays.map(({ opened }) => opened), [8, 8, 8])

  // The lower id dials, so the newcomers have ids on both sides of the players'.
  for (const [at, n] of [10, 1, 11].entries()) {
    yield* Effect.scoped(Effect.gen(function*() {
      const ninth = yield* node({ rtc, meeting: drivers[at]! }, n)
      yield* Effect.sleep(500)
      assert.equal(yield* ninth.linked, 8, `links through relay ${at}`)
    }))
    yield* Effect.sleep(5_000)
  }
  for (const { dropped, events } of relays) {
    assert.deepEqual([dropped, events.filter(({ refusal }) => refusal !== null).length], [0, 0])
  }
})

it("eight linked nodes send a relay at most 120 events an hour, and a ninth still joins at once", () => {
  VirtualTime.runSync(Logger.withMinimumLogLevel(Effect.scoped(room), LogLevel.None), {
    seed: 1,
    timeLimit: `${minutes + 60} minutes`
  })
})
