/** Provides `Rooms` over the `RoomPort` of any engine. */
import { Deferred, Effect, Layer, Option, type Scope } from "effect"
import { type CallName, methodsOver, requestOf } from "../../../services/backend/CallArguments.ts"
import { Players } from "../../../services/clients/Players.ts"
import { RoomPort } from "../../../services/clients/RoomPort.ts"
import { Rooms, type RoomsService } from "../../../services/clients/Rooms.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { clientOf, HookRooms } from "../../hosting/backend/HookRooms.ts"
import { create, deleteRoom, end, importRoom, remove, resume, send } from "./Changes.ts"
import { erase } from "./Erasing.ts"
import { type Backend, type Call, exportRoom, list, read } from "./Queries.ts"
import { recording, recordings } from "./Recordings.ts"
import { type RequestOf, validate } from "./Requests.ts"
import * as RetryingPort from "./RetryingPort.ts"

const calls: { readonly [Name in CallName]: (backend: Backend, request: RequestOf<Name>) => Call<unknown> } = {
  create,
  list,
  read,
  send,
  remove,
  end,
  delete: deleteRoom,
  resume,
  export: exportRoom,
  import: importRoom,
  recordings,
  recording,
  erase
}

const serviceOf = Effect.fnUntraced(function*(stopped: Effect.Effect<void>) {
  const game = yield* CurrentGame
  const port = yield* Effect.serviceOption(RoomPort)
  if (Option.isNone(port)) {
    const detail = "This kind of node takes no calls from a backend."
    return methodsOver<RoomsService>(() => Effect.fail(new RoomsError({ reason: "unsupported", detail })))
  }
  const backend = {
    game,
    players: yield* Players,
    port: RetryingPort.make(port.value, stopped),
    randomUuid: () => crypto.randomUUID()
  }
  return methodsOver<RoomsService>((name, args) =>
    Effect.suspend(() => {
      const request = requestOf(name, args)
      return Effect.flatMap(validate(name, request), () => calls[name](backend, request as never))
    })
  )
})

export const make: Effect.Effect<RoomsService, never, CurrentGame> = serviceOf(Effect.never)

const start: Effect.Effect<RoomsService, never, CurrentGame | Scope.Scope> = Effect.gen(function*() {
  const stopped = yield* Effect.acquireRelease(Effect.makeLatch(), ({ open }) => open)
  const rooms = yield* serviceOf(stopped.await)
  const hooks = yield* HookRooms
  if (hooks !== null) yield* Deferred.succeed(hooks, yield* clientOf(rooms, "hook"))
  return rooms
})

/** It also hands the service to the hooks of `ServerFile.layer`. */
export const layer: Layer.Layer<Rooms, never, CurrentGame> = Layer.fresh(Layer.scoped(Rooms, start))
