/** A class that plays behind one TLS proxy, with each pupil connecting from a different address. */
import assert from "node:assert/strict"
import { onTestFinished } from "vitest"
import { WebSocket } from "ws"
import { keyOf } from "../../layers/clients/sessions/sessionClient.ts"
import { LightScreen } from "./lightScreen.ts"
import { eventually, type Lan } from "./nodes.ts"

export type Dial = (from: string, headers?: Readonly<Record<string, string>>) => LightScreen

/** `at` is the proxy's address, `origin` is the URL that players open, and `own` is the node's page. */
export const dialler = (at: string, { origin }: URL, own: string): Dial => (from, headers = {}) => {
  const socket = new WebSocket(new URL("session", at.replace("https", "wss")), {
    rejectUnauthorized: false,
    family: 4,
    localAddress: from,
    headers: { origin, "hostless-key": keyOf(own), ...headers }
  })
  onTestFinished(() => socket.terminate())
  return new LightScreen(socket)
}

export const letIn = async (screens: ReadonlyArray<LightScreen>): Promise<number> =>
  (await Promise.all(screens.map(({ opened }) => opened))).filter(Boolean).length

/** Thirty players connect, take seats in two rooms, and see the games advance. */
export const thirtyPlay = async (lan: Lan, dial: Dial): Promise<void> => {
  const pupils = Array.from({ length: 30 }, () => dial(lan.nextAddress()))
  assert.equal(await letIn(pupils), 30)
  pupils[1]!.open("second")
  pupils.forEach((pupil, i) => pupil.join(i % 2 === 0 ? "main" : "second", i))
  await eventually("all to play", async () => pupils.every(({ views }) => views > 10) || null)
  for (const { socket } of pupils) socket.terminate()
}
