/** The same sources have one fingerprint however they are loaded, and any change to them gives another. */
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import * as vite from "vite"
import { assert, it } from "vitest"
import { fingerprintOf } from "../../src/programs/rules/Fingerprint.ts"
import { writeForNode } from "../../src/tools/vite/Rules.ts"
import { temporaryDirectory } from "../journeys/process/nodes.ts"

type Files = Readonly<Record<string, string>>

const manifest = (name: string, more = {}) => JSON.stringify({ name, type: "module", exports: "./index.js", ...more })

const usual: Files = {
  "package.json": manifest("game"),
  "game.js": `import "hostless"
import "effect"
import { roll } from "dice"
import { board } from "boards"
import { points } from "./rules/index.js"
import cards from "./cards.json" with { type: "json" }
export default { name: "Würfel", roll, board, points, cards, later: () => import("./later.js") }
`,
  "rules/index.js": `export * from "./points.js"\n`,
  "rules/points.js": "export const points = 1\n",
  "later.js": "export default 1\n",
  "cards.json": "[1]\n",
  "boards/package.json": manifest("boards"),
  "boards/index.js": "export const board = 1\n",
  "node_modules/dice/package.json": manifest("dice", { dependencies: { chance: "*", effect: "*" } }),
  "node_modules/dice/index.js": "export const roll = 1\n",
  ...Object.fromEntries(["chance", "hostless", "effect"].flatMap((name) => [
    [`node_modules/${name}/package.json`, manifest(name)],
    [`node_modules/${name}/index.js`, "export default 1\n"]
  ]))
}

const project = (changes: Files = {}): string => {
  const root = temporaryDirectory()
  for (const [name, text] of Object.entries({ ...usual, ...changes })) {
    mkdirSync(dirname(join(root, name)), { recursive: true })
    writeFileSync(join(root, name), text)
  }
  symlinkSync(join(root, "boards"), join(root, "node_modules/boards"), "junction")
  return join(root, "game.js")
}

const compiled = async (game: string, kind: "local" | "portable", define = {}): Promise<string> => {
  const [root, output] = [dirname(game), join(game, "../out/rules.mjs")]
  await writeForNode(vite, await vite.resolveConfig({ root, configFile: false, define }, "build"), game, output, kind)
  return output
}

const allWays = async (changes?: Files): Promise<string> => {
  const plain = await fingerprintOf(project(changes))
  for (const kind of ["local", "portable"] as const) {
    assert.equal(await fingerprintOf(await compiled(project(changes), kind)), plain, kind)
  }
  return plain
}

it("does not depend on paths, the compiler, line endings, hostless or Effect", async () => {
  const other = {
    ...Object.fromEntries(Object.entries(usual).map(([name, text]) => [name, text.replaceAll("\n", "\r\n")])),
    "package.json": manifest("game", { dependencies: { hostless: "9.0.0" } }),
    "page.js": "",
    "node_modules/hostless/index.js": "export default 2",
    "node_modules/effect/index.js": "export default 2"
  }
  assert.equal(await allWays(other), await allWays())
})

it.each([
  "rules/points.js",
  "later.js",
  "cards.json",
  "boards/index.js",
  "node_modules/dice/index.js",
  "node_modules/chance/index.js"
])("covers %s", async (file) => {
  assert.notEqual(await allWays({ [file]: usual[file]!.replace("1", "2") }), await fingerprintOf(project()))
})

it("covers CommonJS modules, and rules that know their location", async () => {
  const of = (value: number) =>
    allWays({
      "later.js": `import old from "./old.cjs"\nexport default [old, import.meta.url]`,
      "old.cjs": `module.exports = require("./older.cjs")`,
      "older.cjs": `module.exports = ${value}`
    })
  assert.notEqual(await of(1), await of(2))
})

it("covers the constants that the rules use, and no others", async () => {
  const of = async (GOAL: number, VITE_SPEED: number, VITE_TITLE: number) => {
    const game = project({
      "later.js": "export default [GOAL, import.meta.env.VITE_SPEED]",
      ".env": `VITE_SPEED=${VITE_SPEED}\nVITE_TITLE=${VITE_TITLE}`
    })
    return fingerprintOf(await compiled(game, "local", { GOAL }))
  }
  const all = [await of(1, 1, 1), await of(2, 1, 1), await of(1, 2, 1), await of(1, 1, 2)]
  assert.deepEqual(all.map((one) => all.indexOf(one)), [0, 1, 2, 0])
})

it("notices an edit of a compiled module, but not new line endings", async () => {
  const module = await compiled(project(), "portable")
  const [before, text] = [await fingerprintOf(module), readFileSync(module, "utf8")]
  for (const edited of [text.replace("Würfel", "Dice"), `${text}patch()\n`]) {
    writeFileSync(module, edited)
    assert.notEqual(await fingerprintOf(module), before)
  }
  writeFileSync(module, text.replaceAll("\n", "\r\n"))
  assert.equal(await fingerprintOf(module), before)
})
