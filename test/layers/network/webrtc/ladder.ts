/** The ladder of routes, between nodes with real links, in virtual time. */
import { Effect, type Scope } from "effect"
import { strict as assert } from "node:assert"
import { hourMs } from "../../../../src/core/network/routes/HourlyQuota.ts"
import { handleEach } from "../../../../src/layers/network/queues/HandleEach.ts"
import { cutOffMsMax } from "../../../../src/layers/network/webrtc/RtcSession.ts"
import { protocolVersion } from "../../../../src/protocol/Discovery.ts"
import type { Heartbeat } from "../../../../src/protocol/Heartbeat.ts"
import type { Signal } from "../../../../src/protocol/Meeting.ts"
import type { LinkChange } from "../../../../src/services/PeerLinks.ts"
import { probe } from "../../../../src/tools/transportkit/LinkMessages.ts"
import { idOf } from "../../../../src/tools/transportkit/LinkNodes.ts"
import * as Homes from "./homes.ts"
import { bare, node } from "./network.ts"

type Internet = Effect.Effect.Success<ReturnType<typeof Homes.make>>

export const scenarios = new Map<string, () => Effect.Effect<void, unknown, Scope.Scope>>()

export const isSlow = (name: string): boolean => /climbs the ladder|quota/.test(name)

const beatEveryMs = 50

/** A node that sends each peer a heartbeat and a numbered message twenty times a second, and records what it gets. */
const player = Effect.fnUntraced(function*(internet: Internet, n: number) {
  const { links, queues } = yield* node(internet.driversOf(n), n)
  const clock = yield* Effect.clock
  const changes: Array<LinkChange> = []
  const peers = new Map<string, { sent: number; got: Array<number>; heardAtMs: number; silenceMs: number }>()
  const peer = (id: string) =>
    peers.get(id) ?? peers.set(id, { sent: 0, got: [], heardAtMs: NaN, silenceMs: 0 }).get(id)!
  yield* links.watch((change) => Effect.sync(() => changes.push(change)))
  const heartbeat = { hostless: protocolVersion, cluster: "birthday", from: idOf(n), number: 1, echo: 0, echoAgeMs: 0 }
  const send = Effect.flatMap(
    links.peers,
    Effect.forEach(({ peerId: to }) =>
      Effect.zipRight(
        links.send(to, "beat", { ...heartbeat, to, passed: 0, reign: null } as Heartbeat),
        links.send(to, "bully", probe(++peer(to).sent))
      )
    )
  )
  yield* Effect.forkScoped(Effect.forever(Effect.delay(send, beatEveryMs)))
  yield* handleEach(
    "messages",
    queues.take("bully"),
    ({ from, message }) => Effect.sync(() => peer(from).got.push((message as ReturnType<typeof probe>).nonce))
  )
  yield* handleEach("heartbeats", queues.take("beat"), ({ from }) =>
    Effect.sync(() => {
      const [one, nowMs] = [peer(from), clock.unsafeCurrentTimeMillis()]
      one.silenceMs = Math.max(one.silenceMs, nowMs - one.heardAtMs || 0)
      one.heardAtMs = nowMs
    }))
  const status = Effect.map(links.routes!, (routes) => routes!)
  const rowOf = (other: number) =>
    Effect.map(status, (routes) => routes.peers.find(({ peerId }) => peerId === idOf(other)))
  const changesOf = (other: number): ReadonlyArray<string> =>
    changes.filter((one) => (one._tag === "up" ? one.peer : one).peerId === idOf(other))
      .map((one) => one._tag === "up" ? "up" : one.reason)
  return { n, links, status, rowOf, changesOf, from: (other: number) => peer(idOf(other)) }
})
type Player = Effect.Effect.Success<ReturnType<typeof player>>

const expectRoute = Effect.fnUntraced(function*(a: Player, b: Player, route: string | null) {
  assert.deepStrictEqual([(yield* a.rowOf(b.n))?.route, (yield* b.rowOf(a.n))?.route], [route, route])
})

/** Both have had one link throughout, and every message but those in flight once and in order. */
const expectWhole = (a: Player, b: Player): void => {
  for (const [to, from] of [[a, b], [b, a]] as const) {
    const { got } = to.from(from.n)
    assert.deepStrictEqual(to.changesOf(from.n), ["up"])
    assert.deepStrictEqual(got, got.map((_, at) => at + 1))
    assert.ok(from.from(to.n).sent - got.length <= 2, `${got.length} of ${from.from(to.n).sent} messages`)
  }
}

/** No peer was silent for long enough to be suspected. */
const expectHeard = (a: Player, b: Player): void => {
  const silenceMs = Math.max(a.from(b.n).silenceMs, b.from(a.n).silenceMs)
  assert.ok(silenceMs > 0 && silenceMs <= 250 + 2 * Homes.delayMs, `silent for ${silenceMs} ms`)
}

const pair = (internet: Internet) => Effect.all([player(internet, 1), player(internet, 2)])

scenarios.set(
  "a pair climbs the ladder and comes down again without losing a message or a heartbeat",
  Effect.fnUntraced(function*() {
    const internet = yield* Homes.make()
    let reach: "direct" | "turn" | null = null
    internet.reach = (a, b) => a === 1 && b === 2 ? reach : "direct"
    const [a, b] = yield* pair(internet)
    yield* Effect.sleep(1_500)
    yield* expectRoute(a, b, "meet")
    reach = "turn"
    yield* Effect.sleep(14_500)
    yield* expectRoute(a, b, "turn")
    yield* player(internet, 3)
    yield* Effect.sleep(2_500)
    yield* expectRoute(a, b, "player")
    assert.strictEqual((yield* a.rowOf(2))!.via, idOf(3))
    reach = "direct"
    yield* Effect.sleep(12_000)
    yield* expectRoute(a, b, "direct")
    assert.strictEqual(internet.open(), 6)
    reach = null
    yield* Effect.sleep(1_500)
    yield* expectRoute(a, b, "player")
    internet.kill(3)
    yield* Effect.sleep(1_500)
    yield* expectRoute(a, b, "meet")
    expectWhole(a, b)
    expectHeard(a, b)
  })
)

scenarios.set(
  "a pair keeps its link when the player who forwards for it dies, without any server",
  Effect.fnUntraced(function*() {
    const internet = yield* Homes.make({ isMeet: false })
    internet.reach = (a, b) => a === 1 && b === 2 ? null : "direct"
    const [a, b] = yield* pair(internet)
    yield* Effect.forEach([3, 4], (n) => player(internet, n))
    yield* Effect.sleep(3_000)
    const [first, second] = (yield* a.rowOf(2))!.via === idOf(3) ? [3, 4] as const : [4, 3] as const
    assert.strictEqual((yield* b.rowOf(1))!.via, idOf(first))
    internet.kill(first)
    yield* Effect.sleep(1_500)
    assert.strictEqual((yield* a.rowOf(2))!.via, idOf(second))
    expectWhole(a, b)
    expectHeard(a, b)
    assert.deepStrictEqual(internet.frames, [])
  })
)

for (const isMeet of [true, false]) {
  for (const mover of [1, 2]) {
    scenarios.set(
      `the side that ${mover === 1 ? "dialled" : "answered"} changes its address, ${
        isMeet ? "with" : "without"
      } frames`,
      Effect.fnUntraced(function*() {
        const internet = yield* Homes.make({ isMeet })
        const [a, b] = yield* pair(internet)
        yield* Effect.sleep(1_000)
        assert.ok(internet.frames.length <= 2, "a direct pair only joins")
        internet.move(mover)
        yield* Effect.sleep(2_000)
        yield* expectRoute(a, b, "direct")
        // The failure detector asks for this after an outage.
        yield* a.links.renew(idOf(2))
        yield* Effect.sleep(1_000)
        expectWhole(a, b)
      })
    )
  }
}

scenarios.set(
  "frames that the server drops are sent again",
  Effect.fnUntraced(function*() {
    const internet = yield* Homes.make()
    internet.reach = () => null
    const [a, b] = yield* pair(internet)
    yield* Effect.sleep(1_000)
    internet.passes = () => internet.frames.length % 23 > 0
    yield* Effect.sleep(2_000)
    internet.passes = () => true
    yield* Effect.sleep(500)
    expectWhole(a, b)
  })
)

scenarios.set(
  "a pair with no other route is cut off when the quota is used up, and reports it",
  Effect.fnUntraced(function*() {
    const internet = yield* Homes.make({ roomBytes: 40_000 })
    internet.reach = () => null
    const [a, b] = yield* pair(internet)
    yield* Effect.sleep(1_500)
    yield* expectRoute(a, b, "meet")
    yield* Effect.sleep(3_000)
    yield* expectRoute(a, b, null)
    const { renewsInMs, ...quota } = (yield* a.status).relays[0]!.frames!
    assert.deepStrictEqual(quota, { state: "used-up", usedBytes: 40_000, limitBytes: 40_000 })
    assert.ok(Math.abs(hourMs - 4_500 - renewsInMs) < 100)
    const sent = internet.frames.length
    yield* Effect.sleep(cutOffMsMax)
    assert.deepStrictEqual([a.changesOf(2), internet.frames.length], [["up", "reset"], sent])
    const { failure, local, remote, waitedMs } = (yield* a.rowOf(2))!
    assert.deepStrictEqual([failure, local, remote], ["no route to the peer", ["srflx"], ["srflx"]])
    assert.ok(waitedMs >= cutOffMsMax)
  })
)

for (const route of ["player", "meet"]) {
  scenarios.set(
    `a closing tab says goodbye on the route "${route}"`,
    Effect.fnUntraced(function*() {
      const internet = yield* Homes.make({ isMeet: route === "meet" })
      internet.reach = (_a, b) => b === 3 && route === "player" ? "direct" : null
      const [[a, b]] = [yield* pair(internet), yield* player(internet, 3)]
      yield* Effect.sleep(2_000)
      yield* expectRoute(a, b, route)
      internet.closePage(2)
      yield* Effect.sleep(3 * Homes.delayMs)
      assert.deepStrictEqual(a.changesOf(2), ["up", "closed"])
    })
  )
}

scenarios.set(
  "another invited node cannot add a connection to a session",
  Effect.fnUntraced(function*() {
    const internet = yield* Homes.make()
    const [a, b] = yield* Effect.all([bare(internet.driversOf(1)), bare(internet.driversOf(2))])
    b.listen(() => {})
    a.dial(b.meeting.endpoint, () => {}, assert.fail)
    yield* Effect.sleep(500)
    const forged: Signal = {
      _tag: "signal",
      connection: 2,
      role: "offer",
      sdp: "0",
      candidates: [],
      session: { number: 1, proof: new Uint8Array(32) }
    }
    b.endpoint.onMessage(a.meeting.endpoint, forged)
    yield* Effect.sleep(100)
    assert.strictEqual(internet.created(), 2)
  })
)
