/** A room's bit-packed views as a client receives them: a full view, then deltas. */
import { viewCodec } from "../../src/core/client/session/ViewCodec.ts"
import { BitWriter } from "../../src/core/data/codec/Bits.ts"
import * as Room from "../../src/core/room/Room.ts"
import { frameOf } from "../../src/protocol/Frame.ts"
import { mainRoom } from "../../src/protocol/Ids.ts"
import type { RoomView } from "../../src/protocol/View.ts"
import { encodeView, forSubscription } from "../../src/protocol/ViewBits.ts"
import { Gather } from "../../src/showcase/games/gather/Gather.ts"
import { idOf } from "../../src/tools/transportkit/LinkNodes.ts"

export const codec = viewCodec(Gather)

const reign = { epoch: 1, host: idOf(1) } as Room.RoomState["reign"]

const drafts: ReadonlyArray<Room.Draft> = [
  { _tag: "opened", room: mainRoom, seed: 1 },
  ...[1, 2].map((seat): Room.Draft => ({
    _tag: "seated",
    seat: seat as never,
    tokenHash: `${seat}`.repeat(64) as never,
    profile: { name: `player ${seat}`, color: "#123456" },
    node: idOf(seat)
  })),
  ...[1, 2, 3, 4].map((number): Room.Draft => ({
    _tag: "tick",
    inputs: [[1 as never, number as never, { dx: number % 2, dy: 1 }]]
  })),
  { _tag: "away", seat: 2 as never }
]

export const viewStream = (): Uint8Array => {
  const out = new BitWriter()
  out.encoding = "edits"
  let state: Room.RoomState | null = null
  let before: RoomView | undefined
  const frames = drafts.map((draft, at) => {
    state = Room.apply(Gather, state, Room.numbered(draft, state), reign) as Room.RoomState
    const view = Room.view(Gather, state)
    out.clear()
    codec.write(out, view, before)
    const body = encodeView({ epoch: 1, number: at + 1, base: before === undefined ? null : at, bits: out.taken() })
    before = view
    return frameOf(forSubscription(body, 1, { seat: 1 as never, at: [at as never, at] }))
  })
  return Buffer.concat(frames)
}
