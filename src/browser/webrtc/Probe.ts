/** Asks each named STUN and TURN server separately, to find out what this network allows. */
import type { Candidate } from "./Candidate.ts"
import type { IceServer, Servers } from "./Driver.ts"
import { abortAfter } from "./Http.ts"
import { type Checked, checkIce } from "./IceCheck.ts"
import { fetchIceServers } from "./TurnCredentials.ts"

/** How long a server has to answer. It allows for two lost packets. */
export const answerMs = 3_000
/** Each server takes a peer connection, of which browsers allow a limited number. */
const urlsMax = 8

type OneServer = IceServer & { readonly urls: string }

/** What one peer connection gathered within `answerMs`. */
export interface Gathered {
  /** `afterMs` counts from the first candidate, which is when the requests leave. */
  readonly candidates: ReadonlyArray<Candidate & { readonly afterMs: number }>
  /** Whether gathering ended by itself, with no request left unanswered. */
  readonly isComplete: boolean
  /** Whether a server is known to have answered with an error. */
  readonly isRefused: boolean
  /** The server's IP address, if it is known. Two names may stand for one server. */
  readonly server?: string
}

/** The platform's part. Neither function rejects. */
export interface Gatherer {
  /** `each` has one entry per URL. The candidates in `together` show how the servers see one and the same socket. */
  readonly stun: (
    urls: ReadonlyArray<string>
  ) => Promise<{ readonly each: ReadonlyArray<Gathered>; readonly together: Gathered["candidates"] }>
  readonly turn: (server: OneServer) => Promise<Gathered>
}

export interface ProbeResult {
  readonly stun: ReadonlyArray<{ readonly url: string; readonly host: string; readonly rttMs: number | null }>
  readonly mappings: ReadonlyArray<
    { readonly socket: string; readonly address: string; readonly port: number; readonly isLocal: boolean }
  >
  readonly turn: ReadonlyArray<
    { readonly url: string; readonly outcome: "allocated" | "refused" | "unreachable" }
  >
}

export const hostOf = (url: string): string => /^\w+:(\[.*\]|[^:?]*)/.exec(url)?.[1]?.toLowerCase() ?? ""

/** The URL at which a server answers STUN over UDP, as TURN servers also do. Null if it is named for TCP or TLS. */
export const stunUrlOf = (url: string): string | null =>
  /^(?:stun|turn):[^?]*(?:\?transport=udp)?$/i.test(url)
    ? `stun:${hostOf(url)}:${/:(\d+)(?:\?|$)/.exec(url)?.[1] ?? 3478}`
    : null

const ofType = ({ candidates }: Pick<Gathered, "candidates">, wanted: string): Gathered["candidates"] =>
  candidates.filter(({ type }) => type === wanted)

/** One entry for each URL. */
export const separately = (iceServers: ReadonlyArray<IceServer>): ReadonlyArray<OneServer> =>
  iceServers.flatMap((server) => [server.urls].flat().map((urls) => ({ ...server, urls })))

/** The TURN servers that a probe asks, in the order of its results. */
export const turnServersOf = (iceServers: ReadonlyArray<IceServer>): ReadonlyArray<OneServer> =>
  separately(iceServers).filter(({ urls }) => /^turn/i.test(urls)).slice(0, urlsMax)

export const probe = async (gatherer: Gatherer, iceServers: ReadonlyArray<IceServer>): Promise<ProbeResult> => {
  const stunUrls = Array.from(new Set(separately(iceServers).flatMap(({ urls }) => stunUrlOf(urls) ?? []))).slice(
    0,
    urlsMax
  )
  const turnServers = turnServersOf(iceServers)
  const [{ each, together }, allocations] = await Promise.all([
    stunUrls.length === 0 ? { each: [], together: [] } : gatherer.stun(stunUrls),
    Promise.all(turnServers.map(gatherer.turn))
  ])
  const stun = stunUrls.map((url, at) => ({
    url,
    host: each[at]!.server ?? hostOf(url),
    rttMs: ofType(each[at]!, "srflx")[0]?.afterMs ?? null
  }))
  const own = new Set(ofType({ candidates: together }, "host").map(({ address }) => address))
  return {
    stun,
    mappings: ofType({ candidates: together }, "srflx")
      .map(({ address, base, port }) => ({ socket: base, address, port, isLocal: own.has(address) })),
    turn: turnServers.map((server, at) => {
      const gathered = allocations[at]!
      const answers = stun.some(({ rttMs, url }) => url === stunUrlOf(server.urls) && rttMs !== null)
      // Not every platform reports a refusal, but a silent server would have kept the request open.
      const isRefused = gathered.isRefused || (gathered.isComplete && answers)
      return {
        url: server.urls,
        outcome: ofType(gathered, "relay").length > 0 ? "allocated" : isRefused ? "refused" : "unreachable"
      }
    })
  }
}

/** The usable ones of the named servers and of those from the credentials URL, which may be relative to `base`. */
export const iceServersOf = async (
  { iceServers = [], turnCredentials }: Servers,
  base?: string
): Promise<Checked & { readonly credentialsFailure: string | null }> => {
  const named = { ...checkIce(iceServers), credentialsFailure: null }
  if (turnCredentials === undefined) return named
  try {
    const fetched = await fetchIceServers(new URL(turnCredentials, base).href, abortAfter(answerMs))
    return {
      ...named,
      iceServers: [...named.iceServers, ...fetched.iceServers],
      problems: [...named.problems, ...fetched.problems]
    }
  } catch (error) {
    return { ...named, credentialsFailure: (error as Error).message }
  }
}

/** Never rejects. */
export const probeServers = async (gatherer: Gatherer, servers: Servers, base?: string) => {
  const { credentialsFailure, iceServers } = await iceServersOf(servers, base)
  return { ...await probe(gatherer, iceServers), credentialsFailure, isRelayOnly: servers.relayOnly === true }
}

/**
 * Collects the events of one peer connection. `start` begins gathering and returns the function that closes the
 * connection. If it throws, the result is empty.
 */
export const gather = (
  start: (events: {
    readonly candidate: (candidate: Candidate | null) => void
    readonly refused: () => void
    readonly complete: () => void
  }) => () => void,
  isEnough: (candidate: Candidate) => boolean = () => false
): Promise<Gathered> =>
  new Promise((resolve) => {
    const candidates: Array<Gathered["candidates"][number]> = []
    let firstAtMs = Infinity
    let isRefused = false
    let close = (): void => {}
    const end = (isComplete: boolean): void => {
      clearTimeout(timer)
      resolve({ candidates: [...candidates], isComplete, isRefused })
      close()
      close = () => {}
    }
    const timer = setTimeout(() => end(false), answerMs)
    const candidate = (found: Candidate | null): void => {
      if (found === null) return
      firstAtMs = Math.min(firstAtMs, performance.now())
      candidates.push({ ...found, afterMs: performance.now() - firstAtMs })
      if (isEnough(found)) end(false)
    }
    try {
      close = start({ candidate, refused: () => isRefused = true, complete: () => end(true) })
    } catch {
      end(false)
    }
  })
