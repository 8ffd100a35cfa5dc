/** Serves `protocol/BackupCalls` beside the backend API. Only the commands use them. */
import { Effect, Option } from "effect"
import { type Answers, type CallName, type RequestOf, requests } from "../../protocol/BackupCalls.ts"
import { RoomPort } from "../../services/clients/RoomPort.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import type { OtherCalls } from "./BackendRoutes.ts"
import { backup, checkRestore, restore } from "./Backups.ts"
import { recover } from "./Changes.ts"
import type { Backend, Call } from "./Queries.ts"
import { validateBy } from "./Requests.ts"
import * as RetryingPort from "./RetryingPort.ts"

const calls: { readonly [Name in CallName]: (backend: Backend, request: RequestOf<Name>) => Call<Answers[Name]> } = {
  backup,
  "stop": ({ port }, request) => port.operate({ _tag: "stop", ...request }),
  "check-restore": checkRestore,
  restore,
  "discarded": ({ port }, { after }) => port.operate({ _tag: "discarded", after }),
  "recover": (backend, { id, key }) => recover(backend, key, id)
}

export const make: Effect.Effect<OtherCalls> = Effect.gen(function*() {
  const game = yield* Effect.serviceOption(CurrentGame)
  const port = yield* Effect.serviceOption(RoomPort)
  if (Option.isNone(game) || Option.isNone(port)) return {}
  const backend: Backend = {
    game: game.value,
    port: RetryingPort.make(port.value, Effect.never),
    randomUuid: () => crypto.randomUUID()
  }
  const routeOf = (name: CallName): OtherCalls[string] => (request) =>
    Effect.flatMap(validateBy(requests[name], request), (): Call<unknown> => calls[name](backend, request as never))
  return Object.fromEntries(Object.keys(calls).map((name) => [`POST /api/backend/${name}`, routeOf(name as CallName)]))
})
