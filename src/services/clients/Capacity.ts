/** A node's total capacity across all addresses. `AddressLimits` sets how much of it one address may use. */
import { Context } from "effect"
import { roomsMax } from "../../protocol/Event.ts"

export interface NodeCapacity {
  /**
   * The maximum number of browser pages and thin clients connected from other machines. Further ones are refused.
   * @default 256
   */
  readonly screens: number
  /**
   * The maximum number of awake rooms: up to 1,024 on a node, and up to 10,000 on a runner or gateway. At the limit the node
   * neither opens nor requests another room, and players are asked to join an existing one.
   * @default 256
   */
  readonly rooms: number
}

/** The capacity of a node on a player's machine. This is the default. */
export const ofPlayer: NodeCapacity = { screens: 256, rooms: 256 }

/** The capacity of a dedicated server. */
export const ofServer: NodeCapacity = { screens: 4_096, rooms: roomsMax }

export class Capacity extends Context.Reference<Capacity>()("hostless/Capacity", {
  defaultValue: (): NodeCapacity => ofPlayer
}) {}
