/** Mistakes in a game's rules are reported with their field, value or line. */
// oxlint-disable typescript/no-explicit-any -- each test has its own rules and states
import { Effect, Either, Logger, Option, Schema } from "effect"
import { assert, describe, it } from "vitest"
import { type Development, withDevelopment } from "../../src/core/host/faults/Development.ts"
import { withOwnState } from "../../src/core/room/context/OwnState.ts"
import type { RoomState } from "../../src/core/room/Room.ts"
import { type AnyGame, game as gameOf, games, withoutDraft } from "../../src/entries/games.ts"
import { contentCheck } from "../../src/games/StateProblems.ts"
import * as StateAudit from "../../src/layers/hosting/StateAudit.ts"
import { watching } from "../../src/programs/rules/MutationWatch.ts"
import * as Simulation from "../../src/tools/simulation/Simulation.ts"
import * as VirtualTime from "../../src/tools/simulation/time/VirtualTime.ts"
import { advance, makeCluster } from "../layers/node/mesh/cluster.ts"

const tallyWith = (changes: object = {}): AnyGame =>
  gameOf({
    name: "tally",
    State: Schema.Struct({ mark: Schema.Int, ticks: Schema.NonNegativeInt }),
    setup: () => ({ mark: 0, ticks: 0 }),
    step: (state) => state.ticks++,
    bot: () => null,
    ...changes
  })
const tally = tallyWith()

const holding = (field: Schema.Schema.AnyNoContext, value: unknown): AnyGame =>
  tallyWith({ State: Schema.Struct({ bag: Schema.Struct({ field }) }), setup: () => ({ bag: { field: value } }) })

const logTo = (lines: Array<string>) =>
  Effect.provide(Logger.replace(Logger.defaultLogger, Logger.make(({ message }) => void lines.push(String(message)))))

class Point extends Schema.Class<Point>("Point")({ x: Schema.Int }) {}

describe("game", () => {
  it.each<[string, Schema.Schema.AnyNoContext, unknown]>([
    [" to be an instance of Map", Schema.MapFromSelf({ key: Schema.String, value: Schema.Int }), new Map()],
    [" to be an instance of Set", Schema.Set(Schema.Int), new Set()],
    [" to be an instance of Date", Schema.Date, new Date(0)],
    [" to be an instance of Point", Point, new Point({ x: 1 })],
    [" to be an instance of Float32Array", Schema.instanceOf(Float32Array), new Float32Array(1)],
    [" to be an instance of a class", Schema.OptionFromSelf(Schema.Int), Option.none()],
    [" to be a bigint", Schema.PositiveBigIntFromSelf, 1n],
    [" to be undefined", Schema.Undefined, undefined],
    [".1 to be a bigint", Schema.Tuple(Schema.Int, Schema.BigInt), [1, 1n]]
  ])("refuses a schema that requires field%s", (text, field, value) => {
    assert.throws(
      () => holding(field, value),
      TypeError,
      new RegExp(`state.bag.field${text.replace(" to be", " (is|to be)")}`)
    )
  })

  it.each<[string, Schema.Schema.AnyNoContext, unknown]>([
    ["an optional field", Schema.Struct({ a: Schema.optional(Schema.Int) }), {}],
    ["a union with a plain member", Schema.NullOr(Schema.DateFromSelf), null],
    ["bytes", Schema.instanceOf(Uint8Array), new Uint8Array(1)],
    ["a transformation to plain data", Schema.NumberFromString, 1],
    ["a declaration of plain data", Schema.declare(Array.isArray), []],
    ["anything", Schema.Unknown, {}]
  ])("accepts %s", (_, field, value) => {
    assert.doesNotThrow(() => holding(field, value))
  })
})

describe("the check of a state", () => {
  const circular: Array<unknown> = []
  circular.push(circular)

  it.each<[unknown, string]>([
    [{ a: undefined }, "state.a is undefined"],
    [{ a: Array(1) }, "state.a.0 is undefined"],
    [{ a: [{ b: 7n }] }, "state.a.0.b is a bigint (7n)"],
    [{ a: new Map() }, "state.a is an instance of Map"],
    [{ a: () => 1 }, "state.a is a function"],
    [JSON.parse("{\"__proto__\":1}"), "state.__proto__ is a reserved key"],
    [circular, "is circular"]
  ])("names a value that is not plain data (%#)", (state, text) => {
    assert.include(contentCheck({ State: Schema.Any })(state), text)
  })

  it("accepts the built-in games", () => {
    for (const game of Object.values(games)) assert.isNull(contentCheck(game)(game.initial(1, undefined)))
  })
})

describe("a host", () => {
  const roomOf = (game: unknown, room = "main") => ({ room, clock: 1, game }) as RoomState
  const logsOf = (State: Schema.Schema.AnyNoContext, calls: number, rooms: () => ReadonlyArray<RoomState>) => {
    const [lines, audit] = [[] as Array<string>, StateAudit.make({ ...tally, State }, true)]
    for (let call = 0; call < calls; call++) Effect.runSync(logTo(lines)(audit(rooms())))
    return lines
  }

  it("names the room and the field once, even among many rooms", () => {
    const rooms = Array.from({ length: 100 }, (_, n) => roomOf({ health: n === 77 ? 50.5 : 1 }, `room-${n}`))
    const lines = logsOf(Schema.Struct({ health: Schema.Int }), 40, () => rooms)
    assert.lengthOf(lines, 1)
    assert.match(lines[0]!, /"room-77".*health: Expected an integer/)
  })

  it.each([
    [3_000_000, /^$/],
    [3_500_000, /"main" is getting large: it is 3\.34 MiB/],
    [4_500_000, /"main" is too large: it is 4\.29 MiB, and the limit is 4 MiB/]
  ])("compares a state of %d bytes with the limit", (bytes, expected) => {
    assert.match(logsOf(Schema.Any, 1, () => [roomOf(new Uint8Array(bytes))]).join(), expected)
  })

  it("checks a large state less often", () => {
    let checks = 0
    const rooms = [roomOf(new Uint8Array(320 * 1024))]
    logsOf(Schema.Any.pipe(Schema.filter(() => ++checks > 0)), 30, () => rooms)
    assert.isAtMost(checks, 6)
  })

  it("does not take a reloaded schema for a mutation", () => {
    let edition = 0
    const State = Schema.Any.pipe(Schema.filter((state) => state.edition === edition))
    assert.isEmpty(logsOf(State, 3, () => [roomOf({ edition: ++edition })]))
  })

  it.each([["switching", 0], ["running", 1]])("that is %s its dev rules reports %d misfits", (status, count) => {
    const game = withDevelopment(tally, { status: () => status } as Development)
    const lines: Array<string> = []
    Effect.runSync(logTo(lines)(StateAudit.make(game, true)([roomOf({})])))
    assert.lengthOf(lines, count)
  })

  it("notices that an earlier state has changed", () => {
    const ship = { x: 0 }
    assert.match(
      logsOf(Schema.Any, 3, () => [roomOf({ ship, n: ship.x++ })]).join(),
      /mutated the state of room "main"/
    )
  })
})

it("a follower logs once why it refuses a snapshot", () => {
  const lines: Array<string> = []
  VirtualTime.runSync(
    Effect.gen(function*() {
      const upTo = (ticksMax: number): AnyGame =>
        tallyWith({
          State: (tally.definition.State as Schema.Schema<any>).pipe(
            Schema.filter(({ ticks }) => ticks <= ticksMax || "too many ticks")
          )
        })
      const cluster = yield* makeCluster({ game: upTo(1) })
      yield* cluster.start(2, { bots: 1, rules: upTo(Infinity) })
      yield* advance(3_000)
      yield* cluster.start(1)
      yield* advance(5_000)
    }).pipe(logTo(lines))
  )
  const refusals = lines.filter((line) => line.includes("is blocked on this node"))
  assert.lengthOf(refusals, 1)
  assert.match(refusals[0]!, /Room "main".*too many ticks/)
})

describe("during development", () => {
  const fresh = () => ({ ship: { x: 0 }, list: [2, 1], bytes: new Uint8Array(1) })
  const line = ", at .*mistakes\\.test\\.ts:\\d+"

  type Mutate = (state: ReturnType<typeof fresh>) => unknown
  const inPlace = (mutate: Mutate) =>
    withoutDraft((state: any) => {
      mutate(state)
      return state
    })
  const mutating = (mutate: Mutate, more: object = {}): AnyGame =>
    tallyWith({ State: Schema.Any, setup: fresh, step: inPlace(mutate), ...more })
  const enveloped = (state: object) => withOwnState(tally.initial(1, undefined), state)
  const room = { clock: 0, match: null, seats: [] } as never
  const step = (game: AnyGame, state = enveloped(fresh())) => game.run(state, ["step", []], room)
  const writes: ReadonlyArray<[string, Mutate]> = [
    ["ship.x", (state) => state.ship.x += 1],
    ["ship.x", (state) => delete (state.ship as { x?: number }).x],
    ["ship.y", (state) => Object.assign(state.ship, { y: 1 })],
    ["list.2", (state) => state.list.push(3)],
    ["list.1", (state) => state.list.pop()],
    ["list.0", (state) => state.list.sort()]
  ]
  const errorOf = (call: () => unknown) => Either.getOrThrow(Either.flip(Either.try(call))) as Error
  const topFrame = /^.*\n +at .*mistakes\.test\.ts:\d+/

  it.each(writes)("a write to %s throws with its field and line (%#)", (field, mutate) => {
    const { message, stack } = errorOf(() => step(watching(mutating(mutate), () => 0)))
    assert.match(message, new RegExp(`^step mutated state.${field} in place${line}`))
    assert.match(stack!, topFrame)
  })

  it.each(writes)("a write to %s also throws if there is no time to compare states (%#)", (_, mutate) => {
    let nowMs = 0
    const game = watching(mutating(mutate, { view: () => nowMs += 1_000 }), () => nowMs)
    const state = enveloped(fresh())
    game.view(state)
    const { message, stack } = errorOf(() => step(game, state))
    assert.match(message, new RegExp(`^step mutated the state in place .*${line}`))
    assert.match(stack!, topFrame)
    assert.deepEqual(state, enveloped(fresh()))
  })

  it.each<[string, Mutate]>([
    ["bytes", (state) => state.bytes[0]! += 1],
    ["ship.x", (state) => Reflect.set(state.ship, "x", 1)]
  ])("a write to %s that freezing cannot catch throws with its field", (field, mutate) => {
    assert.throws(() => step(watching(mutating(mutate), () => 0)), `step mutated state.${field} in place. `)
  })

  it("a write in another rule throws too", () => {
    const game = watching(mutating(() => {}, { onWake: inPlace((state) => state.ship.x++) }), () => 0)
    assert.throws(() => game.run(enveloped(fresh()), ["onWake", 1_000], room), "onWake mutated state.ship.x in place")
  })

  it("other errors pass unchanged", () => {
    const error = new TypeError("broken")
    const fail = () => {
      throw error
    }
    assert.strictEqual(errorOf(() => step(watching(mutating(fail)))), error)
  })
})

describe("a simulation that checks the rules", () => {
  const violationOf = (changes: object = {}) =>
    Simulation.run({
      ...Simulation.defaults,
      seed: 1n,
      nodes: 1,
      durationMs: 4_000,
      kinds: [],
      mode: "safety",
      checkRules: true,
      game: tallyWith(changes)
    }).violation

  it("passes correct rules", () => assert.isNull(violationOf()))

  let calls = 0

  it("finds a timer that is not deterministic", () => {
    const violation = violationOf({
      step: undefined,
      join: (_, ctx) => ctx.after(100, "mark"),
      timers: { mark: (state) => state.mark = calls++ }
    })
    assert.match(violation?.detail ?? "", /timers.mark gave two different values of state.mark/)
  })

  it.each<[RegExp, (state: any) => unknown]>([
    [/step mutated state.ticks/, withoutDraft((state: any) => Object.assign(state, { ticks: state.ticks + 1 }))],
    [/two different values of state.mark/, (state) => state.mark = calls++],
    [/two different values of state.mark/, (state) => state.mark = Math.round(performance.now())],
    [/after step, .*mark: Expected an integer/, (state) => state.mark = 0.5],
    [/after step, the state is too large/, (state) => state.map = new Uint8Array(5e6)],
    [/step threw TypeError.*mistakes\.test\.ts:\d+/, (state) => state.missing.field]
  ])("finds %s", (detail, step) => {
    const violation = violationOf({ step })
    assert.equal(violation?.promise, "rules")
    assert.match(violation!.detail, detail)
  })
})
