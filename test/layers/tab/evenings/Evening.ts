/** An evening among friends: tabs open, close, reload, freeze, get duplicated, lose their storage and return. */
import { notebook } from "../../hosting/actions/notebook.ts"
import { App } from "./App.ts"
import { Browser, WebStorage } from "./Browser.ts"
import { Oracle } from "./Oracle.ts"
import { type Internet, internetIn, Tab } from "./Tab.ts"
import { World } from "./World.ts"

export interface Plan {
  readonly seed: number
  readonly seconds: number
  readonly ordering: "tick" | "committed"
  /** `patient` players wait for the others, `hasty` ones may continue alone, and `unlucky` ones also lose their storage. */
  readonly mood: "patient" | "hasty" | "unlucky"
  /** Whether the founder's phone sleeps while the friends open the link. */
  readonly isFounderAway: boolean
}

/** One seed in four plays a committed game. */
export const planOf = (seed: number, seconds = 150): Plan => ({
  seed,
  seconds,
  ordering: seed % 4 === 3 ? "committed" : "tick",
  mood: (["patient", "hasty", "unlucky"] as const)[seed % 3]!,
  isFounderAway: seed % 5 === 0
})

const names = ["Ada", "Bo", "Cy", "Di"]
const slotsMax = 5
/** Everything must work again this long after everybody has returned. */
const settleMs = 90_000

export class Evening {
  readonly oracle: Oracle
  private all: Array<App> = []
  private link: string | undefined
  private opened = 0
  private readonly game: ReturnType<typeof notebook>

  constructor(readonly world: World, private readonly internet: Internet, ordering: Plan["ordering"]) {
    this.oracle = new Oracle(world)
    this.game = notebook(ordering, { players: { max: 32 } })
  }

  get apps() {
    return this.all = this.all.filter(({ tab }) => tab.isOpen)
  }

  /** The first tab starts the game, and the others open its link. */
  open(browser: Browser, session?: WebStorage) {
    const tab = new Tab(this.world, this.internet, browser, `${browser.name}${++this.opened}`, this.link, session)
    const app = new App(tab, this.game, this.world, this.oracle)
    this.link ??= tab.url
    this.world.log(`* ${tab.name} opens`)
    this.all.push(app)
    return app
  }

  close({ tab }: App, how: "close" | "crash" = "close") {
    this.world.log(`* ${tab.name}: ${how}`)
    tab.close(how)
  }

  /** A phone announces that it is leaving a moment before it sleeps. */
  async freeze({ tab }: App, forMs: number, how: "phone" | "laptop" | "debugger") {
    this.world.log(`* ${tab.name} freezes for ${Math.round(forMs)} ms (${how})`)
    if (how === "phone") {
      tab.show("suspending")
      await this.world.sleep(500)
    }
    tab.freeze(how !== "debugger")
    this.world.after(forMs, () => {
      this.world.log(`* ${tab.name} wakes`)
      tab.thaw()
    })
  }

  continueAlone({ absence, status, tab }: App) {
    if (status?.waiting != null) {
      this.world.log(`* ${tab.name} starts without the others`)
      return status.waiting.startWithout()
    }
    if (absence === null && status?.stage !== "no-majority") return
    this.world.log(`* ${tab.name} continues alone`)
    this.oracle.excuse = "a choice"
    if (absence !== null) absence.continueWithout()
    else status!.recover!().catch((error) => this.world.log(`${tab.name}: ${error}`))
  }

  /** The players of all other matches of the link choose to join one of them. */
  async reunite() {
    const { world } = this
    const matchOf = ({ tab }: App) => /match=(\w+)/.exec(tab.url)?.[1] ?? ""
    const isUnited = () => new Set(this.apps.map(matchOf)).size === 1
    for (const endMs = world.nowMs + settleMs; !isUnited() && world.nowMs < endMs; await world.sleep(1_000)) {
      for (const app of this.apps) {
        const { absence, status, tab } = app
        const other = status?.otherMatch
        if (other == null || (other.id < matchOf(app) && absence === null && status!.stage === "playing")) continue
        world.log(`* ${tab.name} joins match ${other.id}`)
        this.oracle.excuse ??= "a choice"
        other.join()
      }
    }
  }

  /** Everybody returns. Then every tab must play, every action must be answered, and all must see the same. */
  async end(browsers: ReadonlyArray<Browser>, mayContinue: boolean) {
    const { oracle, world } = this
    const chance = world.chance.stream("end")
    await world.until(() => this.apps.every(({ tab }) => !tab.isFrozen), settleMs)
    for (const browser of chance.shuffled(browsers)) {
      browser.isFull = false
      const count = Math.max(1, browser.slots.length) - this.apps.filter(({ tab }) => tab.browser === browser).length
      for (let more = 0; more < count; more++) this.open(browser)
      await world.sleep(chance.between(0, 8_000))
    }
    const isPlaying = () => this.apps.every((app) => app.isPlaying)
    await this.reunite()
    if (!await world.until(isPlaying, 30_000) && mayContinue) {
      const asked = this.apps.find(({ absence, status }) => absence !== null || status?.stage === "no-majority")
        ?? this.apps.find(({ status }) => status?.waiting != null)
      if (asked !== undefined) this.continueAlone(asked)
      await world.sleep(10_000)
      await this.reunite()
    }
    const who = (is: (app: App) => boolean) => this.apps.filter(is).map(({ tab }) => tab.name).join(", ")
    if (!await world.until(isPlaying, settleMs)) {
      return oracle.fail("playable", `everybody is back, but ${who((app) => !app.isPlaying)} cannot play`)
    }
    await world.sleep(5_000)
    for (const app of this.apps) {
      app.isWriting = false
      app.write()
    }
    if (!await world.until(() => who(({ pending }) => pending.size > 0) === "", 30_000)) {
      return oracle.fail("answered", `${who(({ pending }) => pending.size > 0)} still wait for the result of an action`)
    }
    await world.sleep(5_000)
    const views = new Set(this.apps.map(({ room }) => JSON.stringify(Object.entries(room!.view).sort())))
    if (views.size > 1) oracle.fail("agreed", `the tabs end with ${views.size} different views`)
  }
}

/** Runs a story, and returns its oracle. */
export const stage = (
  { ordering, seed }: Pick<Plan, "ordering" | "seed">,
  story: (evening: Evening, browsers: ReadonlyArray<Browser>) => Promise<void>,
  trace?: (line: string) => void
) => {
  const world = new World(seed, trace)
  return world.run(async () => {
    const evening = new Evening(world, await internetIn(world), ordering)
    await story(evening, names.map((name) => new Browser(name)))
    return { finding: evening.oracle.finding, ...evening.oracle.counts, seconds: world.nowMs / 1000 }
  })
}

const usual = { open: 6, close: 4, crash: 1, reload: 2, remount: 1, freeze: 3, duplicate: 0.5, closeDatabases: 1 }
const moods = { patient: usual, hasty: { ...usual, alone: 5 }, unlucky: { ...usual, alone: 5, fill: 1, clear: 0.7 } }

/** Plays a random evening. */
export const play = (plan: Plan, trace?: (line: string) => void) =>
  stage(plan, async (evening, everybody) => {
    const { oracle, world } = evening
    const chance = world.chance.stream("story")
    const browsers = everybody.slice(0, 2 + chance.below(3))
    const founder = evening.open(browsers[0]!)
    await world.until(() => founder.isPlaying, 10_000)
    if (plan.isFounderAway) await evening.freeze(founder, chance.between(10_000, 40_000), "phone")
    const friends = browsers.slice(1).map((browser) => evening.open(browser))
    await world.sleep(plan.isFounderAway ? 9_000 : 3_000)
    if (plan.isFounderAway) friends.forEach((one) => chance.happens(0.7) && evening.continueAlone(one))
    const unlucky = (browser: Browser, what: string) => {
      world.log(`* ${browser.name}'s storage ${what}`)
      oracle.excuse = "storage"
    }
    while (world.nowMs < plan.seconds * 1000 && oracle.finding === null) {
      await world.sleep(chance.happens(0.25) ? chance.between(0, 600) : chance.between(600, 9_000))
      const awake = evening.apps.filter(({ tab }) => !tab.isFrozen)
      const [app, browser] = [chance.pick(awake) as App | undefined, chance.pick(browsers)]
      const tabs = evening.apps.filter(({ tab }) => tab.browser === browser).length
      const event = chance.weighted<keyof typeof moods.unlucky>(moods[plan.mood])
      if (event === "open") {
        if (tabs < Math.max(1, browser.slots.length)) evening.open(browser)
      } else if (event === "closeDatabases") browser.closeDatabases()
      else if (event === "alone") awake.forEach((one) => chance.happens(0.7) && evening.continueAlone(one))
      else if (event === "fill") {
        browser.isFull = !browser.isFull
        unlucky(browser, browser.isFull ? "is full" : "has room")
      } else if (event === "clear") {
        // The founder's storage stays, so that the match is somewhere.
        if (browser === browsers[0] || tabs > 0) continue
        unlucky(browser, "is cleared")
        browser.clear()
      } else if (app === undefined) continue
      else if (event === "close" || event === "crash") evening.close(app, event)
      else if (event === "reload") {
        evening.close(app)
        await world.sleep(chance.between(50, 800))
        evening.open(app.tab.browser, app.tab.session)
      } else if (event === "remount") {
        world.log(`* ${app.tab.name} remounts`)
        app.remount()
      } else if (event === "freeze") {
        const forMs = chance.happens(0.4) ? chance.between(200, 4_000) : chance.between(4_000, 40_000)
        await evening.freeze(app, forMs, chance.pick(["phone", "laptop", "debugger"] as const))
      } else if (browsers.flatMap(({ slots }) => slots).length < slotsMax) {
        evening.open(app.tab.browser, new WebStorage(new Map(app.tab.session.items)))
      }
    }
    if (oracle.finding === null) await evening.end(browsers, oracle.excuse === "storage")
  }, trace)
