/**
 * Garbage on every port of running nodes is rejected and counted. The processes survive, the game keeps its tick rate,
 * and no memory leaks.
 */
import { strict as assert } from "node:assert"
import { createSocket } from "node:dgram"
import { Agent, request } from "node:http"
import { describe, onTestFinished, test } from "vitest"
import { WebSocket } from "ws"
import { strangerBodyBytesMax } from "../../../src/protocol/Frame.ts"
import type { Status } from "../../../src/protocol/Status.ts"
import { keyOf, sessionOf } from "../../layers/clients/sessions/sessionClient.ts"
import * as Garbage from "./garbage.ts"
import { stopwatch } from "./machine.ts"
import { agreed, eventually, Lan, now, type RealNode, settled, sleep, split, untilAll } from "./nodes.ts"

const mebi = 1024 * 1024
/** The allowed heap growth. The buffers of recent events fill up during the first minute of play. */
const growthBytesMax = 12 * mebi
const rateOverMs = 2_000
const heap = "hostless_heap_bytes"

/** Two playing nodes, and the host's baseline before any garbage. */
interface Scene {
  readonly lan: Lan
  readonly host: RealNode
  readonly peer: RealNode
  readonly target: Garbage.Target
  readonly metrics: ReadonlyMap<string, number>
  /** The lengths of the host's and the peer's logs. Nodes that start together may each found a game, and warn. */
  readonly logged: ReadonlyArray<number>
}

/** The metrics after two more garbage collections, by which time released memory is gone. */
const collected = async (node: RealNode): Promise<ReadonlyMap<string, number>> => {
  const name = "hostless_heap_collections_total"
  const first = (await node.metrics()).get(name)!
  return eventually("the heap to be collected", async () => {
    const metrics = await node.metrics()
    return metrics.get(name)! >= first + 2 ? metrics : null
  }, { everyMs: 250, timeoutMs: 30_000 })
}

const play = async (): Promise<Scene> => {
  const lan = new Lan()
  const env = { NODE_OPTIONS: "--expose-gc" }
  const nodes = await Promise.all([lan.start({ env }), lan.start({ env })])
  await untilAll("bots at play", nodes, (status, all) => settled(status, all) && status.players.length === 2)
  const { host, hostStatus, others } = split(nodes, await untilAll("one host", nodes, agreed))
  const target = { address: host.address, port: 43_234, cluster: lan.cluster, peerId: hostStatus.peerId }
  const [peer, metrics] = [others[0]!, await collected(host)]
  return { lan, host, peer, target, metrics, logged: [host.stderr.length, peer.stderr.length] }
}

/** Measures how the game fared while `throwing` ran. */
const during = async ({ host, peer }: Scene, what: string, throwing: () => Promise<unknown>) => {
  const before = await host.status()
  const watching = stopwatch()
  const began = now()
  await throwing()
  // Long enough to see whether the game continues.
  await sleep(Math.max(0, began + rateOverMs - now()))
  const after = await host.status()
  const missedMs = now() - began - (after.clock - before.clock) / after.tickRate * 1000
  watching.within(`time without ticks under ${what}`, missedMs, (now() - began) / 2)
  assert.ok(host.running && peer.running, what)
  return {
    rejected: after.counters.framesRejected - before.counters.framesRejected,
    fenced: after.counters.framesFenced - before.counters.framesFenced
  }
}

/** Sends garbage, and asserts that the rejection count rose by this much. */
const rejects = async ({ host }: Scene, what: string, least: number, throwing: () => Promise<unknown>) => {
  const counted = async () => (await host.status()).counters.framesRejected
  const before = await counted()
  await throwing()
  await eventually(`${least} with ${what} to be counted`, async () => await counted() - before >= least || null)
}

/** Asserts that the nodes are unharmed. */
const aftermath = async ({ host, logged, metrics, peer }: Scene): Promise<void> => {
  assert.deepEqual([host, peer].map(({ stderr }, at) => withoutRefusals(stderr.slice(logged[at]))), ["", ""])
  // Connections beyond the rate limit wait in a queue, so some outlive the flood by a few seconds.
  const handles = "hostless_handles"
  await eventually(
    "the connections to be released",
    async () => (await host.metrics()).get(handles)! - metrics.get(handles)! <= 4 || null,
    { everyMs: 250, timeoutMs: 20_000 }
  )
  const after = await collected(host)
  const more = (name: string) => after.get(name)! - metrics.get(name)!
  assert.ok(more(heap) <= growthBytesMax, `the heap grew by ${more(heap)} bytes`)
  assert.ok(
    more("hostless_external_bytes") <= growthBytesMax,
    `buffers grew by ${more("hostless_external_bytes")} bytes`
  )
  const { clock } = await host.status()
  const statuses = await untilAll(
    "the game to go on",
    [host, peer],
    (status, all) => status.clock > clock && status.host === all[0]!.host
  )
  for (const { counters } of statuses) {
    assert.equal(counters.regressions, 0)
    assert.equal(counters.inputsDisputed, 0)
  }
}

/** Warnings about other versions or exceeded limits are expected. */
const withoutRefusals = (stderr: string): string =>
  stderr.split("\n").filter((line) =>
    line !== "" &&
    !/link refused|uses protocol version|the excess is being dropped|Too many connections to the page/.test(line)
  )
    .join("\n")

/** Calls `one` repeatedly in batches, from varying addresses so that ports do not run out. */
const many = async (
  { lan }: Scene,
  times: number,
  one: (from: string, i: number) => Promise<unknown>,
  atOnce = 12
): Promise<void> => {
  let next = 0
  const worker = async (): Promise<void> => {
    for (;;) {
      const i = next++
      if (i >= times) return
      await one(`${lan.net}.${100 + i % 150}`, i)
    }
  }
  await Promise.all(Array.from({ length: atOnce }, worker))
}

const tooLong = "x".repeat(20_000)

/** A socket that sends datagrams in small batches, because a burst would overflow the receiver's buffer. */
const throwDatagrams = async (
  { lan }: Scene,
  datagram: () => Uint8Array,
  to: { readonly address: string; readonly port: number },
  times: number,
  atOnce = 50
): Promise<void> => {
  const socket = createSocket("udp4")
  await new Promise<void>((done) => socket.bind(0, `${lan.net}.200`, done))
  socket.setBroadcast(true)
  for (let sent = 0; sent < times; sent++) {
    socket.send(datagram(), to.port, to.address, () => {})
    if (sent % atOnce === atOnce - 1) await sleep(4)
  }
  socket.close()
}

/** Keeps sending until the host has counted `count` more, since datagrams can be lost. */
const flood = async (
  scene: Scene,
  datagram: () => Uint8Array,
  to: { readonly address: string; readonly port: number },
  count: number
): Promise<void> => {
  const counted = async () => (await scene.host.status()).counters.framesRejected
  const before = await counted()
  await throwDatagrams(scene, datagram, to, count)
  for (let more = 0; more < 20; more++) {
    const missing = count - (await counted() - before)
    if (missing <= 0) return
    await throwDatagrams(scene, datagram, to, Math.max(100, missing))
  }
  assert.fail("datagrams were not counted")
}

/** The garbage cases, and the expected outcome of each. */
const kinds = (count: number): Readonly<Record<string, (scene: Scene) => Promise<void>>> => ({
  [`${count} connections of each kind to the link port`]: async (scene) => {
    await during(scene, "garbage on the link port", async () => {
      for (const [kind, bytes] of Object.entries(Garbage.streams(scene.target))) {
        await rejects(
          scene,
          kind,
          count,
          () => many(scene, count, (from) => Garbage.throwAt(scene.target, from, bytes()))
        )
      }
    })
  },

  [`${count} frames of an old reign from a linked peer change nothing`]: async (scene) => {
    const stranger = await Garbage.link(scene.target, `${scene.lan.net}.200`)
    const kinds = Object.values(Garbage.oldReigns(stranger))
    const { fenced } = await during(scene, "frames of an old reign", async () => {
      for (let i = 0; i < count; i++) {
        stranger.send(kinds[i % kinds.length]!())
        if (i % 20 === 19) await sleep(2)
      }
    })
    assert.ok(fenced >= count, `${fenced} of ${count} were fenced`)
    assert.ok(!stranger.closed(), "an old reign is no offence")
    stranger.socket.destroy()
  },

  "linked peers that keep sending what no schema takes are disconnected": async (scene) => {
    const peers = Math.ceil(count / 32)
    const { rejected } = await during(scene, "nonsense from linked peers", () =>
      many(scene, peers, async (from) => {
        const stranger = await Garbage.link(scene.target, from)
        for (let i = 0; i < 40; i++) stranger.send(Garbage.nonsense())
        await eventually("the disconnection", async () => stranger.closed() ? true : null, { everyMs: 5 })
      }, 4))
    assert.ok(rejected >= peers * 32, `${rejected} of ${peers * 32} were counted`)
  },

  "a peer that tells of more than anybody can have counted is disconnected at its first word": async (scene) => {
    const before = await scene.host.status()
    for (const [i, frame] of Garbage.beyondCounts(scene.target).entries()) {
      const stranger = await Garbage.link(scene.target, `${scene.lan.net}.${210 + i}`)
      await rejects(scene, "more than can be counted", 1, async () => stranger.send(frame))
      await eventually("the disconnection", async () => stranger.closed() || null, { everyMs: 5 })
    }
    const after = await scene.host.status()
    assert.deepEqual([after.host, after.epoch], [before.host, before.epoch])
  },

  "a peer that reads nothing is disconnected, and the others do not notice": async (scene) => {
    const { host, peer } = scene
    const stranger = await Garbage.link(scene.target, `${scene.lan.net}.200`, false)
    const state = (status: Status) => status.peers.find((one) => one.name === "stranger")?.state ?? "down"
    await untilAll("the link", [host], (status) => state(status) !== "down")
    await during(
      scene,
      "a peer that reads nothing",
      () => untilAll("the disconnection", [host], (status) => state(status) === "down", { timeoutMs: 60_000 })
    )
    stranger.socket.destroy()
    const { peers } = await peer.status()
    assert.deepEqual(peers.filter((one) => one.state === "up").map((one) => one.name), [host.name])
  },

  [`${count} datagrams of each kind to the discovery port`]: async (scene) => {
    const everybody = { address: "127.255.255.255", port: scene.lan.discoveryPort }
    await during(scene, "garbage on the discovery port", async () => {
      for (const datagram of Object.values(Garbage.announcements(scene.target))) {
        await flood(scene, datagram, everybody, count)
      }
    })
    // Well-formed but false messages are not rejected, but must stay cheap.
    const lies = Garbage.lies(scene.target)
    await during(scene, "announcements of what is not there", () => throwDatagrams(scene, lies, everybody, count, 20))
  },

  [`${count} datagrams of each kind to the beat port`]: async (scene) => {
    const { node, socket } = await Garbage.link(scene.target, `${scene.lan.net}.201`)
    socket.destroy()
    await during(scene, "garbage on the beat port", async () => {
      for (const datagram of Object.values(Garbage.beats(scene.target))) {
        await flood(scene, datagram, { address: scene.host.address, port: node.beatPort! }, count)
      }
    })
  },

  [`${count} messages of each kind over the WebSocket`]: async (scene) => {
    const [session, options] = sessionOf(scene.host.page)
    /** Sends messages as a client, and returns how it was closed. */
    const screen = (from: string, bodies: ReadonlyArray<Uint8Array | string>): Promise<number> =>
      new Promise((done) => {
        const socket = new WebSocket(session, { ...options, localAddress: from })
        socket.on("error", () => {}).on("close", done).on("open", () => {
          for (const body of bodies) socket.send(body)
        })
      })
    // A client is disconnected after 32 of them, so open another.
    const times = Math.ceil(count / 32)
    const tooLong = async (from: string) =>
      assert.equal(await screen(from, [Buffer.alloc(strangerBodyBytesMax + 1)]), 1009)
    await during(scene, "garbage on the WebSocket", async () => {
      for (const [kind, body] of Object.entries(Garbage.screenBodies)) {
        await rejects(
          scene,
          kind,
          count,
          () => many(scene, times, (from) => screen(from, Array.from({ length: 32 }, body)), 4)
        )
      }
      await rejects(scene, "messages that are too long", count / 2, () => many(scene, count / 2, tooLong, 4))
    })
  },

  [`${count} requests of each kind over HTTP`]: async (scene) => {
    const place = { address: scene.host.address, port: Number(new URL(scene.host.url).port) }
    const own = `${place.address}:${place.port}`
    const agent = new Agent({ keepAlive: true, maxSockets: 8 })
    onTestFinished(() => agent.destroy())
    /** Resolves to false if the request was over the rate limit, which a fast machine reaches. */
    const asked = (path: string, headers: Record<string, string>, expected: number) => (localAddress: string) =>
      new Promise<boolean>((done, failed) => {
        const to = { host: place.address, port: place.port, localAddress }
        const asking = request({ ...to, path, headers, agent }, (response) => {
          const { statusCode } = response
          response.resume().once("end", () => {
            if (statusCode === expected || statusCode === 429) done(statusCode === expected)
            else failed(new Error(`${path}: ${statusCode}`))
          })
        })
        asking.once("error", failed).end()
      })
    const upgrade = {
      connection: "upgrade",
      upgrade: "websocket",
      "sec-websocket-version": "13",
      "sec-websocket-key": "x"
    }
    const kinds: { readonly [kind: string]: (from: string) => Promise<unknown> } = {
      "random bytes": (from) => Garbage.throwAt(place, from, Garbage.randomBytes(1 + Garbage.random(600))),
      "headers without end": (from) => Garbage.throwAt(place, from, `GET / HTTP/1.1\r\nHost: ${own}\r\nX: ${tooLong}`),
      "requests for another host": asked("/", { host: "evil.example" }, 403),
      "WebSockets without the key": asked("/session", { ...upgrade, "hostless-key": "0".repeat(32) }, 401),
      "WebSockets of a foreign page": asked("/session", { ...upgrade, origin: "http://evil.example" }, 403),
      "keys with more bytes than characters": asked("/session", { ...upgrade, "hostless-key": "é".repeat(32) }, 401),
      "paths like addresses": asked("//:80", {}, 404),
      "paths that lead out": asked("/%2e%2e/%2e%2e/etc/passwd", {}, 404),
      "paths that are none": asked("/%ff%", {}, 404)
    }
    await during(scene, "garbage over HTTP", async () => {
      for (const [kind, one] of Object.entries(kinds)) {
        let limited = 0
        await many(scene, count, async (from) => {
          if (await one(from) === false) limited++
        }, 8)
        assert.ok(limited < count, `all ${kind} were over the rate limit`)
      }
    })
    // Keep-alive connections are not a leak.
    agent.destroy()
  },

  [`${count} resets at all stages of a connection, at the link port and the page's`]: async (scene) => {
    const { host, port } = new URL(scene.host.page)
    const page = { address: scene.host.address, port: Number(port) }
    const reset = (to: typeof page, stages: ReadonlyArray<() => Uint8Array | string>) =>
      many(scene, count, (from, i) => Garbage.resetAt(to, from, stages[i % stages.length]!()))
    await during(scene, "resets", async () => {
      await reset(scene.target, Garbage.linkStages(scene.target))
      await reset(page, Garbage.webStages(host, keyOf(scene.host.page)))
    })
  }
})

/** A peer that sends heartbeats but neither reads nor answers cannot block a successor. This case kills the host. */
const deafPeer = async ({ host, lan, peer, target }: Scene): Promise<void> => {
  const others = { ...target, address: peer.address, peerId: (await peer.status()).peerId }
  const [first, second] = [
    await Garbage.link(target, `${lan.net}.200`, false),
    await Garbage.link(others, `${lan.net}.201`, false)
  ]
  Garbage.beatOn(first)
  Garbage.beatOn(second)
  // Nobody suspects it by then.
  await sleep(1_000)
  const [before] = await untilAll(
    "the stranger to be taken for a peer",
    [peer],
    (status) => status.peers.some((one) => one.name === "stranger" && one.state === "up")
  )
  host.signal("SIGKILL")
  const [after] = await untilAll(
    "the successor to play on",
    [peer],
    (status) => status.role === "host" && status.clock > before!.clock + 30,
    { everyMs: 60 }
  )
  assert.ok(after!.epoch! > before!.epoch!)
  assert.equal(after!.counters.regressions, 0)
}

const succession = "a peer that is heard, but neither reads nor answers, does not keep a successor from its reign"

/** Sends `count` of each kind, each to fresh nodes. */
export const garbage = (count: number): void => {
  describe("garbage", { timeout: 1_800_000 }, () => {
    for (const [kind, act] of Object.entries(kinds(count))) {
      test(kind, async () => {
        const scene = await play()
        await act(scene)
        await aftermath(scene)
      })
    }
    test(succession, async () => deafPeer(await play()))
  })
}

/** The same, but sequentially to the same nodes. */
export const garbageInTurn = (count: number): void => {
  test(`garbage, ${count} of each kind in turn`, async () => {
    const scene = await play()
    for (const [kind, act] of Object.entries(kinds(count))) {
      await act(scene).catch((cause) => {
        throw new Error(kind, { cause })
      })
    }
    await aftermath(scene)
  })
  test(succession, async () => deafPeer(await play()))
}
