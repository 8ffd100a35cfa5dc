/**
 * Replays over HTTP. Who runs the node opens them, from its journal or from a file: that takes the node's time, and tells who has
 * played here before. Whoever may play here may watch and steer one that is open.
 */
import { HttpRouter, HttpServerRequest, HttpServerResponse } from "@effect/platform"
import { Effect, Option, Schema } from "effect"
import * as Replay from "../../core/replay/Replay.ts"
import { RoomId } from "../../protocol/Ids.ts"
import { Recording } from "../../protocol/Journal.ts"
import { type Programme, Steering } from "../../protocol/Showing.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import { Journal } from "../../services/Journal.ts"
import type { PageSocket } from "../../services/PageServer.ts"
import { Replays } from "../../services/Replays.ts"
import * as PageAccess from "./PageAccess.ts"

const fileBytesMax = 16 * 1024 * 1024
const wishBytesMax = 1024
const recordingsMax = 50
/** A jump folds up to 20 s of play. After each the node has so many milliseconds for other things. */
const restMs = 10

const Chosen = Recording.pick("id")
const Steered = Schema.Struct({ room: RoomId, steering: Steering })

const wish = <A, I>(schema: Schema.Schema<A, I>) =>
  HttpServerRequest.schemaBodyJson(schema).pipe(
    HttpServerRequest.withMaxBodySize(Option.some(wishBytesMax)),
    Effect.mapError(() => ({ detail: "That is nothing that a replay can be asked for." }))
  )

const answer = <R>(effect: Effect.Effect<unknown, { readonly detail: string }, R>) =>
  Effect.match(effect, {
    onSuccess: (body) => HttpServerResponse.unsafeJson(body, { headers: { "cache-control": "no-store" } }),
    onFailure: ({ detail }) => HttpServerResponse.text(`${detail}\n`, { status: 409 })
  })

export const make = Effect.fnUntraced(function*(socket: PageSocket) {
  const game = yield* CurrentGame
  const journal = yield* Journal
  const given = yield* Effect.serviceOption(Replays)
  const replays = Effect.mapError(given, () => ({ detail: "This node shows no replays." }))
  const inTurn = (yield* Effect.makeSemaphore(1)).withPermits(1)
  const { toLook } = PageAccess.make(socket)
  const isOwner = Effect.map(HttpServerRequest.HttpServerRequest, (request) => PageAccess.mayDecide(socket, request))

  const programme = Effect.gen(function*() {
    const recordings = (yield* isOwner) ? (yield* journal.recordings).slice(0, recordingsMax) : []
    return { recordings, featured: Option.isSome(given) ? yield* given.value.featured : null } satisfies Programme
  })

  const recorded = Effect.gen(function*() {
    const segments = yield* journal.read((yield* wish(Chosen)).id)
    return segments.length > 0
      ? { segments }
      : yield* Effect.fail({ detail: "Nothing of this match can be read any more." })
  })

  const sent = Effect.gen(function*() {
    const bytes = yield* (yield* HttpServerRequest.HttpServerRequest).arrayBuffer.pipe(
      HttpServerRequest.withMaxBodySize(Option.some(fileBytesMax)),
      Effect.mapError(() => ({ detail: "The file has more than 16 MB: \"hostless replay watch FILE\" shows it." }))
    )
    const replay = Replay.decode(game, new Uint8Array(bytes))
    return replay instanceof Replay.NoReplay ? yield* Effect.fail({ detail: `The file ${replay.detail}.` }) : replay
  })

  const open = (replay: typeof recorded) =>
    toLook(answer(Effect.gen(function*() {
      if (!(yield* isOwner)) return yield* Effect.fail({ detail: "Replays are opened at the node's own machine." })
      return yield* (yield* replays).open(yield* replay)
    })))

  const steer = Effect.gen(function*() {
    const { room, steering } = yield* wish(Steered)
    return yield* inTurn(Effect.zipLeft((yield* replays).steer(room, steering), Effect.sleep(restMs)))
  })

  return HttpRouter.empty.pipe(
    HttpRouter.get("/api/replays", toLook(answer(programme))),
    HttpRouter.post("/api/replays/recorded", open(recorded)),
    HttpRouter.post("/api/replays/file", open(sent)),
    HttpRouter.post("/api/replays/steer", toLook(answer(steer)))
  )
})
