/**
 * The rooms of a committed game, as the state machine of this node's Raft log. A node that joins another group starts
 * with no rooms and applies that group's log.
 */
import { Context, Effect, Layer } from "effect"
import { CommittedRooms, type Observer } from "../../core/CommittedRooms.ts"
import * as Carryover from "../../core/group/Carryover.ts"
import type { RoomState } from "../../core/Room.ts"
import { contentCheck } from "../../games/StateProblems.ts"
import type { Awaiting, CarryoverRecord } from "../../protocol/Carryover.ts"
import { Command, type Outcome, Outcomes } from "../../protocol/Committed.ts"
import { encodeBody } from "../../protocol/Frame.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import type { ReignRef } from "../../protocol/Reign.ts"
import { formats, refusingNewer } from "../../protocol/StoredFormat.ts"
import { guard } from "../../protocol/Validation.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import type { StateMachineService } from "../../services/StateMachine.ts"
import { encodeCarryover, encodeSnapshot, readCarryover, readSnapshot } from "./Snapshots.ts"

const readCommand = refusingNewer(bodyReader(Command), "An entry of the Raft log", formats.committed)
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
  readonly log: () => Pick<CommittedRooms, "fork" | "hasVerdicts"> | null
  /** The newest committed `Reign`. */
  readonly reign: () => ReignRef | null
  /** Registers a watcher for the lifetime of the layer. */
  readonly watch: (watcher: Partial<RoomsWatcher>) => void
}

export class Rooms extends Context.Tag("hostless/committed/Rooms")<Rooms, RoomsService>() {}

interface Held {
  readonly rooms: CommittedRooms
  awaiting: Awaiting | null
}

const none: ReadonlyMap<RoomId, RoomState> = new Map()

export const layer = Layer.effect(
  Rooms,
  Effect.map(CurrentGame, (game): RoomsService => {
    const isInput = guard(game.Input)
    const isState = guard(game.State)
    const watchers: Array<Partial<RoomsWatcher>> = []
    let present: Held | null = null

    const machineOf = (isSeen: boolean): StateMachineService => {
      const notify = (what: (watcher: Partial<RoomsWatcher>) => void): void => {
        if (present === held) { for (const watcher of watchers) what(watcher) }
      }
      const rooms = new CommittedRooms(game, isInput, {
        folded: (state, event) => notify((watcher) => watcher.folded?.(state, event)),
        reigned: (reign, cause) => notify((watcher) => watcher.reigned?.(reign, cause)),
        ended: (end) => notify((watcher) => watcher.ended?.(end)),
        judged: (verdict, node) => notify((watcher) => watcher.judged?.(verdict, node)),
        wanted: (room) => notify((watcher) => watcher.wanted?.(room))
      })
      const held: Held = { rooms, awaiting: null }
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
        // If only some rooms are invalid, the rules made them so, and applying the log would give the same states.
        if (snapshot === null || (snapshot.rooms.length > 0 && !snapshot.rooms.some((room) => isState(room.game)))) {
          const problem = snapshot?.rooms.map((room) => contentCheck(game)(room.game)).find(Boolean)
          const because = problem == null ? "" : `, because ${problem}`
          throw new Error(`The Raft snapshot does not contain valid rooms of ${game.name}${because}.`)
        }
        held.awaiting = null
        rooms.restore(snapshot)
        notify((watcher) => watcher.restored?.(rooms.rooms))
      }
      const carryOver = (record: CarryoverRecord | null): void => {
        if (record === null || rooms.reign !== null) return
        if (record._tag === "awaiting") return wait(held.awaiting ?? Carryover.begun)
        const next = held.awaiting && Carryover.step(held.awaiting, record)
        if (next instanceof Uint8Array) restore(next)
        else held.awaiting = next
      }
      return {
        apply: (bytes) => {
          const command = readCommand(bytes)
          if (command === null) carryOver(readCarryover(bytes))
          return encodeBody(command === null || held.awaiting !== null ? [] : rooms.apply(command), "msgpack")
        },
        snapshot: () => held.awaiting === null ? encodeSnapshot(rooms.snapshot()) : encodeCarryover(held.awaiting),
        restore
      }
    }
    return {
      machine: () => machineOf(true),
      unseen: () => machineOf(false),
      present: () => present?.rooms.rooms ?? none,
      log: () => present?.rooms ?? null,
      reign: () => present?.rooms.reign ?? null,
      awaiting: () => present?.awaiting ?? null,
      watch: (watcher) => void watchers.push(watcher)
    }
  })
)
