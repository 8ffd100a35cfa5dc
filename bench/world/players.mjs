/** Players of the world on hostless. They join with the public client. */
import { connect } from "hostless/client"
import { WebSocket } from "ws"
import { pingEveryMs, Pings } from "../../dist/core/screen/Pings.js"
import { encodeBody } from "../../dist/protocol/Frame.js"
import { sightOf } from "./rules.mjs"
import { gameOf } from "./world.mjs"

/** Takes the socket from its client, and sends what the client would send. */
const takeOver = (socket, room) => {
  const [send, close] = [socket.send.bind(socket), socket.close.bind(socket)]
  const { epoch } = room.connection
  Object.assign(socket.removeAllListeners("message"), { send: () => {}, close: () => {} })
  room.close()
  const post = (message) => message !== null && send(encodeBody(message, "msgpack"))
  const pings = Object.assign(new Pings(), { inInputs: true })
  const timer = setInterval(() => post(pings.periodic(performance.now())), pingEveryMs)
  return {
    send: (number, input) =>
      post(pings.withInputs({ _tag: "inputs", epoch, inputs: [[number, input]] }, performance.now())),
    close: () => {
      clearInterval(timer)
      post({ _tag: "leave" })
      close()
    }
  }
}

export const playersAt = (url, row) => {
  const game = gameOf(row)
  return async (role) => {
    let socket, tcp
    class Watched extends WebSocket {
      constructor(...given) {
        super(...given)
        socket = this.on("upgrade", (response) => tcp ??= response.socket)
      }
    }
    const room = await connect({ game, url, WebSocket: Watched, roomList: false, timeoutMs: 60_000 })
    const look = () => {
      const { players, things } = room.privateView ?? room.view
      return sightOf(room.view.tick, players.find(({ id }) => id === room.seat), players, things)
    }
    const joined = { socket, tcp, look, first: role === "crowd" ? null : look() }
    if (role !== "witness") return { ...joined, ...takeOver(socket, room) }
    return { ...joined, send: (_, input) => room.setInput(input), close: () => room.close() }
  }
}
