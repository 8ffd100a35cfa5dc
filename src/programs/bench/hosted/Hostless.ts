/** `hostless serve`, and screens without a picture that play there by WebSocket as pages do. */
import { Effect } from "effect"
import { WebSocket } from "ws"
import * as Match from "../../../core/Match.ts"
import { type ViewCodec, viewCodec } from "../../../core/screen/ViewCodec.ts"
import * as Views from "../../../core/screen/Views.ts"
import { games } from "../../../games/index.ts"
import { protocolVersion } from "../../../protocol/Discovery.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import type { ScreenMessage } from "../../../protocol/Session.ts"
import { guard } from "../../../protocol/Validation.ts"
import { RoomView } from "../../../protocol/View.ts"
import { readFromNode, type ViewBits } from "../../../protocol/ViewBits.ts"
import * as BenchCluster from "../BenchCluster.ts"
import type { Contender, Load } from "./Contender.ts"
import * as Lateness from "./Lateness.ts"

/** How often a page pings, in milliseconds: more often in a match, where everybody waits for who is not heard. */
const pingEveryMs = { gather: 1_000, pong: 200 }

/** Once play has begun they read only what stands before a view's bits: thousands of them share this process. */
const screensOf = (page: URL, codec: ViewCodec, { game, players }: Load): Contender["connect"] => {
  const reader = { codec, isView: guard(RoomView) }
  const headers = { "hostless-key": page.hash.slice("#key=".length) }
  return (roomNumber, player, ears) =>
    new Promise((resolve, reject) => {
      const socket = new WebSocket(`ws://${page.host}/session`, { headers })
      const say = (message: typeof ScreenMessage.Encoded): void => socket.send(encodeBody(message, "msgpack"))
      let epoch = 0
      let seat: SeatId | null = null
      let views: Views.Views | null = Views.none

      const untilPlay = (before: Views.Views, message: ViewBits): Views.Views | null => {
        const [after] = Views.receive(before, message, 0, reader)
        const match = after.shown?.view.match ?? null
        if (match === null || match.stage === "playing") return null
        const due = seat === null ? null : Match.due(match, seat, true)
        if (due !== null) say({ _tag: "act", ...due })
        return after
      }

      socket.on("error", reject).on("open", () => {
        const room = `room-${roomNumber}`
        const seat = {
          token: player.toString(16).padStart(32, "0"),
          profile: { name: `Ada ${player}`, color: "#3355aa" }
        }
        say({ _tag: "open", room, options: game === "pong" ? { seats: players, points: 99, absence: "bot" } : {} })
        say({ _tag: "join", version: protocolVersion, subscription: 1, room, seat, views: codec.hash, foresees: true })
        const pings = setInterval(() => say({ _tag: "ping", at: performance.now() }), pingEveryMs[game])
        socket.on("close", () => clearInterval(pings))
      }).on("message", (data: Buffer) => {
        ears.took(data.length)
        // Lists of rooms are long, and of no use here.
        const message = views === null && data.length > 1_024 ? null : readFromNode(data)
        if (message?._tag === "refused") reject(new Error(message.detail))
        else if (message?._tag === "seated") {
          seat = message.seat
          resolve({
            send: (number, input) => say({ _tag: "inputs", epoch, inputs: [[number, input]] }),
            close: () => socket.terminate()
          })
        } else if (message?._tag === "view") {
          epoch = message.epoch
          views &&= untilPlay(views, message)
          if (message.ack !== "same" && message.ack !== null) ears.applied(message.ack.at[0])
        }
      })
    })
}

/** There as long as the scope is open. */
export const start = Effect.fnUntraced(function*(load: Load) {
  const cluster = yield* BenchCluster.make(1, {
    command: ["serve", "--game", load.game, "--hz", `${load.hz}`],
    isSettled: () => true,
    startedMs: 0
  })
  yield* cluster.settle
  const server = cluster.nodes()[0]!
  let last = yield* Lateness.look(server)
  return {
    pid: server.child.pid!,
    connect: screensOf(new URL(server.page), viewCodec(games[load.game]!), load),
    health: Effect.map(Lateness.look(server), (now) => {
      const lateMs = { p50: Lateness.percentile(0.5, last, now), p99: Lateness.percentile(0.99, last, now) }
      last = now
      return { lateMs, rssMb: now.residentMB }
    })
  } satisfies Contender as Contender
})
