import { afterEach, assert, it, vi } from "vitest"
import { reloadForUpdate } from "../../src/client/reloadForUpdate.ts"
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

it("reloads at once, then after growing pauses, then not until a later update", () => {
  const load = tab(new WebStorage())
  assert.deepEqual(load(), { result: "reloading", seconds: 0 })
  for (const least of [2, 4, 8, 15, 30, 60]) {
    const { result, seconds } = load()
    assert.deepEqual([result, seconds >= least && seconds <= 1.25 * least], ["waiting", true])
  }
  assert.deepEqual([load().result, load().result], ["stopped", "stopped"])
  vi.advanceTimersByTime(120_000)
  assert.equal(load().result, "reloading")
})

it("does not reload a tab that cannot count its attempts", () => assert.equal(tab(undefined)().result, "stopped"))
