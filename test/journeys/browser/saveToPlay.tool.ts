/** Measures the time from saving the rules until a reloaded page sees the result of its own move under them. */
import { setTimeout as sleep } from "node:timers/promises"
import { onTestFinished, test } from "vitest"
import { devProject, rules } from "../process/devProject.ts"
import { launch } from "./chromium.ts"

const saves = Number(process.env["SAVES"] ?? 9)

const html = `<link rel="icon" href="data:,"><script type="module">
import { connect } from "hostless/client"
import game from "./game.ts"
const loadedMs = Date.now()
const room = await connect({ game })
room.onView(({ words }) => console.log(words.at(-1), performance.timeOrigin, loadedMs, Date.now()))
room.moves.play("move")
</script>`

const changes: Readonly<Record<string, (save: number) => string>> = {
  "a rule": () => "",
  "a new field": (save) =>
    `State: Schema.Struct({ words, f${save}: Schema.Int }), setup: () => ({ words: [], f${save}: 0 })`,
  "a restart": (save) => `actionBytesMax: ${1_000 + save}`
}

test("from saving to playing", async () => {
  // Vite bundles an installed copy of hostless in advance, but not a linked one.
  const config = "export default { optimizeDeps: { include: ['hostless/client', 'hostless/games', 'effect'] } }"
  const dev = await devProject({ "game.ts": rules(), "index.html": html, "vite.config.js": config })
  const browser = await launch()
  onTestFinished(() => browser.close())
  const page = await browser.newPage()
  page.setDefaultTimeout(90_000)
  const shown = (word: string) => page.waitForEvent("console", (line) => line.text().startsWith(`1${word} `))
  await Promise.all([shown("move"), page.goto(dev.url)])
  let save = 0
  for (const [name, change] of Object.entries(changes)) {
    const runs: Array<Array<number>> = []
    while (runs.length < saves) {
      await sleep(1_000)
      // The number of earlier moves tells this move from those that are rerun.
      const [seen, savedMs] = [shown(`save${++save}-${save}`), Date.now()]
      dev.write(
        "game.ts",
        rules(`moves: playing((s, _, { seat }) => say(s, "save${save}-" + s.words.length, seat)), ${change(save)}`)
      )
      runs.push((await seen).text().split(" ").slice(1).map((atMs) => Math.round(Number(atMs) - savedMs)))
    }
    const [reloadMs, loadedMs, playedMs] = runs.sort((a, b) => a[2]! - b[2]!)[saves >> 1]!
    process.stdout.write(
      `${name}: median ${playedMs} ms (reload at ${reloadMs}, page loaded at ${loadedMs}), worst ${
        runs.at(-1)![2]
      } ms\n`
    )
  }
})
