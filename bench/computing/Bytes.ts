/** The traffic of each architecture, using hostless's codecs and excluding framing. */
import { RoomFeed } from "../../src/core/client/session/RoomFeed.ts"
import { viewCodec } from "../../src/core/client/session/ViewCodec.ts"
import { ViewSender } from "../../src/core/client/session/ViewSender.ts"
import { BitWriter } from "../../src/core/data/codec/Bits.ts"
import { logsCodec, packHeld } from "../../src/core/data/codec/Logs.ts"
import * as Room from "../../src/core/room/Room.ts"
import type { AnyGame } from "../../src/games/Game.ts"
import { encodeBody } from "../../src/protocol/Frame.ts"
import { SeatId } from "../../src/protocol/Ids.ts"
import { ClusterConfig } from "../../src/services/node/ClusterConfig.ts"
import { history } from "../../src/tools/simulation/BotMatch.ts"

/** Bytes per second to and from the first player, and through the busiest node. */
export const bytes = (game: AnyGame, players: number, seconds: number) => {
  const codec = logsCodec(game.Input)
  const out = new BitWriter()
  const own = SeatId.make(1)
  const feed = new RoomFeed(viewCodec(game), game.tickRate, { encoded: 0 })
  const screen = Object.assign(new ViewSender(false), { readsBits: true, foresees: true })
  const sizeOf = (message: unknown): number => encodeBody(message, "msgpack").length
  let views = 0
  let events = 0
  let wishes = 0
  let answers = 0
  let shares = 0
  for (const { event, state } of history(game, players, seconds * game.tickRate)) {
    const { reign, reign: { epoch }, room, seq } = state
    feed.show({ epoch, view: Room.view(game, state) })
    if (screen.isDue(feed, own)) views += screen.take(feed, 1, own)!.length
    const digest = seq % ClusterConfig.defaults.digestEvery === 0 ? { seq, hash: 0 } : null
    events += 1 + codec.pack({ epoch, logs: [{ room, after: null, events: [event], shown: seq, digest }] }).length
    answers += 1 + packHeld(epoch, [state]).length
    if (event._tag !== "tick") continue
    const mine = event.inputs.filter(([seat]) => seat === own)
    for (const [seat, ...input] of mine) {
      wishes += sizeOf({ _tag: "inputs", epoch, inputs: [input] })
      answers += sizeOf(["input", { _tag: "inputs", reign, room, seat, inputs: [input] }])
    }
    out.clear()
    codec.writeRun(out, { room, events: [{ ...event, inputs: mine }] })
    shares += 1 + out.taken().length
  }
  const way = (down: number, up: number, times: number) => ({
    down: Math.round(down / seconds),
    up: Math.round(up / seconds),
    busiest: Math.round(times * (down + up) / seconds)
  })
  const others = players - 1
  return {
    views: way(views, wishes, others),
    ordered: way(events, answers, others),
    lockstep: way(others * shares, others * shares, 1)
  }
}
