// oxlint-disable no-sequences -- It keeps each small rule on one line.
import { assert, it } from "@effect/vitest"
import { inspect } from "node:util"
import { setFlagsFromString } from "node:v8"
import { runInNewContext, runInThisContext } from "node:vm"
import * as Random from "../../../src/core/data/Random.ts"
import { changed } from "../../../src/games/twin/Twin.ts"
import { fc } from "../../setup/chance.ts"

/** What a restart makes of a value. It is written without the product's code. */
const reloaded = (value) =>
  value instanceof Uint8Array
    ? Uint8Array.from(value)
    : Array.isArray(value)
    ? Array.from(value, reloaded)
    : typeof value === "object" && value !== null
    ? Object.fromEntries(Object.entries(value).flatMap(([key, one]) => one === undefined ? [] : [[key, reloaded(one)]]))
    : value === 0
    ? 0
    : value

/** It shows the order of keys, prototypes, symbols, −0 and holes. */
const text = (value) => inspect(value, { depth: null, maxArrayLength: null, breakLength: Infinity })

/** Every object in a value, once for each place that it has. */
const objectsIn = (value) =>
  typeof value !== "object" || value === null
    ? []
    : [value, ...value instanceof Uint8Array ? [] : Object.values(value).flatMap(objectsIn)]

const constants = [{ up: false, marks: Object.freeze([1]) }, [], {}].map(Object.freeze)
const keys = ["a", "b", "c", "7", "2", "constructor", "length", `"\n`]
const scalars = [0, -0, 1, 2, 1.5, NaN, "", "x", true, null]

/** A rule whose choices depend on all that it can observe, including identity. */
const ruleOf = (seed: number) => (state) => {
  const random = Random.source(seed)
  const below = (limit) => Math.floor(random() * limit)
  const pick = (items) => items[below(items.length)]
  const put = (into, value) => {
    if (objectsIn(value).includes(into) || objectsIn(state).length + objectsIn(value).length > 90) return
    if (Array.isArray(into)) into.splice(below(into.length + 1), below(2), value)
    else into[pick(keys)] = value
  }
  for (let edits = below(5); edits > 0; edits--) {
    const all = objectsIn(state)
    const open = all.filter((one) => !Object.isFrozen(one instanceof Uint8Array ? {} : one) && Object.isExtensible(one))
    const target = pick(open) ?? {}
    if (target instanceof Uint8Array) {
      target[below(target.length)]++
      continue
    }
    const key = pick(Object.keys(target))
    const other = pick(all)
    const forAll = [
      () => put(target, pick(scalars)),
      () => key !== undefined && (target[key] = pick(scalars)),
      () => put(target, { x: below(2), y: 0 }),
      () => put(target, Array.from({ length: below(14) }, (_, x) => ({ x, y: 0 }))),
      () => put(target, [below(2), -0]),
      () => put(target, Object.assign(Object.create(null), { a: [1], b: undefined, [Symbol("s")]: 1 })),
      () => put(target, pick([Buffer.alloc(3), new Uint8Array(301), new Uint8Array(400).subarray(1)])),
      () => put(target, pick(constants)),
      () => put(target, other),
      () => put(target, new Set(all).size + all.indexOf(other)),
      () => put(target, all.filter((one) => Object.values(one).some((field) => Object.is(field, -0))).length),
      () => key !== undefined && (target[key] = reloaded(target[key])),
      () => key !== undefined && Array.isArray(target[key]) && (target[key] = target[key].filter(() => below(4) > 0)),
      () => key !== undefined && target[key]?.x !== undefined && (target[key] = { ...target[key] }),
      () => below(3) === 0 && pick([Object.freeze, Object.seal, Object.preventExtensions])(target)
    ]
    const forList = [
      () => target.reverse(),
      () => target.length > 0 && target.push(target.shift()),
      () => target.length > 0 && put(pick(open.filter((one) => !(one instanceof Uint8Array))), target.pop()),
      () => target.splice(below(target.length), 1)
    ]
    const forRecord = [
      () => delete target[key],
      () => key !== undefined && (target[key] = undefined),
      () => {
        const value = target[key]
        if (delete target[key] && key !== undefined) target[key] = value
      }
    ]
    pick([...forAll, ...Array.isArray(target) ? forList : forRecord])()
  }
}

/** Like the node's time limit, it skips `catch` and `finally`. */
const interrupt = (run: (hang: () => void) => void): void => {
  const key = Symbol.for("interrupted")
  globalThis[key] = () => run(() => runInThisContext("for (;;);"))
  assert.throws(() => runInThisContext(`globalThis[Symbol.for("interrupted")]()`, { timeout: 2 }), /timed out/)
  delete globalThis[key]
}

const Step = fc.record({
  seed: fc.nat(),
  kind: fc.oneof(
    { weight: 30, arbitrary: fc.constant("accept") },
    { weight: 10, arbitrary: fc.constantFrom("refuse", "throw", "reset", "restart", "rebuild") },
    { weight: 1, arbitrary: fc.constant("stop") }
  )
})

it("gives the same states as plain copies do, whatever happens between the rules", async () => {
  await fc.assert(
    fc.property(fc.array(Step, { minLength: 30, maxLength: 60 }), (steps) => {
      let state = { a: [{ x: 0, y: 0 }, { x: 1, y: 0 }], b: { 2: Uint8Array.of(1) }, c: 0 }
      const history = [{ state, shown: text(state) }]
      for (const { kind, seed } of steps) {
        const rule = ruleOf(seed)
        const older = history[seed % history.length]!.state
        if (kind === "reset") state = older
        if (kind === "restart") state = reloaded(state)
        if (kind === "refuse") changed(state, rule)
        if (kind === "throw") assert.throws(() => changed(state, (twin) => (rule(twin), assert.fail("Bug."))), "Bug.")
        if (kind === "stop") interrupt((hang) => changed(state, (twin) => (rule(twin), hang())))
        if (kind === "rebuild" && objectsIn(state).length < 40) {
          state = { ...state, b: older.a ?? null, c: older.a ?? null }
        }
        const expected = reloaded(state)
        ruleOf(seed + 1)(expected)
        state = changed(state, ruleOf(seed + 1))
        assert.equal(text(state), text(reloaded(expected)))
        history.push({ state, shown: text(state) })
      }
      for (const { shown, state } of history) assert.equal(text(state), shown)
    }),
    { numRuns: 80 }
  )
}, 120_000)

const crowd = () => ({ units: Array.from({ length: 2_000 }, (_, id) => ({ id, x: 0, name: "a" })), far: { n: 0 } })

/** The state after enough rules for its objects to be compared by generated code. */
const warm = () => changed(changed(crowd(), () => {}), () => {})

it.each([
  ["−0", (unit) => unit.x = -0, "{ id: 5, x: 0, name: 'a' }"],
  ["NaN", (unit) => unit.x = NaN, "{ id: 5, x: NaN, name: 'a' }"],
  ["a new order", (unit) => (delete unit.x, unit.x = 0), "{ id: 5, name: 'a', x: 0 }"],
  ["a new key", (unit) => unit.y = 1, "{ id: 5, x: 0, name: 'a', y: 1 }"],
  ["an undefined key", (unit) => unit.y = undefined, "{ id: 5, x: 0, name: 'a' }"],
  ["a lost key", (unit) => delete unit.name, "{ id: 5, x: 0 }"],
  ["a lost prototype", (unit) => Object.setPrototypeOf(unit, null), "{ id: 5, x: 0, name: 'a' }"],
  ["freezing", Object.freeze, "{ id: 5, x: 0, name: 'a' }"]
])("notices %s among many objects of one shape", (_, edit, shown) => {
  const state = changed(warm(), (twin) => void edit(twin.units[5]))
  assert.equal(text(state.units[5]), shown)
  changed(state, (twin) => assert.deepEqual([text(twin.units[5]), Object.isExtensible(twin.units[5])], [shown, true]))
})

it("shares the unchanged objects, also if they have moved in their list", () => {
  const edits = [
    (twin) => twin.units.push(twin.units.shift()),
    (twin) => twin.units.reverse(),
    (twin) => twin.units = twin.units.filter(({ id }) => id % 3 > 0)
  ]
  for (const edit of edits) {
    const before = warm()
    const after = changed(before, (twin) => void edit(twin))
    assert.isTrue(after.far === before.far && after.units.every((unit) => unit === before.units[unit.id]))
  }
  const before = warm()
  assert.strictEqual(changed(before, (twin) => void (twin.far = { n: 0 })), before)
})

it("keeps its objects through a refusal and a reset, instead of copying the state", () => {
  const first = warm()
  const seen = new Set()
  const rule = (twin) => void (seen.add(twin.units[9]), twin.units[0].x++)
  changed(changed(first, rule), rule)
  assert.equal(changed(first, rule).units[0].x, 1)
  assert.equal(seen.size, 1)
})

it("keeps later rules away from what a rule has inserted, and from another room's objects", () => {
  const constant = { list: [] }
  let kept
  const other = changed({ box: { list: [] } }, (twin) => void (kept = twin.box))
  for (const inserted of [constant, kept]) {
    const state = changed({ box: { list: [] } }, (twin) => void (twin.box = inserted))
    changed(state, (twin) => void twin.box.list.push(1))
    assert.deepEqual(inserted, { list: [] })
  }
  assert.strictEqual(changed(other, () => {}), other)
})

it("drops the twin of a rule that has thrown, which may still be in use", () => {
  const state = { n: 0 }
  let kept
  assert.throws(() => changed(state, (twin) => (kept = twin, assert.fail("Bug."))))
  kept.n = 1
  assert.strictEqual(changed(state, () => {}), state)
})

it("frees a room's twin with its states, and its older states while it runs", async () => {
  setFlagsFromString("--expose-gc")
  const collect = async () => (await new Promise(setImmediate), runInNewContext("gc")())
  const room: { state?: object; twin?: WeakRef<object> } = { state: crowd() }
  const first = new WeakRef(room.state!)
  room.state = changed(room.state!, (twin) => void (room.twin = new WeakRef(twin), twin.far.n++))
  await collect()
  assert.deepEqual([first.deref() === undefined, room.twin!.deref() === undefined], [true, false])
  delete room.state
  await collect()
  assert.isUndefined(room.twin!.deref())
})
