/** Measures how far from its true position a follower's client draws the host's player in Gather. */
import { Context, Effect } from "effect"
import { foresee, viewCodec } from "../../../../src/core/client/session/ViewCodec.ts"
import { foreseenMsMax, type Point, Smoothing } from "../../../../src/core/client/smoothing/Smoothing.ts"
import { Gather, type GatherView } from "../../../../src/entries/games.ts"
import { mainRoom } from "../../../../src/protocol/Ids.ts"
import { GameClient } from "../../../../src/services/clients/GameClient.ts"
import type { Paths } from "../../../../src/tools/simulation/Paths.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { advance } from "../../node/mesh/cluster.ts"
import { overInternet } from "./homes.ts"

const tickMs = 1_000 / Gather.tickRate
const snapBeyond = 120

const track = (game: unknown): { readonly other: Point } => {
  const { x, y } = Object.values((game as GatherView).players)[0]!
  return { other: [x, y] }
}

/** For each frame: the error in pixels at the tick that is drawn, and the interpolation delay. */
export const errorsOf = (paths: Paths, transport: "tcp" | "udp", forMs: number) =>
  Effect.gen(function*() {
    const time = yield* VirtualTime.clock
    const cluster = yield* overInternet(paths, { game: Gather, transport })
    const host = yield* cluster.start(2, { bots: 1 })
    yield* advance(500)
    const follower = yield* cluster.start(1)
    yield* advance(5_000)
    const smoothing = new Smoothing({ tickRate: Gather.tickRate, snapBeyond })
    const codec = viewCodec(Gather)
    yield* Context.get(follower.context, GameClient).follow(mainRoom, ({ view }) => {
      const foreseen = foresee(codec, view, Math.floor(foreseenMsMax / tickMs)).map(({ game }) => track(game))
      smoothing.push(view.clock, track(view.game), time.elapsedMs, foreseen)
    })
    const truth = new Map<number, Point>()
    yield* Context.get(host.context, GameClient).follow(mainRoom, ({ view }) => {
      truth.set(view.clock, track(view.game).other)
    })
    yield* advance(1_000)
    const frames: Array<{ readonly clock: number; readonly drawn: Point; readonly delayMs: number }> = []
    while (frames.length * tickMs < forMs) {
      yield* advance(tickMs)
      const drawn = smoothing.sample(time.elapsedMs)["other"]!
      frames.push({ clock: smoothing.clock!, drawn, delayMs: smoothing.delayTicks * tickMs })
    }
    yield* advance(2_000)
    // The host shows several ticks at once when acknowledgements are late, so the truth is interpolated.
    const clocks = [...truth.keys()]
    const errors = frames.map(({ clock, drawn }) => {
      const [from, to] = [clocks.findLast((one) => one <= clock)!, clocks.find((one) => one > clock)!]
      const at = truth.get(from)!.map((value, axis) =>
        value + (truth.get(to)![axis]! - value) * (clock - from) / (to - from)
      )
      return Math.hypot(drawn[0]! - at[0]!, drawn[1]! - at[1]!)
    })
    return { errors, delaysMs: frames.map(({ delayMs }) => delayMs) }
  })
