/** Starts a journal with various rules, and plays in it as a host would. */
import { Effect, Layer, Logger, LogLevel } from "effect"
import { withSource } from "../../../../src/core/host/faults/Revision.ts"
import { rulesOf } from "../../../../src/core/host/RulesId.ts"
import { ownState } from "../../../../src/core/room/context/OwnState.ts"
import { after } from "../../../../src/core/room/Recorded.ts"
import { type Draft, numbered, type RoomState } from "../../../../src/core/room/Room.ts"
import { FrameWriter } from "../../../../src/core/storage/journal/Frames.ts"
import * as Records from "../../../../src/core/storage/journal/Records.ts"
import * as Change from "../../../../src/games/Change.ts"
import type { AnyGame } from "../../../../src/games/Game.ts"
import { freshSecret } from "../../../../src/layers/hosting/Seeds.ts"
import type { Disk } from "../../../../src/layers/peer/journal/Disk.ts"
import { MemoryDisk } from "../../../../src/layers/peer/journal/JournalMemory.ts"
import * as JournalOver from "../../../../src/layers/peer/journal/JournalOver.ts"
import { type Epoch, SeatId } from "../../../../src/protocol/Ids.ts"
import { CurrentGame } from "../../../../src/services/host/CurrentGame.ts"
import { ClusterConfig } from "../../../../src/services/node/ClusterConfig.ts"
import type { JournalService } from "../../../../src/services/storage/Journal.ts"
import * as VirtualTime from "../../../../src/tools/simulation/time/VirtualTime.ts"
import { tallyOf } from "../../node/mesh/tally.ts"
import { copyOf } from "./disks.ts"

export const edition = (game: AnyGame, fingerprint: string): AnyGame =>
  withSource(game, () => ({ digest: fingerprint, fingerprint }))

export const tick: Draft = { _tag: "tick", inputs: [] }
export const away: Draft = { _tag: "away", seat: SeatId.make(1) }
export const ticks = (length: number): ReadonlyArray<Draft> => Array.from({ length }, () => tick)

export interface Start extends JournalOver.Options {
  readonly play?: (journal: JournalService, game: AnyGame) => Effect.Effect<unknown>
  readonly cluster?: string
  readonly quorum?: boolean
  readonly restMs?: number
}

/** Opens the journal, plays and stops cleanly. `killed` is the disk just before the stop. */
export const run = (
  disk: Disk,
  game: AnyGame,
  { cluster = "lan", play, quorum = false, restMs = 1, ...options }: Start = {}
) => {
  const lines: Array<string> = []
  const logger = Logger.replace(Logger.defaultLogger, Logger.make(({ message }) => lines.push(String(message))))
  return VirtualTime.runSync(
    Effect.gen(function*() {
      const journal = yield* JournalOver.make(disk, options)
      yield* play?.(journal, game) ?? Effect.void
      yield* Effect.sleep(restMs)
      return {
        ...journal.found,
        warnings: lines.join("\n"),
        killed: disk instanceof MemoryDisk ? copyOf(disk) : new MemoryDisk()
      }
    }).pipe(
      Effect.scoped,
      Effect.provide([
        ClusterConfig.layer({ cluster, quorum }),
        CurrentGame.layer(game),
        Layer.merge(logger, Logger.minimumLogLevel(LogLevel.Warning))
      ])
    )
  )
}

export const changeOf = (game: AnyGame, state: RoomState): Change.Change | null =>
  Change.decide(game, state, { rules: rulesOf(game), atMs: 0, mayUndo: () => true, newSecret: freshSecret })

const hosted = (journal: JournalService, game: AnyGame, old: RoomState): RoomState => {
  const change = changeOf(game, old)
  if (change === null) return old
  if (change._tag === "undone" || change._tag === "aside") journal.keepUndone!(old.room, old.seed)
  const entry = Change.entryOf(change, { reign: { ...old.reign, epoch: old.reign.epoch + 1 as Epoch }, cause: "crash" })
  journal.append(entry, null)
  return entry
}

/** Applies the events to these rooms, or else to those that were found. */
export const playing = (drafts: ReadonlyArray<Draft>, ...fresh: ReadonlyArray<RoomState>): Start => ({
  play: Effect.fnUntraced(function*(journal, game) {
    for (const state of fresh) journal.append(state, null)
    const rooms = (fresh.length > 0 ? fresh : journal.found.rooms.map((state) => hosted(journal, game, state)))
      .filter(({ ended, stranded }) => !ended && !stranded)
    for (const draft of drafts) {
      yield* Effect.sleep(16)
      rooms.forEach((state, at) => {
        const event = numbered(draft, state)
        journal.append(rooms[at] = after(game, state, event), event)
      })
    }
  })
})

export const diskWith = (files: Record<string, Uint8Array | string>): MemoryDisk => {
  const disk = new MemoryDisk()
  for (const [name, content] of Object.entries(files)) {
    disk.files.set(name, { writes: [Buffer.from(content)], synced: 1, atMs: 0 })
  }
  return disk
}

/** A log as release 0.4.0 wrote it. The events follow in each room. */
export const legacyLog = (
  game: AnyGame,
  rooms: ReadonlyArray<RoomState>,
  drafts: ReadonlyArray<Draft> = [],
  isTab = false
): Uint8Array => {
  const records: ReadonlyArray<Records.Record> = [
    Records.headerOf(game),
    ...rooms.map(({ rules: _, ...state }) => ({ _tag: "snapshot", state } as const)),
    { _tag: "checkpoint", ...(isTab && { onlyTicksFollow: true }) },
    ...drafts.map((draft, at) => ({
      _tag: "runs" as const,
      runs: rooms.map(({ room, seq }) => ({ room, events: [numbered(draft, { seq: seq + at as typeof seq })] }))
    }))
  ]
  return new FrameWriter().write(records.map((record) => Records.frameOf(game, record)))
}

/** A room as rules from `define` left it. */
export const asDefined = ({ dated: _d, game, secret: _s, ...state }: RoomState): RoomState => (
  { ...state, game: ownState(game) }
)

/** Version 1 of the tally, with the rules that can apply the events of a room from `asDefined`. */
export const tallyWithFormerRules = (step: (state: unknown) => unknown = (state) => state): AnyGame => {
  const { Input, State } = tallyOf().definition
  const initial = () => ({ mark: 0, ticks: 0, seats: {} })
  return edition(tallyOf({ formerRules: [{ name: "tally", version: 1, State, Input, initial, step }] }), "first")
}
