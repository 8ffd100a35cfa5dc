/** Freezes the built checkout that RELEASE names into `releases/`, by running it. See README.md. */
import { unzipSync } from "fflate"
import { strict as assert } from "node:assert"
import { execFileSync } from "node:child_process"
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { homedir, hostname, tmpdir } from "node:os"
import { join, resolve } from "node:path"
import { gunzipSync, gzipSync } from "node:zlib"
import { test } from "vitest"
import { complete, succeed } from "../process/commands.ts"
import { agreed, Lan, sleep, temporaryDirectory, untilAll } from "../process/nodes.ts"
import { postgres } from "../process/postgres.ts"
import { open, programsFor, scenarios, start, unzip, zip } from "./golden.ts"
import { groups } from "./groups.ts"
import { filesIn, install } from "./project.ts"
import { analyse, commandOf, frozen } from "./releases.ts"
import { surfaceOf } from "./surface.ts"
import { orderings, tabApp } from "./tabs.ts"

const root = resolve(process.env["RELEASE"]!)
const name = process.env["RELEASE_NAME"] ?? JSON.parse(readFileSync(join(root, "package.json"), "utf8")).version
const data = frozen(name, "data")
mkdirSync(data, { recursive: true })

const [executable, program] = commandOf(root)
const hostless = (...args: ReadonlyArray<string>): string =>
  execFileSync(executable, [program!, ...args], { encoding: "utf8", maxBuffer: 2 ** 26 })
const json = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`

/** Frozen files are published, so they must not describe the machine that wrote them. */
const assertAnonymous = (what: string, contents: Uint8Array): void => {
  // A host name of a few letters occurs in any large file by chance.
  const names = hostname().length < 5 ? [] : [hostname()]
  for (const text of [root, `${tmpdir()}/`, `${homedir()}/`, ...names]) {
    assert.ok(!Buffer.from(contents).includes(text), `${what} contains ${text}.`)
  }
}

test("commit", () => writeFileSync(frozen(name, "commit.txt"), succeed(root, "git", ["rev-parse", "HEAD"])))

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

test.each(["arena", "cards", "committed", "match", "tick"])("template: %s", async (template) => {
  const project = join(install(root, temporaryDirectory()), `my-${template}`)
  hostless("new", project, "--template", template)
  rmSync(join(project, "vendor"), { recursive: true })
  // A template's first test run records the replay that later runs verify.
  await complete(project, executable, "--test")
  cpSync(project, frozen(name, "templates", template), { recursive: true })
})

test("data: trace", async () => {
  const lan = new Lan()
  const nodes = await Promise.all(["Ada", "Bo"].map((who) => lan.start({ name: who, launcher: commandOf(root) })))
  await untilAll("a host", nodes, agreed)
  writeFileSync(join(data, "cluster.hostless-trace.gz"), gzipSync(hostless("trace", "--from", nodes[0]!.url)))
})

for (const [title, scenario] of Object.entries(scenarios)) {
  test(`data: ${title}`, async () => {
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

for (const [title, group] of Object.entries(groups)) {
  test(`group: ${title}`, async () => {
    const directory = temporaryDirectory()
    const played = await group.record(root, directory)
    const archive = frozen(name, "groups", `${title}.zip`)
    mkdirSync(frozen(name, "groups"), { recursive: true })
    writeFileSync(archive, zip(directory))
    assert.deepEqual(await group.open(root, unzip(archive)), played)
    writeFileSync(frozen(name, "groups", `${title}.json`), json(played))

    if (title !== "quorum") return
    const [replay, game] = [join(data, "actions.hostless-replay"), ["--game", join(programsFor(root), "tally.js")]]
    hostless("replay", "export", "--data-dir", join(directory, "Ada"), "--out", replay, "--force", ...game)
    writeFileSync(join(data, "actions.json"), json(JSON.parse(hostless("replay", "verify", replay, "--json", ...game))))
  })
}

test.each(orderings)("tab: %s", async (ordering) => {
  const save = await (await tabApp(root)).play(ordering)
  // The journal writes a checkpoint every 10 s.
  await sleep(12_000)
  const saved = await save()
  assert.deepEqual((await (await tabApp(root)).open(saved)).found, saved.expected)
  mkdirSync(frozen(name, "tabs"), { recursive: true })
  writeFileSync(frozen(name, "tabs", `${ordering}.json`), json(saved))
})

test("nothing describes this machine", () => {
  // The docs are copies of the release's source, and may mention /tmp.
  for (const path of filesIn(frozen(name)).filter((one) => !one.startsWith("docs/"))) {
    const bytes = readFileSync(frozen(name, path))
    const parts = path.endsWith(".zip") ? unzipSync(bytes) : { "": path.endsWith(".gz") ? gunzipSync(bytes) : bytes }
    for (const [part, contents] of Object.entries(parts)) assertAnonymous(`${path} ${part}`, contents)
  }
})
