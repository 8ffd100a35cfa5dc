/** A log that a node cannot use is kept, reported and listed, and is continued by the node that can. */
import { Effect, Layer, Logger, LogLevel } from "effect"
import { assert, describe, it } from "vitest"
import type { AnyGame } from "../../../../src/games/Game.ts"
import * as NodeIdentityFixed from "../../../../src/layers/network/identity/NodeIdentityFixed.ts"
import { MemoryDisk } from "../../../../src/layers/peer/journal/JournalMemory.ts"
import * as JournalOver from "../../../../src/layers/peer/journal/JournalOver.ts"
import * as Reading from "../../../../src/layers/peer/journal/Reading.ts"
import { CurrentGame } from "../../../../src/services/host/CurrentGame.ts"
import { ClusterConfig, type ClusterSettings } from "../../../../src/services/node/ClusterConfig.ts"
import { JournalError } from "../../../../src/services/storage/Journal.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { invitation, otherInvitation } from "../../network/private/nodes.ts"
import { idOf } from "../../node/mesh/cluster.ts"
import { tallyOf } from "../../node/mesh/tally.ts"
import { matchOf } from "./disks.ts"

const tally = tallyOf()
const played = matchOf(tally, 50)
const [match, last] = ["main-00000007", played.at(-1)!.state]

interface Start extends JournalOver.Options, Pick<ClusterSettings, "guest" | "invitation"> {
  readonly game?: AnyGame
  readonly cluster?: string
  readonly node?: number
}

/** Opens the journal, plays `events` events of the match, and is killed. Returns the disk as it is then. */
const run = Effect.fnUntraced(
  function*(
    disk: MemoryDisk,
    { cluster = "lan", game = tally, guest, invitation, node = 1, ...options }: Start = {},
    events = 0
  ) {
    const warnings: Array<string> = []
    const journal = yield* JournalOver.make(disk, options).pipe(
      Effect.provide([
        ClusterConfig.layer({ cluster, guest, invitation }),
        CurrentGame.layer(game),
        NodeIdentityFixed.layer({ peerId: idOf(node) }),
        Layer.merge(
          Logger.replace(Logger.defaultLogger, Logger.make(({ message }) => warnings.push(String(message)))),
          Logger.minimumLogLevel(LogLevel.Warning)
        )
      ])
    )
    const own = matchOf(game, 50)
    if (events > 0) journal.append(own[0]!.before, null)
    for (const { event, state } of own.slice(0, events)) {
      journal.append(state, event)
      yield* Effect.sleep(20)
    }
    const left = new MemoryDisk()
    for (const [name, file] of disk.files) left.files.set(name, { ...file, writes: [...file.writes] })
    return { left, warnings: warnings.join("\n"), rooms: journal.found.rooms, listed: yield* journal.recordings }
  },
  Effect.scoped
)

const stored = Effect.suspend(() => Effect.map(run(new MemoryDisk(), {}, played.length), ({ left }) => left))
const logOf = ({ files }: MemoryDisk) => [...files].find(([name]) => name.endsWith(".log"))!
const version2 = { game: { ...tally, version: 2 } }

describe("a stored match", () => {
  const others: ReadonlyArray<readonly [string, Start, RegExp]> = [
    ["another version", version2, /version 1 of tally, but this is version 2.*Start the version/],
    ["another game", { game: { ...tally, name: "other" } }, /saved by tally, not by other/],
    ["another cluster name", { cluster: "class" }, /--cluster lan to continue/],
    ["an invitation to join", { invitation, guest: true }, /without --join to continue/],
    ["another identity", { node: 2 }, /identity\.json to continue/]
  ]
  for (const [what, other, warning] of others) {
    it(`is set aside by a start with ${what}, and continues afterwards`, () =>
      VirtualTime.runSync(Effect.gen(function*() {
        const once = yield* run(yield* stored, other)
        assert.isEmpty(once.rooms)
        assert.match(once.warnings, warning)
        assert.include([...once.left.files.keys()], /kept there as (\S+)\./.exec(once.warnings)![1])
        assert.deepEqual(once.listed.map(({ id, note }) => [id, note]), [[match, "aside"]])
        assert.equal((yield* Reading.read(once.left, tally, match)).at(-1)!.last, last.seq)
        const twice = yield* run(once.left, other)
        assert.deepInclude(twice, { rooms: [], warnings: "" })
        const back = yield* run(twice.left)
        assert.deepInclude(back, { rooms: [last], warnings: "" })
        assert.deepEqual(back.listed.map(({ id, note }) => [id, note]), [[match, undefined]])
      })))
  }

  it("of each of two versions continues whenever that version starts", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const first = yield* run((yield* run(yield* stored, version2, 10)).left)
      assert.deepEqual(first.rooms, [last])
      assert.deepEqual((yield* run(first.left, version2)).rooms, [matchOf(version2.game, 50)[9]!.state])
    })))

  it("is left where it is while the disk is too full to move it", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const full = new MemoryDisk({ write: new JournalError({ reason: "disk", detail: "full" }), sync: Effect.void })
      for (const [name, file] of (yield* stored).files) full.files.set(name, file)
      assert.deepEqual((yield* run((yield* run(full, { cluster: "class" })).left)).rooms, [last])
    })))

  it("that was set aside is removed by retention, with a warning", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const { listed, warnings } = yield* run((yield* run(yield* stored, version2)).left, {
        ...version2,
        keep: { bytes: 1 }
      })
      assert.isEmpty(listed)
      assert.match(warnings, /Retention has removed \S+\.aside/)
    })))

  it("moves to a new invitation with its founder, and then belongs to that invitation", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const { left, rooms } = yield* run(yield* stored, { invitation })
      const again = yield* run(left, { invitation, guest: true })
      assert.deepEqual([rooms, again.rooms], [[last], [last]])
      assert.deepEqual((yield* run(again.left, { invitation: otherInvitation, guest: true })).rooms, [])
    })))

  it("that was set aside in an open cluster still returns after the cluster has become private", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const open = yield* run(yield* stored, version2)
      const moved = yield* run(open.left, { ...version2, invitation })
      assert.deepEqual((yield* run(moved.left, { invitation })).rooms, [last])
    })))

  it("of a release that did not record its cluster is continued", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const disk = yield* stored
      assert.isTrue(disk.files.delete("owner"))
      assert.deepInclude(yield* run(disk, { cluster: "class" }), { rooms: [last], warnings: "" })
    })))

  const damages: Record<string, (writes: Array<Uint8Array>) => Array<Uint8Array>> = {
    "has a flipped bit": (writes) => writes.with(20, writes[20]!.with(6, writes[20]![6]! ^ 4)),
    "is garbage": () => [new TextEncoder().encode("not a journal at all")],
    "is all zeros": () => [new Uint8Array(500)],
    "is empty": () => []
  }
  for (const [what, damage] of Object.entries(damages)) {
    it(`whose log ${what} keeps that file byte for byte, and lists it`, () =>
      VirtualTime.runSync(Effect.gen(function*() {
        const disk = yield* stored
        const [name, file] = logOf(disk)
        file.writes = damage(file.writes)
        const bytes = yield* disk.read(name)
        const { left, listed, warnings } = yield* run(disk)
        assert.deepEqual(yield* left.read(/is damaged.*kept there as (\S+)\./.exec(warnings)![1]!), bytes)
        assert.deepEqual(listed.map(({ note }) => note), ["damaged"])
        assert.equal((yield* run(left)).warnings, "")
      })))
  }

  it("whose log was deleted is reported as missing", () =>
    VirtualTime.runSync(Effect.gen(function*() {
      const disk = yield* stored
      disk.files.delete(logOf(disk)[0])
      assert.match((yield* run(disk)).warnings, /is missing/)
    })))
})
