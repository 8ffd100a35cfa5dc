/** A client decodes exactly the host's views, whatever the game predicts. */
import { Arbitrary, Schema } from "effect"
import { assert, describe, it } from "vitest"
import { viewCodec } from "../../../src/core/client/session/ViewCodec.ts"
import * as Views from "../../../src/core/client/session/Views.ts"
import { BitWriter, readAll } from "../../../src/core/data/codec/Bits.ts"
import * as Room from "../../../src/core/room/Room.ts"
import { game as gameOf, Gather, Pong, Wire } from "../../../src/entries/games.ts"
import type { AnyGame } from "../../../src/games/Game.ts"
import type { PeerId } from "../../../src/protocol/Ids.ts"
import { RoomView, type SharedView } from "../../../src/protocol/View.ts"
import type { Ack } from "../../../src/protocol/ViewBits.ts"
import { FastCheck, testSeed } from "../../setup/chance.ts"

const reign = { epoch: 1, host: "11111111-0000-4000-8000-000000000000" as PeerId } as Room.RoomState["reign"]
const seats = [1, 2, 3]

/** The events of a room in which everyone acts occasionally and one player leaves. */
const eventsOf = ({ Input, match }: AnyGame, ticks: number): ReadonlyArray<Room.Draft> => {
  const inputs = FastCheck.sample(Arbitrary.make(Input), { numRuns: ticks, seed: testSeed })
  const numbers = new Map(seats.map((seat) => [seat, 0]))
  const tick = (at: number): Room.Draft => {
    const [seat, number] = [seats[at % 7]!, (numbers.get(seats[at % 7]!) ?? 0) + 1]
    if (at % 7 > 2) return { _tag: "tick", inputs: [] }
    numbers.set(seat, number)
    return { _tag: "tick", inputs: [[seat as never, number as never, inputs[at]]] }
  }
  return [
    { _tag: "opened", room: "main" as never, seed: 7, ...(match && { options: { seats: 3 } }) },
    ...seats.map((seat): Room.Draft => ({
      _tag: "seated",
      seat: seat as never,
      tokenHash: `${seat}`.repeat(64) as never,
      profile: { name: `player ${seat}`, color: "#123456" },
      node: reign.host
    })),
    ...(["ready", "vote"] as const).flatMap((act, ballot) =>
      seats.map((seat): Room.Draft => ({ _tag: "acted", seat: seat as never, act, ballot: ballot as never }))
    ),
    ...Array.from({ length: ticks }, (_, at) => tick(at)),
    { _tag: "left", seat: 2 as never },
    ...Array.from({ length: 20 }, (_, at) => tick(at + 3))
  ]
}

/** Decodes each view against the previous decoded one, and returns the total bytes. */
const told = (game: AnyGame, ticks = 600): number => {
  const codec = viewCodec(game)
  const out = new BitWriter()
  let [bytes, state]: [number, Room.RoomState | null] = [0, null]
  let before: SharedView | undefined
  let read: SharedView | undefined
  for (const draft of eventsOf(game, ticks)) {
    const next = Room.apply(game, state, Room.numbered(draft, state), reign)
    if (typeof next === "string") assert.fail(next)
    state = next
    const { acks: _, ...view } = Room.view(game, state)
    out.clear()
    codec.write(out, view, before)
    const sent = out.taken()
    const base = read
    read = readAll(sent, (from) => codec.read(from, base)) as SharedView
    assert.deepStrictEqual(read, codec.held(view), `event ${state.seq}`)
    bytes += sent.length
    before = view
  }
  assert.strictEqual(state?.match?.round ?? 1, 1, "it was played")
  return bytes
}

/** Moves in steps that are quantised on the wire. */
const Slope = Schema.Struct({
  x: Schema.Number.annotations(Wire.fixed({ min: 0, max: 1_000, step: 1 / 8 })),
  speed: Schema.Number
})
const slope = gameOf({
  name: "slope",
  tickRate: 60,
  State: Slope,
  Input: Schema.Struct({ push: Schema.Int.pipe(Schema.between(0, 9)) }),
  setup: () => ({ x: 0, speed: 0.01 }),
  step: (state, inputs) => {
    state.x = state.x > 900 ? 0 : state.x + state.speed
    state.speed = inputs.reduce((sum, { input }) => sum + input.push / 70, state.speed) % 1
  },
  ahead: ({ speed, x }) => ({ x: x + speed, speed })
})

describe("bit-packed views", () => {
  for (const game of [Gather, Pong, slope] as ReadonlyArray<AnyGame>) {
    it(`of ${game.name} round-trip, in fewer bytes if the game predicts them`, () => {
      const { ahead: _ahead, predict: _predict, ...silent } = game
      assert.isBelow(told(game), told(silent))
    })
  }

  it("round-trip even when the game's prediction is always wrong", () => {
    told({ ...Gather, ahead: (view) => ({ ...view, round: view.round + 1, players: {} }) })
  })
})

it("acknowledge a player's inputs even when nothing else changed", () => {
  const codec = viewCodec(Gather)
  const isView = Schema.is(RoomView)
  const out = new BitWriter()
  out.encoding = "edits"
  let state: Room.RoomState | null = null
  const next = (draft: Room.Draft): SharedView => {
    state = Room.apply(Gather, state, Room.numbered(draft, state), reign) as Room.RoomState
    const { acks: _, ...view } = Room.view(Gather, state)
    return view
  }
  let before = eventsOf(Gather, 1).slice(0, 4).map(next).at(-1)!
  const said = (number: number, ack: Ack): Views.ViewMessage => {
    const view = next({ _tag: "tick", inputs: [] })
    out.clear()
    const base = number === 1 ? undefined : before
    codec.write(out, view, base)
    before = view
    return {
      _tag: "view",
      epoch: 1,
      number,
      base: base === undefined ? null : number - 1,
      ack,
      bits: out.taken().slice()
    }
  }
  let views = Views.none
  const acks = [said(1, null), said(2, { seat: 1 as never, at: [3 as never, 7] }), said(3, "same")].map((message) => {
    if (message._tag === "view" && message.base !== null) assert.lengthOf(message.bits, 1, "as was to be expected")
    views = Views.receive(views, message, 0, { codec, isView })[0]
    return views.shown?.view.acks as unknown
  })
  assert.deepStrictEqual(acks, [{}, { 1: [3, 7] }, { 1: [3, 7] }])
})
