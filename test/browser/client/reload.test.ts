import { afterEach, assert, it, vi } from "vitest"
import { reloadForUpdate } from "../../../src/browser/client/reloadForUpdate.ts"
import { ClusterConfig } from "../../../src/services/node/ClusterConfig.ts"
import { WebStorage } from "../../layers/tab/evenings/Browser.ts"

afterEach(() => {
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

/** Returns a function that loads an outdated page, and reports its result and the seconds until it has reloaded. */
const tab = (
  sessionStorage: WebStorage | undefined,
  fetch = async (): Promise<{ status: number }> => ({ status: 200 }),
  href = "https://game.example/"
) => {
  vi.useFakeTimers()
  vi.stubGlobal("fetch", fetch)
  vi.stubGlobal("window", { sessionStorage })
  let pages = 0
  return async () => {
    const [reload, beganMs] = [vi.fn(), Date.now()]
    vi.stubGlobal("location", { reload, href, origin: new URL(href).origin })
    vi.stubGlobal("document", new EventTarget())
    vi.stubGlobal("performance", { timeOrigin: ++pages })
    const timersBefore = vi.getTimerCount()
    const result = reloadForUpdate()
    assert.equal(reloadForUpdate(), result)
    assert.equal(vi.getTimerCount() - timersBefore, result === "stopped" ? 0 : 1)
    // The worker's other files may have left timers running, so the clock stops at the reload and not after the last timer.
    const reloads = result === "stopped" ? 0 : 1
    while (reload.mock.calls.length < reloads) {
      assert.isAbove(vi.getTimerCount(), 0)
      await vi.advanceTimersToNextTimerAsync()
    }
    assert.lengthOf(reload.mock.calls, reloads)
    return { result, seconds: (Date.now() - beganMs) / 1_000 }
  }
}

it("reloads at once, then often while the seat is kept, then not until a later update", async () => {
  const load = tab(new WebStorage())
  assert.deepEqual(await load(), { result: "reloading", seconds: 0 })
  const [beganMs, pauses] = [Date.now(), [] as Array<number>]
  for (let next = await load(); next.result === "waiting"; next = await load()) {
    pauses.push(next.seconds)
    // Each page takes a second to load and connect.
    vi.advanceTimersByTime(1_000)
  }
  pauses.forEach((seconds, at) => assert.closeTo(seconds / ([2, 4][at] ?? 8), 1.125, 0.125))
  assert.closeTo(Date.now() - beganMs, ClusterConfig.defaults.seatKeptAfterRestartMs - 10_000, 8_000)
  assert.deepEqual([(await load()).result, (await load()).result], ["stopped", "stopped"])
  vi.advanceTimersByTime(120_000)
  assert.equal((await load()).result, "reloading")
})

it("reloads on time beside an unrelated timer", async () => {
  const load = tab(new WebStorage())
  setTimeout(() => {}, 400_000)
  assert.deepEqual(await load(), { result: "reloading", seconds: 0 })
})

it("does not reload a tab that cannot count its attempts", async () =>
  assert.equal((await tab(undefined)()).result, "stopped"))

const refused = () => Promise.reject(new TypeError("Failed to fetch"))

it.each([
  ["refuses connections", refused],
  ["is behind a proxy that answers 502", async () => ({ status: 502 })]
])("does not reload while the page's server %s", async (_title, down) => {
  let failures = 20
  const load = tab(new WebStorage(), () => failures-- > 0 ? down() : Promise.resolve({ status: 200 }))
  assert.deepEqual(await load(), { result: "reloading", seconds: 20 })
})

it("reloads a page that cannot ask its server", async () => {
  assert.equal((await tab(new WebStorage(), refused, "file:///game/index.html")()).seconds, 0)
  const violation = { blockedURI: "https://game.example/", disposition: "enforce" }
  const blocked = () => {
    document.dispatchEvent(Object.assign(new Event("securitypolicyviolation"), violation))
    return refused()
  }
  assert.equal((await tab(new WebStorage(), blocked)()).seconds, 1)
})
