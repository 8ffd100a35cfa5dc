/**
 * Gather players connected to gateways by WebSocket, like browsers. Each checks its inputs, and one per room times
 * every tick.
 */
import { Effect } from "effect"
import { WebSocket } from "ws"
import { PieceReader } from "../../src/core/client/session/PieceReader.ts"
import { type ViewCodec, viewCodec } from "../../src/core/client/session/ViewCodec.ts"
import * as InputLedger from "../../src/core/room/InputLedger.ts"
import { AckReader } from "../../src/programs/measure/bench/AckReader.ts"
import type { Player } from "../../src/programs/measure/bench/hosted/Contender.ts"
import { keepTurning } from "../../src/programs/measure/bench/hosted/Measuring.ts"
import { BenchError } from "../../src/programs/measure/bench/NodeProcess.ts"
import { protocolVersion } from "../../src/protocol/Discovery.ts"
import { encodeBody } from "../../src/protocol/Frame.ts"
import { inputsPerMessageMax } from "../../src/protocol/Input.ts"
import type { ClientMessage } from "../../src/protocol/Session.ts"
import { readFromNode } from "../../src/protocol/ViewBits.ts"
import { Gather } from "../../src/showcase/games/gather/Gather.ts"

const turning = { game: "gather", inputsPerSecond: 2 } as const

/** A room as its first player sees it. */
export class Witness {
  /** Since the last `forget`: the longest gap between two ticks, and the gap at each host change. */
  longestMs = 0
  failoversMs: Array<number> = []
  atMs = NaN
  epoch = 0

  constructor(readonly room: string) {}

  saw(epoch: number): void {
    const gapMs = performance.now() - this.atMs
    this.atMs = performance.now()
    if (gapMs > this.longestMs) this.longestMs = gapMs
    if (epoch !== this.epoch) this.failoversMs.push(gapMs)
    this.epoch = epoch
  }

  forget(): void {
    this.longestMs = 0
    this.failoversMs = []
  }
}

/**
 * `undone` counts acknowledged inputs that were rolled back, `disputed` lost or duplicated ones, and `ticksLost` lists
 * each reported loss.
 */
const noAccount = () => ({ acknowledged: 0, undone: 0, disputed: 0, disconnected: 0, ticksLost: [] as Array<number> })

const connect = (
  page: URL,
  room: string,
  number: number,
  witness: Witness | null,
  account: ReturnType<typeof noAccount>,
  codec: ViewCodec
) =>
  new Promise<Player>((resolve, reject) => {
    const socket = new WebSocket(`ws://${page.host}/session`, {
      headers: { "hostless-key": page.hash.slice("#key=".length) }
    })
    const post = (message: typeof ClientMessage.Encoded): void => socket.send(encodeBody(message, "msgpack"))
    let ledger = InputLedger.make(inputsPerMessageMax)
    let epoch = 0
    const pieces = new PieceReader()
    const acks = new AckReader(codec)
    const sendDue = (): void => {
      const inputs = InputLedger.due(ledger, performance.now())
      if (inputs === null) return
      ledger = InputLedger.sent(ledger, performance.now())
      post({ _tag: "inputs", epoch, inputs })
    }
    const acknowledge = (to: InputLedger.Acknowledged): void => {
      const more = to[0] - ledger.acknowledged[0]
      const [next, verdict] = InputLedger.acknowledge(ledger, to)
      ledger = verdict === "old" ? InputLedger.rebase(ledger, to) : next
      account[more < 0 ? "undone" : "acknowledged"] += Math.abs(more)
      if (verdict === "disputed") account.disputed++
    }
    const send = (_: number, input: unknown): void => {
      ledger = InputLedger.push(ledger, input)[0]
      sendDue()
    }
    socket.on("error", reject).on("close", () => account.disconnected++).on("open", () => {
      const token = number.toString(16).padStart(32, "0")
      const seat = { token, sender: token, profile: { name: `Ada ${number}`, color: "#3355aa" } }
      post({
        _tag: "join",
        version: protocolVersion,
        subscription: 1,
        room,
        seat,
        views: codec.hash,
        ...(witness === null && { foresees: true })
      })
    }).on("message", (body: Buffer) => {
      const data = pieces.take(body, 0, post)
      // Room lists are long and not needed here.
      const message = data === null || data.length > 2_048 ? null : readFromNode(data)
      if (message?._tag === "refused") reject(new Error(message.detail))
      if (message?._tag === "seated") resolve({ send, close: () => socket.terminate() })
      if (message?._tag === "lost" && witness !== null) account.ticksLost.push(message.ticks)
      if (message?._tag !== "view") return
      witness?.saw(message.epoch)
      if (message.epoch !== epoch) ledger = InputLedger.sendAgain(ledger)
      epoch = message.epoch
      const ack = acks.read(message)
      if (ack !== null) acknowledge(ack)
      sendDue()
    })
  })

/** Seats a player, who changes direction twice a second until the scope closes. */
export const seat = (join: () => Promise<Player>) =>
  Effect.tryPromise(join).pipe(
    Effect.timeout("1 minute"),
    Effect.mapError((error) =>
      new BenchError({ detail: `A player could not get a seat: ${String(error.cause ?? error)}` })
    ),
    Effect.flatMap((player) =>
      Effect.acquireRelease(
        Effect.sync(() => keepTurning(player, turning)),
        (end) => Effect.sync(() => [end(), player.close()])
      )
    )
  )

export type Crowd = Effect.Effect.Success<ReturnType<typeof make>>

/** Spreads each room's players over all gateways, which is the most expensive layout. */
export const make = Effect.fnUntraced(function*(pages: ReadonlyArray<string>, rooms: number, players: number) {
  const account = noAccount()
  const codec = viewCodec(Gather)
  const witnesses = Array.from({ length: rooms }, (_, at) => new Witness(`room-${at}`))
  yield* Effect.forEach(Array(rooms * players).keys(), (number) => {
    const room = Math.floor(number / players)
    const place = number % players
    const page = new URL(pages[(room + place) % pages.length]!)
    const witness = witnesses[room]!
    return seat(() => connect(page, witness.room, number, place === 0 ? witness : null, account, codec))
  }, { concurrency: 16 })
  return { account, witnesses, forget: Effect.sync(() => witnesses.forEach((witness) => witness.forget())) }
})
