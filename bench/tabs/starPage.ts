/**
 * The same game with no library: the hub sends its state as JSON to each guest, over one data channel each. Nothing is
 * replicated, stored or validated, so this is the least that such a game can cost.
 */
import type { Probe } from "./Pace.ts"

const query = new URLSearchParams(location.search)
const rate = Number(query.get("rate"))
const isHub = query.has("hub")
const channels: Array<RTCDataChannel> = []
const probe: Pick<Probe, "role" | "views"> = { role: isHub ? "host" : "light", views: [] }
let state = { tick: 0, dots: [{ x: 0, speed: 1 }] }
let connection: RTCPeerConnection

const show = (): void => void probe.views.push({ atMs: Date.now(), epoch: 0 })

const send = (message: unknown): void => {
  const text = JSON.stringify(message)
  for (const channel of channels) channel.send(text)
}

/** Returns an offer, or the answer to one. */
const describe = async (offer?: string): Promise<string> => {
  connection = new RTCPeerConnection()
  const channel = connection.createDataChannel("game", { negotiated: true, id: 0 })
  const dot = { x: 0, speed: 0 }
  state.dots.push(dot)
  channel.addEventListener("open", () => channels.push(channel))
  channel.addEventListener("message", ({ data }) => {
    if (isHub) return void (dot.speed = JSON.parse(data))
    state = JSON.parse(data)
    show()
  })
  const gathered = new Promise((resolve) =>
    connection.addEventListener("icecandidate", ({ candidate }) => candidate === null && resolve(null))
  )
  if (offer !== undefined) await connection.setRemoteDescription({ type: "offer", sdp: offer })
  await Promise.all([connection.setLocalDescription(), gathered])
  return connection.localDescription!.sdp
}

const tick = (dueAtMs: number): void => {
  state.tick++
  for (const dot of state.dots) dot.x += dot.speed
  send(state)
  show()
  const nextAtMs = Math.max(dueAtMs + 1_000 / rate, performance.now())
  setTimeout(() => tick(nextAtMs), nextAtMs - performance.now())
}

const play = (): void => {
  let turns = 0
  if (rate === 0) return
  if (isHub) tick(performance.now())
  else setInterval(() => send(turns++ % 2 === 0 ? 1 : -1), 250)
}

const accept = (sdp: string): Promise<void> => connection.setRemoteDescription({ type: "answer", sdp })

Object.assign(window, { accept, channels, describe, play, probe })
