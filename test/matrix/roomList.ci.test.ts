import { assert, it } from "vitest"
import { notebook } from "../layers/hosting/actions/notebook.ts"
import { inModes } from "./inModes.ts"
import { story } from "./ways.ts"

const listOf = ({ rooms }) =>
  Object.fromEntries(rooms.filter(({ players }) => players > 0).map(({ id, players }) => [id, players]))

inModes(it)(["peers", "committed", "runners", "tabs"] as const)(
  "the room list follows each client's choice, through a failover (%s)",
  (way) =>
    story(way, notebook(way === "committed" ? way : "tick"), null, async (running, world) => {
      const ada = await running.join("Ada", { room: "a" })
      const bo = await running.join("Bo", { room: "b", roomList: false })
      const cy = await running.join("Cy", { room: "b", roomList: "lobby" })
      await world.sleep(2_500)
      assert.deepEqual([ada, bo, cy].map(listOf), [{ a: 1, b: 2 }, { b: 2 }, { b: 2 }])
      await running.killHost("b")
      await Promise.all([bo.join({ room: "a" }), cy.watch("a")])
      await world.sleep(2_000)
      await ada.join({ room: "c" })
      // A light client may have sent its `leave` to the dead replica. That seat goes when it expires.
      await world.sleep(way === "tabs" ? 14_000 : 4_000)
      assert.deepEqual([ada, bo, cy].map(listOf), [{ a: 1, c: 1 }, { a: 1 }, { a: 1, c: 1 }])
    }, { limitMs: 60_000 })
)
