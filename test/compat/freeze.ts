/** Freezes the built checkout that RELEASE names into `releases/`, by running it. See README.md. */
import { strict as assert } from "node:assert"
import { execFileSync } from "node:child_process"
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs"
import { join, resolve } from "node:path"
import { gzipSync } from "node:zlib"
import { test } from "vitest"
import { agreed, Lan, temporaryDirectory, untilAll } from "../process/nodes.ts"
import { postgres } from "../process/postgres.ts"
import { open, scenarios, start, unzip, zip } from "./golden.ts"
import { analyse, commandOf, frozen } from "./releases.ts"
import { surfaceOf } from "./surface.ts"

const root = resolve(process.env["RELEASE"]!)
const name = process.env["RELEASE_NAME"] ?? JSON.parse(readFileSync(join(root, "package.json"), "utf8")).version
const data = frozen(name, "data")
mkdirSync(data, { recursive: true })

const [executable, program] = commandOf(root)
const hostless = (...args: ReadonlyArray<string>): string =>
  execFileSync(executable, [program!, ...args], { encoding: "utf8", maxBuffer: 2 ** 26 })
const json = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`

/** The first release stored only committed games. */
const hasJournal = hostless("--help").includes("hostless replay")

test("declarations", async () => {
  writeFileSync(frozen(name, "api.d.ts.gz"), gzipSync((await analyse(root, [])).declarations, { level: 9 }))
})

test("surface", async () => writeFileSync(frozen(name, "surface.txt"), await surfaceOf(root)))

test("examples", () => {
  for (const part of ["examples", "fragments"]) {
    const source = join(root, "docs", part)
    if (existsSync(source)) cpSync(source, frozen(name, "docs", part), { recursive: true })
  }
})

test.runIf(hasJournal)("data: trace", async () => {
  const lan = new Lan()
  const nodes = await Promise.all(["Ada", "Bo"].map((who) => lan.start({ name: who, launcher: commandOf(root) })))
  await untilAll("a host", nodes, agreed)
  writeFileSync(join(data, "cluster.hostless-trace.gz"), gzipSync(hostless("trace", "--from", nodes[0]!.url)))
})

for (const [title, scenario] of Object.entries(scenarios)) {
  test.runIf(hasJournal || title === "committed-log")(`data: ${title}`, async () => {
    const database = scenario.isPostgres ? await postgres() : null
    const storage = database?.url ?? temporaryDirectory()
    const running = await start(root, scenario, storage, scenario.entries === undefined ? 2 : 4)
    const played = await running.until(
      "a match in progress",
      ({ election, players }) =>
        players.length > 1 && players.every(({ lastInput }) => lastInput > 5)
        && new Set(players.map(({ gamesWon, score }) => score + gamesWon)).size > 1 &&
        (election.index ?? 0) >= (scenario.entries ?? 0)
    )
    // A match enters the archive, and so can be exported, after 10 s.
    const settleMs = title === "journal-bully" ? 12_000 : 500
    await running.until("the journal to catch up", ({ uptimeMs }) => uptimeMs > played.uptimeMs + settleMs)
    await running.kill()

    if (database === null) writeFileSync(join(data, `${title}.zip`), zip(storage))
    else {
      const dump = execFileSync("pg_dump", ["--inserts", "--no-owner", storage], { encoding: "utf8" })
      // Lines that start with a backslash are psql commands, not SQL.
      writeFileSync(join(data, `${title}.sql`), dump.replace(/^\\.*\n/gm, ""))
    }
    if (title === "journal-bully") {
      const replay = join(data, "gather.hostless-replay")
      hostless("replay", "export", "--data-dir", storage, "--out", replay)
      writeFileSync(join(data, "replay.json"), json(JSON.parse(hostless("replay", "verify", replay, "--json"))))
    }

    // The expectation is what the release itself finds in the data.
    const expected = await open(root, scenario, database?.url ?? unzip(join(data, `${title}.zip`)))
    assert.equal(expected.peerId, played.peerId)
    assert.deepEqual(expected.players.map(({ seat }) => seat), played.players.map(({ seat }) => seat))
    assert.ok(expected.players.some(({ gamesWon, score }) => score + gamesWon > 0))
    writeFileSync(join(data, `${title}.json`), json(expected))
  })
}
