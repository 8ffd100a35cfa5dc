/** The oracles' record of one process. */
import type { RoomState } from "../../../core/room/Room.ts"
import type { ReignRef } from "../../../protocol/Reign.ts"
import type { Standing } from "../../../services/Election.ts"
import type { SimulatedNode } from "../SimulatedNode.ts"

export interface Known {
  readonly node: SimulatedNode
  /** The reigns in which this process was the host or followed one. */
  readonly followed: Set<string>
  standing: Standing | null
  /** When its reign last changed. */
  reignedAtMs: number
  /** Its task count at the last check. */
  tasks: number
  /** The state of its main room at the last check. */
  state: RoomState | null
  /** Whether it has been without that room since then. */
  wasEmpty: boolean
  /** The state held by the node's previous process, and when this process replaced it. */
  readonly before: { readonly state: RoomState | null; readonly untilMs: number } | null
  /** The last state shown to its clients, and the root of its reign at that time. */
  shown: RoomState | null
  shownLine: ReignRef | null
  shownAtMs: number
  /** When it last had a host or was unable to run. */
  hostedAtMs: number
  /** When it was asked to shut down, or null. */
  leavesSinceMs: number | null
  /** Consecutive events that it ordered after all other nodes had moved to a new host. */
  orderedDeposed: number
}

export const stateOf = (node: SimulatedNode): RoomState | null => node.room?.state() ?? null
export const shownOf = (node: SimulatedNode): RoomState | null => node.room?.shown() ?? null

/** After a crash, other rules cannot apply the plain ticks that follow a journal's last state record. */
export const mayDropTicks = (before: SimulatedNode, { game }: SimulatedNode): boolean =>
  game.ordering !== "committed" && before.game.version !== game.version && !before.hasStoppedCleanly

/** A key for sets and maps. */
export const keyOf = ({ epoch, host }: ReignRef): string => `${epoch}/${host}`
