/** The docs' examples that `package.journey.test.ts` only compiles, run against the installed package. */
import { strict as assert } from "node:assert"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { beforeAll, describe, test } from "vitest"
import { browsing, join as take } from "../browser/browsing.ts"
import { pack, sharedDirectory, succeed } from "./commands.ts"
import { eventually, Lan, Run } from "./nodes.ts"
import { compile, install, makeProject } from "./packedProject.ts"

/** A node of the example game whose rules throw at the hundredth tap. Its bot taps on every tick. */
const failingNode = `
import { NodeRuntime } from "@effect/platform-node"
import { Console, Effect } from "effect"
import { game } from "hostless/games"
import { BotsPlaying, LanNode } from "hostless/layers"
import { mainRoom } from "hostless/protocol"
import { WebGateway } from "hostless/services"
import { Taps } from "./own-game.js"
const step = (taps, ...more) => {
  Taps.definition.step(taps, ...more)
  if (Object.values(taps).some((count) => count > 99)) throw new RangeError("Nobody taps so often.")
}
const [address, port, bots] = process.argv.slice(2)
const options = { game: game({ ...Taps.definition, step }), address, discoveryPort: Number(port), httpPort: 0 }
const bot = BotsPlaying.play({ room: mainRoom, profile: { name: "Bo", color: "#3f9bdc" } })
const program = Effect.gen(function*() {
  yield* Console.log((yield* WebGateway).page)
  if (bots === "1") yield* Effect.exit(bot)
  return yield* Effect.never
})
NodeRuntime.runMain(Effect.provide(program, LanNode.layer({ ...options, scene: "./scene.js" })))
`

/** A program with its own web server and a node. It prints how many ports it listens on. */
const embedder = `
import { NodeRuntime } from "@effect/platform-node"
import { Console, Effect } from "effect"
import { createServer } from "node:http"
import { LanNode } from "hostless/layers"
import { Taps } from "./own-game.js"
createServer().listen(0, process.argv[2], () => {
  const ports = Effect.sync(() => process.getActiveResourcesInfo().filter((name) => name === "TCPServerWrap").length)
  const node = LanNode.headlessLayer({ game: Taps, address: process.argv[2], discoveryPort: Number(process.argv[3]) })
  NodeRuntime.runMain(Effect.flatMap(ports, Console.log).pipe(Effect.zipRight(Effect.never), Effect.provide(node)))
})
`

describe("a project that installs the package", () => {
  const { open } = browsing()
  const directory = sharedDirectory()
  let project = ""
  beforeAll(async () => {
    project = await makeProject(directory, await pack(directory, "--ignore-scripts"))
    await compile(project)
  })

  test("simulates its own game", () => {
    const simulated = succeed(project, process.execPath, ["simulated.js"])
    assert.match(simulated, /^With renewal: 50 minutes went well\nWithout renewal: seed \d+ fails\n$/)
  })

  test("can be tested as the docs describe", async () => {
    await install(project, "layers.md")
    succeed(project, process.execPath, [
      join(project, "node_modules", "vitest", "vitest.mjs"),
      "run",
      "own-game.test.ts",
      "election.test.ts"
    ])
  })

  test("can run a node next to its own server, using one more port for links", async () => {
    writeFileSync(join(project, "embedder.js"), embedder)
    const lan = new Lan()
    const node = new Run([join(project, "embedder.js"), lan.nextAddress(), `${lan.discoveryPort}`], {}, [
      process.execPath
    ])
    assert.equal(await node.firstLine(), "2")
  })

  test("gets a clear message for an invalid address", async () => {
    const node = new Run([join(project, "own-node.js")], { GAME_IP: "192.0.2.77" }, [process.execPath])
    assert.equal((await node.end()).code, 1)
    assert.match(node.stdout + node.stderr, /192\.0\.2\.77 is not an address of this machine/)
  })

  test("can supply its own transport, discovery and identity, and survives the host's exit", async () => {
    const sockets = { SOCKETS: join(directory, "sockets") }
    const nodes = ["Ada", "Bo", "Cleo"].map((name) =>
      new Run([join(project, "own-parts.js"), name], sockets, [process.execPath])
    )
    const role = ({ stdout }: Run) => [...stdout.matchAll(/^(\w+): epoch (\d+), /gm)].at(-1)
    const settled = (among: ReadonlyArray<Run>) =>
      eventually("one host", async () => {
        const roles = among.map((node) => role(node)?.[1])
        const reigns = new Set(among.map((node) => role(node)?.[2]))
        return reigns.size === 1 && roles.filter((role) => role === "host").length === 1 && !roles.includes("electing")
          ? among[roles.indexOf("host")]!
          : null
      })
    const host = await settled(nodes)
    await host.kill()
    await settled(nodes.filter((node) => node !== host))
  })

  test("can compose a node from parts, which hands over on shutdown", async () => {
    const lan = new Lan()
    const start = () => new Run([join(project, "parts.js")], { GAME_IP: lan.nextAddress() }, [process.execPath])
    const nodes = [start(), start()]
    const said = ({ stdout }: Run) => [...stdout.matchAll(/^(\w+): epoch \d+, (\w+)$/gm)].at(-1)
    const [host, peer] = await eventually("a host and a peer", async () => {
      const found = ["host", "peer"].map((role) => nodes.find((node) => said(node)?.[1] === role))
      return found.every((node) => node !== undefined) ? found : null
    })
    host!.signal("SIGTERM")
    await host!.end()
    const [, role, cause] = await eventually(
      "another host",
      async () => said(peer!)?.[1] === "host" ? said(peer!)! : null
    )
    assert.deepEqual([role, cause], ["host", "handover"])
  })

  test("sees a failing game suspend its room on all pages, and starts again", async () => {
    const file = join(project, "failing-node.js")
    writeFileSync(file, failingNode)
    const lan = new Lan()
    const start = (bots: number) => {
      const args = [file, lan.nextAddress(), `${lan.discoveryPort}`, `${bots}`]
      return new Run(args, {}, [process.execPath])
    }
    const nodes = [start(0), start(0)]
    const pages = await Promise.all(nodes.map(async (node) => (await open(await node.firstLine())).page))
    for (const page of pages) await take(page)
    // Its bot taps until the rules fail, however long pages take to open.
    nodes.push(start(1))
    const again = (page: typeof pages[number]) => page.getByRole("button", { name: "Start again" })
    for (const page of pages) await page.getByText("The game is paused").first().waitFor()
    // This program uses Effect's default logger, which writes to standard output.
    const logs = nodes.map(({ stdout }) => stdout).join("")
    assert.match(logs, /reason: RangeError: Nobody taps so often\. at /)
    assert.match(logs, /event: tick\n/)
    assert.ok(nodes.every(({ running }) => running))
    await again(pages[0]!).click()
    await again(pages[0]!).waitFor({ state: "hidden" })
  })

  test("counts on a Raft log across node kills, without skipping or repeating a number", async () => {
    const lan = new Lan()
    const places = [1, 2, 3].map(() => `${lan.nextAddress()}:7101`).join(" ")
    const start = (n: number) => new Run([join(project, "counter.js"), `${n}`], { PLACES: places }, [process.execPath])
    const counted = (run: Run): ReadonlyArray<number> =>
      [...run.stdout.matchAll(/^node \d counts (\d+)$/gm)].map(([, count]) => Number(count))
    const runs = [1, 2, 3].map(start)
    const all = () => runs.flatMap(counted)
    const goesOn = (run: Run) => {
      const before = counted(run).length
      return eventually("a node to count on", async () => counted(run).length >= before + 5 || null)
    }
    for (const run of runs) await goesOn(run)
    // Kill each in turn, so that the leader is among them.
    for (const n of [1, 2, 3]) {
      const killed = runs.find((run) => run.running && run.child.spawnargs.includes(`${n}`))!
      await killed.kill()
      for (const run of runs.filter(({ running }) => running)) await goesOn(run)
      runs.push(start(n))
      await goesOn(runs.at(-1)!)
    }
    await Promise.all(runs.map((run) => run.kill()))
    const numbers = all().sort((a, b) => a - b)
    assert.equal(new Set(numbers).size, numbers.length, "none twice")
    // Each kill may hide a number that was counted but not yet printed.
    assert.ok(numbers.at(-1)! - numbers.length <= 6, `left out: ${numbers.at(-1)! - numbers.length}`)
    assert.ok(numbers.length >= 50, `${numbers.length}`)
  })
})
