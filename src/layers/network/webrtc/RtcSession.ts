/**
 * One stream to a peer, which outlives the routes below it. The link above never notices a change of route.
 * Synchronous; owned by `RtcEndpoint`.
 */
import { concatBytes } from "@noble/hashes/utils.js"
import { channelClosed, Kind, type RtcCommand, type RtcRole } from "../../../browser/webrtc/Driver.ts"
import { Carrier, Multipath } from "../../../core/network/routes/Multipath.ts"
import { decode, encode, type Packet, PacketKind } from "../../../core/network/routes/Packets.ts"
import type { Neighbour } from "../../../services/network/Meeting.ts"
import type { Detours } from "./Detours.ts"
import { negotiateMsMax, type RtcConnection } from "./RtcConnection.ts"
import { type Dependencies, type Findings, RtcConnections, type Session } from "./RtcConnections.ts"
import { RtcStream, windowBytes } from "./RtcStream.ts"

/** A direct connection has this long to open before detours are tried, so that a LAN never uses them. */
const headStartMs = 300
/** A session ends after this long without any route. The failure detector normally gives up sooner. */
export const cutOffMsMax = 30_000
/** How long a session outlives its stream, since closing it discards the data that is still in flight. */
const lingerMs = 500
/** A peer that grants credit without acknowledging, or is flooded with meeting messages, must not fill the memory. */
const keptBytesMax = 8 * windowBytes
/** For this long after trouble on its route, a session counts as healing. */
const healingMs = 5_000
/** A connection that the peer closes within this time of its last packet was closed on purpose. */
const freshMs = 1_500
/** A link's handshake needs less than half of these, but the round trips of a busy device vary widely. */
const handshakeRoundTrips = 8

const noWords = new Uint8Array(0)

const goodbyeWith = (words: Uint8Array): Uint8Array => concatBytes(Uint8Array.of(Kind.goodbye), words)

export interface SessionOwner extends Dependencies {
  readonly detours: Detours
  /** A session is no longer calm. */
  readonly hurry: () => void
  readonly opened: (session: RtcSession, stream: RtcStream) => void
  readonly failed: (session: RtcSession, detail: string) => void
  /** The peer's tab is closing. */
  readonly leaving: (session: RtcSession) => void
  /** Nothing more needs to be sent. Called at least once. */
  readonly finished: (session: RtcSession) => void
  readonly closed: (session: RtcSession) => void
}

export class RtcSession implements Session {
  readonly connections: RtcConnections
  private readonly channel: Multipath
  private readonly detours = new Map<string, Carrier>()
  /** The detour on which a goodbye waits for the page to close. */
  private willOn: Carrier | null = null
  /** The last words in that goodbye, and in those on the open connections. */
  private readonly words = { ofDetour: noWords as Uint8Array, ofConnections: new WeakMap<RtcConnection, Uint8Array>() }
  private open: { readonly stream: RtcStream; readonly neighbour: Neighbour } | null = null
  private phase: "running" | "lingering" | "closed" = "running"
  private detoursFrom = Infinity
  private cancelDeadline: () => void

  constructor(
    private readonly owner: SessionOwner,
    readonly role: RtcRole,
    readonly remote: string,
    readonly number: number,
    readonly findings: Findings
  ) {
    this.channel = new Multipath(
      { message: (bytes) => this.onMessage(bytes), hint: (bytes) => this.open?.stream.onHint(bytes) },
      role === "answer",
      owner.nowMs(),
      owner.slackMs
    )
    this.connections = new RtcConnections(owner, this)
    // The first connection normally times out before this, and ends the session.
    this.cancelDeadline = owner.after(negotiateMsMax, () => this.close(findings.failure ?? "no route to the peer"))
  }

  /** The path in use, or null. */
  get path(): Carrier | null {
    return this.phase === "running" ? this.channel.ladder.chosen : null
  }

  /** The connection in use if it is direct, and so can carry packets for others. */
  get direct(): RtcConnection | undefined {
    const { chosen } = this.channel.ladder
    if (this.phase !== "running" || chosen?.route !== "direct") return undefined
    for (const connection of this.connections.open.keys()) if (connection.path === chosen) return connection
  }

  /** Whether the session is open and has lost every route. */
  get isCutOff(): boolean {
    return this.open !== null && this.phase === "running" && this.path === null
  }

  /** Whether the route has faltered recently. The session resends what was lost, so a new link would gain nothing. */
  get isHealing(): boolean {
    const { quietAt, troubledAt } = this.channel.ladder
    return this.owner.nowMs() - Math.max(quietAt, troubledAt) < healingMs
  }

  /** The time for a link's handshake. A peer that has not answered a ping yet counts as being that slow. */
  get handshakeMs(): number {
    const { beganAt, latestMs } = this.channel.ladder
    return Math.min(handshakeRoundTrips * (latestMs ?? this.owner.nowMs() - beganAt), negotiateMsMax)
  }

  readonly isLive = (): boolean => this.open !== null && this.path !== null && !this.isHealing

  get isCalm(): boolean {
    return this.channel.ladder.isCalm(this.owner.nowMs()) && !this.isHealing
  }

  /** Call about ten times a second unless it is calm, and whenever a detour has appeared or gone. */
  review(): void {
    if (this.phase === "closed" || this.connections.keys === null) return
    this.leaveWords()
    const now = this.owner.nowMs()
    const { ladder } = this.channel
    this.detoursFrom = Math.min(this.detoursFrom, now + headStartMs + this.owner.slackMs)
    this.updateDetours(now)
    this.channel.review(now)
    if (ladder.chosen !== null) this.stream()
    if (this.phase !== "running" || this.open === null) return
    if (now - ladder.connectedAt > cutOffMsMax) return this.close("no route to the peer")
    this.leaveWill(ladder.chosen?.through === null ? null : ladder.chosen ?? this.willOn)
    // A crowd must not all negotiate with a replica that has died.
    if (ladder.chosen === null && now - ladder.connectedAt < 2 * this.owner.meeting.presence.crowd.spreadMs) return
    this.connections.review(ladder.chosen === null, now)
  }

  /** Returns whether a packet from a detour belongs to this session. */
  receiveSealed(through: string, sealed: Uint8Array): boolean {
    const bytes = this.connections.keys?.open(sealed) ?? null
    const packet = bytes && decode(bytes)
    if (packet === null) return false
    const route = this.detours.get(through)?.route ?? this.owner.detours.to(this.remote).get(through)
    // The goodbye of a closing tab counts even if its player has just lost the connection to this node.
    if (route !== undefined) this.onPacket(this.detours.get(through) ?? this.addDetour(through, route), packet)
    else if (packet.kind === PacketKind.goodbye) this.onMessage(goodbyeWith(packet.payload))
    return true
  }

  /** Closes immediately. */
  close(detail: string): void {
    if (this.phase === "closed") return
    this.leaveWill(null)
    this.phase = "closed"
    this.cancelDeadline()
    this.connections.close()
    this.owner.finished(this)
    this.owner.closed(this)
    if (this.open === null) this.owner.failed(this, detail)
    else this.open.stream.onEnded("reset", detail)
  }

  // -------------------------------------------------------------------------------------------- for its connections

  opened({ path }: RtcConnection): void {
    if (this.open === null) path.expect(this.owner.nowMs() - this.channel.ladder.beganAt)
    path.isUp = true
    this.channel.ladder.paths.add(path)
    this.review()
  }

  received({ path }: RtcConnection, bytes: Uint8Array, isReliable: boolean): void {
    // The page's main thread, which says goodbye, knows nothing of sessions.
    if (isReliable && bytes[0] === Kind.goodbye) return this.onMessage(bytes)
    const packet = decode(bytes)
    if (packet?.kind === PacketKind.forward || packet?.kind === PacketKind.forwarded) {
      this.owner.detours.receive(this.remote, packet, isReliable)
    } else if (packet !== null) this.onPacket(path, packet)
  }

  removed({ path }: RtcConnection): void {
    this.channel.ladder.paths.delete(path)
    this.channel.ladder.choose(this.owner.nowMs())
    this.owner.hurry()
  }

  ended({ isOpen, path }: RtcConnection, detail: string): void {
    const { open } = this.connections
    const isOnPurpose = detail === channelClosed && open.size === 0 && this.owner.nowMs() - path.heardAt < freshMs
    if (this.open === null || (isOpen && isOnPurpose)) this.close(detail)
  }

  // ------------------------------------------------------------------------------------------------------ the stream

  private onPacket(path: Carrier, packet: Packet): void {
    if (this.phase === "closed") return
    if (packet.kind === PacketKind.goodbye) return this.onMessage(goodbyeWith(packet.payload))
    this.channel.receive(path, packet, this.owner.nowMs())
    if (path !== this.channel.ladder.chosen) this.owner.hurry()
    if (this.open === null && this.path !== null) this.stream()
  }

  private onMessage(bytes: Uint8Array): void {
    const { neighbour, stream } = this.stream()
    const [kind] = bytes
    if (kind === Kind.meeting) return neighbour.receive(bytes.subarray(1))
    if (kind === Kind.goodbye) {
      this.owner.meeting.lastWords?.heard(bytes.subarray(1))
      this.owner.leaving(this)
    }
    stream.onMessage(bytes)
    if (kind === Kind.end || kind === Kind.reset || kind === Kind.goodbye) this.owner.finished(this)
  }

  private readonly control = (command: RtcCommand): void => {
    if (this.phase === "closed") return
    const now = this.owner.nowMs()
    if (command._tag === "hint") {
      this.channel.ladder.heartbeat(now)
      this.updateDetours(now)
      this.channel.post(command.bytes, now)
    } else if (command._tag === "message") {
      this.channel.send(command.bytes, now)
      if (this.channel.keptBytes > keptBytesMax) this.close("the peer does not acknowledge its messages")
    }
    if (!this.channel.ladder.isCalm(now)) this.owner.hurry()
  }

  /** Opens the stream, unless it is open already. */
  private stream(): NonNullable<RtcSession["open"]> {
    if (this.open !== null) return this.open
    const { control, owner } = this
    this.cancelDeadline()
    const neighbour = owner.meeting.addNeighbour(
      this.remote,
      (bytes) => control({ _tag: "message", bytes: concatBytes(Uint8Array.of(Kind.meeting), bytes) })
    )
    const closing = (): void => {
      neighbour.remove()
      if (this.phase !== "running") return
      this.phase = "lingering"
      this.cancelDeadline = owner.after(lingerMs, () => this.close("closed"))
    }
    const stream = new RtcStream({ control, closing, nowMs: () => owner.nowMs() })
    this.open = { stream, neighbour }
    owner.opened(this, stream)
    return this.open
  }

  // --------------------------------------------------------------------------------------------------------- detours

  private updateDetours(now: number): void {
    const { ladder } = this.channel
    if (now < this.detoursFrom || ladder.isSettled(now)) return
    const possible = this.owner.detours.to(this.remote)
    for (const [through, route] of possible) if (!this.detours.has(through)) this.addDetour(through, route)
    for (const [through, path] of this.detours) {
      if (possible.has(through)) continue
      this.detours.delete(through)
      ladder.paths.delete(path)
      if (path === ladder.chosen) ladder.choose(now)
    }
  }

  private addDetour(through: string, route: Carrier["route"]): Carrier {
    const path = new Carrier(
      route,
      through,
      (bytes, isReliable) =>
        this.owner.detours.send(through, this.remote, this.connections.keys!.seal(bytes), isReliable)
    )
    this.detours.set(through, path)
    this.channel.ladder.paths.add(path)
    return path
  }

  private get ownWords(): Uint8Array {
    return this.owner.meeting.lastWords?.own() ?? noWords
  }

  /** Keeps every goodbye that waits in the page up to date, even while the session is closing. */
  private leaveWords(): void {
    const { number, ownWords, remote, role, words: { ofConnections } } = this
    this.leaveWill(this.willOn)
    for (const connection of this.connections.open.keys()) {
      if ((ofConnections.get(connection) ?? noWords) === ownWords) continue
      ofConnections.set(connection, ownWords)
      const name = `words ${role} ${remote} ${number} ${connection.number}`
      connection.control({ _tag: "will", name, bytes: ownWords.length === 0 ? null : goodbyeWith(ownWords) })
    }
  }

  private leaveWill(path: Carrier | null): void {
    const { connections, number, owner: { detours }, remote, role, willOn } = this
    const payload = this.ownWords
    if (path === willOn && payload === this.words.ofDetour) return
    this.words.ofDetour = payload
    const goodbye = encode({ kind: PacketKind.goodbye, number: 0, received: 0, payload })
    const name = `${role} ${remote} ${number}`
    if (willOn !== null) detours.will(willOn.through!, remote, name, null)
    if (path !== null) detours.will(path.through!, remote, name, connections.keys!.seal(goodbye))
    this.willOn = path
  }
}
