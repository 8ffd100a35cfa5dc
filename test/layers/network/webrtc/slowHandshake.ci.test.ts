/** What two nodes without a STUN server do and report while their handshake is slow, in virtual time. */
import { Effect, HashMap, Logger, Option } from "effect"
import { assert, it } from "vitest"
import type { MeetingDriver, RtcDriver } from "../../../../src/browser/webrtc/Driver.ts"
import * as DriverClock from "../../../../src/layers/network/webrtc/DriverClock.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { inMemory, node, withoutStun } from "./network.ts"

interface Handshake {
  /** The delay of each message at the meeting server. */
  readonly signalMs: number
  /** How long ICE takes with a candidate. Null if there is no route. */
  readonly iceMs: number | null
  /** The delay of each message on a data channel. */
  readonly channelMs?: number
  /** The founder's id and the newcomer's. The lower one dials. */
  readonly ids?: readonly [number, number]
}

/** The links of both nodes after `forMs`, their `no-stun` warnings, and how many peer connections they have made. */
const attempt = ({ channelMs, iceMs, ids: [founder, newcomer] = [1, 2], signalMs }: Handshake, forMs: number) => {
  const warnings: Array<string> = []
  const counts = { answers: 0, probes: 0 }
  const logger = Logger.make(({ annotations, message }) => {
    if (Option.contains(HashMap.get(annotations, "diagnosis"), "no-stun")) warnings.push(String(message))
  })
  const run = Effect.gen(function*() {
    const network = yield* inMemory
    const { after } = yield* DriverClock.make
    network.connects = iceMs !== null
    const meeting: MeetingDriver = (topic, emit) => {
      const control = network.meeting(topic, emit)
      return (command) => command._tag === "publish" ? void after(signalMs, () => control(command)) : control(command)
    }
    const rtc: RtcDriver = (role, emit) => {
      const control = network.rtc(role, emit)
      const delaysMs = { candidate: iceMs ?? 0, message: channelMs, hint: channelMs }
      if (role === "answer") counts.answers++
      return (command) => {
        if (command._tag === "hint") counts.probes++
        const delayMs = delaysMs[command._tag]
        if (delayMs === undefined) control(command)
        else after(delayMs, () => control(command))
      }
    }
    const drivers = { meeting, rtc, probe: Effect.succeed(withoutStun) }
    const first = yield* node(drivers, founder)
    yield* Effect.sleep(10_000)
    const second = yield* node(drivers, newcomer)
    yield* Effect.sleep(forMs)
    return { linked: [yield* first.linked, yield* second.linked], connections: network.created() / 2 }
  })
  return {
    ...VirtualTime.runSync(Effect.provide(run, Logger.replace(Logger.defaultLogger, logger))),
    ...counts,
    warnings
  }
}

it.each<Handshake>([
  { signalMs: 1_800, iceMs: 2_000, ids: [1, 2] },
  { signalMs: 1_800, iceMs: 2_000, ids: [2, 1] },
  { signalMs: 3_000, iceMs: 500, ids: [2, 1] }
])("does not blame STUN for the time that signals take: %j", (handshake) => {
  const { linked, warnings } = attempt(handshake, 15_000)
  assert.deepEqual([linked, warnings], [[1, 1], []])
})

it.each([200, 500, 800, 1_100, 1_400].flatMap((iceMs) => [[iceMs, 1, 2], [iceMs, 2, 1]]))(
  "does not dial a peer whose own connection is in its handshake: ICE takes %i ms, ids %i and %i",
  (iceMs, ...ids) => {
    const { connections, linked } = attempt({ signalMs: 100, iceMs, channelMs: 200, ids }, 10_000)
    assert.deepEqual({ connections, linked }, { connections: 1, linked: [1, 1] })
  }
)

it.each<Handshake>([
  { signalMs: 1_500, iceMs: 2_000, channelMs: 900 },
  { signalMs: 2_000, iceMs: 3_000, channelMs: 1_500 },
  { signalMs: 4_000, iceMs: 5_000, channelMs: 100 },
  { signalMs: 3_000, iceMs: 6_000, channelMs: 2_500, ids: [2, 1] }
])("links with a device on which every step is slow, and adds little to its work: %j", (handshake) => {
  const { answers, linked, probes } = attempt(handshake, 60_000)
  assert.deepEqual({ answers, linked }, { answers: 1, linked: [1, 1] })
  assert.isAtMost(probes, 4 * 60, "each side sends a ping and an answer a second")
})

it.each([600, 1_200, 1_800])("links with a device that slows down once it is connected: %i ms", (channelMs) => {
  const { linked } = attempt({ signalMs: 20, iceMs: 100, channelMs }, 15_000)
  assert.deepEqual(linked, [1, 1])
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
