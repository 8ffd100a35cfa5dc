/** A bot behind the real client. It draws 60 frames a second, acts on what it sees, and records both. */
import type { Input, View } from "../../program/templates/arena/schemas.ts"
import { connectIn } from "../../src/browser/client/connect.ts"
import type { ConnectedRoom } from "../../src/browser/client/ConnectedRoom.ts"
import { type NetworkConditions, simulateNetwork } from "../../src/browser/client/NetworkSimulator.ts"
import type { Endpoint } from "../../src/browser/client/Transport.ts"
import { type Clock, repeat } from "../../src/browser/webrtc/Clock.ts"
import { type Definition, inputOf } from "../arena/Template.ts"
import { gameOf, type Method, motion } from "./Rules.ts"

/** `tick` is the one for which the input was first predicted, and `shownAfterMs` is when a frame first moved towards it. */
interface Press {
  readonly number: number
  readonly atMs: number
  readonly input: Input
  tick?: number | undefined
  shownAfterMs?: number
}

export class Recording {
  readonly presses: Array<Press> = []
  readonly frames: Array<Pick<View, "ships" | "tick"> & { readonly depthTicks: number }> = []
  readonly events = { predicted: 0, cancelled: 0 }
  /** The CPU time of drawing frames and of taking decoded views, and the part of it inside the rules. */
  readonly micros = { all: 0, rules: 0 }
}

const cpuMicros = ({ system, user } = process.cpuUsage()): number => system + user

/** Replace `recording` to start a new one. */
export const join = async (
  arena: Definition,
  method: Method,
  endpoint: Endpoint,
  conditions: NetworkConditions,
  clock: Clock
) => {
  const player = { recording: new Recording() }
  let isPredicting = false
  let unshown = [] as ReadonlyArray<Press>
  const timed = <A>(part: "all" | "rules", compute: () => A): A => {
    const before = cpuMicros()
    const result = compute()
    player.recording.micros[part] += cpuMicros() - before
    return result
  }
  const predicting = <A>(compute: () => A): A => {
    isPredicting = true
    const result = timed("all", compute)
    isPredicting = false
    return result
  }

  const firstTicks = new WeakMap<Input, number>()
  const game = gameOf(arena, method, (tick, inputs, compute) => {
    for (const input of inputs) if (!firstTicks.has(input)) firstTicks.set(input, tick)
    return isPredicting ? timed("rules", compute) : compute()
  })
  const room = await connectIn({ game, ...motion, transport: { endpoints: async () => [endpoint] } }, null, clock)
  simulateNetwork(room, conditions)
  const { play } = (room as unknown as ConnectedRoom).client
  const viewed = play.viewed.bind(play)
  play.viewed = (...given) => predicting(() => viewed(...given))
  room.onEvent((seat, { predicted }) => player.recording.events.predicted += Number(predicted && seat === room.seat), {
    predicted: true,
    onCancel: (seat) => player.recording.events.cancelled += Number(seat === room.seat)
  })

  let seen = room.view as View
  repeat(clock, 1_000 / 60, () => {
    const { points, view } = predicting(room.frame)
    seen = view
    player.recording.frames.push({ tick: seen.tick, ships: seen.ships, depthTicks: seen.tick - play.shown!.view.clock })
    for (const press of unshown) {
      press.tick = firstTicks.get(press.input)
      if (points["tick"]![0]! > (press.tick ?? Infinity) - 1) press.shownAfterMs = clock.nowMs() - press.atMs
    }
    unshown = unshown.filter(({ shownAfterMs }) => shownAfterMs === undefined)
  })

  // A person's keys are in step with neither ticks nor frames.
  const think = (): void => {
    clock.after((0.75 + clock.random() / 2) * 1_000 / game.tickRate, think)
    const input = inputOf(arena, seen, room.seat!, clock.random)
    if (input === null) return
    predicting(() => room.setInput(input))
    const [number, sent] = play.ledger!.pending.at(-1)!
    const press = { number, input: sent as Input, atMs: clock.nowMs() }
    player.recording.presses.push(press)
    unshown = [...unshown, press]
  }
  clock.after(1_000, think)
  return Object.assign(player, { seat: room.seat! })
}
