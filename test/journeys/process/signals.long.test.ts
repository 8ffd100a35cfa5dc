/**
 * Every fault of a real cluster shows in a log line or `/ready`, and so does its end. Each test has its own
 * network namespace.
 */
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { assert, describe, onTestFinished, test } from "vitest"
import { complete, isRootWith, root } from "./commands.ts"
import { machines } from "./documented.ts"
import { eventually, node, program, Run, temporaryDirectory } from "./nodes.ts"
import { hasPostgres, postgres } from "./postgres.ts"

const token = "an-operator-token-for-tests"
const key = "ab".repeat(16)
const patiently = { everyMs: 50, timeoutMs: 90_000 }

const setUp = async () => {
  const { enter, remove } = await machines({ lab: "10.0.0.1" })
  onTestFinished(remove)
  const directory = temporaryDirectory()
  const inside = (...command: ReadonlyArray<string>) => complete(directory, "nsenter", enter("lab"), ...command)
  const hostless = (args: string, env: Record<string, string> = {}) =>
    new Run(args.split(" "), { XDG_STATE_HOME: directory, no_proxy: "*", ...env }, [
      "nsenter",
      enter("lab"),
      node,
      program
    ])

  const start = (name: string, number: number, args: string) => {
    const address = `127.0.1.${number}`
    const run = hostless(`${args} --name ${name} --ip ${address} --http-port 8080`, {
      GAME_KEY: key,
      GAME_OPERATOR_TOKEN: token
    })
    /** The body, followed by the status code. */
    const get = (path: string, header = `Authorization: Bearer ${token}`) =>
      inside("curl", "-s", "--noproxy", "*", "-H", header, "-w", "%{http_code}", `${address}:8080${path}`).catch(() =>
        ""
      )
    return { address, get, run }
  }
  type Process = ReturnType<typeof start>

  const answers = (process: Process, path: string, pattern: RegExp) =>
    eventually(`${pattern} at ${process.address}${path}`, async () => pattern.test(await process.get(path)) || null, {
      ...patiently,
      everyMs: 250
    })
  const ready = async (all: ReadonlyArray<Process>) => {
    for (const one of all) await answers(one, "/ready", /^204$/)
    for (const one of all) await answers(one, "/metrics", /^hostless_peers_relayed\S+ 0$/m)
  }
  /** Causes a fault or its end, and waits until each process has logged its line. */
  const shows = async (what: string, cause: () => unknown, ...lines: ReadonlyArray<readonly [Process, RegExp]>) => {
    const from = lines.map(([{ run }]) => run.stderr.length)
    await cause()
    await Promise.all(lines.map(async ([{ run }, line], at) => {
      await eventually(`${line} after ${what}`, async () => line.test(run.stderr.slice(from[at])) || null, patiently)
    }))
  }
  const cut = (one: Process, ...others: ReadonlyArray<Process>) => async () => {
    for (const other of others) {
      for (const [from, to] of [[one, other], [other, one]]) {
        await inside("iptables", "-A", "INPUT", "-s", from.address, "-d", to.address, "-j", "DROP")
      }
    }
  }
  return { answers, cut, enter, heal: () => inside("iptables", "-F"), hostless, inside, ready, shows, start }
}

describe.skipIf(!isRootWith("ip", "iptables", "curl") || !hasPostgres)(
  "a cluster's signals (skipped without root, iptables, curl and PostgreSQL)",
  () => {
    test("a lost runner and each kind of cut", async () => {
      const { answers, cut, enter, heal, hostless, inside, ready, shows, start } = await setUp()
      const { url } = await postgres("127.0.1.5", ["nsenter", enter("lab")])
      const runner = (number: number) => start(`r${number}`, number, `runner --storage ${url}`)
      const [r1, r2, first] = [runner(1), runner(2), runner(3)]
      let r3 = first
      const gateway = start("g", 9, `gateway --storage ${url} --peer 127.0.1.1 --peer 127.0.1.2`)
      const settled = async () => {
        await answers(gateway, "/api/status", /(?:"owns":[1-9][^]*){3}/)
        await ready([r1, r2, r3, gateway])
      }
      await settled()

      const rules = readFileSync(join(root, "program/prometheus/alerts.yml"), "utf8")
      for (const metric of rules.match(/hostless_\w+/g)!) await answers(r1, "/metrics", RegExp(`^${metric}\\{`, "m"))
      await answers(gateway, "/metrics", /^hostless_ready\{(?=.*cluster="lan")(?=.*node="g").*role="gateway"/m)
      for (const one of [r1, gateway]) assert.match(await one.get("/metrics", `hostless-key: ${key}`), /401$/)
      const post = ["curl", "-sf", "--noproxy", "*", "-X", "POST", "--oauth2-bearer", token, "--retry", "10"]
      const { room } = JSON.parse(await inside(...post, "--retry-all-errors", `${gateway.address}:8080/api/rooms`))
      await answers(r1, "/api/rooms", RegExp(room))
      for (const args of ["rooms", `rooms --url ${gateway.address}:8080 --operator-token ${token}`]) {
        const listing = hostless(args)
        await listing.end(90_000)
        assert.match(listing.stdout, RegExp(`${room} .* r\\d`), listing.stderr)
      }

      await shows("runner killed", () => r3.run.kill(), [r1, /shards taken over.* from=r3/], [gateway, /runner left/])
      const from = gateway.run.stderr.length
      r3 = runner(3)
      await answers(r3, "/alive", /204$/)
      await eventually(
        "its return",
        async () => /runner joined.* runner=r3/.test(gateway.run.stderr.slice(from)) || null,
        patiently
      )
      await settled()

      const [relayed, restored] = [/link relayed|peer unreachable/, /direct link restored/]
      await shows("runner cut from the gateway", cut(r3, gateway), [gateway, relayed])
      await shows("its end", heal, [gateway, restored])
      await settled()

      await shows("two runners cut", cut(r1, r2), [r1, relayed], [r2, relayed])
      await shows("its end", heal, [r1, restored], [r2, restored])
      await settled()

      await shows(
        "runner isolated",
        cut(r3, r1, r2, gateway),
        [r1, /runner left.* runner=r3/],
        [r3, /peer unreachable/]
      )
      await answers(r3, "/ready", /^Not ready: [^]*503$/)
      await shows("its end", heal, [r1, /runner joined.* runner=r3/])
      await settled()

      await shows("SIGTERM", () => r3.run.signal("SIGTERM"), [r3, /runner draining/], [gateway, /runner drained/])
    }, 600_000)

    test("a read-only and a hanging database", async () => {
      const { answers, enter, inside, ready, shows, start } = await setUp()
      const { signal, url } = await postgres("127.0.1.5", ["nsenter", enter("lab")])
      const runner = start("r1", 1, `runner --storage ${url}`)
      const gateway = start("g", 9, `gateway --storage ${url} --peer 127.0.1.1`)
      await ready([runner, gateway])
      assert.notInclude(await runner.get("/api/status"), "bully")
      const readOnly = (value: string) => () =>
        inside(
          "psql",
          url,
          "-c",
          `ALTER SYSTEM SET default_transaction_read_only = ${value}`,
          "-c",
          "SELECT pg_reload_conf()"
        )
      const faults = [
        ["read-only database", readOnly("on"), readOnly("off")],
        ["hanging database", () => signal("SIGSTOP"), () => signal("SIGCONT")]
      ] as const
      for (const [what, begin, end] of faults) {
        await shows(what, begin, [runner, /storage problem/], [gateway, /not ready/])
        assert.match(await runner.get("/ready"), /^Not ready: the storage is failing[^]*503$/)
        await answers(runner, "/metrics", /^hostless_storage_up\S+ 0$/m)
        await shows("its end", end, [runner, /storage recovered/], [gateway, /message=ready/])
        await ready([runner, gateway])
      }
    }, 300_000)
  }
)
