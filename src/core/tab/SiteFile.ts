/** The one reader of `hostless.json`, in which a site names its relays, and its STUN and TURN servers. */
import { decodeText } from "../data/text/TextFile.ts"
import { problemOfReplicas, type ReplicaCount } from "./ReplicaCount.ts"

/** The contents of `hostless.json`. */
export interface SiteSettings {
  readonly relays: ReadonlyArray<string>
  readonly iceServers: ReadonlyArray<RTCIceServer>
  readonly turnCredentials?: string | undefined
  readonly relayOnly?: boolean | undefined
  readonly replicas?: ReplicaCount | undefined
  /** Overrides for the node's timeouts, such as `suspectAfterMs`. */
  readonly timeouts: Readonly<Record<string, number>>
}

export type Site = SiteSettings & { readonly game?: string; readonly unknownKeys: ReadonlyArray<string> }

/** An invalid URL is left to the checks of relays and ICE servers, which drop and name it. */
const textOf = (value: unknown): string => typeof value === "string" ? value : ""

const iceServerOf = (entry: unknown): RTCIceServer => {
  const { url, urls = url, ...login } = typeof entry === "string" ? { urls: entry } : Object(entry)
  return { ...login, urls: Array.isArray(urls) ? urls.map(textOf) : textOf(urls) }
}

/** Throws an error that names the invalid field. */
export const parseSite = (json: unknown): Site => {
  if (typeof json !== "object" || json === null || Array.isArray(json)) throw new Error("It must hold an object.")
  const { game, iceServers, relayOnly = false, relays = [], replicas, timeouts = {}, turnCredentials, ...rest } =
    json as Partial<Site>
  if (!Array.isArray(relays)) throw new Error("\"relays\" must be a list of URLs.")
  if (typeof (turnCredentials ?? "") !== "string") throw new Error("\"turnCredentials\" must be a URL.")
  if (typeof relayOnly !== "boolean") throw new Error("\"relayOnly\" must be true or false.")
  if (!Object.entries(timeouts).every(([name, ms]) => name.endsWith("Ms") && typeof ms === "number" && ms > 0)) {
    throw new Error("\"timeouts\" must map names such as \"suspectAfterMs\" to positive numbers.")
  }
  const problem = problemOfReplicas(replicas)
  if (problem !== null) throw new Error(`"replicas" ${problem}`)
  return {
    ...game !== undefined && { game },
    relays: relays.map(textOf),
    iceServers: [iceServers ?? []].flat().map(iceServerOf),
    turnCredentials: turnCredentials ?? undefined,
    relayOnly,
    ...replicas !== undefined && { replicas },
    timeouts,
    unknownKeys: Object.keys(rest)
  }
}

/** Throws an error for the user. The parser's own message may quote a password, so only its position is kept. */
export const jsonIn = (bytes: Uint8Array): unknown => {
  const text = decodeText(bytes, "It")
  let position: string
  try {
    return JSON.parse(text)
  } catch (error) {
    position = / at position \d+/.exec((error as Error).message)?.[0] ?? ""
  }
  throw new Error(`It is not JSON${position}. Comments and trailing commas are not allowed.`)
}

/** Null if every key is known. A long key is left out, because it may be a misplaced URL with a password. */
export const warningOf = ({ unknownKeys }: Pick<Site, "unknownKeys">): string | null => {
  const names = unknownKeys.slice(0, 10).map((key) => /^[\w$ -]{1,32}$/.test(key) ? `"${key}"` : "…")
  return names.length === 0 ? null : `hostless.json has unknown settings, which are ignored: ${names.join(", ")}.`
}
