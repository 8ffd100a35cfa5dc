/** `hostless serve`, with headless WebSocket clients that behave like browsers. */
import * as FileSystem from "@effect/platform/FileSystem"
import { Effect, Random } from "effect"
import { WebSocket } from "ws"
import { PieceReader } from "../../../../core/client/session/PieceReader.ts"
import { pingEveryMs, Pings } from "../../../../core/client/session/Pings.ts"
import { type ViewCodec, viewCodec } from "../../../../core/client/session/ViewCodec.ts"
import * as Views from "../../../../core/client/session/Views.ts"
import * as Match from "../../../../core/room/Match.ts"
import { protocolVersion } from "../../../../protocol/Discovery.ts"
import { encodeBody } from "../../../../protocol/Frame.ts"
import type { Epoch, InputNumber, SeatId } from "../../../../protocol/Ids.ts"
import type { ClientMessage } from "../../../../protocol/Session.ts"
import { guard } from "../../../../protocol/Validation.ts"
import { RoomView } from "../../../../protocol/View.ts"
import { readFromNode, type ViewBits } from "../../../../protocol/ViewBits.ts"
import { games } from "../../../../showcase/games/BuiltIn.ts"
import { AckReader } from "../AckReader.ts"
import * as BenchCluster from "../BenchCluster.ts"
import * as NodeProcess from "../NodeProcess.ts"
import type { Contender, Load } from "./Contender.ts"
import * as Lateness from "./Lateness.ts"

/** The longest silence in a match, where a silent player holds up the others. The page also checks it at each view. */
const heardEveryMs = 190

/** Once play has started, clients decode only the header of a view, because thousands of them share this process. */
const clientsOf = (page: URL, codec: ViewCodec, { game, players }: Load): Contender["connect"] => {
  const reader = { codec, isView: guard(RoomView) }
  const headers = { "hostless-key": page.hash.slice("#key=".length) }
  return (roomNumber, player, listener) =>
    new Promise((resolve, reject) => {
      const socket = new WebSocket(`ws://${page.host}/session`, { headers })
      const post = (message: typeof ClientMessage.Encoded | null): void => {
        if (message !== null) socket.send(encodeBody(message, "msgpack"))
      }
      const pings = new Pings()
      const pieces = new PieceReader()
      const acks = new AckReader(codec)
      let epoch = 0 as Epoch
      let seat: SeatId | null = null
      let views: Views.Views | null = Views.none

      const untilPlay = (before: Views.Views, message: ViewBits): Views.Views | null => {
        const [after] = Views.receive(before, message, 0, reader)
        const match = after.shown?.view.match ?? null
        if (match === null || match.stage === "playing") return null
        const due = seat === null ? null : Match.due(match, seat, true)
        if (due !== null) post({ _tag: "act", ...due })
        return after
      }

      socket.on("error", reject).on("open", () => {
        const room = `room-${roomNumber}`
        const token = player.toString(16).padStart(32, "0")
        const seat = { token, sender: token, profile: { name: `Ada ${player}`, color: "#3355aa" } }
        post({ _tag: "open", room, options: game === "pong" ? { seats: players, points: 99, absence: "bot" } : {} })
        post({ _tag: "list-rooms", roomList: true })
        post({ _tag: "join", version: protocolVersion, subscription: 1, room, seat, views: codec.hash, foresees: true })
        const timer = setInterval(() => post(pings.periodic(performance.now())), pingEveryMs)
        socket.on("close", () => clearInterval(timer))
      }).on("message", (body: Buffer) => {
        listener.took(body.length)
        const data = pieces.take(body, 0, post)
        if (data === null) return
        // Room lists are long and not needed here.
        const message = views === null && data.length > 1_024 ? null : readFromNode(data)
        if (message?._tag === "refused") reject(new Error(message.detail))
        else if (message?._tag === "seated") {
          seat = message.seat
          resolve({
            send: (number, input) =>
              post(
                pings.withInputs({ _tag: "inputs", epoch, inputs: [[number as InputNumber, input]] }, performance.now())
              ),
            close: () => socket.terminate()
          })
        } else if (message?._tag === "view") {
          epoch = message.epoch as Epoch
          if (game === "pong") post(pings.keepAlive(performance.now(), heardEveryMs))
          views &&= untilPlay(views, message)
          const ack = acks.read(message)
          if (ack !== null) listener.applied(ack[0])
        }
      })
    })
}

export interface Setup {
  /** The script of the `hostless` command. */
  readonly program: string
  /** The value of `--storage`. */
  readonly storage?: string
}

const serving = ({ game, hz }: Load): ReadonlyArray<string> => ["serve", "--game", game, "--hz", `${hz}`]

const inMemory = Effect.fnUntraced(function*(load: Load, program: string) {
  const cluster = yield* BenchCluster.make(1, { command: serving(load), program, isSettled: () => true, startedMs: 0 })
  yield* cluster.settle
  return cluster.nodes()[0]!
})

/** The cluster has a new name, so that it finds no rooms of an earlier run in a database. */
const onStorage = Effect.fnUntraced(function*(load: Load, program: string, storage: string) {
  const files = yield* FileSystem.FileSystem
  const directory = yield* Effect.orDie(files.makeTempDirectoryScoped({ prefix: "hostless-bench-" }))
  const server = yield* NodeProcess.start({
    command: serving(load),
    program,
    index: 0,
    ground: yield* BenchCluster.loopback,
    cluster: `bench-${yield* Random.nextIntBetween(0, 2 ** 31)}`,
    discoveryPort: null,
    botLog: "",
    more: ["--log-level", "warning"],
    env: { GAME_STORAGE: storage, XDG_STATE_HOME: directory }
  })
  const isReady = Effect.map(NodeProcess.status(server), (status) => status?.sharding?.isReady || null)
  yield* NodeProcess.until(isReady, "the server to reach its storage")
  return server
})

/** The server runs until the scope closes. */
export const start = Effect.fnUntraced(function*(load: Load, { program, storage }: Setup) {
  const server = yield* storage === undefined ? inMemory(load, program) : onStorage(load, program, storage)
  let last = yield* Lateness.look(server)
  return {
    pid: server.child.pid!,
    connect: clientsOf(new URL(server.page), viewCodec(games[load.game]!), load),
    health: Effect.map(Lateness.look(server), (now) => {
      const lateMs = { p50: Lateness.percentile(0.5, last, now), p99: Lateness.percentile(0.99, last, now) }
      last = now
      return { lateMs, rssMb: now.residentMB }
    })
  } satisfies Contender as Contender
})
