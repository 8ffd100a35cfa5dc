/** Which of a game's modules the page serves. */
import { assert, describe, it } from "@effect/vitest"
import { Effect } from "effect"
import { mkdirSync, utimesSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import * as RulesModules from "../../../../src/programs/rules/RulesModules.ts"
import { Gather } from "../../../../src/showcase/games/gather/Gather.ts"
import { get, house } from "../page/gatewayHouse.ts"
import { shelf } from "./sceneShelf.ts"

const project = {
  "game.js": `import { Schema } from "effect"\nimport "./lib/part.js"\n// import "./other.js"\nimport("./other.js")`,
  "lib/part.js": `export * from 'hostless/games'\nimport "../game.js"`,
  "tab/node/rules-effect.js": `export * from "./shared-ABCDEFGH.js"`,
  "tab/node/shared-ABCDEFGH.js": "effect",
  "tab/node/shell.js": ""
}

const serve = (files: Record<string, string>, { isApp = false, isReloaded = true } = {}) =>
  Effect.gen(function*() {
    const directory = yield* shelf
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(directory, name)), { recursive: true })
      writeFileSync(join(directory, name), text)
    }
    const attached = yield* Effect.promise(() => RulesModules.attach(Gather, join(directory, "game.js"), isReloaded))
    const { owner, port } = yield* house(
      { game: attached },
      { webRoot: join(directory, "web"), app: isApp ? directory : undefined }
    )
    const ask = (path: string, headers = {}) => get(port, `/${path}`, { ...owner, ...headers })
    const offer = Effect.map(ask("game"), ({ body }) => JSON.parse(body).rules)
    return { ask, directory, offer }
  })

const importsOf = (source: string): Array<string> =>
  [...source.matchAll(/^(?:import|export) .*["']\.\/(.*)["']$/gm)].map(([, name]) => `rules/${name}`)

describe("a game's rules", () => {
  it.scoped("are served with their static imports, and no other files", () =>
    Effect.gen(function*() {
      const { ask, offer } = yield* serve(project)
      const { path } = yield* offer
      const [effect, part] = importsOf((yield* ask(path)).body)
      const [chunk] = importsOf((yield* ask(effect!)).body)
      assert.strictEqual((yield* ask(chunk!)).body, "effect")
      assert.strictEqual((yield* ask("rules/shell.js")).status, 404)
      assert.deepStrictEqual(importsOf((yield* ask(part!)).body), ["rules/rules-games.js", path])
      for (const other of ["rules/other.js", "rules/game.js", "rules/..%2fother.js", path.replace("game", "other")]) {
        assert.strictEqual((yield* ask(other)).status, 404, other)
      }
    }))

  it.scoped("need a key or the scene's cookie", () =>
    Effect.gen(function*() {
      const { ask, offer } = yield* serve(project)
      const { path } = yield* offer
      const [cookie] = ((yield* ask("game")).headers["set-cookie"] as ReadonlyArray<string>)[0]!.split(";")
      const away = { "hostless-key": "" }
      assert.strictEqual((yield* ask(path, away)).status, 401)
      assert.strictEqual((yield* ask(path, { ...away, cookie })).status, 200)
    }))

  it.scoped("are not served beside an app, which bundles them itself", () =>
    Effect.gen(function*() {
      const app = yield* serve({ ...project, "rules/help.txt": "help" }, { isApp: true })
      assert.isUndefined(yield* app.offer)
      assert.strictEqual((yield* app.ask("rules/help.txt")).body, "help")
    }))

  it.scoped.each([
    ["node:fs", "game.js imports \"node:fs\", which the page does not provide."],
    ["lodash", "game.js imports \"lodash\", which the page does not provide."],
    ["./part.ts", "part.ts is not a JavaScript module."],
    ["./missing.js", "A module is unreadable (ENOENT)."]
  ])("are not served if they import %s", ([name, problem]) =>
    Effect.gen(function*() {
      const { offer } = yield* serve({ "game.js": `import "${name}"`, "part.ts": "" })
      assert.deepStrictEqual(yield* offer, { problem })
    }))

  it.scoped.each([true, false])(
    "are withdrawn after a change only if the node reloads them (%s)",
    (isReloaded) =>
      Effect.gen(function*() {
        const { ask, directory, offer } = yield* serve(project, { isReloaded })
        const { path } = yield* offer
        utimesSync(join(directory, "lib/part.js"), 1, 1)
        assert.strictEqual((yield* ask(path)).status, isReloaded ? 404 : 200)
        assert.match((yield* offer).problem ?? "", isReloaded ? /^part\.js has changed/ : /^$/)
      })
  )
})
