/**
 * The two platform interfaces below the WebRTC transport: peer connections and meeting servers. Both exchange plain
 * data only, so a driver can run on a page's main thread while its node runs in a Worker.
 */

/** A STUN or TURN server, as in `RTCConfiguration`. */
export interface IceServer {
  readonly urls: string | ReadonlyArray<string>
  readonly username?: string | undefined
  readonly credential?: string | undefined
}

/** The servers through which peers find each other. None is contacted unless it is named here. */
export interface Servers {
  /** The URLs of Nostr relays, which are all used at once. */
  readonly relays: ReadonlyArray<string>
  readonly iceServers?: ReadonlyArray<IceServer> | undefined
  /** A URL that answers with TURN servers and short-lived credentials for them. It is asked again before they expire. */
  readonly turnCredentials?: string | undefined
  /**
   * Hides this node's IP addresses from its peers, by using only TURN and `hostless meet`.
   * @default false
   */
  readonly relayOnly?: boolean | undefined
}

/** Travels in both directions: a command carries it to the peer, and an event brings it from there. */
type Traffic =
  /** A message on the reliable, ordered channel. */
  | { readonly _tag: "message"; readonly bytes: Uint8Array }
  /** A message on the unordered channel, which never retransmits. */
  | { readonly _tag: "hint"; readonly bytes: Uint8Array }

/** As an event it is the local side's, and as a command the remote side's. Candidates follow their description. */
type Negotiation =
  | { readonly _tag: "description"; readonly sdp: string }
  | { readonly _tag: "candidate"; readonly candidate: string }

/** Leaves a message with the driver, which sends it if the page closes. Null bytes withdraw the one of that name. */
export interface Will {
  readonly _tag: "will"
  readonly name: string
  readonly bytes: Uint8Array | null
}

export type RtcCommand = Traffic | Negotiation | Will | { readonly _tag: "close" }
export type RtcEvent =
  | Traffic
  | Negotiation
  | { readonly _tag: "open" }
  /** Whether the connection passes through a TURN server. It may change. */
  | { readonly _tag: "route"; readonly isRelayed: boolean }
  /** A STUN or TURN server has failed. */
  | { readonly _tag: "error"; readonly url: string; readonly code: number; readonly detail: string }
  | { readonly _tag: "closed"; readonly detail: string }

/** The `detail` of a connection that the peer has closed. */
export const channelClosed = "the data channel closed"

export type RtcRole = "offer" | "answer"

/**
 * Creates a peer connection with both data channels, and returns the function that controls it. It never throws: a
 * failure is a `closed` event. Events are asynchronous.
 */
export type RtcDriver = (role: RtcRole, emit: (event: RtcEvent) => void) => (command: RtcCommand) => void

/** A driver that is not ready yet. It keeps its commands until then. */
export const deferred = (ready: Promise<RtcDriver>): RtcDriver => (role, emit) => {
  const early: Array<RtcCommand> = []
  let control: ((command: RtcCommand) => void) | null = null
  ready.then(
    (driver) => {
      if (early.some(({ _tag }) => _tag === "close")) return
      const commands = early.splice(0)
      control = driver(role, emit)
      commands.forEach(control)
    },
    (error: Error) => emit({ _tag: "closed", detail: error.message })
  )
  return (command) => control === null ? void early.push(command) : control(command)
}

/** The first byte of a stream's message. The numbers from 6 to 15 are for the packets of a session, which carry those. */
export const Kind = {
  /** The next piece of the byte stream. */
  piece: 0,
  /** The number of stream bytes read since the last credit. */
  credit: 1,
  /** The stream is complete. */
  end: 2,
  /** The stream was cut short. */
  reset: 3,
  /** The sender's tab is closing. */
  goodbye: 4,
  /** A meeting message, sent through the mesh. */
  meeting: 5,
  /** Asks for a `report` with the same number. */
  ask: 16,
  /** The stream has been read up to the `ask` with this number. */
  report: 17
} as const

/** A hint is dropped if its channel has this many bytes waiting, since it would arrive stale. */
export const hintBacklogBytesMax = 16 * 1024

/** Why a relay refuses this client. `clock` means that the device's date is wrong. */
export type RefusalKind = "rate-limited" | "full" | "blocked" | "clock" | "other"

export interface RelayStatus {
  readonly url: string
  /** A relay that has `failed` is retried. */
  readonly state: "connecting" | "connected" | "failed"
  /** Why the relay failed, or why it refused the last message. */
  readonly detail: string | null
  /** Set if `detail` is a refusal, or `invalid` if the relay's URL is. */
  readonly refusal?: RefusalKind | "invalid"
  /** Set from a few seconds after an unanswered ping until the relay is heard again. */
  readonly isSilent?: true
}

/** An entry of the STUN and TURN servers that was repaired or dropped. `detail` completes "The server is". */
export interface IceProblem {
  readonly url: string
  readonly detail: string
}

/** The STUN and TURN servers in use. */
export interface IceStatus {
  readonly iceUrls: ReadonlyArray<string>
  /** Null unless credentials are fetched from a URL. */
  readonly credentials: { readonly state: "fetching" | "ready" | "failed"; readonly detail: string | null } | null
  readonly isRelayOnly: boolean
  readonly problems?: ReadonlyArray<IceProblem>
}

/** `hostless meet` answers a subscription with this id with its first binary message. Other relays see nothing odd. */
export const framesSubscription = "frames-1"

/** A binary message to or from a relay. None is sent to a relay that has not sent one first. */
interface Frame {
  readonly _tag: "frame"
  readonly url: string
  readonly bytes: Uint8Array
}

/** In the order in which messages are sent to a relay that limits their rate. */
export type Purpose = "signal" | "reply" | "announcement"

export interface Publish {
  readonly _tag: "publish"
  readonly bytes: Uint8Array
  /** @default "signal" */
  readonly purpose?: Purpose
  /** The message replaces an earlier one with this key that is still waiting. */
  readonly key?: string
  /** The one relay that needs the message. By default, all get it. */
  readonly url?: string | undefined
}

export type MeetingCommand =
  | Publish
  | Frame
  | Will & { readonly url: string }
  /** The network may have changed: replace the connections to relays that no longer answer. */
  | { readonly _tag: "check" }
  | { readonly _tag: "close" }
export type MeetingEvent =
  | Frame
  | { readonly _tag: "ice"; readonly status: IceStatus }
  | { readonly _tag: "message"; readonly bytes: Uint8Array }
  | { readonly _tag: "relay"; readonly status: RelayStatus }
  /** A relay's message for people. It is short and printable. */
  | { readonly _tag: "notice"; readonly url: string; readonly text: string }

/**
 * Joins a topic, and returns the function that publishes to its other members. Messages are already encrypted, and may
 * be lost, repeated or reordered. Events are asynchronous.
 */
export type MeetingDriver = (topic: string, emit: (event: MeetingEvent) => void) => (command: MeetingCommand) => void

/** Uses several drivers at once, so that any one of them is enough. */
export const allOf = (drivers: ReadonlyArray<MeetingDriver>): MeetingDriver => (topic, emit) => {
  const joined = drivers.map((driver) => driver(topic, emit))
  return (command) => joined.forEach((control) => control(command))
}

/** How far a node has got with finding its peers. */
export interface Progress {
  readonly relays: ReadonlyArray<RelayStatus>
  /** The other nodes that have been heard recently. */
  readonly heard: number
  /** The connections that are being negotiated. */
  readonly connecting: number
  /** The nodes that are heard, but whose last connection attempt failed. */
  readonly failed: number
}
