/** Evenings on which three friends close their tabs one after another, and come back. */
import type { ConnectedRoom } from "../../../../src/browser/client/ConnectedRoom.ts"
import type { App } from "./App.ts"
import type { Browser } from "./Browser.ts"
import type { Evening } from "./Evening.ts"

type Story = (evening: Evening, browsers: ReadonlyArray<Browser>) => Promise<void>

/** An order of the three friends. Ada, who has started the game, is 0. */
export type Order = readonly [number, number, number]

export const orders: ReadonlyArray<Order> = [[0, 1, 2], [0, 2, 1], [1, 0, 2], [1, 2, 0], [2, 0, 1], [2, 1, 0]]

const clockOf = ({ room }: App): number => (room as unknown as ConnectedRoom).client.play.shown!.view.clock

const notesOf = ({ room }: App): string => Object.values(room!.view).flat().sort((a, b) => a - b).join()

const openIdle = (evening: Evening, browser: Browser): App => Object.assign(evening.open(browser), { isWriting: false })

const untilPlaying = async ({ oracle, world }: Evening, ...apps: ReadonlyArray<App>): Promise<void> => {
  if (!await world.until(() => apps.every(({ isPlaying }) => isPlaying), 40_000)) {
    oracle.fail("playable", "the match does not resume")
  }
}

const move = async ({ world }: Evening, app: App): Promise<void> => {
  // The rules refuse some notes, but never two in a row.
  app.write()
  app.write()
  await world.until(() => app.pending.size === 0, 10_000)
}

const continueWithout = async (evening: Evening, ...apps: ReadonlyArray<App>): Promise<void> => {
  await evening.world.until(() => apps[0]!.absence !== null, 30_000)
  await evening.world.sleep(2_000)
  evening.continueAlone(apps[0]!)
  await untilPlaying(evening, ...apps)
}

/** Everybody moves and then leaves. `last` runs when only one is left. Returns the match as that one has seen it. */
const leave = async (
  evening: Evening,
  browsers: ReadonlyArray<Browser>,
  order: Order,
  last?: (app: App) => Promise<unknown>
) => {
  const apps: Array<App> = []
  for (const browser of browsers.slice(0, 3)) {
    apps.push(openIdle(evening, browser))
    await untilPlaying(evening, apps.at(-1)!)
  }
  for (const app of apps) await move(evening, app)
  const [first, second, third] = order.map((at) => apps[at]!) as [App, App, App]
  for (const app of [first, second]) {
    await evening.world.sleep(2_000)
    evening.close(app)
  }
  await evening.world.sleep(2_000)
  await last?.(third)
  const seen = { clock: clockOf(third), notes: notesOf(third) }
  evening.close(third)
  await evening.world.sleep(60_000)
  return seen
}

/** Nobody makes a choice, so the match stands still until all three are back. */
export const returnInTurn = (closing: Order, opening: Order, waitMs: number): Story => async (evening, browsers) => {
  const { oracle, world } = evening
  const before = await leave(evening, browsers, closing)
  const apps: Array<App> = []
  for (const at of opening.slice(0, 2)) {
    apps.push(openIdle(evening, browsers[at]!))
    await world.sleep(waitMs)
    if (apps.some(({ isPlaying }) => isPlaying)) return oracle.fail("paused", "the match runs without a choice")
    if (apps.some(({ absence }) => absence === null)) oracle.fail("told", "a waiting player is offered no choice")
  }
  apps.push(openIdle(evening, browsers[opening[2]]!))
  await untilPlaying(evening, ...apps)
  if (oracle.finding !== null) return
  if (apps.some((app) => notesOf(app) !== before.notes)) oracle.fail("paused", "the moves have changed")
  // The notebook has ten ticks a second, and the last player needs a moment to sit down.
  if (clockOf(apps[0]!) > before.clock + 50) oracle.fail("paused", "the clock has run")
  if (apps.some(({ room }, at) => room!.seat !== opening[at]! + 1)) oracle.fail("paused", "a seat was lost")
}

/** Ada leaves, and one of the others reloads at once. The third is still there, so the match has not been left. */
export const reloadAfterLeaving: Story = async (evening, browsers) => {
  const apps: Array<App> = []
  for (const browser of browsers.slice(0, 3)) {
    apps.push(openIdle(evening, browser))
    await untilPlaying(evening, apps.at(-1)!)
  }
  await evening.world.sleep(3_000)
  evening.close(apps.shift()!)
  for (const [at, app] of apps.entries()) {
    await evening.world.sleep(30)
    evening.close(app)
    apps[at] = Object.assign(evening.open(app.tab.browser, app.tab.session), { isWriting: false })
    await untilPlaying(evening, ...apps)
    await evening.world.sleep(2_000)
  }
}

const expectNotes = async (evening: Evening, notes: string, ...apps: ReadonlyArray<App>): Promise<void> => {
  await untilPlaying(evening, ...apps)
  await evening.world.sleep(15_000)
  if (evening.oracle.finding !== null) return
  if (apps.some((app) => notesOf(app) !== notes)) evening.oracle.fail("forks", "a copy without play has replaced moves")
  await move(evening, apps[0]!)
  if (notesOf(apps[0]!) === notes) evening.oracle.fail("playable", "no move is possible")
}

const expectRollbacks = ({ oracle }: Evening, countMax: number): void => {
  if (oracle.counts.rollbacks > countMax) {
    oracle.fail("told", "a rollback was reported for ticks in which nothing happened")
  }
}

/**
 * Cy leaves last, and her clock has run for longer than the others' ever will. Ada and Bo continue without her, and move.
 * She then opens the link, makes no move, and `waits` or `continues` alone. Or she comes while they are `playing`.
 */
export const idleCopy =
  (cy: "waits" | "continues" | "playing", opening: readonly [number, number]): Story => async (evening, browsers) => {
    const { world } = evening
    await leave(evening, browsers, [0, 1, 2], () => world.sleep(40_000))
    const two = [0, 1].map((at) => openIdle(evening, browsers[at]!))
    await continueWithout(evening, ...two)
    for (const app of two) await move(evening, app)
    await world.sleep(1_000)
    const notes = notesOf(two[0]!)
    if (cy === "playing") {
      await expectNotes(evening, notes, openIdle(evening, browsers[2]!), ...two)
      return expectRollbacks(evening, 0)
    }
    for (const app of two) {
      evening.close(app)
      await world.sleep(2_000)
    }
    const apps = [openIdle(evening, browsers[2]!)]
    if (cy === "continues") await continueWithout(evening, ...apps)
    for (const at of opening) {
      await world.sleep(15_000)
      apps.push(openIdle(evening, browsers[at]!))
    }
    await expectNotes(evening, notes, ...apps)
    // Only Cy can have seen a match that is replaced.
    expectRollbacks(evening, cy === "continues" ? 1 : 0)
  }

/** Cy has moved after the others left. They continue without her and make no move, so her moves return with her. */
export const idleFriends: Story = async (evening, browsers) => {
  const { notes } = await leave(evening, browsers, [0, 1, 2], (cy) => move(evening, cy))
  const two = [0, 1].map((at) => openIdle(evening, browsers[at]!))
  await continueWithout(evening, ...two)
  await evening.world.sleep(30_000)
  await expectNotes(evening, notes, openIdle(evening, browsers[2]!), ...two)
}

/** Ada moves alone, and her laptop sleeps. Bo and Cy then run their copy without a move, so two hosts meet when she wakes. */
export const twoHosts: Story = async (evening, browsers) => {
  await leave(evening, browsers, [2, 1, 0])
  const ada = openIdle(evening, browsers[0]!)
  await continueWithout(evening, ada)
  await move(evening, ada)
  const notes = notesOf(ada)
  await evening.freeze(ada, 60_000, "laptop")
  const two = [1, 2].map((at) => openIdle(evening, browsers[at]!))
  await continueWithout(evening, ...two)
  await evening.world.until(() => !ada.tab.isFrozen, 60_000)
  await evening.world.sleep(10_000)
  await expectNotes(evening, notes, ada, ...two)
}
