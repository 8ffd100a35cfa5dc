/** Presents the app's token to a node that has accounts: on each connection, for each room, and before it expires. */
import type { RoomId } from "../protocol/Ids.ts"
import { tokenLengthMax } from "../protocol/Limits.ts"
import type { NodeMessage, ScreenMessage } from "../protocol/Session.ts"
import type { Clock } from "../webrtc/Clock.ts"
import { ClientError } from "./ClientError.ts"

/** A token, or a function that returns the current one. Null stands for a guest. */
export type Token = string | null | (() => string | null | Promise<string | null>)

export interface SignInEvents {
  readonly send: (message: ScreenMessage) => void
  /** The node has admitted the client after dropping its requests, so they must be repeated. */
  readonly resumed: () => void
  readonly refused: (error: ClientError) => void
}

type Answer = Extract<NodeMessage, { readonly _tag: "signed-in" | "signed-out" }>

const retryMsMax = 8_000

export class SignIn {
  /** The number of attempts in a row that were not answered with `signed-in`. */
  failures = 0
  private wasIn = false
  /** Keeps requests behind the token that admits them. Null if the node has no accounts. */
  private line: { last: Promise<unknown>; room?: RoomId | null; hasToken?: boolean } | null = null
  private cancel = (): void => {}

  constructor(private readonly token: Token, private readonly clock: Clock, private readonly events: SignInEvents) {}

  /** Call for each new connection, and with false when the client closes. */
  reset(isNeeded: boolean): void {
    this.cancel()
    this.line = isNeeded ? { last: Promise.resolve() } : null
  }

  /** Signs in for this room, unless that has been done on this connection. */
  enter(room: RoomId | null): void {
    if (this.line === null || this.line.room === room) return
    this.line.room = room
    this.present()
  }

  send(message: ScreenMessage): void {
    if (this.line === null || !/^(?:join|open|find|leave)$/.test(message._tag)) return this.events.send(message)
    if ("room" in message) this.enter(message.room)
    // The connection may close right after a `leave`. The second copy follows any `join` that is still waiting.
    else if (message._tag === "leave") this.events.send(message)
    this.inTurn(() => message)
  }

  answered(answer: Answer): void {
    this.cancel()
    if (answer._tag === "signed-out") {
      return this.failed(new ClientError(answer.reason === "failed" ? "busy" : "auth", answer.detail), answer.reason)
    }
    const { failures } = this
    ;[this.wasIn, this.failures] = [true, 0]
    if (answer.renewInMs !== null) this.cancel = this.clock.after(answer.renewInMs, this.present)
    if (failures > 0) this.events.resumed()
  }

  private failed(error: ClientError, reason: string): void {
    if (reason === "refused" || !this.wasIn) return this.events.refused(error)
    this.cancel()
    this.cancel = this.clock.after(Math.min(retryMsMax, 250 * 2 ** this.failures++), this.present)
  }

  private readonly present = (): void => {
    const { line, token: source } = this
    const room = line?.room ?? null
    this.inTurn(async () => {
      const token = (typeof source === "function" ? await source() : source) ?? null
      if (token === null || (typeof token === "string" && token.length <= tokenLengthMax)) {
        return { _tag: "sign-in", token, room }
      }
      throw new Error(`it is not a text of at most ${tokenLengthMax} characters`)
    })
  }

  /** After a failure, the requests that follow are dropped. They are repeated once the client has signed in. */
  private inTurn(produce: () => ScreenMessage | Promise<ScreenMessage>): void {
    const { line } = this
    if (line === null) return
    line.last = line.last.then(produce).then(
      (message) => {
        if (message._tag === "sign-in") line.hasToken = true
        if (line === this.line && line.hasToken) this.events.send(message)
      },
      (error: unknown) => {
        line.hasToken = false
        if (line === this.line) this.failed(new ClientError("auth", `Cannot get a token: ${error}`), "")
      }
    )
  }
}
