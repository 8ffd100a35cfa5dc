/** Rules that Vite has compiled for Node find the files beside them. */
import { strict as assert } from "node:assert"
import { join } from "node:path"
import { test } from "vitest"
import { modulesOf } from "../../../src/programs/rules/RulesModules.ts"
import * as ProjectVite from "../../../src/tools/vite/ProjectVite.ts"
import { writeForNode } from "../../../src/tools/vite/Rules.ts"
import { projectWith } from "./gameFile.ts"
import { Lan } from "./nodes.ts"

const settings = { "package.json": `{ "type": "module" }`, "vite.config.js": "export default {}" }

/** Each expression gives the word that is stored in its module's directory. */
const lookups = [
  `read(new URL("word.json", import.meta.url))`,
  `read(import.meta.dirname + "/word.json")`,
  `read(join(import.meta.filename, "../word.json"))`,
  `read(import.meta["dirname"] + "/word.json")`,
  `(({ dirname }) => read(dirname + "/word.json"))(import.meta)`,
  `read(new URL(import.meta.resolve("./word.json")))`,
  `createRequire(import.meta.url)("./word.json")`,
  `(await import([".", "word.js"].join("/"))).default`,
  `(await import([".", "word.json"].join("/"), { with: { type: "json" } })).default`,
  "fromCommonJs"
]

const folder = (word: string, module: string, rest: string): Record<string, string> => ({
  [`${word}/word.json`]: `"${word}"`,
  [`${word}/word.js`]: `export default "${word}"`,
  [`${word}/word.cjs`]: `module.exports = require(__dirname + "/word.json")`,
  [`${word}/${module}`]: `import { readFileSync } from "node:fs"
    import { createRequire } from "node:module"
    import { join } from "node:path"
    import fromCommonJs from "./word.cjs"
    const read = (file) => JSON.parse(readFileSync(file, "utf8"))
    console.error("🎲 import.meta.url", import.meta.env.MODE, [${lookups}].join())
    ${rest}`
})

test("rules, their modules and a server file find the files beside them in a project with Vite", async () => {
  const project = projectWith({
    ...settings,
    ...folder("rules", "game.js", `import "../más maps/maps.ts"\nexport { Gather as default } from "hostless/games"`),
    ...folder("más maps", "maps.ts", "export type Size = number"),
    ...folder("backend", "server.js", "export default { onAuth: () => ({ id: 'ada' }) }")
  }, "vite")
  const command = ["serve", "--game", join(project, "rules/game.js"), "--server", join(project, "backend/server.js")]
  const { stderr } = await new Lan().start({ command })
  for (const word of ["rules", "más maps", "backend"]) {
    assert.ok(stderr.includes(`🎲 import.meta.url production ${lookups.map(() => word)}\n`), stderr)
  }
})

const compiledForPage = async (source: string) => {
  const project = projectWith({ ...settings, "game.js": source }, "vite")
  const [game, output] = [join(project, "game.js"), join(project, "compiled.mjs")]
  await ProjectVite.using(ProjectVite.find(game), (vite, config) => writeForNode(vite, config, game, output, "local"))
  return modulesOf(output)
}

test.each(["url", "dirname", "filename"])("the path in import.meta.%s is not sent to players", async (property) => {
  await assert.rejects(compiledForPage(`export default import.meta.${property}`), /The rules use import\.meta/)
})

test("players still get rules in which only unused code has import.meta", async () => {
  const { sources } = await compiledForPage("const unused = () => import.meta.dirname\nexport default 1")
  assert.equal(sources.size, 1)
})
