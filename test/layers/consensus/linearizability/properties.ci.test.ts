/** Tests the checker against truly atomic objects, and against brute force. */
import { assert, describe, it } from "vitest"
import { fc } from "../../../setup/chance.ts"
import { soaked } from "../../../setup/soak.ts"
import { isLinearizable } from "./bruteForce.ts"
import { check, describeVerdict } from "./check.ts"
import { any, atomic, keyValue, register, type Subject, withOutput } from "./histories.ts"
import { type Operation, upTo } from "./History.ts"

const small = { processes: 3, turnsMax: 18 }
const middling = { processes: 4, turnsMax: 60 }
const large = { processes: 6, turnsMax: 300 }
/** Histories with many unknown outcomes can be very slow, so at most one in twenty may go without a verdict. */
const stepsMax = 50_000
const runs = 200

/** Asserts that the orders are complete, respect the timing, and reproduce the outputs. */
const confirm = <Input, Output, State>(
  { make, model }: Subject<Input, Output, State>,
  operations: ReadonlyArray<Operation<Input, Output>>,
  orders: ReadonlyMap<string, ReadonlyArray<Operation<Input, Output>>>
): void => {
  const placed = new Set([...orders.values()].flat())
  for (const operation of operations) assert.isTrue(placed.has(operation) || operation.outcome._tag === "unknown")
  for (const [partition, order] of orders) {
    const object = make()
    let latestCall = -Infinity
    assert.strictEqual(new Set(order).size, order.length)
    for (const operation of order) {
      assert.include(operations, operation)
      assert.strictEqual(model.partition(operation.input), partition)
      assert.isAtLeast(operation.end, latestCall, "it had ended before one that is placed before it was called")
      latestCall = Math.max(latestCall, operation.call)
      const output = object.apply(operation.input)
      if (operation.outcome._tag === "ok") assert.strictEqual(operation.outcome.output, output)
    }
  }
}

/** Finds the longest valid prefix by brute force, and returns the position of the first end after it. */
const firstWrongEnd = <Input, Output, State>(
  { make }: Subject<Input, Output, State>,
  operations: ReadonlyArray<Operation<Input, Output>>
): number | undefined =>
  operations
    .map(({ end }) => end)
    .filter((end) => end < Infinity)
    .sort((a, b) => a - b)
    .find((end) => !isLinearizable(make, upTo(operations, end)))

const suite = <Input, Output, State>(name: string, subject: Subject<Input, Output, State>) =>
  describe(name, () => {
    it("accepts an atomic object's history, with a valid order", async () => {
      let operationsMost = 0
      let undecided = 0
      await fc.assert(
        fc.property(atomic(subject, large), (operations) => {
          operationsMost = Math.max(operationsMost, operations.length)
          const verdict = check(subject.model, operations, { stepsMax })
          assert.notStrictEqual(verdict._tag, "not-linearizable", describeVerdict(subject.model, verdict))
          if (verdict._tag === "linearizable") confirm(subject, operations, verdict.orders)
          else undecided++
        }),
        { numRuns: runs }
      )
      assert.isAtMost(undecided, runs / 20)
      assert.isAbove(operationsMost, 60)
    })

    it("rejects an impossible output, and names it", async () => {
      let undecided = 0
      await fc.assert(
        fc.property(atomic(subject, middling), fc.nat(), (operations, at) => {
          const known = operations.flatMap(({ input, outcome }, index) =>
            outcome._tag === "ok" && subject.impossible(input) !== null ? [index] : []
          )
          fc.pre(known.length > 0)
          const index = known[at % known.length]!
          const wrong = withOutput(operations, index, subject.impossible(operations[index]!.input))
          const verdict = check(subject.model, wrong, { stepsMax })
          assert.notStrictEqual(verdict._tag, "linearizable")
          if (verdict._tag !== "not-linearizable" || !verdict.failures[0].exact) return void undecided++
          assert.strictEqual(verdict.failures.length, 1)
          assert.strictEqual(verdict.failures[0].last, wrong[index])
          assert.deepStrictEqual(verdict.failures[0].unplaced, [wrong[index]])
        }),
        { numRuns: runs }
      )
      assert.isAtMost(undecided, runs / 20)
    })

    it("agrees with brute force when one output of an atomic object is changed", async () => {
      const found = { linearizable: 0, "not-linearizable": 0, unknown: 0 }
      const changed = atomic(subject, small)
        .filter((operations) => operations.length <= 7 && operations.some(({ outcome }) => outcome._tag === "ok"))
        .chain((operations) => {
          const known = operations.flatMap(({ outcome }, index) => outcome._tag === "ok" ? [index] : [])
          return fc.constantFrom(...known).chain((index) =>
            subject.output(operations[index]!.input).map((output) => withOutput(operations, index, output))
          )
        })
      await fc.assert(
        fc.property(changed, (operations) => {
          const verdict = check(subject.model, operations)
          found[verdict._tag]++
          assert.strictEqual(verdict._tag === "linearizable", isLinearizable(subject.make, operations))
        }),
        { numRuns: soaked(500, 2000) }
      )
      assert.isAbove(found["not-linearizable"], 100)
      assert.isAbove(found.linearizable, 100)
      assert.strictEqual(found.unknown, 0)
    })

    it("agrees with brute force on arbitrary outputs, including where the history fails", async () => {
      const found = { linearizable: 0, "not-linearizable": 0, unknown: 0 }
      await fc.assert(
        fc.property(any(subject), (operations) => {
          const verdict = check(subject.model, operations)
          found[verdict._tag]++
          assert.strictEqual(verdict._tag === "linearizable", isLinearizable(subject.make, operations))
          if (verdict._tag === "linearizable") confirm(subject, operations, verdict.orders)
          if (verdict._tag !== "not-linearizable") return
          assert.strictEqual(verdict.failures[0].last.end, firstWrongEnd(subject, operations))
          for (const { exact, prefix, unplaced } of verdict.failures) {
            assert.isTrue(exact && isLinearizable(subject.make, prefix))
            assert.isNotEmpty(unplaced)
          }
        }),
        { numRuns: 4000 }
      )
      assert.isAbove(found["not-linearizable"], 400)
      assert.isAbove(found.linearizable, 400)
      assert.strictEqual(found.unknown, 0)
    })

    it("has a model that correctly identifies read-only operations and equal states", async () => {
      await fc.assert(fc.property(fc.array(subject.input), subject.input, async (before, input) => {
        const { model } = subject
        const unknown = { _tag: "unknown" } as const
        let state = model.initial
        for (const each of before) {
          const next = model.step(state, each, unknown)
          if (typeof next !== "symbol") state = next
        }
        const output = (await fc.sample(subject.output(input), 1))[0]!
        for (const outcome of [unknown, { _tag: "ok", output } as const]) {
          const next = model.step(state, input, outcome)
          if (typeof next === "symbol" || !model.reads(input, outcome)) continue
          assert.strictEqual(model.key(next), model.key(state))
        }
      }))
    })
  })

describe("the linearizability checker", () => {
  suite("over a register", register)
  suite("over a key-value store", keyValue)
})
