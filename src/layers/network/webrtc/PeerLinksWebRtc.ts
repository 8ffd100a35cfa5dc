/** Peer links over WebRTC data channels. */
import { Context, Effect, type Layer, type Scope, Stream } from "effect"
import type { Progress, RtcDriver } from "../../../browser/webrtc/Driver.ts"
import { slackWithin } from "../../../core/network/routes/Patience.ts"
import { lengthBytes } from "../../../protocol/Frame.ts"
import type { NetworkReport } from "../../../protocol/NetworkReport.ts"
import type { RoutesStatus } from "../../../protocol/Routes.ts"
import { Meeting } from "../../../services/network/Meeting.ts"
import type { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { background } from "../../../services/node/Supervisor.ts"
import type { LinkError, PeerLinks } from "../../../services/PeerLinks.ts"
import type { LinkEnd, Wire } from "../links/Link.ts"
import * as PeerLinksOver from "../links/PeerLinksOver.ts"
import * as Diagnosing from "./Diagnosing.ts"
import * as Endpoints from "./Endpoints.ts"
import { RouteTable } from "./RouteTable.ts"
import { negotiateMsMax } from "./RtcConnection.ts"
import * as RtcEndpoint from "./RtcEndpoint.ts"
import type { RtcSession } from "./RtcSession.ts"
import type { RtcStream } from "./RtcStream.ts"

export interface Options extends Pick<PeerLinksOver.Options, "format"> {
  readonly driver: RtcDriver
  /** Called whenever the search for peers advances, and at most once a second for changes of `routes` alone. */
  readonly onProgress?: ((progress: Progress & { readonly routes: RoutesStatus }) => void) | undefined
  /** Finds out what this node's network allows. Without it, failed connections are not diagnosed. */
  readonly probe?: Effect.Effect<NetworkReport> | undefined
}

const reportEveryMs = 1_000

/**
 * Heartbeats use the unordered channel, where a lost packet delays nothing else. While the stream is full, all other
 * frames stay in the outbox, whose limit therefore bounds the memory used per peer.
 */
const wireOf = (stream: RtcStream, session: RtcSession, end: LinkEnd): Wire => {
  const flush = (): void => {
    for (const frame of end.outbox.takeHints()) if (!stream.post(frame.subarray(lengthBytes))) stream.write([frame])
    if (!stream.isFull) stream.write(end.outbox.takeAll())
  }
  stream.handler = {
    receive: (chunk) => end.receive(chunk),
    hint: (body) => end.receiveHint(body),
    drained: flush,
    ended: (reason, detail) => end.ended(reason, detail)
  }
  return {
    remote: "WebRTC",
    ends: null,
    announced: Endpoints.placeOf(session.remote).address,
    handshakeMs: () => session.handshakeMs,
    isHealing: () => session.isHealing,
    refused: (refusal) => void (session.findings.refusal = Diagnosing.causeOf(refusal)),
    wake: flush,
    end: () => {
      flush()
      stream.write(end.outbox.takeAll())
      stream.end()
    },
    destroy: () => stream.destroy()
  }
}

export const transport = Effect.fnUntraced(function*({ driver, onProgress, probe }: Options) {
  const context = yield* Effect.context<Meeting | NodeIdentity | ClusterConfig>()
  const sessions = new WeakMap<Wire, RtcSession>()
  let table: RouteTable | null = null
  const reported = { progress: "", routes: "" }
  const report = (isDue: boolean): void => {
    if (onProgress === undefined || table === null) return
    const progress = { ...endpoint.progress(), ...table.heard() }
    const isNew = JSON.stringify(progress) !== reported.progress
    if (!isNew && !isDue) return
    const routes = table.status()
    if (isNew || JSON.stringify(routes) !== reported.routes) onProgress({ ...progress, routes })
    reported.progress = JSON.stringify(progress)
    reported.routes = JSON.stringify(routes)
  }
  const slackMs = slackWithin((yield* ClusterConfig).suspectAfterMs)
  const { dial, endpoint, listen } = yield* RtcEndpoint.make(driver, () => report(false), slackMs)
  const made: PeerLinksOver.Transport<RtcStream> = {
    place: Endpoints.placeOf((yield* Meeting).endpoint),
    negotiateMs: negotiateMsMax,
    listen,
    connect: (place, connected, failed) => dial(Endpoints.of(place), connected, failed),
    wire: (stream, end) => {
      const session = endpoint.sessionOf.get(stream)!
      const wire = wireOf(stream, session, end)
      sessions.set(wire, session)
      return wire
    },
    routes: Effect.fnUntraced(function*(links, discovery) {
      const { announcements } = discovery
      const routes = new RouteTable(
        endpoint,
        () => links().map(({ peer, wire }) => ({ peer, session: sessions.get(wire) })),
        discovery.dialling?.isWanted
      )
      table = routes
      const presence = endpoint.meeting.presence
      presence.roster = () => routes.roster()
      presence.lightClients = () =>
        links().filter(({ peer }) => presence.isLight(peer.peerId)).flatMap(({ wire }) =>
          sessions.get(wire)?.remote ?? []
        )
      yield* background(
        "route table",
        Stream.runForEach(announcements, (one) =>
          Effect.sync(() => {
            routes.hear(one)
            report(false)
          }))
      )
      const reports = Effect.forever(Effect.zipRight(Effect.sync(() => report(true)), Effect.sleep(reportEveryMs)))
      if (onProgress !== undefined) yield* background("route reports", reports)
      const diagnoses = probe && (yield* Effect.mapInputContext(
        Diagnosing.make(probe, discovery, routes),
        (own: Context.Context<Scope.Scope>) => Context.merge(context, own)
      ))
      return () => ({ ...routes.status(), diagnoses: diagnoses?.() ?? [] })
    })
  }
  return made
})

/** Provides `PeerLinks` over WebRTC. Use it with `DiscoveryMeeting` and `BeatChannelNone`. */
export const layer = (options: Options): Layer.Layer<PeerLinks, LinkError, Meeting | PeerLinksOver.LinkNeeds> =>
  PeerLinksOver.layer(transport(options), options)
