/** The parts of an engine that a tab does without: effects and finding rooms. */
import { Layer } from "effect"
import * as OwnRoomsLocal from "../clients/OwnRoomsLocal.ts"
import * as RoomFinders from "../clients/RoomFinders.ts"
import * as DeliveryOnHost from "../host/backend/DeliveryOnHost.ts"
import { hidePrivate } from "./PrivateServices.ts"

export const backend = hidePrivate(
  Layer.provide(Layer.merge(RoomFinders.layer, OwnRoomsLocal.layer), DeliveryOnHost.layer)
)
