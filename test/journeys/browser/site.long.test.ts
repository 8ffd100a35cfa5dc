/** The documentation site, built and then read in a browser. */
import { execFile } from "node:child_process"
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { promisify } from "node:util"
import type { Browser, BrowserContextOptions, Page } from "playwright-core"
import { afterAll, assert, beforeAll, describe, it, onTestFinished } from "vitest"
import { deadLinks } from "../../../site/deadLinks.js"
import { built, documents, pageOf, root } from "../../../site/documents.js"
import { soaked } from "../../setup/soak.ts"
import { barriers } from "./axe.ts"
import { findChromium, launch } from "./chromium.ts"

const site = "http://127.0.0.1/"
const npm = (...args: Array<string>) =>
  promisify(execFile)("npm", args, { cwd: root, env: { ...process.env, NODE_ENV: undefined } })

describe.skipIf(findChromium() === null)("the site", () => {
  let browser: Browser
  beforeAll(async () => {
    if (!existsSync(join(root, "site/node_modules"))) await npm("ci", "--prefix", "site")
    await npm("run", "site")
    browser = await launch()
  }, 600_000)
  afterAll(() => browser?.close())

  it("has no type errors in its scripts and its theme", () => npm("exec", "--no", "--", "tsc", "-p", "site"))

  /** The test fails if the page throws, or asks for anything but a file of the site. */
  const open = async (path: string, options: BrowserContextOptions = {}): Promise<Page> => {
    // No server is there, and a route does not reach the lab's service worker: lab.long.test.ts tries that.
    const page = await browser.newPage({ ...options, serviceWorkers: "block" })
    const wrong: Array<string> = []
    page.setDefaultTimeout(120_000)
    page.on("pageerror", (error) => wrong.push(error.message))
    // Vue catches what a component throws, and logs it.
    page.on("console", (message) => message.type() === "error" && wrong.push(message.text()))
    await page.route("**", (route) => {
      const url = route.request().url()
      const file = join(built, new URL(url).pathname.replace(/\/$/, "/index.html"))
      if (url.startsWith(site) && existsSync(file)) return route.fulfill({ path: file })
      wrong.push(`asked for ${url}`)
      return route.abort()
    })
    onTestFinished(async () => {
      await page.close()
      assert.deepEqual(wrong, [])
    })
    await page.goto(site + path)
    await page.waitForFunction(`document.querySelector("#app").__vue_app__ !== undefined`)
    return page
  }

  it.each(["fencing", "fencnig", "fensing"])("finds fencing in guide, tutorial and API by \"%s\"", async (word) => {
    const page = await open("")
    await page.getByRole("button", { name: "Search" }).click()
    await page.locator("#localsearch-input").fill(word)
    await page.locator("a.result").first().waitFor()
    const hits = (await page.locator("a.result").allTextContents()).join("\n")
    for (const hit of [/Guide · (?:Guarantees|Architecture)/, /Course · .*fencing/i, /API · .*(?:Reign|Bully)/]) {
      assert.match(hits, hit)
    }
  })

  it("starts the API reference with a dozen names, and files the rest under Advanced", async () => {
    const page = await open("api/index.html")
    const names = await page.locator("main table").first().locator("tbody a").allTextContents()
    assert.lengthOf(names, 12)
    assert.includeMembers(names, ["game", "host", "connect", "useRoom"])
    const advanced = page.locator(".VPSidebar section", { hasText: "Advanced" })
    assert.includeMembers(await advanced.locator("a").allTextContents(), ["hostless/core", "hostless/layers"])
  })

  it("has every document in a sidebar", () => {
    const sidebars = ["guide/overview.html", "tutorial/index.html"]
      .map((page) => /<aside class="VPSidebar[^]*?<\/aside>/.exec(readFileSync(join(built, page), "utf8"))).join()
    const addresses = documents.map((document) => pageOf(document).replace("/index.md", "/").replace(".md", ".html"))
    assert.deepEqual(addresses.filter((address) => !sidebars.includes(`href="/${address}"`)), [])
  })

  const drawing = documents.filter((document) => readFileSync(join(root, document), "utf8").includes("```mermaid"))
  it.each(drawing)("draws the diagrams of %s", async (document) => {
    const page = await open(pageOf(document).replace(".md", ".html"))
    await page.waitForFunction(`document.querySelector(".diagram svg") && !document.querySelector("pre.diagram")`)
  })

  it("offers the games, and says that it has no relay", async () => {
    const page = await open("play-now.html")
    await page.getByText("only windows of this browser can join your game").waitFor()
    await page.getByRole("link", { name: "Gather" }).click()
    await page.getByRole("button", { name: "Start a game" }).click()
    await page.getByRole("button", { name: "Continue" }).click()
    await page.waitForFunction("window.__hostless?.view")
  })

  it("opens a scenario in the lab", async () => {
    const page = await open("tutorial/05-fencing.html")
    await Promise.all([page.waitForEvent("load"), page.getByRole("link", { name: "Open in the lab" }).first().click()])
    const [address, scenario] = page.url().split("#scenario=")
    assert.equal(address, `${site}lab/index.html`)
    const chapter = readFileSync(join(root, "docs/tutorial/05-fencing.md"), "utf8")
    assert.equal(decodeURIComponent(scenario), /```scenario\n([^]*?)```/.exec(chapter)?.[1])
  })

  const screens = [[1280, "light"], [390, "dark"], [1280, "dark"], [390, "light"]] as const

  it.each(screens.slice(0, soaked(2, 4)))(
    "fits into %i px, and axe finds nothing serious: %s",
    async (width, colorScheme) => {
      const wrong: Array<string> = []
      for (const path of ["index", "guide/overview", "tutorial/05-fencing", "api/testing"]) {
        const page = await open(`${path}.html`, { colorScheme, viewport: { width, height: 900 } })
        if (path === "guide/overview") await page.locator(".diagram svg").scrollIntoViewIfNeeded()
        // axe would measure the contrast of colours in transition.
        await page.addStyleTag({ content: "*, ::before, ::after { transition: none !important }" })
        assert.isAtMost(await page.evaluate(() => document.documentElement.scrollWidth), width, path)
        wrong.push(...await barriers(page, path))
      }
      assert.deepEqual(wrong, [])
    }
  )

  it("tells of a dead link, anchor and picture, and of nothing else", () => {
    const copy = mkdtempSync(join(tmpdir(), "hostless-site-"))
    onTestFinished(() => rmSync(copy, { recursive: true }))
    cpSync(built, copy, { recursive: true })
    writeFileSync(
      join(copy, "guide/new.html"),
      `<a href="wire.html#the-wire"></a><a href="gone.html"></a><a href="wire.html#gone"></a><img src="/gone.png">`
    )
    assert.deepEqual(
      deadLinks(copy),
      ["gone.html", "wire.html#gone", "/gone.png"].map((link) => `guide/new.html → ${link}`)
    )
  })
})
