/** A client that connects as a page does, and is played by the game's bot. */
import { Effect } from "effect"
import { WebSocket } from "ws"
import type { View } from "../../program/templates/arena/schemas.ts"
import { PieceReader } from "../../src/core/client/session/PieceReader.ts"
import * as Session from "../../src/core/client/session/State.ts"
import { step } from "../../src/core/client/session/Step.ts"
import type { ViewCodec } from "../../src/core/client/session/ViewCodec.ts"
import type { ReceivedView } from "../../src/core/client/session/Views.ts"
import { source } from "../../src/core/data/Random.ts"
import { encodeBody } from "../../src/protocol/Frame.ts"
import { mainRoom, type SeatToken } from "../../src/protocol/Ids.ts"
import { guard } from "../../src/protocol/Validation.ts"
import { RoomView } from "../../src/protocol/View.ts"
import { readFromNode } from "../../src/protocol/ViewBits.ts"
import { type Definition, inputOf } from "./Template.ts"

const isView = guard(RoomView)

/** Totals of all clients. `bytes` counts every message received, without WebSocket and TCP headers. */
export interface Traffic {
  bytes: number
  inputs: number
}

/** Plays until the scope closes. */
export const start = (page: string, definition: Definition, codec: ViewCodec, index: number, traffic: Traffic) => {
  const { hash, host } = new URL(page)
  const open = (): WebSocket => {
    const socket = new WebSocket(`ws://${host}/session`, { headers: { "hostless-key": hash.slice(5) } })
    const send = (message: object): void => socket.send(encodeBody(message, "msgpack"))
    const chance = source(index + 1)
    const token = `${index}`.padStart(32, "a") as SeatToken
    const pieces = new PieceReader()
    let session = Session.initial({ sender: token, isView, foresees: true })
    let number = 0
    const play = ({ epoch, view }: ReceivedView): void => {
      const seat = Session.seatIn(session, view)
      if (seat === null) return
      const input = inputOf(definition, view.game as View, seat, chance)
      if (input === null) return
      traffic.inputs++
      send({ _tag: "inputs", epoch, inputs: [[++number, input]] })
    }
    const put = (input: Session.Input): void => {
      const { outputs, state } = step(session, input, performance.now())
      session = state
      for (const output of outputs) {
        if (output._tag === "send") send(output.message)
        if (output._tag === "viewed") play(output.shown)
      }
    }
    put({ _tag: "reads", codec })
    put({ _tag: "enter", room: mainRoom, player: { token, profile: { name: `Bot ${index}`, color: "#d84a63" } } })
    return socket.on("error", () => {}).on("message", (data: Buffer) => {
      traffic.bytes += data.length
      const body = pieces.take(new Uint8Array(data), 0, send)
      if (body !== null) put({ _tag: "received", message: readFromNode(body)! })
    })
  }
  return Effect.acquireRelease(Effect.sync(open), (socket) => Effect.sync(() => socket.terminate()))
}
