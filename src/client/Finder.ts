/** Turns an app's `JoinOptions` into a room, with the node's help where they ask for a code or a match. */
import type { RoomId, SeatToken } from "../protocol/Ids.ts"
import type { NodeMessage, ScreenMessage } from "../protocol/Session.ts"
import { isQuickRoom, parseCode, roomOfCode } from "../protocol/Unlisted.ts"
import type { Client } from "./Client.ts"
import { ClientError, refusalError } from "./ClientError.ts"
import type { JoinOptions } from "./Room.ts"
import { invalid, type Role, roomOf, type Seating } from "./Seating.ts"
import { randomToken } from "./TabStore.ts"

type Find = Extract<ScreenMessage, { readonly _tag: "find" }>
type Result = Extract<NodeMessage, { readonly _tag: "found" }>
type Found = Exclude<Result["result"], { readonly reason: string }>

/** The refusals after which quick match tries another room. */
const passing = /^(?:full|started|locked|removed|no-room)$/

export class Finder {
  private lastId = 0
  private pending: { readonly message: Find; readonly settle: (result: Found | ClientError) => void } | null = null

  /** `go` enters the room that its argument chooses. */
  constructor(
    private readonly client: Client,
    private readonly seating: Seating,
    private readonly go: (choose: () => void) => Promise<void>
  ) {}

  /** With `resumes`, the client returns to the room that the same options gave it before a reload. */
  async enter(given: JoinOptions, role: Role, resumes: boolean): Promise<void> {
    const { code, create, quickMatch, room, unlisted } = given
    const { seating, seating: { seats } } = this
    if ([room !== undefined, code !== undefined, quickMatch, unlisted].filter(Boolean).length > 1) {
      invalid("Give only one of room, code, unlisted and quickMatch.")
    }
    const go = (found: RoomId, token?: SeatToken): Promise<void> =>
      this.go(() => seating.choose({ ...given, room: found, options: undefined }, role, token))
    if (code !== undefined) {
      const wanted = roomOfCode(parseCode(String(code)) ?? invalid("A code has six letters and digits."))
      return go(await this.find({ _tag: "existing", room: wanted }))
    }
    if (create === false && room !== undefined) return go(await this.find({ _tag: "existing", room: roomOf(room) }))
    if (!unlisted && !quickMatch) return this.go(() => seating.choose(given, role))

    const options = seating.optionsOf(given) ?? {}
    const { room: last, token: held } = seating.wanted
    const arrives = (going: Promise<void>): Promise<boolean> =>
      going.then(() => true, (error: ClientError) => passing.test(error.reason) ? false : Promise.reject(error))
    if (unlisted) {
      if (resumes && seats.created !== null && await arrives(go(seats.created))) return
      return go(seats.created = await this.find({ _tag: "unlisted", options }))
    }
    if (role !== "play") invalid("quickMatch cannot be used with spectate or autoJoin.")
    if (resumes && held !== null && isQuickRoom(last) && await arrives(go(last))) return
    const token = randomToken()
    for (let except = last;;) {
      except = await this.find({ _tag: "quick", options, token, except })
      if (await arrives(go(except, token))) return
    }
  }

  /** Sends the pending request. Call it again for each new connection. */
  ask(): void {
    const { client, pending } = this
    if (pending === null || !client.session.isWelcome) return
    client.signIn.enter(client.session.room)
    if (client.session.node!.finds === true) return client.signIn.send(pending.message)
    this.cancel(
      new ClientError("invalid", "Finding a room needs a server of 0.4.0 or later.")
    )
  }

  found({ id, result }: Result): void {
    if (id !== this.pending?.message.id) return
    const isProblem = typeof result === "object" && "reason" in result
    this.pending.settle(isProblem ? refusalError(result.cause ?? result.reason, result.detail) : result)
  }

  /** Returns whether a request was pending. */
  cancel(error: ClientError): boolean {
    const { pending } = this
    pending?.settle(error)
    return pending !== null
  }

  find(wanted: { readonly _tag: "own" }): Promise<Exclude<Found, RoomId>>
  find(wanted: Find["wanted"]): Promise<RoomId>
  find(wanted: Find["wanted"]): Promise<Found> {
    this.cancel(replaced())
    return new Promise((resolve, reject) => {
      const settle = (result: Found | ClientError): void => {
        this.pending = null
        if (result instanceof ClientError) reject(result)
        else resolve(result)
      }
      this.pending = { message: { _tag: "find", id: ++this.lastId, wanted }, settle }
      this.ask()
    })
  }
}

export const replaced = (): ClientError =>
  new ClientError("cancelled", "A later join() or watch() has replaced this one.")
