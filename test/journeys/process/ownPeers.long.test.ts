/** An open peer cluster's rooms continue in the private one that the refusal of `serve` describes. */
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { assert, describe, test } from "vitest"
import type { Status } from "../../../src/protocol/Status.ts"
import { soaked } from "../../setup/soak.ts"
import { kinds, serverFor } from "../broker/servers.ts"
import { enter, ledgerFile, stop, untilReady } from "./ledgerServers.ts"
import { relaxed } from "./machine.ts"
import { agreed, eventually, Lan, temporaryDirectory, untilAll } from "./nodes.ts"
import { invitation } from "./peers.ts"

const env = { ...relaxed(), GAME_KEY: "a".repeat(32) }

const allVote = (status: Status, all: ReadonlyArray<Status>): boolean =>
  agreed(status, all) && status.election.voters.length === all.length

const clusters = [
  ["no majority, and now one", [], []],
  ["Raft", ["--election", "raft"], ["--election", "raft"]],
  ["no majority", [], ["--election", "bully"]],
  ["a quorum", ["--quorum"], ["--quorum"]]
].slice(0, soaked(2, 4))

test.each(clusters)("the refusal leads to the old rooms of a cluster with %s", async (_, before, after) => {
  const file = ledgerFile()
  const lan = new Lan()
  const machines = [1, 2, 3].map(() => ({ address: lan.nextAddress(), directory: temporaryDirectory() }))
  const launch = (at: number, ...command: ReadonlyArray<string>) =>
    lan.launch({ command: [...command, "--data-dir", machines[at]!.directory], address: machines[at]!.address, env })

  // `play` stores what an open `serve` used to.
  const old = await Promise.all(machines.map((_, at) => launch(at, "play", file, "--headless", ...before).up()))
  await untilAll("one cluster", old, before.length === 0 ? agreed : allVote)
  const player = await enter(file, old.slice(2))
  await player.add("a")
  // The server that will create the invitation misses a move.
  await stop(old[0]!)
  await player.add("b")
  player.close()
  await Promise.all(old.slice(1).map(stop))

  const serve = ["serve", file, "--transport", "udp", ...after]
  const refused = launch(0, ...serve)
  assert.equal((await refused.end()).code, 1)
  const [first, other] = Array.from(
    refused.stderr.matchAll(/^ +hostless serve \S+ … (.*)$/gm),
    ([, options]) => options!.replace("HOST1,HOST2,HOST3", machines.map(({ address }) => address).join()).split(" ")
  )
  const founder = await launch(0, ...serve, ...first!).up()
  const created: string = JSON.parse(readFileSync(join(machines[0]!.directory, "invitation.json"), "utf8")).invitation
  const joining = other!.map((word) => word === "INVITATION" ? created : word)
  const servers = [founder, ...await Promise.all([1, 2].map((at) => launch(at, ...serve, ...joining).up()))]
  await untilAll("one cluster", servers, after.includes("bully") ? agreed : allVote)
  assert.equal(await (await enter(file, servers)).add("c"), "abc")
}, 180_000)

const [{ make, missing }] = kinds
describe.skipIf(missing !== null)(missing ?? "through a broker", () => {
  const broker = serverFor(make)
  test("a server founds a cluster only with a majority of the names", async () => {
    const file = ledgerFile()
    const lan = new Lan()
    const start = (name: string) =>
      lan.start({
        name,
        command: ["serve", file, "--data-dir", temporaryDirectory(), "--peer", "a,b,c"],
        env: { ...env, GAME_JOIN: invitation, GAME_TRANSPORT: broker().url }
      })
    const first = await start("a")
    await eventually("the wait", async () => first.stderr.includes("Waiting for 1 of the peers b, c") || null)
    const servers = [first, await start("b")]
    await untilReady(servers)
    assert.equal(await (await enter(file, servers)).add("a"), "a")
  }, 120_000)
})
