/** Real processes that find each other at a relay and link over WebRTC, all on loopback. */
import { Redacted } from "effect"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { assert, it } from "vitest"
import * as Invitation from "../../../src/protocol/Invitation.ts"
import type { Status } from "../../../src/protocol/Status.ts"
import { relaxed } from "./machine.ts"
import { agreed, Lan, type RealNode, run, temporaryDirectory, untilAll } from "./nodes.ts"
import { relays } from "./relays.ts"

const invitation = Redacted.value(Invitation.create())
const env = relaxed(4_000)
const patience = { timeoutMs: 90_000 }

/** Each `Lan` has its own discovery port, so only WebRTC can link nodes on different ones. */
const start = (lan: Lan, ...args: ReadonlyArray<string>): Promise<RealNode> =>
  lan.start({ cluster: "lan", env, command: ["play", "--headless", "--bots", "1"], args })

const clockOf = ({ rooms }: Status): number => rooms[0]?.clock ?? 0

/** Waits until all nodes are seated and have played for two more seconds. */
const playing = async (nodes: ReadonlyArray<RealNode>): Promise<ReadonlyArray<Status>> => {
  const [first] = await untilAll(
    "one host",
    nodes,
    (status, all) => agreed(status, all) && clockOf(status) > 0,
    patience
  )
  const isLater = (status: Status, all: ReadonlyArray<Status>) =>
    agreed(status, all) && clockOf(status) > clockOf(first!) + 120
  return untilAll("play", nodes, isLater, patience)
}

/** Serves a folder that has only what a Node process reads. */
const serveSite = async (settings: object) => {
  const site = temporaryDirectory()
  writeFileSync(join(site, "index.html"), "")
  writeFileSync(join(site, "hostless.json"), JSON.stringify(settings))
  return `${await relays["hostless meet"](site).firstLine()}#join=${invitation}`
}

it("nodes meet at hostless meet, play on after it is killed, and then need the operator to replace their host", async () => {
  const [relay, dead] = [relays["hostless meet"](), relays["hostless meet"]()]
  const urls = ["--relay", await dead.firstLine(), "--relay", await relay.firstLine()]
  await dead.kill()
  const founder = await start(new Lan(), "gather", "--private", ...urls)
  const printed = await founder.invitation()
  const nodes = [
    founder,
    ...await Promise.all([1, 2].map(() => start(new Lan(), "gather", "--join", printed, ...urls)))
  ]
  const [before] = await playing(nodes)

  await relay.kill()
  const after = await playing(nodes)
  assert.deepStrictEqual(after.map(({ epoch }) => epoch), nodes.map(() => before!.epoch))

  const host = nodes[after.findIndex(({ role }) => role === "host")]!
  await host.kill()
  const survivors = nodes.filter((node) => node !== host)
  await untilAll("the reason", survivors, ({ waitsFor }) => /hostless recover/.test(waitsFor ?? ""), patience)
  const { code, stderr } = await run(["recover", "--yes", "--url", survivors[0]!.url])
  assert.strictEqual(code, 0, stderr)
  await untilAll("a new host", survivors, ({ epoch }) => epoch > before!.epoch, patience)
  assert.isAbove(clockOf((await playing(survivors))[0]!), clockOf(after[0]!))
})

it("a link is enough to join, and one mesh mixes TCP and WebRTC", async () => {
  const link = await serveSite({ game: "gather", relays: [] })
  const [lan, relay] = [new Lan(), new URL("meet", link).href]
  const founder = await start(lan, "gather", "--private", "--relay", relay)
  const printed = await founder.invitation()
  const remote = await start(new Lan(), "--join", link.replace(invitation, printed))
  const local = await lan.start({ cluster: "web", env, args: ["--join", printed, "--no-preempt"] })
  const [status] = await playing([founder, remote, local])
  const addressOf = ({ name }: RealNode) => status!.peers.find((peer) => peer.address !== "")?.name === name
  assert.deepStrictEqual([addressOf(local), addressOf(remote)], [true, false])
})

it("says what is wrong with a link", async () => {
  const link = await serveSite({ game: "chess" })
  const cases: ReadonlyArray<readonly [ReadonlyArray<string>, RegExp]> = [
    [["--join", link], /is for "chess", which is not built in/],
    [["pong", "--join", link], /is for "chess", not "pong"/],
    [["--join", link.replace("#", "missing/#")], /Cannot read .*missing\/hostless\.json.* 404.*--relay/],
    [["gather", "--relay", "ws://127.0.0.1:9"], /--relay needs a private cluster/],
    [["gather", "--private", "--relay", "ftp://127.0.0.1"], /--relay takes a URL/],
    [["gather", "--private", "--stun", "stun:127.0.0.1:9"], /--stun needs --relay/]
  ]
  for (const [args, message] of cases) {
    const { code, stderr } = await run(["play", ...args, "--headless", "--ip", "127.0.0.1"])
    assert.match(stderr, message)
    assert.notInclude(stderr, invitation)
    assert.strictEqual(code, 1)
  }
})
