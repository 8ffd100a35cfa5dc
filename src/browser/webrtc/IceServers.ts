/** Gives each new peer connection the current STUN and TURN servers, and keeps fetched credentials fresh. */
import { backoffMs } from "../../core/data/Backoff.ts"
import type { Drivers } from "./Bridge.ts"
import { deferred, type IceServer, type IceStatus, type MeetingDriver, type RtcDriver, type Servers } from "./Driver.ts"
import { checkIce } from "./IceCheck.ts"
import * as RelayOnly from "./RelayOnly.ts"
import { credentialsUrl } from "./ServerUrls.ts"
import { fetchIceServers } from "./TurnCredentials.ts"

/** How long a connection waits for credentials before it starts without them. */
const waitMs = 2_000
/** The delay after a failed request doubles from the first value to the second. */
const retry = { firstMs: 1_000, maxMs: 30_000 }
/** Credentials are renewed at half their lifetime, and at least this often. */
const renewMsMax = 3_600_000

/**
 * `meeting` fetches credentials while it is joined, and reports the servers in use. A relative URL is resolved against
 * `base`.
 */
export const make = (
  { iceServers = [], relayOnly = false, turnCredentials }: Servers,
  base: string | undefined,
  driverFor: (iceServers: ReadonlyArray<IceServer>) => RtcDriver
): Drivers => {
  const named = checkIce(iceServers)
  let { iceServers: servers, problems } = named
  let expiresAt = -Infinity
  /** Fetches credentials unless a request is running already. Null while there is nothing to fetch. */
  let refresh: (() => Promise<void>) | null = null
  let credentials: IceStatus["credentials"] = null

  const meeting: MeetingDriver = (_topic, emit) => {
    const joined = new AbortController()
    let timer: ReturnType<typeof setTimeout> | undefined
    let running: Promise<void> | null = null
    let failures = 0
    const report = (): void => {
      const iceUrls = servers.flatMap(({ urls }) => urls)
      emit({ _tag: "ice", status: { iceUrls, credentials, isRelayOnly: relayOnly, problems } })
    }
    const request = async (text: string): Promise<void> => {
      let nextMs = backoffMs(retry, failures)
      try {
        const url = credentialsUrl(text, base)
        if (url === null) throw new Error("the URL must start with https:// or http://, and have no password")
        const fetched = await fetchIceServers(url, joined.signal)
        servers = [...named.iceServers, ...fetched.iceServers]
        problems = [...named.problems, ...fetched.problems]
        expiresAt = Date.now() + fetched.ttlMs
        credentials = { state: "ready", detail: null }
        failures = 0
        nextMs = Math.max(retry.firstMs, Math.min(fetched.ttlMs / 2, renewMsMax))
      } catch (error) {
        if (joined.signal.aborted) return
        credentials = { state: "failed", detail: (error as Error).message }
        failures++
      }
      if (joined.signal.aborted) return
      clearTimeout(timer)
      timer = setTimeout(() => void refresh?.(), nextMs)
      report()
    }
    const fetchOnce = (text: string) => (): Promise<void> => {
      running ??= Promise.resolve(text).then(request).finally(() => running = null)
      return running
    }
    const own = turnCredentials === undefined ? null : fetchOnce(turnCredentials)
    if (own !== null) credentials = { state: "fetching", detail: null }
    refresh = own
    queueMicrotask(report)
    void refresh?.()
    return (command) => {
      if (command._tag !== "close") return
      // A node that moves to another topic may join it before it leaves this one.
      if (refresh === own) refresh = null
      joined.abort()
      clearTimeout(timer)
    }
  }

  const rtc: RtcDriver = (role, emit) => {
    // Timers stand still while a laptop sleeps, so credentials can expire unnoticed.
    if (refresh === null || Date.now() < expiresAt) return driverFor(servers)(role, emit)
    const fetched = refresh()
    const waited = new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, waitMs)
      void fetched.then(() => resolve(clearTimeout(timer)))
    })
    return deferred(waited.then(() => driverFor(servers)))(role, emit)
  }
  return { meeting, rtc: relayOnly ? RelayOnly.hiding(rtc) : rtc }
}
