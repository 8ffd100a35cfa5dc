/** Players of the world on hostless. The witness uses the public client, and the others send the same messages. */
import { connect } from "hostless/client"
import { randomBytes } from "node:crypto"
import { WebSocket } from "ws"
import { PieceReader } from "../../dist/core/client/session/PieceReader.js"
import { pingEveryMs, Pings } from "../../dist/core/client/session/Pings.js"
import { viewCodec } from "../../dist/core/client/session/ViewCodec.js"
import * as Views from "../../dist/core/client/session/Views.js"
import { protocolVersion } from "../../dist/protocol/Discovery.js"
import { encodeBody } from "../../dist/protocol/Frame.js"
import { readFromNode } from "../../dist/protocol/ViewBits.js"
import { sightOf } from "./rules.mjs"
import { gameOf } from "./world.mjs"

/** Null if the views do not show this seat yet. */
const sightIn = (view, privateView, seat) => {
  const { players, things } = privateView ?? view
  const self = players?.find(({ id }) => id === seat)
  return self === undefined ? null : sightOf(view.tick, self, players, things)
}

const witness = async (url, game) => {
  let socket, tcp
  class Watched extends WebSocket {
    constructor(...given) {
      super(...given)
      socket = this.on("upgrade", (response) => tcp ??= response.socket)
    }
  }
  const room = await connect({ game, url: url.href, WebSocket: Watched, roomList: false, timeoutMs: 60_000 })
  const look = () => sightIn(room.view, room.privateView, room.seat)
  return { socket, tcp, look, first: look(), send: (_, input) => room.setInput(input), close: () => room.close() }
}

const lightPlayer = (url, codec, role) =>
  new Promise((resolve, reject) => {
    const socket = new WebSocket(`ws://${url.host}/session`, ["hostless", url.hash.replace("#key=", "key.")])
    const post = (message) => message !== null && socket.send(encodeBody(message, "msgpack"))
    const pings = new Pings()
    const pieces = new PieceReader()
    let isPlaying = false
    let [views, tcp, seat, epoch] = [Views.none]
    const send = (number, input) =>
      post(pings.withInputs({ _tag: "inputs", epoch, inputs: [[number, input]] }, performance.now()))
    const close = () => {
      post({ _tag: "leave" })
      socket.close()
    }
    const join = () => {
      const token = randomBytes(16).toString("hex")
      const player = { token, sender: token, profile: { name: "Player", color: "#3355aa" } }
      const reads = { views: codec.hash, foresees: true }
      post({ _tag: "list-rooms", roomList: false })
      post({ _tag: "join", version: protocolVersion, subscription: 1, room: "main", seat: player, ...reads })
      const timer = setInterval(() => post(pings.periodic(performance.now())), pingEveryMs)
      socket.on("close", () => clearInterval(timer))
    }
    const untilSeated = (data) => {
      const message = readFromNode(data)
      if (message._tag === "refused") reject(new Error(message.detail))
      else if (message._tag === "seated") seat = message.seat
      else if (message._tag === "welcome") {
        join()
      } else if (message._tag === "view") {
        epoch = message.epoch
        if (role === "newcomer") [views] = Views.receive(views, message, 0, { codec, isView: () => true })
      }
      const first = views.shown && sightIn(views.shown.view.game, views.shown.own?.privateView, seat)
      if (seat === undefined || epoch === undefined || (role === "newcomer" && first === null)) return
      isPlaying = true
      views = Views.none
      resolve({ socket, tcp, first, send, close })
    }
    socket.on("upgrade", (response) => tcp = response.socket).on("error", reject).on("message", (body) => {
      const data = pieces.take(body, 0, post)
      if (data !== null && !isPlaying) untilSeated(data)
    })
  })

export const playersAt = (url, row) => {
  const game = gameOf(row)
  const codec = viewCodec(game)
  return (role) => role === "witness" ? witness(new URL(url), game) : lightPlayer(new URL(url), codec, role)
}
