/** Players for `wsServer.mjs`. A view has six bytes per seat, starting with the low byte of its last input number. */
import { WebSocket } from "ws"

export const playersAt = (port) => (room, _player, ears) =>
  new Promise((resolve, reject) => {
    const socket = new WebSocket(`ws://127.0.0.1:${port}/${room}`)
    let sent = 0
    socket.on("error", reject).once("message", (seat) => {
      const at = 6 * (Number(seat) - 1)
      socket.on("message", (view) => {
        ears.took(view.length)
        ears.applied(sent - (sent - view[at] & 255))
      })
      resolve({
        send: (number, input) => socket.send(JSON.stringify([sent = number, input])),
        close: () => socket.terminate()
      })
    })
  })
