/** How the Nostr client treats relays that limit, refuse or mislead it, in virtual time. */
import { Effect, type Scope } from "effect"
import type { YieldWrap } from "effect/Utils"
import { assert, it } from "vitest"
import type { Purpose, RelayStatus } from "../../../../src/browser/webrtc/Driver.ts"
import * as Nostr from "../../../../src/browser/webrtc/Nostr.ts"
import { meetingCause } from "../../../../src/core/diagnosis/Diagnose.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { mockRelay, nostrRsRelay, type Policy, strfry } from "./mockRelay.ts"

const test = (
  name: string,
  body: () => Generator<YieldWrap<Effect.Effect<unknown, never, Scope.Scope>>, void, never>
): void => it(name, () => VirtualTime.runSync(Effect.scoped(Effect.gen(body)), { seed: 1, timeLimit: "3 hours" }))

/** A client that has had a second to connect. Its date is `skewMs` off, and with `isDateTold` a server tells the time. */
const visit = Effect.fnUntraced(function*(policy: Policy, skewMs: number = 0, isDateTold: boolean = false) {
  const relay = yield* mockRelay(policy)
  const statuses: Array<RelayStatus> = []
  const [heard, notices]: [Array<string>, Array<string>] = [[], []]
  const control = Nostr.driver(["ws://relay"], relay.websocket, {
    clock: { ...relay.clock, dateMs: () => relay.clock.dateMs() + skewMs },
    askDate: (_url, answer) => answer(isDateTold ? relay.clock.dateMs() : null)
  })("topic", (event) => {
    if (event._tag === "relay") statuses.push(event.status)
    if (event._tag === "message") heard.push(Buffer.from(event.bytes).toString())
    if (event._tag === "notice") notices.push(event.text)
  })
  yield* Effect.addFinalizer(() => Effect.sync(() => control({ _tag: "close" })))
  yield* Effect.sleep(1_000)
  const publish = (text: string, purpose: Purpose = "signal"): void =>
    control({ _tag: "publish", bytes: Buffer.from(text), purpose, key: purpose })
  const announceFor = (seconds: number): Effect.Effect<void> =>
    Effect.repeatN(Effect.delay(Effect.sync(() => publish("here", "announcement")), 1_000), seconds - 1)
  return {
    relay,
    statuses,
    heard,
    notices,
    control,
    publish,
    announceFor,
    cause: () => meetingCause(statuses.slice(-1))
  }
})

test("backs off when it is rate-limited, and then sends signals before announcements", function*() {
  const { announceFor, cause, heard, publish, relay, statuses } = yield* visit({ refuse: () => "rate-limited: wait" })
  yield* announceFor(60)
  assert.isAtMost(relay.events.length, 6)
  assert.equal(cause(), "meeting-rate-limited")
  relay.policy = {}
  publish("offer")
  yield* Effect.sleep(10_000)
  assert.deepEqual([heard, statuses.at(-1)!.detail], [["offer", "here"], null])
})

/** A client whose clock advances by `signatureMs()` with each signature, and the texts that come back to it. */
const slowClient = Effect.fnUntraced(function*(signatureMs: () => number) {
  const { clock, websocket } = yield* mockRelay({})
  const heard: Array<string> = []
  let signingMs = 0
  const dateMs = () => {
    signingMs += signatureMs()
    return clock.dateMs()
  }
  const control = Nostr.driver(["ws://relay"], websocket, {
    clock: { ...clock, dateMs, nowMs: () => clock.nowMs() + signingMs }
  })("topic", (event) => event._tag === "message" && heard.push(Buffer.from(event.bytes).toString()))
  yield* Effect.addFinalizer(() => Effect.sync(() => control({ _tag: "close" })))
  yield* Effect.sleep(1_000)
  return { heard, publish: (key: string, text = key) => control({ _tag: "publish", bytes: Buffer.from(text), key }) }
})

test("leaves most of a slow device's time for other work, and serves each peer in turn", function*() {
  const { heard, publish } = yield* slowClient(() => 200)
  const peers = Array.from("abcdef")
  for (let second = 0; second < 10; second++) {
    for (const peer of peers) publish(peer, peer + second)
    yield* Effect.sleep(1_000)
  }
  assert.isAtMost(heard.length, 20)
  assert.sameMembers(heard.slice(-6).map(([peer]) => peer), peers)
  yield* Effect.sleep(5_000)
  assert.includeMembers(heard, peers.map((peer) => `${peer}9`))
})

test("does not mistake a frozen tab for a slow signature", function*() {
  const costsMs = [60_000]
  const { heard, publish } = yield* slowClient(() => costsMs.pop() ?? 5)
  for (const peer of "abcdef") publish(peer)
  yield* Effect.sleep(200)
  assert.equal(heard.join(""), "abcdef")
})

test("stops when it is blocked", function*() {
  const { announceFor, cause, relay } = yield* visit({ refuse: () => "blocked: not welcome" })
  yield* announceFor(600)
  assert.deepEqual([relay.events.length, relay.opened, cause()], [1, 1, "meeting-refused"])
})

for (
  const [reason, code, attemptsMax] of [
    ["rate-limited: slow down", "meeting-rate-limited", 6],
    ["rate-limited: the room is full", "meeting-full", 7],
    ["rate-limited: too many connections from your address", "meeting-full", 7],
    ["blocked: not welcome", "meeting-refused", 1]
  ] as const
) {
  test(`reports a subscription that is closed with "${reason}", and reconnects rarely`, function*() {
    const { cause, relay, statuses } = yield* visit({
      request: (id, _filter, client) => {
        client.send("CLOSED", id, reason)
        client.close(1_013, "")
        return false
      }
    })
    yield* Effect.sleep(60_000)
    assert.deepEqual([cause(), statuses.map(({ detail }) => detail)], [code, [null, reason]])
    assert.isAtMost(relay.opened, attemptsMax)
    relay.policy = {}
    yield* Effect.sleep("1 hour")
    assert.equal(statuses.at(-1)!.state, "connected")
  })
}

test("works with a relay that delivers without OK", function*() {
  const { announceFor, heard, statuses } = yield* visit({ isSilent: true })
  yield* announceFor(10)
  yield* Effect.sleep(20_000)
  assert.deepEqual([heard.length, statuses.map(({ detail }) => detail)], [10, [null, null]])
})

test("authenticates when the relay demands it", function*() {
  const { heard, publish } = yield* visit({
    request: (id, _filter, { isAuthenticated, send }) => {
      if (isAuthenticated) return true
      send("AUTH", "riddle")
      send("CLOSED", id, "auth-required: members only")
      return false
    }
  })
  publish("offer")
  yield* Effect.sleep(100)
  assert.deepEqual(heard, ["offer"])
})

test("closes the subscription of each ping, and so keeps its connection", function*() {
  const { control, relay } = yield* visit(nostrRsRelay())
  yield* Effect.repeatN(Effect.delay(Effect.sync(() => control({ _tag: "check" })), 1_000), 120)
  assert.equal(relay.opened, 1)
})

for (const seconds of [5, 30]) {
  test(`reports a relay as silent for as long as the link delivers nothing, here ${seconds} s`, function*() {
    const { control, relay, statuses } = yield* visit({})
    const checkFor = (count: number) =>
      Effect.repeatN(Effect.zipRight(Effect.sync(() => control({ _tag: "check" })), Effect.sleep(1_000)), count - 1)
    relay.policy = { isUnreachable: true }
    yield* checkFor(2)
    assert.isUndefined(statuses.at(-1)!.isSilent)
    const before = statuses.length
    yield* checkFor(seconds - 2)
    assert.isAbove(statuses.length, before)
    assert.isTrue(statuses.slice(before).every(({ isSilent }) => isSilent))
    relay.policy = {}
    yield* checkFor(25)
    assert.deepEqual(statuses.at(-1), { url: "ws://relay", state: "connected", detail: null })
  })
}

for (const [minutes, isDateTold] of [[-3, false], [-60, false], [20, false], [-1_440, true], [1_440, true]] as const) {
  test(`corrects a clock that is ${minutes} minutes off`, function*() {
    const { heard, publish } = yield* visit(strfry(), minutes * 60_000, isDateTold)
    publish("offer")
    yield* Effect.sleep(500)
    assert.deepEqual(heard, ["offer"])
  })
}

test("names a clock that it cannot correct", function*() {
  const { announceFor, cause } = yield* visit(strfry(), -86_400_000)
  yield* announceFor(10)
  assert.equal(cause(), "wrong-clock")
})

test("shortens a notice and removes its control characters", function*() {
  const { notices, relay } = yield* visit({})
  for (const { send } of relay.clients) send("NOTICE", `\u001b[2J\n${"a".repeat(1_000)}`)
  yield* Effect.sleep(100)
  assert.deepEqual(notices, [` [2J ${"a".repeat(195)}`])
})
