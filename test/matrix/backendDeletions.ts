/** What a deletion leaves on the disks of servers. */
import { Schema } from "effect"
import { roomIdOf } from "../../src/protocol/RoomName.ts"
import { roomOf } from "../layers/hosting/backend/api/ids.ts"
import type { Play } from "../mutation/Mutant.ts"
import { ada, bo, check, cy, dayMs, type Entry, id, reasonOf, run, shopFor, State, type Steps } from "./backendGame.ts"
import { stories } from "./backendStories.ts"
import { contains } from "./backendTraces.ts"
import { modes, type Way } from "./modes.ts"

/** The files of the running servers that contain the text. */
const filesWith = ({ running }: Steps, text: string): ReadonlyArray<string> =>
  running.nodes.flatMap((node) =>
    running.disks(node).flatMap(({ files }) => [...files]).flatMap(([name, { writes }]) =>
      contains(Buffer.concat(writes), text) ? `${node}/${name}` : []
    )
  )

const hasFile = (steps: Steps, ending: string): void =>
  check(`a file *${ending}`, filesWith(steps, ada).some((name) => name.endsWith(ending)), true)

const untilGone = async (steps: Steps): Promise<void> => {
  await steps.until("", () => filesWith(steps, ada).length === 0).catch(() => {})
  check("files", filesWith(steps, ada), [])
}

const missedBy = (absent: string, other: string): Entry => ({
  tell: async (steps) => {
    const { asleep, create, items, listed, mode, reboot, rooms, running, send, world } = steps
    await create(roomOf("asleep"))
    await asleep(roomOf("asleep"))
    await Promise.all([create(), create(roomOf("reused"))])
    await world.sleep(300)
    running.kill(absent)
    for (const room of [id, roomOf("asleep"), roomOf("reused")]) await rooms().delete(room)
    await create(roomOf("reused"), [cy])
    await send(5, roomOf("reused"))
    if (mode.hasMajority) await reboot([absent, other])
    else {
      // On its own, the server continues the deleted matches in newer epochs.
      for (const _ of [1, 2]) await reboot([absent])
      await send(6, roomOf("reused"))
      await running.start(other)
      await running.settle()
    }
    check("rooms", await listed(), [roomOf("reused")])
    check("items", await items(roomOf("reused")), [5])
    await untilGone(steps)
  }
})

export const deletions = {
  "a deleted room does not return with the host that was down": missedBy("C", "A"),
  "a deleted room does not return with a follower that was down": missedBy("A", "C"),

  "a host that is cut off neither reads nor deletes": {
    needs: (way) => modes[way].hasMajority,
    tell: async ({ create, listed, running }) => {
      await create()
      const host = await running.host(id)
      running.cut(host)
      const calls = [running.backend(host).list(), running.backend(host).delete(id)]
      check("answers", await Promise.all(calls.map(reasonOf)), ["unavailable", "unavailable"])
      running.heal()
      await running.settle()
      check("rooms", await listed(), [id])
    }
  },

  "after an erase, no file has the account's id": {
    tell: async (steps) => {
      const { asleep, create, items, listed, reboot, rooms, running, send, until, world } = steps
      await create(roomOf("expired"))
      await asleep(roomOf("expired"))
      for (const node of running.nodes) world.aheadMs.set(node, 31 * dayMs)
      await until("expiry", async () => (await listed()).length === 0)
      await Promise.all([create(roomOf("asleep")), create(roomOf("expired"), [cy])])
      await send(1, roomOf("expired"))
      await asleep(roomOf("asleep"))
      await (await running.join(ada, { room: "main" })).leave()
      await (await running.join(ada, {})).moves.add!(2)
      running.close(ada)
      hasFile(steps, ".expired")
      running.kill("A")
      const erased = await rooms().erase(ada, { force: true })
      check("erased", erased.rooms.map((one) => roomIdOf(one.id)!).toSorted(), [
        "main",
        "table",
        roomOf("asleep"),
        roomOf("expired")
      ])
      await untilGone(steps)
      await running.start("A")
      await untilGone(steps)
      await reboot()
      check(
        "spared",
        [await listed(), await items(roomOf("expired")), filesWith(steps, ada)],
        [[roomOf("expired")], [1], []]
      )
    }
  },

  "an erase finds a match of which only the replay is left": {
    nodes: ["A"],
    rules: { lifetime: undefined },
    tell: async (steps) => {
      const { rooms, running, world } = steps
      await (await running.join(ada)).leave()
      await world.sleep(62_000)
      await running.join(bo)
      check("erased", (await rooms().erase(ada)).rooms, [{ id: "table", status: "ended", needsForce: [] }])
      await untilGone(steps)
      await (await running.roomOf(bo)).moves.add!(1)
    }
  },

  "a blocked room is deleted from the log that another one shares": {
    rules: { lifetime: undefined },
    tell: async (steps) => {
      const { create, items, listed, reboot, rooms, running, send, way, world } = steps
      await Promise.all([create(), create(roomOf("two"), [cy])])
      await Promise.all([send(13), send(13, roomOf("two"))])
      await world.sleep(300)
      const [working, strict] = [running.release, State.pipe(Schema.filter((state) => !state.items.includes(13)))]
      running.release = { ...working, game: shopFor(way, { State: strict, lifetime: undefined }) }
      await reboot()
      hasFile(steps, ".kept")
      check("blocked", await listed({ status: "suspended" }), [id, roomOf("two")])
      check("closed", [await reasonOf(items()), await reasonOf(create())], ["unreadable", "unreadable"])
      check("erased", (await rooms().erase(ada, { force: true })).rooms.map((one) => roomIdOf(one.id)!), [id])
      await create(id, [cy])
      await untilGone(steps)
      running.release = working
      await reboot()
      check("items", [await items(), await items(roomOf("two"))], [[], [13]])
    }
  },

  "a deletion survives a power cut, and reaches the copies of another version": {
    nodes: ["A"],
    tell: async (steps) => {
      const { asleep, create, listed, reboot, rooms, running, way, world } = steps
      const first = running.release
      await create(roomOf("asleep"))
      await asleep(roomOf("asleep"))
      await Promise.all([create(), create(roomOf("two"), [cy])])
      running.release = { ...first, game: shopFor(way, { version: 2, startsAfreshAt: 2, Input: Schema.Int }) }
      await reboot()
      hasFile(steps, ".aside")
      await create()
      await world.sleep(300)
      await Promise.all([rooms().delete(id), rooms().delete(roomOf("asleep"))])
      running.cutPower("A")
      await reboot(["A"])
      check("rooms", await listed(), [])
      await untilGone(steps)
      running.release = first
      await reboot()
      check("rooms of the first version", await listed(), [roomOf("two")])
    }
  }
} satisfies Record<string, Entry>

export const all = { ...stories, ...deletions }

export interface Scenario {
  readonly way: Way
  readonly title: keyof typeof all
}

export const play: Play<Scenario> = ({ title, way }) =>
  run(way, all[title]).then(() => null, ({ message }: Error) => message)
