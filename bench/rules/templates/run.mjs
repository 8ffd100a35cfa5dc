// The CPU time of a tick of the `swarm` template, and of a rollback of `duel` in Chromium, with two built checkouts:
//   node bench/rules/templates/run.mjs OTHER_CHECKOUT
// Both run this checkout's templates. Each figure is the median of three interleaved rounds.
import { execFileSync } from "node:child_process"
import { mkdtempSync, readFileSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join, resolve } from "node:path"
import { fileURLToPath } from "node:url"
import { chromium } from "playwright-core"
import { build } from "rolldown"

const [other] = process.argv.slice(2)
if (other === undefined) throw new Error("Name the built checkout to compare with.")
const at = (path) => fileURLToPath(new URL(path, import.meta.url))
const checkouts = [resolve(other), at("../../..")]
const folder = mkdtempSync(join(tmpdir(), "hostless-bench-"))
process.on("exit", () => rmSync(folder, { recursive: true }))

/** Bundles a script with the checkout's library and its copy of Effect, and returns the file. */
const bundle = async (script, checkout, platform) => {
  const { exports } = JSON.parse(readFileSync(join(checkout, "package.json"), "utf8"))
  const resolveId = function(id) {
    if (id.startsWith("checkout/")) return join(checkout, id.slice("checkout/".length))
    if (id.startsWith("hostless/")) return join(checkout, exports[id.replace("hostless", ".")].default)
    return id === "effect" ? this.resolve(id, join(checkout, "package.json")) : null
  }
  const file = join(mkdtempSync(join(folder, "bundle-")), "main.mjs")
  const plugins = [{ name: "checkout", resolveId }]
  await build({ input: at(script), platform, plugins, output: { file, codeSplitting: false } })
  return file
}

const outputOf = (file) => JSON.parse(execFileSync(process.execPath, [file]))
const median = (values) => values.sort((a, b) => a - b)[1]

/** `prepare` returns a function that measures one round with a checkout. */
const compare = async (name, prepare) => {
  const [theirs, ours] = await Promise.all(checkouts.map(prepare))
  const rounds = []
  while (rounds.length < 3) rounds.push({ theirs: await theirs(), ours: await ours() })
  const us = (side) => median(rounds.map((round) => round[side])).toFixed(1)
  const ratio = median(rounds.map((round) => round.ours / round.theirs)).toFixed(2)
  console.log(`${name.padEnd(16)} other ${us("theirs")} µs, this ${us("ours")} µs, ratio ${ratio}`)
}

await compare("swarm's tick", async (checkout) => {
  const file = await bundle("swarm.mjs", checkout, "node")
  return () => outputOf(file)
})

const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM_PATH ?? "/usr/bin/chromium",
  args: ["--disable-gpu", "--disable-background-networking"]
})
try {
  await compare("duel's rollback", async (checkout) => {
    const first = outputOf(await bundle("duelStart.mjs", checkout, "node"))
    const page = await browser.newPage()
    await page.addScriptTag({ path: await bundle("duel.mjs", checkout, "browser"), type: "module" })
    await page.waitForFunction("globalThis.rollBack !== undefined")
    const session = await page.context().newCDPSession(page)
    await session.send("Performance.enable", { timeDomain: "threadTicks" })
    const cpuUs = async () => {
      const { metrics } = await session.send("Performance.getMetrics")
      return 1e6 * metrics.find(({ name }) => name === "ThreadTime").value
    }
    const rollBack = () => page.evaluate((state) => globalThis.rollBack(state, 10), first)
    await rollBack()
    return async () => {
      const startUs = await cpuUs()
      const count = await rollBack()
      return (await cpuUs() - startUs) / count
    }
  })
} finally {
  await browser.close()
}
