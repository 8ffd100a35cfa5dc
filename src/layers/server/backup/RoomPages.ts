/** Turns the journals of a snapshot into a backup's lines. */
import { Array as Arr, Effect } from "effect"
import { originOf } from "../../../core/host/RulesId.ts"
import { awaitsMigration, isUnused } from "../../../core/replication/updates/Namesakes.ts"
import type { BackupPage } from "../../../protocol/BackupCalls.ts"
import type { Unreadable } from "../../../protocol/Operation.ts"
import type { PageRequest } from "../../../protocol/StorageCalls.ts"
import { idOfRoom } from "../../../protocol/Unlisted.ts"
import type { ClusterStorageError, SnapshotJournal, StorageSnapshot } from "../../../services/cluster/ClusterStorage.ts"
import * as RoomFile from "../../http/rooms/RoomFile.ts"
import * as ExpiredRows from "../archive/ExpiredRows.ts"
import * as Namesakes from "../deploys/Namesakes.ts"
import type { Versions } from "../deploys/Versions.ts"
import { versionOf } from "../placement/Ring.ts"
import { hasMoved, isReserved, lastRecord } from "../rooms/RoomJournal.ts"
import * as UndoneRows from "../rooms/UndoneRows.ts"
import type { RunnerContext } from "../RunnerContext.ts"

/** This is the rooms' thread, so it pauses after this much work. */
const sliceMs = 5

interface Draft {
  readonly lines: Array<string>
  setAside: number
  readonly unreadable: Array<Unreadable>
  readonly leftOut: { expired: number; discarded: number }
}

const countCopy = ({ leftOut }: Draft, { room, rows }: SnapshotJournal): void => {
  const isDamaged = typeof rows === "string"
  if (room.startsWith(ExpiredRows.prefix) && (isDamaged || rows.at(-1)!.bytes.length > 0)) leftOut.expired++
  if (!room.startsWith(UndoneRows.prefix)) return
  const state = isDamaged ? rows : lastRecord(rows)
  if (typeof state === "string" || !isUnused(state)) leftOut.discarded++
}

export const make = (context: RunnerContext, versions: Versions) => {
  const { game, group, nowMs, rules } = context

  /** Most rooms sleep as one snapshot of the running rules, whose bytes need no conversion. Returns false for any other. */
  const addAsStored = (page: Draft, [{ group: from, rows }, other]: Arr.NonEmptyArray<SnapshotJournal>): boolean => {
    if (other !== undefined || from !== group || typeof rows === "string" || rows.length > 1) return false
    const state = lastRecord(rows)
    if (typeof state === "string" || state.rules === undefined) return false
    const found = { state, version: originOf(state)!.version, isAwake: false }
    if (!state.ended) page.lines.push(RoomFile.lineOf(game, found, rows[0]!.bytes))
    return true
  }

  /** Adds the match that has the name, and then the others, so that a restore gives the name to the same one. */
  const addName = (page: Draft, journals: ReadonlyArray<SnapshotJournal>, hasSetAside: boolean): void => {
    const id = idOfRoom(journals[0]!.room)
    const found: Array<Namesakes.Namesake> = []
    for (const { group: from, rows } of journals) {
      if (typeof rows === "string") page.unreadable.push({ id, detail: rows })
      // Only an undo has a use for the rows that a room has left behind.
      else if (!hasMoved(rows) || versions.undo() === "begun") found.push(Namesakes.read(context, from, rows)!)
    }
    const all = found.map((one) =>
      versions.mayUndo(versionOf(one.group)) ? Namesakes.undoable(one, found, game.version) : one
    )
    const related = all.filter((one) => versionOf(one.group) >= rules.oldest && Namesakes.isRelatedTo(rules, one))
    const own = Namesakes.ranked(related, group)[0]
      ?? all.find((one) => Namesakes.isLive(one) && awaitsMigration(game, versionOf(one.group)))
    const others = all.filter((one) =>
      hasSetAside && one !== own && Namesakes.isLive(one) && (one.state === null || !isUnused(one.state))
    )
    for (const one of own === undefined ? others : [own, ...others]) {
      // A room that these rules cannot load is saved too, so that other rules can.
      const state = Namesakes.wholeStateOf(one)
      if (state === null) {
        const what = one === own ? "The room" : `Its match of version ${versionOf(one.group)}`
        page.unreadable.push({ id, detail: `${what} cannot be read: ${one.problem}.` })
        continue
      }
      page.lines.push(RoomFile.lineOf(game, { state, version: originOf(state)!.version, isAwake: false }))
      if (one !== own) page.setAside++
    }
  }

  return Effect.fnUntraced(function*(
    snapshot: StorageSnapshot,
    { after, purpose }: PageRequest
  ): Effect.fn.Return<BackupPage, ClusterStorageError> {
    const journals = yield* snapshot.journals(after ?? "")
    const page: Draft = { lines: [], setAside: 0, unreadable: [], leftOut: { expired: 0, discarded: 0 } }
    if (!Arr.isNonEmptyReadonlyArray(journals)) return { ...page, next: null }
    let pauseAtMs = nowMs() + sliceMs
    for (const ofName of Arr.groupWith(journals, (a, b) => a.room === b.room)) {
      if (isReserved(ofName[0].room)) { for (const one of ofName) countCopy(page, one) }
      else if (!addAsStored(page, ofName)) addName(page, ofName, purpose !== "rehearsal")
      if (nowMs() < pauseAtMs) continue
      yield* Effect.sleep(1)
      pauseAtMs = nowMs() + sliceMs
    }
    return { ...page, next: Arr.lastNonEmpty(journals).room }
  })
}
