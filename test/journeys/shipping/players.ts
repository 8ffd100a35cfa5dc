/** The players of the shipping test: a crowd in one process, and one in Chromium. */
import { strict as assert } from "node:assert"
import { copyFileSync, readFileSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { onTestFinished, vi } from "vitest"
import * as BuiltServer from "../../../src/tools/vite/BuiltServer.ts"
import { findChromium, launch } from "../browser/chromium.ts"
import { enter, phoneSize } from "../browser/partyTemplate.ts"
import type { Namespace } from "../nat/namespace.ts"
import { eventually, node, temporaryDirectory } from "../process/nodes.ts"
import type { Image } from "./dockerfile.ts"
import { key, variables } from "./guide.ts"

const url = variables["GAME_ORIGIN"]!
const patient = { timeoutMs: 120_000 }

export const startCrowd = async (home: Namespace, first: Image) => {
  const directory = temporaryDirectory()
  symlinkSync(join(first.files, "node_modules"), join(directory, "node_modules"))
  copyFileSync(join(import.meta.dirname, "crowd.mjs"), join(directory, "crowd.mjs"))
  const run = home.start(node, join(directory, "crowd.mjs"), url, key)
  let count = 0
  const ask = async (order: string, argument?: unknown) => {
    const at = count++
    run.child.stdin!.write(`${JSON.stringify([order, argument])}\n`)
    const line = await eventually(`the answer to ${order}`, async () => {
      assert.ok(run.running, run.stderr)
      return run.stdout.split("\n").slice(0, -1)[at] ?? null
    }, patient)
    return JSON.parse(line).answer
  }
  const publish = ({ files }: Image) => {
    const { rules } = BuiltServer.parse(readFileSync(join(files, "dist-node/main.js"), "utf8"))!
    writeFileSync(join(directory, `${count}.mjs`), rules)
    return ask("publish", `./${count}.mjs`)
  }
  await publish(first)
  return {
    ask,
    publish,
    /** Waits until everybody has made a new move. */
    moves: async (): Promise<void> => {
      const before = await ask("progress")
      await eventually("a move by every player", async () => {
        const { moves, problems } = await ask("progress")
        assert.deepEqual(problems, [])
        return moves.every((made: number, at: number) => made > before.moves[at] + 1) || null
      }, { ...patient, everyMs: 2_000 })
    },
    /** Checks that all players have their seats, and their moves once each and in order. */
    finish: async () => {
      const report = await ask("finish")
      assert.deepEqual(report.problems, [])
      for (const { acknowledged, firstSeat, interrupted, name, seat, stored } of report.players) {
        const arrived = interrupted.filter((move: number) => stored.includes(move))
        const expected = [...acknowledged, ...arrived].toSorted((a, b) => a - b)
        assert.deepEqual({ name, seat, stored }, { name, seat: firstSeat, stored: expected })
      }
      return report
    }
  }
}

export const startPhone = async (home: Namespace, code: string) => {
  const program = join(temporaryDirectory(), "chromium")
  const words = [...home.enter, findChromium()].map((word) => `'${word}'`).join(" ")
  writeFileSync(program, `#!/bin/sh\nexec ${words} "$@"\n`, { mode: 0o755 })
  vi.stubEnv("CHROMIUM_PATH", program)
  const browser = await launch().finally(() => vi.unstubAllEnvs())
  onTestFinished(() => browser.close())
  const page = await browser.newPage({ viewport: phoneSize, ignoreHTTPSErrors: true, reducedMotion: "reduce" })
  page.setDefaultTimeout(patient.timeoutMs)
  await page.goto(url)
  await enter(page, "Ada", code)
  await page.getByText("Please sign in to play.").waitFor()
  await page.context().addCookies([{ name: "user", value: "ada", url }])
  const [failures, guesses] = [[] as Array<string>, [] as Array<string>]
  page.on("pageerror", ({ message }) => failures.push(message))
  page.on("response", (response) => {
    const isPart = ["document", "script", "stylesheet"].includes(response.request().resourceType())
    if (isPart && response.status() >= 400) failures.push(`${response.url()} answered ${response.status()}`)
  })
  await enter(page, "Ada", code)
  return {
    page,
    /** Makes a guess, and checks the earlier ones. */
    move: async (): Promise<void> => {
      const text = `guess ${guesses.length}`
      guesses.unshift(`Ada ${text}`)
      await page.getByRole("textbox", { name: "Your guess" }).fill(text)
      await page.keyboard.press("Enter")
      await page.locator(".guesses li", { hasText: guesses[0] }).waitFor()
      assert.deepEqual(await page.locator(".guesses li", { hasText: "Ada" }).allTextContents(), guesses)
      assert.equal(await page.locator(".scores li", { hasText: "Ada" }).count(), 1)
      assert.deepEqual(failures, [])
    }
  }
}
