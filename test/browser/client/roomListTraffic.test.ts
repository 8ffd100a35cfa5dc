import { assert, it } from "vitest"
import { sourceOf } from "../../../src/core/network/admission/Source.ts"
import { bodyReader } from "../../../src/protocol/Reading.ts"
import { NodeMessage } from "../../../src/protocol/Session.ts"
import { Sessions } from "../../../src/services/clients/Sessions.ts"
import { notebook } from "../../layers/hosting/actions/notebook.ts"
import { withGuests } from "../../matrix/guests.ts"

const read = bodyReader(NodeMessage)

it("sends each client as much of the room list as it needs", () =>
  withGuests("LAN", notebook("tick"), null, async (guests, world) => {
    const join = (room, options = {}) => guests.join({ room, entrance: 0, ...options })
    /** A client whose socket can be blocked, and that can miss a message. */
    const tapped = async (options = {}) => {
      const tap = { bytes: 0, buffered: 0, misses: 0, drain: () => {} }
      const open = (events) => {
        world.after(1, events.opened)
        const send = (body) => {
          const message = read(body)
          if (/^(cluster|changes)$/.test(message?._tag)) {
            tap.bytes += body.length
            if (tap.misses-- > 0) return
          }
          const copy = body.slice()
          world.after(1, () => events.message(copy))
        }
        const socket = {
          hasFlowControl: true,
          isOpen: () => true,
          bufferedBytes: () => tap.buffered,
          send,
          sendNewest: null,
          ask() {},
          end() {}
        }
        const screen = guests.running.service("A", Sessions).attach(socket, sourceOf("127.0.0.1"))
        tap.drain = screen.drained
        return { send: (body) => world.after(1, () => screen.receive(body)), close: screen.gone }
      }
      return Object.assign(tap, { room: await join("own", { ...options, tap: (endpoint) => ({ ...endpoint, open }) }) })
    }

    for (let at = 0; at < 8; at++) await join(`room-${at}`)
    const [usual, without, other] = [await tapped(), await tapped({ roomList: false }), await tapped()]
    await world.sleep(2_000)
    usual.bytes = without.bytes = 0
    await join("room-3")
    await world.sleep(1_200)
    assert.equal(without.bytes, 0)
    assert.isBelow(usual.bytes, 50)
    assert.equal(usual.room.rooms.find(({ id }) => id === "room-3").players, 2)

    usual.buffered = 100_000
    for (const room of ["a", "z"]) await Promise.all([join(room), world.sleep(1_200)])
    assert.notDeepEqual(usual.room.rooms, other.room.rooms)
    usual.buffered = 0
    usual.drain()
    await world.sleep(10)
    assert.deepEqual(usual.room.rooms, other.room.rooms)

    usual.misses = 1
    for (const room of ["b", "y"]) await Promise.all([join(room), world.sleep(1_200)])
    assert.deepEqual(usual.room.rooms, other.room.rooms)
    assert.match(await join("own", { roomList: "never" }).catch(String), /roomList must be/)
  }))
