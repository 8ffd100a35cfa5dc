/** Sending a room's views to a client: predictable ticks are skipped, and confirmed views are exact. */
import { Schema } from "effect"
import { assert, describe, it } from "vitest"
import * as Room from "../../../src/core/Room.ts"
import { RoomFeed } from "../../../src/core/screen/RoomFeed.ts"
import { viewCodec } from "../../../src/core/screen/ViewCodec.ts"
import * as Views from "../../../src/core/screen/Views.ts"
import { ViewSender } from "../../../src/core/screen/ViewSender.ts"
import type { AnyGame } from "../../../src/games/Game.ts"
import { Gather } from "../../../src/games/Gather.ts"
import type { GatherInput } from "../../../src/games/gather/Schemas.ts"
import { mainRoom, type SeatId } from "../../../src/protocol/Ids.ts"
import { RoomView } from "../../../src/protocol/View.ts"
import { readFromNode, type ViewBits } from "../../../src/protocol/ViewBits.ts"
import { idOf } from "../../../src/testing/LinkNodes.ts"
import { FastCheck } from "../../setup/chance.ts"

const reign = { epoch: 1, host: idOf(1) } as Room.RoomState["reign"]
const seat = 1 as SeatId
const isView = Schema.is(RoomView)

/** One player's room and client. `theirs` is the game as the client computes it. */
const roomOf = (game: AnyGame, { foresees = true, isLossy = false, theirs = game } = {}) => {
  const feed = new RoomFeed(viewCodec(game), game.tickRate, { encoded: 0 })
  const sender = Object.assign(new ViewSender(isLossy), { readsBits: true, foresees })
  const reader = { codec: viewCodec(theirs), isView }
  const folded = new Map<number, RoomView>()
  let state: Room.RoomState | null = null
  let views = Views.none
  let inputs = 0
  const fold = (draft: Room.Draft): void => {
    state = Room.apply(game, state, Room.numbered(draft, state), reign) as Room.RoomState
    folded.set(state.seq, Room.view(game, state))
    feed.show({ epoch: reign.epoch, view: folded.get(state.seq)! })
  }
  const send = () => sender.isDue(feed, seat) ? readFromNode(sender.take(feed, 1, seat)!) as ViewBits : null
  const receive = (message: ViewBits): Views.Reception => {
    const [next, reception] = Views.receive(views, message, 0, reader)
    views = next
    return reception
  }
  fold({ _tag: "opened", room: mainRoom, seed: 1 })
  const profile = { name: "Ada", color: "#123456" }
  fold({ _tag: "seated", seat, tokenHash: "1".repeat(64) as never, profile, node: reign.host })
  receive(send()!)
  return {
    send,
    receive,
    tick: (input?: GatherInput) => fold({ _tag: "tick", inputs: input ? [[seat, ++inputs as never, input]] : [] }),
    confirm: () => sender.confirm(views.base!.number),
    assertExact: () => assert.deepStrictEqual(views.shown!.view, folded.get(views.shown!.view.seq))
  }
}

/** The clocks of the views sent to the client. */
const toldOf = (room: ReturnType<typeof roomOf>, ticks: number, inputs: Record<number, GatherInput>) =>
  Array.from({ length: ticks }, (_, at) => at + 1).filter((clock) => {
    room.tick(inputs[clock])
    const message = room.send()
    if (message !== null) assert.strictEqual(room.receive(message), "shown")
    room.assertExact()
    return message !== null
  })

const right: GatherInput = { dx: 1, dy: 0 }
const lying: AnyGame = { ...Gather, ahead: (view) => ({ ...view, players: {} }) }
const throwing: AnyGame = { ...Gather, ahead: () => assert.fail("no foresight") }

describe("a predicting client", () => {
  it("gets a view at once for an input, even one with no effect, and otherwise ten per second", () => {
    assert.deepStrictEqual(toldOf(roomOf(Gather), 22, { 1: right, 15: right }), [1, 7, 13, 15, 21])
  })

  it("gets every tick if `ahead` is wrong or throws, like a client that does not predict", () => {
    for (const room of [roomOf(lying), roomOf(throwing), roomOf(Gather, { foresees: false })]) {
      assert.lengthOf(toldOf(room, 70, { 1: right }), 70)
    }
  })

  it("requests a full view after 64 ticks if it diverges from its node", () => {
    const room = roomOf(Gather, { theirs: { ...Gather, ahead: (view) => view } })
    const receptions = Array.from({ length: 70 }, (_, at) => {
      room.tick(at === 0 ? right : undefined)
      const message = room.send()
      return message && room.receive(message)
    })
    assert.include(receptions, "resync")
  })
})

describe("when views can be lost", () => {
  it("they are sent in full until the client acknowledges one, and then as deltas against it", () => {
    const room = roomOf(Gather, { isLossy: true, foresees: false })
    const bases = [false, true, false].map((confirms) => {
      if (confirms) room.confirm()
      room.tick()
      return room.send()!.base
    })
    assert.deepStrictEqual(bases, [null, 2, 2])
  })

  it("received views are exact despite skips, loss and delay, with no requests needed", () => {
    const direction = FastCheck.constantFrom<GatherInput["dx"]>(-1, 0, 1)
    const step = FastCheck.record({
      input: FastCheck.option(FastCheck.record({ dx: direction, dy: direction }), { freq: 2, nil: undefined }),
      ticks: FastCheck.constantFrom(1, 1, 1, 2, 7, 63, 64, 65),
      fate: FastCheck.constantFrom("comes", "confirmed", "lost", "late")
    })
    FastCheck.assert(
      FastCheck.property(FastCheck.array(step, { minLength: 30 }), FastCheck.boolean(), (steps, foresees) => {
        const room = roomOf(Gather, { isLossy: true, foresees })
        const late: Array<ViewBits> = []
        for (const { fate, input, ticks } of steps) {
          for (let tick = 0; tick < ticks; tick++) room.tick(tick === 0 ? input : undefined)
          const message = room.send()
          if (message === null || fate === "lost") continue
          late.unshift(message)
          if (fate === "late") continue
          for (const one of late.splice(0)) assert.strictEqual(room.receive(one), one === message ? "shown" : "dropped")
          room.assertExact()
          if (fate === "confirmed") room.confirm()
        }
      }),
      { numRuns: 30 }
    )
  })
})
