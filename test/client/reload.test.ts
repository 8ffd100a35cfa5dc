import { afterEach, assert, it, vi } from "vitest"
import { reloadForUpdate } from "../../src/client/reloadForUpdate.ts"
import { ClusterConfig } from "../../src/services/ClusterConfig.ts"
import { WebStorage } from "../evenings/Browser.ts"

afterEach(() => {
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

/** Returns a function that loads an outdated page, and reports its result and the seconds until it has reloaded. */
const tab = (sessionStorage: WebStorage | undefined) => {
  vi.useFakeTimers()
  vi.stubGlobal("window", { sessionStorage })
  let pages = 0
  return () => {
    const [reload, beganMs] = [vi.fn(), Date.now()]
    vi.stubGlobal("location", { reload })
    vi.stubGlobal("performance", { timeOrigin: ++pages })
    const result = reloadForUpdate()
    assert.equal(reloadForUpdate(), result)
    vi.runAllTimers()
    assert.lengthOf(reload.mock.calls, result === "stopped" ? 0 : 1)
    return { result, seconds: (Date.now() - beganMs) / 1_000 }
  }
}

it("reloads at once, then often while the seat is kept, then not until a later update", () => {
  const load = tab(new WebStorage())
  assert.deepEqual(load(), { result: "reloading", seconds: 0 })
  const [beganMs, pauses] = [Date.now(), [] as Array<number>]
  for (let next = load(); next.result === "waiting"; next = load()) {
    pauses.push(next.seconds)
    // Each page takes a second to load and connect.
    vi.advanceTimersByTime(1_000)
  }
  pauses.forEach((seconds, at) => assert.closeTo(seconds / ([2, 4][at] ?? 8), 1.125, 0.125))
  assert.closeTo(Date.now() - beganMs, ClusterConfig.defaults.seatKeptAfterRestartMs - 10_000, 8_000)
  assert.deepEqual([load().result, load().result], ["stopped", "stopped"])
  vi.advanceTimersByTime(120_000)
  assert.equal(load().result, "reloading")
})

it("does not reload a tab that cannot count its attempts", () => assert.equal(tab(undefined)().result, "stopped"))
