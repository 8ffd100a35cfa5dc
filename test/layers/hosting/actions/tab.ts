/** A browser tab: the real client session, over an in-memory connection or a WebSocket. */
import { Effect } from "effect"
import { PieceReader } from "../../../../src/core/client/session/PieceReader.ts"
import * as Session from "../../../../src/core/client/session/State.ts"
import { step } from "../../../../src/core/client/session/Step.ts"
import { encodeBody } from "../../../../src/protocol/Frame.ts"
import { mainRoom, type SeatToken } from "../../../../src/protocol/Ids.ts"
import type { ClientMessage } from "../../../../src/protocol/Session.ts"
import { guard } from "../../../../src/protocol/Validation.ts"
import { RoomView } from "../../../../src/protocol/View.ts"
import { readFromNode } from "../../../../src/protocol/ViewBits.ts"
import { type Dial, eventually, type Socket } from "../../../matrix/effects.ts"
import type { Notes } from "./notebook.ts"

const isView = guard(RoomView)
const frameMs = 10

export const tokenOf = (number: number): SeatToken => `${number}`.padStart(32, "0") as SeatToken
export const playerOf = (number: number): Session.Player => ({
  token: tokenOf(number),
  profile: { name: `Player ${number}`, color: "#336699" }
})

interface Connection {
  readonly socket: Socket
  readonly inbox: Array<Uint8Array>
  readonly outbox: Array<Uint8Array>
}

export class Tab {
  session: Session.State
  /** Everything that the session has reported, except views. */
  readonly outputs: Array<Session.Output> = []
  /** The bodies of all messages received. */
  readonly received: Array<Uint8Array> = []
  onSettled: (settled: Extract<Session.Output, { readonly _tag: "action-settled" }>) => void = () => {}
  private connection: Connection | null = null
  private connections: number
  private stalledUntilMs = 0
  private frames = 0
  private pieces = new PieceReader()

  constructor(private readonly dial: Dial, number: number, private readonly nowMs: () => number) {
    this.connections = number
    this.session = Session.initial({ isView, sender: tokenOf(1_000 + number) })
  }

  get view(): RoomView | undefined {
    return this.session.views.shown?.view
  }

  get notes(): Notes {
    return this.view?.game as Notes | undefined ?? {}
  }

  get seat(): number | null {
    return this.view === undefined ? null : Session.seatIn(this.session, this.view)
  }

  put(input: Session.Input): void {
    const { outputs, state } = step(this.session, input, this.nowMs())
    this.session = state
    for (const output of outputs) {
      if (output._tag === "send") this.send(output.message)
      else if (output._tag !== "viewed") this.outputs.push(output)
      if (output._tag === "action-settled") this.onSettled(output)
    }
  }

  send(message: ClientMessage): void {
    this.sendBody(encodeBody(message, "msgpack"))
  }

  sendBody(body: Uint8Array): void {
    this.connection?.outbox.push(body)
  }

  /** Sends one action without checking it first, and waits for its result. */
  act(action: unknown) {
    return Effect.suspend(() => {
      const from = this.outputs.length
      this.put({ _tag: "action", id: 0, action })
      const settled = () => this.outputs.slice(from).find((output) => output._tag === "action-settled")
      return Effect.map(eventually("the action is settled", Effect.sync(settled)), ({ error }) => error)
    })
  }

  /** The tab neither reads nor writes for this long. */
  stall(forMs: number): void {
    this.stalledUntilMs = this.nowMs() + forMs
  }

  /** Breaks the connection, losing the messages under way. The next one goes to another machine. */
  disconnect(): void {
    this.connection?.socket.close()
    this.connection = null
  }

  frame(): void {
    if (this.nowMs() < this.stalledUntilMs) return
    if (this.connection?.socket.isAlive() !== true) this.connect()
    const { inbox, outbox, socket } = this.connection!
    for (const piece of inbox.splice(0)) {
      const body = this.pieces.take(piece, this.nowMs(), (read) => this.send(read))
      if (body === null) continue
      this.received.push(body)
      this.put({ _tag: "received", message: readFromNode(body)! })
    }
    if (this.nowMs() >= (Session.wakeAtMs(this.session) ?? Infinity)) this.put({ _tag: "wake" })
    if (++this.frames % 10 === 0) this.send({ _tag: "ping", at: 0 })
    for (const body of outbox.splice(0)) socket.send(body)
  }

  private connect(): void {
    const inbox: Array<Uint8Array> = []
    this.connection = { socket: this.dial(this.connections++, (body) => inbox.push(body)), inbox, outbox: [] }
    this.pieces = new PieceReader()
    this.put({ _tag: "connected" })
  }
}

/** Opens a tab in the main room, as a player or as the spectator with this name, and waits until it is in. */
export const openTab = Effect.fnUntraced(
  function*({ dial }: { readonly dial: Dial }, number: number, spectatorName?: string) {
    const clock = yield* Effect.clock
    const tab = new Tab(dial, number, () => clock.unsafeCurrentTimeMillis())
    tab.put({
      _tag: "enter",
      room: mainRoom,
      player: spectatorName === undefined ? playerOf(number) : null,
      spectatorName
    })
    yield* Effect.addFinalizer(() => Effect.sync(() => tab.disconnect()))
    yield* Effect.forkScoped(Effect.forever(Effect.delay(Effect.sync(() => tab.frame()), frameMs)))
    const isIn = () => spectatorName === undefined ? tab.seat !== null : tab.view !== undefined
    yield* eventually("the tab is in the room", Effect.sync(isIn))
    return tab
  }
)
