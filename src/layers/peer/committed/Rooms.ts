/**
 * The rooms of a committed game, as the state machine of this node's Raft log. A node that joins another group starts
 * with no rooms and applies that group's log.
 */
import { Context, Effect, Layer } from "effect"
import { rulesOf } from "../../../core/host/RulesId.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { RoomId } from "../../../protocol/Ids.ts"
import type { ReignRef } from "../../../protocol/Reign.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"
import type { StateMachineService } from "../../../services/consensus/StateMachine.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import type { Origin } from "./EarlierLog.ts"
import { RoomsMachine, type RoomsWatcher } from "./RoomsMachine.ts"

export interface RoomsService {
  /** This node's own rules. */
  readonly rules: RulesId
  /** The storage sets it before the node enters a log. */
  origin: Origin
  /** Creates the state machine for a log that this node is joining. Its rooms become the current ones. */
  readonly machine: () => StateMachineService
  /** While this node cannot tell which rooms the log holds, the reason. */
  readonly awaiting: () => string | null
  /** The rooms that this node's rules may run. */
  readonly present: () => ReadonlyMap<RoomId, RoomState>
  /** Null before this node has a log. */
  readonly log: () => RoomsMachine | null
  /** The newest committed `Reign`. */
  readonly reign: () => ReignRef | null
  /** Registers a watcher for the lifetime of the layer. */
  readonly watch: (watcher: Partial<RoomsWatcher>) => void
}

export class Rooms extends Context.Tag("hostless/committed/Rooms")<Rooms, RoomsService>() {}

const none: ReadonlyMap<RoomId, RoomState> = new Map()

const ignore = (): void => {}

/** What a watcher does with the changes that it does not name. */
const ignoring: Required<RoomsWatcher> = {
  answered: ignore,
  commandApplied: ignore,
  begun: ignore,
  ended: ignore,
  applied: ignore,
  hidden: ignore,
  judged: ignore,
  loading: ignore,
  logged: ignore,
  reigned: ignore,
  restored: ignore,
  ruled: ignore,
  skipped: ignore,
  wanted: ignore
}

export const layer = Layer.effect(
  Rooms,
  Effect.map(CurrentGame, (game): RoomsService => {
    const rules = rulesOf(game)
    const watchers: Array<Required<RoomsWatcher>> = []
    let current: RoomsMachine | null = null
    const service: RoomsService = {
      rules,
      origin: { rules },
      machine: () => {
        const machine: RoomsMachine = new RoomsMachine(game, rules, service.origin, (what) => {
          if (current === machine) watchers.forEach(what)
        })
        current = machine
        for (const watcher of watchers) watcher.begun()
        return machine
      },
      awaiting: () => current?.problem ?? null,
      present: () => current?.present ?? none,
      log: () => current,
      reign: () => current?.all.reign ?? null,
      watch: (watcher) => void watchers.push({ ...ignoring, ...watcher })
    }
    return service
  })
)
