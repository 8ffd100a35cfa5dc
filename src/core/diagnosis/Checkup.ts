/** Judges what `hostless doctor` has measured: one check per step, and whether this machine can play. */
import type { FrameQuota } from "../../protocol/Routes.ts"
import { type Cause, meetingCause } from "./Diagnose.ts"
import { natOf, type Probed } from "./Network.ts"

export interface MeetingResult {
  readonly url: string
  /** `refused`: it accepts connections, but did not deliver a message. */
  readonly outcome: "delivered" | "refused" | "unreachable"
  readonly detail: string | null
  /** The kind of refusal, as in `RelayRoute`. */
  readonly refusal?: string | undefined
  /** Why its certificate is not accepted, in whole sentences. */
  readonly certificate?: string | null
  /** The published limits that a room would exceed. */
  readonly exceeded?: ReadonlyArray<string>
  /** The server's last notice. */
  readonly notice?: string | undefined
  /** The time that a message took to the server and back. */
  readonly rttMs: number | null
  /** Null unless the server is `hostless meet`. */
  readonly quota: FrameQuota | null
  /** The round trip of a frame, or null if none came back. */
  readonly frameMs: number | null
}

export interface NetworkResult extends Probed {
  /** Why the certificate of the credentials URL is not accepted, in whole sentences. */
  readonly credentialsCertificate?: string | null
  readonly stun: ReadonlyArray<Probed["stun"][number] & { readonly url: string }>
  /** `rttMs` is the time that a message took to the server and back, or null if none got through. */
  readonly turn: ReadonlyArray<Probed["turn"][number] & { readonly url: string; readonly rttMs: number | null }>
}

export interface Measured {
  readonly meetings: ReadonlyArray<MeetingResult>
  /** Null without an invitation. */
  readonly isAnybodyThere: boolean | null
  readonly credentialsUrl: string | null
  /** The entries of the settings that are invalid as written. */
  readonly problems?: ReadonlyArray<{ readonly url: string; readonly detail: string }>
  /** A string says why WebRTC is not available. */
  readonly network: NetworkResult | string
}

export interface Check {
  readonly step: "settings" | "meeting" | "limits" | "frames" | "room" | "credentials" | "stun" | "udp" | "nat" | "turn"
  readonly outcome: "ok" | "warning" | "failed" | "skipped"
  readonly code: Cause | null
  readonly url: string | null
  readonly rttMs: number | null
  readonly detail: string
}

export interface Checkup {
  readonly canPlay: boolean
  readonly summary: string
  readonly nat: ReturnType<typeof natOf>
  readonly checks: ReadonlyArray<Check>
}

const check = (step: Check["step"], outcome: Check["outcome"], detail: string, more: Partial<Check> = {}): Check => ({
  step,
  outcome,
  code: null,
  url: null,
  detail,
  ...more,
  rttMs: typeof more.rttMs === "number" ? Math.round(more.rttMs * 10) / 10 : null
})

const megabytes = (bytes: number): string => `${Math.round(bytes / 1e6)} MB`

const ofFrames = ({ frameMs, quota, url }: MeetingResult): Check => {
  if (quota === null) return check("frames", "skipped", "Only \"hostless meet\" carries game traffic.", { url })
  if (quota.state === "off") return check("frames", "skipped", "It is set to carry no game traffic.", { url })
  if (quota.state === "used-up") {
    const detail = `The traffic quota is used up, and is renewed in ${Math.ceil(quota.renewsInMs / 60_000)} min.`
    return check("frames", "failed", detail, { url, code: "quota-used-up" })
  }
  const left = `${megabytes(quota.limitBytes - quota.usedBytes)} of ${megabytes(quota.limitBytes)}`
  return frameMs === null
    ? check("frames", "failed", "It offers to carry game traffic, but a frame did not come back.", { url })
    : check("frames", "ok", `It carries game traffic, with ${left} left.`, { url, rttMs: frameMs })
}

const meetingAdvice: Partial<Record<Cause, string>> = {
  "meeting-unreachable": "Check the URL, and that any proxy passes WebSockets.",
  "meeting-rate-limited": "Try again later, or use another server.",
  "meeting-full": "Try again later, or raise the server's limits.",
  "wrong-clock": "Correct this machine's date and time."
}

const ofMeeting = (result: MeetingResult): ReadonlyArray<Check> => {
  const { certificate, detail, exceeded = [], notice, outcome, refusal, rttMs, url } = result
  const limits = exceeded.length === 0
    ? []
    : [check("limits", "warning", `A room may exceed its limits: ${exceeded.join("; ")}.`, { url })]
  const noticed = notice === undefined || notice === detail ? "" : ` Its notice: "${notice}".`
  if (outcome === "delivered") {
    return [check("meeting", "ok", `It delivers messages.${noticed}`, { url, rttMs }), ...limits, ofFrames(result)]
  }
  if (certificate) return [check("meeting", "failed", certificate, { url, code: "meeting-unreachable" })]
  const code = meetingCause([{
    state: outcome === "refused" ? "connected" : "failed",
    detail,
    ...refusal && { refusal }
  }])
  const what = code === "meeting-unreachable" ? "It cannot be reached" : "It does not deliver messages"
  const text = `${what}${detail === null ? "" : ` (${detail})`}.${noticed} ${
    meetingAdvice[code] ?? "Use another server."
  }`
  return [check("meeting", "failed", text, { url, code }), ...limits]
}

const ofRoom = (isAnybodyThere: boolean | null, hasMeeting: boolean): Check =>
  isAnybodyThere === null
    ? check("room", "skipped", "Give a game's whole link to look into its room.")
    : isAnybodyThere
    ? check("room", "ok", "Somebody is in the room.")
    : hasMeeting
    ? check("room", "failed", "Nobody is in the room. Ask for the link of a game that is open.", { code: "nobody" })
    : check("room", "skipped", "It takes a meeting server to look into the room.")

const ofNat = (network: NetworkResult): Check => {
  switch (natOf(network)) {
    case "none":
      return check("nat", "ok", "There is no NAT: the servers see this machine's own address.")
    case "cone":
      return check("nat", "ok", "The NAT keeps one public port for all destinations, which allows direct connections.")
    case "strict":
      return check("nat", "warning", "The NAT is strict (symmetric), so most connections need a relay.", {
        code: "strict-nat-here"
      })
    case "unknown":
      return check("nat", "skipped", "It takes answers from two STUN servers at different IPv4 addresses to tell.")
  }
}

const ofUdp = (network: NetworkResult): ReadonlyArray<Check> => {
  const { stun, turn } = network
  if (stun.length === 0) {
    const detail = "No STUN server is named, so players on different networks cannot connect directly."
    return [check("udp", network.isRelayOnly ? "skipped" : "warning", detail, { code: "no-stun" })]
  }
  const servers = stun.map(({ rttMs, url }) =>
    rttMs === null
      ? check("stun", "failed", "It does not answer over UDP.", { url })
      : check("stun", "ok", "It answers.", { url, rttMs })
  )
  if (stun.some(({ rttMs }) => rttMs !== null)) return [...servers, check("udp", "ok", "UDP is open."), ofNat(network)]
  const isUp = turn.some(({ outcome }) => outcome !== "unreachable")
  const [code, detail]: [Cause, string] = isUp
    ? ["udp-blocked-here", "TURN answers over TCP only, so a firewall here or at the server blocks UDP."]
    : ["stun-unreachable", "Either this network blocks UDP, or the STUN servers are down."]
  return [...servers, check("udp", "failed", detail, { code })]
}

const ofTurn = ({ outcome, rttMs, url }: NetworkResult["turn"][number]): Check => {
  if (outcome === "allocated" && rttMs !== null) return check("turn", "ok", "It relays traffic.", { url, rttMs })
  const [code, detail]: [Cause, string] = outcome === "allocated"
    ? ["turn-no-traffic", "It accepts the credentials, but relays nothing. Check its public address and relay ports."]
    : outcome === "refused"
    ? ["turn-refused", "It refuses the credentials, or has no capacity left. Check its secret, clock and quotas."]
    : ["turn-unreachable", "It does not answer."]
  return check("turn", "failed", detail, { url, code })
}

const ofNetwork = ({ credentialsUrl: url, network }: Measured): ReadonlyArray<Check> => {
  if (typeof network === "string") return [check("udp", "skipped", network)]
  const credentials = network.credentialsFailure === null
    ? check("credentials", "ok", "It hands out credentials.", { url })
    : check(
      "credentials",
      "failed",
      network.credentialsCertificate ?? `It does not work: ${network.credentialsFailure}.`,
      {
        url,
        code: "credentials-failed"
      }
    )
  return [
    ...url === null ? [] : [credentials],
    ...ofUdp(network),
    ...network.turn.length === 0 ? [check("turn", "skipped", "No TURN server is named.")] : network.turn.map(ofTurn)
  ]
}

const verdictOf = (checks: ReadonlyArray<Check>, { meetings, network }: Measured): readonly [boolean, string] => {
  const has = (step: Check["step"], outcome: Check["outcome"] = "ok"): boolean =>
    checks.some((one) => one.step === step && one.outcome === outcome)
  if (!checks.some(({ step }) => step === "meeting")) return [false, "You cannot play: no meeting server is named."]
  if (!has("meeting")) return [false, "You cannot play: no meeting server works."]
  if (has("room", "failed")) return [false, "You cannot join: nobody is in the room."]
  const hasRelay = has("turn") || has("frames")
  if (typeof network === "string") {
    return hasRelay ? [true, "You can play in a browser."] : [false, "Without WebRTC, no route could be checked."]
  }
  const isDirect = !network.isRelayOnly && has("udp") && !has("nat", "warning")
  if (hasRelay) return [true, isDirect ? "You can play." : "You can play, through a relay."]
  if (network.isRelayOnly) return [false, "You cannot play: the game is relay-only, and no relay works."]
  const lacksQuota = meetings.some(({ quota }) => quota !== null && quota.state !== "available")
  const advice = `The game needs a working TURN server or ${lacksQuota ? "a traffic quota at " : ""}"hostless meet"`
  return isDirect
    ? [true, `You can play, but perhaps not with everybody. ${advice} for players behind strict NATs.`]
    : [false, `You cannot play with most people outside your own network. ${advice}.`]
}

export const judge = (measured: Measured): Checkup => {
  const { isAnybodyThere, meetings, network, problems = [] } = measured
  const checks = [
    ...problems.map(({ detail, url }) => check("settings", "warning", `It is ${detail}.`, { url })),
    ...meetings.flatMap(ofMeeting),
    ofRoom(isAnybodyThere, meetings.some(({ outcome }) => outcome === "delivered")),
    ...ofNetwork(measured)
  ]
  const [canPlay, summary] = verdictOf(checks, measured)
  return { canPlay, summary, nat: typeof network === "string" ? "unknown" : natOf(network), checks }
}
