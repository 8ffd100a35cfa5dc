/** Implements `Meeting` over a driver and over the node's open connections. */
import { hexToBytes } from "@noble/hashes/utils.js"
import { Effect, Encoding, Layer } from "effect"
import type { IceStatus, MeetingDriver, MeetingEvent, Publish, RelayStatus } from "../../../browser/webrtc/Driver.ts"
import { sentenceOf } from "../../../browser/webrtc/IceCheck.ts"
import { SourceBuckets } from "../../../core/network/admission/SourceBuckets.ts"
import { ReplayWindow } from "../../../core/network/ReplayWindow.ts"
import { Crowd } from "../../../core/tab/Crowd.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import { keysOf } from "../../../protocol/Invitation.ts"
import { type MeetingBody, MeshEnvelope } from "../../../protocol/Meeting.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { membersMax } from "../../../protocol/Reign.ts"
import { InvitationChanges } from "../../../services/network/InvitationChanges.ts"
import { Meeting, type MeetingListener, type MeetingService } from "../../../services/network/Meeting.ts"
import { SecureRandom } from "../../../services/network/SecureRandom.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import { LinkError } from "../../../services/PeerLinks.ts"
import { Pairing } from "../../../services/tab/Pairing.ts"
import * as Endpoints from "./Endpoints.ts"
import * as MeetingCipher from "./MeetingCipher.ts"
import { MeetingTopic } from "./MeetingTopic.ts"

/** The rate limit on the lines about one relay's failures, and separately on its notices. */
const lines = { perSecond: 1 / 600, burst: 5 }

const advice: Readonly<Record<NonNullable<RelayStatus["refusal"]>, string>> = {
  "rate-limited": "Backing off. If this continues, use another relay.",
  full: "Retrying.",
  blocked: "It is left alone for now. Use another relay.",
  clock: "This machine's clock is wrong. Correct its date and time.",
  other: "If nobody can join, use another relay.",
  invalid: "Correct the game's settings."
}

const problemOf = ({ detail, refusal, state, url }: RelayStatus): string =>
  refusal === undefined
    ? `Cannot reach the relay ${url}: ${detail}. Retrying. Players with another route are not affected.`
    : refusal === "invalid"
    ? `The relay ${url} is ignored: ${detail}. ${advice[refusal]}`
    : `The relay ${url} refused ${state === "failed" ? "the connection" : "a message"}: ${detail}. ${advice[refusal]}`

/** Logs the problems of a meeting's servers. A relay decides how many it has, so each gets only a few lines. */
class MeetingWarnings {
  private readonly allowances = new SourceBuckets(lines.perSecond, lines.burst)
  private readonly notices = new Map<string, string>()

  constructor(private readonly warn: (message: string) => void, private readonly nowMs: () => number) {}

  relay(status: RelayStatus, before: RelayStatus | undefined): void {
    const isSame = before?.state === status.state && before.refusal === status.refusal
    if (status.detail !== null && !isSame) this.limited(status.url, problemOf(status))
  }

  notice(url: string, text: string): void {
    if (this.notices.get(url) !== text) this.limited(`notices ${url}`, `Notice from the relay ${url}: ${text}`)
    this.notices.set(url, text)
  }

  ice({ credentials, problems = [] }: IceStatus, before: IceStatus | null): void {
    if (credentials?.state === "failed" && before?.credentials?.state !== "failed") {
      this.warn(`Cannot fetch TURN credentials: ${credentials.detail}. Retrying.`)
    }
    const known = new Set(before?.problems?.map(sentenceOf))
    const news = problems.map(sentenceOf).filter((sentence) => !known.has(sentence))
    if (news.length > 0) this.limited("ICE", news.join(" "))
  }

  private limited(source: string, message: string): void {
    if (this.allowances.take(source, 1, this.nowMs())) this.warn(message)
  }
}

const readEnvelope = bodyReader(MeshEnvelope)

/** Each message repeats all that the earlier ones of its kind said to the same addressee. */
const handlingOf = (to: string | null, body: MeetingBody): Pick<Publish, "purpose" | "key"> =>
  body._tag === "signal"
    ? { purpose: "signal", key: `${body.role} ${to}` }
    : { purpose: body._tag === "discovery" && to === null ? "announcement" : "reply", key: `${body._tag} ${to}` }

/** Floods sealed messages over the node's open connections, and delivers each message once. */
const meshOf = (
  endpoint: string,
  open: ReturnType<typeof MeetingCipher.make>["open"],
  listeners: ReadonlySet<MeetingListener>,
  lightClients: () => ReadonlyArray<string>
) => {
  // These are separate, so that a copy from a server does not stop the one in the mesh.
  const senders = new Endpoints.Table(() => ({ delivered: new ReplayWindow(128), forwarded: new ReplayWindow(128) }))
  const neighbours = new Set<{ readonly endpoint: string; readonly send: (bytes: Uint8Array) => void }>()

  /**
   * Sends a message to the neighbours that have not been sent it yet, so in a full mesh nobody forwards a broadcast.
   * The addressee never counts as covered, because it may be the connection to it that has failed. Those who are
   * `spared` get only the messages that are addressed to them.
   */
  const spread = (
    sealed: Uint8Array,
    to: string | null,
    before: ReadonlyArray<string>,
    spared: ReadonlyArray<string> = lightClients()
  ): void => {
    const targets = Array.from(neighbours).filter((one) =>
      !before.includes(one.endpoint) && (one.endpoint === to || !spared.includes(one.endpoint))
    )
    if (targets.length === 0) return
    const covered = Array.from(new Set([...before, endpoint, ...targets.map((one) => one.endpoint)]))
      .filter((one) => one !== to).slice(0, membersMax + 1)
    const bytes = encodeBody({ covered, sealed }, "msgpack")
    for (const target of targets) target.send(bytes)
  }

  /** `covered` is null for a message from a meeting server. */
  const receive = (sealed: Uint8Array, covered: ReadonlyArray<string> | null): void => {
    const message = open(sealed)
    if (message === null || message.from === endpoint) return
    const { body, from, to } = message
    const { delivered, forwarded } = senders.get(from)
    if (covered !== null && to !== endpoint && forwarded.accept(message.number)) spread(sealed, to, covered)
    if ((to !== null && to !== endpoint) || !delivered.accept(message.number)) return
    for (const listener of listeners) listener.message?.(from, body, to === null)
  }

  const service: Pick<MeetingService, "addNeighbour" | "isNeighbour"> = {
    addNeighbour: (endpoint, send) => {
      const neighbour = { endpoint, send }
      neighbours.add(neighbour)
      return {
        receive: (bytes) => {
          const envelope = readEnvelope(bytes)
          if (envelope !== null) receive(envelope.sealed, envelope.covered)
        },
        remove: () => void neighbours.delete(neighbour)
      }
    },
    isNeighbour: (endpoint) => Array.from(neighbours).some((one) => one.endpoint === endpoint)
  }
  return { ...service, receive, spread, endpoints: () => Array.from(neighbours, (one) => one.endpoint) }
}

export const make = Effect.fnUntraced(function*(driver: MeetingDriver) {
  const { invitation } = yield* ClusterConfig
  if (invitation === undefined) {
    return yield* new LinkError({
      reason: "network",
      detail: "WebRTC needs a private cluster. Give the node an invitation."
    })
  }
  const keys = keysOf(invitation)
  const randomBytes = yield* SecureRandom
  const run = yield* runner("meeting")
  let cipher = MeetingCipher.make(keys.signalling, randomBytes)
  const endpoint = Endpoints.random(randomBytes)
  const listeners = new Set<MeetingListener>()
  const { addNeighbour, endpoints, isNeighbour, receive, spread } = meshOf(
    endpoint,
    (sealed) => cipher.open(sealed),
    listeners,
    () => service.presence.lightClients()
  )
  const relays = new Map<string, RelayStatus>()
  const clock = yield* Effect.clock
  const warn = (message: string): void => void run(Effect.logWarning(message))
  const warnings = new MeetingWarnings(warn, () => Monotonic.nowMs(clock))
  const pairing = yield* Pairing
  let ice: IceStatus | null = null
  let number = 0
  let lastWords = new Uint8Array(0)

  const onRelay = (status: RelayStatus): void => {
    const { state, url } = status
    const before = relays.get(url)
    relays.set(url, status)
    warnings.relay(status, before)
    for (const listener of listeners) listener.relay?.(status, state === "connected" && before?.state !== "connected")
  }

  const onEvent = (event: MeetingEvent): void => {
    switch (event._tag) {
      case "message":
        return receive(event.bytes, null)
      case "relay":
        return onRelay(event.status)
      case "notice":
        return warnings.notice(event.url, event.text)
      case "ice":
        warnings.ice(event.status, ice)
        ice = event.status
    }
  }

  const topic = yield* Effect.acquireRelease(
    Effect.sync(() =>
      new MeetingTopic({
        driver,
        onEvent,
        pair: () => pairing?.listener ?? null,
        endpoint,
        token: Encoding.encodeHex(randomBytes(16)),
        listeners,
        nowMs: () => clock.unsafeCurrentTimeMillis(),
        after: (delayMs, act) => void run(Effect.delay(Effect.sync(act), delayMs)),
        warn
      }, keys.topic)
    ),
    (topic) => Effect.sync(() => topic.close())
  )
  const invitations = yield* InvitationChanges
  invitations.listen((next) => {
    const keys = keysOf(next)
    cipher = MeetingCipher.make(keys.signalling, randomBytes)
    topic.moveTo(keys.topic)
    for (const { state, url } of relays.values()) {
      if (state === "connected") onRelay({ url, state: "connecting", detail: null })
    }
  })

  const service: MeetingService = {
    presence: {
      crowd: new Crowd(),
      roster: () => new Map(),
      isLight: () => false,
      lightClients: () => [],
      slackMs: () => 0
    },
    endpoint,
    send: (to, body, route = "everywhere", url) => {
      const sealed = cipher.seal({ from: endpoint, to, number: ++number, body })
      // Without a meeting server, a light client may be the only way between two replicas.
      const needsAll = route === "everywhere" && !Array.from(relays.values()).some(({ state }) => state === "connected")
      if (route === "mesh" && to !== null && isNeighbour(to)) spread(sealed, to, [], endpoints())
      else spread(sealed, to, [], needsAll ? [] : undefined)
      if (route === "everywhere") topic.control({ _tag: "publish", bytes: sealed, url, ...handlingOf(to, body) })
    },
    listen: (listener) => void listeners.add(listener),
    addNeighbour,
    isNeighbour,
    relays: () => Array.from(relays.values()),
    frames: topic,
    check: () => topic.control({ _tag: "check" }),
    ice: () => ice,
    lastWords: { own: () => lastWords, heard: (words) => pairing?.listener?.freed(Encoding.encodeHex(words)) }
  }
  if (pairing !== null) {
    pairing.outside = {
      witnesses: () => topic.witnesses(),
      tell: (request) => topic.tellWitness(request),
      will: (id) => {
        lastWords = hexToBytes(id ?? "")
        for (const listener of listeners) listener.lastWords?.()
      }
    }
  }
  return service
})

/** Joins the meeting of the cluster's invitation. Fails with `LinkError` if the cluster is not private. */
export const layer = (driver: MeetingDriver): Layer.Layer<Meeting, LinkError, ClusterConfig> =>
  Layer.scoped(Meeting, make(driver))
