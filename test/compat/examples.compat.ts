/** The examples in the docs of each release compile and run against the built package. */
import { strict as assert } from "node:assert"
import { cpSync, existsSync, readFileSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { describe, test } from "vitest"
import { complete, sharedDirectory } from "../journeys/process/commands.ts"
import { Lan, node, Run, temporaryDirectory } from "../journeys/process/nodes.ts"
import { filesIn, install } from "./project.ts"
import { frozen, head, printed, releases } from "./releases.ts"

const project = install(head, sharedDirectory())
for (const release of releases()) cpSync(frozen(release, "docs"), join(project, release), { recursive: true })
const compilerOptions = {
  target: "ES2022",
  module: "NodeNext",
  strict: true,
  exactOptionalPropertyTypes: true,
  skipLibCheck: true,
  rewriteRelativeImportExtensions: true,
  jsx: "react-jsx",
  removeComments: true,
  types: ["node"]
}
writeFileSync(
  join(project, "tsconfig.json"),
  JSON.stringify({ compilerOptions, include: releases().map((release) => `${release}/**/*`) })
)
const errors = await complete(project, node, join(head, "node_modules", "typescript", "bin", "tsc")).catch(String)

test("the examples of all releases compile", () => assert.equal(errors, ""))

type Start = (args?: ReadonlyArray<string>, env?: Record<string, string>) => Run

const bothRoles = async (run: Run): Promise<void> => {
  await printed(run, /^host with one peer$/m)
  await printed(run, /^peer with one peer$/m)
}

/** What each runnable example must do. The other files are modules of these, or excerpts that can only be compiled. */
const checks: Readonly<Record<string, (start: Start) => Promise<unknown>>> = {
  "examples/two-nodes.ts": async (start) => {
    const pattern = /is peer: clock \d+, Cleo has (\d+) points\n.* is host: clock \d+, Cleo has (\d+) points/
    const [, before, after] = await printed(start(), pattern)
    assert.ok(Number(before) > 0 && Number(after) > Number(before))
  },
  "examples/simulated.ts": (start) =>
    printed(start(), /^With renewal: 50 minutes went well\nWithout renewal: seed \d+ fails/),
  "examples/own-node.ts": async (start) => {
    const [page] = await printed(start(), /^http:\S+(?=\n)/)
    assert.match(await (await fetch(page)).text(), /<script/)
    assert.match(await (await fetch(new URL("/scene/scene.js", page))).text(), /Tap as fast as you can/)
  },
  "examples/counter.ts": (start) =>
    printed(start(["1"], { PLACES: `${new Lan().nextAddress()}:7101` }), /node 1 counts 1\nnode 1 counts 2\n/),
  "examples/parts.ts": (start) => printed(start(), /^host: (?:reign|epoch) 1/m),
  "examples/own-parts.ts": async (start) => {
    const env = { SOCKETS: temporaryDirectory() }
    await printed(start(["Ada"], env), /^host: (?:reign|epoch)/m)
    await printed(start(["Bo"], env), /^(?:peer: (?:reign|epoch)|host: (?:reign|epoch) [2-9])/m)
  },
  "blocks/own-transport.ts": (start) => bothRoles(start()),
  "blocks/own-discovery.ts": (start) => bothRoles(start()),
  "blocks/relay-client.js": async (start) => {
    const place = [new Lan().nextAddress(), "7102"] as const
    await new Run(["relay", "--host", place[0], "--port", place[1]]).firstLine()
    await Promise.all([start(place), start(place)].map((run) => printed(run, /^heard \{"from":"node","x":\d+\}/m)))
  }
}

const scriptOf = (release: string, file: string): string => join(project, release, file.replace(/\.tsx?$/, ".js"))

const examples = releases().flatMap((release) =>
  filesIn(frozen(release, "docs")).filter((file) => file in checks || file.endsWith(".test.ts")).map((file) => ({
    release,
    file,
    script: scriptOf(release, file)
  }))
)
/** The script and the modules beside it that it imports, without their comments. */
const codeOf = (script: string): string => {
  const code = readFileSync(script, "utf8")
  const imported = [...code.matchAll(/from "(\.\/[\w-]+\.js)"/g)].map(([, path]) => join(dirname(script), path!))
  return [code, ...imported.filter(existsSync).map((path) => readFileSync(path, "utf8"))].join()
}

/** An example that differs only by its comments in several releases runs once. */
const distinct = [...new Map(examples.map((example) => [codeOf(example.script), example])).values()]

for (const { release, script } of distinct.filter(({ file }) => file.endsWith(".test.ts"))) {
  // Importing a test file adds its tests to this suite.
  describe(`the example test of ${release}`, async () => void await import(script))
}

for (const { file, release, script } of distinct.filter(({ file }) => file in checks)) {
  test(`${file} of ${release} runs`, async () => {
    await checks[file]!((args = [], env = {}) =>
      new Run(args, { GAME_IP: new Lan().nextAddress(), ...env }, [node, script])
    )
  })
}
