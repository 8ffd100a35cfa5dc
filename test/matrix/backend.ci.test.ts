import { describe, it } from "vitest"
import { deletions } from "./backendDeletions.ts"
import { ada, check, id, reasonOf, run, shopFor } from "./backendGame.ts"
import { stories } from "./backendStories.ts"
import { Inspector } from "./timeline/devServer.ts"

describe.each(["Raft", "runners"] as const)("%s:", (way) => {
  it.each(Object.entries(stories))("%s", (_, entry) => run(way, entry))

  it("the inspector reports a room's status, and does not wake it", () =>
    run(way, {
      tell: async ({ asleep, create, listed, rooms, running, world }) => {
        const status = async () => (await new Inspector(running, world).inspect({ id })).status
        await create()
        check("new", await status(), "playing")
        await asleep()
        check("asleep", [await status(), await listed({ status: "asleep" })], ["asleep", [id]])
        await rooms().end(id)
        check("ended", await status(), "over")
      }
    }))
})

it.each(Object.entries(deletions).filter(([, entry]) => !("needs" in entry)))(
  "peers: %s",
  (_, entry) => run("peers", entry)
)

it("quorum: a deleted room does not return", () =>
  run("quorum", deletions["a deleted room does not return with the host that was down"]))

it("peers: a sleeping room whose migration has failed is listed as suspended", () =>
  run("peers", {
    nodes: ["A"],
    tell: async ({ asleep, create, listed, rooms, running, send, way, world }) => {
      await create()
      await asleep()
      await running.update(shopFor(way, { version: 2, migrations: { 1: () => "wrong" } }))
      check("command", await reasonOf(send(1)), "unreadable")
      check(
        "listed",
        [await listed({ status: "suspended", account: ada }), await listed({ status: "asleep" })],
        [[id], []]
      )
      check("inspected", (await new Inspector(running, world).inspect({ id })).status, "suspended")
      await rooms().delete(id)
      check("deleted", await listed(), [])
    }
  }))

it("LAN: one node without a disk has the same calls", () =>
  run("LAN", {
    nodes: ["A"],
    tell: async ({ create, items, rooms, send }) => {
      for (const item of [1, 2]) {
        await create()
        await send(item)
        check("items", await items(), [item])
        await rooms().delete(id)
      }
    }
  }))

it("committed: rooms are listed and read, and changes are refused", () =>
  run("committed", {
    tell: async ({ create, items, listed, rooms, running, send, world }) => {
      await (await running.join(ada)).moves.add!(1)
      await world.sleep(200)
      check("read", [await listed({ account: ada }), await items("table")], [["table"], [1]])
      const calls = [create(), send(2, "table"), rooms().delete("table"), rooms().erase(ada, { force: true })]
      check("refused", await Promise.all(calls.map(reasonOf)), calls.map(() => "unsupported"))
    }
  }))
