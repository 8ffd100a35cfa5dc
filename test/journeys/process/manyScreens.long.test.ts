/** A thousand local clients are unaffected by the quotas for remote addresses. */
import assert from "node:assert/strict"
import { onTestFinished, test } from "vitest"
import { WebSocket } from "ws"
import { sessionOf } from "../../layers/clients/sessions/sessionClient.ts"
import { LightScreen } from "./lightScreen.ts"
import { eventually, Lan } from "./nodes.ts"

const count = 1_000
/** The seats in a Gather room, and the number of active rooms that the test machine can sustain. */
const [perRoom, rooms] = [16, 8]

test("a thousand local clients connect at once, and those that take a seat can play", async () => {
  const node = await new Lan().start({ command: ["serve", "--game", "gather"] })
  const [url, options] = sessionOf(node.page)
  const screens = Array.from({ length: count }, () => new LightScreen(new WebSocket(url, options)))
  onTestFinished(() => screens.forEach(({ socket }) => socket.terminate()))
  assert.ok((await Promise.all(screens.map(({ opened }) => opened))).every(Boolean))
  // Sample some of the first and some of the last.
  const players = screens.filter((_, i) => i % Math.floor(count / (perRoom * rooms)) === 0).slice(0, perRoom * rooms)
  for (let room = 0; room < rooms; room++) {
    const name = room === 0 ? "main" : `room-${room}`
    const seated = players.slice(room * perRoom, (room + 1) * perRoom)
    if (room > 0) seated[0]!.open(name)
    seated.forEach((screen, i) => screen.join(name, room * perRoom + i))
    await eventually(`seats in ${name}`, async () => seated.every(({ isSeated }) => isSeated) || null)
  }
  for (const screen of players) screen.views = 0
  await eventually("the games to go on", async () => players.every(({ views }) => views >= 10) || null)
  assert.equal(screens.filter(({ socket }) => socket.readyState === WebSocket.OPEN).length, count)
  assert.ok(node.running, node.stderr)
})

test("a thousand local clients asking for seats in one room each get one or learn that it is full", async () => {
  const node = await new Lan().start({ command: ["serve", "--game", "gather"] })
  const [url, options] = sessionOf(node.page)
  const screens = Array.from({ length: count }, () => new LightScreen(new WebSocket(url, options)))
  onTestFinished(() => screens.forEach(({ socket }) => socket.terminate()))
  assert.ok((await Promise.all(screens.map(({ opened }) => opened))).every(Boolean))
  screens.forEach((screen, i) => screen.join("main", i))
  await eventually(
    "an answer for each",
    async () => screens.every(({ isSeated, refusal }) => isSeated || refusal !== null) || null
  )
  assert.equal(screens.filter(({ isSeated }) => isSeated).length, perRoom)
  assert.deepEqual(new Set(screens.map(({ refusal }) => refusal)), new Set([null, "All seats in this room are taken."]))
})
