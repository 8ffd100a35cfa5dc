/** A room that cannot be stored or read costs only itself. */
import { Effect, Layer, Logger, LogLevel, Schema } from "effect"
import type { YieldWrap } from "effect/Utils"
import { assert, describe, it } from "vitest"
import { after } from "../../../src/core/journal/Recorded.ts"
import * as Replay from "../../../src/core/replay/Replay.ts"
import { verify } from "../../../src/core/replay/Verify.ts"
import * as Room from "../../../src/core/Room.ts"
import { type AnyGame, define } from "../../../src/games/Game.ts"
import { MemoryDisk } from "../../../src/layers/journal/JournalMemory.ts"
import * as JournalOver from "../../../src/layers/journal/JournalOver.ts"
import type { RoomId } from "../../../src/protocol/Ids.ts"
import { ClusterConfig } from "../../../src/services/ClusterConfig.ts"
import { CurrentGame } from "../../../src/services/CurrentGame.ts"
import * as VirtualTime from "../../../src/simulation/time/VirtualTime.ts"
import { reignOf } from "../../core/logs.ts"
import { rarely } from "../../setup/often.ts"

const Note = Schema.Struct({ text: Schema.String.pipe(Schema.maxLength(4_000)) })
const game = define({
  name: "spreading",
  version: 1,
  tickRate: 10,
  ordering: "tick",
  seats: { min: 1, max: 1 },
  State: Schema.Struct({ last: Note, score: Schema.Int }),
  Input: Note,
  initial: () => ({ last: { text: "" }, score: 0 }),
  join: (state) => state,
  leave: (state) => state,
  step: (state, inputs) => Object.assign({}, state, ...inputs.flatMap(({ input }) => [{ last: input }, input])),
  view: () => null,
  outcome: () => ({ standings: [], winner: null, over: false })
})

const reign = reignOf(1)
const nested = (depth: number): unknown => depth === 0 ? 0 : [nested(depth - 1)]

const open = Effect.fnUntraced(function*(disk: MemoryDisk, rules: AnyGame = game) {
  const warnings: Array<string> = []
  const journal = yield* JournalOver.make(disk, {}).pipe(Effect.provide([
    ClusterConfig.layer(),
    CurrentGame.layer(rules),
    Layer.merge(
      Logger.replace(Logger.defaultLogger, Logger.make(({ message }) => warnings.push(String(message)))),
      Logger.minimumLogLevel(LogLevel.Warning)
    )
  ]))
  /** Appends events without the boundary's checks, as earlier releases did. */
  const room = (name: string) => {
    const opened = Room.numbered({ _tag: "opened", room: name as RoomId, seed: 1 }, null)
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
  return { journal, room, left, found, warnings }
})

/** Plays three rooms for this many ticks, with these inputs in the middle room, and restarts after a crash. */
const play = Effect.fnUntraced(function*(ticks: number, inputs: (tick: number) => Array<unknown>) {
  const node = yield* open(new MemoryDisk())
  const [before, spoilt, behind] = ["before", "spoilt", "behind"].map(node.room)
  for (let tick = 0; tick < ticks; tick++) {
    before!.tick({ text: `a${tick}` })
    spoilt!.tick(...inputs(tick))
    behind!.tick({ text: `b${tick}` })
    yield* Effect.sleep(100)
  }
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
    "is nested too deeply to be read": { text: "", pad: nested(61) },
    "has the key __proto__": { text: "", pad: JSON.parse("{\"__proto__\":1}") }
  }
  for (const [what, input] of Object.entries(faults)) {
    for (const [when, ticks] of [["before", 20], ["after", 120]] as const) {
      test(`if a room's input ${what}, in a crash ${when} the next checkpoint`, function*() {
        const { found, left, warnings } = yield* play(ticks, once(input))
        assert.match(warnings.join(), /is damaged in room "spoilt", but not in any other room/)
        assert.notProperty(found("spoilt")?.game ?? {}, "pad")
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
      const [spoilt, other] = ["spoilt", "other"].map(node.room)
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
      if (when === "before") {
        return void assert.match(warnings.join(), /is damaged in room "spoilt", but not in any other/)
      }
      assert.match(node.warnings.join(), /Room "spoilt" cannot be stored/)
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
    assert.match(warnings.join(), /room "spoilt", whose state does not match the State schema.*other rooms continue/)
    assert.isUndefined(found("spoilt"))
    const second = yield* open(left())
    assert.isEmpty(second.warnings)
    second.room("later").tick()
    yield* Effect.sleep(100)
    const third = yield* open(second.left(), { ...game, State: Schema.Struct({ last: Note, score: Schema.Number }) })
    assert.deepEqual(third.found("spoilt"), spoilt)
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
  assert.propertyVal(spoilt.game, "score", 129)
  const file = Replay.encode(game, Replay.seal(game, yield* journal.read("spoilt-00000001")))
  assert.isNull(verify(game, Replay.decode(game, file) as Replay.Replay))
})
