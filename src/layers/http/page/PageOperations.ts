/** The HTTP endpoints for operators, served by every node, runner and gateway. */
import * as HttpRouter from "@effect/platform/HttpRouter"
import * as HttpServerRequest from "@effect/platform/HttpServerRequest"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Effect, Metric, Option, Schema, Stream } from "effect"
import { setTimeout } from "node:timers/promises"
import { encodeBody } from "../../../protocol/Frame.ts"
import { RoomId } from "../../../protocol/Ids.ts"
import type { RoomList } from "../../../protocol/RoomList.ts"
import { Status } from "../../../protocol/Status.ts"
import { traceKeptMs, traceNewestMs } from "../../../protocol/Trace.ts"
import { isUnlisted, roomOfUuid } from "../../../protocol/Unlisted.ts"
import { VoterChange } from "../../../protocol/Voters.ts"
import { Accounts } from "../../../services/clients/Accounts.ts"
import { GameClient } from "../../../services/clients/GameClient.ts"
import { Rooms, type RoomsService } from "../../../services/clients/Rooms.ts"
import { Drain } from "../../../services/cluster/Drain.ts"
import { RoomPlacement } from "../../../services/cluster/RoomPlacement.ts"
import type { Refusal, Servers } from "../../../services/consensus/Servers.ts"
import { Election } from "../../../services/Election.ts"
import { Deployment } from "../../../services/host/RuleErrors.ts"
import type { PageSocket } from "../../../services/http/PageServer.ts"
import { NodeStatus } from "../../../services/node/NodeStatus.ts"
import { Traces } from "../../../services/node/Tracing.ts"
import * as InspectorCalls from "../inspection/InspectorCalls.ts"
import * as BackendRoutes from "../rooms/BackendRoutes.ts"
import * as BackupRoutes from "../rooms/BackupRoutes.ts"
import * as PageAccess from "./PageAccess.ts"
import * as Prometheus from "./Prometheus.ts"

export const fresh = { headers: { "cache-control": "no-store" } } as const

/** Pages of other nodes probe this before they move here. It reveals only that the node is up. */
const alive = HttpServerResponse.empty({
  status: 204,
  headers: { "cache-control": "no-store", "cross-origin-resource-policy": "cross-origin" }
})

/** The minimum interval between recomputing an expensive response, in milliseconds. */
const refreshEveryMs = 20

/**
 * Coalesces requests. Those that arrive too soon wait and share the next response, so no response is older than its
 * request.
 */
const shared = <E, R>(answer: Effect.Effect<HttpServerResponse.HttpServerResponse, E, R>) => {
  let last: { readonly atMs: number; readonly response: HttpServerResponse.HttpServerResponse } | null = null
  return Effect.gen(function*() {
    const askedMs = performance.now()
    for (;;) {
      if (last !== null && last.atMs >= askedMs) return last.response
      const waitMs = last === null ? 0 : Math.ceil(last.atMs + refreshEveryMs - performance.now())
      if (waitMs <= 0) break
      yield* Effect.promise(() => setTimeout(waitMs))
    }
    const atMs = performance.now()
    const response = yield* answer
    last = { atMs, response }
    return response
  })
}

/** Runs an administrative action. Answers 403 if the caller is not authorised, and 409 with the reason if it fails. */
export const decidedHere =
  (socket: PageSocket) => <R>(decision: Effect.Effect<unknown, { readonly detail: string }, R>) =>
    Effect.gen(function*() {
      if (!PageAccess.mayDecide(socket, yield* HttpServerRequest.HttpServerRequest)) {
        return HttpServerResponse.text(PageAccess.operatorRefusal(socket), { status: 403 })
      }
      return yield* Effect.match(decision, {
        onSuccess: (answer) =>
          HttpServerResponse.isServerResponse(answer) ? answer : HttpServerResponse.empty({ status: 204 }),
        onFailure: ({ detail }) => HttpServerResponse.text(`${detail}\n`, { status: 409 })
      })
    })

/**
 * The health checks: `ready` for alerts and rolling restarts, and `serving` for load balancers. They need no key, because
 * they reveal only whether the node is healthy, and why not.
 */
const health =
  (check: "ready" | "serving") =>
  ({ copying, role, sharding, storage }: Status): HttpServerResponse.HttpServerResponse => {
    const hasHost = role === "host" || role === "peer"
    const isReady = storage === undefined && (sharding?.isReady ?? hasHost)
    const isServing = storage !== "relieved" &&
      (sharding === undefined ? hasHost || storage === "waiting" : sharding.isServing ?? sharding.isReady)
    if (check === "ready" && isReady) return HttpServerResponse.empty({ ...fresh, status: 204 })
    // Several platforms accept no status but 200.
    if (check === "serving" && isServing) return HttpServerResponse.text("Serving.\n", fresh)
    const ofHost = role === "stalled" ? "the host's events do not arrive" : "there is no host"
    const ofNode = copying === undefined ? ofHost : "this server is copying sleeping rooms"
    const reason = sharding?.notReady ?? (storage === undefined ? ofNode : "this server cannot store moves")
    return HttpServerResponse.text(`Not ${check}: ${reason}.\n`, { ...fresh, status: 503 })
  }

const noRoomList = HttpServerResponse.text("Only servers, runners and gateways list rooms here.\n", { status: 404 })

const noTrace = HttpServerResponse.text("The trace names unlisted rooms, so only the node's owner can read it.\n", {
  status: 403
})

const encodeStatus = Schema.encode(Status)
const namedRoom = Effect.orElseFail(
  Effect.flatMap(HttpRouter.params, ({ room = "" }) => Schema.decode(RoomId)(roomOfUuid(room) ?? room)),
  () => ({ detail: "Invalid room name." })
)

/** Without runners, one server hosts all rooms. */
const roomsOfServer: Effect.Effect<Effect.Effect<RoomList> | undefined> = Effect.zipWith(
  Deployment,
  Effect.serviceOption(GameClient),
  ({ hasOperator }, client) =>
    !hasOperator || Option.isNone(client) ? undefined : Effect.map(Stream.runHead(client.value.cluster), (view) => {
      const { host, rooms } = Option.getOrThrow(view)
      return host === null
        ? { rooms: [], unanswered: ["the host"] }
        : { rooms: rooms.map((room) => ({ ...room, runner: host.name })), unanswered: [] }
    })
)

/** A gateway closes the room, and a server without runners deletes it. */
const deletion = Effect.fnUntraced(function*(socket: PageSocket, backend: RoomsService | null) {
  const placement = Option.getOrNull(yield* Effect.serviceOption(RoomPlacement))
  const isServer = (yield* Deployment).hasOperator && Option.isNone(yield* Effect.serviceOption(Drain))
  return Effect.gen(function*() {
    if (placement !== null) return yield* placement.close(yield* namedRoom)
    if (!isServer || backend === null) {
      return yield* Effect.fail({ detail: "Send this request to a gateway or a server." })
    }
    const address = BackendRoutes.callerOf(socket, yield* HttpServerRequest.HttpServerRequest)
    return yield* Effect.annotateLogs(backend.delete(yield* namedRoom), { by: "operator", address })
  })
})

const noVoters: Refusal = {
  detail: "Only servers with --data-dir and a majority have voters."
}

const voterChange = Effect.flatMap(
  Effect.all([HttpRouter.params, HttpServerRequest.ParsedSearchParams]),
  ([{ change }, query]) => Schema.decodeUnknown(VoterChange)({ ...query, _tag: change })
).pipe(Effect.orElseFail(() => ({
  detail: "Send add?runner=NAME, remove?voter=NAME or replace?voter=NAME&by=NAME. "
    + "NAME is a server's name, its id or its IP address."
})))

const voterCommands = Effect.map(
  Effect.serviceOption(Election),
  (election): Effect.Effect<Pick<Servers, "change" | "found">, Refusal> => {
    const servers = Option.getOrUndefined(election)?.servers
    return servers?.isDurable === true ? Effect.succeed(servers) : Effect.fail(noVoters)
  }
)

export const make = Effect.fnUntraced(function*(socket: PageSocket) {
  const { rooms = yield* roomsOfServer, status } = yield* NodeStatus
  const drain = Effect.orElseFail(
    yield* Effect.serviceOption(Drain),
    () => ({ detail: "Only a runner can be drained, and this node is not a runner." })
  )
  const placement = Effect.orElseFail(
    yield* Effect.serviceOption(RoomPlacement),
    () => ({ detail: "Send this request to a gateway." })
  )
  const voters = yield* voterCommands
  const reserved = Effect.flatMap(placement, ({ reserve }) => reserve(null))
  const traces = yield* Effect.serviceOption(Traces)
  const inTurn = (yield* Effect.makeSemaphore(1)).withPermits(1)
  // Pause after each trace, in proportion to its length, so that requests cannot starve the tick loop.
  const trace = (lastMs: number) =>
    Option.isNone(traces)
      ? Effect.succeed(HttpServerResponse.text("Tracing is disabled on this node.\n", { status: 404 }))
      : inTurn(Effect.zipLeft(traces.value.collect(lastMs), Effect.sleep(lastMs / 100))).pipe(
        Effect.map((records) => HttpServerResponse.uint8Array(encodeBody(records, "msgpack"), fresh))
      )
  const { toInspect, toLook } = PageAccess.make(socket)
  // The page's debug panel shows the trace to every player of a LAN game. Unlisted rooms must stay unknown to them.
  const sharesTrace = !(yield* Deployment).hasOperator && socket.operatorToken === undefined &&
    (yield* Accounts) === null
  const hasUnlistedRooms = Effect.map(status, (all) => all.rooms.some(({ room }) => isUnlisted(room)))
  const traceFor = (lastMs: number) =>
    Effect.flatMap(
      HttpServerRequest.HttpServerRequest,
      (request) =>
        !sharesTrace || PageAccess.mayDecide(socket, request)
          ? toInspect(trace(lastMs))
          : toLook(Effect.flatMap(hasUnlistedRooms, (has) => has ? Effect.succeed(noTrace) : trace(lastMs)))
    )
  const statusResponse = Effect.map(
    Effect.flatMap(status, encodeStatus),
    (body) => HttpServerResponse.unsafeJson(body, fresh)
  )
  const decided = decidedHere(socket)
  const backend = Option.getOrNull(yield* Effect.serviceOption(Rooms))
  const others = { ...yield* InspectorCalls.make(backend), ...yield* BackupRoutes.make }
  return BackendRoutes.make(socket, backend, others).pipe(
    HttpRouter.get("/alive", Effect.succeed(alive)),
    HttpRouter.get("/api/status", toInspect(shared(statusResponse))),
    HttpRouter.get(
      "/metrics",
      toInspect(shared(Effect.map(
        Metric.snapshot,
        (pairs) => HttpServerResponse.text(Prometheus.format(pairs), { ...fresh, contentType: Prometheus.contentType })
      )))
    ),
    HttpRouter.get("/api/trace", traceFor(traceKeptMs)),
    HttpRouter.get("/api/trace/newest", traceFor(traceNewestMs)),
    HttpRouter.get(
      "/api/rooms",
      toInspect(
        rooms === undefined
          ? Effect.succeed(noRoomList)
          : inTurn(Effect.map(rooms, (list) => HttpServerResponse.unsafeJson(list, fresh)))
      )
    ),
    HttpRouter.get("/ready", shared(Effect.map(status, health("ready")))),
    HttpRouter.get("/serving", shared(Effect.map(status, health("serving")))),
    HttpRouter.post("/api/drain", decided(Effect.flatMap(drain, ({ begin }) => begin))),
    HttpRouter.post("/api/voters/found", decided(Effect.flatMap(voters, ({ found }) => found))),
    HttpRouter.post(
      "/api/voters/:change",
      decided(Effect.flatMap(Effect.all([voters, voterChange]), ([{ change }, wanted]) => change(wanted)))
    ),
    HttpRouter.post(
      "/api/rooms",
      decided(Effect.map(reserved, (room) => HttpServerResponse.unsafeJson({ room }, fresh)))
    ),
    HttpRouter.del("/api/rooms/:room", decided(yield* deletion(socket, backend)))
  )
})
