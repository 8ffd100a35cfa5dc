/** Real UDP on loopback, several nodes on one port. */
import { assert, describe, it } from "@effect/vitest"
import {
  Chunk,
  Context,
  Deferred,
  Effect,
  ExecutionStrategy,
  Exit,
  Layer,
  Logger,
  LogLevel,
  Schedule,
  Scope,
  Stream
} from "effect"
import { createSocket, Socket } from "node:dgram"
import * as AddressProofs from "../../../../src/layers/network/discovery/AddressProofs.ts"
import * as DiscoveryStatic from "../../../../src/layers/network/discovery/DiscoveryStatic.ts"
import * as DiscoveryTable from "../../../../src/layers/network/discovery/DiscoveryTable.ts"
import * as DiscoveryUdp from "../../../../src/layers/network/discovery/DiscoveryUdp.ts"
import * as NodeIdentityFixed from "../../../../src/layers/network/identity/NodeIdentityFixed.ts"
import { freshMac } from "../../../../src/layers/network/udp/DatagramsDgram.ts"
import { type Announcement, announcementBytesMax, protocolVersion } from "../../../../src/protocol/Discovery.ts"
import { Discovery, type DiscoveryError, type DiscoveryService } from "../../../../src/services/Discovery.ts"
import { Application } from "../../../../src/services/node/Application.ts"
import { ClusterConfig } from "../../../../src/services/node/ClusterConfig.ts"
import { idOf } from "../../../../src/tools/transportkit/LinkNodes.ts"

const place = (n: number) => ({ address: `127.0.2.${n}`, port: 1000 + n })

const announcement = (n: number, other: Partial<Announcement> = {}): Announcement => ({
  hostless: protocolVersion,
  kind: "announce",
  cluster: "test",
  game: "none",
  peerId: idOf(n),
  name: `node-${n}`,
  ...place(n),
  clientPort: null,
  ...other
})

/** An unrelated program's UDP socket. */
const foreign = (address: string, port = 0, shared = true): Effect.Effect<Socket, never, Scope.Scope> =>
  Effect.acquireRelease(
    Effect.async<Socket>((resume) => {
      const socket = createSocket({ type: "udp4", reuseAddr: shared })
      socket.bind({ address, port, exclusive: !shared }, () => {
        socket.setBroadcast(true)
        resume(Effect.succeed(socket))
      })
    }),
    (socket) => Effect.async<void>((resume) => void socket.close(() => resume(Effect.void)))
  )

/** A port that is currently free. */
const freePort = Effect.scoped(Effect.map(foreign("127.0.0.1"), (socket) => socket.address().port))

const start = Effect.fnUntraced(function*(
  n: number,
  layer: Layer.Layer<Discovery, DiscoveryError, NodeIdentityFixedOut | ClusterConfig | Application>,
  cluster = "test",
  announceEveryMs = 300
) {
  const scope = yield* Scope.fork(yield* Effect.scope, ExecutionStrategy.sequential)
  const context = yield* Layer.buildWithScope(
    layer.pipe(Layer.provide(Layer.mergeAll(
      NodeIdentityFixed.layer({ peerId: idOf(n), name: `node-${n}` }),
      ClusterConfig.layer({ cluster, announceEveryMs }),
      Application.layer({ name: "none", version: 1 })
    ))),
    scope
  )
  const discovery = Context.get(context, Discovery)
  return {
    discovery,
    announce: Scope.extend(discovery.announce(place(n)), scope),
    stop: Scope.close(scope, Exit.void)
  }
})
type NodeIdentityFixedOut = Layer.Layer.Success<ReturnType<typeof NodeIdentityFixed.layer>>

const udp = (n: number, port: number) => DiscoveryUdp.layer({ address: `127.0.2.${n}`, port })

/** Waits until the node has discovered another. */
const hears = (discovery: DiscoveryService, n: number, kind?: Announcement["kind"]) =>
  discovery.announcements.pipe(
    Stream.filter((heard) => heard.peerId === idOf(n) && (kind === undefined || heard.kind === kind)),
    Stream.runHead,
    Effect.map((found) => found._tag === "Some" ? found.value : assert.fail("the stream ended"))
  )

/** All open UDP sockets of this process. */
const udpSockets = (): ReadonlyArray<Socket> =>
  (process as unknown as { _getActiveHandles: () => ReadonlyArray<unknown> })._getActiveHandles().filter(
    (handle) => handle instanceof Socket
  ) as ReadonlyArray<Socket>

/** Polls until the result is the expected one. */
const eventually = <A>(look: Effect.Effect<A>, wanted: (a: A) => boolean): Effect.Effect<A> =>
  Effect.repeat(look, { until: wanted, schedule: Schedule.spaced(5) }).pipe(Effect.zipRight(look))

describe("discovery by broadcast", () => {
  it.scopedLive("lets nodes on one port find each other at once, whichever starts first", () =>
    Effect.gen(function*() {
      const port = yield* freePort
      // The next periodic announcement would come an hour later.
      const layers = (n: number) => start(n, udp(n, port), "test", 3_600_000)
      const nodes = yield* Effect.forEach([1, 2, 3], (n) => Effect.tap(layers(n), (node) => node.announce))
      for (const [i, node] of nodes.entries()) {
        for (const n of [1, 2, 3]) if (n !== i + 1) assert.deepInclude(yield* hears(node.discovery, n), place(n))
      }
    }))

  it.scopedLive("lets all nodes at one address find each other, even beyond the limit for unverified nodes", () =>
    Effect.gen(function*() {
      const port = yield* freePort
      const all = Array.from({ length: 2 * DiscoveryTable.peerLimits.unproven.each }, (_, i) => i + 1)
      const nodes = yield* Effect.forEach(all, (n) => Effect.tap(start(n, udp(1, port)), (node) => node.announce))
      for (const [i, { discovery }] of nodes.entries()) {
        for (const n of all) if (n !== i + 1) assert.strictEqual((yield* hears(discovery, n)).port, place(n).port)
      }
    }))

  it.scopedLive("gives a late subscriber each node's latest announcement, excluding its own", () =>
    Effect.gen(function*() {
      const port = yield* freePort
      const [a, b, c] = yield* Effect.forEach([1, 2, 3], (n) => Effect.tap(start(n, udp(n, port)), (n) => n.announce))
      yield* hears(a!.discovery, 2)
      yield* hears(a!.discovery, 3)
      const first = yield* a!.discovery.announcements.pipe(Stream.take(2), Stream.runCollect)
      assert.sameMembers(Chunk.toArray(first).map(({ peerId }) => peerId), [idOf(2), idOf(3)])
      yield* Effect.zipRight(Effect.fork(c!.stop), hears(a!.discovery, 3, "bye"))
      const rest = yield* a!.discovery.announcements.pipe(Stream.take(3), Stream.runCollect)
      assert.deepStrictEqual(new Set(Chunk.toArray(rest).map(({ peerId }) => peerId)), new Set([idOf(2)]))
      yield* b!.stop
    }))

  it.scopedLive("announces its departure", () =>
    Effect.gen(function*() {
      const port = yield* freePort
      const [a, b] = yield* Effect.forEach([1, 2], (n) => Effect.tap(start(n, udp(n, port)), (node) => node.announce))
      yield* hears(a!.discovery, 2)
      const bye = yield* Effect.fork(hears(a!.discovery, 2, "bye"))
      yield* Effect.yieldNow()
      yield* b!.stop
      assert.deepInclude(yield* bye, place(2))
    }))

  it.scopedLive("announces itself periodically", () =>
    Effect.gen(function*() {
      const port = yield* freePort
      const listener = yield* foreign("0.0.0.0", port)
      const heard: Array<number> = []
      const enough = yield* Deferred.make<void>()
      const before = performance.now()
      listener.on("message", () => {
        heard.push(performance.now() - before)
        if (heard.length === 7) Deferred.unsafeDone(enough, Exit.void)
      })
      const node = yield* start(1, udp(1, port))
      yield* node.announce
      yield* Deferred.await(enough)
      // At once, after 50, 150 and 400 ms, then about every 300 ms. Later on a busy machine.
      for (const [i, ms] of [0, 50, 150, 400, 640, 880, 1_120].entries()) assert.isAtLeast(heard[i]!, ms - 20)
    }))

  it.scopedLive("answers announcements directly, with a rate limit", () =>
    Effect.gen(function*() {
      const port = yield* freePort
      const node = yield* start(1, udp(1, port))
      yield* node.announce
      const socket = yield* foreign("127.0.2.9")
      const answers: Array<Announcement> = []
      const answered = yield* Deferred.make<void>()
      socket.on("message", (data) => {
        answers.push(JSON.parse(data.toString()))
        Deferred.unsafeDone(answered, Exit.void)
      })
      for (let i = 0; i < 20; i++) {
        socket.send(DiscoveryTable.encode(announcement(9)), port, "127.255.255.255")
        socket.send(DiscoveryTable.encode(announcement(8, { kind: "answer" })), port, "127.255.255.255")
      }
      yield* Deferred.await(answered)
      yield* hears(node.discovery, 9)
      assert.deepStrictEqual(answers[0], announcement(1, { kind: "answer" }))
      assert.lengthOf(answers, 1)
    }))

  it.scopedLive("ignores other clusters and games, but lists them", () =>
    Effect.gen(function*() {
      const port = yield* freePort
      const a = yield* start(1, udp(1, port))
      const others = yield* Effect.forEach(
        [2, 3],
        (n) => Effect.tap(start(n, udp(n, port), "other"), (node) => node.announce)
      )
      yield* a.announce
      const socket = yield* foreign("127.0.2.9")
      socket.send(DiscoveryTable.encode(announcement(9, { game: "chess" })), port, "127.255.255.255")
      const listed = yield* eventually(
        a.discovery.otherGames,
        (games) => games.length === 2 && games.some(({ nodes }) => nodes === 2)
      )
      assert.sameDeepMembers(Array.from(listed), [
        { cluster: "other", game: "none", nodes: 2 },
        { cluster: "test", game: "chess", nodes: 1 }
      ])
      yield* others[0]!.stop
      yield* eventually(a.discovery.otherGames, (games) => games.every(({ nodes }) => nodes === 1))
      // If it were going to report them, it would have by now.
      const own = yield* start(4, udp(4, port))
      yield* own.announce
      const first = yield* a.discovery.announcements.pipe(Stream.runHead)
      assert.strictEqual(first._tag === "Some" ? first.value.peerId : "", idOf(4))
    }))

  it.scopedLive("counts invalid datagrams and continues", () =>
    Effect.gen(function*() {
      const port = yield* freePort
      const node = yield* start(1, udp(1, port))
      yield* node.announce
      const socket = yield* foreign("127.0.2.9")
      const wrong = [
        Buffer.from(""),
        Buffer.from("hello"),
        Buffer.from(JSON.stringify(announcement(9, { port: 0 }))),
        Buffer.from(JSON.stringify(announcement(9, { address: "127.0.0.256" }))),
        Buffer.from(JSON.stringify({ ...announcement(9), hostless: protocolVersion + 1 })),
        Buffer.from(JSON.stringify(announcement(9)).padEnd(announcementBytesMax + 1))
      ]
      for (const datagram of wrong) socket.send(datagram, port, "127.255.255.255")
      yield* eventually(node.discovery.rejected, (rejected) => rejected === wrong.length)
      socket.send(DiscoveryTable.encode(announcement(9)), port, "127.255.255.255")
      yield* hears(node.discovery, 9)
      assert.strictEqual(yield* node.discovery.rejected, wrong.length)
    }))

  it.scopedLive("reopens its sockets when they fail", () =>
    Effect.gen(function*() {
      const port = yield* freePort
      const [a, b] = yield* Effect.forEach([1, 2], (n) => Effect.tap(start(n, udp(n, port)), (node) => node.announce))
      yield* hears(a!.discovery, 2)
      for (let round = 0; round < 2; round++) {
        const broken = udpSockets().filter((socket) => socket.address().address.startsWith("127.0.2."))
        // On Linux, each node also listens at its own address.
        assert.lengthOf(broken, process.platform === "linux" ? 4 : 2)
        for (const socket of broken) socket.emit("error", new Error("network is down"))
        const news = (node: typeof a, n: number) =>
          node!.discovery.announcements.pipe(
            Stream.drop(1),
            Stream.filter(({ peerId }) => peerId === idOf(n)),
            Stream.runHead
          )
        yield* Effect.all([news(a, 2), news(b, 1)], { concurrency: "unbounded" })
        for (const socket of broken) assert.throws(() => socket.address())
      }
    }).pipe(Logger.withMinimumLogLevel(LogLevel.None)))

  it.scopedLive("reports a port that another program is using, with advice", () =>
    Effect.gen(function*() {
      const port = yield* freePort
      yield* foreign("0.0.0.0", port, false)
      const error = yield* Effect.flip(start(1, udp(1, port)))
      assert.strictEqual(error.reason, "port")
      assert.include(error.detail, String(port))
      assert.include(error.detail, "Choose another")
    }))

  it.scopedLive("reports an address that is not this machine's", () =>
    Effect.gen(function*() {
      const error = yield* Effect.flip(start(1, DiscoveryUdp.layer({ address: "203.0.113.7", port: yield* freePort })))
      assert.strictEqual(error.reason, "address")
      assert.include(error.detail, "203.0.113.7")
    }))
})

describe("static addresses", () => {
  const firstPlaces = (peers: ReadonlyArray<string>, count: number) =>
    Effect.flatMap(
      start(1, DiscoveryStatic.layer({ peers })),
      ({ discovery }) => discovery.places.pipe(Stream.take(count), Stream.runCollect, Effect.map(Chunk.toArray))
    )

  it.scopedLive("are resolved and reported at once, then periodically", () =>
    Effect.gen(function*() {
      const twice = yield* firstPlaces(["127.0.0.5:4000", "localhost"], 4)
      const expected = [{ address: "127.0.0.5", port: 4000 }, { address: "127.0.0.1", port: 43234 }]
      assert.sameDeepMembers(twice, [...expected, ...expected])
    }))

  it.scopedLive("may be IPv6 addresses in brackets, with a port", () =>
    Effect.gen(function*() {
      const expected = [{ address: "::1", port: 4000 }, { address: "fd00::2", port: 43234 }]
      assert.sameDeepMembers(yield* firstPlaces(["[::1]:4000", "fd00::2"], 2), expected)
    }))

  it.scopedLive("that cannot be resolved do not block the others", () =>
    Effect.gen(function*() {
      // DNS cannot encode a label this long, so the lookup fails without a query.
      const one = yield* firstPlaces([`${"x".repeat(64)}.invalid:1`, "127.0.0.5:4000"], 1)
      assert.deepStrictEqual(one, [{ address: "127.0.0.5", port: 4000 }])
    }))

  for (
    const wrong of [
      "",
      "host:",
      "host:0",
      "host:70000",
      "a b",
      "http://host",
      "1.2.3.4:5:6",
      "[::1]:0",
      "[1.2.3.4]:5",
      "::1:x"
    ]
  ) {
    it.scopedLive(`such as ${JSON.stringify(wrong)} are an error`, () =>
      Effect.gen(function*() {
        const error = yield* Effect.flip(start(1, DiscoveryStatic.layer({ peers: ["127.0.0.1:1", wrong] })))
        assert.strictEqual(error.reason, "address")
        assert.include(error.detail, "HOST:PORT")
      }))
  }

  it.scopedLive("can be combined with broadcast", () =>
    Effect.gen(function*() {
      const port = yield* freePort
      const a = yield* start(1, DiscoveryStatic.layerWithUdp({ address: "127.0.2.1", port, peers: ["127.0.0.5:4000"] }))
      const b = yield* start(2, DiscoveryStatic.layerWithUdp({ address: "127.0.2.2", port, peers: [] }))
      yield* b.announce
      yield* hears(a.discovery, 2)
      const places = yield* a.discovery.places.pipe(Stream.take(1), Stream.runCollect)
      assert.deepStrictEqual(Chunk.toArray(places), [{ address: "127.0.0.5", port: 4000 }])
    }))
})

describe("the table", () => {
  const tableAt = () => {
    let now = 0n
    const me = { cluster: "test", game: "none", peerId: idOf(0), name: "me", clientPort: 50_020 }
    const table = new DiscoveryTable.DiscoveryTable(me, () => "10.0.0.1", () => now, freshMac())
    const hear = (n: number, other: Partial<Announcement> = {}, from: string | null = null) =>
      table.receive(
        DiscoveryTable.encode(announcement(n, { address: "10.0.0.2", ...other })),
        from,
        `${from ?? other.address ?? "10.0.0.2"}:1`
      )
    return { table, hear, pass: (ms: number) => now += BigInt(ms) * 1_000_000n }
  }

  const { peerLimits: { proven, unproven }, otherLimits, otherGamesMax } = DiscoveryTable
  /** The i-th node of a network. */
  const address = (i: number) => `10.1.${i >> 8}.${i & 255}`

  it("accepts a few unverified nodes per address, and challenges the rest", () => {
    const { hear, pass, table } = tableAt()
    for (let n = 1; n <= unproven.each; n++) assert.isNotNull(hear(n).announcement)
    const next = hear(unproven.each + 1)
    assert.isNull(next.announcement)
    const proof = next.question!.cookie
    // A proof that was never issued fails, as does another address's.
    assert.isNull(hear(unproven.each + 1, { proof: "0".repeat(32) }).announcement)
    assert.isNull(hear(unproven.each + 1, { address: address(1), proof }, "10.0.0.2").announcement)
    const heard = hear(unproven.each + 1, { proof }).announcement
    assert.deepStrictEqual(heard, announcement(unproven.each + 1, { address: "10.0.0.2" }))
    assert.lengthOf(table.newest(), unproven.each + 1)
    assert.isNotNull(hear(1, { address: address(2) }).announcement)
    pass(DiscoveryTable.peerLimits.keptMs + 1)
    assert.isNotNull(hear(unproven.each + 2).announcement)
    assert.lengthOf(table.newest(), 1)
  })

  it("never exceeds its size limit, and always admits a verified node", () => {
    const { hear, pass, table } = tableAt()
    for (let i = 0; i < 4 * unproven.all; i++) hear(1_000 + i, { address: address(i) })
    assert.lengthOf(table.newest(), unproven.all)
    // Within one window, addresses that share a slot share its allowance.
    pass(AddressProofs.windowMs)
    for (let i = 0; i < 2 * proven.all; i++) {
      pass(1)
      const other = { address: address(i) }
      const { cookie } = hear(5_000 + i, other).question!
      assert.isNotNull(hear(5_000 + i, { ...other, proof: cookie }).announcement)
      assert.isAtMost(table.newest().length, proven.all + unproven.all)
    }
  })

  it("does not let another address replace or remove a node", () => {
    const { hear, table } = tableAt()
    hear(1)
    hear(1, { address: address(1) })
    assert.lengthOf(table.newest(), 2)
    hear(1, { address: address(1), kind: "bye" })
    hear(1, { address: address(2), kind: "bye" })
    assert.deepStrictEqual(table.newest(), [announcement(1, { address: "10.0.0.2" })])
  })

  it("sends little to unverified addresses", () => {
    const { table } = tableAt()
    const prove = DiscoveryTable.encode({ hostless: protocolVersion, kind: "prove", cookie: "0".repeat(32) })
    const answers = (placeOf: (i: number) => string) =>
      Array.from({ length: 1_000 }, (_, i) => table.receive(prove, "10.0.0.9", placeOf(i)).answer).filter(Boolean)
        .length
    assert.strictEqual(answers(() => "10.0.0.9:1"), AddressProofs.wordsPerPlace)
    assert.isAtMost(answers((i) => `10.0.0.9:${i}`), AddressProofs.wordsPerAddress)
  })

  it("limits the list of other games, and expires them", () => {
    const { hear, pass, table } = tableAt()
    for (let n = 1; n <= 2 * otherGamesMax; n++) hear(n, { cluster: `c${n}`, address: address(n) })
    assert.lengthOf(table.otherGames(), otherGamesMax)
    pass(otherLimits.keptMs + 1)
    for (let n = 1; n <= 2 * otherLimits.unproven.each; n++) hear(n, { cluster: "c1" })
    assert.deepStrictEqual(table.otherGames(), [{ cluster: "c1", game: "none", nodes: otherLimits.unproven.each }])
    pass(otherLimits.keptMs + 1)
    hear(1, { cluster: "new" })
    assert.deepStrictEqual(table.otherGames(), [{ cluster: "new", game: "none", nodes: 1 }])
  })

  it("shows loopback nodes only to loopback nodes", () => {
    const { hear } = tableAt()
    assert.isNull(hear(1, { address: "127.0.0.1" }).announcement)
    assert.isNotNull(hear(2, { address: "10.9.9.9" }).announcement)
    assert.isNull(hear(3, {}, "127.0.0.1").announcement)
  })

  it("records a node at its source address, whatever it claims", () => {
    const { hear, table } = tableAt()
    assert.strictEqual(hear(1, { address: "10.8.0.2" }, "10.0.0.3").announcement?.address, "10.0.0.3")
    assert.strictEqual(table.newest()[0]!.address, "10.0.0.3")
  })

  const seek = (pad: number, cluster = "test") =>
    DiscoveryTable.encode({ hostless: protocolVersion, kind: "seek", cluster, pad: ".".repeat(pad) })

  it("answers server queries for its cluster, without amplification and with a rate limit", () => {
    const { pass, table } = tableAt()
    let asked = 0
    const ask = (question: Uint8Array) => table.receive(question, "10.0.0.3", `10.0.0.3:${++asked}`)
    assert.deepStrictEqual(ask(seek(300)), { announcement: null, answer: true })
    assert.isFalse(ask(seek(300, "other")).answer)
    const answer = DiscoveryTable.encode(table.own("answer", { address: "255.255.255.255", port: 65_535 }))
    const shortest = answer.length - seek(0).length
    assert.isTrue(ask(seek(shortest)).answer)
    assert.isFalse(ask(seek(shortest - 1)).answer)
    const answered = () => Array.from({ length: 1_000 }, () => ask(seek(300)).answer).filter(Boolean).length
    pass(1_000)
    assert.strictEqual(answered(), AddressProofs.wordsPerAddress)
    pass(1_000)
    assert.strictEqual(answered(), AddressProofs.wordsPerAddress)
    assert.strictEqual(table.rejected, 0)
  })

  it("ignores server queries if it does not accept thin clients", () => {
    const me = { cluster: "test", game: "none", peerId: idOf(0), name: "me", clientPort: null }
    const table = new DiscoveryTable.DiscoveryTable(me, () => "10.0.0.1", () => 0n, freshMac())
    assert.isFalse(table.receive(seek(300), "10.0.0.3", "10.0.0.3:1").answer)
  })

  it("answers a node at most every 100 ms", () => {
    const { hear, pass } = tableAt()
    assert.deepStrictEqual([hear(1).answer, hear(1).answer, hear(2).answer], [true, false, true])
    pass(DiscoveryTable.answerEveryMs)
    assert.deepStrictEqual([hear(1).answer, hear(2, { kind: "answer" }).answer], [true, false])
  })
})
