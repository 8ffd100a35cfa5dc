/** The host's process is killed, paused or shut down, and the others keep playing. */
import { strict as assert } from "node:assert"
import { describe, test } from "vitest"
import type { Status } from "../../../src/protocol/Status.ts"
import { slow } from "../../setup/slow.ts"
import { relaxed, stopwatch } from "./machine.ts"
import { agreed, eventually, Lan, type RealNode, settled, sleep, split, untilAll, watch } from "./nodes.ts"

/** A successor that is still warming up may answer late. A lower node would then claim, and begin a reign of its own. */
const patient = { ...relaxed(), HOSTLESS_OK_MS: "2000", HOSTLESS_COORDINATOR_MS: "2000" }

/** Starts nodes with bots, and waits until the highest hosts and someone has scored. */
const play = async (lan: Lan, count: number, env: Record<string, string> = patient) => {
  const nodes = await lan.startAll(count, { env: { ...env, GAME_WARM_UP: "1" } })
  await untilAll("the highest to host", nodes, settled)
  const statuses = await untilAll(
    "bots at play",
    nodes,
    (status, all) =>
      settled(status, all) && status.players.length === count && status.players.some((player) => player.score > 0)
  )
  return { nodes, ...split(nodes, statuses) }
}

/** Waits until the survivors play in a reign newer than `epoch`. */
const takenOver = (nodes: ReadonlyArray<RealNode>, epoch: number, clock: number) =>
  untilAll(
    "another host",
    nodes,
    (status, all) => agreed(status, all) && status.epoch! > epoch && status.clock > clock,
    { everyMs: 60 }
  )

/** The maximum number of ticks by which a host leads its followers. */
const onItsWay = 10

const reignOf = (status: Status) => status.reigns.find((reign) => reign.epoch === status.epoch)

/** Asserts the invariants of every host change. */
const assertNothingLost = (nodes: ReadonlyArray<RealNode>, statuses: ReadonlyArray<Status>): void => {
  for (const { counters } of statuses) {
    const said = nodes.map((node) => `${node.name}: ${node.stderr}`).join("\n")
    assert.equal(counters.inputsDisputed, 0, said)
    assert.equal(counters.regressions, 0, said)
  }
}

describe("a host", () => {
  test("killed with -9 is replaced at once, keeping the clock, events and scores", async () => {
    const lan = new Lan()
    const { host, hostStatus, others } = await play(lan, 3)
    const eyes = others.map((node) => watch(node))
    await sleep(300)
    const before = (await others[0]!.status()).clock
    const watching = stopwatch()
    host.signal("SIGKILL")
    const after = await takenOver(others, hostStatus.epoch!, before)
    await untilAll("a second of play", others, ({ clock }) => clock > before + 60)
    await eventually(
      "the watchers",
      async () => eyes.every(({ latest }) => (latest()?.clock ?? 0) > before + 30) || null
    )
    for (const [i, eye] of eyes.entries()) {
      const { regressions, seen } = await eye.stop()
      assert.deepEqual(regressions, [], others[i]!.name)
      assert.doesNotMatch(others[i]!.stderr, /held back/)
      const status = seen.at(-1)!.status
      assert.equal(reignOf(status)!.cause, "crash")
      assert.equal(status.peers.find((peer) => peer.peerId === hostStatus.peerId)?.state, "down")
      assertNothingLost(lan.nodes, [status])
    }
    for (const status of after) {
      const { host: successor, interregnumMs } = reignOf(status)!
      if (successor === status.peerId) continue
      watching.within("interregnum", interregnumMs!, 1_000)
    }
    assert.equal((await host.end()).signal, "SIGKILL")
  })

  slow(test)("that is paused and later resumed returns as a follower, with its state replaced", async () => {
    const lan = new Lan()
    const { host, hostStatus, others } = await play(lan, 3, relaxed(2_000))
    const eyes = others.map((node) => watch(node))
    await sleep(300)
    const before = (await others[0]!.status()).clock
    host.signal("SIGSTOP")
    const after = await takenOver(others, hostStatus.epoch!, before)
    for (const status of after) {
      const reign = reignOf(status)!
      assert.equal(reign.cause, "silence")
    }
    await sleep(1_000)
    const eyeOfHost = watch(host, 20)
    host.signal("SIGCONT")
    const nodes = [host, ...others]
    const epoch = after[0]!.epoch!
    const rejoined = await untilAll(
      "the old host to rejoin",
      nodes,
      (status, all) => agreed(status, all) && status.epoch! >= epoch && status.clock > after[0]!.clock + 30,
      { everyMs: 50 }
    )
    // A node that returns late sees only a later reign.
    const reigns = rejoined.flatMap((status) => status.reigns.filter((reign) => reign.epoch === epoch))
    assert.ok(reigns.length >= others.length)
    for (const { host } of reigns) assert.equal(host, after[0]!.host)
    // It hosted nothing after resuming. It reported either its old clock, which led theirs by the events in flight, or
    // the new reign.
    const { seen } = await eyeOfHost.stop()
    const last = hostStatus.epoch!
    for (const { status } of seen) {
      if (status.epoch === last) assert.ok(status.clock <= after[0]!.clock + onItsWay, "the old reign went on")
    }
    // It has the highest id, so it takes over again by handover once it has caught up.
    const final = await untilAll("the highest to host again", nodes, settled)
    assert.equal(reignOf(final[0]!)!.cause, "handover")
    for (const eye of eyes) assert.deepEqual((await eye.stop()).regressions, [])
    assertNothingLost(nodes, final)
  })

  for (const signal of ["SIGHUP", "SIGTERM", "SIGINT"] as const) {
    slow(test)(`that receives ${signal} hands over, and exits with code 0`, async () => {
      const lan = new Lan()
      const { host, hostStatus, others } = await play(lan, 3)
      const eyes = others.map((node) => watch(node))
      await sleep(300)
      const before = (await others[0]!.status()).clock
      const logged = host.stderr
      host.signal(signal)
      assert.deepEqual(await host.end(), { code: 0, signal: null })
      await takenOver(others, hostStatus.epoch!, before)
      await sleep(500)
      for (const eye of eyes) {
        const { regressions, seen } = await eye.stop()
        assert.deepEqual(regressions, [])
        const { status } = seen.at(-1)!
        assert.deepEqual(status.reigns.filter(({ cause }) => cause === "crash"), [])
        const { cause } = status.reigns.find(({ epoch }) => epoch > hostStatus.epoch!)!
        assert.equal(cause, "handover")
        assertNothingLost(lan.nodes, [status])
      }
      assert.equal(host.stderr, logged)
    })
  }

  slow(describe)("shutdown", () => {
    test("a departing peer's players leave at once, and no others", async () => {
      const lan = new Lan()
      const { host, hostStatus, others } = await play(lan, 2)
      const [peer] = others
      const left = (await peer!.status()).peerId
      peer!.signal("SIGTERM")
      assert.deepEqual(await peer!.end(), { code: 0, signal: null })
      const [after] = await untilAll(
        "its seat to be empty",
        [host],
        (status) => status.players.every((player) => player.node !== left)
      )
      assert.equal(after!.epoch, hostStatus.epoch)
      assert.equal(after!.players.length, 1)
    })

    test("a lone node exits at once", async () => {
      const node = await new Lan().start()
      await untilAll("a host", [node], agreed)
      node.signal("SIGINT")
      assert.deepEqual(await node.end(5_000), { code: 0, signal: null })
    })

    test("all nodes of a cluster can shut down at the same time", async () => {
      const lan = new Lan()
      const { nodes } = await play(lan, 3)
      for (const node of nodes) node.signal("SIGTERM")
      for (const node of nodes) assert.deepEqual(await node.end(10_000), { code: 0, signal: null })
    })

    test("a second SIGINT during a handover exits at once", async () => {
      const lan = new Lan()
      const { host, hostStatus, others } = await play(lan, 2)
      // A successor that has just been paused is not suspected yet, but cannot take over.
      others[0]!.signal("SIGSTOP")
      host.signal("SIGINT")
      await sleep(100)
      assert.ok(host.running, "it waits for its successor")
      host.signal("SIGINT")
      const ended = await host.end()
      assert.deepEqual(ended, { code: null, signal: "SIGINT" })
      others[0]!.signal("SIGCONT")
      const after = await eventually("the other to play on", async () => {
        const status = await others[0]!.tryStatus()
        return status !== null && status.role === "host" && status.clock > hostStatus.clock ? status : null
      })
      assertNothingLost(lan.nodes, [after])
    })

    test("a handover to an unresponsive node ends the process, but not the game", async () => {
      const lan = new Lan()
      const { host, others } = await play(lan, 2, {})
      others[0]!.signal("SIGSTOP")
      host.signal("SIGTERM")
      assert.deepEqual(await host.end(10_000), { code: 0, signal: null })
      others[0]!.signal("SIGCONT")
      await untilAll("the other to play on", others, (status) => status.role === "host" && status.players.length > 0)
    })
  })
})
