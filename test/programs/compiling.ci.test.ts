/** Nodes get the rules that the page gets, from `vite build` and from the dev server. */
import { spawnSync } from "node:child_process"
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import * as vite from "vite"
import { assert, describe, expect, it, onTestFinished } from "vitest"
import type { Role } from "../../src/tools/vite/Constants.ts"
import { DevCompiler } from "../../src/tools/vite/DevCompiler.ts"
import { hostless } from "../../src/tools/vite/plugin.ts"
import * as Rules from "../../src/tools/vite/Rules.ts"
import { projectWith } from "../journeys/process/gameFile.ts"

type Files = Readonly<Record<string, string>>

const imports = { "#deck": { deluxe: "./deluxe.js", default: "./plain.js" } }
const project = (files: Files): string =>
  projectWith({ "package.json": JSON.stringify({ type: "module", imports }), ...files })

const printed = (module: string, env = {}): string => {
  const { stderr, stdout } = spawnSync(process.execPath, ["--enable-source-maps", module], { encoding: "utf8", env })
  return (stdout + stderr).trim()
}

const devCompiler = async (root: string, role: Role = "rules"): Promise<DevCompiler> => {
  const server = await vite.createServer({
    root,
    logLevel: "silent",
    optimizeDeps: { noDiscovery: true },
    server: { middlewareMode: true, ws: false, watch: null }
  })
  onTestFinished(() => server.close())
  return new DevCompiler(server, join(root, "main.ts"), role)
}

const withPlugins: Files = {
  "vite.config.js": `import { readFileSync, writeFileSync } from "node:fs"
    const at = (name) => new URL(name, import.meta.url).pathname
    const replacing = (name, word, more) => ({
      name, transform: (code) => ({ code: code.replace(word.toUpperCase(), word), map: null }), ...more
    })
    let levels = "none"
    export default ({ command, isSsrBuild }) => ({
      define: { COMMAND: JSON.stringify(isSsrBuild ? "ssr" : command) },
      resolve: { conditions: ["deluxe"], alias: { cubes: "dice" } },
      ssr: { noExternal: ["bundled"] },
      build: { rollupOptions: { input: ["a.html", "b.html"], output: { manualChunks: () => "all" } } },
      plugins: [
        replacing("vite:third-party", "named"),
        Promise.resolve([replacing("hostless-extras", "nested")]),
        replacing("page", "client", { applyToEnvironment: ({ name }) => name === "client" }),
        replacing("only", "applied", { apply: command }),
        {
          name: "levels",
          buildStart() {
            levels = readFileSync(at("levels.txt"), "utf8")
            if (command === "build") this.emitFile({ type: "chunk", id: at("worker.js") })
          },
          resolveId: (id) => id === "virtual:levels" ? "\\0levels" : null,
          load: (id) => id === "\\0levels" ? "export default " + JSON.stringify(levels) : null,
          generateBundle: () => writeFileSync(at("published"), "")
        }
      ]
    })`,
  "levels.txt": "started",
  "worker.js": "self.skipWaiting()",
  "deluxe.js": "export default 'deluxe'",
  "word.json": `{ "word": "json" }`,
  "look.css": "a { color: red }",
  "maps/one.js": "export default 'dynamic'",
  "old.cjs": "module.exports = typeof __dirname",
  "node_modules/dice/package.json": `{ "name": "dice" }`,
  "node_modules/dice/index.js": "module.exports = 'dice'",
  "node_modules/bundled/package.json": `{ "name": "bundled", "type": "module" }`,
  "node_modules/bundled/index.js": "export default COMMAND",
  "main.ts": `import { readFileSync } from "fs"
    import levels from "virtual:levels"
    import deck from "#deck"
    import dice from "dice"
    import cubes from "cubes"
    import command from "bundled"
    import old from "./old.cjs"
    import { word } from "./word.json"
    import raw from "./word.json?raw"
    import "./look.css"
    const map: string = (await import(\`./maps/\${"ONE".toLowerCase()}.js\`)).default
    const beside = readFileSync(new URL("./levels.txt", import.meta.url), "utf8")
    console.log(command, "NAMED NESTED CLIENT APPLIED", levels, deck, dice, cubes, old, word, raw[0], map, beside)
    console.log(import.meta.env.SSR, typeof process.env.NODE_ENV, import.meta.hot)`
}

describe.each(["build", "serve"] as const)("vite %s", (command) => {
  const compiled = async (root: string, role: Role = "rules"): Promise<string> => {
    const output = join(root, "node_modules/.hostless/main.mjs")
    if (command === "serve") await (await devCompiler(root, role)).write(output)
    else {
      const config = await vite.resolveConfig({ root }, command)
      Rules.write(output, await Rules.forNode(vite, config, join(root, "main.ts"), "local", role))
    }
    return output
  }

  it("applies the page's config and plugins, and publishes nothing", async () => {
    const root = project(withPlugins)
    assert.equal(
      printed(await compiled(root)),
      `${command} named nested client applied started deluxe dice dice string json { dynamic started\ntrue string undefined`
    )
    assert.isFalse(existsSync(join(root, "published")))
  })

  it("imports a package's directory in a form that Node can load", async () => {
    const root = project({
      "node_modules/rules/package.json": `{ "name": "rules" }`,
      "node_modules/rules/core/package.json": `{ "main": "../dist/core.js" }`,
      "node_modules/rules/dist/core.js": "exports.core = 'core'",
      "node_modules/@ada/dice/package.json": `{ "name": "@ada/dice" }`,
      "node_modules/@ada/dice/six/index.js": "exports.six = 'six'",
      "node_modules/mapped/package.json": `{ "type": "module", "exports": { "./deck": "./deck.js" } }`,
      "node_modules/mapped/deck/index.js": "export const deck = 'unlisted'",
      "node_modules/mapped/deck.js": "export const deck = 'deck'",
      "main.ts": `import { core } from "rules/core"
        import { six } from "@ada/dice/six"
        import { deck } from "mapped/deck"
        console.log(core, six, deck)`
    })
    assert.equal(printed(await compiled(root)), "core six deck")
  })

  it("spares a server file the page's shims", async () => {
    const root = project({
      "vite.config.js": `export default {
        define: { "process.env": { REGION: "eu", UNUSED: "secret" }, "process.env.AUDIENCE": '"page"', global: "window", OWN: 1 },
        resolve: { alias: { os: "shim", "node:path": "shim", constants: "/constants.js" } }
      }`,
      "node_modules/shim/index.js": "module.exports = {}",
      "constants.js": "export default 'own'",
      "main.ts": `import os from "os"
        import path from "node:path"
        import own from "constants"
        const { ISSUER, REGION } = global.process.env
        console.log(process.env.AUDIENCE, ISSUER, REGION, OWN, typeof os.cpus, typeof path.join, own)`
    })
    const module = await compiled(root, "server")
    assert.equal(printed(module, { AUDIENCE: "game", ISSUER: "us" }), "game us eu 1 function function own")
    assert.notInclude(readFileSync(module, "utf8"), "secret")
  })

  it.each(["rules", "server"] as const)("maps an error to its source lines: %s", async (role) => {
    const root = project({
      "más/fail.js": "// A comment.\n\nexport const fail = (why) => {\n  throw new Error(why)\n}",
      "main.ts": `import { fail } from "./más/fail"\ntype A = 1\nenum B { c }\n\nfail(import.meta.env.MODE + B.c)`
    })
    const stack = printed(await compiled(root, role))
    for (const place of ["más/fail.js:4:9", "main.ts:5:1"]) assert.include(stack, join(root, place))
  })

  it("names a syntax error's line, and a missing import", async () => {
    await expect(compiled(project({ "main.ts": "\nenum {" }))).rejects.toThrow(/main\.ts:2/)
    await expect(compiled(project({ "main.ts": `import "./a.js"`, "a.js": "\nlet = = 1" }))).rejects.toThrow(
      /a\.js\W+2/
    )
    await expect(compiled(project({ "main.ts": `import "./gone"` }))).rejects.toThrow(/\.\/gone.*main\.ts/)
  })
})

it("the dev server follows the files of a glob, and those that a plugin watches", async () => {
  const root = project({
    "vite.config.js":
      `export default { plugins: [{ name: "data", transform() { this.addWatchFile(__dirname + "/data.csv") } }] }`,
    "data.csv": "",
    "main.ts":
      `console.log(Object.values(import.meta.glob("./*.level.json", { eager: true, import: "default" })).join())`
  })
  const [compiler, output, level] = [await devCompiler(root), join(root, "out.mjs"), join(root, "1.level.json")]
  assert.deepEqual([await compiler.write(output), await compiler.write(output)], [true, false])
  assert.deepEqual(["data.csv", "page.js"].map((name) => compiler.isAffectedBy("change", join(root, name))), [
    true,
    false
  ])
  for (const [event, text] of [["add", "1"], ["change", "2"], ["unlink", ""]] as const) {
    if (event === "unlink") rmSync(level)
    else writeFileSync(level, text)
    assert.isTrue(compiler.isAffectedBy(event, level) && await compiler.write(output))
    assert.equal(printed(output), text)
  }
})

it("rulesOutput has the page's constants, and survives a plugin that cleans up first", async () => {
  const root = project({
    "vite.config.js": `import { rmSync } from "node:fs"
      export default {
        define: { BUILD: JSON.stringify(crypto.randomUUID()) },
        build: { rollupOptions: { input: __dirname + "/main.ts", output: { entryFileNames: "page.js" } } },
        plugins: [{ name: "clean", buildStart: () => rmSync(__dirname + "/dist", { recursive: true, force: true }) }]
      }`,
    "main.ts": "console.log(BUILD)"
  })
  await vite.build({ root, logLevel: "silent", plugins: [hostless({ game: "main.ts", rulesOutput: "dist/rules.js" })] })
  assert.equal(printed(join(root, "dist/rules.js")), printed(join(root, "dist/page.js")))
})
