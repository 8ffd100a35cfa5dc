/** Names the step that failed when nodes cannot connect. It claims only what the evidence shows. */
import type { Diagnosis } from "../../protocol/Diagnosis.ts"
import type { NetworkReport } from "../../protocol/NetworkReport.ts"

/** The nodes reach each other, but one refuses the link. */
export type RefusalCause =
  | "other-version"
  | "other-game"
  | "other-settings"
  | "game-full"
  | "same-node"
  | "not-admitted"
  | "handshake-failed"

/** `here` is the network of the node that reports the cause, and `there` is its peer's. */
export type Cause =
  | RefusalCause
  | "no-webrtc-here"
  | "no-webrtc-there"
  | "meeting-unreachable"
  | "meeting-refused"
  | "meeting-rate-limited"
  | "meeting-full"
  | "meeting-misnamed"
  | "wrong-clock"
  | "nobody"
  | "no-answer"
  | "too-slow"
  | "overloaded-here"
  | "overloaded-there"
  | "no-stun"
  | "stun-unreachable"
  | "udp-blocked-here"
  | "udp-blocked-there"
  | "strict-nat-both"
  | "strict-nat-here"
  | "strict-nat-there"
  | "no-route"
  | "relay-only-here"
  | "relay-only-there"
  | "credentials-failed"
  | "turn-refused"
  | "turn-unreachable"
  | "turn-no-traffic"
  | "quota-used-up"

export interface Finding {
  /** The cause to fix first. */
  readonly code: Cause
  /** Every step that failed, in the order in which routes are tried. */
  readonly causes: ReadonlyArray<Cause>
  readonly peer: string | null
}

/** A node that announces itself at the meeting, but to which there is no route. */
export interface Stranded {
  readonly name: string
  readonly refusal?: RefusalCause | undefined
  /** How long that has been so. */
  readonly waitedMs: number
  /** The time since its last message. */
  readonly silentMs: number
  /** How much longer than usual it may be silent, since stranded nodes announce themselves ever more rarely. */
  readonly slackMs?: number
  /** How long it has taken part in negotiating a connection; null until its first signal arrives. */
  readonly negotiatedMs: number | null
  /** Whether either side has offered an address on a TURN server. */
  readonly isTurnTried: boolean
  readonly network: NetworkReport | null
}

export interface Evidence {
  /** `detail` on a connected server is its reason for refusing the last message. */
  readonly meetingServers: ReadonlyArray<{
    readonly state: "connecting" | "connected" | "failed"
    readonly detail: string | null
    readonly refusal?: string
    readonly frames?: { readonly state: string } | null
  }>
  /** Set while a node is heard that differs so much that it is never dialled. */
  readonly foreign?: RefusalCause | undefined
  /** How long no meeting server has accepted messages; 0 while one does. */
  readonly cutOffMs: number
  /** How long this node has been a guest that has not found anybody; otherwise 0. */
  readonly aloneMs: number
  readonly isQuotaUsedUp: boolean
  /** This node's own network, once it has been probed. */
  readonly network: NetworkReport | null
  readonly stranded: ReadonlyArray<Stranded>
}

/** How long a step may take before it counts as failed. Starting the node comes on top, and 10 s is the promise. */
export const patienceMs = 5_000
/** The same for a peer whose report has not arrived, since a diagnosis without it says less. */
export const unreportedMs = 7_000
/** The search for a route gets at least this long. It cannot begin until signals arrive, and those may be late. */
const searchMs = 4_000
/** A peer that has been silent for this long has left. */
const goneMs = 10_000

/** A peer that was not heard after its route failed has probably crashed, which is no fault of the network. */
const isDue = ({ negotiatedMs, network, silentMs, slackMs = 0, waitedMs }: Stranded): boolean =>
  waitedMs >= (network === null ? unreportedMs : patienceMs)
  && (negotiatedMs === null || negotiatedMs >= searchMs)
  && silentMs < Math.min(waitedMs - 1_000, goneMs + slackMs)

const withoutStun = (here: NetworkReport, there: NetworkReport | null): Cause | null => {
  if (here.stun === "silent") return there?.stun === "answered" ? "udp-blocked-here" : "stun-unreachable"
  if (there?.stun === "silent") return here.stun === "answered" ? "udp-blocked-there" : "stun-unreachable"
  const unnamed = [here, there].filter((side) => side?.stun === "unnamed")
  // Servers that the credentials URL would have named are missing for another reason.
  return unnamed.some((side) => !side?.hasCredentialsFailed) ? "no-stun" : null
}

const direct = (here: NetworkReport, there: NetworkReport | null): Cause => {
  if (here.lacksWebRtc) return "no-webrtc-here"
  if (there?.lacksWebRtc) return "no-webrtc-there"
  if (here.isRelayOnly) return "relay-only-here"
  if (there?.isRelayOnly) return "relay-only-there"
  const isStrictHere = here.nat === "strict"
  const isStrictThere = there?.nat === "strict"
  return withoutStun(here, there)
    ?? (isStrictHere
      ? isStrictThere ? "strict-nat-both" : "strict-nat-here"
      : isStrictThere
      ? "strict-nat-there"
      : "no-route")
}

/** One allocation is enough for a pair, unless the other side cannot send to it without one of its own. */
const throughTurn = (sides: ReadonlyArray<NetworkReport>): ReadonlyArray<Cause> => {
  const needy = sides.filter(({ isRelayOnly, stun, turn }) =>
    turn !== "allocated" && (isRelayOnly || stun === "silent")
  )
  const isAllocated = sides.some(({ turn }) => turn === "allocated")
  if (isAllocated && needy.length === 0) return ["turn-no-traffic"]
  const failed = isAllocated ? needy : sides
  const causes: ReadonlyArray<Cause | false> = [
    failed.some(({ hasCredentialsFailed }) => hasCredentialsFailed) && "credentials-failed",
    failed.some(({ turn }) => turn === "refused") && "turn-refused",
    failed.some(({ turn }) => turn === "unreachable") && "turn-unreachable"
  ]
  return causes.filter((cause) => cause !== false)
}

const only = (code: Cause, peer: string | null = null): Finding => ({ code, causes: [code], peer })

const ofNetworks = (
  here: NetworkReport,
  { isTurnTried, name, negotiatedMs, network: there }: Stranded,
  { isQuotaUsedUp, meetingServers }: Evidence
): Finding => {
  // Wherever the two have met, the server would carry their traffic, so they need no other route.
  if (meetingServers.length > 0 && meetingServers.every(({ frames }) => frames?.state === "available")) {
    return only(negotiatedMs === null ? "no-answer" : "too-slow", name)
  }
  const first = direct(here, there)
  if (first.startsWith("no-webrtc")) return only(isQuotaUsedUp ? "quota-used-up" : first, name)
  if (negotiatedMs === null && !first.startsWith("relay-only")) return only("no-answer", name)
  // Without a server to ask, a probe takes no time. A peer whose report is still missing is not keeping up.
  if (first === "no-stun" && there === null && !isQuotaUsedUp) return only("no-answer", name)
  const turn = throughTurn(there === null ? [here] : [here, there])
    // Without the peer's report, the fault may be that it has no allocation.
    .filter((cause) => (there !== null && isTurnTried) || cause !== "turn-no-traffic")
  const fallbacks: ReadonlyArray<Cause> = isQuotaUsedUp ? [...turn, "quota-used-up"] : turn
  // A network that drops UDP also hides a TURN server that is only named for UDP, so the server is not to blame.
  const isBlocked = first.startsWith("udp-blocked")
  const code = fallbacks.find((cause) => !isBlocked || cause !== "turn-unreachable") ?? first
  return { code, causes: [first, ...fallbacks], peer: name }
}

/** The causes that are inferred only from something not happening in time. */
const timeouts: ReadonlySet<Cause> = new Set([
  "no-answer",
  "too-slow",
  "no-stun",
  "no-route",
  "stun-unreachable",
  "udp-blocked-here",
  "udp-blocked-there",
  "turn-unreachable",
  "turn-no-traffic"
])

const ofPair = (here: NetworkReport, peer: Stranded, evidence: Evidence): Finding => {
  const finding = ofNetworks(here, peer, evidence)
  const overload = here.isOverloaded ? "overloaded-here" : peer.network?.isOverloaded ? "overloaded-there" : null
  return overload !== null && timeouts.has(finding.code) ? only(overload, peer.name) : finding
}

/** The cause for each kind of refusal, with the one that is easiest to fix first. */
const refusals: ReadonlyArray<readonly [refusal: string, cause: Cause]> = [
  ["clock", "wrong-clock"],
  ["full", "meeting-full"],
  ["rate-limited", "meeting-rate-limited"],
  ["blocked", "meeting-refused"],
  ["other", "meeting-refused"],
  ["invalid", "meeting-misnamed"]
]

/** Why none of these meeting servers works. */
export const meetingCause = (servers: Evidence["meetingServers"]): Cause =>
  refusals.find(([kind]) => servers.some(({ refusal }) => refusal === kind))?.[1]
    ?? (servers.some(({ state }) => state === "connected") ? "meeting-refused" : "meeting-unreachable")

/** The problems that have lasted long enough to report. Empty while all is well, or too early to tell. */
export const diagnose = (evidence: Evidence): ReadonlyArray<Finding> => {
  const { aloneMs, cutOffMs, foreign, meetingServers, network, stranded } = evidence
  const pairs = [
    ...foreign === undefined ? [] : [only(foreign)],
    ...stranded.flatMap(({ name, refusal }) => refusal === undefined ? [] : [only(refusal, name)]),
    ...stranded.flatMap((peer) =>
      network !== null && peer.refusal === undefined && isDue(peer) ? [ofPair(network, peer, evidence)] : []
    )
  ]
  if (meetingServers.length > 0 && cutOffMs >= patienceMs) {
    // Without a meeting server, a peer's silence has a known cause.
    return [
      only(meetingCause(meetingServers)),
      ...pairs.filter(({ code }) => code !== "no-answer")
    ]
  }
  return aloneMs >= patienceMs && cutOffMs === 0 && stranded.length + pairs.length === 0 ? [only("nobody")] : pairs
}

/** An empty room is no problem for a node that has a game to continue. */
export const relevant = (diagnoses: ReadonlyArray<Diagnosis>, hasGame: boolean): ReadonlyArray<Diagnosis> =>
  diagnoses.filter(({ code }) => !hasGame || code !== "nobody")
