/** Sending a room's views to a client: predictable ticks are skipped, and confirmed views are exact. */
import { Schema } from "effect"
import { assert, describe, it } from "vitest"
import { RoomFeed } from "../../../src/core/client/session/RoomFeed.ts"
import { viewCodec } from "../../../src/core/client/session/ViewCodec.ts"
import * as Views from "../../../src/core/client/session/Views.ts"
import { ViewSender } from "../../../src/core/client/session/ViewSender.ts"
import * as Room from "../../../src/core/room/Room.ts"
import type { AnyGame } from "../../../src/games/Game.ts"
import { mainRoom, type SeatId } from "../../../src/protocol/Ids.ts"
import { type OwnView, RoomView } from "../../../src/protocol/View.ts"
import { readFromNode, type ViewBits } from "../../../src/protocol/ViewBits.ts"
import { Gather } from "../../../src/showcase/games/gather/Gather.ts"
import type { GatherInput } from "../../../src/showcase/games/gather/Schemas.ts"
import { idOf } from "../../../src/tools/transportkit/LinkNodes.ts"
import { FastCheck } from "../../setup/chance.ts"

const reign = { epoch: 1, host: idOf(1) } as Room.RoomState["reign"]
const seat = 1 as SeatId
const isView = Schema.is(RoomView)

/** A game with secrets sends each seat's ack in its own part of a view. */
const ownOf = (seat: SeatId) => {
  let own: OwnView | null = null
  return ({ view: { acks: { [seat]: ack } } }: { view: RoomView }) =>
    own = ack === undefined || ack[0] === own?.ack[0] ? own : { seat, ack, privateView: null }
}

/** One player's room and client. `theirs` is the game as the client computes it. */
const roomOf = (game: AnyGame, { foresees = true, isLossy = false, theirs = game } = {}) => {
  const feed = new RoomFeed(viewCodec(game), game.tickRate, { encoded: 0 })
  const sender = Object.assign(new ViewSender(isLossy), { readsBits: true, foresees })
  sender.own.viewer = ownOf(seat)
  const reader = { codec: viewCodec(theirs), isView }
  const applied = new Map<number, RoomView>()
  let state: Room.RoomState | null = null
  let views = Views.none
  let inputs = 0
  const fold = (draft: Room.Draft): void => {
    state = Room.apply(game, state, Room.numbered(draft, state), reign) as Room.RoomState
    applied.set(state.seq, Room.view(game, state))
    feed.show({ epoch: reign.epoch, view: applied.get(state.seq)! })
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
    feed,
    fold,
    send,
    receive,
    tick: (input?: GatherInput) => fold({ _tag: "tick", inputs: input ? [[seat, ++inputs as never, input]] : [] }),
    confirm: () => sender.confirm(views.base!.number),
    assertExact: () => assert.deepStrictEqual(views.shown!.view, applied.get(views.shown!.view.seq))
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
  it("gets a view at once for its input, even one with no effect, and otherwise ten per second", () => {
    assert.deepStrictEqual(toldOf(roomOf(Gather), 22, { 1: right, 15: right }), [1, 7, 13, 15, 19])
  })

  it("gets every second tick if `ahead` is wrong or throws, and every tick at a low tick rate", () => {
    for (const game of [lying, throwing]) {
      assert.lengthOf(toldOf(roomOf(game), 70, {}), 35)
      assert.lengthOf(toldOf(roomOf({ ...game, tickRate: 30 }), 70, {}), 70)
    }
  })

  it("gets fewer views than a client that does not predict, which gets every tick", () => {
    assert.lengthOf(toldOf(roomOf(Gather, { foresees: false }), 70, { 1: right }), 70)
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

describe("in a room of several predicting clients", () => {
  const seats = [1, 2, 3] as Array<SeatId>

  /** `movers` lists the seats that give an input in each tick. Returns the ticks at which each seat got a view. */
  const play = (movers: ReadonlyArray<ReadonlyArray<SeatId>>) => {
    const counts = { encoded: 0 }
    const feed = new RoomFeed(viewCodec(Gather), Gather.tickRate, counts)
    let state = Room.apply(Gather, null, Room.numbered({ _tag: "opened", room: mainRoom, seed: 1 }, null), reign)
    let view: RoomView
    const apply = (draft: Room.Draft): void => {
      state = Room.apply(Gather, state as Room.RoomState, Room.numbered(draft, state as Room.RoomState), reign)
      feed.show({ epoch: reign.epoch, view: view = Room.view(Gather, state as Room.RoomState) })
    }
    const clients = seats.map((seat) => {
      const sender = Object.assign(new ViewSender(false), { readsBits: true, foresees: true })
      sender.own.viewer = ownOf(seat)
      const client = { clocks: [] as Array<number>, inputs: 0, views: Views.none }
      feed.watchers.add({
        viewed: () => {
          if (!sender.isDue(feed, seat)) return
          const message = readFromNode(sender.take(feed, 1, seat)!) as ViewBits
          client.views = Views.receive(client.views, message, 0, { codec: feed.codec, isView })[0]
          const ack = view.acks[seat]
          assert.deepStrictEqual(client.views.shown!.view, { ...view, acks: ack === undefined ? {} : { [seat]: ack } })
          if (view.clock > 0) client.clocks.push(view.clock)
        }
      })
      return client
    })
    for (const seat of seats) {
      const profile = { name: `Ada ${seat}`, color: "#123456" }
      apply({ _tag: "seated", seat, tokenHash: `${seat}`.repeat(64) as never, profile, node: reign.host })
    }
    counts.encoded = 0
    for (const moving of movers) {
      const inputs = moving.map((seat) => [seat, ++clients[seat - 1]!.inputs as never] as const)
      apply({
        _tag: "tick",
        inputs: inputs.map(([seat, number]) => [seat, number, { dx: number % 2 * 2 - 1, dy: number % 3 - 1 }])
      })
    }
    return { clocks: clients.map(({ clocks }) => clocks), encoded: counts.encoded }
  }

  it("inputs in every tick reach their player at once, and the others in every second tick", () => {
    const { clocks, encoded } = play(Array.from({ length: 6 }, () => [seats[0]!]))
    assert.deepStrictEqual(clocks, [[1, 2, 3, 4, 5, 6], [2, 4, 6], [2, 4, 6]])
    assert.strictEqual(encoded, 6)
  })

  it("views are exact, no input waits for more than one tick, and no tick is encoded twice", () => {
    const ticks = FastCheck.array(FastCheck.oneof(FastCheck.constant([]), FastCheck.subarray(seats)), { minLength: 80 })
    FastCheck.assert(
      FastCheck.property(ticks, (movers) => {
        const { clocks, encoded } = play([...movers, []])
        for (const [at, moving] of movers.entries()) {
          for (const seat of moving.length === 0 ? [] : seats) {
            const waited = clocks[seat - 1]!.find((clock) => clock > at)! - at - 1
            assert.isAtMost(waited, moving.includes(seat) ? 0 : 1)
          }
        }
        assert.strictEqual(encoded, new Set(clocks.flat()).size)
      }),
      { numRuns: 5 }
    )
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

it("a client that arrives after a room has ended gets none of its views, even from a feed that others kept open", () => {
  const { feed, fold, send } = roomOf(Gather)
  const arrive = () => {
    const sender = new ViewSender(false)
    sender.begin(feed)
    return sender
  }
  assert.isTrue(arrive().isDue(feed, null))
  fold({ _tag: "ended", why: "rules" })
  assert.isNotNull(send())
  const late = arrive()
  late.reset()
  assert.isFalse(late.isDue(feed, null))
  feed.show(roomOf(Gather).feed.newest!)
  assert.isTrue(late.isDue(feed, null))
  late.take(feed, 1, null)
  const next = roomOf(Gather)
  next.fold({ _tag: "ended", why: "rules" })
  feed.show(next.feed.newest!)
  assert.isTrue(late.isDue(feed, null), "it does see the end of the next room")
})
