/** Turns an app's `JoinOptions` into a room, with the node's help where they ask for a code or a match. */
import { mainRoom } from "../../protocol/ForClients.inlined.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import type { ClientMessage, NodeMessage } from "../../protocol/Session.ts"
import { isQuickRoom, parseCode, roomOfCode } from "../../protocol/Unlisted.ts"
import type { Client } from "./Client.ts"
import { ClientError } from "./ClientError.ts"
import { isPassing, keyOf, QuickSearch, replaced } from "./QuickSearch.ts"
import type { JoinOptions } from "./Room.ts"
import { invalid, type Role, roomOf, type Seating } from "./Seating.ts"

type Find = Extract<ClientMessage, { readonly _tag: "find" }>
export type Wanted = Find["wanted"]
type Result = Extract<NodeMessage, { readonly _tag: "found" }>
type Found = Exclude<Result["result"], { readonly reason: string }>

export class Finder {
  readonly quick: QuickSearch
  private lastId = 0
  private pending: { readonly message: Find; readonly settle: (result: Found | ClientError) => void } | null = null

  /** `go` enters the room that its argument chooses. `report` receives the errors that no call awaits. */
  constructor(
    private readonly client: Client,
    private readonly seating: Seating,
    private readonly go: (choose: () => void) => Promise<void>,
    report: (error: ClientError) => void,
    private readonly defaults: RoomOptions | undefined
  ) {
    const send = (wanted: Find["wanted"]): number | null => {
      if (this.pending !== null) return null
      client.signIn.send({ _tag: "find", id: ++this.lastId, wanted })
      return this.lastId
    }
    this.quick = new QuickSearch(client, seating, { find: (wanted) => this.find(wanted), go, report, send })
  }

  /** With `resumes`, the client returns to the room that the same options gave it before a reload. */
  enter(given: JoinOptions, role: Role, resumes: boolean): Promise<void> {
    this.quick.stop()
    return this.choose(given, role, resumes).finally(() => this.quick.wait())
  }

  private async choose(given: JoinOptions, role: Role, resumes: boolean): Promise<void> {
    const { code, create, party, quickMatch, room } = given
    if (typeof party === "string") invalid("party must be true. To join a party, give its code as code.")
    const unlisted = given.unlisted || party
    const { seating, seating: { seats } } = this
    if ([room !== undefined, code !== undefined, quickMatch, unlisted].filter(Boolean).length > 1) {
      invalid("Give only one of room, code, unlisted, party and quickMatch.")
    }
    const go = (found: RoomId): Promise<void> =>
      this.go(() => seating.choose({ ...given, room: found, options: undefined }, role))
    const arrives = (going: Promise<void>): Promise<boolean> =>
      going.then(() => true, (error: ClientError) => isPassing(error) ? false : Promise.reject(error))
    if (party || code !== undefined) {
      // The queue may have taken the party to another room since.
      const { room: last, token } = seating.wanted
      const origin = `party ${code ?? ""}`
      const mayResume = resumes && token !== null && isQuickRoom(last) && seats.searched === origin
      if (mayResume && await arrives(go(last)) && !this.quick.isOver(code !== undefined)) return
      seats.searched = origin
    }
    if (code !== undefined) {
      const wanted = roomOfCode(parseCode(String(code)) ?? invalid("A code has six letters and digits."))
      return go(await this.find({ _tag: "existing", room: wanted }))
    }
    if (create === false && room !== undefined) return go(await this.find({ _tag: "existing", room: roomOf(room) }))
    if (!unlisted && !quickMatch) {
      const { room: last } = seating.wanted
      const wasSearching = resumes && room === undefined && seats.searched !== null &&
        (isQuickRoom(last) || last === seats.created)
      // A waiting room is deleted once it is empty, which is no reason to fail an app that has asked for no room.
      const isDeleted = ({ reason }: ClientError): boolean => wasSearching && reason === "no-room"
      return this.go(() => seating.choose(given, role)).catch((error: ClientError) =>
        isDeleted(error) ? go(mainRoom) : Promise.reject(error)
      )
    }

    const options = seating.optionsOf(given) ?? {}
    if (unlisted) {
      const kind = party ? "party " : ""
      const isSame = given.options === undefined
        ? (seats.createdWith?.startsWith("party") ?? false) === Boolean(party)
        : (seats.createdWith ?? keyOf(options)) === kind + keyOf(options)
      if (resumes && isSame && seats.created !== null && await arrives(go(seats.created))) return
      seats.created = await this.find({ _tag: "unlisted", options, ...party && { isParty: true } })
      seats.createdWith = kind + keyOf({ ...this.defaults, ...options })
      return go(seats.created)
    }
    if (role !== "play") invalid("quickMatch cannot be used with spectate or autoJoin.")
    return this.quick.start(given, { ...this.defaults, ...options }, resumes)
  }

  /** Sends the pending request. Call it again for each new connection. */
  ask(): void {
    const { client, pending } = this
    if (pending === null || !client.session.isWelcome) return
    client.signIn.enter(client.session.room)
    if (client.session.node!.finds === true) return client.signIn.send(pending.message)
    this.cancel(
      new ClientError("invalid", "This node cannot find rooms. Codes, unlisted rooms and quick match need a server.")
    )
  }

  found({ id, result }: Result): void {
    const isProblem = typeof result === "object" && "reason" in result
    const answer = isProblem ? new ClientError(result.reason, result.detail) : result
    if (id === this.pending?.message.id) this.pending.settle(answer)
    else this.quick.answered(id, answer)
  }

  /** Returns whether a request was pending. */
  cancel(error: ClientError): boolean {
    const { pending } = this
    pending?.settle(error)
    return pending !== null
  }

  find(wanted: Extract<Find["wanted"], { readonly _tag: "own" }>): Promise<Extract<Found, ReadonlyArray<unknown>>>
  find(
    wanted: Extract<Find["wanted"], { readonly _tag: "replay" }>
  ): Promise<Extract<Found, { readonly replay: object }>>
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
