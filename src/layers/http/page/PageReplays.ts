/**
 * The HTTP endpoints for replays. Only the node's owner may open a replay, from the journal or a file, because that
 * costs CPU time and reveals who has played here. Any player may watch and control a replay that is open.
 */
import * as HttpRouter from "@effect/platform/HttpRouter"
import * as HttpServerRequest from "@effect/platform/HttpServerRequest"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Effect, Option, Schema } from "effect"
import * as Replay from "../../../core/diagnosis/replay/Replay.ts"
import { RoomId } from "../../../protocol/Ids.ts"
import { Recording } from "../../../protocol/Journal.ts"
import { type Programme, Steering } from "../../../protocol/Showing.ts"
import { Replays } from "../../../services/clients/Replays.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import type { PageSocket } from "../../../services/http/PageServer.ts"
import { Journal } from "../../../services/storage/Journal.ts"
import { urlOf } from "../../network/sockets/RequestChecks.ts"
import * as PageAccess from "./PageAccess.ts"

const fileBytesMax = 16 * 1024 * 1024
const requestBytesMax = 1024
const recordingsMax = 50
/**
 * The pause after each replay command, in milliseconds. A seek re-applies up to 20 s of play, and other work needs time
 * too.
 */
const restMs = 10

const Chosen = Recording.pick("id")
const Steered = Schema.Struct({ room: RoomId, steering: Steering })

/** The cursor has the time too, because its own replay may have grown or gone since. */
export const pageOfReplays = (all: ReadonlyArray<Recording>, after: string | null): Omit<Programme, "featured"> => {
  const cursorOf = ({ atMs, id }: Recording): string => `${String(Math.round(atMs)).padStart(16, "0")}.${id}`
  const older = all.filter((one) => after === null || cursorOf(one) < after)
    .sort((a, b) => cursorOf(a) < cursorOf(b) ? 1 : -1)
  const recordings = older.slice(0, recordingsMax)
  return { recordings, ...older.length > recordingsMax && { next: cursorOf(recordings.at(-1)!) } }
}

const requestBody = <A, I>(schema: Schema.Schema<A, I>) =>
  HttpServerRequest.schemaBodyJson(schema).pipe(
    HttpServerRequest.withMaxBodySize(Option.some(requestBytesMax)),
    Effect.mapError(() => ({ detail: "Invalid replay request." }))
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
  const replays = Effect.mapError(given, () => ({ detail: "This node does not serve replays." }))
  const inTurn = (yield* Effect.makeSemaphore(1)).withPermits(1)
  const { toLook } = PageAccess.make(socket)
  const isOwner = Effect.map(HttpServerRequest.HttpServerRequest, (request) => PageAccess.mayDecide(socket, request))

  const programme = Effect.gen(function*() {
    const after = urlOf(yield* HttpServerRequest.HttpServerRequest).searchParams.get("after")
    const page = pageOfReplays((yield* isOwner) ? yield* journal.recordings : [], after)
    return { ...page, featured: Option.isSome(given) ? yield* given.value.featured : null } satisfies Programme
  })

  const recorded = Effect.gen(function*() {
    const segments = yield* journal.read((yield* requestBody(Chosen)).id)
    return segments.length > 0
      ? { segments }
      : yield* Effect.fail({ detail: "This match's recording can no longer be read." })
  })

  const sent = Effect.gen(function*() {
    const bytes = yield* (yield* HttpServerRequest.HttpServerRequest).arrayBuffer.pipe(
      HttpServerRequest.withMaxBodySize(Option.some(fileBytesMax)),
      Effect.mapError(() => ({ detail: "The file is larger than 16 MB. Open it with \"hostless replay watch FILE\"." }))
    )
    const replay = Replay.decode(game, new Uint8Array(bytes))
    return replay instanceof Replay.NoReplay ? yield* Effect.fail({ detail: `The file ${replay.detail}.` }) : replay
  })

  const open = (replay: typeof recorded) =>
    toLook(answer(Effect.gen(function*() {
      if (!(yield* isOwner)) {
        return yield* Effect.fail({ detail: "Only the node's owner can open a replay. Use the owner's link." })
      }
      return yield* (yield* replays).open(yield* replay)
    })))

  const steer = Effect.gen(function*() {
    const { room, steering } = yield* requestBody(Steered)
    return yield* inTurn(Effect.zipLeft((yield* replays).steer(room, steering), Effect.sleep(restMs)))
  })

  return HttpRouter.empty.pipe(
    HttpRouter.get("/api/replays", toLook(answer(programme))),
    HttpRouter.post("/api/replays/recorded", open(recorded)),
    HttpRouter.post("/api/replays/file", open(sent)),
    HttpRouter.post("/api/replays/steer", toLook(answer(steer)))
  )
})
