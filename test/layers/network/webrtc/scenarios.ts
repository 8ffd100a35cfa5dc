/** Signalling and negotiation over drivers in memory, in virtual time. */
import { Cause, Effect, Exit, Logger, LogLevel, type Scope } from "effect"
import { AssertionError, strict as assert } from "node:assert"
import * as MeetingOver from "../../../../src/layers/network/webrtc/MeetingOver.ts"
import { negotiateMs } from "../../../../src/layers/network/webrtc/RtcConnection.ts"
import { dialLimits, offerLimits } from "../../../../src/layers/network/webrtc/RtcEndpoint.ts"
import * as Invitation from "../../../../src/protocol/Invitation.ts"
import type { MeetingBody } from "../../../../src/protocol/Meeting.ts"
import { ClusterConfig } from "../../../../src/services/node/ClusterConfig.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { idOf } from "../../../../src/tools/transportkit/LinkNodes.ts"
import * as Ladder from "./ladder.ts"
import { bare, inMemory, invitation, node } from "./network.ts"

type Network = Effect.Effect.Success<typeof inMemory>

type Body = (network: Network) => Effect.Effect<void, unknown, Scope.Scope>

export const scenarios = new Map<string, Body>(Ladder.scenarios)

/** Runs a scenario, and returns its failed assertion or null. */
export const play = (name: string): string | null => {
  const run = Effect.exit(Effect.scoped(Effect.flatMap(inMemory, scenarios.get(name)!)))
  const exit = VirtualTime.runSync(Logger.withMinimumLogLevel(run, LogLevel.None), { seed: 1 })
  if (Exit.isSuccess(exit)) return null
  const error = Cause.squash(exit.cause)
  if (error instanceof AssertionError) return `${name}: ${error.message}`
  throw error
}

const listener = Effect.fnUntraced(function*(network: Network) {
  const { meeting } = yield* bare(network)
  const heard: Array<MeetingBody> = []
  meeting.listen({ message: (_from, body) => heard.push(body) })
  return { heard, meeting }
})

const greeting: MeetingBody = { _tag: "discovery", datagram: Uint8Array.of(1) }
const offer = (connection: number): MeetingBody => ({
  _tag: "signal",
  connection,
  role: "offer",
  sdp: "-1",
  candidates: [],
  session: { number: connection, proof: new Uint8Array(32).fill(9) }
})

scenarios.set(
  "a meeting server sees no names, ids or candidates",
  Effect.fnUntraced(function*(network) {
    const [a] = [yield* node(network, 1), yield* node(network, 2)]
    yield* Effect.sleep(200)
    assert.strictEqual(yield* a.linked, 1)
    const seen = Buffer.concat(network.published).toString("latin1")
    for (const word of ["player-", "birthday", "hopscotch", idOf(1), "candidate", "240."]) {
      assert.ok(!seen.includes(word), word)
    }
    assert.strictEqual(new Set(network.published.map(({ length }) => length)).size, 1)
  })
)

scenarios.set(
  "a meeting server cannot replay, alter or invent a message",
  Effect.fnUntraced(function*(network) {
    const [sender, receiver] = [yield* listener(network), yield* listener(network)]
    sender.meeting.send(null, greeting)
    network.forwards = () => false
    sender.meeting.send(null, offer(1))
    const [delivered, withheld] = network.published as [Uint8Array, Uint8Array]
    network.inject(delivered)
    network.inject(withheld.map((byte, at) => at === 40 ? byte ^ 1 : byte))
    network.inject(new Uint8Array(0))
    const other = ClusterConfig.layer({ invitation: Invitation.create((length) => new Uint8Array(length)) })
    ;(yield* Effect.provide(MeetingOver.make(network.meeting), other)).send(null, greeting)
    network.inject(network.published.at(-1)!)
    yield* Effect.sleep(10)
    assert.deepStrictEqual(receiver.heard, [greeting])
    assert.deepStrictEqual(sender.heard, [])
  })
)

scenarios.set(
  "a meeting server may lose many signals",
  Effect.fnUntraced(function*(network) {
    let count = 0
    network.forwards = () => ++count % 7 > 2
    const nodes = yield* Effect.forEach([1, 2, 3], (n) => node(network, n))
    yield* Effect.sleep(30_000)
    for (const { linked } of nodes) assert.strictEqual(yield* linked, 2)
  })
)

scenarios.set(
  "a meeting server gets nothing from a linked room for a while",
  Effect.fnUntraced(function*(network) {
    yield* Effect.forEach([1, 2, 3, 4], (n) => node(network, n))
    yield* Effect.sleep(1_000)
    const before = network.published.length
    yield* Effect.sleep(35_000)
    assert.strictEqual(network.published.length, before)
  })
)

scenarios.set(
  "a meeting server is not needed to restore a link, even after a long outage",
  Effect.fnUntraced(function*(network) {
    const [a, b] = [yield* node(network, 1), yield* node(network, 2), yield* node(network, 3)]
    yield* Effect.sleep(200)
    network.forwards = () => false
    network.connects = false
    yield* a.links.disconnect(idOf(2), "abandoned")
    yield* Effect.sleep(30_000)
    const routes = Effect.map(b.links.routes!, (status) => status!.peers.map(({ route }) => route).sort())
    assert.deepStrictEqual(yield* routes, ["direct", "player"])
    network.connects = true
    yield* Effect.sleep(negotiateMs + 3_000)
    assert.deepStrictEqual([yield* a.linked, yield* routes], [2, ["direct", "direct"]])
    assert.strictEqual(network.open(), 6)
  })
)

scenarios.set(
  "negotiations are limited for each endpoint and in total, and expire",
  Effect.fnUntraced(function*(network) {
    const target = yield* bare(network)
    target.listen(() => {})
    const { meeting } = yield* bare(network)
    for (let number = 1; number <= 10; number++) meeting.send(target.meeting.endpoint, offer(number))
    yield* Effect.sleep(1)
    assert.strictEqual(network.open(), offerLimits.each)
    meeting.send(target.meeting.endpoint, offer(1))
    yield* Effect.sleep(1)
    assert.strictEqual(network.created(), 10)

    network.forwards = () => false
    for (let others = 0; others < offerLimits.burst; others++) {
      yield* Effect.scoped(
        Effect.map(bare(network), (other) => other.meeting.send(target.meeting.endpoint, offer(1)))
      )
    }
    network.published.slice(-offerLimits.burst).forEach(network.inject)
    yield* Effect.sleep(1)
    assert.deepStrictEqual([network.open(), network.created()], [offerLimits.all, offerLimits.burst])
    yield* Effect.sleep(negotiateMs)
    assert.strictEqual(network.open(), 0)
  })
)

scenarios.set(
  "negotiations that fail show in the progress, until one succeeds",
  Effect.fnUntraced(function*(network) {
    network.connects = false
    const [{ progress }] = [yield* node(network, 1), yield* node(network, 2)]
    const relays = [{ url: "ws://memory", state: "connected", detail: null }] as const
    yield* Effect.sleep(negotiateMs / 2)
    assert.deepStrictEqual(progress.at(-1), { relays, heard: 1, connecting: 1, failed: 0 })
    yield* Effect.sleep(negotiateMs)
    assert.strictEqual(progress.at(-1)!.failed, 1)
    network.connects = true
    yield* Effect.sleep(negotiateMs)
    assert.deepStrictEqual(progress.at(-1), { relays, heard: 1, connecting: 0, failed: 0 })
  })
)

scenarios.set(
  "negotiations need an invitation",
  Effect.fnUntraced(function*({ meeting }) {
    const join = (settings: object) =>
      Effect.exit(Effect.provide(MeetingOver.make(meeting), ClusterConfig.layer(settings)))
    assert.ok(Exit.isSuccess(yield* join({ invitation })))
    assert.match(String(yield* join({})), /WebRTC needs a private cluster/)
  })
)

scenarios.set(
  "negotiations with a peer that keeps refusing the link slow down",
  Effect.fnUntraced(function*(network) {
    yield* node(network, 1)
    yield* node(network, 2, 2)
    yield* Effect.sleep(60_000)
    const dialsEach = network.created() / 4
    assert.ok(dialsEach > dialLimits.burst && dialsEach <= dialLimits.burst + 60 * dialLimits.perSecond, `${dialsEach}`)
  })
)
