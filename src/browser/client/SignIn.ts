/** Presents the app's token to a node that has accounts: on each connection, for each room, and before it expires. */
import { backoffMs } from "../../core/data/Backoff.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import { tokenLengthMax } from "../../protocol/Limits.ts"
import type { ClientMessage, NodeMessage } from "../../protocol/Session.ts"
import type { Clock } from "../webrtc/Clock.ts"
import { ClientError } from "./ClientError.ts"

/** A token, or a function that returns the current one within 10 s. Null stands for a guest. */
export type Token = string | null | (() => string | null | Promise<string | null>)

export interface SignInEvents {
  readonly send: (message: ClientMessage) => void
  /** The node has admitted the client after dropping its requests, so they must be repeated. */
  readonly resumed: () => void
  readonly refused: (error: ClientError) => void
}

type Answer = Extract<NodeMessage, { readonly _tag: "signed-in" | "signed-out" }>

const retryMsMax = 8_000
const tokenWithinMs = 10_000
/** After a sleep, a provider's library may return its stale token before it has fetched a new one. */
const secondChancesMax = 3
/** The pause before such an attempt, unless the node closes the refused connection sooner. */
const secondChanceMs = 2_000

const problemOf = (token: unknown): string =>
  typeof token === "string"
    ? `it has ${token.length} characters, and the limit is ${tokenLengthMax}`
    : token instanceof Promise
    ? "it is a promise. Await it, or pass a function that returns it"
    : `its type is ${typeof token}, not string`

/** One connection to a node that has accounts. */
interface Line {
  /** Keeps requests behind the token that admits them. */
  last: Promise<unknown>
  readonly hasGuests: boolean
  room?: RoomId | null
  hasToken?: boolean
  /** Whether the node has admitted the client to `room`. */
  isIn?: boolean
  /** Whether it has done so for any room. */
  wasIn?: boolean
  /** The tokens that the node has not answered yet. */
  readonly sent: Array<{ readonly token: string | null; readonly room: RoomId | null }>
}

export class SignIn {
  /** The number of attempts in a row that have left the client without access. */
  failures = 0
  /** Returns the secret of this browser's guest. */
  guest: (() => string | Promise<string>) | undefined
  private retries = 0
  private refusals = 0
  /** The last token that a node has accepted, and its expiry in milliseconds since 1970. */
  private accepted: { readonly token: string | null; readonly untilMs: number } | null = null
  /** Whether the next attempt uses that token, because a new one could not be had or checked. */
  private fallsBack = false
  private line: Line | null = null
  private cancel = (): void => {}
  private readonly timeouts = new Set<() => void>()

  constructor(private readonly token: Token, private readonly clock: Clock, private readonly events: SignInEvents) {}

  /** Call for each new connection, and with false when the client closes. */
  reset(isNeeded: boolean, hasGuests = false): void {
    this.cancel()
    for (const stop of this.timeouts) stop()
    this.timeouts.clear()
    this.line = isNeeded ? { last: Promise.resolve(), sent: [], hasGuests } : null
  }

  /** Signs in for this room, unless that has been done on this connection. */
  enter(room: RoomId | null): void {
    if (this.line === null || this.line.room === room) return
    this.line.room = room
    this.line.isIn = false
    this.present()
  }

  send(message: ClientMessage): void {
    const { line } = this
    if (line === null || !/^(?:join|open|find|leave)$/.test(message._tag)) return this.events.send(message)
    if ("room" in message) this.enter(message.room)
    // The connection may close right after a `leave`. The second copy follows any `join` that is still waiting.
    else if (message._tag === "leave") this.events.send(message)
    // Without a token, requests are dropped. They are repeated once the client has signed in.
    line.last = line.last.then(() => line === this.line && line.hasToken && this.events.send(message))
  }

  answered(answer: Answer): void {
    const { failures, line } = this
    if (line === null) return
    this.cancel()
    const sent = answer._tag === "signed-out" && answer.reason === "expired" ? undefined : line.sent.shift()
    if (answer._tag === "signed-out") return this.signedOut(line, answer)
    const renewInMs = answer.renewInMs ?? Infinity
    // This inverts `renewInMs` of `core/host/SignIn`.
    const untilMs = this.clock.dateMs() + renewInMs + Math.min(30_000, renewInMs / 3)
    this.accepted = { token: sent?.token ?? null, untilMs }
    line.wasIn = true
    line.isIn = sent?.room === line.room
    this.fallsBack = false
    this.failures = this.retries = this.refusals = 0
    if (answer.renewInMs !== null) this.cancel = this.clock.after(renewInMs, this.present)
    if (failures > 0) this.events.resumed()
  }

  /** How long the accepted token may still stand in for a new one. A token without an expiry never does. */
  private get leftMs(): number {
    const leftMs = (this.accepted?.untilMs ?? -Infinity) - this.clock.dateMs()
    return Number.isFinite(leftMs) ? leftMs : 0
  }

  private signedOut(line: Line, { detail, isTemporary, reason }: Extract<Answer, { readonly reason: string }>): void {
    const error = new ClientError(reason === "failed" ? "busy" : "auth", detail)
    if (reason !== "failed") line.isIn = false
    if (reason !== "refused") return this.retry(line, error)
    const isCovered = isTemporary === true && this.leftMs > 0
    const mayBeStale = typeof this.token === "function" && (isTemporary || !line.wasIn)
    if (!isCovered && (!mayBeStale || ++this.refusals > secondChancesMax)) return this.events.refused(error)
    this.retry(line, error, secondChanceMs)
    // The earlier token must not get round a deliberate refusal.
    if (!isTemporary && this.accepted !== null) this.accepted = { token: null, untilMs: -Infinity }
  }

  private retry(
    line: Line,
    error: ClientError,
    afterMs = backoffMs({ firstMs: 250, maxMs: retryMsMax }, this.retries++)
  ): void {
    if (this.accepted === null) return this.events.refused(error)
    this.cancel()
    if (!line.isIn) this.failures++
    this.fallsBack = !line.isIn && !this.fallsBack
    // Attempts get closer as the token runs out, so that a provider that recovers in time causes no interruption.
    const waitMs = line.isIn ? Math.min(afterMs, Math.max(500, this.leftMs / 2)) : afterMs
    this.cancel = this.clock.after(waitMs, this.present)
  }

  private readonly present = (): void => {
    const { line } = this
    if (line === null) return
    const { isIn: isRenewal, room = null } = line
    const isWanted = (): boolean => line === this.line && (!isRenewal || line.room === room)
    const asked = line.last.then(() => isWanted() ? this.fetch() : null).then(async (token) => {
      const guest = line.hasGuests && isWanted() ? await this.guest?.() : undefined
      if (!isWanted()) return
      line.hasToken = true
      line.sent.push({ token, room })
      this.events.send({ _tag: "sign-in", token, room, ...guest !== undefined && { guest } })
    }, (error: unknown) => {
      if (!isWanted()) return
      line.hasToken = line.isIn === true
      this.retry(line, new ClientError("auth", `Cannot get a token: ${error}`))
    })
    // The earlier token is still in force during a renewal, so no request waits for it.
    if (!isRenewal) line.last = asked
  }

  private async fetch(): Promise<string | null> {
    const { accepted, token: source } = this
    if (this.fallsBack && accepted !== null && this.leftMs > 0) return accepted.token
    const token = (typeof source === "function" ? await this.inTime(source()) : source) ?? null
    if (token === null || (typeof token === "string" && token.length <= tokenLengthMax)) return token
    throw new Error(problemOf(token))
  }

  private inTime<A>(result: A | Promise<A>): Promise<A> {
    return new Promise((resolve, reject) => {
      const stop = this.clock.after(tokenWithinMs, () => {
        this.timeouts.delete(stop)
        reject(new Error("the token function did not answer within 10 s"))
      })
      this.timeouts.add(stop)
      void Promise.resolve(result).then(resolve, reject).then(() => this.timeouts.delete(stop) && stop())
    })
  }
}
