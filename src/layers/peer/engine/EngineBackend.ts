/** The parts of an engine that a tab does without: effects and finding rooms. */
import { Effect, Layer } from "effect"
import { RoomFinder } from "../../../services/clients/RoomFinder.ts"
import * as OwnRoomsLocal from "../../clients/OwnRoomsLocal.ts"
import * as RoomFinders from "../../clients/RoomFinders.ts"
import { Rooms } from "../committed/Rooms.ts"
import * as DeliveryOnHost from "./DeliveryOnHost.ts"

export const ticking = Layer.provide(
  Layer.merge(RoomFinders.layerTicking, OwnRoomsLocal.layer),
  DeliveryOnHost.layerTicking
)

const committedFinder = Layer.scoped(
  RoomFinder,
  Effect.flatMap(Rooms, (rooms) => RoomFinders.makeOnNode((room) => rooms.log()?.blocked.has(room) ?? false))
)

export const committed = Layer.provide(
  Layer.merge(committedFinder, OwnRoomsLocal.layer),
  DeliveryOnHost.layerCommitted
)
