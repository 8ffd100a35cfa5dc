/** Reads the match that an earlier version of a committed game has stored, and converts it. The old log is not changed. */
import { ageOf, begun, compareAges } from "../../core/group/Carryover.ts"
import type { Entry, Stored } from "../../core/raft/Entry.ts"
import type { RoomState } from "../../core/Room.ts"
import type { AnyGame } from "../../games/Game.ts"
import { migrate } from "../../games/Migrate.ts"
import type { Report } from "../../protocol/Carryover.ts"
import type { PeerId } from "../../protocol/Ids.ts"
import type { EarlierLog } from "../../services/RaftGroupStorage.ts"
import { withMachineState } from "../raft/Applied.ts"
import * as Command from "../raft/Command.ts"
import { encodeCarryover, encodeSnapshot, readCarryover, readSnapshot } from "./Snapshots.ts"
import { lastTipOf, tipOf } from "./Tips.ts"

export interface OldMatch {
  /** The log that holds the match. */
  readonly source: EarlierLog
  /** The log that the new one continues. It is another if a version in between never received the match. */
  readonly base: EarlierLog
  readonly report: Report
  /** The migrated snapshot, or a message that says why there is none and what to do. */
  readonly state: Uint8Array | string
}

/** Whether the log was still waiting for the match of the version before it. */
export const isAwaiting = (stored: Stored): boolean => {
  const tip = tipOf(stored)
  return tip !== null && readCarryover(tip.state) !== null
}

/** Keeps everything that Raft and the group rely on, but none of the game's commands or states. */
export const withoutGame = ({ entries, hardState, snapshot }: Stored): Stored => {
  const blank = encodeCarryover(begun)
  const blanked = (entry: Entry): Entry => {
    if (entry._tag !== "command") return entry
    const old = Command.parse(entry.data)
    return old?._tag !== "numbered"
      ? entry
      : { ...entry, data: Command.numbered(old.session, old.number, old.acknowledged, blank) }
  }
  return {
    hardState,
    snapshot: { ...snapshot, data: withMachineState(snapshot.data, blank) },
    entries: entries.map(blanked)
  }
}

const stateOf = (game: AnyGame, { place, stored, version }: EarlierLog): Uint8Array | string => {
  const tip = tipOf(stored)
  const old = tip && readSnapshot(tip.state)
  if (old === null) {
    return `The match of ${game.name} version ${version} in ${place} cannot be migrated, because its last state was not `
      + "saved: an earlier release of hostless stored it, or the node was killed just after a move. It was left "
      + `untouched. Start version ${version} once with this release of hostless, and then version ${game.version}.`
  }
  const { backlog, missed = [], unreadable, ...rest } = old
  const behind = missed.find(([, steps]) => steps.some(({ wish }) => wish._tag !== "reigns"))?.[0]
  if (behind !== undefined) {
    return `Room "${behind}" cannot be migrated, because version ${version} has failed to apply its last moves on this node. `
      + `The match was left untouched in ${place}. Start version ${version} once with rules that can apply them.`
  }
  if (unreadable.length > 0) {
    return `Room "${
      unreadable[0]!.room
    }" cannot be migrated, because it cannot be decoded. The match was left untouched `
      + `in ${place}. Start version ${version} again.`
  }
  const rooms = old.rooms.map((room) => migrate(game, version, room))
  const problem = rooms.find((room) => typeof room === "string")
  return problem === undefined
    // Waiting requests have the old version's form, and have not been acknowledged.
    ? encodeSnapshot({
      ...rest,
      ...(backlog && { backlog: { ...backlog, waiting: [] } }),
      rooms: rooms as Array<RoomState>
    })
    : `${problem} The match was left untouched in ${place}. Correct the migration, or start version ${version} again.`
}

const reportOf = (node: PeerId, { kept, stored, version }: EarlierLog): Report => {
  const { configuration, index } = stored.entries.findLast((entry) => entry._tag === "configuration") ?? stored.snapshot
  const counts = index > kept.welcomedAt
  return { _tag: "report", node, from: version, age: ageOf(stored), voters: configuration.voters, counts }
}

/** Takes the log that was played last, which after an undone update is not that of the highest version. */
export const choose = (game: AnyGame, self: PeerId, logs: ReadonlyArray<EarlierLog>): OldMatch | null => {
  const playedMs = ({ stored }: EarlierLog): number => lastTipOf(stored)?.atMs ?? 0
  const newestFirst = [...logs].sort((a, b) => playedMs(b) - playedMs(a) || b.version - a.version)
  const source = newestFirst.find(({ stored }) => !isAwaiting(stored))
  return source === undefined
    ? null
    : { source, base: newestFirst[0]!, report: reportOf(self, source), state: stateOf(game, source) }
}

/** Whether the earlier version has been played again since this log was made from its own. */
export const hasMovedOn = ({ report }: OldMatch, own: Stored): boolean =>
  compareAges(report.age, lastTipOf(own)?.origin ?? [0, 0]) !== 0
