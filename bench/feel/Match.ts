/** One match of the arena on a real node in virtual time, and how the players' frames differed from the host's ticks. */
import { Context, Effect, Layer, Scope } from "effect"
import type { View } from "../../program/templates/arena/schemas.ts"
import type { Endpoint } from "../../src/browser/client/Transport.ts"
import { sourceOf } from "../../src/core/network/admission/Source.ts"
import * as NodeIdentityFixed from "../../src/layers/network/identity/NodeIdentityFixed.ts"
import * as VirtualLan from "../../src/layers/node/virtual/VirtualLan.ts"
import * as VirtualNode from "../../src/layers/node/virtual/VirtualNode.ts"
import * as Figures from "../../src/programs/cli/Figures.ts"
import { type InputNumber, mainRoom, type SeatToken } from "../../src/protocol/Ids.ts"
import { GameClient } from "../../src/services/clients/GameClient.ts"
import { Sessions, type SessionsService } from "../../src/services/clients/Sessions.ts"
import { Thread, World } from "../../test/layers/tab/evenings/World.ts"
import { type Definition, inputOf } from "../arena/Template.ts"
import * as Player from "./Player.ts"
import { gameOf, type Method, motion } from "./Rules.ts"

/** Two players are measured. The other bots play at the server. */
const measured = 2
const others = 14
const warmUpMs = 8_000

/** Each message takes half the round trip, plus or minus half the jitter. */
export interface Path {
  readonly roundTripMs: number
  readonly jitterMs: number
  readonly lossPercent: number
}

/** What happened at the host: the ships at each tick, and the tick of each seat's inputs by their number. */
interface Truth {
  readonly ships: Map<number, View["ships"]>
  readonly ticks: Map<string, number>
}

const serve = Effect.fnUntraced(function*(arena: Definition, method: Method, truth: Truth) {
  const game = gameOf(arena, method)
  const identity = NodeIdentityFixed.layer({ peerId: VirtualNode.peerIdOf(1) })
  const services = yield* Layer.build(VirtualNode.serverLayerOf(yield* VirtualLan.make(), { identity, game }))
  const client = Context.get(services, GameClient)
  yield* client.follow(mainRoom, ({ view: { acks, clock, game } }) => {
    truth.ships.set(clock, (game as View).ships)
    for (const [seat, [number]] of Object.entries(acks)) {
      for (let n: number = number; n > 0 && !truth.ticks.has(`${seat} ${n}`); n--) {
        truth.ticks.set(`${seat} ${n}`, clock)
      }
    }
  })
  for (let index = 0; index < others; index++) {
    const token = `${index}`.padStart(32, "a") as SeatToken
    const held = yield* client.take(mainRoom, { token, profile: { name: `Bot ${index}`, color: "#d84a63" } })
    let number = 0
    yield* client.follow(mainRoom, ({ view }) => {
      const input = inputOf(arena, view.game as View, held.seat, Math.random)
      if (input !== null) Effect.runSync(held.input([[++number as InputNumber, input]]))
    })
  }
  return Context.get(services, Sessions)
})

const endpointOf = (world: World, screens: SessionsService): Endpoint => ({
  address: "server",
  probe: async () => "open",
  open: (events) => {
    const carry = (deliver: () => void): void => void world.after(0, deliver)
    carry(events.opened)
    const screen = screens.attach({
      isOpen: () => true,
      bufferedBytes: () => 0,
      send: (body) => ((copy) => carry(() => events.message(copy)))(body.slice()),
      sendNewest: null,
      ask: () => {},
      end: () => carry(() => events.closed(false))
    }, sourceOf("127.0.0.1"))
    return { send: (body) => carry(() => screen.receive(body)), close: () => carry(screen.gone) }
  }
})

const sum = (values: ReadonlyArray<number>): number => values.reduce((a, b) => a + b, 0)
const mean = (values: ReadonlyArray<number>): number => sum(values) / values.length
const percent = (values: ReadonlyArray<boolean>): number => 100 * mean(values.map(Number))

const figuresOf = (players: ReadonlyArray<{ seat: number; recording: Player.Recording }>, { ships, ticks }: Truth) => {
  const presses = players.flatMap(({ recording, seat }) =>
    recording.presses.map((press) => ({ ...press, landed: ticks.get(`${seat} ${press.number}`) }))
  )
  const frames = players.flatMap(({ recording, seat }) =>
    recording.frames.map(({ depthTicks, ships: drawn, tick }) => {
      const real = ships.get(tick)!
      const errorOf = (of: string): number => Math.hypot(drawn[of].x - real[of].x, drawn[of].y - real[of].y)
      return {
        depthTicks,
        isScoreWrong: drawn[seat].gems !== real[seat].gems,
        own: [errorOf(`${seat}`)],
        others: Object.keys(drawn).filter((of) => of !== `${seat}`).map(errorOf)
      }
    })
  )
  // A ship that respawns jumps, which is no correction.
  const errors = (whose: "own" | "others") =>
    frames.flatMap((frame) => frame[whose]).filter((far) => far <= motion.snapBeyond)
  const total = (of: (recording: Player.Recording) => number): number =>
    sum(players.map(({ recording }) => of(recording)))
  const all = total(({ micros }) => micros.all)
  const rules = total(({ micros }) => micros.rules)
  const predicted = total(({ events }) => events.predicted)
  return {
    inputs: presses.length,
    keyToFrameMs: mean(presses.flatMap(({ shownAfterMs }) => shownAfterMs ?? [])),
    punctualPercent: percent(presses.map(({ landed, tick }) => tick !== undefined && tick === landed)),
    depthTicks: mean(frames.map(({ depthTicks }) => depthTicks)),
    ownError: mean(errors("own")),
    ownErrorP99: Figures.distribution(errors("own")).p99,
    othersError: mean(errors("others")),
    wrongScorePercent: percent(frames.map(({ isScoreWrong }) => isScoreWrong)),
    cancelledPercent: predicted === 0 ? null : 100 * total(({ events }) => events.cancelled) / predicted,
    frameMicros: all / frames.length,
    rulesMicros: rules / frames.length,
    ratioToRules: all / rules
  }
}

export interface Report {
  readonly method: Method
  readonly path: Path
  readonly figures: ReturnType<typeof figuresOf>
}

export const play = (
  arena: Definition,
  method: Method,
  path: Path,
  { seconds, seed }: { seconds: number; seed: number }
): Promise<Report> => {
  const world = new World(seed)
  const truth: Truth = { ships: new Map(), ticks: new Map() }
  const conditions = { delay: (path.roundTripMs - path.jitterMs) / 2, jitter: path.jitterMs, loss: path.lossPercent }
  return world.run(async () => {
    const screens = await new Promise<SessionsService>((resolve, reject) => {
      const served = Effect.flatMap(Scope.make(), (scope) => Scope.extend(serve(arena, method, truth), scope))
      world.fork(Effect.matchCause(served, { onSuccess: resolve, onFailure: reject }))
    })
    const join = () => Player.join(arena, method, endpointOf(world, screens), conditions, new Thread(world).clock)
    const players = await Promise.all(Array.from({ length: measured }, join))
    const takeRecordings = () =>
      players.map((player) => {
        const taken = { ...player }
        player.recording = new Player.Recording()
        return taken
      })
    await world.sleep(warmUpMs)
    takeRecordings()
    await world.sleep(seconds * 1_000)
    const recorded = takeRecordings()
    // The host has yet to reach the last predicted ticks.
    await world.sleep(1_000)
    return { method, path, figures: figuresOf(recorded, truth) }
  })
}
