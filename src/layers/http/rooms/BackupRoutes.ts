/** Serves `protocol/BackupCalls` beside the backend API. */
import { Effect, Option } from "effect"
import { type Answers, type CallName, type RequestOf, requests } from "../../../protocol/BackupCalls.ts"
import { ownSignIns, Players } from "../../../services/clients/Players.ts"
import { RoomPort } from "../../../services/clients/RoomPort.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import { NodeStatus } from "../../../services/node/NodeStatus.ts"
import type { EncodedAnswer, OtherCalls } from "./BackendRoutes.ts"
import * as BackingUp from "./BackingUp.ts"
import { recover } from "./Changes.ts"
import type { Backend, Call } from "./Queries.ts"
import { validateBy } from "./Requests.ts"
import * as Restoring from "./Restoring.ts"
import * as RetryingPort from "./RetryingPort.ts"

type Calls = { readonly [Name in CallName]: (request: RequestOf<Name>) => Call<Answers[Name] | EncodedAnswer> }

export const make: Effect.Effect<OtherCalls, never, CurrentGame | NodeStatus> = Effect.gen(function*() {
  const found = yield* Effect.serviceOption(RoomPort)
  if (Option.isNone(found)) return {}
  const port = RetryingPort.make(found.value, Effect.never)
  const backend: Backend = {
    game: yield* CurrentGame,
    players: yield* Players,
    port,
    randomUuid: () => crypto.randomUUID()
  }
  const { status } = yield* NodeStatus
  const signIns = yield* ownSignIns
  const calls: Calls = {
    "backup-begin": () => BackingUp.begin(backend, status),
    "backup": (request) => BackingUp.page(backend, request),
    "backup-end": (request) => BackingUp.end(backend, request),
    "stop": (request) => port.operate({ _tag: "stop", ...request }),
    "restore-begin": (request) => Restoring.begin(backend, request, signIns),
    "restore": (request) => Restoring.page(backend, request),
    "restore-end": ({ backup }) => port.storage?.({ _tag: "filled", backup }) ?? Effect.succeed({}),
    "discarded": ({ after }) => port.operate({ _tag: "discarded", after }),
    "recover": ({ id, key }) => recover(backend, key, id),
    "replays": ({ query }) => port.operate({ _tag: "replays", request: { _tag: "operator", query } })
  }
  const routeOf = (name: CallName): OtherCalls[string] => (request) =>
    Effect.flatMap(validateBy(requests[name], request), (): Call<unknown> => calls[name](request as never))
  return Object.fromEntries(Object.keys(calls).map((name) => [`POST /api/backend/${name}`, routeOf(name as CallName)]))
})
