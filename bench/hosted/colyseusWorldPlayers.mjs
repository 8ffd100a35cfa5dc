/** Players for `colyseusWorldServer.mjs`. */
import { sightOf } from "../world/rules.mjs"

// The SDK prefers Node's own WebSocket, whose bytes cannot be counted.
delete globalThis.WebSocket
const { Client } = await import("@colyseus/sdk")

export const playersAt = (url) => {
  const client = new Client(url)
  return async (role) => {
    const room = await client.joinOrCreate("world")
    const { events, ws } = room.connection.transport
    room.reconnection.enabled = false
    const look = () => {
      const { players, things, tick } = room.state
      const all = Array.from(things, ([id, { kind, x, y }]) => ({ id: Number(id), x, y, kind }))
      return sightOf(tick, players.get(room.sessionId), [...players.values()], all)
    }
    if (role !== "crowd") {
      await new Promise((resolve) => room.onStateChange(({ players }) => players?.has(room.sessionId) && resolve()))
    }
    if (role !== "witness") Object.assign(events, { onmessage: null })
    return {
      socket: ws,
      tcp: Reflect.get(ws, "_socket"),
      look,
      first: role === "crowd" ? null : look(),
      send: (_, input) => room.send(0, input),
      close: () => ws.close()
    }
  }
}
