/** The parts of an engine that a tab does without: effects and finding rooms. */
import { Layer } from "effect"
import * as DeliveryOnHost from "../backend/DeliveryOnHost.ts"
import * as OwnRoomsLocal from "../clients/OwnRoomsLocal.ts"
import * as RoomFinders from "../clients/RoomFinders.ts"

export const backend = Layer.provide(Layer.merge(RoomFinders.layer, OwnRoomsLocal.layer), DeliveryOnHost.layer)
