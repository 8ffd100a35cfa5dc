/** The packed library in apps that have their own Effect, installed from the registry by each package manager. */
import { strict as assert } from "node:assert"
import { realpathSync, rmSync, writeFileSync } from "node:fs"
import { createRequire } from "node:module"
import { join } from "node:path"
import type { Page } from "playwright-core"
import { beforeAll, describe, onTestFinished, test } from "vitest"
import { soaked } from "../../setup/soak.ts"
import { findChromium } from "../browser/chromium.ts"
import { configure, press, serveStatic, startBrowser, startGame, type Tab, timeouts } from "../browser/tabs.ts"
import { crash } from "../browser/templateProject.ts"
import { complete, pack, quietly, root, sharedDirectory } from "./commands.ts"
import { eventually, Lan, node, Run, temporaryDirectory } from "./nodes.ts"

/** Its schemas come from three libraries. */
const rules = `import { Schema as Effect4 } from "effect"
import { game, move, Schema } from "hostless/games"
import { z } from "zod"

export default game({
  name: "counter",
  State: z.object({ count: z.int() }),
  Event: Schema.String,
  setup: () => ({ count: 0 }),
  moves: {
    add: move(Effect4.toStandardSchemaV1(Effect4.Int), (state, amount) => {
      state.count += amount
    })
  }
})`

const app = `import { Effect } from "effect"
import { connect } from "hostless/client"
import game from "./game.js"

connect({ game, name: "Ada" }).then((room) => {
  room.onView(({ count }) => document.querySelector("p").textContent = "Count: " + count)
  // Effect 3 has no Effect.callback.
  const amount = Effect.callback((resume) => resume(Effect.succeed(2)))
  document.querySelector("button").onclick = () => Effect.runPromise(amount).then(room.moves.add)
  document.querySelector("button").hidden = false
})`

const server = `import { attach } from "hostless/attach"
import { connect } from "hostless/client"
import { once } from "node:events"
import { createServer } from "node:http"
import { WebSocket } from "ws"
import game from "./game.js"

const server = createServer().listen(0, "127.0.0.1")
await once(server, "listening")
const { close, url } = await attach(server, { game, dataDir: "./data" })
const room = await connect({ game, name: "Ada", url: "http://127.0.0.1:" + server.address().port + url, WebSocket })
await room.moves.add(3)
const refused = await room.moves.add(0.5).catch(({ reason }) => reason)
console.log("result", room.view.count, refused)
room.close()
await close()
server.close()`

const unwrapped = `import { Schema } from "effect"
import { game } from "hostless/games"
game({ State: Schema.Struct({}), setup: () => ({}) })`

const typed = `import { Schema } from "effect"
import { game, move } from "hostless/games"

export default game({
  State: Schema.toStandardSchemaV1(Schema.Struct({ count: Schema.Int })),
  setup: () => ({ count: 0 }),
  moves: {
    add: move(Schema.toStandardSchemaV1(Schema.Int), (state, amount) => {
      state.count += amount
      // @ts-expect-error
      state.cuont = 0
    })
  }
})`

const files = {
  "game.js": rules,
  "app.js": app,
  "server.js": server,
  "unwrapped.js": unwrapped,
  "typed.ts": typed,
  "index.html": `<!doctype html><link rel="icon" href="data:,"><p></p><button hidden>Add</button>
    <script type="module" src="/app.js"></script>`,
  "vite.config.js": `import { hostless } from "hostless/vite"
    export default { plugins: [hostless({ game: "./game.js" })] }`
}

const tools = sharedDirectory()
const tool = (path: string): string => join(tools, "node_modules", path)
const managers: Readonly<Record<string, ReadonlyArray<string>>> = {
  "npm": ["npm", ...quietly],
  "pnpm": [node, tool("pnpm/bin/pnpm.cjs"), "install", "--prefer-offline"],
  "Yarn 1": [node, tool("yarn/bin/yarn.js"), "install", "--cache-folder", join(tools, "cache")],
  "Yarn 4": [node, tool("@yarnpkg/cli-dist/bin/yarn.js"), "install", "--no-immutable"]
}
let tarball = ""
let registry = ""

beforeAll(async () => {
  tarball = await pack(tools, "--ignore-scripts")
  registry = (await complete(root, "npm", "config", "get", "registry", "--no-workspaces")).trim()
  writeFileSync(join(tools, "package.json"), "{}")
  await complete(tools, "npm", ...quietly, "--no-bin-links", "pnpm@10", "yarn@1", "@yarnpkg/cli-dist@4")
}, 600_000)

const install = async (manager: string, packages: Readonly<Record<string, string>>): Promise<string> => {
  const project = temporaryDirectory()
  const dependencies = { hostless: `file:${tarball}`, ...packages }
  const yarnSettings = {
    nodeLinker: "node-modules",
    enableTelemetry: false,
    globalFolder: join(tools, "yarn"),
    npmRegistryServer: registry,
    unsafeHttpWhitelist: [new URL(registry).hostname]
  }
  writeFileSync(join(project, "package.json"), JSON.stringify({ private: true, type: "module", dependencies }))
  writeFileSync(join(project, ".yarnrc.yml"), JSON.stringify(yarnSettings))
  writeFileSync(
    join(project, ".yarnrc"),
    `registry "${registry}"\ndisable-self-update-check true\nignore-engines true\n`
  )
  // Otherwise pnpm installs the @effect packages beside the app's Effect 4, and links them to that.
  if (packages["effect"] === "4") writeFileSync(join(project, "pnpm-workspace.yaml"), "autoInstallPeers: false")
  await complete(project, ...managers[manager]!)
  return project
}

/** The module that is reached by importing these packages, each from the previous one. */
const moduleOf = (project: string, ...names: ReadonlyArray<string>): string =>
  names.reduce(
    (importer, name) => realpathSync(createRequire(importer).resolve(name)),
    join(project, "package.json")
  )

const adds = async (page: Page): Promise<void> => {
  await press(page, "Add")
  await page.getByText("Count: 2").waitFor()
}

describe.each(Object.keys(managers))("with %s", { timeout: 600_000 }, (manager) => {
  test("an app on Effect 3 shares its copy", async () => {
    const project = await install(manager, { "effect": "3", "@effect/platform-node": "0.108" })
    for (const name of ["effect", "@effect/platform-node"]) {
      assert.equal(moduleOf(project, "hostless/layers", name), moduleOf(project, name))
    }
  })

  test.skipIf(findChromium() === null)("an app on Effect 4 plays (skipped without Chromium)", async () => {
    const project = await install(manager, { effect: "4", vite: "7", ws: "8", zod: "4" })
    for (const [name, text] of Object.entries(files)) writeFileSync(join(project, name), text)
    const address = `GAME_IP=${new Lan().nextAddress()}`
    assert.match(await complete(project, "env", address, node, "server.js"), /^result 3 invalid$/m)
    await assert.rejects(complete(project, node, "unwrapped.js"), /State is a schema of Effect 4/)
    const options = "--noEmit --strict --skipLibCheck --module nodenext".split(" ")
    await complete(project, node, join(root, "node_modules/typescript/bin/tsc"), ...options, "typed.ts")
    // Yarn lays out node_modules as npm does, so the soak alone bundles with it.
    if (soaked(manager.startsWith("Yarn"), false)) return

    const open = await startBrowser()
    const launcher = ["setsid", "env", `--chdir=${project}`, "node_modules/.bin/vite"] as const
    const vite = new Run(["--host", "127.0.0.1", "--port", "0"], {}, launcher)
    onTestFinished(() => crash(vite))
    const dev = await open(await eventually("Vite's address", async () => /http:\S+/.exec(vite.stdout)?.[0] ?? null))
    await adds(dev.page)

    const build = async (): Promise<Tab> => {
      await complete(project, "node_modules/.bin/hostless", "build", "./game.js")
      configure(join(project, "dist-web"), { timeouts })
      const tab = await open(await serveStatic(join(project, "dist-web")))
      await startGame(tab.page)
      return tab
    }
    const withApp = await build()
    await adds(withApp.page)
    // Without an app, the rules are bundled alone, for the built-in page.
    rmSync(join(project, "index.html"))
    const alone = await build()
    await alone.page.locator(".lamp-up").first().waitFor({ state: "attached" })
    assert.deepEqual([dev, withApp, alone].flatMap(({ errors }) => errors), [])
  })
})
