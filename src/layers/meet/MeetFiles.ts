/** The HTTP side of the meeting server: the game's static folder. */
import { HttpServerRequest, HttpServerResponse } from "@effect/platform"
import { Effect, Predicate } from "effect"
import { readFile } from "node:fs/promises"
import { join, sep } from "node:path"
import * as PageFiles from "../screens/PageFiles.ts"
import { urlOf } from "../screens/RequestChecks.ts"

/** Relative, so that it also holds behind a proxy that adds HTTPS or a path. */
const ownRelay = "./meet"

const relayOnly = HttpServerResponse.text("This is a hostless meeting server. Give its address to --relay.\n")

/** The folder's `hostless.json`, with this server among its relays. Null if it is missing or invalid. */
const siteOf = async (directory: string): Promise<object | null> => {
  const site: unknown = await readFile(join(directory, "hostless.json"), "utf8").then(JSON.parse).catch(() => null)
  if (!Predicate.isRecord(site)) return null
  const relays: ReadonlyArray<unknown> = Array.isArray(site["relays"]) ? site["relays"] : []
  return { ...site, relays: Array.from(new Set([ownRelay, ...relays])) }
}

const decoded = (path: string): string | null => {
  try {
    return decodeURIComponent(path)
  } catch {
    return null
  }
}

export const answer = (
  directory: string | undefined
): Effect.Effect<HttpServerResponse.HttpServerResponse, never, HttpServerRequest.HttpServerRequest> => {
  if (directory === undefined) return Effect.succeed(relayOnly)
  const assets = join(directory, "assets", sep)
  const files = PageFiles.make(directory, null, (file) => file.startsWith(assets) && PageFiles.isHashed(file))
  return Effect.gen(function*() {
    const { headers, url } = yield* HttpServerRequest.HttpServerRequest
    const path = decoded(urlOf({ url }).pathname.replace(/\/$/, "/index.html").slice(1))
    if (path === null) return PageFiles.notFound
    const site = path === "hostless.json" ? yield* Effect.promise(() => siteOf(directory)) : null
    return site === null
      ? yield* files.client(path, (headers["accept-encoding"] ?? "").includes("gzip"))
      : HttpServerResponse.unsafeJson(site, { headers: { "cache-control": "no-cache" } })
  })
}
