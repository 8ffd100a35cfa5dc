/** Replays a bot match through the host's code for applying events and producing messages, without sockets. */
import { RoomFeed } from "../../src/core/client/session/RoomFeed.ts"
import { type ViewCodec, viewCodec } from "../../src/core/client/session/ViewCodec.ts"
import { ViewSender } from "../../src/core/client/session/ViewSender.ts"
import * as Room from "../../src/core/room/Room.ts"
import { guard } from "../../src/protocol/Validation.ts"
import { ClusterConfig } from "../../src/services/node/ClusterConfig.ts"
import { history } from "../../src/tools/simulation/BotMatch.ts"
import { type Definition, gameOf } from "./Template.ts"

const rounds = 7

/** Returns the milliseconds spent in each part, and the bytes sent. `step` is a part of `apply`. */
const host = (rules: Definition, codec: ViewCodec, opened: Room.RoomState, events: ReadonlyArray<Room.Event>) => {
  const ms = { step: 0, apply: 0, validate: 0, hash: 0, view: 0, encode: 0 }
  const timed = <A>(part: keyof typeof ms, work: () => A): A => {
    const startMs = performance.now()
    const result = work()
    ms[part] += performance.now() - startMs
    return result
  }
  const game = gameOf({ ...rules, step: (...given) => timed("step", () => rules.step(...given)) })
  const isInput = guard(game.Input)
  const feed = new RoomFeed(codec, game.tickRate, { encoded: 0 })
  const senders = new Map<number, ViewSender>()
  let state = opened
  let bytes = 0
  let previous: Parameters<typeof Room.view>[2]
  for (const event of events) {
    if (event._tag === "seated") {
      senders.set(event.seat, Object.assign(new ViewSender(false), { readsBits: true, foresees: true }))
    }
    if (event._tag === "tick") timed("validate", () => event.inputs.every(([, , input]) => isInput(input)))
    state = timed("apply", () => Room.apply(game, state, event, state.reign) as Room.RoomState)
    if (state.seq % ClusterConfig.defaults.digestEvery === 0) timed("hash", () => Room.hash(state))
    const view = timed("view", () => Room.view(game, state, previous))
    previous = { state, view }
    timed("encode", () => {
      feed.show({ epoch: state.reign.epoch, view })
      for (const { seat } of state.seats) {
        const sender = senders.get(seat)!
        if (sender.isDue(feed, seat)) bytes += sender.take(feed, 1, seat)!.length
      }
    })
  }
  return { ms, bytes }
}

/** Reports the round with the median ratio, after one round of warm-up. */
export const measure = (rules: Definition, clients: number, seconds: number) => {
  const game = gameOf(rules)
  const ticks = seconds * game.tickRate
  const played = [...history(game, clients, ticks)]
  const codec = viewCodec(game)
  const events = played.map(({ event }) => event)
  const all = Array.from({ length: rounds + 1 }, () => {
    const { bytes, ms: { apply, step, ...others } } = host(rules, codec, played[0]!.before, events)
    const parts = { step, apply: apply - step, ...others }
    return { bytes, parts, ratio: Object.values(parts).reduce((sum, ms) => sum + ms) / step }
  }).slice(1).sort((a, b) => a.ratio - b.ratio)
  const { bytes, parts, ratio } = all[rounds >> 1]!
  const micros = Object.fromEntries(Object.entries(parts).map(([part, ms]) => [`${part}Micros`, ms * 1_000 / ticks]))
  return { bytesPerClient: bytes / ticks / clients, ...micros, ratioToStep: ratio }
}
