/**
 * An etcd client that sends concurrent `Put` calls over gRPC. It uses node:http2 directly, which costs less per call
 * than a gRPC library, and costs etcd less than its JSON gateway.
 */
import { Effect, type Scope } from "effect"
import * as Http2 from "node:http2"
import { BenchError } from "../../src/programs/measure/bench/NodeProcess.ts"
import { framed, putRequest } from "./Grpc.ts"
import type { Propose } from "./Load.ts"

const headers = {
  ":method": "POST",
  ":path": "/etcdserverpb.KV/Put",
  "content-type": "application/grpc",
  te: "trailers"
}
/** A command's key is its first bytes, which identify the proposer. */
const keyBytes = 4

const failed = (detail: string) => Effect.fail(new BenchError({ detail: `etcd rejected a command: ${detail}.` }))

/** Stays open until the scope closes. */
export const connect = (url: string): Effect.Effect<Propose, BenchError, Scope.Scope> =>
  Effect.acquireRelease(
    Effect.async<Http2.ClientHttp2Session, BenchError>((resume) => {
      const session = Http2.connect(url)
      session.once("connect", () => resume(Effect.succeed(session)))
      session.once("error", (error) => resume(failed(error.message)))
    }),
    (session) => Effect.sync(() => session.destroy())
  ).pipe(Effect.map((session) => (command) =>
    Effect.async((resume) => {
      const call = session.request(headers)
      let status: unknown
      call.on("trailers", (trailers) => status = trailers["grpc-status"])
      call.on("response", (response) => status = response["grpc-status"])
      call.on("error", (error) => resume(failed(error.message)))
      call.on("end", () => resume(status === "0" ? Effect.void : failed(`its status is ${status}`)))
      call.resume()
      call.end(framed(putRequest(command.subarray(0, keyBytes), command)))
    })
  ))
