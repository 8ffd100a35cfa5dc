/**
 * Players for `colyseusServer.mjs`. The first in each room decodes its patches; the others only count them, as the
 * hostless clients in this benchmark do.
 */
import { Client } from "@colyseus/sdk"

export const playersAt = (port) => {
  const client = new Client(`http://127.0.0.1:${port}`)
  const opened = new Map()
  return async (number, _player, ears) => {
    const isFirst = !opened.has(number)
    if (isFirst) opened.set(number, client.create("played"))
    const first = await opened.get(number)
    const room = isFirst ? first : await client.joinById(first.roomId)
    const { events, ws } = room.connection.transport
    room.reconnection.enabled = false
    ws.addEventListener("message", ({ data }) => ears.took(data.byteLength))
    if (isFirst) room.onStateChange(({ things }) => ears.applied(things.get(room.sessionId)?.applied ?? 0))
    else Object.assign(events, { onmessage: null })
    return { send: (number, input) => room.send(0, [number, input]), close: () => ws.close() }
  }
}
