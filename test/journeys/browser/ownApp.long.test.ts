/** A React app on the built package: under the Vite plugin, and served by nodes. */
import { type ChildProcess, spawn } from "node:child_process"
import { once } from "node:events"
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { createInterface } from "node:readline"
import { fileURLToPath, pathToFileURL } from "node:url"
import type { Browser, Page } from "playwright-core"
import { build, createServer } from "vite"
import { afterAll, assert, beforeAll, describe, it, onTestFinished } from "vitest"
import WebSocket from "ws"
import type * as Client from "../../../src/browser/client/index.ts"
import type * as Vite from "../../../src/tools/vite/index.ts"
import { notebook } from "../../layers/hosting/actions/notebook.ts"
import { findChromium, launch } from "./chromium.ts"

const at = (path: string): string => fileURLToPath(new URL(`../../../${path}`, import.meta.url))
const built = <A>(path: string): Promise<A> => import(pathToFileURL(at(`dist/${path}`)).href)

const project = (): string => {
  const root = mkdtempSync(join(tmpdir(), "hostless-app-"))
  onTestFinished(() => rmSync(root, { recursive: true, force: true }))
  cpSync(at("test/browser/client/app"), root, { recursive: true })
  writeFileSync(join(root, "package.json"), "{\"type\":\"module\"}")
  mkdirSync(join(root, "node_modules"))
  symlinkSync(at("."), join(root, "node_modules/hostless"), "junction")
  for (const name of ["effect", "react", "react-dom"]) {
    symlinkSync(at(`node_modules/${name}`), join(root, "node_modules", name), "junction")
  }
  return root
}

const sees = (page: Page, text: string) => page.getByText(text).first().waitFor()

const adds = async (page: Page, text: string): Promise<void> => {
  await page.getByRole("button", { name: "add" }).click()
  await sees(page, text)
}

describe.skipIf(findChromium() === null)("an app of the developer's own", () => {
  let browser: Browser
  beforeAll(async () => void (browser = await launch()))
  afterAll(() => browser.close())

  const open = async (url: string): Promise<Page> => {
    const page = await browser.newPage()
    onTestFinished(() => page.close())
    page.setDefaultTimeout(90_000)
    await page.goto(url)
    return page
  }

  it("keeps its seat through a reload, a failover and a change of rules under the Vite plugin", async () => {
    const root = project()
    const plugin = (await built<typeof Vite>("tools/vite/index.js")).hostless({ game: "./game.ts" })
    const server = await createServer({
      root,
      plugins: [plugin],
      oxc: { jsx: { runtime: "automatic" } },
      server: { host: "127.0.0.1", port: 0, fs: { strict: false } }
    })
    onTestFinished(() => server.close())
    const page = await open((await server.listen()).resolvedUrls!.local[0]!)
    await sees(page, "connected to node-1")
    await adds(page, "seat 1 has 1.")
    await page.getByRole("button", { name: "take" }).click()
    await sees(page, "Only add.")
    await page.reload()
    await sees(page, "seat 1 has 1.")

    const second = await plugin.api.start()
    const { connect } = await built<typeof Client>("browser/client/index.js")
    const game = { ...notebook("tick"), name: "totals" }
    const watcher = await connect({ game, url: second.url, spectate: true, WebSocket, timeoutMs: 90_000 })
    await new Promise<void>((resolve) => watcher.onView((view) => 1 in view && resolve()))
    watcher.close()
    await plugin.api.kill("node-1")
    await adds(page, "seat 1 has 2.")
    await sees(page, "connected to node-2")

    const edit = (from: string, to: string): void =>
      writeFileSync(join(root, "game.ts"), readFileSync(join(root, "game.ts"), "utf8").replace(from, to))
    edit("version: 1", "version: 2, startsAfreshAt: 2")
    await sees(page, "connected to node-3")
    await adds(page, "seat 1 has 3.")
    edit("tickRate: 10", "tickRate: 0")
    await sees(page, "tickRate is 0")

    const [{ pid }] = plugin.api.nodes() as [Vite.DevNode]
    await server.close()
    assert.throws(() => process.kill(pid, 0))
  })

  it("outlives the node that served it, and is told about a wrong key or origin", async () => {
    const root = project()
    const { hostless } = await built<typeof Vite>("tools/vite/index.js")
    const plugins = [hostless({ game: "./game.ts", rulesOutput: "rules/game.js" })]
    await build({ root, plugins, logLevel: "warn", oxc: { jsx: { runtime: "automatic" } } })
    const start = async (name: string, ...args: ReadonlyArray<string>): Promise<[ChildProcess, string]> => {
      const all = [
        "play",
        "rules/game.js",
        "--headless",
        "--share",
        "--name",
        name,
        "--discovery-port",
        "50742",
        ...args
      ]
      const node = spawn(process.execPath, [at("bin/hostless.js"), ...all], {
        cwd: root,
        stdio: ["ignore", "pipe", "inherit"]
      })
      onTestFinished(() => void node.kill("SIGKILL"))
      return [node, (await once(createInterface(node.stdout), "line"))[0]]
    }
    const [first, url] = await start("a", "--ip", "127.74.2.1", "--app", "dist")
    const page = await open(url.replace("/#", "/tables/1#"))
    await sees(page, "connected to a")
    await adds(page, "seat 1 has 1.")
    const [, other] = await start("b", "--ip", "127.74.2.2", "--app", "dist", "--no-preempt")
    const [, closed] = await start("c", "--ip", "127.74.2.3", "--cluster", "other")
    await sees(await open(url.split("#")[0]!), "failed: key")
    await sees(await open(`${url.split("#")[0]}?url=${encodeURIComponent(closed)}`), "failed: origin")
    await page.waitForFunction(() => JSON.stringify({ ...sessionStorage }).includes("127.74.2.2"))
    await adds(await open(other), "seat 2 has 1.")

    first.kill("SIGKILL")
    await adds(page, "seat 1 has 2.")
    await sees(page, "connected to b")
  })
})
