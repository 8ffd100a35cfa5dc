/** Every way to get hostless without a registry, tried as a new user would: in empty directories, outside the checkout. */
import { strict as assert } from "node:assert"
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { pathToFileURL } from "node:url"
import { describe, onTestFinished, test } from "vitest"
import { browsing, join as takeSeat } from "../browser/browsing.ts"
import { findChromium } from "../browser/chromium.ts"
import { commitAll, complete, copyCheckout, pack, quietly, root } from "./commands.ts"
import { eventually, Lan, type Launcher, Run, temporaryDirectory, untilAll } from "./nodes.ts"

/** The packages that the README has users install beside hostless. */
const peers = ["effect@3", "@effect/platform-node@0.108"]

const gitUrl = async (): Promise<string> => {
  const repository = temporaryDirectory()
  await copyCheckout(repository)
  await commitAll(repository)
  return `git+${pathToFileURL(repository).href}`
}

/** Runs a command in `directory`, in a process group of its own: npm does not pass signals on. */
const inDirectory = (directory: string, ...command: ReadonlyArray<string>): Launcher => [
  "setsid",
  "env",
  `--chdir=${directory}`,
  ...command
]

/** A process that is killed with all its children when the test ends. */
const supervised = <R extends Run>(run: R): R => {
  onTestFinished(() => {
    if (run.running) process.kill(-run.child.pid!, "SIGKILL")
  })
  return run
}

describe.skipIf(findChromium() === null)("a new user (skipped without Chromium)", { timeout: 1_800_000 }, () => {
  const { open } = browsing()

  /** Starts a game, and joins it in a browser. */
  const plays = async (launcher: Launcher, ...command: ReadonlyArray<string>): Promise<void> => {
    const node = supervised(new Lan().launch({ launcher, command: [...command, "--headless", "--bots", "1"] }))
    // npx may install the package again before it starts the command.
    await eventually("the command to start", async () => node.stdout !== "" || !node.running || null, {
      timeoutMs: 600_000
    })
    const { errors, page } = await open((await node.up()).page)
    await takeSeat(page)
    await untilAll(
      "a bot and a person to play",
      [node],
      ({ players }) => players.length === 2 && players.some(({ lastInput }) => lastInput > 0)
    )
    assert.deepEqual(errors, [])
    await page.close()
    process.kill(-node.child.pid!, "SIGKILL")
    await node.end()
  }

  const installsTestsAndPlays = async (game: string): Promise<void> => {
    await complete(game, "npm", ...quietly)
    const copies = readdirSync(join(game, "node_modules"), { recursive: true, encoding: "utf8" })
    assert.deepEqual(copies.filter((path) => /(?:^|node_modules\/)effect$/.test(path)), ["effect"])
    await complete(game, "npm", "test")
    await plays(inDirectory(game, "npm", "run", "dev", "--silent", "--"))
  }

  const servesTheLab = async (launcher: Launcher): Promise<void> => {
    const lab = supervised(new Run(["lab", "--headless", "--http-port", "0"], {}, launcher))
    const url = await eventually("the lab's URL", async () => /http:\S+/.exec(lab.stdout)?.[0] ?? null)
    const [, script] = /src="(.*?\.js)"/.exec(await (await fetch(url)).text())!
    assert.equal((await fetch(new URL(script!, url))).status, 200)
  }

  const runsTheReadmeExample = async (project: string): Promise<void> => {
    const [, example] = /^```ts\n(import \{ NodeRuntime[^]*?)^```/m.exec(readFileSync(join(root, "README.md"), "utf8"))!
    writeFileSync(join(project, "example.mts"), example!)
    await complete(project, "npm", ...quietly, "--save-dev", "@types/node@26", "@types/ws")
    const options = "--strict --module nodenext --target es2022 --types node".split(" ")
    await complete(project, process.execPath, join(root, "node_modules/typescript/bin/tsc"), ...options, "example.mts")
    const node = new Run([join(project, "example.mjs")], { GAME_IP: new Lan().nextAddress() }, [process.execPath])
    await eventually("the example to host", async () => /^host\b/m.test(node.stdout) || null)
    node.signal("SIGTERM")
    assert.deepEqual(await node.end(), { code: 0, signal: null })
  }

  const installs = async (source: string): Promise<void> => {
    const [project, game] = [temporaryDirectory(), join(temporaryDirectory(), "coins")]
    writeFileSync(join(project, "package.json"), "{}")
    await complete(project, "npm", ...quietly, source, ...peers)
    const hostless = ["npx", "--no", "--", "hostless"]
    await plays(inDirectory(project, ...hostless), "play", "gather")
    await plays(inDirectory(project, ...hostless), "play", "raftian", "--data-dir", "data")
    await servesTheLab(inDirectory(project, ...hostless))
    await runsTheReadmeExample(project)
    for (const study of ["maelstrom", "bench raft --seconds 1"]) {
      await assert.rejects(complete(project, ...hostless, ...study.split(" ")), /runs only in a clone/)
    }
    await complete(project, ...hostless, "new", game, "--template", "tick")
    rmSync(project, { recursive: true })
    await installsTestsAndPlays(game)
  }

  const usesNpx = async (source: string): Promise<void> => {
    const directory = temporaryDirectory()
    const npx = ["npx", "--yes", "--prefer-offline"]
    // npx would take a plain path for a program to run.
    const spec = source.startsWith("git+") ? source : `file:${source}`
    const command = (await complete(directory, ...npx, "--package", spec, "--call", "which hostless")).trim()
    const cached = /.*\/_npx\/\w+/.exec(command)![0]
    onTestFinished(() => rmSync(cached, { recursive: true, force: true }))
    const hostless = [...npx, spec]
    await plays(inDirectory(directory, ...hostless), "play", "gather")
    await complete(directory, ...hostless, "new", "coins", "--template", "tick")
    rmSync(cached, { recursive: true })
    await installsTestsAndPlays(join(directory, "coins"))
  }

  const clones = async (): Promise<void> => {
    const [clone, game] = [temporaryDirectory(), join(temporaryDirectory(), "games", "coins")]
    await copyCheckout(clone)
    await complete(clone, "npm", "ci", ...quietly.slice(1))
    assert.ok(!existsSync(join(clone, "dist")), "npm ci builds nothing")
    mkdirSync(dirname(game))
    await complete(clone, "npx", "--no", "--", "hostless", "new", game, "--template", "tick")
    rmSync(clone, { recursive: true })
    await installsTestsAndPlays(game)
  }

  test("installs from a git URL", () => gitUrl().then(installs))
  test("runs a git URL with npx, whose cache then vanishes", () => gitUrl().then(usesNpx))
  test("runs a tarball with npx, whose cache then vanishes", () =>
    pack(temporaryDirectory(), "--ignore-scripts").then(usesNpx))
  test("creates a game from a fresh clone", clones)
})
