// Fills a server's 28 rooms with 8 players each, who turn twice a second. They use the protocol of the build in the given
// checkout, and do not decode the views. The parent asks for the `count` of messages per player so far, or
// for the dates of the `failovers`, after which a server may go away. The players are spread over the given servers.
import { existsSync, readFileSync } from "node:fs"
import { resolve } from "node:path"
import { pathToFileURL } from "node:url"
import { WebSocket } from "ws"
import { gameOf } from "./rules.mjs"

const [checkout, ...addresses] = process.argv.slice(2)
const rooms = 28
const seats = 8
const turns = [{ dx: 1, dy: 0 }, { dx: 0, dy: 1 }, { dx: -1, dy: 0 }, { dx: 0, dy: -1 }]

const built = (path) => import(pathToFileURL(resolve(checkout, path)).href)
const { exports } = JSON.parse(readFileSync(resolve(checkout, "package.json"), "utf8"))
const { PieceReader } = await built("dist/core/client/session/PieceReader.js")
const { viewCodec } = await built("dist/core/client/session/ViewCodec.js")
const { protocolVersion } = await built("dist/protocol/Discovery.js")
const { encodeBody } = await built("dist/protocol/Frame.js")
const { readPiece } = await built("dist/protocol/Pieces.js")
const { isPackedView, readFromNode } = await built("dist/protocol/ViewBits.js")
const views = viewCodec(gameOf(await built(exports["./games"].default))).hash
/** The clients of 0.6.0 name the edition of their codec, ask for pieces, and have no sender. */
const hasEditions = existsSync(resolve(checkout, "dist/protocol/Edition.js"))

let received = 0
/** Null until the parent has asked for them. */
let failoversAtMs = null

const play = (room, player) =>
  new Promise((seated) => {
    const page = new URL(addresses[player % addresses.length])
    const headers = { "hostless-key": page.hash.slice("#key=".length) }
    const socket = new WebSocket(`ws://${page.host}/session`, { headers })
    const post = (message) => socket.send(encodeBody(message, "msgpack"))
    const pieces = new PieceReader()
    let epoch = null
    let number = 0
    let direction = player
    const turn = () => {
      direction += 1 + Math.floor(3 * Math.random())
      post({ _tag: "inputs", epoch, inputs: [[++number, turns[direction % turns.length]]] })
      setTimeout(turn, 250 + 500 * Math.random())
    }
    socket.on("open", () => {
      const token = player.toString(16).padStart(32, "0")
      const seat = { token, ...!hasEditions && { sender: token }, profile: { name: `Ada ${player}`, color: "#3355aa" } }
      const reads = { views, foresees: true, ...hasEditions && { edition: 2, pieces: true } }
      post({ _tag: "list-rooms", [hasEditions ? "wish" : "roomList"]: false })
      post({ _tag: "join", version: protocolVersion, subscription: 1, room: `room-${room}`, seat, ...reads })
    })
    socket.on("message", (body) => {
      received++
      const piece = readPiece(body)
      if (piece?.report) post({ _tag: "read", report: piece.report })
      const data = piece === null ? body : pieces.add(piece, 0)
      if (data === null || (epoch !== null && isPackedView(data))) return
      const message = readFromNode(data)
      if (["refused", "invalid", "snapshot"].includes(message._tag)) {
        throw new Error(
          `The server sent "${message._tag}": ${message.detail ?? "it does not share the players' codec."}`
        )
      }
      if (message._tag === "host-changed") failoversAtMs?.push(Date.now())
      if (message._tag === "seated") seated()
      if (message._tag !== "view") return
      epoch = message.epoch
      setTimeout(turn, 500 * Math.random())
    })
    socket.on("close", () => {
      if (failoversAtMs === null) throw new Error("The server closed a player's connection.")
    })
  })

await Promise.all(Array.from({ length: rooms }, async (_, room) => {
  for (let seat = 1; seat <= seats; seat++) await play(room, room * seats + seat)
}))
process.on(
  "message",
  (question) => process.send(question === "count" ? received / (rooms * seats) : failoversAtMs ??= [])
)
process.send("seated")
