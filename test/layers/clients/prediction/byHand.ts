/** Clients that write their own `inputs` messages, and the servers that they play on. Everything runs in virtual time. */
import { Context, Effect, Layer, Schema, Scope } from "effect"
import type { Endpoint } from "../../../../src/browser/client/index.ts"
import { PieceReader } from "../../../../src/core/client/session/PieceReader.ts"
import * as Session from "../../../../src/core/client/session/State.ts"
import { step } from "../../../../src/core/client/session/Step.ts"
import type { ReceivedView } from "../../../../src/core/client/session/Views.ts"
import { sourceOf } from "../../../../src/core/network/admission/Source.ts"
import { type AnyGame, game } from "../../../../src/entries/games.ts"
import * as NodeIdentityFixed from "../../../../src/layers/network/identity/NodeIdentityFixed.ts"
import * as VirtualLan from "../../../../src/layers/node/virtual/VirtualLan.ts"
import * as VirtualNode from "../../../../src/layers/node/virtual/VirtualNode.ts"
import { encodeBody } from "../../../../src/protocol/Frame.ts"
import { mainRoom, type SeatToken } from "../../../../src/protocol/Ids.ts"
import { guard } from "../../../../src/protocol/Validation.ts"
import { RoomView } from "../../../../src/protocol/View.ts"
import { readFromNode } from "../../../../src/protocol/ViewBits.ts"
import { Sessions } from "../../../../src/services/clients/Sessions.ts"
import { Election } from "../../../../src/services/Election.ts"
import { GameServer } from "../../../../src/services/GameServer.ts"
import { Thread, type World } from "../../tab/evenings/World.ts"

export const tickMs = 50

/** `landed` lists the applied inputs as `[seat, input, tick]`. */
const Stamps = Schema.Struct({
  tick: Schema.Int,
  landed: Schema.Array(Schema.Tuple(Schema.Int, Schema.Int, Schema.Int))
})
export type Stamps = typeof Stamps.Type

/** A game that writes down the tick of every input. */
export const stamping = (prediction: NonNullable<AnyGame["prediction"]>) =>
  game({
    name: "stamps",
    tickRate: 1_000 / tickMs,
    players: { max: 4 },
    prediction,
    State: Stamps,
    Input: Schema.Int,
    setup: () => ({ tick: 0, landed: [] }),
    step: (state, inputs) => {
      state.tick++
      for (const { input, seat } of inputs) state.landed.push([seat, input, state.tick])
    }
  })

export const promise = <A, E>(world: World, effect: Effect.Effect<A, E, Scope.Scope>, thread?: Thread) =>
  new Promise<A>((resolve, reject) => {
    const kept = Effect.flatMap(Scope.make(), (scope) => Scope.extend(effect, scope))
    world.fork(Effect.match(kept, { onSuccess: resolve, onFailure: reject }), "", thread)
  })

/** The host comes first. `wayMs` is the delay between a client and its server, in each direction. */
export const startServers = async (world: World, rules: AnyGame, count: number, latencyMs = 2) => {
  const lan = await promise(world, VirtualLan.make({ latencyMs }))
  const servers = await Promise.all(Array.from({ length: count }, async (_, index) => {
    const [peerId, thread] = [VirtualNode.peerIdOf(count - index), new Thread(world)]
    const identity = NodeIdentityFixed.layer({ peerId })
    const layer = VirtualNode.serverLayerOf(lan, { identity, game: rules, settings: { quorum: false } })
    const services = await promise(world, Layer.build(layer), thread) as Context.Context<never>
    const endpoint = (wayMs = 1, isNearby = false): Endpoint => ({
      address: peerId,
      probe: async () => "open",
      open: (events) => {
        const carry = (deliver: () => void) => void world.after(wayMs, () => thread.process.isRunning && deliver())
        carry(events.opened)
        const screen = Context.unsafeGet(services, Sessions).attach({
          isOpen: () => true,
          bufferedBytes: () => 0,
          send: (body) => ((copy) => carry(() => events.message(copy)))(body.slice()),
          sendNewest: null,
          isNearby,
          ask: () => carry(() => carry(() => screen.heard())),
          end: () => carry(() => events.closed(false))
        }, sourceOf("127.0.0.1"))
        return { send: (body) => carry(() => screen.receive(body)), close: () => carry(screen.gone) }
      }
    })
    return {
      endpoint,
      services,
      isHost: () => Context.unsafeGet(services, Election).now().role === "host",
      retire: () => promise(world, Context.unsafeGet(services, GameServer).retire, thread),
      freeze: () => thread.freeze(false)
    }
  }))
  await world.sleep(3_000)
  return { lan, servers: servers.sort((a, b) => Number(b.isHost()) - Number(a.isHost())) }
}

const isView = guard(RoomView)

/** Takes a seat. Each input's value is its number. */
export const byHand = async (world: World, endpoint: Endpoint, letter: string) => {
  const pieces = new PieceReader()
  let session = Session.initial({ sender: letter.repeat(32) as SeatToken, isView })
  const put = (input: Session.Input): void => {
    const { outputs, state } = step(session, input, world.nowMs)
    session = state
    for (const output of outputs) if (output._tag === "send") socket.send(encodeBody(output.message, "msgpack"))
  }
  const shown = () => session.views.shown as ReceivedView
  const seat = () => shown() && Session.seatIn(session, shown().view)
  const hand = {
    isClosed: false,
    clock: (): number => shown().view.clock,
    epoch: (): number => shown().epoch,
    /** Sends `count` inputs, numbered from `first`. */
    send: (first: number, ticks: unknown, count = (ticks as Array<unknown>).length) => {
      const inputs = Array.from({ length: count }, (_, index) => [first + index, first + index])
      const message = { _tag: "inputs", epoch: shown().epoch, inputs, ...(ticks !== undefined && { ticks }) }
      socket.send(encodeBody(message, "msgpack"))
    },
    /** The ticks of its applied inputs. Throws unless they were applied once each and in order. */
    landed: () =>
      (shown().view.game as Stamps).landed.filter(([by]) => by === seat()).map(([, input, tick], index) => {
        if (input !== index + 1) throw new Error(`Input ${input} was applied in place ${index + 1}.`)
        return tick
      }),
    /** Waits until just after the next view. */
    nextView: async () => {
      for (const before = hand.clock(); hand.clock() === before;) await world.sleep(2)
      return hand.clock()
    }
  }
  const socket = endpoint.open({
    opened: () => {},
    message: (piece) => {
      const body = pieces.take(piece, world.nowMs, (read) => socket.send(encodeBody(read, "msgpack")))
      if (body !== null) put({ _tag: "received", message: readFromNode(body)! })
    },
    closed: () => hand.isClosed = true
  })
  const player = { token: letter.repeat(32) as SeatToken, profile: { name: letter, color: "#d84a63" } }
  put({ _tag: "enter", room: mainRoom, player })
  if (!await world.until(() => seat() !== null, 5_000)) throw new Error("The client got no seat.")
  return hand
}
