/**
 * The rooms of a committed game, as the state machine of this node's Raft log. A node that joins another group starts
 * with no rooms and applies that group's log.
 */
import { Context, Effect, Layer } from "effect"
import { CommittedRooms, type Observer, type Unreadable } from "../../core/CommittedRooms.ts"
import * as Carryover from "../../core/group/Carryover.ts"
import type { RoomState } from "../../core/Room.ts"
import type { AnyGame } from "../../games/Game.ts"
import { load } from "../../games/Load.ts"
import { contentCheck } from "../../games/StateProblems.ts"
import type { Awaiting } from "../../protocol/Carryover.ts"
import { Command, type Outcome, Outcomes, verdictFormat, type WishOf } from "../../protocol/Committed.ts"
import { encodeBody } from "../../protocol/Frame.ts"
import type { PeerId, RoomId } from "../../protocol/Ids.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import type { ReignRef } from "../../protocol/Reign.ts"
import { formatOfBody, formats, refusingNewer } from "../../protocol/StoredFormat.ts"
import { guard } from "../../protocol/Validation.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import type { StateMachineService } from "../../services/StateMachine.ts"
import { RoomParts } from "./RoomParts.ts"
import { encodeCarryover, encodeSnapshot, readCarryover, readSnapshot } from "./Snapshots.ts"

export const readCommand = refusingNewer(bodyReader(Command), "An entry of the Raft log", formats.committed)
const readOutcomes = bodyReader(Outcomes)

/** A command has the oldest format that can hold it, so that nodes of 0.3.0 play along until it needs more. */
const formatOf = ({ wishes }: Command): number =>
  wishes.some((wish) => wish._tag === "settle" || wish._tag === "match" || "salt" in wish || "account" in wish) ? 3 : 2

export const encodeCommand = (command: Command): Uint8Array =>
  encodeBody({ format: formatOf(command), ...command }, "msgpack")
/** Returns an empty list if the command was invalid. */
export const decodeOutcomes = (bytes: Uint8Array): ReadonlyArray<Outcome> => readOutcomes(bytes) ?? []

/** Receives changes to the current rooms, synchronously and in order. */
export interface RoomsWatcher extends Observer {
  /** A snapshot has replaced the whole state. */
  readonly restored: (rooms: ReadonlyMap<RoomId, RoomState>) => void
  /** This node has switched to another log and has not applied any of it yet. */
  readonly begun: () => void
  /** The log continues that of an earlier version, whose match has not been migrated yet. */
  readonly awaiting: () => void
  /** A whole command has been applied. */
  readonly applied: () => void
  readonly lacks: (wish: WishOf<"lacks">) => void
  /** A blocked room's state is arriving in several parts. */
  readonly receiving: (room: RoomId) => void
  /** An entry from before the switch to verdicts cannot be decoded. */
  readonly skipped: () => void
}

export interface RoomsService {
  /** Creates the state machine for a log that this node is joining. Its rooms become the current ones. */
  readonly machine: () => StateMachineService
  /** Creates a state machine whose rooms nobody sees. */
  readonly unseen: () => StateMachineService
  /** Set until the match of an earlier version has been migrated. There are no rooms meanwhile. */
  readonly awaiting: () => Awaiting | null
  readonly present: () => ReadonlyMap<RoomId, RoomState>
  /** The current rooms, for trying requests. Null before this node has a log. */
  readonly log: () => CommittedRooms | null
  /** Whether an entry of the current log has been `skipped`. */
  readonly hasSkipped: () => boolean
  /** The newest committed `Reign`. */
  readonly reign: () => ReignRef | null
  /** Registers a watcher for the lifetime of the layer. */
  readonly watch: (watcher: Partial<RoomsWatcher>) => void
}

export class Rooms extends Context.Tag("hostless/committed/Rooms")<Rooms, RoomsService>() {}

interface Held {
  readonly rooms: CommittedRooms
  awaiting: Awaiting | null
  hasSkipped: boolean
}

const none: ReadonlyMap<RoomId, RoomState> = new Map()

const misfitsIn = (game: AnyGame, states: Iterable<RoomState>): ReadonlyArray<Unreadable> =>
  [...states].flatMap((stored) => {
    const loaded = load(game, stored)
    return loaded._tag === "blocked" ? { room: stored.room, stored, reason: loaded.reason } : []
  })

type Notify = (what: (watcher: Partial<RoomsWatcher>) => void) => void

/** Returns a function that applies a command, including its requests about blocked rooms. */
const applying = (game: AnyGame, rooms: CommittedRooms, notify: Notify): CommittedRooms["apply"] => {
  const parts = new RoomParts()
  const receive = (node: PeerId, part: WishOf<"part">): void => {
    const { asOf, room } = part
    if (!rooms.blocked.has(room)) return parts.forget(room)
    const bytes = parts.add(node, part)
    if (bytes === null) return notify((watcher) => watcher.receiving?.(room))
    const copy = readSnapshot(bytes)
    if (copy === null || copy.unreadable.length > 0 || misfitsIn(game, copy.rooms).length > 0) return
    rooms.supply({ room, state: copy.rooms[0] ?? null, end: copy.ended?.[0] ?? null }, asOf)
    notify((watcher) => watcher.restored?.(rooms.rooms))
  }
  return (command) => {
    // From the switch on, a node that applies the log blocks the same rooms as one that restores a snapshot.
    const isSwitch = !rooms.hasVerdicts && (command.format ?? 1) >= verdictFormat
    for (const misfit of isSwitch ? misfitsIn(game, rooms.rooms.values()) : []) rooms.setAside(misfit)
    const outcomes = rooms.apply(command)
    for (const wish of command.wishes) {
      if (wish._tag === "part") receive(command.node, wish)
      if (wish._tag !== "lacks") continue
      rooms.retry(wish.room)
      notify((watcher) => watcher.lacks?.(wish))
    }
    notify((watcher) => watcher.applied?.())
    return outcomes
  }
}

export const layer = Layer.effect(
  Rooms,
  Effect.map(CurrentGame, (game): RoomsService => {
    const isInput = guard(game.Input)
    const isState = guard(game.State)
    const watchers: Array<Partial<RoomsWatcher>> = []
    let present: Held | null = null

    const machineOf = (isSeen: boolean): StateMachineService => {
      const notify: Notify = (what) => {
        if (present === held) { for (const watcher of watchers) what(watcher) }
      }
      const rooms = new CommittedRooms(game, isInput, {
        folded: (state, event) => notify((watcher) => watcher.folded?.(state, event)),
        reigned: (reign, cause) => notify((watcher) => watcher.reigned?.(reign, cause)),
        ended: (end) => notify((watcher) => watcher.ended?.(end)),
        judged: (room, node, count) => notify((watcher) => watcher.judged?.(room, node, count)),
        answered: (request, outcome) => notify((watcher) => watcher.answered?.(request, outcome)),
        blocked: (room) => notify((watcher) => watcher.blocked?.(room)),
        wanted: (room) => notify((watcher) => watcher.wanted?.(room))
      })
      const held: Held = { rooms, awaiting: null, hasSkipped: false }
      if (isSeen) present = held
      notify((watcher) => watcher.begun?.())

      const wait = (awaiting: Awaiting): void => {
        held.awaiting = awaiting
        notify((watcher) => watcher.awaiting?.())
      }
      const restore = (bytes: Uint8Array): void => {
        // The snapshot before the first command is empty.
        if (bytes.length === 0) return
        const snapshot = readSnapshot(bytes)
        const record = snapshot === null ? readCarryover(bytes) : null
        if (record?._tag === "awaiting") return wait(record)
        // Earlier formats did not check states, so the nodes that have applied the log play on with an invalid one.
        const isChecked = (snapshot?.format ?? 1) >= verdictFormat
        const unchecked = isChecked ? [] : snapshot?.rooms ?? []
        if (snapshot === null || (unchecked.length > 0 && !unchecked.some((room) => isState(room.game)))) {
          const problem = snapshot?.rooms.map((room) => contentCheck(game)(room.game)).find(Boolean)
          const because = problem == null ? "" : `, because ${problem}`
          throw new Error(`The Raft snapshot does not contain valid rooms of ${game.name}${because}.`)
        }
        held.awaiting = null
        rooms.restore(snapshot, [...snapshot.unreadable, ...isChecked ? misfitsIn(game, snapshot.rooms) : []])
        notify((watcher) => watcher.restored?.(rooms.rooms))
      }
      const skip = (bytes: Uint8Array): void => {
        // Its node could read it, and so may others. It does not even say which rooms would differ from theirs.
        if (rooms.hasVerdicts || formatOfBody(bytes) >= verdictFormat) {
          throw new Error("An entry of the Raft log cannot be decoded. The log was left untouched.")
        }
        held.hasSkipped = true
        notify((watcher) => watcher.skipped?.())
      }
      const apply = applying(game, rooms, notify)
      const carryOver = (bytes: Uint8Array): void => {
        const record = readCarryover(bytes)
        if (record === null) return skip(bytes)
        if (rooms.reign !== null) return
        if (record._tag === "awaiting") return wait(held.awaiting ?? Carryover.begun)
        const next = held.awaiting && Carryover.step(held.awaiting, record)
        if (next instanceof Uint8Array) restore(next)
        else held.awaiting = next
      }
      return {
        apply: (bytes) => {
          const command = readCommand(bytes)
          if (command === null) carryOver(bytes)
          return encodeBody(command === null || held.awaiting !== null ? [] : apply(command), "msgpack")
        },
        snapshot: () =>
          held.awaiting === null ? encodeSnapshot(rooms.snapshot(), rooms.unreadable) : encodeCarryover(held.awaiting),
        restore
      }
    }
    return {
      machine: () => machineOf(true),
      unseen: () => machineOf(false),
      present: () => present?.rooms.rooms ?? none,
      log: () => present?.rooms ?? null,
      hasSkipped: () => present?.hasSkipped === true,
      reign: () => present?.rooms.reign ?? null,
      awaiting: () => present?.awaiting ?? null,
      watch: (watcher) => void watchers.push(watcher)
    }
  })
)
