/** The Raft storage of every release's runners converts to the rooms that it held, whatever interrupts the conversion. */
import { Context, Effect, Layer, Logger, LogLevel, type Scope } from "effect"
import { createHash } from "node:crypto"
import Fs from "node:fs"
import { syncBuiltinESMExports } from "node:module"
import { join } from "node:path"
import { DatabaseSync } from "node:sqlite"
import { assert, describe, test, vi } from "vitest"
import { Gather } from "../../src/entries/games.ts"
import * as DirectoryLock from "../../src/layers/network/identity/DirectoryLock.ts"
import * as EmbeddedStorage from "../../src/layers/node/directory/EmbeddedStorage.ts"
import { mainRoom } from "../../src/protocol/Ids.ts"
import { ClusterStorage, type ClusterStorageService } from "../../src/services/cluster/ClusterStorage.ts"
import { CurrentGame } from "../../src/services/host/CurrentGame.ts"
import { ClusterConfig } from "../../src/services/node/ClusterConfig.ts"
import { Supervisor } from "../../src/services/node/Supervisor.ts"
import { contentsOf } from "../../src/upgrade/runners/StorageLog.ts"
import * as VoterFiles from "../../src/upgrade/runners/VoterFiles.ts"
import { Lan, run, temporaryDirectory } from "../journeys/process/nodes.ts"
import { hasPostgres, postgres, session } from "../journeys/process/postgres.ts"
import { programsFor, restore } from "./golden.ts"
import { filesIn } from "./project.ts"
import { frozen, head } from "./releases.ts"

/** What the state machine of 0.6.0 rebuilds from each `ARCHIVE` or `ARCHIVE:DATA_DIR`. */
const expected: Record<string, string> = JSON.parse(
  Fs.readFileSync(new URL("runnerRooms.json", import.meta.url), "utf8")
)

const voterIn = (dataDir: string): string =>
  join(dataDir, Fs.readdirSync(dataDir).find((name) => name.includes("-golden-127."))!)

const dataDirOf = async (name: string): Promise<string> => {
  const [archive, dataDir = ""] = name.split(":")
  return join(await restore(frozen(archive!)), dataDir)
}

const gameIn = (dataDir: string): string => voterIn(dataDir).slice(dataDir.length + 1).split("-")[0]!

const opened = <A>(
  dataDir: string,
  game: string,
  use: (storage: ClusterStorageService) => Effect.Effect<A, unknown>
) => {
  const thread = join(head, "dist/layers/sqlite/sqliteThreadMain.js")
  const layer = Layer.provide(EmbeddedStorage.layer({ dataDir, thread }, { address: "127.0.0.1", port: 43234 }), [
    CurrentGame.layer({ ...Gather, name: game }),
    ClusterConfig.layer({ cluster: "golden" }),
    Supervisor.layer
  ])
  return Effect.flatMap(Layer.build(layer), (services) => use(Context.get(services, ClusterStorage)))
}

const promise = <A>(effect: Effect.Effect<A, unknown, Scope.Scope>): Promise<A> =>
  Effect.runPromise(Logger.withMinimumLogLevel(Effect.scoped(effect), LogLevel.None))

const refusalOf = (effect: Effect.Effect<unknown, unknown, Scope.Scope>): Promise<string> =>
  promise(Effect.map(Effect.flip(effect), (error) => (error as { detail: string }).detail))

/** In the form of `expected`. A conversion raises the registry's version by one. */
const summaryOf = Effect.fnUntraced(function*({ journal, registry, rooms }: ClusterStorageService) {
  const { found } = yield* rooms.search({ groups: yield* rooms.groups, after: null, limit: 1_000 })
  const hash = createHash("sha256")
  const keyed = found.map((one) => ({ ...one, key: `${one.group}/${one.room}` }))
  for (const { group, key, listing = null, room } of keyed.sort((a, b) => a.key < b.key ? -1 : 1)) {
    for (const { bytes, epoch, isSnapshot, seq, shard } of yield* journal(group, room)) {
      hash.update(`${key} ${shard} ${epoch} ${seq} ${isSnapshot}`).update(bytes)
    }
    hash.update(JSON.stringify(listing))
  }
  return `${found.length} rooms, registry ${(yield* registry).version - 1}, ${hash.digest("hex").slice(0, 16)}`
})

const convert = (game: string, ...args: ReadonlyArray<string>) =>
  run(["convert", "--game", join(programsFor(head), game), "--cluster", "golden", ...args], { GOLDEN_GAME: "tally" })

/** The files' names and contents. */
const digestOf = (directory: string): string =>
  filesIn(directory).reduce(
    (hash, path) => hash.update(path).update(Fs.readFileSync(join(directory, path))),
    createHash("sha256")
  ).digest("hex")

/**
 * Returns what a kill would leave before each write that this thread makes during `work`, and in the middle of it. The
 * storage's own thread only writes the draft, which a later start discards.
 */
const remainsOf = async (directory: string, work: () => Promise<unknown>): Promise<ReadonlyArray<string>> => {
  const remains = new Map<string, string>()
  let isCopying = false
  const copy = (): void => {
    if (isCopying) return
    isCopying = true
    const digest = digestOf(directory)
    if (!remains.has(digest)) {
      remains.set(digest, temporaryDirectory())
      Fs.cpSync(directory, remains.get(digest)!, { recursive: true, filter: (path) => !Fs.lstatSync(path).isSocket() })
    }
    isCopying = false
  }
  const watch = (module: object, name: string) => {
    const owner = module as Record<string, (...args: Array<unknown>) => unknown>
    const original = owner[name]!
    return vi.spyOn(owner, name).mockImplementation(function(this: unknown, ...args: Array<unknown>) {
      copy()
      if (name === "writeSync" && typeof args[4] === "number" && !isCopying) {
        original(args[0], args[1], args[2], Number(args[3]) >> 1, args[4])
        copy()
      }
      return original.apply(this, args)
    })
  }
  const spies = [
    ...["ftruncateSync", "renameSync", "rmSync", "unlinkSync", "writeSync"].map((name) => watch(Fs, name)),
    ...["open", "rename", "rm"].map((name) => watch(Fs.promises, name)),
    // SQLite's own writes do not pass through node:fs.
    ...["close", "exec"].map((name) => watch(DatabaseSync.prototype, name))
  ]
  syncBuiltinESMExports()
  try {
    await work()
  } finally {
    for (const spy of spies) spy.mockRestore()
    syncBuiltinESMExports()
  }
  return [...remains.values()]
}

describe("a sole voter", () => {
  const all = Object.keys(expected).filter((name) => !name.includes("voters"))

  test.each(all)("%s converts to the same rooms", async (name) => {
    const dataDir = await dataDirOf(name)
    assert.equal(await promise(opened(dataDir, gameIn(dataDir), summaryOf)), expected[name])
  })

  test.each(all.filter((name) => name.includes("runner-raft")))("%s survives a kill at every write", async (name) => {
    const dataDir = await dataDirOf(name)
    const game = gameIn(dataDir)
    const remains = await remainsOf(dataDir, () => promise(opened(dataDir, game, () => Effect.void)))
    assert.isAbove(remains.length, 8)
    for (const left of [...remains, dataDir]) {
      const files = filesIn(left).join(" ")
      if (Fs.existsSync(EmbeddedStorage.fileIn(left, game, "golden"))) {
        assert.isTrue(VoterFiles.readCopy(voterIn(left))!.isConverted, `the old release could still run on ${files}`)
      }
      assert.equal(await promise(opened(left, game, summaryOf)), expected[name], files)
      assert.notMatch(filesIn(left).join(" "), /\.convert(?:ed|ing)\b/)
      assert.include(Fs.readdirSync(voterIn(left)), "converted.json")
    }
  })

  const name = "0.6.0/data/runner-raft.zip"

  test("is refused while its directory is locked, or if its log is damaged", async () => {
    const dataDir = await dataDirOf(name)
    const log = join(voterIn(dataDir), "runners")
    const open = opened(dataDir, "gather", summaryOf)
    assert.match(await refusalOf(Effect.zipRight(DirectoryLock.acquire(log), open)), /in use by a running server/)
    Fs.truncateSync(join(log, "raft.sqlite-wal"), 100_000)
    assert.match(await refusalOf(open), /is damaged \(truncated/)
    assert.lengthOf(Fs.readdirSync(dataDir), 1)
  })

  test("is not converted a second time when the new file is gone", async () => {
    const dataDir = await dataDirOf(name)
    await promise(opened(dataDir, "gather", summaryOf))
    Fs.rmSync(EmbeddedStorage.fileIn(dataDir, "gather", "golden"))
    assert.match(await refusalOf(opened(dataDir, "gather", summaryOf)), /have been converted, but .* does not exist/)
  })

  test("converts in the directory that ClusterNode.runnerLayer was given, which outlives the original", async () => {
    const dataDir = join(temporaryDirectory(), "data")
    Fs.renameSync(voterIn(await dataDirOf(name)), dataDir)
    assert.equal(await promise(opened(dataDir, "gather", summaryOf)), expected[name])
    Fs.writeFileSync(join(dataDir, "converted.json"), JSON.stringify({ atMs: 0 }))
    assert.equal(await promise(opened(dataDir, "gather", summaryOf)), expected[name])
    assert.deepEqual(Fs.readdirSync(dataDir).filter((file) => !file.includes(".sqlite")), [])
    assert.equal(await promise(opened(dataDir, "gather", summaryOf)), expected[name])
  })

  test("is deleted after 30 days", async () => {
    const dataDir = await dataDirOf(name)
    const voter = voterIn(dataDir)
    await promise(opened(dataDir, "gather", summaryOf))
    for (const [days, exists] of [[29, true], [31, false]] as const) {
      Fs.writeFileSync(join(voter, "converted.json"), JSON.stringify({ atMs: Date.now() - days * 864e5 }))
      assert.equal(await promise(opened(dataDir, "gather", summaryOf)), expected[name])
      assert.equal(Fs.existsSync(voter), exists)
    }
  })

  test("is deleted at the first erasure", async () => {
    const dataDir = await dataDirOf(name)
    const voter = voterIn(dataDir)
    await promise(opened(
      dataDir,
      "gather",
      Effect.fnUntraced(function*({ append, journal, rooms }) {
        const [group] = yield* rooms.groups
        const [row] = yield* journal(group!, mainRoom)
        yield* append(group!, [row!])
        assert.isTrue(Fs.existsSync(voter))
        yield* append(group!, [{ ...row!, erases: true }])
        assert.isFalse(Fs.existsSync(voter))
      })
    ))
  })
})

describe("several voters", () => {
  const all = Object.keys(expected).filter((name) => name.includes("voters"))

  test.each(all)("%s has the same rooms, but does not convert itself", async (name) => {
    const dataDir = await dataDirOf(name)
    const { registry, rooms } = contentsOf(VoterFiles.read(voterIn(dataDir))!.log)
    assert.include(expected[name], `${rooms.length} rooms, registry ${registry.version - 1}, `)
    const before = digestOf(dataDir)
    assert.match(await refusalOf(opened(dataDir, gameIn(dataDir), summaryOf)), /one of several.* hostless convert/)
    assert.equal(digestOf(dataDir), before)
  })

  const archive = "0.6.0/dice/voters.zip"
  const game = "dice/game.js"

  test("the command takes the newest log of a majority, and overwrites nothing", async () => {
    const root = await restore(frozen(archive))
    const [one, three] = [join(root, "one"), join(root, "three")]
    const into = ["--data-dir", join(root, "new")]
    assert.match((await convert(game, ...into, one, one)).stderr, /1 of 3 voters.*--accept-loss/)
    assert.match((await convert("tally.js", ...into, one, three)).stderr, /no Raft storage of game "tally"/)
    assert.isFalse(Fs.existsSync(join(root, "new")))

    assert.include((await convert(game, ...into, one, voterIn(three))).stdout, `Converted the rooms in ${three}`)
    assert.match((await convert(game, ...into, "--accept-loss", one)).stderr, /already been used/)
    assert.equal(await promise(opened(join(root, "new"), "dice", summaryOf)), expected[`${archive}:three`])
    assert.match(await refusalOf(opened(one, "dice", summaryOf)), /have been converted/)

    await convert(game, "--data-dir", one, "--accept-loss", one)
    assert.equal(await promise(opened(one, "dice", summaryOf)), expected[`${archive}:one`])
  })

  test.skipIf(!hasPostgres)("the command fills PostgreSQL once", async () => {
    const root = await restore(frozen(archive))
    const { url } = await postgres()
    const sources = ["one", "two"].map((name) => join(root, name))
    const { rooms } = contentsOf(VoterFiles.read(voterIn(sources[1]!))!.log)
    assert.match((await convert(game, "--storage", url, ...sources)).stdout, /to the database/)
    assert.match((await convert(game, "--storage", url, ...sources)).stderr, /already been used/)
    const query = await session(url)
    const stored = await query("SELECT bytes FROM hostless_journal WHERE written > now() - interval '1 hour'")
    assert.sameDeepMembers(
      stored.map(({ bytes }) => bytes),
      rooms.flatMap(({ rows }) => rows.map(({ bytes }) => Buffer.from(bytes)))
    )
    const listed = await query("SELECT room FROM hostless_rooms")
    assert.sameMembers(
      listed.map(({ room }) => room),
      rooms.flatMap(({ listing, rows }) => listing === null ? [] : [rows[0]!.room])
    )
  })

  test("a list of them is refused with the upgrade step", async () => {
    const lan = new Lan()
    const [own, other] = [lan.nextAddress(), lan.nextAddress()]
    for (const list of [[own, other], [other]]) {
      const { code, stderr } = await run(["serve", "--ip", own, "--http-port", "0", "--storage", `raft:${list}`])
      assert.equal(code, 1)
      assert.match(stderr, /no list of voters.*hostless convert/)
    }
  })
})
