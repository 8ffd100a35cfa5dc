/** What two nodes without a STUN server report while their handshake is slow, in virtual time. */
import { Effect, HashMap, Logger, Option } from "effect"
import { assert, it } from "vitest"
import * as DriverClock from "../../../src/layers/webrtc/DriverClock.ts"
import * as VirtualTime from "../../../src/simulation/time/VirtualTime.ts"
import type { MeetingDriver, RtcDriver } from "../../../src/webrtc/Driver.ts"
import { inMemory, node, withoutStun } from "./network.ts"

interface Handshake {
  /** The delay of each message at the meeting server. */
  readonly signalMs: number
  /** How long ICE takes with a candidate. Null if there is no route. */
  readonly iceMs: number | null
  /** The founder's id and the newcomer's. The lower one dials. */
  readonly ids?: readonly [number, number]
}

/** The links of both nodes after `forMs`, and the `no-stun` warnings that they have logged. */
const attempt = ({ iceMs, ids: [founder, newcomer] = [1, 2], signalMs }: Handshake, forMs: number) => {
  const warnings: Array<string> = []
  const logger = Logger.make(({ annotations, message }) => {
    if (Option.contains(HashMap.get(annotations, "diagnosis"), "no-stun")) warnings.push(String(message))
  })
  const linked = Effect.gen(function*() {
    const network = yield* inMemory
    const { after } = yield* DriverClock.make
    network.connects = iceMs !== null
    const meeting: MeetingDriver = (topic, emit) => {
      const control = network.meeting(topic, emit)
      return (command) => command._tag === "publish" ? void after(signalMs, () => control(command)) : control(command)
    }
    const rtc: RtcDriver = (role, emit) => {
      const control = network.rtc(role, emit)
      return (command) =>
        command._tag === "candidate" ? void after(iceMs ?? 0, () => control(command)) : control(command)
    }
    const drivers = { meeting, rtc, probe: Effect.succeed(withoutStun) }
    const first = yield* node(drivers, founder)
    yield* Effect.sleep(10_000)
    const second = yield* node(drivers, newcomer)
    yield* Effect.sleep(forMs)
    return [yield* first.linked, yield* second.linked]
  })
  return { linked: VirtualTime.runSync(Effect.provide(linked, Logger.replace(Logger.defaultLogger, logger))), warnings }
}

it.each<Handshake>([
  { signalMs: 1_800, iceMs: 2_000, ids: [1, 2] },
  { signalMs: 1_800, iceMs: 2_000, ids: [2, 1] },
  { signalMs: 3_000, iceMs: 500, ids: [2, 1] }
])("does not blame STUN for the time that signals take: %j", (handshake) => {
  assert.deepEqual(attempt(handshake, 15_000), { linked: [1, 1], warnings: [] })
})

it("allows for a slow connection when it cannot tell that from a missing route", () => {
  const { linked, warnings } = attempt({ signalMs: 20, iceMs: 8_000 }, 10_000)
  assert.deepEqual([linked, warnings.length], [[1, 1], 2])
  for (const warning of warnings) assert.match(warning, /on the same network already, .*may just be slow/)
})

it.each([[20, 5_500], [1_500, 10_000]])(
  "reports a missing route, with signals of %i ms, in %i ms",
  (signalMs, forMs) => {
    const { linked, warnings } = attempt({ signalMs, iceMs: null }, forMs)
    assert.deepEqual([linked, warnings.length], [[0, 0], 2])
  }
)
