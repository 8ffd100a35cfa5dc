/** `hostless demo failover` with real processes and a real browser. */
import { request } from "node:http"
import { assert, describe, it } from "vitest"
import type { DemoState } from "../../../src/protocol/FailoverDemo.ts"
import { eventually, Run, temporaryDirectory } from "../process/nodes.ts"
import { browsing, comes, until } from "./browsing.ts"
import { findChromium } from "./chromium.ts"

const isAlive = (pid: number): boolean => {
  try {
    return process.kill(pid, 0)
  } catch {
    return false
  }
}

const startDemo = async () => {
  // The demo must ignore settings that are meant for the user's own nodes.
  const env = { TMPDIR: temporaryDirectory(), GAME_TRANSPORT: "nats://127.0.0.1:1" }
  const demo = new Run(["demo", "failover", "--headless"], env)
  const url = await demo.firstLine()
  const state = async (): Promise<DemoState> => await (await fetch(`${url}state`)).json() as DemoState
  const ready = (): Promise<DemoState> =>
    eventually("three playing nodes", () => state().then((now) => now.isReady ? now : null), { timeoutMs: 120_000 })
  return { demo, url, state, ready }
}

const pidsOf = ({ nodes }: DemoState): ReadonlyArray<number> => nodes.map(({ pid }) => pid!)

describe.skipIf(findChromium() === null)("the failover demo's page", () => {
  const { open } = browsing()

  it("kills the host's process on each click, shows what that cost, and gets the node back", async () => {
    const { demo, ready, state, url } = await startDemo()
    const { errors, page } = await open(url)
    for (let click = 0; click < 3; click++) {
      const host = (await ready()).nodes.find((node) => node.state === "host")!
      await page.locator(".demo-host", { hasText: `PID ${host.pid}` }).waitFor()
      const epoch = await until(page, (shown) => shown.epoch)
      await page.getByRole("button", { name: "Crash the host" }).click()
      await comes("the host's process to end", () => !isAlive(host.pid!))
      const report = await eventually("a report", async () => (await state()).last)
      assert.deepInclude(report, { from: host.name, inputsLost: 0, problems: [] })
      assert.isAbove(report.inputsChecked, 0)
      assert.isAbove(report.failoverMs, 0)
      const result = page.locator(".demo-result", { hasText: `on the new host, ${report.to}.` })
      const [, shownMs] = /Failover time\s+([\d.]+) ms\s+Nothing was lost/.exec(await result.innerText())!
      assert.approximately(Number(shownMs), report.failoverMs, 0.5)
      await until(page, (shown, before) => shown.epoch! > before, epoch)
    }
    const pids = pidsOf(await ready())
    // On a loaded machine the page's own node can become the host and be killed, which fails its last requests.
    assert.deepEqual(errors.filter((error) => !/net::ERR_|CORS/.test(error)), [])

    demo.signal("SIGINT")
    await demo.end()
    assert.deepEqual(pids.filter(isAlive), [])
  })
})

describe("the failover demo", () => {
  it("kills the host once if two clicks arrive just after a standby has failed", async () => {
    const { demo, ready, state, url } = await startDemo()
    process.kill((await ready()).nodes.find((node) => node.state === "standby")!.pid!, "SIGKILL")
    await Promise.all([1, 2].map(() => fetch(`${url}crash`, { method: "POST" })))
    assert.isNotNull((await state()).last)
    demo.signal("SIGINT")
    await demo.end()
    assert.lengthOf(demo.stderr.match(/^Killed /gm)!, 1)
  })

  it("refuses other pages and callers without its secret, and leaves no node behind when it is killed", async () => {
    const { demo, ready, url } = await startDemo()
    const pids = pidsOf(await ready())
    const statusOf = (method: string, target: string, headers: Record<string, string> = {}) =>
      new Promise((done, failed) =>
        request(target, { method, headers }, (response) => done(response.resume().statusCode)).on("error", failed).end()
      )
    assert.strictEqual(await statusOf("POST", new URL("/crash", url).href), 404)
    assert.strictEqual(await statusOf("POST", new URL(`/${"0".repeat(32)}/crash`, url).href), 404)
    assert.strictEqual(await statusOf("POST", `${url}crash`, { origin: "https://other.example" }), 403)
    assert.strictEqual(await statusOf("POST", `${url}crash`, { origin: "null" }), 403)
    assert.strictEqual(await statusOf("POST", `${url}crash`, { host: "other.example" }), 404)
    assert.strictEqual(await statusOf("GET", `${url}crash`), 404)
    assert.deepEqual(pids.filter(isAlive), pids)

    await demo.kill()
    await comes("the nodes to exit", () => !pids.some(isAlive))
  })
})
