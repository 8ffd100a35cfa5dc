/**
 * A local player that connects as a page does, and measures the time from each input to the view that acknowledges it.
 */
import { Effect, type Scope } from "effect"
import { WebSocket } from "ws"
import { PieceReader } from "../../src/core/client/session/PieceReader.ts"
import * as Session from "../../src/core/client/session/State.ts"
import { step } from "../../src/core/client/session/Step.ts"
import { encodeBody } from "../../src/protocol/Frame.ts"
import { mainRoom, type SeatToken } from "../../src/protocol/Ids.ts"
import { bodyReader } from "../../src/protocol/Reading.ts"
import { NodeMessage } from "../../src/protocol/Session.ts"
import { guard } from "../../src/protocol/Validation.ts"
import { RoomView } from "../../src/protocol/View.ts"

export interface PagePlayer {
  /** The input latencies since the last call, including the pending input's, in milliseconds. */
  readonly waits: () => ReadonlyArray<number>
}

const read = bodyReader(NodeMessage)
const isView = guard(RoomView)

/** Plays Gather until the scope closes, moving back and forth with one input pending at a time. */
export const start = Effect.fnUntraced(function*(page: string): Effect.fn.Return<PagePlayer, never, Scope.Scope> {
  const { hash, host } = new URL(page)
  const socket = yield* Effect.acquireRelease(
    Effect.sync(() =>
      new WebSocket(`ws://${host}/session`, { headers: { "hostless-key": hash.slice(5) }, perMessageDeflate: false })
    ),
    (socket) => Effect.sync(() => socket.terminate())
  )
  const token = "0b".repeat(16) as SeatToken
  const pieces = new PieceReader()
  let session = Session.initial({ sender: token, isView })
  let said = { number: 0, atMs: performance.now() }
  let waits: Array<number> = []
  const put = (input: Session.Input): void => {
    const next = step(session, input, performance.now())
    session = next.state
    for (const output of next.outputs) {
      if (output._tag === "send") socket.send(encodeBody(output.message, "msgpack"))
      if (output._tag === "viewed") play(output.shown)
    }
  }
  const play = ({ epoch, view }: Extract<Session.Output, { readonly _tag: "viewed" }>["shown"]): void => {
    const seat = Session.seatIn(session, view)
    if (seat === null) return
    const [applied] = view.acks[seat]!
    if (applied < said.number) return
    const nowMs = performance.now()
    if (said.number > 0) waits.push(nowMs - said.atMs)
    said = { number: applied + 1, atMs: nowMs }
    const input = { dx: said.number % 2 === 0 ? 1 : -1, dy: 0 }
    socket.send(encodeBody({ _tag: "inputs", epoch, inputs: [[said.number, input]] }, "msgpack"))
  }
  const player = { token, profile: { name: "Bea", color: "#d84a63" } }
  socket.on("error", () => {}).on("open", () => {
    put({ _tag: "connected" })
    put({ _tag: "enter", room: mainRoom, player })
  }).on("message", (data: Buffer) => {
    const body = pieces.take(new Uint8Array(data), 0, (report) => socket.send(encodeBody(report, "msgpack")))
    const message = body && read(body)
    if (message !== null) put({ _tag: "received", message })
  })
  return {
    waits: () => {
      const all = [...waits, performance.now() - said.atMs]
      waits = []
      return all
    }
  }
})
