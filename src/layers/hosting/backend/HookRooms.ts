/** Gives the hooks of a server file, and other Promise code in a node's process, a client of the node's `Rooms`. */
import { Cause, Context, type Deferred, Effect, Exit, Runtime } from "effect"
import type { AnyGame } from "../../../games/Game.ts"
import { invoke, methodsOver } from "../../../services/backend/CallArguments.ts"
import type { PlayersClient } from "../../../services/backend/PlayersClient.ts"
import { type RoomsClient, RoomsFailure } from "../../../services/backend/RoomsClient.ts"
import type { RoomsService } from "../../../services/clients/Rooms.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"

/** The hooks are below the engine and `Rooms` is above it, so the node completes this once it has started. */
export class HookRooms extends Context.Reference<HookRooms>()("hostless/HookRooms", {
  defaultValue: (): Deferred.Deferred<RoomsClient> | null => null
}) {}

/** The same for the hooks' `players`. */
export class HookPlayers extends Context.Reference<HookPlayers>()("hostless/HookPlayers", {
  defaultValue: (): Deferred.Deferred<PlayersClient> | null => null
}) {}

/** `by` names the caller in the audit log. */
export const clientOf = <G extends AnyGame = AnyGame>(
  rooms: RoomsService,
  by: string = "process"
): Effect.Effect<RoomsClient<G>> =>
  Effect.map(Effect.runtime(), (runtime) =>
    methodsOver<RoomsClient<G>>(async (name, args) => {
      const call = invoke<Effect.Effect<unknown, RoomsError>>(rooms, name, args)
      const exit = await Runtime.runPromiseExit(runtime, Effect.interruptible(Effect.annotateLogs(call, { by })))
      if (Exit.isSuccess(exit)) return exit.value
      const error = Cause.squash(exit.cause)
      throw error instanceof RoomsError ? new RoomsFailure(error) : error
    }))
