/** Stories about providers that fail, and about players whom a server must keep out. */
import { strict as assert } from "node:assert"
import { type AuthRequest, refuse } from "../../../../src/server/index.ts"
import { withGrounds } from "../../../../src/services/backend/Grounds.ts"
import { failureOf, withGuests } from "../../../matrix/guests.ts"
import type { Way } from "../../../matrix/modes.ts"
import { story } from "../../../matrix/ways.ts"
import { market } from "./shop.ts"

const game = market("tick")
const onEffect = () => 0
const onAuth = ({ token }: AuthRequest) => {
  const [id, atMs] = token!.split("@")
  if (id === "early") return withGrounds(refuse("Sign in."), { why: "not valid yet", isTemporary: true })
  if (id === "throws") throw new Error("the provider is down")
  return id === "bad" ? refuse("Sign in.") : { id: id!, expiresAt: atMs === undefined ? undefined : new Date(+atMs) }
}
const hooks = { onAuth, onEffect }

const faults: Record<string, () => string | Promise<string>> = {
  hangs: () => new Promise(() => {}),
  rejects: () => Promise.reject(new Error("offline")),
  throws: () => "throws",
  early: () => "early",
  expired: () => "somebody@1"
}

/** A token function whose calls after the first have this fault, `times` in a row. */
const faulty = (id: string, lifeMs: number, times: number, fault: typeof faults[string]) => {
  let calls = 0
  return () => ++calls === 1 || calls > 1 + times ? `the ${id}@${Date.now() + lifeMs}` : fault()
}

export const stories = {
  "a failed renewal does not interrupt play, but a refusal ends it": (way: Way) =>
    withGuests(way, game, hooks, async (guests, world, logs) => {
      const statuses = new Set<string>()
      const rooms = await Promise.all(
        Object.entries(faults).map(([id, fault]) => guests.join({ token: faulty(id, 48_000, 1, fault) }))
      )
      for (const room of rooms) room.subscribe(() => statuses.add(room.connection.status))
      const banned = await guests.join({ token: faulty("banned", 8_000, 1, () => "bad") })
      const never = await guests.join({ token: faulty("never", 8_000, Infinity, () => "early") })
      for (const room of [banned, never]) room.onError(() => {})
      await world.sleep(50_000)
      assert.deepEqual([...statuses].filter((status) => status !== "connected"), [], "interrupted")
      assert.deepEqual([banned.connection.status, never.connection.status], ["closed", "closed"], "admitted")
      for (const room of rooms) await room.moves.cheer("Go!")
      assert.match(logs.join("\n"), /sign-in refused.*not valid yet/)
    }),

  "a player keeps the seat if a token fails after a reconnect": (way: Way) =>
    withGuests(way, game, hooks, async (guests, world) => {
      const join = (id: string, times: number, fault: typeof faults[string]) =>
        guests.join({ entrance: 0, token: faulty(id, 600_000, times, fault) })
      const rooms = [await join("stale", 1, () => "bad")]
      for (const id of ["rejects", "throws", "early"]) rooms.push(await join(id, Infinity, faults[id]!))
      const banned = await join("banned", Infinity, () => "bad")
      banned.onError(() => {})
      guests.running.kill(guests.entrances[0]!)
      await world.sleep(15_000)
      for (const room of rooms) await room.moves.cheer("Go!")
      assert.deepEqual(rooms.map(({ seat }) => seat), [1, 2, 3, 4])
      assert.equal(banned.connection.status, "closed", "admitted")
    }),

  "a refused connection is closed, and gets no second attempt": (way: Way) =>
    withGuests(way, game, hooks, async (guests, world) => {
      const client = guests.raw()
      for (const token of ["bad", "ada"]) client.send({ _tag: "sign-in", token, room: null })
      await world.sleep(1_500)
      assert.deepEqual(
        [client.heard.map(({ _tag }) => _tag), client.isClosed()],
        [["welcome", "signed-out"], true],
        "open"
      )
    }),

  "a removed account with a long id cannot act as a spectator": (way: Way) =>
    withGuests(
      way,
      game,
      { onEffect, onAuth: ({ token }) => ({ id: token!.padEnd(255, "x") }) },
      async (guests) => {
        const [ada, bo] = [await guests.join({ token: "ada" }), await guests.join({ token: "bo" })]
        assert.equal(bo.view.ids[2], `${"bo".padEnd(255, "x")}/undefined`)
        assert.equal((await guests.list({ token: "bo" })).length, 1)
        await Promise.all([new Promise(bo.onError), ada.moves.kick({ seat: 2 })])
        for (const page of [bo, await guests.join({ token: "bo", spectate: true })]) {
          assert.match(await failureOf(page.moves.cheer("Go!")), /^refused: You have been removed/, "admitted")
        }
        const cy = await guests.join({ token: "cy", spectate: true })
        await cy.moves.cheer("Go!")
        assert.deepEqual(cy.view.log, ["Go!"])
      }
    )
}

/** The gateway is refused even for the rooms of a runner that lacks the hook too. */
export const gatewayWithoutOnAuth = () =>
  story("runners", game, hooks, async (running, world) => {
    running.release = { game, hooks: { onEffect } }
    await running.restart("B")
    await running.restart("gateway 1")
    await world.sleep(3_000)
    for (const room of ["a", "b", "c", "d"]) {
      assert.match(await failureOf(running.join("Eve", { room })), /^auth: .*without onAuth/, "admitted")
    }
  })
