/** What operators and their programs ask of any node, runner or gateway over HTTP. */
import { HttpRouter, HttpServerRequest, HttpServerResponse } from "@effect/platform"
import { Effect, Metric, Option, Schema } from "effect"
import { setTimeout } from "node:timers/promises"
import { encodeBody } from "../../protocol/Frame.ts"
import { RoomId } from "../../protocol/Ids.ts"
import { Status } from "../../protocol/Status.ts"
import { traceKeptMs, traceNewestMs } from "../../protocol/Trace.ts"
import { Drain } from "../../services/Drain.ts"
import { NodeStatus } from "../../services/NodeStatus.ts"
import type { PageSocket } from "../../services/PageServer.ts"
import { RoomPlacement } from "../../services/RoomPlacement.ts"
import { Traces } from "../../services/Tracing.ts"
import * as PageAccess from "./PageAccess.ts"
import * as Prometheus from "./Prometheus.ts"

export const fresh = { headers: { "cache-control": "no-store" } } as const

/** Pages of other nodes ask this before they move here; they learn nothing but that something answers. */
const alive = HttpServerResponse.empty({
  status: 204,
  headers: { "cache-control": "no-store", "cross-origin-resource-policy": "cross-origin" }
})

/** What takes a millisecond to tell is told anew so often at most, in milliseconds, however many ask for it. */
const tellEveryMs = 20

/** Who asks again too soon waits, and shares the next answer with all who asked by then: none is older than its question. */
const shared = <E, R>(answer: Effect.Effect<HttpServerResponse.HttpServerResponse, E, R>) => {
  let last: { readonly atMs: number; readonly response: HttpServerResponse.HttpServerResponse } | null = null
  return Effect.gen(function*() {
    const askedMs = performance.now()
    for (;;) {
      if (last !== null && last.atMs >= askedMs) return last.response
      const waitMs = last === null ? 0 : Math.ceil(last.atMs + tellEveryMs - performance.now())
      if (waitMs <= 0) break
      yield* Effect.promise(() => setTimeout(waitMs))
    }
    const atMs = performance.now()
    const response = yield* answer
    last = { atMs, response }
    return response
  })
}

const decidedWhere = "This is decided at the machine itself, on the page whose address was printed there.\n"

/** What is for a person at this machine to decide; fails with what is in the way. */
export const decidedHere =
  (socket: PageSocket) => <R>(decision: Effect.Effect<unknown, { readonly detail: string }, R>) =>
    Effect.gen(function*() {
      if (!PageAccess.mayDecide(socket, yield* HttpServerRequest.HttpServerRequest)) {
        return HttpServerResponse.text(decidedWhere, { status: 403 })
      }
      return yield* Effect.match(decision, {
        onSuccess: (answer) =>
          HttpServerResponse.isServerResponse(answer) ? answer : HttpServerResponse.empty({ status: 204 }),
        onFailure: ({ detail }) => HttpServerResponse.text(`${detail}\n`, { status: 409 })
      })
    })

/** For load balancers and rolling restarts, which have no key: it tells one bit. */
const readiness = ({ role, sharding }: Status) =>
  HttpServerResponse.empty({ ...fresh, status: sharding?.isReady ?? (role === "host" || role === "peer") ? 204 : 503 })

const encodeStatus = Schema.encode(Status)
const namedRoom = Effect.orElseFail(
  HttpRouter.schemaPathParams(Schema.Struct({ room: RoomId })),
  () => ({ detail: "That is no room's name." })
)

export const make = Effect.fnUntraced(function*(socket: PageSocket) {
  const { status } = yield* NodeStatus
  const drain = Effect.orElseFail(
    yield* Effect.serviceOption(Drain),
    () => ({ detail: "Only a runner is drained, and this is none." })
  )
  const placement = Effect.orElseFail(
    yield* Effect.serviceOption(RoomPlacement),
    () => ({ detail: "That is asked of a gateway." })
  )
  const reserved = Effect.flatMap(placement, ({ reserve }) => reserve(null))
  const traces = yield* Effect.serviceOption(Traces)
  const inTurn = (yield* Effect.makeSemaphore(1)).withPermits(1)
  // A pause after each, by its size: however many ask, ticks come first.
  const trace = (lastMs: number) =>
    Option.isNone(traces)
      ? Effect.succeed(HttpServerResponse.text("This node keeps no trace.\n", { status: 404 }))
      : inTurn(Effect.zipLeft(traces.value.collect(lastMs), Effect.sleep(lastMs / 100))).pipe(
        Effect.map((records) => HttpServerResponse.uint8Array(encodeBody(records, "msgpack"), fresh))
      )
  const { toLook } = PageAccess.make(socket)
  const decided = decidedHere(socket)
  return HttpRouter.empty.pipe(
    HttpRouter.get("/alive", Effect.succeed(alive)),
    HttpRouter.get(
      "/api/status",
      toLook(
        shared(Effect.map(Effect.flatMap(status, encodeStatus), (body) => HttpServerResponse.unsafeJson(body, fresh)))
      )
    ),
    HttpRouter.get(
      "/metrics",
      toLook(shared(Effect.map(
        Metric.snapshot,
        (pairs) => HttpServerResponse.text(Prometheus.format(pairs), { ...fresh, contentType: Prometheus.contentType })
      )))
    ),
    HttpRouter.get("/api/trace", toLook(trace(traceKeptMs))),
    HttpRouter.get("/api/trace/newest", toLook(trace(traceNewestMs))),
    HttpRouter.get("/ready", shared(Effect.map(status, readiness))),
    HttpRouter.post("/api/drain", decided(Effect.flatMap(drain, ({ begin }) => begin))),
    HttpRouter.post(
      "/api/rooms",
      decided(Effect.map(reserved, (room) => HttpServerResponse.unsafeJson({ room }, fresh)))
    ),
    HttpRouter.del(
      "/api/rooms/:room",
      decided(Effect.flatMap(Effect.all([placement, namedRoom]), ([{ close }, { room }]) => close(room)))
    )
  )
})
