/** Private clusters of real processes, on each transport. */
import { Redacted } from "effect"
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { assert, describe, test } from "vitest"
import { kinds, serverFor } from "../../../journeys/broker/servers.ts"
import { relaxed } from "../../../journeys/process/machine.ts"
import {
  agreed,
  eventually,
  Lan,
  RealNode,
  type Run,
  run,
  temporaryDirectory,
  untilAll
} from "../../../journeys/process/nodes.ts"
import { postgres } from "../../../journeys/process/postgres.ts"
import { invitation as given, otherInvitation } from "./nodes.ts"

const printed = (node: Run, stream: "stdout" | "stderr", pattern: RegExp): Promise<string> =>
  eventually(`${pattern}`, async () => pattern.exec(node[stream])?.[0] ?? null)
const nobody = /No node with this invitation has answered/

const playsInSecret = async (transport: string) => {
  const [lan, directory] = [new Lan(), temporaryDirectory()]
  const [capture, file] = [join(directory, "capture"), join(directory, "invitation")]
  const preload = `--require ${JSON.stringify(fileURLToPath(new URL("capture.cjs", import.meta.url)))}`
  const start = (name: string, args: ReadonlyArray<string>, env = {}) =>
    lan.start({
      name,
      args: [...args, "--wire", "json", "--log-level", "debug", "--no-preempt"],
      env: { ...relaxed(), GAME_TRANSPORT: transport, NODE_OPTIONS: preload, CAPTURE: capture, ...env }
    })
  const founder = await start("the-founder", ["--private"])
  const invitation = await founder.invitation()
  writeFileSync(file, `${invitation.toUpperCase()}\r\n`)
  const guests = await Promise.all([
    start("by-file", ["--join-file", file]),
    start("by-variable", [], { GAME_JOIN: invitation })
  ])
  await untilAll("three players", [founder, ...guests], (one, all) => agreed(one, all) && one.players.length === 3)
  const { clock } = await founder.status()
  await founder.kill()
  const statuses = await untilAll("a failover", guests, (one, all) => agreed(one, all) && one.clock > clock + 60)

  const sent = readFileSync(capture)
  assert.isAbove(sent.length, 20_000)
  const names = statuses[0]!.players.map(({ name }) => name).filter((name) => name.length > 5)
  for (
    const word of [
      lan.cluster,
      "gather",
      "the-founder",
      "by-file",
      "tokenHash",
      "inputs",
      statuses[0]!.peerId,
      ...names
    ]
  ) {
    assert.isFalse(sent.includes(word), word)
  }
  const shown = [founder.stderr, JSON.stringify(statuses), ...guests.flatMap(({ stderr, stdout }) => [stdout, stderr])]
  assert.notInclude(shown.join(), invitation.slice(3))
}

describe("a private game survives its founder, and nothing can be read on the network", () => {
  test("over TCP", () => playsInSecret("tcp"))
  test("over UDP", () => playsInSecret("udp"))
  for (const { make, missing, name } of kinds) {
    describe.skipIf(missing !== null)(missing ?? `through ${name}`, () => {
      const server = serverFor(make)
      test("or at the broker", () => playsInSecret(server().url))
    })
  }
})

test("a guest waits and says so, is listed only with the invitation, and later continues the stored match", async () => {
  const [lan, directory, invitation] = [new Lan(), temporaryDirectory(), Redacted.value(given)]
  const guest = await lan.start({ env: relaxed(), args: ["--join", invitation, "--data-dir", directory] })
  await printed(guest, "stderr", nobody)
  assert.deepInclude(await guest.status(), { host: null, waitsFor: "a node that runs the game with this invitation" })
  const list = async (...args: ReadonlyArray<string>) =>
    JSON.parse(
      (await run(["list", "--json", "--ip", lan.nextAddress(), "--discovery-port", `${lan.discoveryPort}`, ...args]))
        .stdout
    )
  assert.deepEqual(await list(), [])
  await eventually("the listing", async () => (await list("--join", invitation))[0]?.cluster === lan.cluster || null)

  const founder = await lan.start({ env: relaxed(), args: ["--private", "--join", invitation] })
  const [before] = await untilAll("a game", [guest, founder], (one, all) => agreed(one, all) && one.clock > 120)
  guest.signal("SIGTERM")
  await guest.end()
  await founder.kill()
  const again = await lan.start({ env: relaxed(), args: ["--data-dir", directory] })
  const [after] = await untilAll("the stored match", [again], agreed)
  assert.deepEqual([after!.peerId, after!.clock >= before!.clock], [before!.peerId, true])
  assert.deepEqual(await list(), [])
})

test("a gateway without the invitation reaches no room of a private runner", async () => {
  const lan = new Lan()
  const start = (args: ReadonlyArray<string>, address = lan.nextAddress()) =>
    new RealNode(address, address, [...args, "--ip", address, "--http-port", "0"], {}).up()
  const { url } = await postgres()
  const runner = await start(["runner", "--private", "--storage", url])
  const gateway = (...args: ReadonlyArray<string>) => start(["gateway", "--peer", runner.address, ...args])
  const [invited, open, other] = await Promise.all([
    gateway("--join", await runner.invitation()),
    gateway("--storage", url),
    gateway("--join", Redacted.value(otherInvitation))
  ])
  await untilAll("the invited gateway", [invited], ({ sharding }) => sharding!.isReady)
  await printed(other, "stderr", nobody)
  for (const stranger of [open, other]) {
    assert.deepInclude((await stranger.status()).sharding, { isReady: false, runners: [] })
  }
  const { counters, peers } = await runner.status()
  assert.deepEqual(peers.map(({ peerId }) => peerId), [(await invited.status()).peerId])
  assert.isAbove(counters.framesRejected, 0)
})

test.each([
  ["h1-abc", /has 3 characters after h1- instead of 32/],
  [`${Redacted.value(given).slice(0, -1)}x`, /typing error/],
  ["p1-abc", /player key/],
  ["https://game.example/#room=1", /link holds no invitation/]
])("--join refuses %s without repeating it", async (text, problem) => {
  const { code, stderr } = await run(["play", "gather", "--headless", "--ip", "127.0.0.1", "--join", text])
  assert.deepEqual([code, problem.test(stderr), stderr.includes(text)], [1, true, false], stderr)
})
