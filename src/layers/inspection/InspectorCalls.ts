/** The inspector's calls on a node's HTTP port. */
import { Effect, Option, type Schema } from "effect"
import { type ControlName, controls, InspectRequest } from "../../protocol/Inspection.ts"
import type { RoomsService } from "../../services/clients/Rooms.ts"
import { RoomsError } from "../../services/clients/RoomsError.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import type { OtherCalls } from "../rooms/BackendRoutes.ts"
import type { Call } from "../rooms/Queries.ts"
import { validateBy } from "../rooms/Requests.ts"
import { CurrentDevRooms } from "./DevRooms.ts"
import * as Inspecting from "./Inspecting.ts"

const checked =
  (schema: Schema.Schema.AnyNoContext, call: (request: never) => Call<unknown>): OtherCalls[string] => (request) =>
    Effect.flatMap(validateBy(schema, request), () => call(request as never))

export const make = Effect.fnUntraced(
  function*(rooms: Pick<RoomsService, "read" | "recording"> | null): Effect.fn.Return<OtherCalls> {
    const [dev, game] = [yield* CurrentDevRooms, Option.getOrNull(yield* Effect.serviceOption(CurrentGame))]
    if (rooms === null || game === null) return {}
    const inspect = Inspecting.make({
      game,
      rooms,
      host: dev?.host ?? null,
      quietly: dev?.quietly ?? ((run) => run())
    })
    const control = (name: ControlName): OtherCalls[string] =>
      dev === null
        ? () => new RoomsError({ reason: "unsupported", detail: Inspecting.isLive })
        : checked(controls[name], (request) => dev.control(name, request))
    return {
      "POST /api/backend/inspect": checked(InspectRequest, inspect),
      ...Object.fromEntries(
        Object.keys(controls).map((name) => [`POST /api/dev/${name}`, control(name as ControlName)])
      )
    }
  }
)
