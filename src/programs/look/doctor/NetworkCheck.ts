/** Tries the STUN and TURN servers, and the URL that hands out credentials. */
import { Effect, Option } from "effect"
import type { IceServer, RtcCommand, RtcDriver, RtcEvent, Servers } from "../../../browser/webrtc/Driver.ts"
import type { Checked } from "../../../browser/webrtc/IceCheck.ts"
import { answerMs, iceServersOf, probe, turnServersOf } from "../../../browser/webrtc/Probe.ts"
import * as RelayOnly from "../../../browser/webrtc/RelayOnly.ts"
import type { NetworkResult } from "../../../core/diagnosis/Checkup.ts"
import * as NodeProbe from "../../../layers/network/webrtc/NodeProbe.ts"
import * as NodeRtc from "../../../layers/network/webrtc/NodeRtc.ts"
import * as Unreachable from "../../cli/Unreachable.ts"

/** Opening a connection through TURN takes about ten round trips. */
const relayMs = 5_000

/** Connects this machine to itself through a TURN server. Returns the time that a message takes, or null. */
const throughTurn = (unconfined: RtcDriver): Effect.Effect<number | null> =>
  Effect.gen(function*() {
    const driver = RelayOnly.confined(RelayOnly.hiding(unconfined))
    const ends: Array<(command: RtcCommand) => void> = []
    yield* Effect.addFinalizer(() => Effect.sync(() => ends.forEach((end) => end({ _tag: "close" }))))
    const arrival = Effect.async<number | null>((resume) => {
      let opened = 0
      let sentAtMs = 0
      const onEvent = (other: number) => (event: RtcEvent): void => {
        if (event._tag === "description" || event._tag === "candidate") ends[other]!(event)
        else if (event._tag === "message") resume(Effect.succeed(performance.now() - sentAtMs))
        else if (event._tag === "closed") resume(Effect.succeed(null))
        else if (event._tag === "open" && ++opened === 2) {
          sentAtMs = performance.now()
          ends[0]!({ _tag: "message", bytes: Uint8Array.of(0) })
        }
      }
      ends.push(driver("offer", onEvent(1)), driver("answer", onEvent(0)))
    })
    return Option.getOrNull(yield* Effect.timeoutOption(arrival, relayMs))
  }).pipe(Effect.scoped)

/** Browsers need a header that Node does not. Null if it is there, or if the request fails for another reason. */
const corsProblemOf = async (url: string | undefined, origin: string | null): Promise<string | null> => {
  if (url === undefined || origin === null || new URL(url).origin === origin) return null
  const response = await fetch(url, { headers: { origin }, signal: AbortSignal.timeout(answerMs) }).catch(() => null)
  await response?.body?.cancel().catch(() => {})
  return response?.ok !== true || ["*", origin].includes(response.headers.get("access-control-allow-origin") ?? "")
    ? null
    : `browsers block the answer, because its Access-Control-Allow-Origin header does not allow ${origin}`
}

/** `origin` is that of the game's page, if it is known. The result is a string if WebRTC is not available. */
export const run = (
  servers: Servers,
  address: string,
  origin: string | null
): Effect.Effect<NetworkResult & Pick<Checked, "problems"> | string> =>
  Effect.gen(function*() {
    const gatherer = yield* NodeProbe.gatherer(address)
    const driverFor = yield* NodeRtc.drivers(address)
    const [{ credentialsFailure, iceServers, problems }, corsProblem] = yield* Effect.promise(() =>
      Promise.all([iceServersOf(servers), corsProblemOf(servers.turnCredentials, origin)])
    )
    const relay = (server: IceServer): Effect.Effect<number | null> => throughTurn(driverFor([server]))
    const probing = Effect.promise(() => probe(gatherer, iceServers))
    const relaying = Effect.forEach(turnServersOf(iceServers), relay, { concurrency: "unbounded" })
    const explaining = Unreachable.certificateAt(credentialsFailure === null ? undefined : servers.turnCredentials)
    const [probed, rtts, credentialsCertificate] = yield* Effect.all([probing, relaying, explaining], {
      concurrency: 3
    })
    return {
      ...probed,
      problems,
      turn: probed.turn.map((one, at) => ({ ...one, rttMs: rtts[at]! })),
      credentialsFailure: credentialsFailure ?? corsProblem,
      credentialsCertificate,
      isRelayOnly: servers.relayOnly === true
    }
  }).pipe(Effect.scoped, Effect.catchTag("LinkError", ({ detail }) => Effect.succeed(detail)))
