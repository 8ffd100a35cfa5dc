/** A class in real tabs. Each pupil has a profile of their own, and all meet at one relay with its default limits. */
import { strict as assert } from "node:assert"
import { setTimeout as sleep } from "node:timers/promises"
import { eventually } from "../process/nodes.ts"
import { buildFixture } from "./ledger.ts"
import { startProfiles, type Tab } from "./profiles.ts"
import { configure, serveStatic, startRelay, timeouts } from "./tabs.ts"

interface Report {
  readonly stage: string
  readonly role: string
  readonly seats: ReadonlyArray<number>
  readonly confirmed: ReadonlyArray<number>
  readonly failed: ReadonlyArray<string>
  readonly rollbacks: number
  readonly longestMs: number
  readonly isSending: boolean
  readonly view?: { readonly notes: Record<string, ReadonlyArray<number>>; readonly left: ReadonlyArray<number> }
}

const reportOf = ({ page }: Tab): Promise<Report> =>
  page.evaluate("({ seats: [], ...window.told, view: window.room?.view })") as Promise<Report>

class Class {
  /** The last reports of the tabs that were closed. */
  private readonly closed: Array<Report> = []

  constructor(private tabs: ReadonlyArray<Tab>) {}

  async until(what: string, holds: (reports: ReadonlyArray<Report>) => boolean) {
    let reports: ReadonlyArray<Report> = []
    const look = async () => holds(reports = await Promise.all(this.tabs.map(reportOf))) ? reports : null
    return eventually(what, look, { everyMs: 2_000, timeoutMs: 240_000 }).catch((cause) => {
      throw new Error(reports.map(({ view: _, ...rest }) => JSON.stringify(rest)).join("\n"), { cause })
    })
  }

  async replicas(): Promise<ReadonlyArray<Tab>> {
    const reports = await this.until(
      "three replicas, and a seat for everyone",
      (all) =>
        all.filter(({ role }) => role === "replica").length === 3
        && all.every(({ seats, stage }) => stage === "playing" && seats.length > 0)
    )
    return this.tabs.filter((_, at) => reports[at]!.role === "replica")
  }

  /** Waits until everyone has had another action confirmed. They go on sending. */
  async play(): Promise<void> {
    const before = await Promise.all(this.tabs.map(reportOf))
    await this.setWriting(true)
    await this.until(
      "more actions",
      (all) => all.every((one, at) => one.confirmed.length > before[at]!.confirmed.length)
    )
  }

  async close(tab: Tab): Promise<void> {
    this.closed.push(await reportOf(tab))
    this.tabs = this.tabs.filter((one) => one !== tab)
    await tab.page.close()
  }

  async killReplicas(): Promise<void> {
    const [replicas, pids] = [await this.replicas(), [] as Array<number>]
    for (const tab of replicas) pids.push(await tab.pid())
    await this.play()
    assert.ok((await this.replicas()).every((tab) => replicas.includes(tab)), "the replicas have changed by themselves")
    this.tabs = this.tabs.filter((tab) => !replicas.includes(tab))
    // These are usually too late for a checkpoint.
    await this.tabs[0]!.page.evaluate("sendNote().then(sendNote).then(sendNote)")
    for (const pid of pids) process.kill(pid, "SIGKILL")
    const button = `#hostless-shell >>> dialog[open][data-card="absent"] button`
    const find = async () => (await Promise.all(this.tabs.map(({ page }) => page.$(button)))).find(Boolean) ?? null
    await (await eventually("a player to be asked", find, { everyMs: 1_000, timeoutMs: 120_000 })).click()
  }

  /** With `mayLose`, a confirmed action may be missing if its sender has been told of a rollback. */
  async check(mayLose: boolean): Promise<void> {
    await this.replicas()
    await this.play()
    await this.setWriting(false)
    const reports = await this.until(
      "equal views",
      (all) => all.every(({ isSending, view }) => !isSending && JSON.stringify(view) === JSON.stringify(all[0]!.view))
    )
    const { left, notes } = reports[0]!.view!
    assert.deepEqual(this.tabs.flatMap(({ errors }) => errors), [])
    for (const { confirmed, seats } of this.closed) {
      assert.deepEqual(notes[seats[0]!]!.slice(0, confirmed.length), confirmed)
    }
    let lost = 0
    for (const { confirmed, failed, rollbacks, seats } of reports) {
      assert.equal(seats.length, 1, `a player has had the seats ${seats}`)
      assert.ok(!left.includes(seats[0]!), `the rules have seen seat ${seats} leave`)
      assert.deepEqual(failed, [])
      if (!mayLose) assert.equal(rollbacks, 0)
      const kept = notes[seats[0]!]!
      assert.deepEqual(kept, confirmed.filter((note) => rollbacks === 0 || kept.includes(note)))
      lost += confirmed.length - kept.length
    }
    console.log(
      `${reports.length} players: ${Object.values(notes).flat().length} actions kept and ${lost} lost, `
        + `${reports.filter(({ rollbacks }) => rollbacks > 0).length} told of a loss, `
        + `longest wait ${Math.max(...reports.map(({ longestMs }) => longestMs))} ms`
    )
  }

  private setWriting(isWriting: boolean) {
    return Promise.all(this.tabs.map(({ page }) => page.evaluate(`isWriting = ${isWriting}`)))
  }
}

/** The replicas close one after another, `apartMs` apart. Then their successors are killed together. */
export const lesson = async (count: number, apartMs: number, longer: object = {}): Promise<void> => {
  const { relay, url } = await startRelay()
  const site = await buildFixture("classroom", url)
  if ("beatEveryMs" in timeouts) configure(site, { timeouts: { ...timeouts, beatEveryMs: 250, ...longer } })
  const [open, tabs] = [await startProfiles(), [] as Array<Tab>]
  // One at a time, because loading a tab takes seconds of CPU time, which on one machine the replicas would lack.
  for (let link = await serveStatic(site); tabs.length < count;) {
    const tab = await open(link)
    await tab.page.waitForFunction("window.room !== undefined", { polling: 200, timeout: 120_000 })
    if (tabs.push(tab) === 1) link = await tab.page.evaluate("room.link") as string
  }
  const pupils = new Class(tabs)
  await pupils.replicas()
  await pupils.play()

  for (const replica of await pupils.replicas()) await Promise.all([pupils.close(replica), sleep(apartMs)])
  await pupils.check(false)

  await pupils.killReplicas()
  await pupils.check(true)
  assert.doesNotMatch(relay.stderr, /--rate|--per-address|-quota/)
}
