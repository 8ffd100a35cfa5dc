/** The HTTP side of the meeting server: the game's static folder, the relay's description and TURN credentials. */
import * as HttpServerRequest from "@effect/platform/HttpServerRequest"
import * as HttpServerResponse from "@effect/platform/HttpServerResponse"
import { Effect, Predicate } from "effect"
import { readFile } from "node:fs/promises"
import { filtersMax, topicsMax } from "../../core/MeetRelay.ts"
import { messageBytesMax, subscriptionIdMax } from "../../protocol/Nostr.ts"
import * as PageFiles from "../assets/PageFiles.ts"
import * as PublicFiles from "../assets/PublicFiles.ts"
import * as Embedding from "../http/Embedding.ts"
import { urlOf } from "../http/RequestChecks.ts"
import * as MeetTurn from "./MeetTurn.ts"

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
  readonly turn?: MeetTurn.Turn | undefined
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

/** A larger `hostless.json` is served as it is. */
const settingsBytesMax = 64 * 1024

/** The folder's `hostless.json`, with this relay and its STUN and TURN servers added. Null if it is missing or invalid. */
const siteOf = async (directory: string, { stun = [], turn }: Options): Promise<object | null> => {
  const file = await PublicFiles.find(directory, "hostless.json")
  if (file === null || file.size > settingsBytesMax) return null
  const site: unknown = await readFile(file.path, "utf8").then(JSON.parse).catch(() => null)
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
  const files = PageFiles.make(directory ?? null, null, PageFiles.isImmutableInApp)
  const policy = allowEmbed.length === 0 ? {} : { "content-security-policy": Embedding.directiveOf(allowEmbed) }
  return Effect.gen(function*() {
    const { headers, url } = yield* HttpServerRequest.HttpServerRequest
    if (headers["accept"]?.includes(informationType)) return information
    const { pathname } = urlOf({ url })
    if (pathname === "/turn") return yield* MeetTurn.answer(turn)
    if (directory === undefined) return relayOnly
    const path = PageFiles.decodedPath(pathname.replace(/\/$/, "/index.html").slice(1))
    if (path === null) return PageFiles.notFound
    const site = path === "hostless.json" ? yield* Effect.promise(() => siteOf(directory, options)) : null
    return site === null
      ? yield* files.client(path, headers)
      : HttpServerResponse.unsafeJson(site, { headers: { "cache-control": "no-cache" } })
  }).pipe(Effect.map(HttpServerResponse.setHeaders(policy)))
}
