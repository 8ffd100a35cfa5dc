/** Fuzzes room logs: replication from a host to a follower, and arbitrary entries in a committed game's log. */
import { strict as assert } from "node:assert"
import { Unreadable } from "../../src/core/data/codec/Bits.ts"
import { logsCodec } from "../../src/core/data/codec/Logs.ts"
import { LogApplier, type Observer } from "../../src/core/replication/replica/LogApplier.ts"
import { RecordFeed, RecordReader } from "../../src/core/replication/updates/RecordFeed.ts"
import * as Room from "../../src/core/room/Room.ts"
import { wear, wornMax } from "../../src/core/room/Wear.ts"
import { Command, type CommittedRequest, CommittedSnapshot } from "../../src/protocol/Committed.ts"
import { type Event, roomsMax } from "../../src/protocol/Event.ts"
import { encodeFrame } from "../../src/protocol/Frame.ts"
import { mainRoom } from "../../src/protocol/Ids.ts"
import { bodyReader } from "../../src/protocol/Reading.ts"
import type { ReignRef } from "../../src/protocol/Reign.ts"
import { ReplicationMessage } from "../../src/protocol/Replication.ts"
import { guard } from "../../src/protocol/Validation.ts"
import { Gather } from "../../src/showcase/games/gather/Gather.ts"
import { Raftian } from "../../src/showcase/games/raftian/Raftian.ts"
import { idOf } from "../../src/tools/transportkit/LinkNodes.ts"
import { CommittedRooms } from "../../src/upgrade/committed/CommittedRooms.ts"
import { streamsOf } from "./messages.ts"
import { bodiesOf } from "./Mutation.ts"
import type { Target } from "./Target.ts"

const reignOf = (epoch: number): ReignRef => ({ epoch: epoch as ReignRef["epoch"], host: idOf(1 + epoch % 3) })
const profile = { name: "Ada", color: "#123456" }
const stream = (messages: ReadonlyArray<unknown>): Uint8Array =>
  Buffer.concat(messages.map((message) => encodeFrame(message, "msgpack")))

/** A room's first events, including every kind. */
const played = [
  { _tag: "opened", room: mainRoom, seed: 7, moderator: "5".repeat(64) },
  ...[1, 2].map((seat) => ({ _tag: "seated", seat, tokenHash: `${seat}`.repeat(64), profile, node: idOf(seat) })),
  { _tag: "tick", inputs: [[1, 1, { dx: 1, dy: 0 }], [2, 1, { dx: 0, dy: -1, dash: true }]] },
  { _tag: "tick", inputs: [] },
  { _tag: "away", seat: 2 },
  { _tag: "moderated", measure: { _tag: "mute", seat: 2, on: true } },
  { _tag: "reigned", reign: reignOf(2), cause: "crash" },
  { _tag: "back", seat: 2, node: idOf(3) },
  { _tag: "acted", seat: 1, act: "ready", ballot: 0 },
  { _tag: "substituted", seat: 2 },
  { _tag: "tick", inputs: [[2, 2, { dx: 1, dy: 1 }]] },
  { _tag: "left", seat: 1 },
  { _tag: "ended" }
] as unknown as ReadonlyArray<Room.Draft>

const readReplication = bodyReader(ReplicationMessage)
const [isInput, isState] = [guard(Gather.Input), guard(Gather.State)]

/** Builds the view of each state in turn, as for clients. */
const seeing = (): Observer => {
  let previous: Parameters<typeof Room.view>[2]
  return {
    applied: () => {},
    shown: (state) => previous = { state, view: Room.view(Gather, state, previous) },
    lost: () => {},
    ended: () => {}
  }
}

const codec = logsCodec(Gather.Input)

const unpacked = (message: ReplicationMessage | null) => {
  if (message?._tag !== "packed") return message
  const said = codec.unpack(message.bits)
  return said instanceof Unreadable ? null : { _tag: "events", reign: reignOf(said.epoch), logs: said.logs } as const
}

export const followed: Target = {
  name: "rooms of a follower",
  seeds: () => {
    const host = new LogApplier(Gather, isInput, {
      applied: () => {},
      shown: () => {},
      lost: () => {},
      ended: () => {}
    })
    const said = played.map((draft, i) => {
      const reign = reignOf(i < 7 ? 1 : 2)
      const events: ReadonlyArray<Event> = host.append(mainRoom, [draft], reign)
      const snapshot = host.rooms.get(mainRoom)!.state
      const { seq } = snapshot
      const log = { room: mainRoom, after: i === 7 ? reignOf(1) : null, events, shown: seq }
      return [
        { _tag: "events", reign, logs: [{ ...log, digest: { seq, hash: Room.hash(snapshot) } }] },
        { _tag: "snapshot", reign, snapshot, shown: seq, why: "join" }
      ] as const
    })
    const events = said.map(([event]) => event)
    const joined = said.map(([, snapshot], i) => stream([snapshot, ...events.slice(i + 1, i + 3)]))
    const packed = events.map(({ logs, reign }) => ({
      _tag: "packed",
      asks: true,
      bits: codec.pack({ epoch: reign.epoch, logs })
    }))
    const feed = new RecordFeed()
    const records = said.map(([, { reign, shown, snapshot }]) => ({
      _tag: "records",
      reign,
      records: [{ room: mainRoom, shown, ...feed.next(snapshot, 0) }]
    }))
    return [stream(events), stream(packed), stream(records), ...joined, ...streamsOf(ReplicationMessage)]
  },
  run: (input) => {
    const logApplier = new LogApplier(Gather, isInput, seeing())
    const [{ rooms }, reader] = [logApplier, new RecordReader()]
    const opaque = new LogApplier(Gather, isInput, seeing(), undefined, () => false)
    for (const body of bodiesOf(input)) {
      const message = unpacked(readReplication(body))
      if (message === null || message._tag === "blocked") continue
      if (message._tag === "events") {
        for (const log of message.logs) {
          if (logApplier.follow(message.reign, log) !== "held") continue
          const state = rooms.get(log.room)?.state
          if (state !== undefined) Room.hash(state)
          logApplier.show(log.room, log.shown)
        }
      } else if (message._tag === "records") {
        for (const { room, shown, ...record } of message.records) {
          const state = reader.read(opaque.rooms.get(room)?.state, record)
          if (state !== null && opaque.adopt(state, message.reign)) opaque.show(room, shown)
        }
      } else if (message._tag === "shown") {
        for (const { room, seq } of message.logs) logApplier.show(room, seq)
      } else if (isState(message.snapshot.game) && wear(message.snapshot) <= wornMax) {
        if (logApplier.adopt(message.snapshot, message.reign)) logApplier.show(message.snapshot.room, message.shown)
      }
    }
    assert.ok(rooms.ids().length <= roomsMax && rooms.heads().length <= roomsMax)
  }
}

const readCommand = bodyReader(Command)
const readSnapshot = bodyReader(CommittedSnapshot)
const [isCommand, isCity] = [guard(Raftian.Input), guard(Raftian.State)]

const wished = [
  { _tag: "reigns", reign: reignOf(1), cause: "start" },
  { _tag: "open", room: mainRoom, seed: 7, moderator: "5".repeat(64) },
  { _tag: "take", room: mainRoom, tokenHash: "1".repeat(64), profile },
  { _tag: "take", room: mainRoom, tokenHash: "2".repeat(64), profile },
  { _tag: "inputs", room: mainRoom, inputs: [[1, 1, { attacks: 2 }], [2, 1, { attacks: 1 }]] },
  { _tag: "inputs", room: mainRoom, inputs: [[1, 2, { attacks: 2 }], [1, 3, { attacks: 2 }]] },
  { _tag: "quit", room: mainRoom, seat: 1, for: "away" },
  { _tag: "moderate", room: mainRoom, moderator: "5".repeat(64), measure: { _tag: "lock", on: true } },
  { _tag: "reigns", reign: reignOf(2), cause: "crash" },
  { _tag: "release", reign: reignOf(2), room: mainRoom, seat: 1 },
  { _tag: "absent", reign: reignOf(2), node: idOf(1) },
  { _tag: "quit", room: mainRoom, seat: 2, for: "leave" },
  { _tag: "close", reign: reignOf(2), room: mainRoom }
] as unknown as ReadonlyArray<CommittedRequest>

export const committed: Target = {
  name: "rooms of a committed log",
  seeds: () => {
    const commands = wished.map((wish) => ({ node: idOf(1), wishes: [wish] }))
    return [stream(commands), stream([{ node: idOf(1), wishes: wished }]), ...streamsOf(Command)]
  },
  run: (input) => {
    const seen = {
      applied: (state: Room.RoomState) => void Room.view(Raftian, state),
      reigned: () => {},
      ended: () => {}
    }
    const rooms = new CommittedRooms(Raftian, isCommand, seen)
    for (const body of bodiesOf(input)) {
      const command = readCommand(body)
      if (command !== null) assert.equal(rooms.apply(command).length, command.wishes.length)
      const snapshot = command === null ? readSnapshot(body) : null
      if (snapshot?.rooms.every(({ game }) => isCity(game)) === true) rooms.restore(snapshot)
    }
    // The state that a node stores must be accepted by its own parser.
    const kept = encodeFrame(rooms.snapshot(), "msgpack").subarray(4)
    assert.notEqual(readSnapshot(kept), null, "it writes what it does not read")
  }
}
