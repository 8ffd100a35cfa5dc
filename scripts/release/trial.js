/** A smoke test that every single-file build must pass on the machine that built it. */
import { spawn } from "node:child_process"
import { once } from "node:events"
import { mkdtempSync } from "node:fs"
import { join } from "node:path"
import { setTimeout } from "node:timers/promises"

const timeoutMs = 60_000

/**
 * Plays Raftian on loopback, which exercises worker threads and SQLite. Throws unless the page is served and a bot gets a seat.
 * @param {ReadonlyArray<string>} command @param {string} scratch
 */
export const playOnce = async ([program, ...first], scratch) => {
  const home = mkdtempSync(join(scratch, "home-"))
  const args = `play raftian --headless --bots 1 --ip 127.0.0.1 --http-port 0 --cluster trial-${process.pid}`.split(" ")
  const token = crypto.randomUUID()
  const node = spawn(program, [...first, ...args, "--data-dir", join(home, "data")], {
    stdio: ["ignore", "pipe", "inherit"],
    env: { ...process.env, XDG_CACHE_HOME: home, XDG_STATE_HOME: home, GAME_OPERATOR_TOKEN: token },
    timeout: timeoutMs,
    killSignal: "SIGKILL"
  })
  const ended = once(node, "close")
  const plays = async () => {
    const page = String(await once(node.stdout, "data")).trim()
    const headers = { authorization: `Bearer ${token}` }
    while ((await (await fetch(new URL("api/status", page), { headers })).json()).players.length === 0) {
      await setTimeout(100)
    }
    return (await fetch(page)).ok
  }
  const hasPlayed = await Promise.race([plays().catch(() => false), ended.then(() => false)])
  node.kill("SIGKILL")
  await ended
  if (!hasPlayed) throw new Error(`"${[program, ...first, ...args].join(" ")}" failed its smoke test.`)
}
