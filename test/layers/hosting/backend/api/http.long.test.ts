/** The backend API on runners, and its command line. */
import assert from "node:assert/strict"
import { test } from "vitest"
import { connectRooms } from "../../../../../src/server/index.ts"
import { Lan, RealNode } from "../../../../journeys/process/nodes.ts"
import { invitation } from "../../../../journeys/process/peers.ts"
import { checkAccess, checkBadInput, checkCalls, checkCommands, checkOperator, start } from "./studio.ts"

test("a backend manages its matches on runners", async () => {
  const studio = await start("runners", true)
  for (const check of [checkAccess, checkBadInput, checkCalls, checkOperator]) await check(studio)
})

test("hostless rooms makes every call", async () => checkCommands(await start("runners", false)))

test("a call that outlasts the timeout for silent connections gets the server's answer", async () => {
  const [lan, token] = [new Lan(), "the-token-of-the-backend"]
  const address = lan.nextAddress()
  const args = ["gateway", "--ip", address, "--http-port", "0", "--peer", lan.nextAddress(), "--backend-token", token]
  const { url } = await new RealNode("alone", address, args, { GAME_JOIN: invitation }).up()
  const rooms = connectRooms({ url, token, retryForMs: 0 })
  await assert.rejects(rooms.list(), { reason: "unavailable", message: /^(?!No answer from http)/ })
})
