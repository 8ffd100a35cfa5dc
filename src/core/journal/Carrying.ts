/**
 * Decides which rooms in the logs of older versions a journal carries over. Each room is decided once. Of several
 * states of one match, the one that was stored last continues. Of two matches with the same name, the one with players
 * does, or else the longer one.
 */
import type { Event, Head } from "../../protocol/Event.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { RoomState } from "../Room.ts"
import type { LastStates } from "./Records.ts"
import type { Held } from "./WriteAhead.ts"

/** The log of an older version. */
export interface Source extends LastStates {
  /** Files are numbered in order of creation. */
  readonly number: number
  readonly version: number
  /** The rooms that an earlier start has decided. */
  readonly decided: ReadonlySet<string>
}

/**
 * - `migrated`: the room continues from `state`.
 * - `superseded`: a later state of the same match is stored, or its end.
 * - `outranked`: another match of this name continues.
 * - `unfinished`: the log has events that only the old rules can apply.
 * - `failed`: `problem` says why it cannot be migrated.
 */
export type Verdict =
  | { readonly _tag: "migrated"; readonly state: RoomState }
  | { readonly _tag: "superseded" | "outranked" | "unfinished" }
  | { readonly _tag: "failed"; readonly problem: string }

export type Decision<S> = Verdict & { readonly source: S; readonly old: RoomState }

/** A room that waits for a migration, in a log that was set aside. */
export interface Unmigrated {
  readonly old: RoomState
  /** Absent if its version did not stop cleanly. */
  readonly problem?: string
  /** The events that follow `old`. Null if they cannot be read. */
  readonly events: ReadonlyArray<Event> | null
}

/** Leaves out the rooms of earlier updates. A room of a later epoch among `others` shows that the node has played since. */
export const ofThisUpdate = (
  all: ReadonlyArray<Unmigrated>,
  others: ReadonlyArray<RoomState>
): ReadonlyArray<Unmigrated> => {
  const epoch = others.reduce((newest, { reign }) => Math.max(newest, reign.epoch), 0)
  return all.filter(({ old }) => old.reign.epoch >= epoch)
}

/** Whether the room is looked at again at the next start. */
export const isOpen = ({ _tag }: Verdict): boolean => _tag === "unfinished" || _tag === "failed"

const matchOf = ({ room, seed }: Pick<Head, "room" | "seed">): string => `${room} ${seed}`

const outranks = (room: RoomState, rival: RoomState): boolean =>
  (Math.sign(room.seats.length) - Math.sign(rival.seats.length) || room.seq - rival.seq) > 0

/** `own` is the running version's log. Of the rooms that are migrated to one name, the last one continues. */
export const decide = <S extends Source>(
  own: Held & { readonly number: number },
  sources: ReadonlyArray<S>,
  migrate: (from: number, old: RoomState) => RoomState | string
): ReadonlyArray<Decision<S>> => {
  const rooms = new Map<RoomId, RoomState>(own.rooms.map((state) => [state.room, state]))
  const ownMatches = new Set([...own.rooms, ...own.ends].map(matchOf))
  const later = new Set<string>()

  const verdictOf = (source: S, old: RoomState): Verdict => {
    const rival = rooms.get(old.room)
    const isSame = rival?.seed === old.seed
    // Starting the old version by mistake must not undo the longer play of this one.
    const isBehind = source.number < own.number ? ownMatches.has(matchOf(old)) : isSame && old.seq <= rival.seq
    if (isBehind || later.has(matchOf(old))) return { _tag: "superseded" }
    if (!source.isFinal) return { _tag: "unfinished" }
    const state = migrate(source.version, old)
    if (typeof state === "string") return { _tag: "failed", problem: state }
    if (rival !== undefined && !isSame && !outranks(state, rival)) return { _tag: "outranked" }
    rooms.set(state.room, state)
    return { _tag: "migrated", state }
  }

  const all = [...sources].sort((a, b) => b.number - a.number).flatMap((source) => {
    const decisions = source.rooms.filter(({ room }) => !source.decided.has(room))
      .map((old) => ({ ...verdictOf(source, old), source, old }))
    for (const one of [...source.rooms, ...source.ends]) later.add(matchOf(one))
    return decisions
  })
  // A room that has only stood in for a migrated one, because a schema had changed, is not worth a corrected migration.
  const stoodIn = ({ old, source }: Decision<S>): boolean =>
    all.some((one) =>
      one._tag === "migrated" && one.source.version === source.version && one.old.room === old.room
      && (old.seats.length === 0 || outranks(one.state, old))
    )
  return all.map((one) => isOpen(one) && stoodIn(one) ? { _tag: "outranked", source: one.source, old: one.old } : one)
}
