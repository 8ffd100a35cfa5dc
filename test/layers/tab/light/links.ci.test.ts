/** The links below a tab's engine, whose role the test changes by hand. */
import { Context, Effect, Exit, Logger, LogLevel, Schema, Scope } from "effect"
import { assert, it } from "vitest"
import { Overlay } from "../../../../src/layers/network/links/Overlay.ts"
import * as MessageQueuesBounded from "../../../../src/layers/network/queues/MessageQueuesBounded.ts"
import { inline } from "../../../../src/layers/network/queues/Subscribers.ts"
import { EngineLinks } from "../../../../src/layers/tab/EngineLinks.ts"
import { lightLinksMax, Switchboard } from "../../../../src/layers/tab/Switchboard.ts"
import { TabDiscovery } from "../../../../src/layers/tab/TabDiscovery.ts"
import { TabLinks } from "../../../../src/layers/tab/TabLinks.ts"
import type { Heartbeat } from "../../../../src/protocol/Heartbeat.ts"
import { MessageQueues } from "../../../../src/services/MessageQueues.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { probe } from "../../../../src/tools/transportkit/LinkMessages.ts"
import { idOf } from "../../../../src/tools/transportkit/LinkNodes.ts"
import { slow } from "../../../setup/slow.ts"
import * as Homes from "../../network/webrtc/homes.ts"
import { node } from "../../network/webrtc/network.ts"

type Internet = Effect.Effect.Success<ReturnType<typeof Homes.make>>

const lightTab = Effect.fnUntraced(function*(internet: Internet, n: number, kept: ReadonlyArray<number> = []) {
  const clock = yield* Effect.clock
  const switchboard = new Switchboard()
  const discovery = new TabDiscovery(() => Number(clock.unsafeCurrentTimeNanos()) / 1e6)
  const overlay = { ...switchboard.overlay, discovery: discovery.wrap }
  const { context: below, links } = yield* Effect.provideService(
    node({ ...internet.driversOf(n), probe: Effect.never }, n),
    Overlay,
    overlay
  )
  const tabLinks = yield* switchboard.connect(links)
  const context = Context.add(below, TabLinks, tabLinks)
  discovery.service.keep(kept.map(idOf))
  yield* Effect.provide(discovery.run, context)
  const promote = Effect.gen(function*() {
    const scope = yield* Effect.acquireRelease(Scope.make(), Scope.close)
    const queues = yield* Effect.provide(MessageQueues, MessageQueuesBounded.layer)
    const engine = new EngineLinks(links, queues, undefined)
    const [{ send, watch }, changes] = [engine.service(), [] as Array<string>]
    yield* watch(inline((change) => changes.push(change._tag === "up" ? "up" : change.reason)))
    yield* Scope.extend(
      Effect.zipRight(switchboard.attach(engine), Effect.provide(discovery.asReplica, context)),
      scope
    )
    return { send, changes, queues, demote: Scope.close(scope, Exit.void) }
  })
  const linked = () => tabLinks.peers().map(({ name }) => Number(name.split("-")[1])).sort()
  return { ...tabLinks, ...discovery.service, links, linked, promote }
})

const run = <E>(test: (internet: Internet) => Effect.Effect<void, E, Scope.Scope>) => (): void =>
  VirtualTime.runSync(
    Effect.flatMap(Homes.make({ isMeet: false }), test).pipe(Effect.scoped, Logger.withMinimumLogLevel(LogLevel.Error))
  )

const heartbeat = (number: number): Heartbeat => ({
  hostless: 1,
  cluster: "birthday",
  from: idOf(1),
  to: idOf(2),
  reign: null,
  number,
  echo: 0,
  echoAgeMs: 0,
  passed: 0
})

it(
  "an engine gets nothing that was sent to the one before it",
  run(Effect.fnUntraced(function*(internet) {
    const [sender, tab] = [yield* (yield* lightTab(internet, 1)).promote, yield* lightTab(internet, 2, [1])]
    const first = yield* tab.promote
    const send = (n: number) =>
      Effect.all([sender.send(idOf(2), "bully", probe(n)), sender.send(idOf(2), "beat", heartbeat(n))])
    yield* Effect.sleep(1_000)
    const created = internet.created()
    assert.deepEqual(yield* send(1), [true, true])
    yield* first.demote
    const { queues } = yield* tab.promote
    yield* Effect.sleep(100)
    yield* send(2)
    yield* Effect.sleep(3_000)
    assert.deepEqual((yield* queues.drain("bully")).map(({ message }) => message), [probe(2)])
    assert.deepEqual((yield* queues.drain("beat")).map(({ message }) => message.number), [2])
    assert.deepEqual([sender.changes, internet.created()], [["up", "left", "up"], created])
  }))
)

it("two engines meet, at whichever step of the handshake one of them starts", () => {
  for (let afterMs = 180; afterMs <= 320; afterMs += Homes.delayMs) {
    run(Effect.fnUntraced(function*(internet) {
      const first = yield* (yield* lightTab(internet, 1)).promote
      const second = yield* Effect.delay((yield* lightTab(internet, 2, [1])).promote, afterMs)
      yield* Effect.sleep(500)
      yield* Effect.all([first.send(idOf(2), "bully", probe(1)), second.send(idOf(1), "bully", probe(1))])
      yield* Effect.sleep(100)
      for (const { changes, queues } of [first, second]) {
        assert.deepEqual([changes, (yield* queues.drain("bully")).length], [["up"], 1], `after ${afterMs} ms`)
      }
    }))()
  }
})

it(
  "a light client links with the replicas that it keeps, and a replica with all",
  run(Effect.fnUntraced(function*(internet) {
    for (const n of [1, 2]) yield* (yield* lightTab(internet, n)).promote
    const process = yield* node(internet.driversOf(3), 3)
    yield* Effect.sleep(2_000)
    const [tab, other] = [yield* lightTab(internet, 4, [1]), yield* lightTab(internet, 5, [2])]
    yield* Effect.sleep(500)
    assert.deepEqual([tab.linked(), other.linked(), tab.list().length], [[1], [2], 3])
    for (let round = 0; round < 2; round++) {
      const { demote } = yield* tab.promote
      other.keep([idOf(2), idOf(4)])
      yield* Effect.sleep(800)
      assert.deepEqual(tab.linked(), [1, 2, 3, 5])
      yield* demote
      yield* Effect.sleep(100)
      assert.equal(yield* process.linked, 2)
      yield* Effect.sleep(5_000)
      assert.deepEqual([tab.linked(), other.linked(), other.list().length, internet.open()], [[1], [2], 3, 10])
    }
    tab.keep([idOf(1), idOf(3)])
    yield* Effect.sleep(1_000)
    assert.deepEqual(tab.linked(), [1], "a process would take a light client for a dead node")
  }))
)

it(
  "a channel checks its messages, and sends none to a process",
  run(Effect.fnUntraced(function*(internet) {
    const [replica, light] = [yield* lightTab(internet, 1), yield* lightTab(internet, 2, [1])]
    yield* Effect.zipRight(replica.promote, node(internet.driversOf(3), 3))
    const received: Array<number> = []
    yield* light.channel("numbers", Schema.Int, (_, n) => received.push(n))
    const { send } = yield* replica.channel("numbers", Schema.Unknown, () => {})
    yield* Effect.sleep(1_000)
    assert.deepEqual([replica.linked(), send(idOf(3), 1)], [[2, 3], false])
    for (const message of [1, "two", 3]) send(idOf(2), message)
    yield* Effect.sleep(100)
    assert.deepEqual([received, (yield* light.links.counters).framesRejected], [[1, 3], 1])
  }))
)

it(
  "a light client remembers a replica that it cannot reach, until that stops answering",
  run(Effect.fnUntraced(function*(internet) {
    internet.reach = () => null
    yield* (yield* lightTab(internet, 1)).promote
    const [light, counts] = [yield* lightTab(internet, 2, [1]), [] as Array<number>]
    yield* light.watch(inline(({ length }) => counts.push(length)))
    yield* Effect.sleep(20_000)
    assert.deepEqual(counts, [0, 1])
    internet.kill(1)
    yield* Effect.sleep(16_000)
    assert.deepEqual(counts, [0, 1, 0])
  }))
)

slow(it)(
  "a crowd links at the first attempt, and leaves room for replicas",
  run(Effect.fnUntraced(function*(internet) {
    const replica = yield* lightTab(internet, 1)
    yield* replica.promote
    for (let n = 0; n < lightLinksMax; n++) yield* lightTab(internet, 3 + n, [1])
    yield* Effect.sleep(800)
    assert.deepEqual([replica.peers().length, internet.created()], [lightLinksMax, 2 * lightLinksMax])
    const late = yield* lightTab(internet, 2, [1])
    yield* Effect.sleep(1_200)
    assert.deepEqual((yield* late.links.routes!)?.diagnoses?.map(({ code }) => code), ["game-full"])
    yield* late.promote
    yield* Effect.sleep(2_000)
    assert.deepEqual(late.linked(), [1])
  }))
)
