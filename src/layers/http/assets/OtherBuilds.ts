/** Answers a request for a file that this server's build lacks, because the page came from an older or a newer one. */
import type { Headers } from "@effect/platform/Headers"
import * as HttpServerRequest from "@effect/platform/HttpServerRequest"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Effect, Either } from "effect"
import type { ArchivedFile, PageArchiveError, PageArchiveService } from "../../../services/http/PageArchive.ts"
import { isForwarded, urlOf } from "../../network/sockets/RequestChecks.ts"
import { isCurrent } from "./FileResponses.ts"
import { contentTypeOf } from "./MediaTypes.ts"
import { mayBeBuildFile, nameOf } from "./OwnBuild.ts"
import * as PageFiles from "./PageFiles.ts"
import * as Ranges from "./Ranges.ts"

type Response = HttpServerResponse.HttpServerResponse

const cachedBytesMax = 64 * 2 ** 20
const answerWithinMs = 5_000
/** Safari follows 16 redirects, and other browsers 20. */
const retriesMax = 15
const retryParameter = "hostless-retry"

/** Anybody can ask for files that do not exist, so all requests that arrive during one lookup share the next. */
const finder = (
  archive: PageArchiveService
): (name: string) => Effect.Effect<ArchivedFile | null, PageArchiveError> => {
  const inTurn = Effect.unsafeMakeSemaphore(1).withPermits(1)
  let next: { readonly names: Set<string>; found?: Either.Either<ReadonlyArray<ArchivedFile>, PageArchiveError> } = {
    names: new Set()
  }
  return Effect.fnUntraced(function*(name) {
    const batch = next
    batch.names.add(name)
    const found = yield* inTurn(Effect.gen(function*() {
      if (next === batch) next = { names: new Set() }
      batch.found ??= yield* Effect.either(archive.find([...batch.names]))
      return yield* batch.found
    }))
    return found.find((file) => file.name === name) ?? null
  })
}

/** Reads each file once, and evicts the oldest when the cache is full. */
const reader = (archive: PageArchiveService): PageArchiveService["read"] => {
  const inTurn = Effect.unsafeMakeSemaphore(1).withPermits(1)
  const cache = new Map<string, Uint8Array>()
  let cachedBytes = 0
  return Effect.fnUntraced(function*(file) {
    const bytes = cache.get(file.digest) ?? (yield* archive.read(file))
    if (bytes === null || cache.has(file.digest)) return bytes
    cache.set(file.digest, bytes)
    cachedBytes += bytes.length
    for (const [digest, { length }] of cache) {
      if (cachedBytes <= cachedBytesMax) break
      cache.delete(digest)
      cachedBytes -= length
    }
    return bytes
  }, (reading) => inTurn(reading))
}

/**
 * Sends the browser through the router again, which may pick a server that has the file. A module keeps the identity of
 * the URL that was first requested. The location is only a query, so it suits any prefix that a proxy strips.
 */
const retryOf = ({ searchParams }: URL): Response | null => {
  const count = searchParams.get(retryParameter) ?? "0"
  if (!/^\d+$/.test(count) || Number(count) >= retriesMax) return null
  const location = `?${retryParameter}=${Number(count) + 1}`
  return HttpServerResponse.empty({ status: 307, headers: { location, "cache-control": "no-store" } })
}

const unreadable = HttpServerResponse.text("This build has no such file, and those of other builds cannot be read.\n", {
  status: 503,
  headers: { "cache-control": "no-store", "retry-after": "1" }
})

const responseOf = (path: string, { digest }: ArchivedFile, bytes: Uint8Array, request: Headers): Response => {
  const headers = { "accept-ranges": "bytes", "cache-control": "no-cache", etag: `"${digest}"` }
  if (isCurrent(request, headers.etag)) return HttpServerResponse.empty({ status: 304, headers })
  const range = Ranges.requested(request, bytes.length, headers.etag)
  if (range === "unsatisfiable") return Ranges.unsatisfiable(bytes.length)
  const contentType = contentTypeOf(path)
  if (range === null) return HttpServerResponse.uint8Array(bytes, { contentType, headers })
  return HttpServerResponse.uint8Array(bytes.subarray(range.start, range.end + 1), {
    status: 206,
    contentType,
    headers: { ...headers, ...Ranges.headersOf(range, bytes.length) }
  })
}

export const make = (
  archive: PageArchiveService | null
): Effect.Effect<Response, never, HttpServerRequest.HttpServerRequest> => {
  if (archive === null) return Effect.succeed(PageFiles.notFound)
  const find = finder(archive)
  const read = reader(archive)
  return Effect.gen(function*() {
    const request = yield* HttpServerRequest.HttpServerRequest
    const url = urlOf(request)
    const path = PageFiles.decodedPath(url.pathname.slice(1))
    if (path === null || !mayBeBuildFile(path)) return PageFiles.notFound
    const found = yield* find(nameOf(path)).pipe(
      Effect.flatMap((file) =>
        file === null
          ? Effect.succeed(null)
          : Effect.map(read(file), (bytes) => bytes && responseOf(path, file, bytes, request.headers))
      ),
      Effect.interruptible,
      Effect.timeout(answerWithinMs),
      Effect.either
    )
    if (Either.isRight(found) && found.right !== null) return found.right
    const retry = isForwarded(request.headers) ? retryOf(url) : null
    return retry ?? (Either.isLeft(found) ? unreadable : PageFiles.notFound)
  })
}
