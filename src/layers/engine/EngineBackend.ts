/** The parts of an engine that a tab does without: effects and finding rooms. */
import { Layer } from "effect"
import * as OwnRoomsLocal from "../clients/OwnRoomsLocal.ts"
import * as RoomFinders from "../clients/RoomFinders.ts"
import * as DeliveryOnHost from "../host/backend/DeliveryOnHost.ts"

export const ticking = Layer.provide(
  Layer.merge(RoomFinders.layerTicking, OwnRoomsLocal.layer),
  DeliveryOnHost.layerTicking
)

export const committed = Layer.provide(
  Layer.merge(RoomFinders.layerCommitted, OwnRoomsLocal.layer),
  DeliveryOnHost.layerCommitted
)
