/** A room that cannot be stored or read costs only itself. */
import { Effect, Layer, Logger, LogLevel, Schema } from "effect"
import type { YieldWrap } from "effect/Utils"
import { assert, describe, it } from "vitest"
import { marksOf } from "../../../../src/core/diagnosis/replay/Marks.ts"
import * as Replay from "../../../../src/core/diagnosis/replay/Replay.ts"
import { verify } from "../../../../src/core/diagnosis/replay/Verify.ts"
import { install } from "../../../../src/core/host/faults/TimeLimit.ts"
import { rulesOf } from "../../../../src/core/host/RulesId.ts"
import { withFailed } from "../../../../src/core/room/Actions.ts"
import { ownState } from "../../../../src/core/room/context/OwnState.ts"
import { after } from "../../../../src/core/room/Recorded.ts"
import * as Room from "../../../../src/core/room/Room.ts"
import { type AnyGame, game as gameOf, type SeatInput, withoutDraft } from "../../../../src/entries/games.ts"
import { migrate } from "../../../../src/games/Migrate.ts"
import * as RuleTimeouts from "../../../../src/layers/hosting/process/RuleTimeouts.ts"
import { MemoryDisk } from "../../../../src/layers/peer/journal/JournalMemory.ts"
import * as JournalOver from "../../../../src/layers/peer/journal/JournalOver.ts"
import type { RoomId } from "../../../../src/protocol/Ids.ts"
import { CurrentGame } from "../../../../src/services/host/CurrentGame.ts"
import { ClusterConfig } from "../../../../src/services/node/ClusterConfig.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { reignOf } from "../../../core/logs.ts"
import type { Definition } from "../../../setup/definition.ts"
import { rarely } from "../../../setup/slow.ts"

const Note = Schema.Struct({ text: Schema.String.pipe(Schema.maxLength(4_000)) })

const spread = (state: object, inputs: ReadonlyArray<SeatInput<object>>) =>
  Object.assign({}, state, ...inputs.flatMap(({ input }) => [{ last: input }, input]))

/** Its `step` returns the next state, so that nothing copies or checks what an input brings into it. */
const spreading = (changes: Definition = {}): AnyGame =>
  gameOf({
    name: "spreading",
    tickRate: 10,
    players: { max: 1 },
    State: Schema.Struct({ last: Note, score: Schema.Int }),
    Input: Note,
    setup: () => ({ last: { text: "" }, score: 0 }),
    step: withoutDraft(spread),
    view: () => null,
    ...changes as {}
  })
const game = spreading()

const reign = reignOf(1)
const nested = (depth: number): unknown => depth === 0 ? 0 : [nested(depth - 1)]

const open = Effect.fnUntraced(function*(disk: MemoryDisk, rules: AnyGame = game, options: JournalOver.Options = {}) {
  const warnings: Array<string> = []
  const journal = yield* JournalOver.make(disk, options).pipe(Effect.provide([
    ClusterConfig.layer(),
    CurrentGame.layer(rules),
    Layer.merge(
      Logger.replace(Logger.defaultLogger, Logger.make(({ message }) => warnings.push(String(message)))),
      Logger.minimumLogLevel(LogLevel.Warning)
    )
  ]))
  /** Appends events without the boundary's checks, as earlier releases did. */
  const room = (name: string, marks: object = {}) => {
    const opened = Room.numbered(
      { _tag: "opened", room: name as RoomId, seed: 1, rules: rulesOf(game), ...marks },
      null
    )
    const one = {
      state: Room.apply(game, null, opened, reign) as Room.RoomState,
      append: (draft: object) => {
        const event = Room.numbered(draft as Room.Draft, one.state)
        journal.append(one.state = after(game, one.state, event), event)
      },
      tick: (...inputs: Array<unknown>) =>
        one.append({
          _tag: "tick",
          inputs: inputs.map((input, at) => [1, one.state.seats[0]!.lastInput + at + 1, input])
        })
    }
    journal.append(one.state, null)
    const profile = { name: "Ada", color: "#123456" }
    one.append({ _tag: "seated", seat: 1, tokenHash: "1".repeat(64), profile, node: reign.host })
    return one
  }
  /** The disk after a crash. */
  const left = () => {
    const copy = new MemoryDisk()
    for (const [name, file] of disk.files) copy.files.set(name, { ...file, writes: [...file.writes] })
    return copy
  }
  const found = (name: string) => journal.found.rooms.find(({ room }) => room === name)
  const blocked = (journal.found.blocked ?? []).map(({ room, seq }) => [room, seq])
  return { blocked, journal, room, left, found, warnings }
})

/** Plays three rooms for this many ticks, with these inputs in the middle room, and restarts after a crash. */
const play = Effect.fnUntraced(function*(ticks: number, inputs: (tick: number) => Array<unknown>) {
  const node = yield* open(new MemoryDisk())
  const [before, spoilt, behind] = ["before", "spoilt", "behind"].map((name) => node.room(name))
  for (let tick = 0; tick < ticks; tick++) {
    before!.tick({ text: `a${tick}` })
    spoilt!.tick(...inputs(tick))
    behind!.tick({ text: `b${tick}` })
    yield* Effect.sleep(100)
  }
  yield* Effect.sleep(1_000)
  assert.isNull(node.journal.trouble())
  const again = yield* open(node.left())
  assert.deepEqual([again.found("before"), again.found("behind")], [before!.state, behind!.state])
  return { ...again, spoilt: spoilt!.state }
})

const once = (input: unknown) => (tick: number) => tick === 5 ? [input] : []
const test = (name: string, body: () => Generator<YieldWrap<Effect.Effect<unknown, unknown, unknown>>, void, never>) =>
  it(name, () => VirtualTime.runSync(Effect.scoped(Effect.gen(body)) as Effect.Effect<void>))

describe("the other rooms keep their matches", () => {
  const faults: Record<string, unknown> = {
    "is nested too deeply to be read": { text: "", pad: nested(60) },
    "has the key __proto__": { text: "", pad: JSON.parse("{\"__proto__\":1}") }
  }
  for (const [what, input] of Object.entries(faults)) {
    for (const [when, ticks] of [["before", 20], ["after", 120]] as const) {
      test(`if a room's input ${what}, in a crash ${when} the next checkpoint`, function*() {
        const { blocked, found, left, spoilt, warnings } = yield* play(ticks, once(input))
        assert.match(warnings.join(), /Room "spoilt" cannot be continued: its .* cannot be (decoded|stored)/)
        assert.deepEqual(blocked, [["spoilt", spoilt.seq]])
        assert.notProperty(ownState(found("spoilt")?.game) ?? {}, "pad")
        assert.isEmpty((yield* open(left())).warnings)
      })
    }
  }

  test("and so does a room whose input has keys that are special in JavaScript", function*() {
    for (const ticks of [20, 120]) {
      const { found, spoilt, warnings } = yield* play(ticks, once({ text: "", pad: { constructor: 1, toJSON: 1 } }))
      assert.deepEqual([found("spoilt"), warnings], [spoilt, []])
    }
  })

  for (const [when, ticks] of [["before", 20], ["after", 120]] as const) {
    test(`if a room's input cannot be encoded, in a crash ${when} the next checkpoint`, function*() {
      const node = yield* open(new MemoryDisk())
      const [spoilt, other] = ["spoilt", "other"].map((name) => node.room(name))
      // The rules would throw on this input, so the state comes from one that they accept.
      const eventWith = (input: unknown) =>
        Room.numbered({ _tag: "tick", inputs: [[1, 1, input]] } as object as Room.Draft, spoilt!.state)
      const [event, accepted] = [eventWith({ text: "", pad: Symbol.iterator }), eventWith({ text: "" })]
      node.journal.append(spoilt!.state = after(game, spoilt!.state, accepted), event)
      for (let tick = 0; tick < ticks; tick++) {
        for (const room of [spoilt!, other!]) room.tick({ text: `${tick}` })
        yield* Effect.sleep(100)
      }
      const { found, warnings } = yield* open(node.left())
      assert.deepEqual([node.journal.trouble(), found("other")], [null, other!.state])
      assert.isEmpty(warnings)
      if (when === "after") assert.match(node.warnings.join(), /Room "spoilt" cannot be stored/)
      assert.deepEqual(found("spoilt"), spoilt!.state)
    })
  }

  rarely(() =>
    test("if a room's input is larger than a frame", function*() {
      assert.match((yield* play(8, once({ text: "", pad: new Uint8Array(2 ** 24) }))).warnings.join(), /room "spoilt"/)
    })
  )

  test("if a room's state does not match the schema, and that room returns with a schema that it matches", function*() {
    const { found, left, spoilt, warnings } = yield* play(120, once({ text: "", score: 0.5 }))
    assert.match(warnings.join(), /Room "spoilt" cannot be continued: the state does not match the State schema/)
    assert.isUndefined(found("spoilt"))
    const second = yield* open(left())
    assert.isEmpty(second.warnings)
    assert.deepEqual(second.blocked, [["spoilt", spoilt.seq]])
    second.room("later").tick()
    yield* Effect.sleep(100)
    const third = yield* open(second.left(), spreading({ State: Schema.Struct({ last: Note, score: Schema.Number }) }))
    assert.deepEqual(third.found("spoilt"), spoilt)
    assert.isEmpty(third.blocked)
    assert.sameMembers(third.journal.found.rooms.map(({ room }) => room), ["before", "spoilt", "behind", "later"])
  })
})

test("a room with more input between two checkpoints than one record holds is stored whole", function*() {
  const large = Array.from({ length: 6 }, () => ({ text: "語".repeat(4_000) }))
  const { found, journal, spoilt, warnings } = yield* play(105, () => large)
  assert.deepEqual([found("spoilt"), warnings], [spoilt, []])
  const segments = yield* journal.read("spoilt-00000001")
  assert.deepEqual([segments[0]!.first, segments.at(-1)!.last], [2, spoilt.seq])
})

test("inputs that an earlier release logged with extra fields are applied and verified as they were", function*() {
  const { found, journal, spoilt, warnings } = yield* play(130, (tick) => [{ text: "", score: tick }])
  assert.deepEqual([found("spoilt"), warnings], [spoilt, []])
  assert.propertyVal(ownState(spoilt.game), "score", 129)
  const file = Replay.encode(game, Replay.seal(game, yield* journal.read("spoilt-00000001")))
  assert.isNull(verify(game, Replay.decode(game, file) as Replay.Replay))
})

describe("rules that have been edited since a crash, without a fingerprint,", () => {
  const throws = (): never => {
    throw new Error("a typo")
  }
  const loops = (): never => {
    for (;;) continue
  }
  const edited = (fail: () => never): AnyGame =>
    spreading({ step: withoutDraft((state, inputs) => state.last.text === "trap" ? fail() : spread(state, inputs)) })
  /** The first tick shares its write with the seat. */
  const recordedSeq = 3
  const limited = Effect.acquireRelease(Effect.sync(() => install(RuleTimeouts.make(100))), Effect.sync)
  const crash = Effect.fnUntraced(function*(name = "spoilt") {
    const [node, marks] = [yield* open(new MemoryDisk()), { isTried: true }]
    const [spoilt, other] = [node.room(name, marks), node.room("other", marks)]
    for (const text of ["a", "trap", "b", "c"]) {
      spoilt.tick({ text })
      other.tick({ text: "x" })
      yield* Effect.sleep(100)
    }
    return { disk: node.left(), spoilt: spoilt.state, other: other.state }
  })

  for (const [what, fail] of Object.entries({ throws, loops })) {
    test(`block a room in which a rule ${what}, and it returns whole after a fix`, function*() {
      yield* limited
      const { disk, other, spoilt } = yield* crash()
      const first = yield* open(disk, edited(fail))
      assert.match(first.warnings.join(), /Room "spoilt" cannot be continued: .*(a typo|did not return).*To give up/)
      const second = yield* open(first.left(), edited(fail), { keep: { bytes: 1 } })
      for (const { blocked, journal: { found } } of [first, second]) {
        assert.deepEqual([blocked, found.rooms, found.ends], [[["spoilt", recordedSeq]], [other], []])
      }
      const fixed = yield* open(second.left())
      assert.deepEqual([fixed.blocked, fixed.found("spoilt"), fixed.found("other")], [[], spoilt, other])
      assert.notMatch([...fixed.left().files.keys()].join(), /blocked/)
      assert.isNull(verify(game, Replay.seal(game, yield* fixed.journal.read("spoilt-00000001"))))
    })
  }

  test("leave its last record to a later version", function*() {
    const { left } = yield* open((yield* crash()).disk, edited(throws), { keep: { bytes: 1 } })
    const { blocked, found } = yield* open(left(), spreading({ version: 2, migrations: { 1: throws } }))
    assert.deepEqual([blocked, found("spoilt")?.seq], [[], recordedSeq])
  })

  test("free the name if its file is deleted, and in a version without a migration", function*() {
    const { left, warnings } = yield* open((yield* crash()).disk, edited(throws))
    assert.isEmpty((yield* open(left(), { ...game, version: 2 })).blocked)
    const disk = left()
    assert.isTrue(disk.files.delete(/move (\S+)/.exec(warnings.join())![1]!))
    assert.isEmpty((yield* open(disk, edited(throws))).blocked)
  })

  test("bring the main room back in place of a shorter stand-in", function*() {
    const { disk, spoilt } = yield* crash("main")
    const broken = yield* open(disk, edited(throws))
    broken.room("main", { seed: 2 })
    yield* Effect.sleep(100)
    assert.deepEqual((yield* open(broken.left())).found("main"), spoilt)
  })

  test("fail a migration that loops", function*() {
    yield* limited
    const result = migrate(spreading({ version: 2, migrations: { 1: loops } }), 1, {
      ...(yield* crash()).spoilt,
      secret: "0".repeat(32)
    })
    assert.match(String(result), /cannot be migrated.*did not return/)
  })
})

test("a log with verdicts is restored, exported and verified", function*() {
  const node = yield* open(new MemoryDisk())
  const room = node.room("table", { isTried: true })
  const suspended = { _tag: "suspended", rule: "step", atMs: 1 }
  const failed = withFailed({ _tag: "actions", by: 1, actions: ["x"] }, 0)
  for (const draft of [failed, suspended, { _tag: "resumed", atMs: 2 }, suspended, { _tag: "restarted", atMs: 3 }]) {
    room.append(draft)
    room.tick({ text: draft._tag })
    yield* Effect.sleep(100)
  }
  const { found, journal } = yield* open(node.left())
  assert.deepEqual([found("table"), room.state.restarts], [room.state, 1])
  const replay = Replay.seal(game, yield* journal.read("table-00000001"))
  assert.isNull(verify(game, Replay.encode(game, replay), { twice: true }))
  assert.deepEqual([...marksOf(game, replay)].flatMap((mark) => mark?.kind ?? []), ["joined"])
})
