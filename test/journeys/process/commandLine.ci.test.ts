/** The command line as users see it: its output and exit codes. */
import { strict as assert } from "node:assert"
import { spawnSync } from "node:child_process"
import { createSocket } from "node:dgram"
import { createServer, type Server } from "node:http"
import { createServer as createTcpServer } from "node:net"
import { describe, onTestFinished, test } from "vitest"
import { rarely, slow } from "../../setup/slow.ts"
import { relaxed } from "./machine.ts"
import { agreed, eventually, Lan, Run, run, temporaryDirectory, untilAll } from "./nodes.ts"

/** A server on any free port, for the duration of the test. */
const served = async (address: string, answer: Parameters<typeof createServer>[1]): Promise<Server> => {
  const server = createServer(answer)
  await new Promise<void>((done) => server.listen(0, address, done))
  onTestFinished(() => {
    server.closeAllConnections()
    server.close()
  })
  return server
}

const portOf = (server: { address(): unknown }): number => (server.address() as { readonly port: number }).port

describe("help", () => {
  const words = [
    "",
    "play",
    "status",
    "list",
    "join",
    "rooms",
    "rooms create",
    "relay",
    "meet",
    "doctor",
    "runner",
    "gateway",
    "drain",
    "members",
    "members remove",
    "voters",
    "voters replace",
    "lab",
    "trace",
    "new",
    "build",
    "demo",
    "demo failover",
    "demo relay",
    "replay",
    ...["record", "list", "export", "show", "verify", "diff", "watch"].map((name) => `replay ${name}`),
    "bench",
    "bench failover",
    "bench hosted"
  ]
  for (const line of words) {
    const command = line === "" ? [] : line.split(" ")
    const define = ["", "bench failover"].includes(line) ? test : slow(test)
    define(["hostless", ...command, "--help"].join(" "), async () => {
      for (const flag of command.length === 0 ? ["--help", "-h"] : ["--help"]) {
        const { code, stderr, stdout } = await run([...command, flag])
        assert.deepEqual([code, stderr], [0, ""])
        assert.ok(stdout.startsWith(["hostless", ...command].join(" ")), stdout)
        assert.ok(stdout.split("\n").every((line) => line.length <= 120), "lines are of a readable length")
        assert.ok(!stdout.includes("\u001b"), "no colours where there is no terminal")
        assert.match(stdout, /--log-level/)
      }
    })
  }

  slow(test)("--log-level can appear anywhere, and accepts only valid levels", async () => {
    const status = ["status", "--url", "http://127.0.0.1:1"]
    assert.match((await run([...status, "--log-level", "info"])).stderr, /No node answers/)
    const { code, stderr: told } = await run([...status, "--log-level=shout"])
    assert.equal(code, 1)
    assert.match(told, /--log-level takes debug, info, warning, error or none, not "shout"/)
  })

  test("every option of play is explained", async () => {
    const { stdout } = await run(["play", "--help"])
    const options = [
      "name",
      "cluster",
      "ip",
      "http-port",
      "discovery-port",
      "link-port",
      "beat-port",
      "peer",
      "data-dir",
      "bots",
      "headless",
      "share",
      "no-preempt",
      "quorum"
    ]
    for (const option of options) assert.match(stdout, new RegExp(`^  --${option}\\b.*  \\S`, "m"))
  })

  test("hostless alone shows its commands, --version its version", async () => {
    const alone = await run([])
    assert.equal(alone.code, 0)
    assert.match(alone.stdout, /hostless play .*\n/)
    const version = await run(["--version"])
    assert.match(version.stdout, /^\d+\.\d+\.\d+\n/)
  })
})

describe("errors before anything starts", () => {
  type Case = readonly [args: ReadonlyArray<string>, says: RegExp]
  const cases: ReadonlyArray<Case> = [
    [["plya"], /Did you mean "play"\?/],
    [["play", "./nowhere.js"], /There is no file .*nowhere\.js\./],
    [["play", "gather", "--nope"], /Unknown option --nope\./],
    [["play", "gather", "--bots", "129"], /--bots takes a number from 0 to 128, not "129"\./],
    [["play", "gather", "--ip", "192.0.2.77"], /192\.0\.2\.77 is not an address of this machine.*to one of those/]
  ]
  const more: ReadonlyArray<Case> = [
    [["nope"], /Unknown command "hostless nope"\. The commands are .*play/],
    [["bench", "fialover"], /Unknown command "hostless bench fialover"\. Did you mean "failover"\?/],
    [["play", "chess"], /Unknown game "chess"\. Run "hostless play" with one of these: gather, pong, raftian\./],
    [["play", "gather", "--name", ""], /--name takes 1 to 48 printable characters, not ""\./],
    [["play", "gather", "--peer", "somewhere:99999"], /--peer takes HOST:PORT, such as .*, not "somewhere:99999"\./],
    [["play", "gather", "--scene", "/nowhere.js"], /Cannot find the scene module \/nowhere\.js/],
    [["status", "--url", "ftp://here"], /"ftp:\/\/here" is not the address of a page\. Give --url the address/],
    [["play"], /No game given\. Run "hostless play" with one of these: gather, pong, raftian\./],
    [["play", "--headless", "./game.js"], /Put the game's file first: hostless play \.\/game\.js, then the options\./],
    [["play", "./README.md"], /\.\/README\.md is not a JavaScript or TypeScript module/],
    [["play", "gather", "chess"], /unknown argument: 'chess'/],
    [["play", "gather", "--bots", "-1"], /--bots takes a number from 0 to 128, not "-1"\./],
    [["play", "gather", "--bots", "two"], /--bots takes a number from 0 to 128, not "two"\./],
    [["play", "gather", "--http-port", "65536"], /--http-port takes a number from 0 to 65535/],
    [["play", "gather", "--http-port", "80.5"], /--http-port takes a number from 0 to 65535/],
    [["play", "gather", "--discovery-port", "0"], /--discovery-port takes a number from 1 to 65535/],
    [["play", "gather", "--link-port", "70000"], /--link-port takes a number from 0 to 65535/],
    [["play", "gather", "--name", "x".repeat(49)], /--name takes 1 to 48 printable characters/],
    [["play", "gather", "--cluster", "a\u0007b"], /--cluster takes 1 to 48 printable characters/],
    [
      ["play", "gather", "--cluster", "x".repeat(500)],
      /--cluster takes 1 to 48 printable characters, not 500 characters/
    ],
    [["play", "gather", "--peer", "127.0.0.1:1", "--peer", "a b"], /--peer takes HOST:PORT.*not "a b"\./],
    [["play", "gather", "--wire", "xml"], /msgpack, json/],
    [["play", "gather", "--ip", "home"], /"home" is not an IP address/],
    [["relay", "--port", "70000"], /--port takes a number from 0 to 65535/],
    [["relay", "--host", "192.0.2.77", "--port", "0"], /192\.0\.2\.77 is not an address of this machine.*--host/]
  ]
  for (const [index, [args, says]] of [...cases, ...more].entries()) {
    const define = index < cases.length ? test : slow(test)
    define(args.map((arg) => JSON.stringify(arg.slice(0, 60))).join(" "), async () => {
      const { code, stderr, stdout } = await run(args)
      assert.deepEqual([code, stdout], [1, ""], stderr)
      assert.match(stderr, says)
      assert.ok(!/\bat .*\.js:\d+/.test(stderr), `no stack: ${stderr}`)
    })
  }

  test("a Node version that is too old gets a clear message", () => {
    const older = "Object.defineProperty(process, 'versions', { value: { ...process.versions, node: '24.11.1' } })"
    for (const script of ["program/hostless.js", "scripts/start.js", "scripts/build.js"]) {
      const args = ["--import", `data:text/javascript,${older}`, script]
      const { status, stderr, stdout } = spawnSync(process.execPath, args, { encoding: "utf8" })
      assert.deepEqual([status, stdout], [1, ""])
      assert.match(stderr, /^hostless needs Node 26 or newer, and this is 24\.11\.1\. .*\n$/)
    }
  })

  test.each(["bun", "deno"])("under %s, the command and attach say that they need Node", (runtime) => {
    const imitated = ["--import", `data:text/javascript,process.versions.${runtime} = "2.0.0"`]
    const attaching = `import { attach } from "hostless/attach"; await attach({}, {})`
    for (const args of [["program/hostless.js"], ["--input-type=module", "--eval", attaching]]) {
      const { status, stderr } = spawnSync(process.execPath, [...imitated, ...args], { encoding: "utf8" })
      assert.equal(status, 1)
      assert.match(stderr, /needs Node, and cannot run on Bun or Deno/)
    }
  })

  slow(test)("GAME_IP is respected, and --ip overrides it", async () => {
    const lan = new Lan()
    const wrong = await run(["play", "gather", "--headless"], { GAME_IP: "192.0.2.77" })
    assert.equal(wrong.code, 1)
    assert.match(wrong.stderr, /192\.0\.2\.77 is not an address of this machine/)
    const node = await lan.start({ env: { GAME_IP: "192.0.2.77" } })
    assert.ok(node.url.startsWith(`http://${node.address}:`))
  })

  slow(test)("a node warms up its failover code unless GAME_WARM_UP is 0", async () => {
    const wrong = await run(new Lan().headless(), { GAME_WARM_UP: "later" })
    assert.deepEqual([wrong.code, wrong.stderr], [1, "hostless: GAME_WARM_UP takes 1 or 0.\n"])
    const start = (value: string) => new Lan().start({ args: ["--log-level", "debug"], env: { GAME_WARM_UP: value } })
    const cold = await start("0")
    const warm = await start("")
    await eventually("the warm-up", async () => warm.stderr.includes("failover warm-up ended") || null)
    assert.doesNotMatch(warm.stderr, /warm-up failed/)
    assert.doesNotMatch(cold.stderr, /warm-up/)
  })
})

describe("ports", () => {
  test("a page port in use is reported, with advice", async () => {
    const lan = new Lan()
    const address = lan.nextAddress()
    const port = portOf(await served(address, (_, response) => response.end()))
    const { code, stderr } = await run(lan.headless(address, port))
    assert.equal(code, 1)
    assert.match(
      stderr,
      new RegExp(`^hostless: Port ${port} on ${address} is taken by another program\\. Choose another`)
    )
    assert.match(stderr, /--http-port/)
  })

  slow(test)("a link port in use is reported with advice, or avoided if --link-port is not given", async () => {
    const lan = new Lan()
    const address = lan.nextAddress()
    const server = createTcpServer()
    await new Promise<void>((done) => server.listen(43_234, address, done))
    onTestFinished(() => void server.close())
    const common = lan.headless(address)
    const { code, stderr } = await run([...common, "--link-port", "43234"])
    assert.equal(code, 1)
    assert.match(stderr, new RegExp(`TCP port 43234 of ${address} is taken by another program.*--link-port`))
    const found = new Run(common)
    assert.match(await found.firstLine(), /^http:/)
  })

  rarely(() => {
    test("a discovery port that another program holds exclusively is reported, with advice", async () => {
      const lan = new Lan()
      const socket = createSocket("udp4")
      await new Promise<void>((done) => socket.bind({ port: lan.discoveryPort, exclusive: true }, done))
      onTestFinished(() => void socket.close())
      const { code, stderr } = await run(lan.headless())
      assert.equal(code, 1)
      assert.match(stderr, new RegExp(`UDP port ${lan.discoveryPort} is taken by another program.*--discovery-port`))
    })
  })
})

describe("output", () => {
  test("the first line is the page's address, on a port from 8080 up by default", async () => {
    const lan = new Lan()
    const address = lan.nextAddress()
    const first = new Run([
      "play",
      "gather",
      "--headless",
      "--ip",
      address,
      "--discovery-port",
      String(lan.discoveryPort)
    ])
    const second = new Run([
      "play",
      "gather",
      "--headless",
      "--ip",
      address,
      "--discovery-port",
      String(lan.discoveryPort)
    ])
    const ports = await Promise.all([first, second].map(async (node) => {
      const page = new URL(await node.firstLine())
      assert.equal(page.hostname, address)
      assert.match(page.hash, /^#key=[0-9a-f]{32}$/)
      return Number(page.port)
    }))
    assert.deepEqual(ports.sort(), [8080, 8081])
  })

  slow(test)("bots on different nodes have distinct names and colours", async () => {
    const lan = new Lan()
    const first = await lan.start({ bots: 5 })
    await untilAll("its bots", [first], (status) => status.players.length === 5)
    const second = await lan.start({ bots: 5 })
    const [status] = await untilAll("all bots", [first, second], ({ players }) => players.length === 10)
    assert.equal(new Set(status!.players.map((player) => player.name)).size, 10)
  })

  rarely(() => {
    test("with more bots than seats, the surplus is reported and the node keeps running", async () => {
      const lan = new Lan()
      const first = await lan.start({ bots: 16 })
      await untilAll("its bots", [first], (status) => status.players.length === 16)
      // On a busy machine, a node that finds no peer in time plays alone first and seats its bot there.
      let second = await lan.start({ bots: 1 })
      for (let attempt = 0; attempt < 5; attempt++) {
        await untilAll("the second", [first, second], agreed)
        const { peerId, reigns } = await second.status()
        if (reigns.every(({ cause, host }) => host !== peerId || cause === "handover")) break
        await second.kill()
        second = await lan.start({ bots: 1 })
      }
      await untilAll("the second", [first, second], (status, all) => agreed(status, all) && second.stderr !== "")
      assert.match(second.stderr, /^hostless: bot \w+ cannot play: All seats in this room are taken\.\n$/)
      assert.ok(second.running)
    })
  })

  slow(test)("an unwritable bot log is reported", async () => {
    const lan = new Lan()
    const file = `${temporaryDirectory()}/none/bots.jsonl`
    const { code, stderr } = await run([...lan.headless(), "--bots", "1", "--bot-log", file])
    assert.equal(code, 1)
    assert.ok(stderr.startsWith(`hostless: Cannot write ${file}`), stderr)
  })
})

/** The test is skipped if this account cannot create network namespaces. */
const namespaces = spawnSync("unshare", ["-n", "ip", "link", "set", "lo", "up"]).status === 0

test.skipIf(!namespaces)("without a network, the node plays alone on loopback and says so", async () => {
  const node = new Run(
    [
      "-n",
      "sh",
      "-c",
      `ip link set lo up && exec "${process.execPath}" bin/hostless.js play gather --headless --bots 1`
    ],
    {},
    ["unshare"]
  )
  assert.match(await node.firstLine(), /^http:\/\/127\.0\.0\.1:8080\//)
  assert.match(node.stderr, /^No network found\. Only this machine can play until it is connected to one\.\n$/)
  node.signal("SIGTERM")
  assert.deepEqual(await node.end(), { code: 0, signal: null })
})

describe("status", () => {
  test("shows the cluster as a table and as JSON", async () => {
    const lan = new Lan()
    // Prevent handovers and elections while the status is read.
    const [first, second] = await lan.startAll(2, { args: ["--no-preempt"], env: relaxed() })
    const nodes = [first!, second!]
    const [status] = await untilAll("bots at play", nodes, (one, all) => agreed(one, all) && one.players.length === 2)
    const json = await run(["status", "--url", first!.page, "--json"])
    assert.deepEqual([json.code, json.stderr], [0, ""])
    const said = JSON.parse(json.stdout)
    assert.equal(said.peerId, status!.peerId)
    assert.deepEqual(said.peers.map((peer: { name: string }) => peer.name), [second!.name])
    const { code, stderr, stdout } = await run(["status", "--url", first!.url])
    assert.deepEqual([code, stderr], [0, ""])
    assert.ok(!stdout.includes("\u001b"))
    assert.match(stdout, new RegExp(`^gather in cluster ${lan.cluster}: n\\d is the host`))
    for (const node of nodes) assert.match(stdout, new RegExp(`^  ${node.name} +(host|peer) .*`, "m"))
    assert.match(
      stdout,
      new RegExp(`^  ${second!.name} .*${second!.address.replaceAll(".", "\\.")} +up +[\\d.]+ ms`, "m")
    )
    for (const player of status!.players) assert.match(stdout, new RegExp(`^  ${player.name} +\\d+ +\\d+ +n\\d`, "m"))

    // The page addresses need not be given.
    const found = await run(["status"])
    assert.match(found.stdout, new RegExp(`^gather in cluster ${lan.cluster}: n\\d is the host`))
    assert.match(found.stderr, /^\nYou have other nodes on this machine\. Choose one with --url: http:[^,]+\.\n$/)
    assert.match(stdout, /^Epochs\n.*failover time\n +\d+ +n\d +\w+ /m)
    assert.match(stdout, /frames in [\d ]+ · frames out/)
  })

  test("reports that no node answers, with advice", async () => {
    const lan = new Lan()
    const gone = await served(lan.nextAddress(), () => {})
    const url = `http://${lan.net}.1:${portOf(gone)}`
    gone.close()
    const { code, stderr, stdout } = await run(["status", "--url", url])
    assert.deepEqual([code, stdout], [1, ""])
    assert.match(stderr, /^hostless: No node answers at http.*ECONNREFUSED.*Is it still running\?/)
  })

  slow(test)("reports another program, or a response that is not a status", async () => {
    const lan = new Lan()
    const answers = [["nothing", 404], ["{\"peerId\":1}", 200], ["<html>", 200]] as const
    for (const [body, code] of answers) {
      const server = await served(lan.nextAddress(), (_, response) => response.writeHead(code).end(body))
      const address = server.address() as { readonly address: string; readonly port: number }
      const other = await run(["status", "--json", "--url", `${address.address}:${address.port}`])
      assert.deepEqual([other.code, other.stdout], [1, ""])
      assert.match(other.stderr, /^hostless: http:\/\/127\..* answers, but .*Is it a hostless node/)
    }
  })
})

slow(describe)("list", () => {
  test("lists running games with their clusters", async () => {
    const lan = new Lan()
    await Promise.all([
      lan.start({ cluster: "red", bots: 0 }),
      lan.start({ cluster: "red", bots: 0 }),
      lan.start({ cluster: "it's blue", bots: 0 })
    ])
    const common = ["list", "--ip", lan.nextAddress(), "--discovery-port", String(lan.discoveryPort)]
    const [table, json] = await Promise.all([run(common), run([...common, "--json"])])
    assert.deepEqual([table.code, table.stderr], [0, ""])
    assert.match(
      table.stdout,
      /^  gather +red +2 +this machine only +hostless play gather --cluster red --ip 127\.0\.0\.1$/m
    )
    assert.match(table.stdout, /^  gather +it's blue +1 .*--cluster 'it'\\''s blue'/m)
    assert.deepEqual(JSON.parse(json.stdout), [
      { cluster: "it's blue", game: "gather", nodes: 1, thisMachineOnly: true },
      { cluster: "red", game: "gather", nodes: 2, thisMachineOnly: true }
    ])
  })

  test("says so when no game is running", async () => {
    const lan = new Lan()
    const { code, stdout } = await run([
      "list",
      "--ip",
      lan.nextAddress(),
      "--discovery-port",
      String(lan.discoveryPort)
    ])
    assert.equal(code, 0)
    assert.match(stdout, /^No games found\. Start one with "hostless play gather"\.\n$/)
  })
})
