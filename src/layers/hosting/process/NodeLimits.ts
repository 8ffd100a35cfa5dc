/** The limits on a node's clients, rooms and memory. */
import { Layer } from "effect"
import { AddressLimits, type PerAddress, usual } from "../../../services/clients/AddressLimits.ts"
import { Capacity, type NodeCapacity } from "../../../services/clients/Capacity.ts"
import * as ProcessMemory from "./ProcessMemory.ts"

interface Options {
  readonly perAddress?: Partial<PerAddress> | undefined
  readonly roomsMax?: number | undefined
  readonly screensMax?: number | undefined
}

/** The node's quotas and capacity. `capacity` supplies the defaults. */
export const limitsOf = (options: Options, capacity: NodeCapacity) =>
  Layer.mergeAll(
    ProcessMemory.layer,
    Layer.succeed(AddressLimits, { ...usual, ...options.perAddress, explicit: options.perAddress ?? {} }),
    Layer.succeed(Capacity, {
      screens: options.screensMax ?? capacity.screens,
      rooms: options.roomsMax ?? capacity.rooms
    })
  )
