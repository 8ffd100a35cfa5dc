/** Real runners in network namespaces, whose host names come only from a file of the test. */
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { assert, describe, onTestFinished, test } from "vitest"
import type { Status } from "../../../src/protocol/Status.ts"
import { complete, isRootWith } from "./commands.ts"
import { machines } from "./documented.ts"
import { relaxed } from "./machine.ts"
import { eventually, node, program, Run, temporaryDirectory } from "./nodes.ts"
import { hasPostgres, postgres } from "./postgres.ts"

const addresses = { one: "10.0.0.1", two: "10.0.0.2", three: "10.0.0.3" }
const timeoutMs = 60_000

const setUp = async () => {
  const { enter, remove } = await machines(addresses)
  onTestFinished(remove)
  const directory = temporaryDirectory()
  const at = (machine: string, line: string) => complete(directory, "nsenter", enter(machine), ...line.split(" "))
  const publish = (names: Record<string, string>): void =>
    writeFileSync(join(directory, "hosts"), Object.entries(names).map(([name, ip]) => `${ip} ${name}\n`).join(""))
  publish({})
  writeFileSync(join(directory, "nsswitch.conf"), "hosts: files\n")
  const script = `for file in hosts nsswitch.conf; do mount --bind ${directory}/$file /etc/$file; done; exec "$@"`
  const token = "an-operator-token"
  const start = async (machine: string, line: string) => {
    const env = { ...relaxed(), GAME_OPERATOR_TOKEN: token, XDG_STATE_HOME: join(directory, machine) }
    const run = new Run([node, program, ...line.split(" ")], env, [
      "nsenter",
      enter(machine),
      "unshare",
      "-m",
      "sh",
      "-ec",
      script,
      "sh"
    ])
    await run.firstLine()
    return run
  }
  const until = (machine: string, holds: (status: Status) => unknown) =>
    eventually(`${machine}: ${holds}`, async () => {
      const status = await at(machine, `curl -sf --noproxy * --oauth2-bearer ${token} 127.0.0.1:8080/api/status`).then(
        JSON.parse,
        () => null
      )
      return status !== null && holds(status) || null
    }, { everyMs: 500, timeoutMs })
  const ready = (machine: string, count: number) =>
    until(machine, ({ sharding }) => sharding!.isReady && sharding!.runners.length === count)
  return { at, enter, publish, ready, start, until }
}

describe.skipIf(!isRootWith("ip", "curl") || !hasPostgres)(
  "runners (skipped without root, curl and PostgreSQL)",
  () => {
    test("link once their names resolve", async () => {
      const { enter, publish, ready, start, until } = await setUp()
      const { url } = await postgres("10.0.0.3", ["nsenter", enter("three")])
      await Promise.all([
        start("one", `serve --game gather --storage ${url} --control-port 5001 --advertise one`),
        start("two", `runner --storage ${url} --link-port 5002 --advertise two`),
        start("three", `gateway --storage ${url} --peer two:5002`)
      ])
      publish(addresses)
      for (const machine of Object.keys(addresses)) await ready(machine, 2)
      await until("three", ({ peers }) => peers.filter(({ via }) => via === null).length === 2)
    })

    test("refuse a twin, and admit it behind a forwarded port", async () => {
      const { at, enter, ready, start, until } = await setUp()
      const storage = (await postgres("10.0.0.3", ["nsenter", enter("three")])).url
      const first = await start("one", `runner --storage ${storage}`)
      await ready("one", 1)
      const twin = await start("two", `runner --storage ${storage} --advertise 10.0.0.1`)
      assert.notStrictEqual((await twin.end(timeoutMs)).code, 0)
      assert.match(twin.stderr, /already running with the same address.*--advertise/)
      assert.isTrue(first.running)

      await at("two", "iptables -t nat -A PREROUTING -p tcp --dport 5000 -j REDIRECT --to-ports 43234")
      await start("two", `serve --game gather --storage ${storage} --advertise 10.0.0.2:5000`)
      await ready("two", 2)
      await start("three", `gateway --storage ${storage} --peer 10.0.0.1`)
      await until("three", ({ peers }) => peers.filter(({ via }) => via === null).length === 2)
    })
  }
)
