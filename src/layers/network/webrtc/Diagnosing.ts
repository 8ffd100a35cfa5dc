/**
 * Finds out why a node cannot connect, and logs it. Once a peer has had no route for a while, both sides probe their
 * networks and exchange the results at the meeting. A node whose peers all connect sends nothing.
 */
import { Effect, type Fiber, Schedule, Stream } from "effect"
import { diagnose, type Finding, type RefusalCause, type Stranded } from "../../../core/diagnosis/Diagnose.ts"
import { english } from "../../../core/diagnosis/English.ts"
import { paragraphOf } from "../../../core/diagnosis/Explain.ts"
import { Lag } from "../../../core/diagnosis/Lag.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { NetworkReport } from "../../../protocol/NetworkReport.ts"
import type { RoutesStatus } from "../../../protocol/Routes.ts"
import type { DiscoveryService } from "../../../services/Discovery.ts"
import { Meeting } from "../../../services/network/Meeting.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { background, runner, supervised } from "../../../services/node/Supervisor.ts"
import { PageThread } from "../../../services/tab/PageThread.ts"
import type { Refusal } from "../links/LinkProtocol.ts"
import * as Endpoints from "./Endpoints.ts"
import type { RouteTable } from "./RouteTable.ts"

const checkEveryMs = 250
/** While all is well, checks are rarer. */
const restMs = 1_000
/** Most connections open sooner, and need no probe. */
const probeAfterMs = 1_500
/** The network or its servers may have changed since the last probe. */
const probeEveryMs = 20_000
/** A report is repeated, because meeting messages can be lost. Like announcements, it becomes rarer with time. */
const sendEveryMs = 3_500
const reportKeptMs = 3 * sendEveryMs
/** After a pause this long, the node was frozen. The time in which it could not connect does not count. */
const frozenMs = 2_000

interface Heard {
  /** Empty after its goodbye. */
  endpoint: string
  report: { readonly network: NetworkReport; readonly atMs: number } | null
}

const log = (finding: Finding): Effect.Effect<void> =>
  Effect.annotateLogs(Effect.logWarning(paragraphOf(finding, english)), {
    diagnosis: finding.code,
    ...(finding.peer !== null && { peer: finding.peer })
  })

const refusalCauses: Partial<Record<Refusal["reason"], RefusalCause>> = {
  version: "other-version",
  game: "other-version",
  cluster: "other-settings",
  settings: "other-settings",
  key: "other-settings",
  locked: "not-admitted",
  removed: "not-admitted",
  full: "game-full",
  duplicate: "same-node",
  twin: "same-node"
}

export const causeOf = ({ reason }: Refusal): RefusalCause => refusalCauses[reason] ?? "handshake-failed"

/**
 * Returns a function to call regularly. While peers are stranded, it probes this node's network and sends them the
 * report, which it also returns.
 */
const proberOf = Effect.fnUntraced(function*(probe: Effect.Effect<NetworkReport>, nowMs: () => number) {
  const meeting = yield* Meeting
  const { peerId: self } = yield* NodeIdentity
  const run = yield* runner("network probe")
  let probing: Fiber.RuntimeFiber<unknown> | null = null
  let network: NetworkReport | null = null
  let sent = { text: "", atMs: -Infinity }

  const probeRepeatedly = Effect.repeat(Effect.map(probe, (report) => network = report), Schedule.spaced(probeEveryMs))

  return (stranded: ReadonlyArray<Stranded>, isOverloaded: boolean): NetworkReport | null => {
    if (!stranded.some(({ refusal, waitedMs }) => refusal === undefined && waitedMs >= probeAfterMs)) {
      probing?.unsafeInterruptAsFork(probing.id())
      probing = network = null
    } else probing ??= run(probeRepeatedly)
    const pauseMs = sendEveryMs + Math.min(...stranded.map(({ slackMs = 0 }) => slackMs))
    const report: NetworkReport | null = network && { ...network, ...isOverloaded && { isOverloaded } }
    const text = JSON.stringify(report)
    if (text === sent.text && nowMs() - sent.atMs < pauseMs) return report
    sent = { text, atMs: nowMs() }
    if (report !== null) meeting.send(null, { _tag: "network", peerId: self, report })
    return report
  }
})

/** Returns a function that gives the current findings. */
export const make = Effect.fnUntraced(function*(
  probe: Effect.Effect<NetworkReport>,
  { announcements, otherGames, otherProtocols }: DiscoveryService,
  routes: RouteTable
) {
  const meeting = yield* Meeting
  const { cluster, guest } = yield* ClusterConfig
  const nowMs = yield* Monotonic.reader
  const probeIfStranded = yield* proberOf(probe, nowMs)
  const startedAtMs = nowMs()
  const heard = new Endpoints.Table<Heard>(() => ({ endpoint: "", report: null }))
  // A light client replays old announcements to its dialer, so only a message shows that an endpoint is still there.
  const lastMessages = new Endpoints.Table(() => ({ atMs: -Infinity }))
  /** Since when each stranded peer has taken part in negotiating a connection. */
  let negotiating: ReadonlyMap<PeerId, number> = new Map()
  let reachedAtMs = startedAtMs
  let isAlone = guest === true
  let checkedAtMs = startedAtMs
  let awakeSinceMs = startedAtMs
  let findings: ReadonlyArray<Finding> = []

  const lag = new Lag()
  const page = yield* PageThread

  meeting.listen({
    message: (from, body) => {
      lastMessages.get(from).atMs = nowMs()
      if (body._tag === "network") heard.get(body.peerId).report = { network: body.report, atMs: nowMs() }
    }
  })
  yield* background(
    "diagnosis listener",
    Stream.runForEach(
      announcements,
      (one) => Effect.sync(() => heard.get(one.peerId).endpoint = one.kind === "bye" ? "" : Endpoints.of(one))
    )
  )

  const strandedIn = ({ peers }: RoutesStatus): ReadonlyArray<Stranded> => {
    const without = peers.filter(({ route }) => route === null)
    negotiating = new Map(
      without.filter(({ peerId, remote }) => remote !== null || negotiating.has(peerId))
        .map(({ peerId }) => [peerId, negotiating.get(peerId) ?? nowMs()])
    )
    return without.map(({ local, name, peerId, remote, waitedMs }) => {
      const { endpoint, report } = heard.get(peerId)
      const { pauseMs } = meeting.presence.crowd
      const slackMs = meeting.presence.slackMs(endpoint) + pauseMs
      const isFresh = report !== null && nowMs() - report.atMs < reportKeptMs + 3 * slackMs
      const sinceMs = negotiating.get(peerId)
      return {
        name,
        refusal: routes.refusalOf(peerId),
        waitedMs: Math.max(0, Math.min(waitedMs, nowMs() - awakeSinceMs) - pauseMs),
        silentMs: nowMs() - lastMessages.get(endpoint).atMs,
        slackMs,
        negotiatedMs: sinceMs === undefined ? null : Math.max(0, nowMs() - Math.max(sinceMs, awakeSinceMs) - pauseMs),
        isTurnTried: [...local, ...remote ?? []].includes("relay"),
        network: isFresh ? report.network : null
      }
    })
  }

  const check = Effect.gen(function*() {
    if (nowMs() - checkedAtMs >= frozenMs && !lag.isOverloaded) awakeSinceMs = nowMs()
    checkedAtMs = nowMs()
    const status = routes.status()
    const [otherGame] = yield* otherGames
    const foreign = otherGame && (otherGame.cluster === cluster ? "other-game" : "other-settings")
    const { peers, relays } = status
    const stranded = strandedIn(status)
    const network = probeIfStranded(stranded, lag.isOverloaded)
    const atMs = nowMs()
    if (relays.length === 0 || relays.some(({ detail, state }) => state === "connected" && detail === null)) {
      reachedAtMs = atMs
    }
    isAlone &&= peers.every(({ route }) => route === null)
    const before = findings
    findings = diagnose({
      meetingServers: relays,
      foreign: otherProtocols?.list().length ? "other-version" : foreign,
      cutOffMs: atMs - Math.max(reachedAtMs, awakeSinceMs),
      aloneMs: isAlone ? atMs - startedAtMs : 0,
      isQuotaUsedUp: relays.some(({ frames }) => frames?.state === "used-up"),
      network,
      stranded
    })
    const isNew = ({ code, peer }: Finding): boolean => !before.some((one) => one.code === code && one.peer === peer)
    yield* Effect.forEach(findings.filter(isNew), log, { discard: true })
    const isCalm = stranded.length + findings.length === 0 && !isAlone && reachedAtMs === atMs
    const pauseMs = isCalm || meeting.presence.crowd.pauseMs > restMs ? restMs : checkEveryMs
    yield* Effect.sleep(pauseMs)
    if (stranded.length > 0) yield* page.echo
    lag.record(pauseMs, nowMs() - atMs - pauseMs)
  })
  yield* supervised("diagnosis", Effect.forever(check))
  return (): ReadonlyArray<Finding> => findings
})
