/** A phone joins `vite --host`. It and the laptop are two network namespaces, linked only to each other. */
import { execFileSync } from "node:child_process"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { create } from "qrcode"
import { assert, it, onTestFinished, vi } from "vitest"
import { devProject, printed, runVite } from "../inspector/devProject.ts"
import { missing } from "../lan/bench.ts"
import { node, Run, temporaryDirectory } from "../process/nodes.ts"
import { findChromium, launch } from "./chromium.ts"

/** The namespace ends with its last process. */
const machine = async () => {
  const holder = new Run(["ip link set lo up && echo up && exec cat"], {}, ["unshare", "-n", "sh", "-c"], "pipe")
  await holder.firstLine()
  const enter = ["-n", "-t", `${holder.child.pid}`]
  const run = (...args: ReadonlyArray<string>) => execFileSync("nsenter", [...enter, ...args], { encoding: "utf8" })
  return { enter, run, pid: holder.child.pid }
}

it.skipIf(missing !== null || findChromium() === null)("a phone plays, but is never a local user", async () => {
  const [laptop, phone] = [await machine(), await machine()]
  laptop.run("sh", "-c", `ip link add wifi type veth peer name wifi netns ${phone.pid}`)
  laptop.run("sh", "-c", "ip address add 10.93.0.1/24 dev wifi && ip link set wifi up")
  phone.run("sh", "-c", "ip address add 10.93.0.2/24 dev wifi && ip link set wifi up")
  const vite = runVite(devProject(), ["--host", "--port", "5173"], ["nsenter", ...laptop.enter, node])
  const [inspector, url] = [await printed(vite, "Inspector:"), await printed(vite, "Scan to play at")]
  assert.equal(url, "http://10.93.0.1:5173/")
  const { data, size } = create(url).modules
  const rows = Array.from(vite.stdout.matchAll(/;30m {2}([ ▀▄█]+) {2}/g), ([, line]) => Array.from(line!))
    .flatMap((line) => ["▀█", "▄█"].map((dark) => line.map((sign) => Number(dark.includes(sign)))))
  assert.deepEqual(rows.slice(2, 2 + size).flat(), [...data])
  const atLaptop = (path: string, headers = {}): string => {
    const args = JSON.stringify([new URL(path, inspector), { method: "POST", headers }])
    return laptop.run(node, "-e", `fetch(...${args}).then((one) => one.text()).then(console.log)`)
  }

  const program = join(temporaryDirectory(), "chromium")
  writeFileSync(program, `#!/bin/sh\nexec nsenter ${phone.enter.join(" ")} "${findChromium()}" "$@"\n`, { mode: 0o755 })
  vi.stubEnv("CHROMIUM_PATH", program)
  const browser = await launch().finally(() => vi.unstubAllEnvs())
  onTestFinished(() => browser.close())
  const page = await browser.newPage()
  page.setDefaultTimeout(90_000)
  await page.goto(`${url}?user=ada`)
  await page.getByText("ada in seat 1 of table, connected").waitFor()
  await page.getByText("Pick 1").click()
  await page.getByText("total 10.").waitFor()

  const atPhone = (path: string, method = "POST") =>
    page.evaluate(async (given) => {
      const response = await fetch(given.path, given)
      return response.ok ? response.json() : response.status
    }, { path, method })
  const [[own], [guest]] = [JSON.parse(atLaptop("/@hostless/nodes")), await atPhone("/@hostless/nodes")]
  assert.notInclude(guest, new URL(own).hash)
  assert.deepEqual(JSON.parse(atLaptop("/@hostless/nodes", { "x-forwarded-for": "10.93.0.2" })), [guest])
  assert.deepEqual(JSON.parse(atLaptop("/@hostless/nodes", { origin: "http://localhost:1" })), [])
  assert.equal(await atPhone("/@hostless/inspector/", "GET"), 403)
  for (const call of ["backend/list", "dev/pause", "local/pass"]) {
    assert.equal(await atPhone(`/@hostless/inspector/api/${call}`), 403)
  }
  assert.equal(await atPhone("/api/backend/list"), 404)
  assert.equal(await atPhone(guest.replace(/#.*/, "api/moderate")), 403)
  assert.isFalse(await page.evaluate("room.moderation.isModerator"))
  assert.equal(JSON.parse(atLaptop("api/local/about")).phone.url, url)

  assert.deepEqual(JSON.parse(atLaptop("api/local/crash")), { killed: "node-1" })
  await page.getByText("Pick 2").click()
  await page.getByText("ada in seat 1 of table, connected, total 30.").waitFor()
})
