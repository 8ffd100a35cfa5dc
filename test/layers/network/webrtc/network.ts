/** WebRTC and a meeting server in memory, and the wiring that runs the link suite over any drivers. */
import { Effect, Layer, Queue, type Scope } from "effect"
import type { Drivers } from "../../../../src/browser/webrtc/Bridge.ts"
import type {
  MeetingDriver,
  MeetingEvent,
  Progress,
  RtcCommand,
  RtcDriver,
  RtcEvent
} from "../../../../src/browser/webrtc/Driver.ts"
import * as BeatChannelNone from "../../../../src/layers/network/health/BeatChannelNone.ts"
import * as NodeIdentityFixed from "../../../../src/layers/network/identity/NodeIdentityFixed.ts"
import * as MessageQueuesBounded from "../../../../src/layers/network/queues/MessageQueuesBounded.ts"
import * as DiscoveryMeeting from "../../../../src/layers/network/webrtc/DiscoveryMeeting.ts"
import * as Endpoints from "../../../../src/layers/network/webrtc/Endpoints.ts"
import * as MeetingOver from "../../../../src/layers/network/webrtc/MeetingOver.ts"
import * as PeerLinksWebRtc from "../../../../src/layers/network/webrtc/PeerLinksWebRtc.ts"
import * as RtcEndpoint from "../../../../src/layers/network/webrtc/RtcEndpoint.ts"
import type { RtcStream } from "../../../../src/layers/network/webrtc/RtcStream.ts"
import * as Invitation from "../../../../src/protocol/Invitation.ts"
import type { NetworkReport } from "../../../../src/protocol/NetworkReport.ts"
import { MessageQueues } from "../../../../src/services/MessageQueues.ts"
import { Meeting } from "../../../../src/services/network/Meeting.ts"
import { Application } from "../../../../src/services/node/Application.ts"
import { ClusterConfig } from "../../../../src/services/node/ClusterConfig.ts"
import { PeerLinks } from "../../../../src/services/PeerLinks.ts"
import { idOf, RawConnection, type Wiring } from "../../../../src/tools/transportkit/LinkNodes.ts"

export const invitation = Invitation.create((length) => new Uint8Array(length).fill(7))

/** What a probe finds if the game names no servers. */
export const withoutStun: NetworkReport = {
  stun: "unnamed",
  nat: "unknown",
  turn: "unnamed",
  hasCredentialsFailed: false,
  isRelayOnly: false
}

interface End {
  readonly emit: (event: RtcEvent) => void
  peer: End | null
  isClosed: boolean
}

export const inMemory = Effect.gen(function*() {
  const agenda = yield* Queue.unbounded<() => void>()
  yield* Effect.forkScoped(Effect.forever(Effect.map(Queue.takeBetween(agenda, 1, 4_096), (due) => {
    for (const act of due) act()
  })))
  const later = (act: () => void): void => void agenda.unsafeOffer(act)
  const ends: Array<End> = []
  const members = new Set<{ readonly topic: string; readonly emit: (event: MeetingEvent) => void }>()
  const network = {
    /** Everything that the meeting server has been sent. */
    published: [] as Array<Uint8Array>,
    /** Every command for a peer connection. */
    commands: [] as Array<RtcCommand>,
    /** Whether the meeting server forwards a message. */
    forwards: (): boolean => true,
    /** Whether peers can connect. */
    connects: true,
    /** The number of peer connections that have been created, and of those that are still open. */
    created: (): number => ends.length,
    open: (): number => ends.filter(({ isClosed }) => !isClosed).length,
    /** Delivers bytes to every member, as a hostile server could. */
    inject: (bytes: Uint8Array): void => members.forEach(({ emit }) => later(() => emit({ _tag: "message", bytes })))
  }
  const deliver = (end: End | null, event: RtcEvent): void => later(() => end?.isClosed === false && end.emit(event))

  const rtc: RtcDriver = (role, emit) => {
    const end: End = { emit, peer: null, isClosed: false }
    const sdp = String(ends.push(end) - 1)
    const describe = (): void => {
      deliver(end, { _tag: "description", sdp })
      deliver(end, { _tag: "candidate", candidate: `candidate:${sdp}` })
    }
    if (role === "offer") describe()
    return (command) => {
      network.commands.push(command)
      if (command._tag === "description") {
        end.peer = ends[Number(command.sdp)] ?? null
        if (role === "answer") describe()
      } else if (command._tag === "candidate") {
        if (role === "offer" && network.connects) { for (const one of [end, end.peer]) deliver(one, { _tag: "open" }) }
      } else if (command._tag === "close") {
        end.isClosed = true
        deliver(end.peer, { _tag: "closed", detail: "the data channel closed" })
      } else if (command._tag !== "will") deliver(end.peer, command)
    }
  }
  const meeting: MeetingDriver = (topic, emit) => {
    const member = { topic, emit }
    members.add(member)
    later(() => emit({ _tag: "relay", status: { url: "ws://memory", state: "connected", detail: null } }))
    return (command) => {
      if (command._tag === "close") return void members.delete(member)
      if (command._tag !== "publish") return
      network.published.push(command.bytes)
      if (!network.forwards()) return
      for (const other of members) {
        if (other.topic === topic) later(() => other.emit({ _tag: "message", bytes: command.bytes }))
      }
    }
  }
  return Object.assign(network, { rtc, meeting })
})

/** Only the meeting is private, because the suite's raw peers speak in clear. */
export const meetingOf = (driver: MeetingDriver): Layer.Layer<Meeting> =>
  Layer.orDie(Layer.provide(MeetingOver.layer(driver), ClusterConfig.layer({ invitation })))

/** An endpoint without links, which stays until the scope closes. */
export const bare = Effect.fnUntraced(function*({ meeting, rtc }: Drivers) {
  const context = yield* Layer.build(meetingOf(meeting))
  const service = yield* Effect.provide(Meeting, context)
  return { meeting: service, ...yield* Effect.provide(RtcEndpoint.make(rtc), context) }
})

/** A node with links, which stays until the scope closes. With a `probe`, it diagnoses failed connections. */
export const node = Effect.fnUntraced(function*(
  { meeting, probe, rtc }: Drivers & Pick<PeerLinksWebRtc.Options, "probe">,
  n: number,
  version: number = 1
) {
  const progress: Array<Progress> = []
  const context = yield* PeerLinksWebRtc.layer({
    driver: rtc,
    probe,
    onProgress: ({ routes: _, ...next }) => progress.push(next)
  }).pipe(
    Layer.provide(DiscoveryMeeting.layer),
    Layer.provideMerge(Layer.mergeAll(
      meetingOf(meeting),
      BeatChannelNone.layer,
      MessageQueuesBounded.layer,
      NodeIdentityFixed.layer({ peerId: idOf(n), name: `player-${n}` }),
      ClusterConfig.layer({ cluster: "birthday" }),
      Application.layer({ name: "hopscotch", version })
    )),
    Layer.build
  )
  const links = yield* Effect.provide(PeerLinks, context)
  return {
    context,
    links,
    queues: yield* Effect.provide(MessageQueues, context),
    progress,
    linked: Effect.map(links.peers, ({ length }) => length)
  }
})

export const streamTo = (drivers: Drivers, to: string): Effect.Effect<RtcStream, never, Scope.Scope> =>
  Effect.flatMap(bare(drivers), ({ dial }) =>
    Effect.async<RtcStream>((resume) => {
      dial(to, (stream) => resume(Effect.succeed(stream)), (detail) => resume(Effect.dieMessage(detail)))
    }))

const rawOf = (stream: RtcStream): RawConnection => {
  const raw = new RawConnection(
    (bytes) => stream.write([bytes]),
    () => stream.end(),
    () => stream.destroy(),
    // A frozen tab reads nothing, and so grants no credit.
    () => stream.onMessage = () => {}
  )
  stream.handler = {
    receive: (chunk) => raw.receive(chunk),
    hint: () => {},
    drained: () => {},
    ended: (how) => raw.end(how)
  }
  return raw
}

export const wiringOf = (drivers: Drivers): Wiring => ({
  links: ({ format }) =>
    PeerLinksWebRtc.layer({ driver: drivers.rtc, format }).pipe(
      Layer.provide(meetingOf(drivers.meeting)),
      Layer.provideMerge(BeatChannelNone.layer)
    ),
  dial: (place) => Effect.map(streamTo(drivers, Endpoints.of(place)), rawOf),
  listen: (_n, take) =>
    Effect.map(bare(drivers), ({ listen, meeting }) => {
      listen((stream) => take(rawOf(stream)))
      return Endpoints.placeOf(meeting.endpoint)
    }),
  drive: (effect) => effect
})
