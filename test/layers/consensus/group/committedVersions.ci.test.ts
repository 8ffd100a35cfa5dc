/** A committed game's stored log is opened only by related rules, and by a release that knows its format. */
import { Context, Effect, Either, Layer, Logger, Schedule, Schema } from "effect"
import * as Fs from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { assert, describe, it, onTestFinished } from "vitest"
import { initial } from "../../../../src/core/raft/Configuration.ts"
import { fresh, type Stored } from "../../../../src/core/raft/Entry.ts"
import { ownState } from "../../../../src/core/room/context/OwnState.ts"
import { type AnyGame, game } from "../../../../src/entries/games.ts"
import * as AsideRetention from "../../../../src/layers/consensus/group/AsideRetention.ts"
import * as RaftGroupStorageKept from "../../../../src/layers/consensus/group/RaftGroupStorageKept.ts"
import * as Command from "../../../../src/layers/consensus/raft/Command.ts"
import * as NodeIdentityKept from "../../../../src/layers/network/identity/NodeIdentityKept.ts"
import * as VirtualLan from "../../../../src/layers/node/virtual/VirtualLan.ts"
import * as VirtualNode from "../../../../src/layers/node/virtual/VirtualNode.ts"
import { decodeOutcomes } from "../../../../src/layers/peer/committed/Commands.ts"
import * as Rooms from "../../../../src/layers/peer/committed/Rooms.ts"
import { encodeBody } from "../../../../src/protocol/Frame.ts"
import { GroupId, type InputNumber, mainRoom, type SeatToken } from "../../../../src/protocol/Ids.ts"
import { GameClient } from "../../../../src/services/clients/GameClient.ts"
import { RaftGroupStorage } from "../../../../src/services/consensus/RaftGroupStorage.ts"
import { CurrentGame } from "../../../../src/services/host/CurrentGame.ts"
import { Replica } from "../../../../src/services/host/Replica.ts"
import { idOf } from "../../../../src/tools/transportkit/LinkNodes.ts"
import { children } from "../../../setup/children.ts"
import { varied } from "../../../setup/definition.ts"
import { slow } from "../../../setup/slow.ts"
import { inDirectory } from "../raft/inDirectory.ts"

const thread = children()("sqliteThread")

/** The state is the total of all taps. */
const taps = (version: number, worth: number, name = "taps"): AnyGame =>
  game({
    name,
    version,
    ordering: "committed",
    State: Schema.Struct({ total: Schema.Int }),
    Input: Schema.Literal("tap"),
    setup: () => ({ total: 0 }),
    step: (state, inputs) => void (state.total += worth * inputs.length)
  })

const until = <A>(find: () => A | null | false): Effect.Effect<A> =>
  Effect.orDie(Effect.retry(Effect.suspend(() => Effect.fromNullable(find() || null)), Schedule.spaced(5)))

/** Runs a node until its room has applied `count` more taps. Returns the total and the warnings. */
const play = async (directory: string, game: AnyGame, count: number) => {
  const warnings: Array<string> = []
  const logger = Logger.make(({ logLevel, message }) => logLevel._tag === "Warning" && warnings.push(String(message)))
  const total = await Effect.gen(function*() {
    const context = yield* Layer.build(VirtualNode.committedLayerOf(yield* VirtualLan.make(), {
      game,
      settings: { listenMs: 1 },
      identity: Layer.orDie(NodeIdentityKept.layer({ directory })),
      groups: RaftGroupStorageKept.layer({ directory: join(directory, "raft"), thread })
    }))
    const room = () => Context.get(context, Replica).now(mainRoom)
    // The seat is taken after all stored entries have been applied.
    const token = crypto.randomUUID().replaceAll("-", "") as SeatToken
    const name = token.slice(0, 8)
    const held = yield* Context.get(context, GameClient).take(mainRoom, { token, profile: { name, color: "#3f9bdc" } })
    const seat = () => room()?.seats.find(({ profile }) => profile.name === name)
    yield* until(seat)
    const inputs = Array.from({ length: count }, (_, index) => [index + 1 as InputNumber, "tap"] as const)
    yield* Effect.repeat(Effect.delay(count === 0 ? Effect.void : held.input(inputs as never), 5), {
      until: () => seat()?.lastInput === count
    })
    return (ownState(room()!.game) as { readonly total: number }).total
  }).pipe(Effect.scoped, Effect.provide(Logger.replace(Logger.defaultLogger, logger)), Effect.runPromise)
  return { total, warnings }
}

const group = GroupId.make("aaaaaaaaaaaaaaaa")

const storageOf = (directory: string, game: AnyGame) =>
  Layer.provide(RaftGroupStorageKept.layer({ directory, thread }), CurrentGame.layer(game))

/** Stores a log with one command, in which this node has voted in term 7. */
const store = (directory: string, game: AnyGame, command: unknown): Promise<Stored> => {
  const data = new Uint8Array(Command.numbered(1, 1, 0, encodeBody(command, "msgpack")))
  const stored: Stored = {
    ...fresh(initial([idOf(1)])),
    hardState: { term: 7, vote: idOf(1), commit: 1 },
    entries: [{ _tag: "command", index: 1, term: 7, data }]
  }
  return Effect.flatMap(RaftGroupStorage, ({ begin }) => begin({ group, welcomedAt: -1 }, stored)).pipe(
    Effect.as(stored),
    Effect.provide(storageOf(directory, game)),
    Effect.runPromise
  )
}

/** The stored log that the game would start with, or the reason why it cannot start. */
const load = (directory: string, game: AnyGame): Promise<Stored | string | null> =>
  Effect.flatMap(RaftGroupStorage, ({ last }) => last).pipe(
    Effect.flatMap((last) => last?.storage.load ?? Effect.succeed(null)),
    Effect.provide(storageOf(directory, game)),
    Effect.provide(Logger.remove(Logger.defaultLogger)),
    Effect.mapError(({ detail }) => detail),
    Effect.either,
    Effect.map(Either.merge),
    Effect.runPromise
  )

const tap = (input: string) => ({
  node: idOf(1),
  wishes: [{ _tag: "inputs", room: mainRoom, inputs: [[1, 1, input]] }]
})

const contentsOf = (directory: string) =>
  Fs.readdirSync(directory, { recursive: true, encoding: "utf8" }).sort().map((name) => join(directory, name))
    .map((path) => [path, Fs.statSync(path).isFile() && Fs.readFileSync(path, "base64")])

const editGroupFile = (directory: string, fields: object): void => {
  const path = join(directory, "group.json")
  Fs.writeFileSync(path, JSON.stringify({ ...JSON.parse(Fs.readFileSync(path, "utf8")), ...fields }))
}

describe("the stored log of a committed game", () => {
  it("is set aside for another version, and continues when its own version returns", () =>
    inDirectory(async (directory) => {
      assert.deepStrictEqual(await play(directory, taps(1, 1), 5), { total: 5, warnings: [] })
      const second = await play(directory, taps(2, 10), 2)
      assert.strictEqual(second.total, 20)
      const [, kept] =
        /saved by taps version 1, but this is taps version 2\. It was kept in (.*)\. Start taps version 1/
          .exec(second.warnings.join())!
      assert.isTrue(Fs.existsSync(join(kept!, "group.json")))
      assert.strictEqual((await play(directory, taps(1, 1), 1)).total, 6)
    }))

  slow(it)(
    "keeps its term and vote while another game or version runs, even if a move was interrupted",
    () =>
      inDirectory(async (directory) => {
        const stored = await store(directory, taps(1, 1), tap("tap"))
        for (const other of [taps(1, 1, "other"), taps(2, 1)]) {
          assert.isNull(await load(directory, other))
          // The state after a crash between the two renames, in either direction.
          const [aside] = Fs.readdirSync(join(directory, "aside"))
          Fs.renameSync(join(directory, "aside", aside!, "group.json"), join(directory, "group.json"))
          if (other.name === "other") assert.isNull(await load(directory, other))
          assert.deepStrictEqual(await load(directory, taps(1, 1)), stored)
        }
        assert.deepStrictEqual(Fs.readdirSync(join(directory, "aside")), [])
      })
  )

  it.each(["bytes", "days"])(
    "is listed while set aside, and expires oldest first by %s with its membership",
    (unit) =>
      inDirectory(async (directory) => {
        const listed = () => Effect.runPromise(AsideRetention.list(directory))
        await store(directory, taps(1, 1), tap("tap"))
        const second = await store(directory, taps(2, 1), tap("tap"))
        await load(directory, taps(3, 1))
        const old = (await listed()).find(({ version }) => version === 1)!
        Fs.utimesSync(old.path, 1_000, 1_000)
        Fs.cpSync(old.path, `${old.path}.backup`, { recursive: true })
        const logs = await listed()
        assert.deepStrictEqual(logs.map(({ game, version }) => [game, version]), [["taps", 1], ["taps", 2]])

        const lines: Array<string> = []
        const keep = unit === "bytes" ? { bytes: logs[1]!.bytes } : { days: 30 }
        await Layer.build(RaftGroupStorageKept.layer({ directory, thread, keep })).pipe(
          Effect.scoped,
          Effect.provide(CurrentGame.layer(taps(3, 1))),
          Effect.provide(
            Logger.replace(Logger.defaultLogger, Logger.make(({ message }) => lines.push(String(message))))
          ),
          Effect.runPromise
        )
        assert.deepStrictEqual(lines, [
          `Retention has removed ${old.path}, a match of taps version 1 that was set aside.`
        ])
        assert.deepStrictEqual(Fs.readdirSync(join(directory, "aside")).sort(), [`${old.id}.backup`, logs[1]!.id])
        assert.isNull(await load(directory, taps(1, 1)))
        assert.isFalse(Fs.existsSync(join(directory, "group.json")))
        assert.deepStrictEqual(await load(directory, taps(2, 1)), second)
      })
  )

  it("without a recorded game is adopted only by a game whose schemas fit it", () =>
    inDirectory(async (directory) => {
      const stored = await store(directory, taps(1, 1), tap("tap"))
      editGroupFile(directory, { game: undefined })
      const before = contentsOf(directory)
      const claps = { ...taps(1, 1, "claps"), Input: Schema.Literal("clap") }
      assert.match(String(await load(directory, claps)), /does not fit the schemas of claps version 1/)
      assert.deepStrictEqual(contentsOf(directory), before)
      assert.deepStrictEqual(await load(directory, taps(1, 1)), stored)
      assert.isNull(await load(directory, taps(2, 10)))
    }))

  it("from a newer release is refused and left untouched", () =>
    inDirectory(async (directory) => {
      await store(directory, taps(1, 1), { ...tap("tap"), format: 6 })
      for (const subject of [/^The match in .* has format 6/, /group\.json has format 4/]) {
        const before = contentsOf(directory)
        const refusal = String(await load(directory, taps(1, 1)))
        assert.match(refusal, subject)
        assert.include(refusal, "Upgrade hostless")
        assert.deepStrictEqual(contentsOf(directory), before)
        editGroupFile(directory, { hostless: 4 })
      }
    }))
})

it("a newer entry or snapshot from a peer stops the node instead of being skipped", () => {
  const former = {
    name: "taps",
    ordering: "committed",
    State: Schema.Int,
    Input: Schema.Literal("tap"),
    initial: () => 0
  }
  const layer = Layer.provide(Rooms.layer, CurrentGame.layer(varied(taps(1, 1), { formerRules: [former] })))
  const machine = Effect.runSync(Effect.provide(Rooms.Rooms, layer)).machine()
  const newer = encodeBody({ format: 6 }, "msgpack")
  assert.throws(() => machine.apply(newer), /An entry of the Raft log has format 6/)
  assert.throws(() => machine.restore(newer), /A snapshot of the Raft log has format 6/)
  assert.deepStrictEqual(decodeOutcomes(machine.apply(encodeBody(tap("tap"), "msgpack"))), ["nothing"])
})

it("an identity from a newer release is refused and left untouched", () =>
  inDirectory(async (directory) => {
    const path = join(directory, NodeIdentityKept.fileName)
    Fs.writeFileSync(path, `{"hostless":2}`)
    const start = Effect.scoped(Layer.build(NodeIdentityKept.layer({ directory })))
    assert.match((await Effect.runPromise(Effect.flip(start))).detail, /identity\.json has format 2.* Upgrade hostless/)
    assert.strictEqual(Fs.readFileSync(path, "utf8"), `{"hostless":2}`)
  }))

describe("a log that another history replaces", () => {
  it("is kept whole, never returns, and is subject to retention", async () => {
    const directory = Fs.mkdtempSync(join(tmpdir(), "hostless-test-"))
    onTestFinished(() => Fs.rmSync(directory, { recursive: true }))
    const game = taps(1, 1)
    const stored = await store(directory, game, { node: idOf(1), wishes: [] })
    const using = <A, E>(at: string, use: (storage: RaftGroupStorage["Type"]) => Effect.Effect<A, E>) =>
      Effect.runPromise(Effect.provide(Effect.flatMap(RaftGroupStorage, use), storageOf(at, game)))
    const next = { group: GroupId.make("bbbbbbbbbbbbbbbb"), welcomedAt: 3 }
    const { place } = await using(
      directory,
      (one) => Effect.zipLeft(one.setAside!, one.begin(next, fresh(initial([]))))
    )

    const copy = await using(place, ({ last }) => Effect.flatMap(last, (found) => found!.storage.load))
    assert.deepStrictEqual([copy!.hardState, copy!.entries.length], [stored.hardState, stored.entries.length])
    Fs.rmSync(join(directory, "group.json"))
    assert.isNull(await using(directory, ({ last }) => last))
    const [listed] = await Effect.runPromise(AsideRetention.list(directory))
    const later = varied(taps(2, 1), { migrations: { 1: (old) => old } })
    assert.deepStrictEqual([listed!.path, AsideRetention.isMigratable(later, listed!)], [place, false])
    await Effect.runPromise(Effect.scoped(AsideRetention.retain(directory, { bytes: 1 }, later)))
    assert.isEmpty(Fs.readdirSync(join(directory, "aside")))
  })
})
