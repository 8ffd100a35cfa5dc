import { Effect, Exit, Scope } from "effect"
import { assert, it, onTestFinished, vi } from "vitest"
import * as RoomChanges from "../../../../src/core/client/session/RoomChanges.ts"
import type { ClientSession } from "../../../../src/layers/clients/sessions/ClientSession.ts"
import * as ClusterUpdates from "../../../../src/layers/clients/sessions/ClusterUpdates.ts"
import type { RoomSummary } from "../../../../src/protocol/Session.ts"
import { readFromNode } from "../../../../src/protocol/ViewBits.ts"

const nameOf = (at: number) => `room-${`${at}`.padStart(4, "0")}`
const summary = (at: number, players = 2) => ({
  room: nameOf(at),
  players,
  seatsMax: 2,
  clock: 0,
  stage: null,
  options: null
})

/** A server with full rooms, and clients that read its messages as the real one does. */
const server = (length = 3_000) => {
  let rooms = Array.from({ length }, (_, at) => summary(at))
  const screens = new Set<ClientSession>()
  const scope = Effect.runSync(Scope.make())
  onTestFinished(() => Effect.runPromise(Scope.close(scope, Exit.void)))
  const updates = Effect.runSync(
    Scope.extend(ClusterUpdates.make(screens, (room) => [...screens].filter((one) => one.room === room)), scope)
  )
  let epoch = null
  const publish = (...changed: ReadonlyArray<ReturnType<typeof summary>>) => {
    rooms = rooms.map((one) => changed.find(({ room }) => room === one.room) ?? one)
    Effect.runSync(updates.publish({ epoch, host: null, nodes: [], rooms, log: null, pages: [] } as never))
  }
  const connect = (at: number, roomList: boolean) => {
    const screen = {
      room: nameOf(at),
      rooms: [] as ReadonlyArray<RoomSummary>,
      messages: 0,
      visits: 0,
      hasMoreRooms: false,
      get awaitsAdmission() {
        return void screen.visits++
      },
      sendCluster: (take: () => Uint8Array) => {
        const message = readFromNode(take())
        screen.messages++
        const details = message._tag === "cluster" ? message : message.details
        if (details !== undefined) screen.hasMoreRooms = details.hasMoreRooms === true
        screen.rooms = message._tag === "cluster" ? message.rooms : RoomChanges.apply(screen.rooms, message.rooms)
      }
    }
    screens.add(screen)
    updates.admit(screen as never)
    updates.subscribe(screen as never, roomList)
    return screen
  }
  publish()
  const announce = (next: number | null) => {
    epoch = next
    publish()
  }
  return { announce, connect, publish }
}

it("a list of more than 1,024 rooms keeps the client's own room and those with a free seat", () => {
  const { connect, publish } = server()
  const client = connect(2_500, true)
  publish(summary(2_999, 1))
  assert.lengthOf(client.rooms, 1_024)
  assert.deepEqual([client.hasMoreRooms, server(1_024).connect(0, true).hasMoreRooms], [true, false])
  assert.deepEqual(client.rooms.slice(-2), [summary(2_500), summary(2_999, 1)])
})

it("a client that declines the list never gets it, and only its own room's changes concern it", () => {
  const { connect, publish } = server()
  const client = connect(7, false)
  const { visits } = client
  publish(summary(8, 1))
  assert.deepEqual([client.messages, client.visits, client.rooms], [1, visits, [summary(7)]])
  publish(summary(7, 1))
  assert.deepEqual(client.rooms, [summary(7, 1)])
})

it("when a list has very many readers, they get its changes in turns", () => {
  const { connect, publish } = server(2)
  const clients = Array.from({ length: 1_100 }, () => connect(0, true))
  const informed = () => clients.filter(({ rooms }) => rooms[1].players === 1).length
  publish(summary(1, 1))
  assert.equal(informed(), 1_024)
  publish()
  assert.equal(informed(), 1_100)
})

it("news for everybody reaches a few clients at a time, and the others miss news that is taken back", async () => {
  const { announce, connect } = server()
  const clients = Array.from({ length: 1_000 }, (_, at) => connect(at, false))
  const informed = () => clients.filter(({ messages }) => messages > 1).length
  announce(1)
  assert.equal(informed(), 256)
  announce(null)
  await vi.waitUntil(() => clients[0]!.messages === 3)
  assert.equal(informed(), 256)
  announce(2)
  await vi.waitUntil(() => informed() === 1_000)
})
