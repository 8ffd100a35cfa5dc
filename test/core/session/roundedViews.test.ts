import { Schema } from "effect"
import { deepStrictEqual } from "node:assert"
import { assert, it } from "vitest"
import { viewCodec } from "../../../src/core/client/session/ViewCodec.ts"
import { BitWriter, readAs } from "../../../src/core/data/codec/Bits.ts"
import * as Room from "../../../src/core/room/Room.ts"
import { mainRoom } from "../../../src/protocol/Ids.ts"
import type { SharedView } from "../../../src/protocol/View.ts"
import { fixed } from "../../../src/protocol/Wire.ts"
import { Gather } from "../../../src/showcase/games/gather/Gather.ts"
import { idOf } from "../../../src/tools/transportkit/LinkNodes.ts"
import { kinds, rollOf, small } from "../codec/worlds.ts"

const Place = Schema.Number.annotations(fixed({ min: 0, max: 2_100, step: 3 }))
const game = {
  View: Schema.NullOr(Schema.Array(Schema.Struct({ id: Schema.Int, x: Place, y: Place }))),
  ahead: (things) => things.with(1, { ...things[1], x: things[1].x + 4 })
}

it("extrapolates edited views from the same rounded values at both ends", () => {
  const [node, client, roll] = [viewCodec(game), viewCodec(game), rollOf(1)]
  const reign = { epoch: 1, host: idOf(1) } as Room.RoomState["reign"]
  const opened = Room.apply(Gather, null, Room.numbered({ _tag: "opened", room: mainRoom, seed: 1 }, null), reign)
  const edits = Object.values(small)
  let reads = 0
  const still = Object.defineProperty({ id: -1, x: 0, y: 0 }, "x", { get: () => ++reads && 7 })
  let things: ReadonlyArray<unknown> = Array.from({ length: 200 }, () => kinds.things.make(roll))
  let base: SharedView | undefined
  let held: SharedView | undefined
  for (let clock = 0; clock < 60; clock++) {
    things = edits[clock % edits.length]!(things, roll, kinds.things)
    const view = { ...Room.view(Gather, opened as Room.RoomState), clock, game: [...things, still] } as SharedView
    const out = Object.assign(new BitWriter(), { encoding: "edits" })
    reads = 0
    node.write(out, view, base)
    if (clock > 1) assert.equal(reads, 0, "an unchanged object is rounded again")
    held = readAs("edits", out.taken(), (from) => client.read(from, held)) as SharedView
    deepStrictEqual(held.game, node.held(view).game)
    base = view
  }
})
