/** Freezes the built checkout that RELEASE names into `releases/`, by running it. See README.md. */
import { unzipSync } from "fflate"
import { strict as assert } from "node:assert"
import { execFileSync } from "node:child_process"
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { homedir, hostname, tmpdir } from "node:os"
import { join, resolve } from "node:path"
import { gunzipSync, gzipSync } from "node:zlib"
import { test } from "vitest"
import { complete, succeed } from "../journeys/process/commands.ts"
import { agreed, Lan, sleep, temporaryDirectory, untilAll } from "../journeys/process/nodes.ts"
import { postgres } from "../journeys/process/postgres.ts"
import { type FrozenClub, libraries, openClub, playOnInClub, recordClub, replaysInClub, storageKinds } from "./club.ts"
import { bothVersions, deploy } from "./deployment.ts"
import { diceStories, type FrozenDice, recordDice, reopen } from "./dice.ts"
import { diceFiles } from "./diceFiles.ts"
import { diceApp, diceKinds } from "./diceTabs.ts"
import { storedFieldsOf } from "./fields.ts"
import { archive, open, programsFor, restore, scenarios, start } from "./golden.ts"
import { groups } from "./groups.ts"
import { filesIn } from "./project.ts"
import { expectKept } from "./promised.ts"
import { commandOf, frozen, frozenJson } from "./releases.ts"
import { record, stories } from "./stories.ts"
import { checkpointMs, orderings, tabApp } from "./tabs.ts"

const root = resolve(process.env["RELEASE"]!)
const name = process.env["RELEASE_NAME"] ?? JSON.parse(readFileSync(join(root, "package.json"), "utf8")).version
const data = frozen(name, "data")
mkdirSync(data, { recursive: true })

const [executable, program] = commandOf(root)
const hostless = (...args: ReadonlyArray<string>): string =>
  execFileSync(executable, [program!, ...args], { encoding: "utf8", maxBuffer: 2 ** 26 })
const json = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`

const emptyStorage = async ({ isPostgres }: { readonly isPostgres?: boolean }): Promise<string> =>
  isPostgres ? (await postgres()).url : temporaryDirectory()

/** Frozen files are published, so they must not describe the machine that wrote them. */
const assertAnonymous = (what: string, contents: Uint8Array): void => {
  // A host name of a few letters occurs in any large file by chance.
  const names = hostname().length < 5 ? [] : [hostname()]
  for (const text of [root, `${tmpdir()}/`, `${homedir()}/`, ...names]) {
    // A dump of a database has its bytes in hex.
    const forms = [text, Buffer.from(text).toString("hex")]
    assert.ok(!forms.some((form) => Buffer.from(contents).includes(form)), `${what} contains ${text}.`)
  }
}

test("commit", () => writeFileSync(frozen(name, "commit.txt"), succeed(root, "git", ["rev-parse", "HEAD"])))

test("fields", async () => writeFileSync(frozen(name, "fields.txt"), `${(await storedFieldsOf(root)).join("\n")}\n`))

test("data: trace", async () => {
  const lan = new Lan()
  const nodes = await Promise.all(["Ada", "Bo"].map((who) => lan.start({ name: who, launcher: commandOf(root) })))
  await untilAll("a host", nodes, agreed)
  writeFileSync(join(data, "cluster.hostless-trace.gz"), gzipSync(hostless("trace", "--from", nodes[0]!.page)))
})

for (const [title, scenario] of Object.entries(scenarios)) {
  test(`data: ${title}`, async () => {
    const storage = await emptyStorage(scenario)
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

    const file = archive(storage, join(data, title))
    if (title === "journal-bully") {
      const replay = join(data, "gather.hostless-replay")
      hostless("replay", "export", "--data-dir", storage, "--out", replay)
      writeFileSync(join(data, "replay.json"), json(JSON.parse(hostless("replay", "verify", replay, "--json"))))
    }

    // The expectation is what the release itself finds in the data.
    const expected = await open(root, scenario, await restore(file))
    // A runner with PostgreSQL stores no id.
    if (!scenario.isPostgres) assert.equal(expected.peerId, played.peerId)
    assert.deepEqual(expected.players.map(({ seat }) => seat), played.players.map(({ seat }) => seat))
    assert.ok(expected.players.some(({ gamesWon, score }) => score + gamesWon > 0))
    writeFileSync(join(data, `${title}.json`), json(expected))
  })
}

for (const [title, group] of Object.entries(groups)) {
  const { record: play } = group
  if (play === undefined) continue
  test(`group: ${title}`, async () => {
    const directory = temporaryDirectory()
    const played = await play(root, directory)
    const file = archive(directory, frozen(name, "groups", title))
    assert.deepEqual(await group.open(root, await restore(file)), played)
    writeFileSync(frozen(name, "groups", `${title}.json`), json(played))

    if (title !== "quorum") return
    const [replay, game] = [join(data, "actions.hostless-replay"), ["--game", join(programsFor(root), "tally.js")]]
    hostless("replay", "export", "--data-dir", join(directory, "Ada"), "--out", replay, "--force", ...game)
    writeFileSync(join(data, "actions.json"), json(JSON.parse(hostless("replay", "verify", replay, "--json", ...game))))
  })
}

for (const [title, story] of Object.entries(stories)) {
  // These wait for an overdue deadline, which a runner now postpones. `dice/` and `club/` cover its storage.
  if (story.runnerAt !== undefined) continue
  test(`story: ${title}`, async () => {
    const storage = await emptyStorage(story)
    const promised = await record(await deploy(root, story, storage, "record"), story)
    const file = archive(storage, frozen(name, "stories", title))
    writeFileSync(frozen(name, "stories", `${title}.json`), json(promised))
    await expectKept(await deploy(root, story, await restore(file), "open"), story, promised)
  })
}

test("replay of a migrated match", async () => {
  const storage = await restore(frozen(name, "stories", "server-partly-migrated.zip"))
  const [replay, games] = [join(data, "migrated.hostless-replay"), bothVersions(root)]
  hostless("replay", "export", "--data-dir", join(storage, "one"), "--out", replay, "--force", ...games)
  writeFileSync(join(data, "migrated.json"), json(JSON.parse(hostless("replay", "verify", replay, "--json", ...games))))
})

test("exported room and recording", async () => {
  const storage = await restore(frozen(name, "stories", "server-crashed.zip"))
  const game = await deploy(root, stories["server-crashed"]!, storage, "record")
  await game.start(1)
  writeFileSync(join(data, "asleep.room.json"), await game.backend().export("asleep"))
  writeFileSync(join(data, "jammed.hostless-recording"), await game.backend().recording("jammed"))
})

test("tab: parties", async () => {
  mkdirSync(frozen(name, "tabs"), { recursive: true })
  const viteNode = join("node_modules", "vite-node", "dist", "cli.mjs")
  await complete(root, executable, viteNode, "test/layers/tab/light/freeze.ts", frozen(name, "tabs", "parties.json.gz"))
})

test.each(orderings)("tab: %s", async (ordering) => {
  const save = await (await tabApp(root)).play(ordering)
  await sleep(checkpointMs)
  const saved = await save()
  mkdirSync(frozen(name, "tabs"), { recursive: true })
  writeFileSync(frozen(name, "tabs", `${ordering}.json`), json(saved))
  await (await tabApp(root)).expectKept(saved, ordering)
})

test("tab: pair", async () => {
  const saved = await (await tabApp(root)).playPair()
  assert.deepEqual(await (await tabApp(root)).openPair(saved), saved.expected)
  writeFileSync(frozen(name, "tabs", "pair.json"), json(saved))
})

/** An expectation is of use only if the release itself meets it every time. */
const repeatably = async <A>(observe: () => Promise<A>): Promise<A> => {
  const first = await observe()
  assert.deepEqual(await observe(), first)
  return first
}

for (const [title, story] of Object.entries(diceStories)) {
  // Runners have had no voters since 0.6.0.
  if (title === "voters") continue
  test(`dice: story ${title}`, async () => {
    const storage = await emptyStorage(story)
    const recorded = await recordDice(await deploy(root, story, storage, "record"), story)
    const file = archive(storage, frozen(name, "dice", title))
    const playedOn: Record<string, unknown> = {}
    for (const [how, opening] of Object.entries(story.openings)) {
      const rooms = await repeatably(async () =>
        reopen(await deploy(root, story, await restore(file), "open"), opening, recorded)
      )
      playedOn[how] = rooms
      if (opening.undoes !== undefined) continue
      for (const [id, { found }] of Object.entries(rooms)) {
        const { seats, view } = recorded.rooms[id]!
        assert.deepEqual([found.seats, found.view?.lines.slice(0, view?.lines.length)], [seats, view?.lines])
      }
    }
    writeFileSync(frozen(name, "dice", `${title}.json`), json({ recorded, playedOn } satisfies FrozenDice))
  })
}

for (const [title, { read, story, write }] of Object.entries(diceFiles)) {
  test(`dice: file ${title}`, async () => {
    const file = frozen(name, "dice", title)
    rmSync(file, { force: true })
    await write(root, frozen(name, "dice", `${story}.zip`), file)
    const { recorded } = frozenJson<FrozenDice>(name, "dice", `${story}.json`)
    writeFileSync(`${file}.json`, json(await repeatably(() => read(root, file, recorded))))
  })
}

test.each(diceKinds)("dice: tab %s", async (kind) => {
  const app = await diceApp(root, kind)
  const saved = await app.record()
  const playedOn = await repeatably(() => app.playOn(saved))
  mkdirSync(frozen(name, "dice"), { recursive: true })
  writeFileSync(frozen(name, "dice", `tab-${kind}.json`), json({ ...saved, playedOn }))
})

for (const library of libraries) {
  for (const kind of storageKinds) {
    const title = `${library}-${kind}`
    test(`club: ${title}`, async () => {
      const backup = frozen(name, "club", `${title}.backup`)
      mkdirSync(frozen(name, "club"), { recursive: true })
      rmSync(backup, { force: true })
      const storage = await emptyStorage({ isPostgres: kind === "postgres" })
      const recorded = await recordClub(await openClub(root, library, storage, "record"), backup)
      const file = archive(storage, frozen(name, "club", title))
      const opened = async (at: string) => {
        const club = await openClub(root, library, at, "open", structuredClone(recorded.browsers))
        await club.start()
        return club
      }
      const club = await opened(await restore(file))
      const playedOn = await playOnInClub(club, recorded)
      const replays = await replaysInClub(club)
      assert.equal(replays.length, 2)
      await club.stop("SIGKILL")
      writeFileSync(frozen(name, "club", `${title}.json`), json({ recorded, playedOn, replays } satisfies FrozenClub))

      // The same future follows from the backup, which also shows that it is repeatable.
      const restored = await opened(temporaryDirectory())
      await restored.copy("restore", backup)
      assert.deepEqual(await playOnInClub(restored, recorded), playedOn)
    })
  }
}

test("nothing describes this machine", () => {
  for (const path of filesIn(frozen(name))) {
    const bytes = readFileSync(frozen(name, path))
    const parts = path.endsWith(".zip") ? unzipSync(bytes) : { "": path.endsWith(".gz") ? gunzipSync(bytes) : bytes }
    for (const [part, contents] of Object.entries(parts)) assertAnonymous(`${path} ${part}`, contents)
  }
})
