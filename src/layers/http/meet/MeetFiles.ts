/** The HTTP side of the meeting server: the game's static folder, the relay's description and TURN credentials. */
import * as HttpServerRequest from "@effect/platform/HttpServerRequest"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Clock, Effect, Predicate, Redacted } from "effect"
import { createHmac, randomUUID } from "node:crypto"
import { readFile } from "node:fs/promises"
import { jsonBytesMax } from "../../../browser/webrtc/Http.ts"
import { filtersMax, topicsMax } from "../../../core/network/MeetRelay.ts"
import { jsonIn, parseSite, warningOf } from "../../../core/tab/SiteFile.ts"
import { messageBytesMax, subscriptionIdMax } from "../../../protocol/Nostr.ts"
import { urlOf } from "../../network/sockets/RequestChecks.ts"
import * as HashedNames from "../assets/HashedNames.ts"
import * as PageFiles from "../assets/PageFiles.ts"
import * as PublicFiles from "../assets/PublicFiles.ts"
import * as Embedding from "../Embedding.ts"

interface Turn {
  /** The TURN server's URLs, such as `turn:game.example:3478`. */
  readonly urls: ReadonlyArray<string>
  /** Its `static-auth-secret`. */
  readonly secret: Redacted.Redacted
}

/** A connection keeps the credentials that it started with, so they must outlast an evening. */
const ttlSeconds = 12 * 3_600

/** The game's files may be hosted on another origin. */
const headers = { "cache-control": "no-store", "access-control-allow-origin": "*" }

const noTurn = HttpServerResponse.text("This meeting server has no TURN server. Start it with --turn.\n", {
  status: 404,
  headers
})

/** Issues TURN credentials that expire, in the form of the TURN REST API, which is coturn's `use-auth-secret`. */
const issueCredentials = (turn: Turn | undefined): Effect.Effect<HttpServerResponse.HttpServerResponse> =>
  turn === undefined ? Effect.succeed(noTurn) : Effect.map(Clock.currentTimeMillis, (nowMs) => {
    const username = `${Math.floor(nowMs / 1_000) + ttlSeconds}:${randomUUID()}`
    const password = createHmac("sha1", Redacted.value(turn.secret)).update(username).digest("base64")
    return HttpServerResponse.unsafeJson({ username, password, ttl: ttlSeconds, uris: turn.urls }, { headers })
  })

export interface Options {
  /** A folder from `hostless build` to serve. Its page then uses this relay. */
  readonly directory?: string | undefined
  /**
   * The only other sites that may show the page in a frame.
   * @default any site may, as on a static host
   */
  readonly allowEmbed?: ReadonlyArray<string> | undefined
  /** STUN servers that the page uses besides its own. */
  readonly stun?: ReadonlyArray<string> | undefined
  /** A TURN server whose credentials are handed out at `/turn`. The page then fetches its credentials there. */
  readonly turn?: Turn | undefined
}

/** Relative, so that they also hold behind a proxy that adds HTTPS or a path. */
const ownRelay = "./meet"
const ownCredentials = "./turn"

const relayOnly = HttpServerResponse.text("This is a hostless meeting server. Give its address to --relay.\n")

const informationType = "application/nostr+json"

/** The relay information document of NIP-11. */
const information = HttpServerResponse.unsafeJson({
  name: "hostless meet",
  description: "Forwards ephemeral events to the subscribers of their x tag, and stores nothing.",
  software: "hostless",
  supported_nips: [1, 11],
  limitation: {
    max_message_length: messageBytesMax,
    max_subscriptions: topicsMax,
    max_filters: filtersMax,
    max_subid_length: subscriptionIdMax,
    auth_required: false,
    payment_required: false
  }
}, {
  contentType: informationType,
  headers: {
    "cache-control": "no-store",
    "access-control-allow-origin": "*",
    "access-control-allow-headers": "*",
    "access-control-allow-methods": "GET"
  }
})

/** The folder's `hostless.json` as JSON, or undefined if there is none. Rejects with an error for the user. */
const settingsIn = async (directory: string): Promise<unknown> => {
  const file = await PublicFiles.find(directory, "hostless.json")
  if (file === null) return undefined
  if (file.size > jsonBytesMax) throw new Error(`It is larger than ${jsonBytesMax / 1024} KB.`)
  return jsonIn(await readFile(file.path))
}

/** What is wrong with the folder's `hostless.json`, or null. */
export const settingsProblemOf = (directory: string): Promise<string | null> =>
  settingsIn(directory).then((json) => json === undefined ? null : warningOf(parseSite(json)))
    .catch(({ message }: Error) => `Cannot use hostless.json in ${directory}. ${message}`)

/**
 * The folder's `hostless.json`, with this relay and its STUN and TURN servers added. Null if it is missing or unreadable.
 * The page then gets the file as it is, and reports the same problem.
 */
const siteOf = async (directory: string, { stun = [], turn }: Options): Promise<object | null> => {
  const site = await settingsIn(directory).catch(() => null)
  if (!Predicate.isRecord(site)) return null
  const relays: ReadonlyArray<unknown> = Array.isArray(site["relays"]) ? site["relays"] : []
  return {
    ...site,
    relays: Array.from(new Set([ownRelay, ...relays])),
    ...stun.length > 0 && { iceServers: [...stun.map((urls) => ({ urls })), site["iceServers"] ?? []].flat() },
    ...turn !== undefined && { turnCredentials: ownCredentials }
  }
}

export const answer = (
  options: Options
): Effect.Effect<HttpServerResponse.HttpServerResponse, never, HttpServerRequest.HttpServerRequest> => {
  const { allowEmbed = [], directory, turn } = options
  const files = PageFiles.make(
    directory ?? null,
    null,
    directory === undefined ? undefined : HashedNames.watch(directory)
  )
  const policy = allowEmbed.length === 0 ? {} : { "content-security-policy": Embedding.directiveOf(allowEmbed) }
  return Effect.gen(function*() {
    const { headers, url } = yield* HttpServerRequest.HttpServerRequest
    if (headers["accept"]?.includes(informationType)) return information
    const { pathname } = urlOf({ url })
    if (pathname === "/turn") return yield* issueCredentials(turn)
    if (directory === undefined) return relayOnly
    const path = PageFiles.decodedPath(pathname.replace(/\/$/, "/index.html").slice(1))
    if (path === null) return PageFiles.notFound
    const site = path === "hostless.json" ? yield* Effect.promise(() => siteOf(directory, options)) : null
    return site === null
      ? yield* files.client(path, headers)
      : HttpServerResponse.unsafeJson(site, { headers: { "cache-control": "no-cache" } })
  }).pipe(Effect.map(HttpServerResponse.setHeaders(policy)))
}
