/** What a guest downloads, counted from the requests that a real browser and its Worker make to `hostless meet`. */
import { strict as assert } from "node:assert"
import { createServer, request as forward } from "node:http"
import { type AddressInfo, connect } from "node:net"
import { join } from "node:path"
import { gzipSync } from "node:zlib"
import type { Page } from "playwright-core"
import { describe, onTestFinished, test } from "vitest"
import { complete } from "../process/commands.ts"
import { figure, node, program } from "../process/nodes.ts"
import { findChromium } from "./chromium.ts"
import {
  buildSite,
  configure,
  entered,
  press,
  serveStatic,
  startBrowser,
  startGame,
  startRelay,
  timeouts
} from "./tabs.ts"
import { copyTemplate } from "./templatePages.ts"
import { edit } from "./templateProject.ts"

/** Serves the site through a proxy that records the size of each response's body. */
const serveCounted = async (site: string) => {
  const port = Number(new URL((await startRelay(site)).url).port)
  const sent: Array<{ path: string; bytes: number; encoding: string | undefined }> = []
  const proxy = createServer(({ headers, method, url: path }, response) =>
    forward({ host: "127.0.0.1", port, path, method, headers }, (answer) => {
      const entry = sent[sent.push({ path: path!, bytes: 0, encoding: answer.headers["content-encoding"] }) - 1]!
      answer.on("data", (chunk) => entry.bytes += chunk.length).pipe(
        response.writeHead(answer.statusCode!, answer.headers)
      )
    }).end()
  ).on("upgrade", ({ rawHeaders, url }, socket) => {
    const server = connect(port, "127.0.0.1").on("error", () => socket.destroy())
    server.write(`GET ${url} HTTP/1.1\r\n${rawHeaders.map((part, at) => part + (at % 2 ? "\r\n" : ": ")).join("")}\r\n`)
    socket.on("error", () => server.destroy()).pipe(server).pipe(socket)
  })
  await new Promise<void>((listening) => proxy.listen(0, "127.0.0.1", listening))
  onTestFinished(() => void proxy.close().closeAllConnections())
  return { sent, url: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}/` }
}

const firstLoad = async (name: string, site: string, isShown: string): Promise<void> => {
  const { sent, url } = await serveCounted(site)
  const [here, there] = await Promise.all([startBrowser(), startBrowser()])
  const loaded = (page: Page) => entered(page).then(() => page.locator(isShown).first().waitFor())
  const { page: founder } = await here(url)
  const link = await startGame(founder)
  await loaded(founder)
  sent.length = 0
  const guest = await there(link)
  await loaded(guest.page)
  const scripts = sent.filter(({ path }) => path.endsWith(".js"))
  assert.deepEqual(new Set(scripts.map(({ encoding }) => encoding)), new Set(["br"]))
  const kilobytes = sent.splice(0).reduce((sum, { bytes }) => sum + bytes, 0) / 1_000
  figure(`a guest's first load of ${name}`, kilobytes, "KB")
  await guest.page.reload()
  await loaded(guest.page)
  assert.deepEqual([sent.filter(({ path }) => path.endsWith(".js")), guest.errors], [[], []])
}

/** The gzipped scripts with which a light client of a counter must reach its first view. */
const firstViewBytesMax = 350_000

const withZod = (project: string): void => {
  const game = join(project, "game.ts")
  edit(game, /^.*/, "import { game, move } from \"hostless/games\"\nimport { z } from \"zod\"")
  edit(game, /Schema\.Struct.*/, "z.object({ count: z.int(), lastSeat: z.int().nullable() }),")
  edit(game, "Schema.Literal(1, 2, 3)", "z.literal([1, 2, 3])")
}

describe.skipIf(findChromium() === null)("a guest's first load (skipped without Chromium)", () => {
  test.each(["Effect", "Zod"])("of a counter with %s needs neither the engine nor the rules", async (library) => {
    const project = copyTemplate("blank")
    if (library === "Zod") withZod(project)
    await complete(project, node, program, "build", "./game.ts")
    const site = join(project, "dist-web")
    configure(site, { timeouts, replicas: 1 })
    const rest = Promise.withResolvers<void>()
    /** The guest's scripts that have been sent. Any that would exceed the limit waits for `rest`. */
    let sent: Map<string, number> | null = null
    const total = (): number => [...sent!.values()].reduce((sum, bytes) => sum + bytes, 0)
    const url = await serveStatic(site, undefined, async (path, body) => {
      if (sent === null || !path.endsWith(".js") || sent.has(path)) return
      const bytes = gzipSync(body).length
      if (total() + bytes > firstViewBytesMax) await rest.promise
      else sent.set(path, bytes)
    })
    const open = await startBrowser()
    const { page: founder } = await open(url)
    const link = await startGame(founder)
    await press(founder, "Add 3")
    await founder.getByText("3 of 21").waitFor()

    sent = new Map()
    const { errors, page: guest } = await open(link)
    await guest.getByText("3 of 21").waitFor()
    figure(`a light client's scripts before its first view, with ${library}`, total() / 1_000, "KB")
    await press(founder, "Add 1")
    await guest.getByText("Your turn").waitFor()
    await press(guest, "Add 1")
    await founder.getByText("5 of 21").waitFor()

    // A move reaches the guest's checkpoint within half a second.
    await guest.waitForTimeout(3_000)
    await founder.close()
    rest.resolve()
    await press(guest, "Continue without them")
    await press(guest, "Add 1")
    await guest.getByText("It is not your turn").waitFor()
    await guest.getByText("5 of 21").waitFor()
    assert.deepEqual(errors, [])
  })

  test("of the arena uses Brotli, and a reload fetches no script", async () => {
    const site = await buildSite(join(copyTemplate("arena"), "game.ts"))
    await firstLoad("the arena", site, "#join")
  })

  test("of Gather uses Brotli, and a reload fetches no script", async () => {
    await firstLoad("Gather", await buildSite("gather"), ".canvas canvas")
  })
})
