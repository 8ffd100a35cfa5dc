/** A node's recordings of failures: the first of each distinct error, within a total limit. They are kept in memory. */
import { wordToHex } from "../../../protocol/Bytes.ts"
import type { MatchRef } from "../../../protocol/Deletion.ts"
import type { RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { PackedRecording, RecordedFailure } from "../../../protocol/Recording.ts"
import type { FailureQuery, SavedFailure } from "../../../protocol/SavedFailure.ts"
import { weightOf } from "../../data/codec/Weight.ts"
import { hash } from "../../data/StateHash.ts"
import { accountsIn } from "../../room/BackendRecord.ts"
import { arrivalsIn } from "./Failures.ts"
import { bytesOf } from "./Stored.ts"

export const failuresMax = 64
const weightMax = 32 * 1024 * 1024
/** A message may quote the player's move, so one line of the rules must not displace all other errors. */
const perSiteMax = 8
export const otherRoomsMax = 100

interface Entry {
  readonly summary: SavedFailure
  readonly recording: PackedRecording
  readonly site: string
  readonly seed: number | undefined
  readonly accounts: ReadonlySet<string>
  readonly weight: number
  count: number
  /** The latest comes last. */
  alsoIn: ReadonlyArray<RoomId>
}

/** Deeper frames are those of the engine, which differ from one trial to the next. */
const siteOf = ({ rule, stack }: RecordedFailure): string => [rule, ...stack.split("\n", 2)].join("\n")

export const summaryOf = ({ atMs, failure, room, version }: PackedRecording): SavedFailure => {
  const { event: _event, ...error } = failure!
  const key = wordToHex(hash([version, siteOf(failure!), error.message, error.result]))
  return { key, room, ...error, atMs, count: 0 }
}

export class SavedFailures {
  /** The error that has not occurred for the longest time comes first. */
  private readonly entries = new Map<string, Entry>()
  /** Players can provoke errors at will, so a large state is weighed only once. */
  private readonly weights = new WeakMap<RoomState, number>()

  /** `state` is the room's at the failure. `count` is 0 if another node has met it. */
  save(recording: PackedRecording, state: RoomState | null, count: 0 | 1): void {
    const { entries } = this
    const summary = summaryOf(recording)
    const entry = entries.get(summary.key) ?? this.entryOf(summary, recording, state)
    if (entry.weight > weightMax) return
    entry.count += count
    const { room } = summary
    if (room !== entry.summary.room) {
      entry.alsoIn = [...entry.alsoIn.filter((other) => other !== room), room].slice(-otherRoomsMax)
    }
    entries.delete(summary.key)
    entries.set(summary.key, entry)
    const alike = [...entries.values()].filter(({ site }) => site === entry.site)
    if (alike.length > perSiteMax) entries.delete(alike[0]!.summary.key)
    let weight = [...entries.values()].reduce((sum, one) => sum + one.weight, 0)
    for (const [key, oldest] of entries) {
      if (entries.size <= failuresMax && weight <= weightMax) break
      entries.delete(key)
      weight -= oldest.weight
    }
  }

  find({ account, deletes, key, room }: FailureQuery): ReadonlyArray<SavedFailure> {
    const found = [...this.entries.values()].filter(({ accounts, summary }) =>
      summary.room === (room ?? summary.room) && summary.key === (key ?? summary.key) &&
      (account === undefined || accounts.has(account))
    )
    for (const { summary } of deletes ? found : []) this.entries.delete(summary.key)
    if (deletes && room !== undefined) this.unlist(room)
    return found.map(({ alsoIn, count, recording, summary }) => {
      const bytes = key === undefined ? null : bytesOf(recording)
      return { ...summary, count, ...(alsoIn.length > 0 && { alsoIn }), ...(bytes && { recording: bytes }) }
    })
  }

  deleteMatch({ room, seed }: MatchRef): void {
    this.unlist(room)
    for (const [key, one] of this.entries) {
      if (one.summary.room === room && (one.seed ?? seed) === (seed ?? one.seed)) this.entries.delete(key)
    }
  }

  private unlist(room: RoomId): void {
    for (const entry of this.entries.values()) entry.alsoIn = entry.alsoIn.filter((other) => other !== room)
  }

  private entryOf(summary: SavedFailure, recording: PackedRecording, state: RoomState | null): Entry {
    const { events, failure, from } = recording
    const accounts = new Set([
      ...[from, state].flatMap((one) => one === null ? [] : accountsIn(one)),
      ...[...events, failure!.event].flatMap((event) => typeof event === "number" ? [] : arrivalsIn(event))
    ])
    return {
      summary,
      recording,
      site: siteOf(failure!),
      seed: state?.seed,
      accounts,
      weight: this.weigh(recording),
      count: 0,
      alsoIn: []
    }
  }

  private weigh({ from, ...rest }: PackedRecording): number {
    try {
      if (from !== null && !this.weights.has(from)) this.weights.set(from, weightOf(from))
      return weightOf(rest) + (from === null ? 0 : this.weights.get(from)!)
    } catch {
      // A rule has changed the state in place, so that it contains itself.
      return Infinity
    }
  }
}
