/** Reads `hostless.json`, in which a site names its relays, and its STUN and TURN servers. */
import { problemOfReplicas, type ReplicaCount } from "../../core/tab/ReplicaCount.ts"
import { readJson } from "../../webrtc/Http.ts"
import { ClientError } from "../ClientError.ts"
import { foundersWorker } from "./Messages.ts"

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

type Site = SiteSettings & { readonly game?: string; readonly unknownKeys: ReadonlyArray<string> }

/** An invalid URL is left to the checks of relays and ICE servers, which drop and name it. */
const textOf = (value: unknown): string => typeof value === "string" ? value : ""

const iceServerOf = (entry: unknown): RTCIceServer => {
  const { url, urls = url, ...login } = typeof entry === "string" ? { urls: entry } : Object(entry)
  return { ...login, urls: Array.isArray(urls) ? urls.map(textOf) : textOf(urls) }
}

/** Throws an error that names the invalid field. */
export const parseSite = (json: unknown): Site => {
  if (typeof json !== "object" || json === null) throw new Error("It must hold an object.")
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

/** `folder` is the result of `siteFolder`. Rejects with a `ClientError`. */
export const readSite = async (folder: string, signal: AbortSignal | null = null): Promise<Site> => {
  const url = new URL("../hostless.json", folder)
  try {
    const response = await fetch(url, { cache: "no-cache", signal })
    if (!response.ok) throw new Error(`The server answered ${response.status}.`)
    return parseSite(await readJson(response).catch(({ message }) => Promise.reject(new Error(`It ${message}.`))))
  } catch (error) {
    throw new ClientError("invalid", `Cannot read ${url.href}. ${(error as Error).message}`)
  }
}

/** Starts the Worker that `hostless build` wrote. Like `loading.js`, it takes a page without an invitation for a founder's. */
export const siteWorker = (folder: string): Worker =>
  new Worker(`${folder}node.js`, { type: "module", name: /h1-/i.test(location.href) ? "hostless" : foundersWorker })
