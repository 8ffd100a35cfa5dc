/** The pages that the README and the client's manual show, in a real browser. */
import { strict as assert } from "node:assert"
import { readFileSync } from "node:fs"
import { createServer as createHttpServer } from "node:http"
import type { AddressInfo } from "node:net"
import { join } from "node:path"
import type { Page } from "playwright-core"
import { compile } from "svelte/compiler"
import { createServer } from "vite"
import { describe, onTestFinished, test } from "vitest"
import { compileScript, parse } from "vue/compiler-sfc"
import { root } from "../process/commands.ts"
import { projectWith } from "../process/gameFile.ts"
import { Run, run } from "../process/nodes.ts"
import { findChromium } from "./chromium.ts"
import { configure, entered, paired, press, serveStatic, startBrowser, startGame, timeouts } from "./tabs.ts"

const read = (path: string) => readFileSync(join(root, path), "utf8")
const blocks = (path: string, language: string) =>
  [...read(path).matchAll(new RegExp(`^\`\`\`${language}\\n([^]*?)^\`\`\``, "gm"))].map(([, code]) => code!)

const [[game, config], [page]] = [blocks("README.md", "ts"), blocks("README.md", "html")]
const readme = {
  "package.json": `{ "type": "module" }`,
  "game.ts": game!,
  "vite.config.ts": config!,
  "index.html": page!
}

const shows = (tab: Page, rope: number) => tab.locator("output", { hasText: new RegExp(`^${rope}$`) }).waitFor()
const pull = async (tab: Page, rope: number) => {
  await press(tab, "Pull")
  await shows(tab, rope)
}

describe.skipIf(findChromium() === null)("the documented pages (skipped without Chromium)", () => {
  test("the README's game outlives its first tab", async () => {
    const project = projectWith(readme, "vite")
    const site = join(project, "dist-web")
    const { stderr, stdout } = await run(["build", join(project, "game.ts"), "--out", site])
    assert.match(stdout, /with the Vite app/, stderr)
    configure(site, { timeouts })
    const open = await startBrowser()
    const first = await open(await serveStatic(site))
    const link = await startGame(first.page)
    await shows(first.page, 0)
    await pull(first.page, 1)
    const second = await open(link)
    await entered(second.page)
    await shows(second.page, 1)
    await paired(first.page)
    await first.page.close()
    await pull(second.page, 0)
    assert.deepEqual([...first.errors, ...second.errors], [])
  })

  test("it runs as a plain script", async () => {
    const project = projectWith({
      "package.json": readme["package.json"],
      "app/game.js": game!,
      "app/hostless.js": read("dist/tab/script/hostless.js"),
      "app/index.html": blocks("docs/client-reference.md", "html")[0] + page!.replace("game.ts", "game.js")
    })
    const app = join(project, "app")
    const node = new Run([
      "play",
      join(app, "game.js"),
      "--headless",
      "--app",
      app,
      "--ip",
      "127.0.0.1",
      "--http-port",
      "0",
      "--cluster",
      `script-${process.pid}`
    ])
    const tab = await (await startBrowser())(await node.firstLine())
    await shows(tab.page, 0)
    await pull(tab.page, 1)
  })

  test("Svelte and Vue follow one room, under a server that writes its own HTML", async () => {
    const [svelte, vue] = ["svelte", "vue"].map((language) => blocks("docs/client-reference.md", language)[0]!)
    const project = projectWith(
      {
        ...readme,
        "InSvelte.js": compile(svelte!, {}).js.code,
        "InVue.js": compileScript(parse(vue!).descriptor, { id: "rope", inlineTemplate: true }).content,
        "main.js": `import { connect } from "hostless/client"
          import { mount } from "svelte"
          import { createApp } from "vue"
          import game from "./game.ts"
          import InSvelte from "./InSvelte.js"
          import InVue from "./InVue.js"
          const room = window.room = await connect({ game })
          mount(InSvelte, { target: document.querySelector("#svelte"), props: { room } })
          createApp(InVue, { room }).mount("#vue")`
      },
      "vite",
      "svelte",
      "vue"
    )
    const framework = createHttpServer((request, response) =>
      vite.middlewares(request, response, () =>
        response.writeHead(200, { "content-type": "text/html" }).end(
          `<p id="svelte"></p><p id="vue"></p><script type="module" src="/@vite/client"></script>
          <script type="module" src="/main.js"></script>`
        ))
    )
    const vite = await createServer({
      root: project,
      appType: "custom",
      logLevel: "error",
      optimizeDeps: { entries: ["main.js"] },
      server: { middlewareMode: true, hmr: { server: framework }, fs: { strict: false } }
    })
    await new Promise<void>((listening) => framework.listen(0, "127.0.0.1", listening))
    onTestFinished(() => vite.close().then(() => framework.close().closeAllConnections()))
    const { page: tab } = await (await startBrowser())(`http://127.0.0.1:${(framework.address() as AddressInfo).port}/`)
    await tab.locator("#svelte button", { hasText: "Rope: 0" }).click()
    await tab.locator("#vue button", { hasText: "Rope: 1" }).click()
    await tab.locator("#svelte button", { hasText: "Rope: 2" }).waitFor()
    assert.deepEqual(await tab.evaluate("room.lock().then(() => room.moderation)"), {
      isModerator: true,
      isLocked: true
    })
  })
})
