/** The package as users get it: packed, installed into a project, then type-checked and run with the docs' examples. */
import { strict as assert } from "node:assert"
import { globSync, readdirSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { beforeAll, describe, expect, onTestFinished, test } from "vitest"
import { WebSocket } from "ws"
import { moduleOf, type Target } from "../../../scripts/entryPoints.js"
import { sessionOf } from "../../layers/clients/sessions/sessionClient.ts"
import { slow } from "../../setup/slow.ts"
import { complete, quietly, root, sharedDirectory, succeed } from "./commands.ts"
import { LightScreen } from "./lightScreen.ts"
import { eventually, keyHeaderOf, Lan, Run } from "./nodes.ts"
import { compile, examples, makeProject } from "./packedProject.ts"

const manifest = JSON.parse(readFileSync(join(root, "package.json"), "utf8"))

/** Finds packages with these names at any depth. */
const installed = (project: string, names: ReadonlyArray<string>): ReadonlyArray<string> =>
  readdirSync(join(project, "node_modules"), { recursive: true, encoding: "utf8" })
    .filter((path) => names.some((name) => path === name || path.endsWith(`/node_modules/${name}`)))

/** The installed scripts that refer to a source map, although none is shipped. */
const mapped = (directory: string): ReadonlyArray<string> =>
  readdirSync(directory, { recursive: true, encoding: "utf8" })
    .filter((path) =>
      path.endsWith(".js") && readFileSync(join(directory, path), "utf8").includes("\n//# sourceMappingURL=")
    )

/** Installs the program's package in its own directory, and returns its command. */
const installProgram = async (directory: string): Promise<readonly [string, string]> => {
  await complete(root, "npm", "pack", "--workspace", "program", "--pack-destination", directory)
  await complete(directory, "npm", ...quietly, `./hostless-cli-${manifest.version}.tgz`)
  return [process.execPath, join(directory, "node_modules", ".bin", "hostless")]
}

/** What a node's page receives once there are this many players. */
const playing = async (node: Run, many: number): Promise<URL> => {
  // A fresh installation has no cached code, so its first start is slow on a busy machine.
  await eventually("the node to start", async () => node.stdout !== "" || !node.running || null, { timeoutMs: 120_000 })
  const page = new URL(await node.ownerLink())
  const headers = keyHeaderOf(page)
  await eventually("play", async () => {
    const { players } = await (await fetch(new URL("/api/status", page), { headers })).json() as {
      players: ReadonlyArray<object>
    }
    return players.length === many || null
  })
  return page
}

const programDirectory = sharedDirectory()
let program: readonly [string, string]
beforeAll(async () => {
  program = await installProgram(programDirectory)
})

test("the program's package runs on its own", async () => {
  const installed = readdirSync(join(programDirectory, "node_modules")).filter((name) => !name.startsWith("."))
  const optional = new Set(["@node-datachannel", "detect-libc", "node-datachannel"])
  assert.deepEqual(installed.filter((name) => !optional.has(name)).sort(), ["hostless-cli"])
  assert.deepEqual(mapped(join(programDirectory, "node_modules", "hostless-cli")), [])
  const kept = ["--http-port", "0", "--data-dir", join(programDirectory, "data")]
  const args = ["play", "raftian", "--headless", "--bots", "2", ...kept]
  const node = new Run(args, { GAME_IP: new Lan().nextAddress() }, program)
  assert.equal((await fetch(await playing(node, 2))).status, 200)
  node.signal("SIGTERM")
  assert.deepEqual(await node.end(), { code: 0, signal: null })
})

/** A game whose `join` makes the library throw. */
const misuse = `
import { game, Schema } from "hostless/games"
export const misuse = () => game({})
export default game({ name: "taps", State: Schema.Struct({}), setup: () => ({}), join: misuse })
`

/** The frames of a stack trace that are in the installed package, each with the line of code that it points at. */
const framesIn = (stack: string) =>
  Array.from(
    stack.matchAll(/at (\S+) \((?:file:\/\/)?(\S+\/node_modules\/hostless\/\S+):(\d+):\d+\)/g),
    ([, name, file, line]) => ({
      // The bundler numbers names that several modules use, as in `check$3`.
      name: name!.replace(/\$\d+$/, ""),
      file: file!,
      code: readFileSync(file!, "utf8").split("\n")[Number(line) - 1]!.trim()
    })
  )

describe("a project that installs the package", () => {
  const directory = sharedDirectory()
  let project = ""
  beforeAll(async () => {
    // The program's package carries the library's, which saves packing it again.
    project = await makeProject(directory, join(programDirectory, "node_modules/hostless-cli/dist/hostless.tgz"))
    await compile(project)
    writeFileSync(join(project, "misuse.js"), misuse)
  })

  test("has one copy of Effect, and no unused packages", () => {
    assert.deepEqual([...installed(project, ["effect", "@effect/platform"])].sort(), ["@effect/platform", "effect"])
    assert.deepEqual(installed(project, ["@effect/cli", "amqplib", "@nats-io/transport-node", "qrcode"]), [])
    const modules = mapped(join(project, "node_modules", "hostless", "dist"))
    assert.deepEqual(modules.filter((path) => !path.startsWith("program/")), [])
  })

  test("plays its own game through a host kill on two virtual nodes, then on a real node", async () => {
    const said = succeed(project, process.execPath, ["two-nodes.js"])
    const line = /^Bo's node is (\w+): clock (\d+), Cleo has (\d+) points$/
    const [before, after] = said.trim().split("\n").map((text) => line.exec(text)!)
    assert.ok(before && after, said)
    assert.deepEqual([before[1], after[1]], ["peer", "host"])
    const [clocks, points] = [2, 3].map((i) => [Number(before[i]), Number(after[i])] as const)
    assert.ok(clocks![0] > 40 && points![0] > 40, said)
    // One second at 20 ticks per second with a tap in each, minus a short failover.
    for (const [from, to] of [clocks!, points!]) assert.ok(to - from >= 15 && to - from <= 22, said)

    const lan = new Lan()
    const token = "an-operator-token"
    const node = new Run([join(project, "own-node.js")], { GAME_IP: lan.nextAddress(), GAME_OPERATOR_TOKEN: token }, [
      process.execPath
    ])
    const page = new URL(await node.firstLine())
    assert.equal(page.hostname, `${lan.net}.1`)
    const scene = await fetch(new URL("/scene/scene.js", page), { headers: keyHeaderOf(page) })
    assert.equal(await scene.text(), readFileSync(join(examples, "scene.js"), "utf8"))
    assert.equal((await fetch(new URL("/api/status", page), { headers: keyHeaderOf(page) })).status, 401)
    const status = await eventually("a host", async () => {
      const one = await (await fetch(new URL("/api/status", page), { headers: { "hostless-key": token } })).json() as {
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

  slow(test)("imports the broker layers without their drivers, and is told which one to install", () => {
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

  slow(test)("can have its game run by the separately installed program", async () => {
    const args = ["play", join(project, "own-game.js"), "--headless", "--bots", "1", "--http-port", "0"]
    const node = new Run(args, { GAME_IP: new Lan().nextAddress() }, program)
    await playing(node, 1)
    node.signal("SIGTERM")
    assert.deepEqual([await node.end(), node.stderr], [{ code: 0, signal: null }, ""])
  })

  slow(test)("sees real names and readable lines in the stack of an error from the library", () => {
    const script = `import { misuse } from "./misuse.js"; try { misuse() } catch ({ stack }) { console.log(stack) }`
    const frames = framesIn(succeed(project, process.execPath, ["--input-type=module", "--eval", script]))
    expect(frames.slice(0, 2)).toMatchObject([
      { name: "invalid", code: expect.stringContaining("new TypeError(`Invalid game") },
      { name: "checkForm", code: expect.stringContaining("throw invalid") }
    ])
  })

  slow(test)("sees real names and readable lines in the stack of an error under hostless serve", async () => {
    const args = [
      "serve",
      "--game",
      join(project, "misuse.js"),
      "--http-port",
      "0",
      "--data-dir",
      join(directory, "data")
    ]
    const node = new Run(args, { GAME_IP: new Lan().nextAddress() }, [
      process.execPath,
      join(project, "node_modules/.bin/hostless")
    ])
    const client = new LightScreen(new WebSocket(...sessionOf((await playing(node, 0)).href)))
    onTestFinished(() => client.socket.terminate())
    assert.ok(await client.opened)
    client.join("main", 1)
    await eventually("the error", async () => node.stderr.includes("Invalid game") || null)
    node.signal("SIGTERM")
    await node.end()
    const frames = framesIn(node.stderr)
    assert.deepEqual(frames.slice(0, 2).map(({ name }) => name), ["invalid", "checkForm"], node.stderr)
    // The engine that calls the rules is part of the bundled program.
    expect(frames.find(({ name }) => name === "withGlobals"), node.stderr).toMatchObject({
      file: expect.stringContaining("/dist/program/"),
      code: expect.stringMatching(/^return scoped\S*\(/)
    })
  })

  test("includes its runtime dependencies and no build inputs", () => {
    const names = succeed(directory, "tar", ["-tf", "hostless.tgz"]).trim().split("\n").map((path) =>
      path.slice("package/".length)
    )
    for (const needed of ["package.json", "README.md", "LICENSE", "llms.txt", "docs/reference.md"]) {
      expect(names).toContain(needed)
    }
    for (const target of Object.values<Target>(manifest.exports).filter((one) => one !== "./package.json")) {
      const path = moduleOf(target)
      if (typeof target !== "string") expect(names).toContain(target.require!.slice(2))
      expect(names).toContain(path.slice(2))
      expect(names).toContain(path.slice(2).replace(/\.js$/, ".d.ts"))
    }
    const strangers = names.filter((name) =>
      !/^(?:package\.json|(?:README|CHANGELOG|SECURITY)\.md|llms\.txt|docs\/(?!architecture\/).*|LICENSE|NOTICE\.md|dist\/.*\.d\.ts|dist\/.*\.js|dist\/(?:web|lab|inspector)\/.*|dist\/commonjs\/.*\.cjs|dist\/program\/overview\.json|dist\/(?:program|commonjs)\/licences\.md|dist\/tab\/.*|bin\/hostless\.js|scripts\/prepare\.js|clients\/python\/(?:.*\.py|pyproject\.toml|hostless\/py\.typed)|program\/.*)$/
        .test(name)
    )
    assert.deepEqual(strangers, [])
  })

  test("includes only the declarations that an entry point reaches", () => {
    const library = join(project, "node_modules/hostless")
    const entries = Object.values<Target>(manifest.exports).map(moduleOf).filter((path) => path.endsWith(".js"))
      .map((path) => path.replace(/\.js$/, ".d.ts"))
    const tsc = [join(root, "node_modules/typescript/bin/tsc"), "--ignoreConfig", "--module", "nodenext"]
    const reached = succeed(library, process.execPath, [...tsc, "--listFilesOnly", ...entries])
    const shipped = globSync("dist/**/*.d.ts", { cwd: library })
    expect(shipped).toContain("dist/entries/games.d.ts")
    assert.deepEqual(shipped.filter((path) => !reached.includes(`/hostless/${path}\n`)), [])
  })
})
