/** A visitor that leaves before its answer leaves nothing behind on any of our HTTP servers. */
import { HttpServerResponse } from "@effect/platform"
import { NodeHttpServer } from "@effect/platform-node"
import { it } from "@effect/vitest"
import { Deferred, Effect, Stream } from "effect"
import { once } from "node:events"
import { type AddressInfo, connect } from "node:net"
import * as Guarded from "../../../../src/layers/network/sockets/Guarded.ts"

const answers = {
  text: HttpServerResponse.text("late"),
  raw: HttpServerResponse.raw(Buffer.from("late")),
  stream: HttpServerResponse.stream(Stream.make(Buffer.from("late"))),
  empty: HttpServerResponse.empty()
}

for (const method of ["GET", "HEAD"]) {
  for (const [kind, answer] of Object.entries(answers)) {
    for (const hasClosed of [true, false]) {
      it.scopedLive(`${method} ends if its ${kind} answer finds the socket ${hasClosed ? "closed" : "closing"}`, () =>
        Effect.gen(function*() {
          const [gone, ended] = [yield* Deferred.make<void>(), yield* Deferred.make<void>()]
          const app = Effect.addFinalizer(() => Deferred.succeed(ended, undefined)).pipe(
            Effect.zipRight(gone),
            Effect.as(answer)
          )
          const server = Guarded.httpServer(yield* NodeHttpServer.makeHandler(app))
          yield* Effect.addFinalizer(() => Effect.sync(() => server.close()))
          server.on("request", ({ socket }, response) => {
            const answerNow = (): void => Deferred.unsafeDone(gone, Effect.void)
            socket.destroy()
            if (hasClosed) response.once("close", answerNow)
            else answerNow()
          })
          yield* Effect.promise(() => once(server.listen(0, "127.0.0.1"), "listening"))
          connect((server.address() as AddressInfo).port, "127.0.0.1").on("error", () => {})
            .write(`${method} / HTTP/1.1\r\nHost: a\r\n\r\n`)
          yield* ended
        }))
    }
  }
}
