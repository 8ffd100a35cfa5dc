/** Evenings with a fixed story, for the tests and the mutants. A variation changes the seed. */
import type { Play } from "../../../mutation/Mutant.ts"
import type { App } from "./App.ts"
import type { Browser } from "./Browser.ts"
import { type Evening, planOf, play as playRandom, stage } from "./Evening.ts"
import { idleCopy, idleFriends, returnInTurn, twoHosts } from "./leaving.ts"

type Story = (evening: Evening, browsers: ReadonlyArray<Browser>) => Promise<void>

export const gather = async (evening: Evening, browsers: ReadonlyArray<Browser>) => {
  const apps: Array<App> = []
  for (const browser of browsers) {
    const app = evening.open(browser)
    await evening.world.until(() => app.isPlaying, 10_000)
    apps.push(app)
  }
  await evening.world.sleep(3_000)
  return apps
}

/** Ada leaves first and Cy last, and the others play on each time. */
export const leaveInTurn = async (evening: Evening, browsers: ReadonlyArray<Browser>) => {
  for (const app of await gather(evening, browsers)) {
    app.isWriting = false
    await evening.world.sleep(1_500)
    evening.close(app)
    await evening.world.sleep(5_000)
  }
}

const returnFirst = (isHasty: boolean): Story => async (evening, everybody) => {
  const browsers = everybody.slice(0, 3)
  await leaveInTurn(evening, browsers)
  const ada = evening.open(browsers[0]!)
  await evening.world.sleep(8_000)
  if (isHasty) evening.continueAlone(ada)
  await evening.world.sleep(8_000)
  await evening.end(browsers, false)
}

/** Ada's phone sleeps as soon as she has a seat, or has also played. Her friends both press the button at once. */
const startWithout = (hasPlayed: boolean): Story => async (evening, everybody) => {
  const { oracle, world } = evening
  const browsers = everybody.slice(0, 3)
  const ada = Object.assign(evening.open(browsers[0]!), { isWriting: hasPlayed })
  await world.sleep(5_000)
  await evening.freeze(ada, 30_000, "phone")
  const friends = browsers.slice(1).map((browser) => Object.assign(evening.open(browser), { isWriting: false }))
  await world.until(() => friends.every(({ status }) => status?.waiting?.others.length === 1), 12_000)
  for (const friend of friends) evening.continueAlone(friend)
  await world.sleep(35_000)
  const [seats, isAsked] = [ada.room!.players.length, ada.status!.otherMatch !== null]
  if (friends.some(({ room }) => room?.players.length !== (hasPlayed ? 2 : 3))) {
    oracle.fail("party", "the friends are apart")
  }
  if (seats !== (hasPlayed ? 1 : 3) || isAsked !== hasPlayed) oracle.fail("party", `Ada sees ${seats} players`)
  await evening.end(browsers, false)
  if (oracle.counts.rollbacks !== Number(hasPlayed)) {
    oracle.fail("told", `${oracle.counts.rollbacks} rollbacks were reported`)
  }
}

/** Ada has played alone, and so has Bo after starting without her. Each is offered the other's match. */
const apart = async (evening: Evening, browsers: ReadonlyArray<Browser>) => {
  const [ada] = await gather(evening, browsers.slice(0, 1))
  await evening.freeze(ada!, 18_000, "phone")
  const bo = evening.open(browsers[1]!)
  await evening.world.sleep(9_000)
  evening.continueAlone(bo)
  await evening.world.sleep(14_000)
  evening.oracle.excuse = "a choice"
  return [ada!, bo] as const
}

/** Bo opens the link while his tab is open. Then the phone discards that tab, and he closes the second and returns. */
const openTwice = (play?: (second: App) => void): Story => async (evening, everybody) => {
  const { oracle, world } = evening
  const [, first] = await gather(evening, everybody.slice(0, 2))
  const second = Object.assign(evening.open(everybody[1]!), { isWriting: false })
  await world.until(() => second.isPlaying, 10_000)
  play?.(second)
  await world.sleep(2_000)
  if (first!.status!.isSecondTab || !second.status!.isSecondTab) oracle.fail("told", "Bo is not told of his other tab")
  const { seat } = (play === undefined ? first! : second).room!
  evening.close(first!, "crash")
  await world.sleep(3_000)
  evening.close(second)
  const again = evening.open(everybody[1]!)
  await world.until(() => again.isPlaying, 20_000)
  if (again.room?.seat !== seat) oracle.fail("party", `Bo returns to seat ${again.room?.seat} instead of ${seat}`)
  if (again.status!.isSecondTab) oracle.fail("told", "Bo is told of a tab that is closed")
}

export const stories = {
  "a player opens the link twice by mistake": openTwice(),
  "a second player in one browser sends an action": openTwice((second) => second.write()),
  "a second player in one browser sends an input": openTwice(({ room }) => room!.setInput({ note: 0 })),
  "an idle second tab is the last to leave": async (evening, [browser]) => {
    const [first] = await gather(evening, [browser!])
    const second = Object.assign(evening.open(browser!), { isWriting: false })
    for (const app of [first!, second]) {
      await evening.world.sleep(3_000)
      evening.close(app)
    }
    const again = evening.open(browser!)
    await evening.world.until(() => again.absence !== null, 10_000)
    // It waits only because the first tab had a seat, so continuing undoes nothing.
    again.absence?.continueWithout()
    if (!await evening.world.until(() => again.isPlaying, 10_000)) evening.oracle.fail("playable", "the match waits")
  },
  "a tab without a copy does not offer to continue": async (evening, everybody) => {
    const [ada, bo, cy] = everybody as [Browser, Browser, Browser]
    const apps = await gather(evening, [ada, bo, cy])
    // Bo's database falls behind, so his tab returns as a new node.
    bo.isFull = true
    await evening.world.sleep(3_000)
    for (const app of apps) evening.close(app)
    await evening.world.sleep(5_000)
    const both = [evening.open(bo), evening.open(ada)]
    await evening.world.sleep(10_000)
    evening.continueAlone(both.find(({ absence }) => absence !== null)!)
    if (!await evening.world.until(() => both.every(({ isPlaying }) => isPlaying), 20_000)) {
      evening.oracle.fail("playable", "the button does nothing")
    }
  },
  "a player loses the network": async (evening, everybody) => {
    const both = await gather(evening, everybody.slice(0, 2))
    both[0]!.tab.loseNetwork()
    await evening.world.sleep(3_000)
    const warned = both.filter(({ status }) => status!.isCutOff).map(({ tab }) => tab.name).join()
    if (warned !== "Ada1") evening.oracle.fail("told", `the warning is shown to [${warned}]`)
  },
  "a player's network delivers nothing, although the browser is online": async (evening, everybody) => {
    const both = await gather(evening, everybody.slice(0, 2))
    const warned = () => both.filter(({ status }) => status!.isCutOff).map(({ tab }) => tab.name).join()
    both[0]!.tab.loseNetwork(true)
    await evening.world.sleep(7_000)
    for (let second = 7; second < 25; second++) {
      if (warned() !== "Ada1") evening.oracle.fail("told", `after ${second} s the warning is shown to [${warned()}]`)
      await evening.world.sleep(1_000)
    }
  },
  "the players of two matches join each other at once": async (evening, everybody) => {
    const both = await apart(evening, everybody)
    for (const { status } of both) status!.otherMatch!.join()
    await evening.world.sleep(20_000)
    const isTogether = both.every(({ room, status }) => room!.players.length === 2 && status!.otherMatch === null)
    if (!isTogether || evening.oracle.counts.rollbacks !== 1) evening.oracle.fail("party", "they have not met")
    await evening.end(everybody.slice(0, 2), false)
  },
  "a match is no longer offered once its last player has left": async (evening, everybody) => {
    const [ada, bo] = await apart(evening, everybody)
    ada.status!.otherMatch!.join()
    await evening.world.sleep(4_000)
    if (bo.status!.otherMatch !== null) evening.oracle.fail("party", "Bo is offered an empty match")
  },
  "friends start without a founder who has not played": startWithout(false),
  "friends start without a founder who has played": startWithout(true),
  "the last to leave returns first, and waits for three minutes": returnInTurn([0, 1, 2], [2, 0, 1], 180_000),
  "a player with an older copy waits": idleCopy("waits", [0, 1]),
  "a player with an older copy continues alone, and makes no move": idleCopy("continues", [0, 1]),
  "a player with an older, longer copy finds the others playing": idleCopy("playing", [0, 1]),
  "friends continue without a player's moves, and make none": idleFriends,
  "a host that has moved wakes, and meets a larger party that has not": twoHosts,
  "the first to leave returns first": returnFirst(false),
  "the first to leave continues alone": returnFirst(true),
  "a phone wakes after the friend has played on and left": async (evening, everybody) => {
    const browsers = everybody.slice(0, 2)
    const [ada, bo] = await gather(evening, browsers)
    await evening.freeze(ada!, 25_000, "laptop")
    await evening.world.sleep(20_000)
    evening.close(bo!)
    await evening.world.sleep(20_000)
    await evening.end(browsers, false)
  },
  "a voter of a committed game wakes to learn that it was removed": async (evening, everybody) => {
    const browsers = everybody.slice(0, 3)
    const [ada, bo, cy] = await gather(evening, browsers)
    await evening.freeze(cy!, 22_000, "laptop")
    // The others remove it at once, so that they keep a majority when one of them leaves.
    await evening.world.sleep(200)
    bo!.remount()
    for (const [app, afterMs] of [[bo!, 7_000], [ada!, 1_000]] as const) {
      await evening.world.sleep(afterMs)
      evening.close(app)
    }
    await evening.world.sleep(25_000)
    await evening.end(browsers, false)
  },
  "two tabs freeze briefly in turn": async (evening, everybody) => {
    const browsers = everybody.slice(0, 2)
    const [ada, bo] = await gather(evening, browsers)
    await evening.freeze(ada!, 2_800, "laptop")
    await evening.world.sleep(2_600)
    await evening.freeze(bo!, 20_000, "laptop")
    await evening.world.sleep(22_000)
    await evening.end(browsers, false)
  },
  "the browser closes the database of the tab that takes over": async (evening, everybody) => {
    const browsers = everybody.slice(0, 2)
    const [ada, bo] = await gather(evening, browsers)
    browsers[1]!.closeDatabases()
    await evening.world.sleep(2_000)
    evening.close(ada!)
    await evening.world.sleep(10_000)
    evening.close(bo!)
    await evening.end(browsers, false)
  }
} satisfies Record<string, Story>

/** `random` stands for the simulator's own evenings. */
export type Scenario = keyof typeof stories | "random"

export const play: Play<Scenario> = async (scenario, variation, trace) => {
  const seed = variation + 1
  const run = scenario === "random"
    ? playRandom(planOf(seed), trace)
    : stage({ seed, ordering: scenario.includes("committed") ? "committed" : "tick" }, stories[scenario], trace)
  return (await run).finding
}
