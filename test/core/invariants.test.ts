/** Each invariant of the core's state machines reports a state that breaks it, and the journal's hold after any step. */
import { assert, describe, it } from "vitest"
import { invariants as bullyInvariants } from "../../src/core/election/bully/Invariants.ts"
import * as Bully from "../../src/core/election/bully/State.ts"
import { InputBuffer, invariants as inputInvariants } from "../../src/core/host/InputBuffer.ts"
import type { Core } from "../../src/core/raft/Core.ts"
import { invariants as raftInvariants } from "../../src/core/raft/Invariants.ts"
import type { Raft } from "../../src/core/raft/Raft.ts"
import { headOf, invariants as storeInvariants, RoomStore } from "../../src/core/replication/RoomStore.ts"
import { invariants as roomInvariants } from "../../src/core/room/Invariants.ts"
import type { RoomState } from "../../src/core/room/Room.ts"
import { EventBatch } from "../../src/core/storage/journal/EventBatch.ts"
import { invariants as journalInvariants, WriteAhead } from "../../src/core/storage/journal/WriteAhead.ts"
import type { Event } from "../../src/protocol/Event.ts"
import type { RoomId, SeatId } from "../../src/protocol/Ids.ts"
import { fc } from "../setup/chance.ts"
import { foldAll, logs, reignOf, room, rules } from "./logs.ts"
import { a, b, c, Cluster } from "./raft/Cluster.ts"

/** For each invariant, damages a fresh valid state and expects that invariant, and no other, to be reported. */
const reports = <State>(
  invariants: (state: State) => ReadonlyArray<string>,
  make: () => State,
  damages: Record<string, (state: State) => unknown>
): void => {
  for (const [invariant, damage] of Object.entries(damages)) {
    it(invariant, () => {
      const state = make()
      assert.isEmpty(invariants(state))
      damage(state)
      assert.deepStrictEqual(invariants(state), [invariant])
    })
  }
}

const set = (target: object, fields: object): object => Object.assign(target, fields)

const node = reignOf(1).host
const other = "other" as RoomId
const seat = 1 as SeatId
const events = [
  { _tag: "opened", room, seed: 1 },
  { _tag: "seated", seat, tokenHash: "1".repeat(64), profile: { name: "Ada", color: "#123456" }, node },
  { _tag: "tick", inputs: [] },
  { _tag: "reigned", reign: reignOf(2), cause: "crash" }
].map((draft, at) => ({ ...draft, seq: at + 1 }) as Event)
const stateAt = (seq: number): RoomState => foldAll(events.slice(0, seq))

describe("a room's state is reported unless", () => {
  const receipts = (...kept: ReadonlyArray<readonly [sender: string, seq: number]>) => (
    { receipts: { kept: kept.map(([sender, seq]) => ({ sender, seq, number: 1, refusals: [] })), forgottenUpTo: 1 } }
  )
  reports(roomInvariants, () => stateAt(4), {
    "the lineage ends with the room's reign": (state) => set(state, { reign: reignOf(3) }),
    "the lineage's events ascend, up to the latest": (state) => set(state, { seq: 3 }),
    "the lineage's clocks ascend, up to the room's": (state) => set(state, { clock: 0 }),
    "no two seats have the same number": (state) => set(state, { seats: [...state.seats, ...state.seats] }),
    "every seat's number is below the next one": (state) => set(state, { nextSeat: seat }),
    "no absence begins in the future": (state) => set(state.seats[0]!, { awaySince: state.clock + 1 }),
    "a closing room has no seats": (state) => set(state, { closing: true }),
    "a sender has at most one receipt": (state) => set(state, receipts(["a", 2], ["a", 3])),
    "the receipts' events ascend, up to the latest": (state) => set(state, receipts(["a", 5]))
  })
})

describe("a host's buffer of inputs is reported unless", () => {
  const make = (): InputBuffer => {
    const buffer = new InputBuffer()
    buffer.offer(seat, 0 as never, [[1, "a"], [2, "b"]] as never, [5, 6])
    return buffer
  }
  reports(inputInvariants, make, {
    "a seat's waiting inputs are consecutive": (buffer) => buffer["waiting"].get(seat)!.reverse(),
    "a seat's queue is neither empty nor too long": (buffer) => buffer["waiting"].set(2 as SeatId, []),
    "each scheduled input has one tick, in ascending order": (buffer) => buffer["ticks"].set(seat, [6, 5]),
    "a buffer that is marked as empty has no inputs": (buffer) => set(buffer, { isEmpty: true })
  })
})

describe("a replica's store is reported unless", () => {
  const make = (): RoomStore => {
    const store = new RoomStore(rules)
    for (const event of events) store.append(room, event, reignOf(1))
    return store
  }
  const tooMany = Array.from({ length: 601 }, (_, at) => ({ seq: at - 596 }))
  reports(storeInvariants, make, {
    "every listed room is held": (store) => set(store, { sorted: [other] }),
    "a room is held under its own name": (store) => set(store.get(room)!.state, { room: other }),
    "the recent events end at the latest state": (store) => store.get(room)!.recent.reset(null),
    "the unshown states are consecutive, and end with the latest": (store) =>
      set(store.get(room)!, { unshown: [stateAt(2), stateAt(4)] }),
    "at most unshownMax states wait to be shown": (store) => set(store.get(room)!, { unshown: tooMany }),
    "the latest state is shown or waits to be": (store) => set(store.get(room)!, { unshown: [] })
  })
})

describe("a bully election is reported unless", () => {
  const reign = { ...reignOf(2), root: reignOf(1), members: [node] }
  reports(bullyInvariants, () => Bully.initial(node, {} as Bully.Options, reign), {
    "the accepted reign's epoch is believed": (state) => set(state, { believed: 1 })
  })
})

describe("a Raft node is reported unless", () => {
  const elected = (): Cluster => {
    const cluster = new Cluster([a, b, c])
    cluster.elect(a)
    return cluster
  }
  const check = (core: Core) => raftInvariants({ core } as unknown as Raft)
  reports(check, () => elected().node(a).raft["core"], {
    "the commit index lies between the snapshot and the log's end": (core) => core.commit++,
    "only committed entries are applied": (core) => core.handed++,
    "the disk is not ahead of the memory": (core) => core.writes.lastIndex++,
    "a node names itself as the leader exactly while it leads": (core) => set(core, { leader: b }),
    "a candidate or leader has voted for itself": (core) => set(core, { vote: b }),
    "a leader's log ends in its own term": (core) => core.term++,
    "the next entry for a follower is above its match": (core) => core.progress.get(b)!.next--,
    "no follower is ahead of the leader's log": (core) => core.progress.get(b)!.next++
  })
  reports(check, () => elected().node(b).raft["core"], {
    "no entry is from a later term than the node's": (core) => set(core.log.entry(core.log.lastIndex)!, { term: 9 }),
    "only a leader tracks followers or a transfer": (core) => set(core, { transferee: c })
  })
})

describe("a write-ahead log is reported unless", () => {
  /** The first two events are written, and the third one waits. */
  const make = (): WriteAhead => {
    const log = new WriteAhead()
    for (const event of events.slice(0, 3)) {
      log.take(0)
      log.append(stateAt(event.seq), event)
    }
    return log
  }
  const batchAt = (seq: number): EventBatch => new EventBatch(stateAt(seq), false)
  reports(journalInvariants, make, {
    "a room's waiting events have no gap": (log) => log["waiting"].get(room)!.unshift(batchAt(1)),
    "a room's waiting changes end with its newest state": (log) => log["newest"].set(room, stateAt(4)),
    "a room without waiting changes is in the next checkpoint exactly if it is open": (log) =>
      log["rooms"].set(other, stateAt(1)),
    "no ended room is kept as an open one": (log) => set(log.newestOf(room)!, { ended: true }),
    "only a room with waiting changes awaits a sync or its release": (log) => log.roomsToSync.add(other),
    "a write is due only while changes wait": (log) => {
      log.take()
      log.isWriteDue = true
    },
    "the rooms that need a state record are in order of age": (log) =>
      log["unrecorded"].set(room, { sinceMs: 2, state: stateAt(2) }).set(other, { sinceMs: 1, state: stateAt(2) }),
    "at most unarchivedMax batches of a room wait for the archive": (log) =>
      log["unarchived"].set(room, Array.from({ length: 65 }, () => batchAt(1)))
  })
})

it("a write-ahead log keeps its invariants, whatever happens between the events of a room", async () => {
  const steps = {
    nothing: () => {},
    take: (log: WriteAhead, _: RoomState, nowMs: number) => log.take(nowMs),
    kept: (log: WriteAhead) => log.kept(),
    checkpoint: (log: WriteAhead) => log.checkpoint(),
    snapshot: (log: WriteAhead, state: RoomState) => log.append(state, null),
    undo: (log: WriteAhead) => log.undo(room),
    conclude: (log: WriteAhead, state: RoomState) => log.conclude({ ...headOf(state), ended: true }),
    release: (log: WriteAhead) => log.release(room)
  }
  const names = fc.constantFrom(...Object.keys(steps) as Array<keyof typeof steps>)
  await fc.assert(
    fc.property(logs, fc.array(fc.array(names, { maxLength: 3 }), { minLength: 61, maxLength: 61 }), (all, between) => {
      const log = new WriteAhead()
      let state: RoomState | null = null
      for (const [at, event] of all.entries()) {
        state = foldAll([event], state)
        log.append(state, event)
        assert.isEmpty(journalInvariants(log), `event ${event.seq}`)
        for (const name of between[at]!) {
          steps[name](log, state, at * 100)
          assert.isEmpty(journalInvariants(log), name)
        }
      }
    })
  )
})
