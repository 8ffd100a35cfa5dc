/** Decides which servers `hostless doctor` checks: those of a site, changed by the flags as they would be for `play`. */
import { Effect, Either, Option } from "effect"
import { statSync } from "node:fs"
import { join as joinPath } from "node:path"
import type { Servers } from "../../../browser/webrtc/Driver.ts"
import { jsonBytesMax } from "../../../browser/webrtc/Http.ts"
import { jsonIn, parseSite } from "../../../core/tab/SiteFile.ts"
import { problemOf } from "../../../layers/network/webrtc/WebRtcNode.ts"
import type { Invitation } from "../../../protocol/Invitation.ts"
import { plainText } from "../../../protocol/Pasted.ts"
import * as InputFile from "../../cli/InputFile.ts"
import * as IceOptions from "../../node/IceOptions.ts"
import * as Invitations from "../../node/Invitations.ts"
import * as LinkedSite from "../../node/LinkedSite.ts"
import { StartError } from "../../node/NodeProgram.ts"
import * as WebRtcOptions from "../../node/WebRtcOptions.ts"

export interface Target {
  readonly servers: Servers
  readonly invitation: Invitation | null
  /** The keys of the site's `hostless.json` that mean nothing. */
  readonly unknownKeys: ReadonlyArray<string>
  /** The origin of the game's page, if it was read from the web. */
  readonly origin: string | null
}

interface Given extends IceOptions.Given {
  readonly site: Option.Option<string>
  readonly relay: ReadonlyArray<string>
  readonly join: Invitations.Joining | undefined
}

type Site = Servers & Pick<Target, "unknownKeys">

const siteTimeoutMs = 3_000

const fail = (detail: string): StartError => new StartError({ detail })

/** A server or a gateway has no `hostless.json`. */
const unreadable = ({ isMissing, problem }: LinkedSite.Unreadable): StartError =>
  fail(
    isMissing
      ? `${problem} This command checks a site from "hostless build". For a server or a gateway, use "hostless status".`
      : problem
  )

const fromDisk = Effect.fnUntraced(function*(path: string) {
  const found = Option.liftThrowable(() => statSync(path))()
  if (Option.isNone(found)) {
    // The text is not quoted, because it may be a link that lacks its scheme.
    return yield* fail("The site is neither a file nor an address that starts with https:// or http://.")
  }
  const file = found.value.isDirectory() ? joinPath(path, "hostless.json") : path
  const bytes = yield* Effect.mapError(InputFile.read(file, { kind: "a site's settings", megabytesMax: 1 }), fail)
  if (bytes.length > jsonBytesMax) {
    return yield* fail(`Cannot read ${file}. It is larger than ${jsonBytesMax / 1024} KB.`)
  }
  return yield* Effect.try({
    try: (): Site => parseSite(jsonIn(bytes)),
    catch: (error) => fail(`Cannot read ${file}. ${(error as Error).message}`)
  })
})

export const of = Effect.fnUntraced(function*(given: Given): Effect.fn.Return<Target, StartError> {
  const text = Option.getOrNull(given.site)
  const hasSecret = text !== null && /#join=|^h1-/.test(plainText(text))
  const joining = hasSecret ? yield* Either.mapLeft(Invitations.parse(text), fail) : given.join
  const named = hasSecret || text === null ? joining?.link ?? null : text
  const link = named !== null && /^https?:\/\//i.test(named) && URL.canParse(named) ? named : null
  if (link !== null && new URL(link).username !== "") return yield* fail("The site's address must not hold a password.")
  const { unknownKeys, ...site }: Site = link !== null
    ? yield* Effect.mapError(LinkedSite.read(link, siteTimeoutMs), unreadable)
    : named !== null
    ? yield* fromDisk(named)
    : { relays: [], unknownKeys: [] }
  const servers = {
    ...WebRtcOptions.withFlags(site, given, yield* IceOptions.serversOf(given)),
    relays: given.relay.length > 0 ? given.relay : site.relays
  }
  const urls = [...servers.relays, ...servers.turnCredentials === undefined ? [] : [servers.turnCredentials]]
  if (named === null && urls.length === 0 && servers.iceServers?.length === 0) {
    return yield* fail(
      `${joining === undefined ? "" : "An invitation names no servers. "}`
        + "Give a game's link or folder, or name servers with --relay, --stun or --turn. There is no default."
    )
  }
  if (urls.some((url) => IceOptions.baseFor(url) !== undefined)) {
    return yield* fail("A server's URL is relative to the page. Give the address at which the site is served.")
  }
  const problem = problemOf(servers)
  if (problem !== null) return yield* fail(problem)
  return {
    servers,
    unknownKeys,
    invitation: joining?.invitation ?? null,
    origin: link === null ? null : new URL(link).origin
  }
})
