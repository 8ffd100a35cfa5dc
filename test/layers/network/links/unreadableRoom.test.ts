import { assert, describe, it } from "vitest"
import { headOf } from "../../../../src/core/replication/RoomStore.ts"
import { decodeMessage } from "../../../../src/layers/network/links/LinkProtocol.ts"
import { encodeBody, FrameError } from "../../../../src/protocol/Frame.ts"
import { stateAfter } from "../../../tools/simulation/staged.ts"

const state = stateAfter()
const { reign } = state
const games = ["{\"__proto__\":1}", "[".repeat(70) + "]".repeat(70)].map((text) => JSON.parse(text))

describe.each(["msgpack", "json"] as const)("in %s", (format) => {
  it.each([["replication", "snapshot"], ["progress", "sync-state"]] as const)(
    "an undecodable room leaves its head: %s",
    (conversation, _tag) => {
      for (const game of games) {
        const message = { _tag, reign, snapshot: { ...state, game } }
        const body = encodeBody([conversation, message], format)
        assert.deepEqual(decodeMessage(body), {
          conversation,
          message: { _tag: "blocked", reign, heads: [headOf(state)] }
        })
        assert.throws(() => decodeMessage(body.subarray(0, -1)), FrameError)
        assert.throws(() => decodeMessage(encodeBody([conversation, { ...message, _tag: "held" }], format)), FrameError)
      }
    }
  )
})
