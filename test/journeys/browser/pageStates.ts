/** Every state of the built-in page, and the screens that it must fit. */
import type { BrowserContextOptions, Page } from "playwright-core"
import { assert } from "vitest"
import * as Match from "../../../src/core/room/Match.ts"
import { Pong, Raftian } from "../../../src/entries/games.ts"
import { gatherRules } from "../../../src/showcase/games/gather/Field.ts"
import { Gather } from "../../../src/showcase/games/gather/Gather.ts"
import type { GatherState } from "../../../src/showcase/games/gather/Schemas.ts"
import type { PongState } from "../../../src/showcase/games/pong/Schemas.ts"
import { english } from "../../../src/showcase/page/words/English.ts"
import { type Browsing, isDrawn, join, tokenOf, until } from "./browsing.ts"
import { type Fixture, type FixtureOptions, nodes, refuseOrigin, start } from "./fixture/server.ts"

const colors = ["#e8503a", "#3fa35b", "#3f9bdc", "#8257d4", "#ea5f8b", "#70809a"]

const touched = { hasTouch: true, isMobile: true } as const
const screens: { readonly [name: string]: BrowserContextOptions } = {
  desk: { viewport: { width: 1280, height: 800 } },
  wall: { viewport: { width: 1920, height: 1080 } },
  phone: { viewport: { width: 390, height: 844 }, ...touched },
  "phone-lying": { viewport: { width: 844, height: 390 }, ...touched }
}

/** Fills the room with players who have the longest allowed names. */
const crowd = ({ game }: Fixture): void => {
  const main = game.rooms.get("main")!
  for (let i = main.seats.size; i < gatherRules.seatsMax - 1; i++) {
    const name = ["Maximiliane-Theodora", "Bo", "Wilhelmina Fitzgerald", "Ünsal Çağlar"][i % 4]!
    game.seat(main, `crowd ${i}`, { name, color: colors[i % colors.length]! }, { bot: true })
  }
}

const winning = ({ game }: Fixture, of: "round" | "game"): void => {
  const main = game.rooms.get("main")!
  const state = main.state as GatherState
  const [seat] = main.seats.keys()
  const phase = { name: "celebrating", winner: seat!, of } as GatherState["phase"]
  const { score: _score, ...line } = state.scoreboard[seat!]!
  const won = { ...line, score: gatherRules.pointsToWin, rounds: of === "game" ? gatherRules.roundsToWin : 1 }
  main.state = {
    ...state,
    phase,
    // Long enough for any screenshot.
    ticks: 100 * gatherRules.celebrationTicks,
    scoreboard: { ...state.scoreboard, [seat!]: won }
  }
}

interface State extends FixtureOptions {
  readonly plays?: boolean
  readonly context?: BrowserContextOptions
  /** Brings the page into this state. */
  readonly reach?: (fixture: Fixture, page: Page) => unknown
  /** Further states that the same page goes through afterwards, in order. */
  readonly later?: { readonly [name: string]: (page: Page) => Promise<unknown> }
}

const seen = (text: string | RegExp) => (page: Page): Promise<void> => page.getByText(text).first().waitFor()

/** Advances the page's clock by `laterMs` and then stops it, so that brief states last long enough for a screenshot. */
const stopClock = (page: Page, laterMs = 0): Promise<unknown> =>
  page.evaluate(`{ const nowMs = performance.now() + ${laterMs}; performance.now = () => nowMs }`)

/** Makes the node give this reason over HTTP for the failing WebSocket. */
const doorSays = (admission: string, title: string) => async (page: Page): Promise<void> => {
  await page.route("**/api/admission", (route) => route.fulfill({ json: { admission } }))
  await seen(title)(page)
}

const states: { readonly [name: string]: State } = {
  lobby: { bots: 3, rooms: ["main", "garden"] },
  alone: { plays: true, reach: (_, page) => seen("You're the only player.")(page) },
  crowd: { plays: true, reach: crowd },
  round: { plays: true, bots: 4, reach: (fixture) => winning(fixture, "round") },
  game: {
    plays: true,
    bots: 4,
    reach: async (fixture, page) => {
      winning(fixture, "game")
      await page.getByText("This session").evaluate((title) => title.closest("details")!.open = true)
      const [picture] = await Promise.all([
        page.waitForEvent("download"),
        page.getByRole("button", { name: "Save as image" }).click()
      ])
      assert.isNull(await picture.failure())
    }
  },
  invitation: {
    plays: true,
    share: true,
    reach: async (_, page) => {
      await page.getByRole("button", { name: "Invite" }).click()
      await page.getByLabel("Invitation link").waitFor()
    }
  },
  interregnum: {
    plays: true,
    bots: 4,
    reach: async ({ game }, page) => {
      game.interrupt()
      await seen(/Choosing a new one/)(page)
    }
  },
  succession: {
    plays: true,
    bots: 4,
    reach: async ({ game }, page) => {
      game.interrupt()
      game.succeed(nodes[1].peerId, { cause: "crash", nothingLost: true, failoverMs: 18 }, nodes[0])
      await seen(/Nothing was lost/)(page)
    }
  },
  majority: {
    plays: true,
    bots: 2,
    reach: async ({ game }, page) => {
      game.misses(["Ada", "Bo"])
      await seen("Waiting for Ada and Bo")(page)
    }
  },
  superseded: {
    plays: true,
    reach: async ({ game }, page) => {
      game.supersede()
      await seen(english.halt.supersededBecause)(page)
    }
  },
  ended: {
    plays: true,
    bots: 2,
    reach: async ({ kill }, page) => {
      await kill()
      await until(page, ({ halt }) => halt !== null)
    }
  },
  lost: {
    plays: true,
    reach: async ({ kill }, page) => {
      // A killed process sends no close reason.
      await page.evaluate(() => void Object.defineProperty(CloseEvent.prototype, "reason", { value: "" }))
      await stopClock(page)
      await kill()
      await until(page, ({ link }) => link === "lost")
    },
    later: {
      gone: (page) => stopClock(page, 7_000).then(() => seen(english.halt.goneHere)(page)),
      renewed: doorSays("key", english.halt.renewedBecause),
      full: doorSays("full", english.halt.full),
      walled: doorSays("open", english.halt.walled)
    }
  },
  moving: {
    plays: true,
    reach: async ({ another, kill }, page) => {
      const other = await another("127.0.0.2")
      await until(page, ({ elsewhere }) => elsewhere.length > 0)
      await refuseOrigin(page, other)
      // A 204 response keeps the browser on the current page.
      await page.route(new URL("/", other.page).href, (route) => route.fulfill({ status: 204 }))
      await kill()
      await until(page, ({ link }) => link === "moving")
    }
  },
  connecting: {
    reach: async (_, page) => {
      await page.addInitScript("WebSocket = class extends EventTarget { close() {} }; performance.now = () => 0")
      await page.reload()
      await until(page, ({ link }) => link === "connecting")
    }
  },
  waiting: {
    game: Pong,
    plays: true,
    reach: async ({ game }, page) => {
      game.match = Match.opened
      await seen(english.match.waitingForPlayer)(page)
    }
  },
  broker: {
    plays: true,
    bots: 2,
    reach: async ({ game }, page) => {
      game.isCutOff = true
      game.tellCluster()
      await seen("The message broker is unreachable")(page)
    }
  },
  elsewhere: {
    plays: true,
    bots: 2,
    reach: async (fixture, page) => {
      const token = await tokenOf(page)
      const other = await page.context().newPage()
      await other.addInitScript((kept) => {
        sessionStorage.setItem("hostless:token", kept)
        sessionStorage.setItem("hostless:room", "main")
      }, token)
      await other.goto(fixture.page)
      await seen("Playing in another window")(page)
    }
  },
  key: {
    reach: async (_, page) => {
      await page.evaluate(() => sessionStorage.clear())
      await page.reload()
    }
  },
  moved: {
    plays: true,
    bots: 3,
    reach: async ({ another, kill }, page) => {
      await refuseOrigin(page, await another("127.0.0.2"))
      await until(page, ({ elsewhere }) => elsewhere.length > 0)
      await page.locator(".canvas canvas").waitFor()
      await isDrawn(page)
      // The scene never loads, so the picture shows what was carried over.
      await page.route("http://127.0.0.2:*/assets/phaser*", () => {})
      await kill()
      await page.locator(".last-frame").waitFor()
    }
  },
  match: { game: Pong, plays: true, bots: 1 },
  rematch: {
    game: Pong,
    plays: true,
    bots: 1,
    reach: async ({ game }, page) => {
      const main = game.rooms.get("main")!
      const [other, own] = main.seats.keys()
      main.state = {
        ...main.state as PongState,
        phase: "over",
        serveIn: 0,
        winner: own,
        scores: { [other!]: 3, [own!]: 5 }
      }
      game.match = { ...Match.opened, stage: "over" }
      await seen(english.match.another)(page)
    }
  },
  raftian: { game: Raftian, plays: true, bots: 4 },
  debug: {
    bots: 2,
    plays: true,
    reach: (_, page) => page.keyboard.press("Shift+KeyD").then(() => seen("Recent events")(page))
  },
  "invitation-lan": {
    plays: true,
    reach: async (_, page) => {
      await page.route(
        "**/api/page",
        (route) => route.fulfill({ json: { pages: ["http://192.0.2.7:8080/#key=0123"] } })
      )
      await page.getByRole("button", { name: "Invite" }).click()
      await page.getByAltText(english.invite.code).waitFor()
    }
  },
  charge: {
    plays: true,
    bots: 5,
    reach: async (_, page) => {
      await page.getByRole("button", { name: "Manage room" }).click()
      await page.getByRole("dialog", { name: "You are the moderator" }).waitFor()
    }
  },
  // The languages with the longest words.
  "lobby-de": { bots: 3, rooms: ["main", "garden"], context: { locale: "de" } },
  "majority-de": {
    bots: 2,
    context: { locale: "de" },
    reach: async ({ game }, page) => {
      game.misses(["Ada", "Bo"])
      await seen("Warten auf Ada und Bo")(page)
    }
  },
  "playing-de": { plays: true, bots: 4, context: { locale: "de" } },
  "playing-es": { plays: true, bots: 4, context: { locale: "es" } }
}

/** Brings a page into a state and into those that follow it, and calls `inspect` in each. */
export const visitState = async (
  { atEnd, open }: Browsing,
  state: string,
  screen: string,
  inspect: (page: Page, name: string) => Promise<void>
): Promise<void> => {
  const { context, later = {}, plays = false, reach, ...options } = states[state]!
  const fixture = await start({ game: Gather, ...options })
  atEnd(fixture.stop)
  const { page } = await open(fixture.page, { ...screens[screen], ...context, bypassCSP: true })
  await until(page, ({ view }) => view !== null)
  if (plays) await join(page, "Cleopatra Selene")
  await reach?.(fixture, page)
  await inspect(page, `${state}-${screen}`)
  for (const [next, advance] of Object.entries(later)) {
    await advance(page)
    await inspect(page, `${next}-${screen}`)
  }
}

export const statesOnScreens: ReadonlyArray<readonly [state: string, screen: string]> = Object.keys(states)
  .flatMap((state) => Object.keys(screens).map((screen) => [state, screen] as const))

/** Calls `inspect` in the light and the dark theme, after the colours' transitions. */
export const inBothThemes = async (page: Page, inspect: (theme: string) => Promise<unknown>): Promise<void> => {
  for (const colorScheme of ["light", "dark"] as const) {
    await page.emulateMedia({ colorScheme })
    await page.waitForTimeout(500)
    await inspect(colorScheme)
  }
}
