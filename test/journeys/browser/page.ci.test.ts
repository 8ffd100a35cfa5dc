/** The page in a real browser, on a real gateway, over a game in memory. */
import { fileURLToPath } from "node:url"
import type { BrowserContextOptions, Page, Route } from "playwright-core"
import { toString as drawCode } from "qrcode"
import { assert, describe, it } from "vitest"
import type { RoomId } from "../../../src/protocol/Ids.ts"
import { isPackedView } from "../../../src/protocol/ViewBits.ts"
import { Gather } from "../../../src/showcase/games/gather/Gather.ts"
import type { GatherState, GatherView } from "../../../src/showcase/games/gather/Schemas.ts"
import { keyOf } from "../../layers/clients/sessions/sessionClient.ts"
import { slow } from "../../setup/slow.ts"
import { browsing, comes, isDrawn, isNear, join, known, tokenOf, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"
import * as Proxy from "./fixture/proxy.ts"
import { type Fixture, type FixtureOptions, nodes, refuseOrigin, start } from "./fixture/server.ts"
import { Taps } from "./fixture/taps.ts"
import { Walk } from "./fixture/walk.ts"

const phone: BrowserContextOptions = {
  viewport: { width: 390, height: 844 },
  hasTouch: true,
  isMobile: true,
  deviceScaleFactor: 2
}

/** Clicks the room's label, waiting until the content above it has stopped growing. */
const chooseRoom = (page: Page, name: string): Promise<void> => page.locator(".room").filter({ hasText: name }).click()

describe.skipIf(findChromium() === null)("the page", () => {
  const { atEnd, open } = browsing({ webgl: process.env["TEST_LONG"] === "true" })

  const serve = async (options: FixtureOptions = {}): Promise<Fixture> => {
    const fixture = await start(options)
    atEnd(fixture.stop)
    return fixture
  }

  const player = ({ game }: Fixture, seat: number) =>
    (game.rooms.get("main")!.state as GatherView).players[String(seat)]!

  /** Waits until the player moves in this direction. */
  const walks = (fixture: Fixture, seat: number, dx: number, dy: number) =>
    comes(`a player that walks ${dx} ${dy}`, () => {
      const now = player(fixture, seat)
      return now.dx === dx && now.dy === dy
    })

  it("is joined with a name and a colour, and played with the keyboard", async () => {
    const fixture = await serve({ bots: 2 })
    const { errors, page } = await open(fixture.page)
    await until(page, ({ view }) => view !== null)
    // Wait until the page shows that a bot has this colour.
    await page.getByRole("radio", { name: "Leaf", disabled: true }).waitFor()
    await page.getByRole("radio", { name: "Cobalt" }).check({ force: true })
    const seat = await join(page)
    const profile = fixture.game.rooms.get("main")!.seats.get(seat)!.profile
    assert.deepStrictEqual(profile, { name: "Cleo", color: "#4a63d8" })
    const before = player(fixture, seat)
    await page.keyboard.down("ArrowLeft")
    await page.keyboard.down("KeyS")
    await walks(fixture, seat, -1, 1)
    await page.waitForTimeout(100)
    await page.keyboard.up("ArrowLeft")
    await page.keyboard.up("KeyS")
    await walks(fixture, seat, 0, 0)
    const after = player(fixture, seat)
    assert.isTrue(after.x < before.x && after.y > before.y, JSON.stringify({ before, after }))
    await comes(
      "the page to show it there",
      async () => isNear((await known(page, ({ points }) => points))[seat], after.x, after.y)
    )
    assert.strictEqual((await known(page, ({ inputs }) => inputs))?.disputed, 0)
    assert.deepStrictEqual(fixture.game.disputes, [])
    assert.deepStrictEqual(errors, [])
  })

  slow(it)("says that a room is full", async () => {
    const fixture = await serve({ bots: 1 })
    const main = fixture.game.rooms.get("main")!
    const { page } = await open(fixture.page)
    // The last seat is taken just before the page asks for it.
    for (let n = 1; n < Gather.seats.max; n++) fixture.game.seat(main, `${n}`, { name: `Ada ${n}`, color: "#3fa35b" })
    await page.getByRole("textbox", { name: "Name" }).fill("Cleo")
    await page.getByRole("button", { name: "Play", exact: true }).click()
    await page.getByRole("alert").getByText("This room is full.").waitFor()
  })

  slow(it)("releases the controls when their release events may never come", async () => {
    const fixture = await serve()
    const { page } = await open(fixture.page)
    const seat = await join(page)
    await page.keyboard.down("ArrowLeft")
    await walks(fixture, seat, -1, 0)
    // macOS reports no other key releases while Cmd is held.
    await page.keyboard.down("Meta")
    await walks(fixture, seat, 0, 0)
    const push = (x: number, mapping: string): Promise<void> =>
      page.evaluate(([x, mapping]) => {
        const pad = { index: 0, axes: [x, 0], buttons: [], mapping }
        navigator.getGamepads = () => [pad as unknown as Gamepad]
      }, [x, mapping] as const)
    await push(-1, "standard")
    await walks(fixture, seat, -1, 0)
    await page.evaluate(() => dispatchEvent(new Event("blur")))
    await walks(fixture, seat, 0, 0)
    await push(0, "")
    await page.evaluate(() => dispatchEvent(new Event("focus")))
    await push(1, "")
    await walks(fixture, seat, 1, 0)
  })

  slow(it)("is played behind a proxy with TLS and a path prefix", async () => {
    const proxy = await Proxy.start("/pong/")
    atEnd(proxy.stop)
    const fixture = await serve({ origin: proxy.address })
    proxy.leadTo(fixture.page)
    const { errors, page } = await open(fixture.sharedPage!, { ignoreHTTPSErrors: true })
    await join(page)
    await page.getByRole("button", { name: "Invite" }).waitFor()
    assert.deepStrictEqual(errors, [])
  })

  slow(it)("offers the seat of a closed tab to the next one while it is reserved", async () => {
    const fixture = await serve({ rooms: ["main", "garden"] })
    const { page } = await open(fixture.page)
    await chooseRoom(page, "garden")
    const seat = await join(page)
    const next = await page.context().newPage()
    await next.goto(fixture.page)
    await until(next, ({ view }) => view !== null)
    const offer = next.getByRole("button", { name: /^Continue .*You are Cleo/ })
    await offer.getByText("Open in another tab").waitFor()
    await page.close()
    await offer.getByText("Open in another tab").waitFor({ state: "detached" })
    await offer.click()
    assert.strictEqual(await until(next, (shown) => shown.seat), seat)
    assert.strictEqual(await known(next, ({ room }) => room), "garden")
  })

  it("invites to the player's room, and gives Space to the game after a click on a button", async () => {
    const fixture = await serve({ rooms: ["main", "garden"] })
    const { page } = await open(fixture.page)
    await chooseRoom(page, "garden")
    await join(page)
    const mute = page.locator(".tools [aria-pressed]")
    await mute.click()
    await page.keyboard.press("Space")
    assert.strictEqual(await mute.getAttribute("aria-pressed"), "true")
    await mute.focus()
    await page.keyboard.press("Space")
    assert.strictEqual(await mute.getAttribute("aria-pressed"), "false")

    await page.getByRole("button", { name: "Invite" }).click()
    const guest = await open(await page.getByLabel("Invitation link").inputValue())
    await until(guest.page, ({ view }) => view !== null)
    await join(guest.page, "Ada")
    assert.strictEqual(await known(guest.page, ({ room }) => room), "garden")
  })

  it("shows a QR code of the link to the player's room", async () => {
    const fixture = await serve({ rooms: ["main", "garden"], share: true, origin: "https://game.example" })
    const { page } = await open(fixture.page)
    // The page's content security policy does not let a script fetch the image again.
    const images = await page.evaluateHandle(() => {
      const blobs = new Map<string, Blob>()
      const { createObjectURL } = URL
      URL.createObjectURL = (blob: Blob) => {
        const url = createObjectURL(blob)
        blobs.set(url, blob)
        return url
      }
      return blobs
    })
    await chooseRoom(page, "garden")
    await join(page)
    await page.getByRole("button", { name: "Invite" }).click()
    const link = await page.getByLabel("Invitation link").inputValue()
    assert.match(link, /^https:\/\/game\.example\/#.*hostless-room=garden/)
    const expected = await drawCode(link, { type: "svg", margin: 2 })
    const shown = () =>
      page.locator(".invitation img").evaluate((code: HTMLImageElement, blobs) => blobs.get(code.src)?.text(), images)
    await comes("the code of that link", async () => await shown() === expected)
  })

  it("is played by touch at the width of a phone", async () => {
    const fixture = await serve({ bots: 5 })
    const { errors, page } = await open(fixture.page, phone)
    const seat = await join(page)
    assert.isTrue(await page.evaluate(() => document.documentElement.scrollWidth <= 390), "wider than the phone")
    const before = player(fixture, seat)
    const touches = await page.context().newCDPSession(page)
    const touch = (type: "touchStart" | "touchMove" | "touchEnd", x = 0, y = 0) =>
      touches.send("Input.dispatchTouchEvent", { type, touchPoints: type === "touchEnd" ? [] : [{ x, y }] })
    await page.waitForFunction(() => {
      const { clientHeight, clientWidth } = document.querySelector(".board")!
      return clientHeight > clientWidth
    })
    const box = (await page.locator(".board").boundingBox())!
    await touch("touchStart", box.x + 100, box.y + 100)
    await page.locator(".stick").waitFor()
    for (let pull = 10; pull <= 60; pull += 10) await touch("touchMove", box.x + 100 - pull, box.y + 100)
    // The field is turned on an upright phone, so left on the screen is up in the game.
    assert.isAbove(box.height, 0.6 * phone.viewport!.height)
    await walks(fixture, seat, 0, -1)
    await comes("the player to move", () => player(fixture, seat).y < before.y)
    await touch("touchEnd")
    await walks(fixture, seat, 0, 0)
    assert.strictEqual(await page.locator(".stick").count(), 0)
    // The area below the field accepts touches too.
    const pad = (await page.locator(".pad-hint").boundingBox())!
    await touch("touchStart", 195, pad.y + pad.height / 2)
    await touch("touchMove", 195 + 50, pad.y + pad.height / 2 + 50)
    await walks(fixture, seat, 1, 1)
    await touch("touchEnd")
    assert.deepStrictEqual(errors, [])
  })

  slow(it)("lets the operator continue without members that are permanently lost", async () => {
    const fixture = await serve()
    const { page } = await open(fixture.page)
    await join(page)
    fixture.game.misses(["Ada", "Bo"])
    await until(page, ({ halt }) => halt === "Waiting for Ada and Bo")
    await page.getByRole("img", { name: "1 of 3 nodes online, 2 needed" }).waitFor()
    await page.getByRole("button", { name: "Not coming back?" }).click()
    await page.getByRole("button", { name: "Continue without them" }).click()
    await comes("the others to go on", () => fixture.game.missing.length === 0)
    await until(page, ({ halt }) => halt === null)
  })

  it("shows a host change without shifting the layout, and continues with the same score", async () => {
    const fixture = await serve({ bots: 0 })
    const { errors, page } = await open(fixture.page)
    const seat = await join(page)
    const room = fixture.game.rooms.get("main")!
    const state = room.state as GatherState
    room.state = {
      ...state,
      scoreboard: { ...state.scoreboard, [seat]: { score: 3, held: 3, rounds: 2, gamesWon: 2 } }
    }
    const own = page.getByRole("listitem").filter({ hasText: "2 rounds won" }).filter({ hasText: "3" })
    await own.waitFor()
    await page.locator(".host-line .round-trip").waitFor()
    await page.evaluate(async () => {
      // A shift is reported with the next frame, so let the browser draw the joined player and the score first.
      await new Promise(requestAnimationFrame)
      await new Promise(requestAnimationFrame)
      Reflect.set(window, "shifts", 0)
      new PerformanceObserver((list) => {
        for (const entry of list.getEntries()) {
          Reflect.set(window, "shifts", Reflect.get(window, "shifts") + Reflect.get(entry, "value"))
        }
      }).observe({ type: "layout-shift" })
    })
    assert.isNull(await known(page, ({ banner }) => banner))
    const clock = await known(page, ({ view }) => view!.clock)
    fixture.game.interrupt()
    await until(page, ({ banner }) => banner?.startsWith("Lost the host. Choosing a new one…"))
    await page.keyboard.down("ArrowRight")
    await page.waitForTimeout(150)
    fixture.game.succeed(nodes[1].peerId, { cause: "crash", nothingLost: true, failoverMs: 18 }, nodes[0])
    await until(page, ({ banner }) => banner === "Ada went offline. Bo is now the host. Nothing was lost.")
    await page.keyboard.up("ArrowRight")
    await until(page, ({ inputs }) => inputs?.waiting === 0)
    await until(page, ({ view }, before) => view!.clock > before!, clock)
    // The player moved, and may have scored another point.
    const shown = await known(page, ({ view }, seat) => (view!.game as GatherView).scoreboard[seat!]!, String(seat))
    assert.isTrue(shown.gamesWon > 2 || shown.score >= 3)
    await page.locator(".host-line").getByText("Bo is the host").waitFor()
    assert.deepStrictEqual(await known(page, ({ counters }) => counters.regressions), 0)
    fixture.game.succeed(nodes[2].peerId, { cause: "handover", nothingLost: true, failoverMs: 0 }, nodes[1])
    await until(page, ({ banner }) => banner === "This machine took over as host without interruption.")
    fixture.game.lose("main" as RoomId, { ticks: 150, scores: [{ name: "Cleo", before: 3, after: 1 }] })
    await until(page, ({ banner }) => banner?.includes("continues from another node's state"))
    await page.getByText("3 → 1").waitFor()
    await page.getByText(/The last [23] seconds/).waitFor()
    assert.isBelow(await page.evaluate(() => Reflect.get(window, "shifts")), 0.02)
    assert.deepStrictEqual(errors, [])
  })

  slow(it)("shows the room that was chosen last, even if views of the previous one are still in flight", async () => {
    const fixture = await serve({ bots: 1, rooms: ["main", "old", "young"] })
    // This room's views have far higher numbers than the other room's.
    const old = fixture.game.rooms.get("old")!
    old.clock = old.seq = 1_000_000
    const { errors, page } = await open(fixture.page)
    await page.addInitScript(() => {
      const plain = Object.getOwnPropertyDescriptor(WebSocket.prototype, "onmessage")!
      Object.defineProperty(WebSocket.prototype, "onmessage", {
        ...plain,
        set(this: WebSocket, listen: ((event: unknown) => void) | null) {
          plain.set!.call(this, listen === null ? null : (event: unknown) => setTimeout(() => listen(event), 120))
        }
      })
    })
    await page.reload()
    await until(page, ({ view }) => view?.room === "main")
    await chooseRoom(page, "old")
    await page.waitForTimeout(40)
    await chooseRoom(page, "young")
    await until(page, ({ view }) => view?.room === "young")
    const clock = await known(page, ({ view }) => view!.clock)
    await until(page, ({ view }, clock) => view!.clock > clock + 10, clock)
    assert.deepStrictEqual(errors, [])
  })

  slow(it)("asks for a snapshot after a delta whose base it lacks, and then continues with deltas", async () => {
    const fixture = await serve({ bots: 2 })
    const { page } = await open("about:blank")
    let isDropping = false
    await page.routeWebSocket(/./, (socket) => {
      socket.connectToServer().onMessage((body) => {
        if (isDropping && typeof body !== "string" && isPackedView(body)) isDropping = false
        else socket.send(body)
      })
    })
    await page.goto(fixture.page)
    await join(page)
    await page.locator("canvas").waitFor()
    const before = await known(page, ({ counters }) => counters)
    isDropping = true
    await until(page, ({ counters }, before) => counters.views > before + 10, before.views)
    assert.strictEqual((await known(page, ({ counters }) => counters)).resyncs, before.resyncs + 1)
  })

  it("does not say that its own node has stopped responding when that node has lost its majority", async () => {
    const fixture = await serve({ bots: 0 })
    const { page } = await open(fixture.page)
    await join(page)
    const [other, , own] = nodes
    fixture.game.succeed(own.peerId, { cause: "handover", nothingLost: true, failoverMs: 0 }, other)
    await page.locator(".host-line").getByText("This machine is the host").waitFor()
    fixture.game.succeed(other.peerId, { cause: "silence", nothingLost: true, failoverMs: 900 }, own)
    await page.getByText("Ada is now the host.").first().waitFor()
    assert.match((await known(page, ({ banner }) => banner))!, /^Your node lost contact with the others\./)
  })

  it("keeps its seat across a reload, and gives it to one window at a time", async () => {
    const fixture = await serve()
    const { page } = await open(fixture.page)
    const seat = await join(page)
    await page.reload()
    await until(page, ({ seat: kept }) => kept !== null)
    assert.strictEqual(await known(page, ({ seat: kept }) => kept), seat)
    const token = await tokenOf(page)
    const second = await page.context().newPage()
    // These are the keys of release 0.3.0. They must be there before the page stores its own.
    await second.addInitScript((kept) => {
      sessionStorage.setItem("hostless:token", kept)
      sessionStorage.setItem("hostless:room", "main")
    }, token)
    await second.goto(fixture.page)
    await until(second, ({ seat: kept }) => kept !== null)
    await page.getByRole("heading", { name: "Playing in another window" }).waitFor()
    await page.getByRole("button", { name: "Play here" }).click()
    await until(page, ({ seat: kept }) => kept !== null)
    assert.strictEqual(await known(page, ({ seat: kept }) => kept), seat)
    await second.getByRole("heading", { name: "Playing in another window" }).waitFor()
  })

  slow(it)(
    "moves with its seat, last frame, scores and tally to another node's page if it cannot connect there",
    async () => {
      const fixture = await serve()
      const other = await fixture.another("127.0.0.2")
      const { page } = await open(fixture.page)
      await refuseOrigin(page, other)
      const seat = await join(page)
      await until(page, ({ view }) => view !== null)
      await page.locator("canvas").waitFor()
      await isDrawn(page)
      const room = fixture.game.rooms.get("main")!
      const state = room.state as GatherState
      room.state = {
        ...state,
        scoreboard: { ...state.scoreboard, [seat]: { score: 7, held: 0, rounds: 1, gamesWon: 0 } }
      }
      await page.getByText("1 win", { exact: true }).waitFor()
      // The new page cannot draw or count anything itself until its scene has loaded.
      const scene = new Promise<Route>((held) => void page.route("http://127.0.0.2:*/assets/phaser*", held))
      await fixture.kill()
      await page.waitForURL(/127\.0\.0\.2/)
      await comes(
        "the last frame",
        () => page.locator(".last-frame").evaluate((image: HTMLImageElement) => image.naturalWidth > 0)
      )
      await page.locator(".line-own", { hasText: "1 round won" }).waitFor()
      await page.getByText("1 win", { exact: true }).waitFor()
      const told = until(page, ({ banner }) => banner?.includes("You are now connected to"))
      await Promise.all([told, (await scene).continue()])
      await page.locator(".last-frame").waitFor({ state: "detached" })
      await page.getByText("1 win", { exact: true }).waitFor()
      await until(page, (now) => now.seat !== null)
      assert.strictEqual(await known(page, ({ seat: kept }) => kept), seat)
      assert.isFalse(page.url().includes("#"), "the token stays in the address bar")
      await page.keyboard.down("ArrowDown")
      await page.locator("canvas").waitFor()
      await walks(fixture, seat, 0, 1)
      await page.keyboard.up("ArrowDown")
    }
  )

  slow(it)("keeps its key and seat token out of URLs and referrers, even when it moves", async () => {
    const fixture = await serve({ bots: 1, share: true })
    const other = await fixture.another("127.0.0.2")
    const { page } = await open("about:blank")
    await refuseOrigin(page, other)
    const asked: Array<string> = []
    page.on("request", (request) => asked.push(request.url().replace(/#.*/, ""), request.headers()["referer"] ?? ""))
    await page.goto(fixture.sharedPage!)
    await join(page)
    const token = await tokenOf(page)
    const here = await page.evaluate(() => `${location.href} ${JSON.stringify(history.state)} ${document.referrer}`)
    assert.strictEqual(here, `${new URL(fixture.page).origin}/ null `)
    await page.reload()
    await until(page, ({ seat }) => seat !== null)
    await fixture.kill()
    await page.waitForURL(/127\.0\.0\.2/)
    await until(page, ({ seat }) => seat !== null)
    const devtools = await page.context().newCDPSession(page)
    const { entries } = await devtools.send("Page.getNavigationHistory")
    const secrets = [keyOf(fixture.sharedPage!), keyOf(other.sharedPage!), token]
    // The browser remembers the URL that was typed. No URL that the page produced may contain a secret.
    const told = [...asked, ...entries.map(({ url }) => url), entries.at(-1)!.userTypedURL].join("\n")
    for (const secret of secrets) assert.notInclude(told, secret)
    assert.include(told, "127.0.0.2")
  })

  slow(it)("retries a failed download when it reconnects to its node", async () => {
    const fixture = await serve({ bots: 1 })
    const { errors, page } = await open("about:blank")
    let cut = (): Promise<void> => Promise.reject(new Error("not linked yet"))
    await page.routeWebSocket(/./, (socket) => {
      socket.connectToServer()
      cut = () => socket.close()
    })
    await page.route("**/assets/phaser*", (route) => route.abort(), { times: 1 })
    await page.goto(fixture.page)
    await page.getByRole("alert").getByText("lost while the game was loading").waitFor()
    await cut()
    await page.locator("canvas").waitFor()
    await join(page)
    assert.strictEqual(errors.filter((error) => !error.includes("net::ERR_")).join("\n"), "")
  })

  slow(it)("is reached, joined, muted and left with the keyboard alone", async () => {
    const fixture = await serve()
    const { errors, page } = await open(fixture.page, { colorScheme: "dark", reducedMotion: "reduce" })
    await until(page, ({ view }) => view !== null)
    await page.evaluate(() => {
      const Context = AudioContext
      globalThis.AudioContext = class extends Context {
        constructor() {
          super()
          Object.assign(globalThis, { heard: this })
        }
      }
    })
    await page.getByLabel("Name", { exact: true }).focus()
    await page.keyboard.type("Key")
    await page.keyboard.press("Enter")
    await until(page, ({ seat }) => seat !== null)
    const focused = () =>
      page.evaluate(() => document.activeElement?.getAttribute("aria-label") ?? document.activeElement?.textContent)
    const reach = async (what: string): Promise<void> => {
      for (let i = 0; i < 20; i++) {
        await page.keyboard.press("Tab")
        if ((await focused())?.includes(what)) return
      }
      throw new Error(`not reached: ${what}`)
    }
    // Phones suspend audio during a call.
    await page.evaluate(() => (globalThis as unknown as { heard: AudioContext }).heard.suspend())
    await comes(
      "its sounds",
      () => page.evaluate(() => (globalThis as unknown as { heard: AudioContext }).heard.state === "running")
    )
    await reach("Mute sounds")
    const outline = await page.evaluate(() => getComputedStyle(document.activeElement!).outlineStyle)
    assert.strictEqual(outline, "solid")
    await page.keyboard.press("Space")
    assert.strictEqual(await page.getByLabel("Mute sounds").getAttribute("aria-pressed"), "true")
    assert.strictEqual(await page.evaluate(() => localStorage.getItem("hostless:muted")), "yes")
    await reach("Leave")
    await page.keyboard.press("Enter")
    await page.getByRole("button", { name: "Play", exact: true }).waitFor()
    await comes("its seat to be free", () => fixture.game.rooms.get("main")!.seats.size === 0)
    assert.deepStrictEqual(errors, [])
  })

  slow(it)("opens rooms, and watches without a seat", async () => {
    const fixture = await serve({ bots: 2, rooms: ["main", "garden"] })
    const { page } = await open(fixture.page)
    await chooseRoom(page, "garden")
    await until(page, ({ view }) => view?.room === "garden")
    await chooseRoom(page, "main")
    await until(page, ({ view }) => view?.room === "main")
    await page.getByRole("button", { name: "Just watch" }).click()
    await until(page, ({ stance }) => stance === "watching")
    assert.strictEqual(fixture.game.rooms.get("main")!.seats.size, 2)
    await page.getByRole("button", { name: "Join the game" }).click()
    await chooseRoom(page, "New room")
    await page.getByPlaceholder("Room name").fill("Deep Море!")
    await join(page)
    await until(page, ({ room }) => room === "deep-море!")
    assert.isTrue(fixture.game.rooms.has("deep-море!"))
  })

  it("plays a user's own game with the user's own scene", async () => {
    const scene = fileURLToPath(new URL("fixture/scene/walk.js", import.meta.url))
    const fixture = await serve({ game: Walk, scene })
    const { errors, page } = await open(fixture.page)
    const seat = await join(page)
    await page.getByText(`Cleo (me): 0`).waitFor()
    await page.keyboard.press("ArrowLeft")
    await page.getByText(`Cleo (me): 11`).waitFor()
    await page.keyboard.press("ArrowLeft")
    await comes("its input", () => fixture.game.rooms.get("main")!.seats.get(seat)!.lastInput >= 1)
    assert.deepStrictEqual(errors, [])
  })

  slow(it)("lets a lone player invite others, add a bot and see who wins, without any flags", async () => {
    const fixture = await serve()
    const { errors, page } = await open(fixture.page)
    const seat = await join(page)
    await page.getByText("You're the only player.").waitFor()
    await page.getByRole("button", { name: "Invite" }).click()
    const address = await page.getByLabel("Invitation link").inputValue()
    await page.getByRole("button", { name: "Close" }).click()
    await page.getByRole("button", { name: "Add a bot" }).click()
    await page.getByRole("button", { name: "Easy" }).click()
    const { seats } = fixture.game.rooms.get("main")!
    await comes("a bot", () => seats.size === 2)
    await page.getByRole("listitem").filter({ hasText: "bot" }).waitFor()
    const other = await open(address, phone)
    await Promise.all([
      join(other.page, "Ada"),
      until(page, ({ banner }) => banner?.startsWith("Ada joined, so the bot"))
    ])
    await comes(
      "the bot to make room",
      () => seats.size === 2 && [...seats.values()].every(({ profile }) => !profile.bot)
    )
    assert.isTrue(seats.has(seat))
    await page.getByRole("button", { name: "Add a bot" }).click()
    await page.getByRole("button", { name: "Hard" }).click()
    await comes("another bot", () => seats.size === 3)
    // A bot that soon wins three rounds.
    const main = fixture.game.rooms.get("main")!
    fixture.game.seat(main, "swift", { name: "Dora", color: "#8257d4" }, { bot: true })
    const phase = (): GatherView["phase"] => (main.state as GatherView).phase
    for (let round = 1; round <= 3; round++) {
      fixture.game.skipUntil(() => phase().name === "playing", 60 * 20)
      fixture.game.skipUntil(() => phase().name === "celebrating", 60 * 180)
      const won = (view: GatherView) => Object.values(view.scoreboard).some(({ rounds }) => rounds === round)
      for (const one of [page, other.page]) {
        await comes("the winner to be shown", async () => won(await known(one, ({ view }) => view!.game as GatherView)))
      }
    }
    assert.deepInclude(phase(), { of: "game" })
    await page.getByText("This session").waitFor()
    await page.getByText("3 wins", { exact: true }).waitFor()
    assert.deepStrictEqual([...errors, ...other.errors], [])
  })

  slow(it)("plays a game without a scene", async () => {
    const fixture = await serve({ game: Taps })
    const { errors, page } = await open(fixture.page)
    await join(page)
    await page.getByRole("button", { name: "tap" }).click()
    await page.locator(".plain-entry").getByText("1").waitFor()
    const walk = await serve({ game: Walk })
    const other = await open(walk.page)
    const seat = await join(other.page)
    await other.page.keyboard.press("ArrowRight")
    await comes("its input", () => walk.game.rooms.get("main")!.seats.get(seat)!.lastInput >= 1)
    assert.deepStrictEqual([...errors, ...other.errors], [])
  })

  slow(it)(
    "says what to do when the address lacks its key, and shows a QR code only for an address that phones can reach",
    async () => {
      const fixture = await serve({ share: true })
      const bare = await open(fixture.page.replace(/#.*/, ""))
      await bare.page.getByRole("heading", { name: "This link is not valid" }).waitFor()
      const { page } = await open(fixture.page)
      await join(page)
      await page.getByRole("button", { name: "Invite" }).click()
      await page.getByText("Phones and other computers cannot join").waitFor()
      const code = page.getByAltText("QR code of the invitation link")
      assert.strictEqual(await code.count(), 0)
      assert.match(await page.locator(".share-own code").innerText(), /^hostless play gather --cluster \S+$/)
      await page.route("**/api/page", (route) => route.fulfill({ json: { pages: ["http://192.0.2.7:8080/"] } }))
      await page.reload()
      await page.getByRole("button", { name: "Invite" }).click()
      await comes("the QR code", () => code.evaluate((image: HTMLImageElement) => image.naturalWidth > 0))
    }
  )
})
