/**
 * Leaves the services that the package does not export out of a layer's type. A user's declarations could not name them,
 * and would no longer compile. The layer still provides them, and their users look them up as optional services.
 */
import type { Layer } from "effect"
import type { OwnRooms } from "../../services/clients/OwnRooms.ts"
import type { RoomFinder } from "../../services/clients/RoomFinder.ts"
import type { RoomPort } from "../../services/clients/RoomPort.ts"
import type { Deployment } from "../../services/host/RuleErrors.ts"
import type { DiskHealth } from "../../services/storage/DiskHealth.ts"
import type { Sleeping } from "../../services/storage/Sleeping.ts"
import type { SleepDisk } from "../host/sleeping/SleepDisk.ts"
import type { Decorated } from "../host/sleeping/SleepingRooms.ts"
import type { BackendHooks } from "../host/ticking/BackendHooks.ts"
import type { SleepHooks } from "../host/ticking/SleepHooks.ts"

type Private =
  | BackendHooks
  | Decorated
  | Deployment
  | DiskHealth
  | OwnRooms
  | RoomFinder
  | RoomPort
  | SleepDisk
  | SleepHooks
  | Sleeping

export const hidePrivate = <A, E, R>(layer: Layer.Layer<A, E, R>): Layer.Layer<Exclude<A, Private>, E, R> => layer
