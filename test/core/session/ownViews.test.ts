import { assert, it } from "vitest"
import { RoomFeed } from "../../../src/core/client/session/RoomFeed.ts"
import { viewCodec } from "../../../src/core/client/session/ViewCodec.ts"
import * as Views from "../../../src/core/client/session/Views.ts"
import { ViewSender } from "../../../src/core/client/session/ViewSender.ts"
import { viewAround } from "../../../src/core/room/RoomViews.ts"
import { game as gameOf, Schema } from "../../../src/entries/games.ts"
import type { SeatId } from "../../../src/protocol/Ids.ts"
import { guard } from "../../../src/protocol/Validation.ts"
import { RoomView } from "../../../src/protocol/View.ts"
import { basesMax, readFromNode, type ViewBits } from "../../../src/protocol/ViewBits.ts"
import { Host } from "../faults/supervised.ts"

const seat = 1 as SeatId
const game = gameOf({
  State: Schema.Struct({ ticks: Schema.Int }),
  setup: () => ({ ticks: 0 }),
  step: (state) => state.ticks++,
  View: Schema.Null,
  view: () => null,
  PrivateView: Schema.Int,
  privateView: ({ ticks }) => ticks
})

it("private views decode on a lossy transport, however late the confirmations are", () => {
  const reader = { codec: viewCodec(game), isView: guard(RoomView) }
  for (const lag of [0, 5, basesMax - 2, basesMax - 1, basesMax + 1]) {
    const host = new Host(game)
    const feed = new RoomFeed(reader.codec, 20, { encoded: 0 })
    const sender = Object.assign(new ViewSender(true), { readsBits: true })
    sender.own.viewer = () => ({ seat, ack: [0 as never, 0], privateView: feed.number ** 2 })
    const arrives = (number: number): boolean => number % 7 !== 3
    let views = Views.none
    for (let number = 1; number <= 4 * basesMax; number++) {
      feed.show({ epoch: 1 as never, view: viewAround(game, host.tick().state, null) })
      const message = readFromNode(sender.take(feed, 1, seat)!) as ViewBits
      if (arrives(number - lag)) sender.confirm(number - lag)
      if (!arrives(number)) continue
      views = Views.receive(views, message, 0, reader)[0]
      assert.strictEqual(views.shown?.own?.privateView, number ** 2, `view ${number}, confirmed after ${lag}`)
    }
  }
})
