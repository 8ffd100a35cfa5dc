/** Answers a request for a file that this server's build lacks, because the page came from an older or a newer one. */
import * as HttpServerRequest from "@effect/platform/HttpServerRequest"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Effect, Either } from "effect"
import type { ArchivedFile, PageArchiveError, PageArchiveService } from "../../services/PageArchive.ts"
import { isForwarded, urlOf } from "../http/RequestChecks.ts"
import { isBuildFile, nameOf } from "./OwnBuild.ts"
import * as PageFiles from "./PageFiles.ts"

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
      return yield* (batch.found ??= yield* Effect.either(archive.find([...batch.names])))
    }))
    return found.find((file) => file.name === name) ?? null
  })
}

/** Reads each file once, and evicts the oldest when the cache is full. */
const reader = (archive: PageArchiveService): PageArchiveService["read"] => {
  const [inTurn, cache] = [Effect.unsafeMakeSemaphore(1).withPermits(1), new Map<string, Uint8Array>()]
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

export const make = (
  archive: PageArchiveService | null
): Effect.Effect<Response, never, HttpServerRequest.HttpServerRequest> => {
  if (archive === null) return Effect.succeed(PageFiles.notFound)
  const [find, read] = [finder(archive), reader(archive)]
  return Effect.gen(function*() {
    const request = yield* HttpServerRequest.HttpServerRequest
    const url = urlOf(request)
    const path = PageFiles.decodedPath(url.pathname.slice(1))
    if (path === null || !isBuildFile(path)) return PageFiles.notFound
    const bytes = yield* find(nameOf(path)).pipe(
      Effect.flatMap((file) => file === null ? Effect.succeed(null) : read(file)),
      Effect.interruptible,
      Effect.timeout(answerWithinMs),
      Effect.either
    )
    if (Either.isRight(bytes) && bytes.right !== null) {
      const headers = { "cache-control": "no-cache" }
      return HttpServerResponse.uint8Array(bytes.right, { contentType: PageFiles.contentTypeOf(path), headers })
    }
    const retry = isForwarded(request.headers) ? retryOf(url) : null
    return retry ?? (Either.isLeft(bytes) ? unreadable : PageFiles.notFound)
  })
}
