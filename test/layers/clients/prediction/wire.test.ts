import { Schema } from "effect"
import { assert, describe, expect, it } from "vitest"
import { viewCodec } from "../../../../src/core/client/session/ViewCodec.ts"
import { BitWriter, readAs } from "../../../../src/core/data/codec/Bits.ts"
import { compile } from "../../../../src/core/data/codec/Codec.ts"
import { ownState } from "../../../../src/core/room/context/OwnState.ts"
import * as Room from "../../../../src/core/room/Room.ts"
import { Wire } from "../../../../src/entries/games.ts"
import { after, opened, ticks } from "../../hosting/events/hosting.ts"
import { Skaters, skatersWith, type State, view } from "./skaters.ts"

describe("game", () => {
  it.each<[object, string]>([
    [{ PrivateView: Schema.Int, privateView: () => 1 }, "sends the whole state to every client"],
    [{ ordering: "committed" }, `it needs ordering: "tick"`],
    [{ predict: (view: unknown) => view }, "remove predict and ahead"],
    [{ ahead: (view: unknown) => view }, "remove predict and ahead"],
    [{ prediction: "yes" }, "prediction must be true, false or an object"],
    [{ prediction: null }, "prediction must be true, false or an object"],
    [{ prediction: { inputDelay: 2 } }, `prediction has no member "inputDelay"`],
    [{ prediction: { publicActions: "false" } }, "publicActions must be true or false"],
    [{ prediction: { inputDelayTicks: 1.5 } }, "inputDelayTicks is 1.5, but must be an integer from 0 to 30"],
    [{ prediction: { inputDelayTicks: -1 } }, "inputDelayTicks is -1"],
    [{ prediction: { inputDelayTicks: 31 } }, "inputDelayTicks is 31"]
  ])("refuses prediction with %o", (changed, reason) => {
    expect(() => skatersWith(changed)).toThrow(reason)
  })

  it.each([false, {}, { inputDelayTicks: 0 }, { inputDelayTicks: 30 }])("accepts prediction: %o", (prediction) => {
    assert.strictEqual(skatersWith({ prediction }).prediction, prediction)
  })
})

const carried = <A>(
  codec: Pick<ReturnType<typeof compile<A, A>>, "read" | "write">,
  value: A,
  base?: A,
  held = base
) => {
  const out = new BitWriter()
  out.encoding = "edits"
  codec.write(out, value, base)
  const bytes = out.taken()
  return { bytes, value: readAs("edits", bytes, (from) => codec.read(from, held)) as A }
}

describe("the state on the wire", () => {
  const movingIn = (game: typeof Skaters) =>
    after(game, opened(game), { _tag: "tick", inputs: [[1, 1, 1]] }, ...ticks(6))
  const moving = movingIn(Skaters)

  it("is exact despite Wire annotations, and the client computes the view from it", () => {
    const codec = viewCodec(Skaters)
    const turned = after(Skaters, moving, ...ticks(3), { _tag: "tick", inputs: [[1, 2, -1]] })
    const first = carried(codec, Room.view(Skaters, moving)).value
    const second = carried(codec, Room.view(Skaters, turned), Room.view(Skaters, moving), first).value
    assert.deepStrictEqual([first.state, second.state], [moving.game, turned.game])
    assert.deepStrictEqual(second.game, view(ownState(turned.game) as State))
  })

  it("takes two bytes and a checksum while step explains it", () => {
    const [base, next] = [moving, after(Skaters, moving, ...ticks(6))].map((state) => Room.view(Skaters, state))
    assert.lengthOf(carried(viewCodec(Skaters), next!, base).bytes, 6)
  })

  it("is all that the option adds to a view, and a game without it never sends it", () => {
    const { state, ...rest } = Room.view(Skaters, moving)
    assert.strictEqual(state, moving.game)
    const secretive = skatersWith({ prediction: false })
    assert.deepStrictEqual(rest, Room.view(secretive, movingIn(secretive)))
  })

  it("keeps the sign of zero and the order of a record's keys, on which rules can depend", () => {
    const Thing = Schema.Tuple(
      Schema.Number.annotations(Wire.angle(4)),
      Schema.Int,
      Schema.NullOr(Schema.Literal(0, 1))
    )
    const codec = compile(Schema.Record({ key: Schema.String, value: Thing }), { isExact: true })
    const values: ReadonlyArray<Record<string, typeof Thing.Type>> = [
      { z: [0, 0, 0], a: [0.1, 1, 1] },
      { z: [-0, -0, -0 as 0], a: [0.1, 1, 1] },
      { a: [-0, 1, null], z: [-0, 5, 1] },
      { 7: [0, 0, 0], z: [0, 0, 0], m: [0, -0, 0], a: [0.1, 1, 1] },
      {}
    ]
    for (const value of values) {
      for (const base of [undefined, ...values]) {
        assert.deepStrictEqual(Object.entries(carried(codec, value, base).value), Object.entries(value))
      }
    }
  })
})
