/** The package as users get it: packed, installed into a project, then type-checked and run with the docs' examples. */
import { strict as assert } from "node:assert"
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync
} from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { afterAll, beforeAll, describe, expect, test } from "vitest"
import { browsing, join as take, known } from "../browser/browsing.ts"
import { quietly, root, succeed } from "./commands.ts"
import { eventually, figure, Lan, now, Run } from "./nodes.ts"

const examples = join(root, "docs", "examples")
const manifest = JSON.parse(readFileSync(join(root, "package.json"), "utf8"))

/** The packages that a docs page tells users to install. */
const installLine = (page: string): ReadonlyArray<string> => {
  const text = readFileSync(join(root, "docs", page), "utf8")
  return /^npm install (.+)$/m.exec(text)![1]!.split(" ")
}

/** Follows a docs page, using the packed package instead of the published one. */
const install = (project: string, page: string): void => {
  const packages = installLine(page).map((name) =>
    /^(?:hostless$|git\+|.*hostless.*\.tgz$)/.test(name) ? "../hostless.tgz" : name
  )
  succeed(project, "npm", [...quietly, ...packages])
}

/** Creates a project with the packed package and the examples in an empty directory. */
const makeProject = (directory: string): string => {
  succeed(root, "npm", ["pack", "--ignore-scripts", "--pack-destination", directory])
  renameSync(
    join(directory, readdirSync(directory).find((name) => name.endsWith(".tgz"))!),
    join(directory, "hostless.tgz")
  )
  const project = join(directory, "project")
  mkdirSync(project)
  install(project, "from-scratch.md")
  succeed(project, "npm", ["pkg", "set", "type=module"])
  for (const name of readdirSync(examples)) copyFileSync(join(examples, name), join(project, name))
  copyFileSync(fileURLToPath(new URL("inferred.ts", import.meta.url)), join(project, "inferred.ts"))
  return project
}

/** Finds packages with these names at any depth. */
const installed = (project: string, names: ReadonlyArray<string>): ReadonlyArray<string> =>
  readdirSync(join(project, "node_modules"), { recursive: true, encoding: "utf8" })
    .filter((path) => names.some((name) => path === name || path.endsWith(`/node_modules/${name}`)))

/** Compiles the project's TypeScript against the package's types. */
const compile = (project: string): void => {
  // Effect's types need those of ws.
  succeed(project, "npm", [...quietly, "--save-dev", "@types/node@20", "@types/ws"])
  writeFileSync(
    join(project, "tsconfig.json"),
    JSON.stringify({
      compilerOptions: {
        module: "NodeNext",
        target: "ES2022",
        strict: true,
        noUncheckedIndexedAccess: true,
        exactOptionalPropertyTypes: true,
        skipLibCheck: false,
        declaration: true,
        types: ["node"]
      },
      // Vitest 3's types are inconsistent, so let it run the TypeScript directly.
      exclude: ["*.test.ts"]
    })
  )
  succeed(project, process.execPath, [join(root, "node_modules", "typescript", "bin", "tsc"), "-p", project])
}

/** A node of the example game whose rules throw at the hundredth tap. Its bot taps on every tick. */
const failingNode = `
import { NodeRuntime } from "@effect/platform-node"
import { Console, Effect } from "effect"
import { BotsPlaying, LanNode } from "hostless/layers"
import { mainRoom } from "hostless/protocol"
import { WebGateway } from "hostless/services"
import { Taps } from "./own-game.js"
const step = (taps, inputs) => {
  const next = Taps.step(taps, inputs)
  if (Object.values(next).some((count) => count > 99)) throw new RangeError("Nobody taps so often.")
  return next
}
const [address, port, bots] = process.argv.slice(2)
const options = { game: { ...Taps, step }, address, discoveryPort: Number(port), httpPort: 0 }
const bot = BotsPlaying.play({ room: mainRoom, profile: { name: "Bo", color: "#3f9bdc" } })
const program = Effect.gen(function*() {
  yield* Console.log((yield* WebGateway).page)
  if (bots === "1") yield* Effect.exit(bot)
  return yield* Effect.never
})
NodeRuntime.runMain(Effect.provide(program, LanNode.layer({ ...options, scene: "./scene.js" })))
`

/** The installed scripts that refer to a source map, although none is shipped. */
const mapped = (directory: string): ReadonlyArray<string> =>
  readdirSync(directory, { recursive: true, encoding: "utf8" })
    .filter((path) =>
      path.endsWith(".js") && readFileSync(join(directory, path), "utf8").includes("\n//# sourceMappingURL=")
    )

/** The players in the room that a page shows. */
const players = ({ view }: NonNullable<Window["__hostless"]>): ReadonlyArray<string> =>
  Object.values(view?.seats ?? {}).map(({ profile }) => profile.name)

/** Installs the program's package in its own directory, and returns its command. */
const installProgram = (directory: string): readonly [string, string] => {
  succeed(root, "npm", ["pack", "--workspace", "program", "--pack-destination", directory])
  succeed(directory, "npm", [
    ...quietly,
    join(directory, readdirSync(directory).find((name) => name.endsWith(".tgz"))!)
  ])
  return [process.execPath, join(directory, "node_modules", ".bin", "hostless")]
}

/** What a node's page receives once there are this many players. */
const playing = async (node: Run, many: number): Promise<URL> => {
  const page = new URL(/http:\S+/.exec(await node.firstLine())![0])
  await eventually("play", async () => {
    const { players } = await (await fetch(new URL("/api/status", page))).json() as { players: ReadonlyArray<object> }
    return players.length === many || null
  })
  return page
}

test("the program's package runs on its own", { timeout: 300_000 }, async () => {
  const directory = mkdtempSync(join(tmpdir(), "hostless-test-"))
  try {
    const program = installProgram(directory)
    const installed = readdirSync(join(directory, "node_modules")).filter((name) => !name.startsWith("."))
    const optional = new Set(["@node-datachannel", "detect-libc", "node-datachannel"])
    assert.deepEqual(installed.filter((name) => !optional.has(name)).sort(), ["hostless-cli", "node-sqlite3-wasm"])
    assert.deepEqual(mapped(join(directory, "node_modules", "hostless-cli")), [])
    const kept = ["--http-port", "0", "--data-dir", join(directory, "data")]
    const args = ["play", "raftian", "--headless", "--bots", "2", ...kept]
    const node = new Run(args, { GAME_IP: new Lan().nextAddress() }, program)
    assert.equal((await fetch(await playing(node, 2))).status, 200)
    node.signal("SIGTERM")
    assert.deepEqual(await node.end(), { code: 0, signal: null })
  } finally {
    rmSync(directory, { recursive: true, force: true })
  }
})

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

describe("a project that installs the package", { timeout: 300_000 }, () => {
  const { open } = browsing()
  const directory = mkdtempSync(join(tmpdir(), "hostless-test-"))
  afterAll(() => rmSync(directory, { recursive: true, force: true }))
  let project = ""
  beforeAll(() => {
    const began = now()
    project = makeProject(directory)
    figure("packing and installing", (now() - began) / 1000, "s")
    compile(project)
  }, 300_000)

  test("has one copy of Effect, and no unused packages", () => {
    assert.deepEqual([...installed(project, ["effect", "@effect/platform"])].sort(), ["@effect/platform", "effect"])
    assert.deepEqual(installed(project, ["@effect/cli", "amqplib", "@nats-io/transport-node", "qrcode"]), [])
    const modules = mapped(join(project, "node_modules", "hostless", "dist"))
    assert.deepEqual(modules.filter((path) => !path.startsWith("program/")), [])
  })

  test("plays its own game through a host kill on two virtual nodes, then in a simulation and on a real node", async () => {
    const said = succeed(project, process.execPath, ["two-nodes.js"])
    const line = /^Bo's node is (\w+): clock (\d+), Cleo has (\d+) points$/
    const [before, after] = said.trim().split("\n").map((text) => line.exec(text)!)
    assert.ok(before && after, said)
    assert.deepEqual([before[1], after[1]], ["peer", "host"])
    const [clocks, points] = [2, 3].map((i) => [Number(before[i]), Number(after[i])] as const)
    assert.ok(clocks![0] > 40 && points![0] > 40, said)
    // One second at 20 ticks per second with a tap in each, minus a short failover.
    for (const [from, to] of [clocks!, points!]) assert.ok(to - from >= 15 && to - from <= 22, said)

    const simulated = succeed(project, process.execPath, ["simulated.js"])
    assert.match(simulated, /^With renewal: 50 minutes went well\nWithout renewal: seed \d+ fails\n$/)

    const lan = new Lan()
    const node = new Run([join(project, "own-node.js")], { GAME_IP: lan.nextAddress() }, [process.execPath])
    const page = new URL(await node.firstLine())
    assert.equal(page.hostname, `${lan.net}.1`)
    const scene = await fetch(new URL("/scene/scene.js", page))
    assert.equal(await scene.text(), readFileSync(join(examples, "scene.js"), "utf8"))
    const status = await eventually("a host", async () => {
      const one = await (await fetch(new URL("/api/status", page))).json() as {
        role: string
        game: string
        clock: number
      }
      return one.role === "host" && one.clock > 0 ? one : null
    })
    assert.equal(status.game, "taps")
    node.signal("SIGTERM")
    assert.deepEqual(await node.end(), { code: 0, signal: null })
    assert.equal(node.stderr, "")
  })

  test("imports the broker layers without their drivers, and is told which one to install", () => {
    const program = `
import { Effect, Layer } from "effect"
import { BrokerAmqp, BrokerNats, BrokerSession } from "hostless/layers"
const url = { name: "broker", host: "127.0.0.1", port: 1, user: null, password: null }
for (const layer of [BrokerAmqp.layer(url), BrokerNats.layer(url), BrokerSession.layer(BrokerNats.driver(url))]) {
  console.log((await Effect.runPromise(Effect.flip(Effect.scoped(Layer.build(layer))))).detail)
}`
    const output = succeed(project, process.execPath, ["--input-type=module", "--eval", program])
    assert.deepEqual(output.match(/(?<=npm install )[^"]+/g), ["amqplib", ...Array(2).fill("@nats-io/transport-node")])
  })

  test("can be tested as the docs describe", () => {
    install(project, "test-your-program.md")
    succeed(project, process.execPath, [
      join(project, "node_modules", "vitest", "vitest.mjs"),
      "run",
      "own-game.test.ts"
    ])
  })

  test("can have its game run by the separately installed program", async () => {
    const elsewhere = join(directory, "program")
    mkdirSync(elsewhere)
    const program = installProgram(elsewhere)
    const args = ["play", join(project, "own-game.js"), "--headless", "--bots", "1", "--http-port", "0"]
    const node = new Run(args, { GAME_IP: new Lan().nextAddress() }, program)
    await playing(node, 1)
    node.signal("SIGTERM")
    assert.deepEqual([await node.end(), node.stderr], [{ code: 0, signal: null }, ""])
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

  test("sees a failing game end its room on all nodes and pages, and plays in a new one", async () => {
    const file = join(project, "failing-node.js")
    writeFileSync(file, failingNode)
    const lan = new Lan()
    const start = (bots: number) => {
      const args = [file, lan.nextAddress(), `${lan.discoveryPort}`, `${bots}`]
      return new Run(args, {}, [process.execPath])
    }
    const nodes = [start(0), start(0)]
    const pages = await Promise.all(nodes.map(async (node) => (await open(await node.firstLine())).page))
    await take(pages[0]!)
    // Its bot taps until the rules fail, however long pages take to open.
    nodes.push(start(1))
    for (const page of pages) await page.getByText("closed by an error in the game's rules").waitFor()
    const told =
      /room main has ended: the rules of taps, version 1, failed\n +RangeError: Nobody taps so often\.\n +at /
    for (const node of nodes) {
      // This program uses Effect's default logger, which writes to standard output.
      assert.match(node.stdout, told)
      assert.match(node.stdout, /event: \{"_tag":"tick","inputs":\[\[\d,100,"tap"\]\]/)
      assert.ok(node.running)
    }
    await take(pages[1]!, "Dan")
    for (const page of pages) {
      await eventually("a new room", async () => (await known(page, players)).join() === "Dan" || null)
    }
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

  test("includes its runtime dependencies and no build inputs", () => {
    const [{ files, unpackedSize }] = JSON.parse(
      succeed(root, "npm", ["pack", "--ignore-scripts", "--dry-run", "--json"])
    )
    figure("the library's package, unpacked", unpackedSize / 1e6, "MB")
    assert.ok(unpackedSize <= 14e6, `${unpackedSize}`)
    const names: ReadonlyArray<string> = files.map((file: { path: string }) => file.path)
    for (const needed of ["package.json", "README.md", "LICENSE"]) expect(names).toContain(needed)
    for (const path of Object.values<string>(manifest.exports)) {
      expect(names).toContain(path.slice(2))
      expect(names).toContain(path.slice(2).replace(/\.js$/, ".d.ts"))
    }
    const strangers = names.filter((name) =>
      !/^(?:package\.json|README\.md|LICENSE|NOTICE\.md|dist\/.*\.d\.ts|dist\/.*\.js|dist\/(?:web|lab)\/.*|dist\/program\/(?:.*\.cjs|licences\.md)|dist\/tab\/.*|bin\/(?:hostless|prepare)\.js|program\/.*)$/
        .test(name)
    )
    assert.deepEqual(strangers, [])
  })
})
