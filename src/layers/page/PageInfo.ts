/**
 * `GET /api/page`: how others can join, whether the page can resume after a restart, and the host change that it missed
 * while it was moving here.
 */
import * as HttpRouter from "@effect/platform/HttpRouter"
import * as HttpServerRequest from "@effect/platform/HttpServerRequest"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Effect, Option, Stream } from "effect"
import type { HostChanged } from "../../protocol/Session.ts"
import { GameClient, type Notice } from "../../services/clients/GameClient.ts"
import { JoinCommand } from "../../services/http/JoinCommand.ts"
import type { PageSocket } from "../../services/http/PageServer.ts"
import { errand } from "../../services/node/Organs.ts"
import { PageStore } from "../sessions/PageStore.ts"
import * as PageAccess from "./PageAccess.ts"
import { fresh } from "./PageOperations.ts"

/** Callers without the key learn only whether the page is shared. */
export const make = Effect.fnUntraced(function*(socket: PageSocket) {
  const client = yield* Effect.serviceOption(GameClient)
  const notices: Stream.Stream<Notice> = Option.isSome(client) ? client.value.notices : Stream.empty
  const command = (yield* JoinCommand) ?? undefined
  const resumes = (yield* PageStore) !== null
  let lastChange: HostChanged | undefined
  yield* errand(
    "the page's record of host changes",
    Stream.runForEach(notices, (notice) => Effect.sync(() => lastChange = "_tag" in notice ? notice : lastChange))
  )
  const info = Effect.map(HttpServerRequest.HttpServerRequest, (request) => {
    const { sharedPages: pages } = socket
    const details = PageAccess.mayPlay(socket, request) ? { pages, command, lastChange, resumes } : { pages: [] }
    return HttpServerResponse.unsafeJson({ shared: pages.length > 0, ...details }, fresh)
  })
  return HttpRouter.get(HttpRouter.empty, "/api/page", info)
})
