/** The checks of a large state cost as much as its changes, and find what checks of the whole state find. */
// oxlint-disable typescript/no-explicit-any -- The states are mistreated on purpose.
import { Schema } from "effect"
import { assert, describe, it } from "vitest"
import { changeGuard, exactChangeGuard } from "../../../../src/core/data/checks/ChangeValidation.ts"
import { growthOf } from "../../../../src/core/data/checks/Growth.ts"
import { Checksum } from "../../../../src/core/data/Checksum.ts"
import { hash, isEqual } from "../../../../src/core/data/StateHash.ts"
import { ownState } from "../../../../src/core/room/context/OwnState.ts"
import { withoutDraft } from "../../../../src/entries/games.ts"
import { FrozenCopies } from "../../../../src/games/FrozenCopies.ts"
import { freeze } from "../../../../src/games/Mutations.ts"
import { sizeOf } from "../../../../src/games/StateProblems.ts"
import { exactGuard } from "../../../../src/protocol/Validation.ts"
import { checked } from "../../../../src/tools/simulation/oracles/Rules.ts"
import { testRoom } from "../../../../src/tools/testkit/index.ts"
import { fc } from "../../../setup/chance.ts"
import { after, opened, ticks } from "../events/hosting.ts"
import { findingOf, rules, watched } from "./rules.ts"
import { thing, worldOf } from "./world.ts"

it.each(Object.entries(rules))("%s", (_, scenario) => scenario())

describe.each(["list", "record"] as const)("with two new objects of a %s in each tick", (kind) => {
  const { counts, game, step } = worldOf(kind)
  const checksOf = (tick: () => unknown): number => {
    tick()
    counts.checks = 0
    for (let left = 10; left > 0; left--) tick()
    return counts.checks / 10
  }

  it("a host validates each once for the state, and once for nine views", () => {
    const { host, views } = watched(game, 8)
    assert.equal(checksOf(() => views.verify(host.tick().state)), 4)
  })

  it("the simulator validates each once", () => {
    const oracle = checked(game, assert.fail)
    let state = opened(oracle.game)
    assert.equal(checksOf(() => state = after(oracle.game, state, ...ticks(1))), 2)
    oracle.finish()
  })

  it("the test kit validates each once", () => {
    const room = testRoom(game, { players: ["Ada"] })
    assert.equal(checksOf(() => room.tick()), 2)
  })

  it("a checksum does not read the others", () => {
    const checksum = new Checksum()
    let state = ownState(opened(game).game) as any
    Object.defineProperty(Object.values(state.things)[300], "x", { get: () => counts.checks++ })
    assert.equal(checksOf(() => checksum.of(state = step(state))), 0)
  })
})

describe("the simulator, in a large game,", () => {
  const withX = (state: any, x: unknown) => ({ ...state, things: state.things.with(3, { id: 3, x }) })
  let calls = 0

  it.each<[RegExp, ...Parameters<typeof findingOf>]>([
    [/^privateView mutated state.things.0/, "privateView", ({ things }) => void things.reverse()],
    [/^step mutated state.things.t3 /, "step", ({ things }) => void delete things.t3, "record"],
    [/mutated state.things.3/, "privateView", ({ things }) => void Reflect.set(things, 3, thing(4))],
    [/two different values of state.things.3.x/, "step", (state) => withX(state, calls++)],
    [/two different values of state.things.3.x/, "step", (state) => withX(state, Date.now())],
    [/things.3.x: Expected an integer/, "step", (state) => withX(state, 0.5)],
    [/things.3.x: is missing/, "step", (state) => withX(state, undefined)],
    [/too large/, "step", (state) => ({ ...state, map: new Uint8Array(4_200_000) })],
    [/^$/, "step", ({ things }) => void things.push(things.pop())]
  ])("reports %s", (expected, ...given) => assert.match(findingOf(...given), expected))

  it("does not take a summary for a state", () => {
    const { game } = checked(worldOf().gameWith({ Summary: Schema.Int, summary: () => 1 }), assert.fail)
    assert.equal(testRoom(game, { players: ["Ada"] }).summary(1), 1)
  })
})

it("the test kit tells a rule's mutation from a test's, which it validates", () => {
  const leave = withoutDraft((state: any) => Reflect.set(state.things[3], "x", -1) && state)
  const room = testRoom(worldOf().gameWith({ leave }), { players: ["Ada"] })
  room.state.things[3].x = 7
  room.tick()
  assert.throws(() => room.leave(1), /leave has changed state.things.3.x in place/)
  room.state.things[3].x = 0.5
  assert.throws(() => room.tick(), /things.3.x: Expected an integer/)
})

it("no number grows by more than its bound", () => {
  const powers = [0, 4, 5, 6, 7, 8, 15, 16, 31, 32, 53].map((bits) => 2 ** bits)
  const numbers = [NaN, Infinity, ...powers.flatMap((power) => [-1, 0, 0.1, 0.5, 1].map((step) => power + step))]
    .flatMap((one) => [one, -one])
  for (const a of numbers) {
    for (const b of numbers) assert.isAtLeast(growthOf(a, b, 1), sizeOf(a) - sizeOf(b), `${b} to ${a}`)
  }
})

it("after any edits, checks of the changes agree with checks of the whole", async () => {
  const Thing = Schema.Struct({ id: Schema.Int, x: Schema.NonNegativeInt })
  const World = Schema.Struct({
    list: Schema.Array(Thing),
    record: Schema.Record({ key: Schema.String, value: Thing })
  })
  const [is, isExactly] = [Schema.is(World), exactGuard(World)]
  const edits: ReadonlyArray<(list: Array<any>, at: number, n: number) => Array<any>> = [
    (list, at, n) => list.toSpliced(at, n % 7),
    (list, at, n) => list.toSpliced(at, 0, thing(1_000 + n)),
    (list, at) => [...list, ...list.slice(at, at + 9)],
    (list, at) => [...list.slice(at), ...list.slice(0, at)],
    (list) => list.toReversed(),
    (list) => list.map(({ id, x }) => ({ x, id })),
    (list, at, n) => list.with(at, { ...list[at], x: (n - 20) ** 3 }),
    (list, at) => list.with(at, { ...list[at], card: "the ace" })
  ]
  const around = (list: Array<any>) => ({ list, record: Object.fromEntries(list.map((one) => [`t${one.id}`, one])) })
  await fc.assert(fc.property(fc.array(fc.tuple(fc.constantFrom(...edits), fc.nat(), fc.nat(99))), (steps) => {
    const [checksum, copies] = [new Checksum(), new FrozenCopies()]
    let before = around(Array.from({ length: 80 }, (_, id) => thing(id)))
    for (const [edit, at, n] of steps) {
      const next = around(edit(before.list, at % before.list.length, n))
      assert.equal(changeGuard(World)(next, before), is(next))
      assert.equal(exactChangeGuard(World)(next, before, new Map()), isExactly(next))
      assert.isAtLeast(growthOf(next, before, 9), sizeOf(next) - sizeOf(before))
      assert.equal(isEqual(before, next), hash(before) === hash(next))
      assert.equal(checksum.of(before) === checksum.of(next), isEqual(before, next))
      assert.equal(checksum.of(next), new Checksum().of(next))
      assert.equal(hash(copies.of(next, before)), hash(next))
      freeze(next, before)
      assert.isTrue(next.list.every(Object.isFrozen))
      if (isExactly(next)) before = next
    }
  }))
})
