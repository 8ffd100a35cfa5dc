/** How much a node takes on, of all addresses together. What one address may have of it says `AddressLimits`. */
import { Context } from "effect"
import { roomsMax } from "../protocol/Event.ts"

export interface NodeCapacity {
  /** Pages and players' programs of other machines that are connected. One more is turned away. */
  readonly screens: number
  /** Rooms, 1 to 1,024: the node opens no more as a host, nor asks for more. Who wants another is told to play in one of them. */
  readonly rooms: number
}

/** Of a node at which somebody plays. */
export const ofPlayer: NodeCapacity = { screens: 256, rooms: 256 }

/** Of a machine that does nothing else. */
export const ofServer: NodeCapacity = { screens: 4_096, rooms: roomsMax }

export class Capacity extends Context.Reference<Capacity>()("hostless/Capacity", {
  defaultValue: (): NodeCapacity => ofPlayer
}) {}
