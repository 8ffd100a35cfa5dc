/** Single rules about durability, in states that a story seldom arranges. Each throws its finding. */
import { Effect } from "effect"
import assert from "node:assert/strict"
import * as Changes from "../../src/core/election/group/Changes.ts"
import * as Room from "../../src/core/room/Room.ts"
import { WriteAhead } from "../../src/core/storage/journal/WriteAhead.ts"
import { peerIdOf } from "../../src/layers/node/virtual/VirtualNode.ts"
import { MemoryDisk } from "../../src/layers/peer/journal/JournalMemory.ts"
import { scan } from "../../src/layers/peer/sleeping/Scanning.ts"
import * as SleeperFile from "../../src/layers/peer/sleeping/SleeperFile.ts"
import { type Epoch, mainRoom } from "../../src/protocol/Ids.ts"
import type { Definition } from "../setup/definition.ts"
import { movesWith, rulesFor, timersWith } from "./ledger/game.ts"
import { modes } from "./modes.ts"

const gameWith = (changes: Definition = {}) => rulesFor(modes.Raft, { lifetime: { roomMs: 86_400_000 }, ...changes })
const reignOf = (epoch: number) => ({ epoch: epoch as Epoch, host: peerIdOf(0) })
const opened: Room.Draft = { _tag: "opened", room: mainRoom, seed: 1, salt: "0123456789abcdef" }
const tick: Room.Draft = { _tag: "tick", inputs: [] }
const reigned = (epoch: number): Room.Draft => ({ _tag: "reigned", reign: reignOf(epoch), cause: "silence" })

/** Opens a room, and writes each event by itself. `null` stands for a snapshot. Returns which writes need a sync. */
const syncsOf = (drafts: ReadonlyArray<Room.Draft | null>, changes?: Definition): ReadonlyArray<boolean> => {
  const [game, log] = [gameWith(changes), new WriteAhead()]
  return [opened, ...drafts].map((draft) => {
    const before = log.newestOf(mainRoom) ?? null
    const event = draft && Room.numbered(draft, before)
    log.take()
    log.append(event === null ? before! : Room.apply(game, before, event, reignOf(1)) as Room.RoomState, event)
    return log.roomsToSync.has(mainRoom)
  }).slice(1)
}

export const rules = {
  "the third voter is not removed, however long it is absent": (): void => {
    const voters = [0, 1, 2].map(peerIdOf)
    const absences = new Map([[voters[2]!, { how: "silent", forMs: 60_000 } as const]])
    const situation = { self: voters[0]!, voters, learners: [], asks: new Map(), absences, hasCaughtUp: () => true }
    assert.equal(Changes.next(situation, 10_000), null, "removed: the third voter")
  },

  "only events with consequences wait for a sync": (): void => {
    const move: Room.Draft = { _tag: "actions", by: "Sam", actions: [{ move: "play", arg: { move: "a" } }] }
    const quiet: Definition = {
      moves: movesWith((_state, _move, ctx) => ctx.after(400, "deadline")),
      timers: timersWith(() => {})
    }
    assert.deepEqual(syncsOf([tick, null, tick]), [false, true, false], "unsynced: a snapshot")
    assert.deepEqual(
      syncsOf([tick], { step: (_state, _inputs, ctx) => ctx.emit("a") }),
      [true],
      "unsynced: a tick's effect"
    )
    assert.deepEqual(syncsOf([move, tick, tick, tick], quiet), [true, false, true, false], "unsynced: a deadline")
    assert.deepEqual(syncsOf([reigned(2), reigned(4)]), [false, true], "unsynced: a skipped epoch")
  },

  "a restart syncs the file of a sleeping room before it removes the previous one": async (): Promise<void> => {
    const [game, disk] = [gameWith(), new MemoryDisk()]
    const state = Room.apply(game, null, Room.numbered({ _tag: "opened", room: mainRoom, seed: 1 }, null), reignOf(1))
    const writes = [SleeperFile.ofState(game, state as Room.RoomState, 0)!.bytes]
    const [older, newer] = [1, 2].map((number) => SleeperFile.named(SleeperFile.keyOf(mainRoom), 1, number).name)
    disk.files.set(older!, { writes, synced: 1, atMs: 0 }).set(newer!, { writes: [...writes], synced: null, atMs: 0 })
    await Effect.runPromise(scan(disk, game, () => false, new Set()))
    disk.cutPower()
    assert.deepEqual([...disk.files.keys()], [newer], "lost: a sleeping room")
  }
}
