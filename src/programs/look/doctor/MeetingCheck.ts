/** Tries one meeting server, and listens for the players in a room. Their nodes answer, but the players notice nothing. */
import { Deferred, Effect, Option, type Scope } from "effect"
import { randomBytes } from "node:crypto"
import type { MeetingCommand, MeetingEvent, RelayStatus } from "../../../browser/webrtc/Driver.ts"
import { readJson } from "../../../browser/webrtc/Http.ts"
import type { MeetingResult } from "../../../core/diagnosis/Checkup.ts"
import { exceededIn } from "../../../core/diagnosis/RelayLimits.ts"
import * as Endpoints from "../../../layers/network/webrtc/Endpoints.ts"
import * as MeetingCipher from "../../../layers/network/webrtc/MeetingCipher.ts"
import { rollCall } from "../../../layers/network/webrtc/RollCall.ts"
import { nostr } from "../../../layers/network/webrtc/WebRtcNode.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import * as Invitation from "../../../protocol/Invitation.ts"
import { readFromServer, type ToServer } from "../../../protocol/MeetFrames.ts"
import type { FrameQuota } from "../../../protocol/Routes.ts"
import * as Unreachable from "../../cli/Unreachable.ts"

const connectMs = 3_500
const answerMs = 1_500

/** One connection to the server, and what has arrived on it. */
interface Visitor {
  readonly endpoint: string
  readonly control: (command: MeetingCommand) => void
  readonly status: () => RelayStatus | null
  readonly notice: () => string | undefined
  /** Resolves to whether the first attempt to connect succeeded. */
  readonly connected: Deferred.Deferred<boolean>
  readonly welcomed: Deferred.Deferred<FrameQuota>
  readonly framed: Deferred.Deferred<void>
}

const resolve = <A>(deferred: Deferred.Deferred<A>, value: A): void =>
  Deferred.unsafeDone(deferred, Effect.succeed(value))

const within = <A>(ms: number, deferred: Deferred.Deferred<A>): Effect.Effect<A | null> =>
  Effect.map(Effect.timeoutOption(deferred, ms), Option.getOrNull)

const visit = Effect.fnUntraced(function*(
  url: string,
  topic: string,
  onMessage: (bytes: Uint8Array) => void
): Effect.fn.Return<Visitor, never, Scope.Scope> {
  const driver = yield* nostr([url])
  const connected = yield* Deferred.make<boolean>()
  const welcomed = yield* Deferred.make<FrameQuota>()
  const framed = yield* Deferred.make<void>()
  let status: RelayStatus | null = null
  let notice: string | undefined
  const onEvent = (event: MeetingEvent): void => {
    if (event._tag === "message") onMessage(event.bytes)
    else if (event._tag === "notice") notice = event.text
    else if (event._tag === "relay") {
      status = event.status
      if (status.state !== "connecting") resolve(connected, status.state === "connected")
    } else if (event._tag === "frame") {
      const message = readFromServer(event.bytes)
      if (message?.[0] === "welcome") resolve(welcomed, message[1])
      else if (message?.[0] === "frame") resolve(framed, undefined)
    }
  }
  const control = yield* Effect.acquireRelease(
    Effect.sync(() => driver(topic, onEvent)),
    (control) => Effect.sync(() => control({ _tag: "close" }))
  )
  return {
    endpoint: Endpoints.random(randomBytes),
    control,
    status: () => status,
    notice: () => notice,
    connected,
    welcomed,
    framed
  }
})

/** The time until `arrived` is resolved, or null. */
const timed = (send: () => void, arrived: Deferred.Deferred<void>): Effect.Effect<number | null> =>
  Effect.suspend(() => {
    const sentAtMs = performance.now()
    send()
    return Effect.timeoutTo(arrived, {
      duration: answerMs,
      onSuccess: () => performance.now() - sentAtMs,
      onTimeout: () => null
    })
  })

/** The server returns a frame that a member addresses to itself. */
const frameMsOf = (url: string, { control, endpoint, framed }: Visitor): Effect.Effect<number | null> => {
  const send = (message: ToServer): void => control({ _tag: "frame", url, bytes: encodeBody(message, "msgpack") })
  return timed(() => {
    send(["join", endpoint, randomBytes(16).toString("hex")])
    send(["send", endpoint, randomBytes(64)])
  }, framed)
}

/** The limits in the relay's information document (NIP-11) that a room would exceed. Many relays have no document. */
const exceededAt = (url: string): Effect.Effect<ReadonlyArray<string>> =>
  Effect.tryPromise(async (signal) => {
    const headers = { accept: "application/nostr+json" }
    return exceededIn(await readJson(await fetch(url.replace(/^ws/, "http"), { headers, redirect: "error", signal })))
  }).pipe(Effect.timeout(connectMs), Effect.orElseSucceed(() => []))

/** Calls the roll if there is a `heard`, which is resolved as soon as a player answers. */
const tryServer = Effect.fnUntraced(
  function*(url: string, invitation: Invitation.Invitation, heard: Deferred.Deferred<void> | null) {
    const { signalling, topic } = Invitation.keysOf(invitation)
    const cipher = MeetingCipher.make(signalling, randomBytes)
    const delivered = yield* Deferred.make<void>()
    const echo = randomBytes(768)
    const caller = Endpoints.random(randomBytes)
    const listener = yield* visit(url, topic, (bytes) => {
      if (echo.equals(bytes)) resolve(delivered, undefined)
      else if (heard !== null && (cipher.open(bytes)?.from ?? caller) !== caller) resolve(heard, undefined)
    })
    // Some servers do not return a message to its sender.
    const sender = yield* visit(url, topic, () => {})
    const connected = yield* Effect.forEach([listener, sender], (one) => within(connectMs, one.connected), {
      concurrency: 2
    })
    const failure = (outcome: MeetingResult["outcome"], otherwise: string | null): MeetingResult => {
      const { detail = otherwise, refusal } = [sender.status(), listener.status()].find((one) => one?.detail) ?? {}
      return { url, outcome, detail, refusal, notice: sender.notice(), rttMs: null, quota: null, frameMs: null }
    }
    if (!connected.every(Boolean)) return failure("unreachable", `no answer within ${connectMs / 1_000} s`)
    // The clock starts after the message has been signed.
    sender.control({ _tag: "publish", bytes: echo })
    const rttMs = yield* timed(() => {}, delivered)
    if (rttMs === null) return failure("refused", null)
    if (heard !== null) {
      sender.control({ _tag: "publish", bytes: cipher.seal({ from: caller, to: null, number: 1, body: rollCall }) })
    }
    // The welcome precedes any message.
    const quota = (yield* Deferred.isDone(listener.welcomed)) ? yield* listener.welcomed : null
    const frameMs = quota?.state === "available" ? yield* frameMsOf(url, listener) : null
    return {
      url,
      outcome: "delivered",
      detail: null,
      notice: sender.notice(),
      rttMs,
      quota,
      frameMs
    } satisfies MeetingResult
  }
)

/** `isAnybodyThere` is null without an invitation. */
export const run = Effect.fnUntraced(function*(urls: ReadonlyArray<string>, invitation: Invitation.Invitation | null) {
  const heard = yield* Deferred.make<void>()
  const room = invitation ?? Invitation.create()
  const tryOne = Effect.fnUntraced(function*(url: string) {
    const trying: Effect.Effect<MeetingResult, never, Scope.Scope> = tryServer(url, room, invitation && heard)
    const [result, exceeded] = yield* Effect.all([trying, exceededAt(url)], { concurrency: 2 })
    // Nodes answer a roll call at once.
    if (invitation !== null && result.outcome === "delivered") yield* within(answerMs, heard)
    const certificate = result.outcome === "unreachable" ? yield* Unreachable.certificateAt(url) : null
    return { ...result, exceeded, certificate }
  })
  const meetings = yield* Effect.forEach(new Set(urls), tryOne, { concurrency: "unbounded" })
  return { meetings, isAnybodyThere: invitation === null ? null : yield* Deferred.isDone(heard) }
}, Effect.scoped)
