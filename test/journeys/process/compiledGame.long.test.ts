/** Rules that need Vite, in the commands. */
import { strict as assert } from "node:assert"
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { test } from "vitest"
import { gameFile, projectWith } from "./gameFile.ts"
import { eventually, Lan, run, untilAll } from "./nodes.ts"

/** The game's name shows what each kind of import has given. */
const files = {
  "package.json": `{ "type": "module" }`,
  "vite.config.ts": `export default {
    resolve: { alias: { "@": new URL("src", import.meta.url).pathname } },
    define: { DEFINED: JSON.stringify(process.env.FLAVOUR ?? "defined") },
    plugins: [{ name: "own", resolveId: (id) => id === "own" ? id : null, load: (id) => id === "own" ? "export default 'plugin'" : null }]
  }`,
  ".env.production": "VITE_WORD=production",
  ".env.staging": "VITE_WORD=staging",
  "src/word.json": `"json"`,
  "src/word.txt": "raw",
  "src/parts/stride.ts": "export enum Stride { usual = 1 }",
  "src/game.ts": `import { Schema } from "effect"
    import { game } from "hostless/games"
    import { Stride } from "@/parts/stride"
    import json from "./word.json"
    import raw from "./word.txt?raw"
    import own from "own"
    const step = (state: { count: number }): void => void (state.count += Stride.usual)
    export default game({
      name: [json, raw, own, DEFINED, import.meta.env.VITE_WORD].join("-"),
      version: 1, State: Schema.Struct({ count: Schema.Int }), setup: () => ({ count: 0 }), step, bot: () => null
    })`
}

const simulate = ["simulate", "--seed", "1", "--nodes", "1", "--duration", "6s", "--faults", "none", "--game"]

test("simulate compiles again when the mode or a variable of the config changes, and reports its progress", async () => {
  const file = join(projectWith(files, "vite"), "src/game.ts")
  for (
    const [env, name] of [
      [{}, "defined-production"],
      [{ FLAVOUR: "x" }, "x-production"],
      [{ HOSTLESS_MODE: "staging" }, "defined-staging"]
    ] as const
  ) {
    const { stderr, stdout } = await run([...simulate, file], env)
    assert.match(stdout, new RegExp(`playing json-raw-plugin-${name}`), stderr)
    assert.match(stderr, /no violation in the first 5 of 6 s/)
  }
})

test("each start sees a file that only a glob or the config reads", async () => {
  const levels = `Object.keys(import.meta.glob("./levels/*.json")).length`
  const project = projectWith({
    ...files,
    "vite.config.ts": `import { readFileSync } from "node:fs"
      ${files["vite.config.ts"].replace("process.env.FLAVOUR", `readFileSync("flavour", "utf8")`)}`,
    "src/game.ts": files["src/game.ts"].replace("import.meta.env.VITE_WORD", levels),
    "src/levels/1.json": "1"
  }, "vite")
  for (const [level, flavour] of [[2, "mild"], [3, "hot"]] as const) {
    writeFileSync(join(project, `src/levels/${level}.json`), "1")
    writeFileSync(join(project, "flavour"), flavour)
    const { stderr, stdout } = await run([...simulate, join(project, "src/game.ts")])
    assert.match(stdout, new RegExp(`playing json-raw-plugin-${flavour}-${level}`), stderr)
  }
})

test("build writes rules that a server runs without Vite or the source", async () => {
  const [project, rules] = [projectWith(files, "vite"), join(projectWith({}), "rules.mjs")]
  const file = join(project, "src/game.ts")
  const { stderr, stdout } = await run(["build", file, "--out", join(project, "site"), "--rules", rules])
  assert.match(stdout, /with the built-in page/, stderr)
  assert.ok(!readFileSync(rules, "utf8").includes(project))
  const nodes = await new Lan().startAll(1, { command: ["serve", "--game", rules] })
  await untilAll("the server to run the game", nodes, ({ game }) => game === "json-raw-plugin-defined-production")
  const other = gameFile("mine")
  assert.match((await run(["build", file, "--rules", other])).stderr, /holds no compiled rules/)
  assert.equal(readFileSync(other, "utf8"), "mine")
})

test("build warns of a large chunk of the app, but not of the node's Worker", async () => {
  const page = { "index.html": `<script type="module" src="/src/main.js"></script>`, "src/main.js": "alert(1)" }
  const project = projectWith({ ...files, ...page }, "vite")
  const build = () => run(["build", join(project, "src/game.ts"), "--out", join(project, "site")])
  const { stderr, stdout } = await build()
  assert.match(stdout, /with the Vite app/, stderr)
  assert.doesNotMatch(stderr, /chunkSizeWarningLimit/)
  writeFileSync(join(project, "src/main.js"), `alert("${"large ".repeat(100_000)}")`)
  assert.match((await build()).stderr, /index-\S+\.js is 60\d kB.*chunkSizeWarningLimit/)
})

test("play reloads a file in another directory, and names the source's line of a mistake", async () => {
  const project = projectWith(files, "vite")
  const [node] = await new Lan().startAll(1, { command: ["play", join(project, "src/game.ts"), "--headless"] })
  const edit = async (name: string, text: string, expected: RegExp) => {
    writeFileSync(join(project, "src", name), text)
    await eventually(`${expected}`, async () => expected.test(node!.stderr) || null)
  }
  await edit("parts/stride.ts", "export enum Stride { usual = 2 }", /Reloaded game\.ts/)
  await edit("parts/stride.ts", "export enum {", /previous rules still apply.*Cannot compile game\.ts[^]*stride\.ts:1/)
  writeFileSync(join(project, "src/parts/stride.ts"), files["src/parts/stride.ts"])
  await edit("game.ts", `type A = 1\n\nmissing()\n${files["src/game.ts"]}`, /line 3: missing is not defined/)
})

test("TypeScript without Vite is refused with the remedy", async () => {
  const { code, stderr } = await run([...simulate, join(projectWith(files), "src/game.ts")])
  assert.match(stderr, /without a bundler\. Run "npm install --save-dev vite"/)
  assert.equal(code, 1)
})

test("a mode without its file, and defaults that do not fit the options, are named", async () => {
  const options = `Options: Schema.Struct({ goal: Schema.Int }), defaults: { gaol: 1 },`
  const project = projectWith({ ...files, "src/game.ts": files["src/game.ts"].replace("version: 1,", options) }, "vite")
  const { stderr } = await run([...simulate, join(project, "src/game.ts")], { HOSTLESS_MODE: "stagign" })
  assert.match(stderr, /there is no \.env\.stagign[^]*defaults is invalid/)
})
