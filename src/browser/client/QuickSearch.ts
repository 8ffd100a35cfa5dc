/** A client's side of quick match, from the first request until the player's match begins (see `core/host/WaitingRooms`). */
import { partyOf } from "../../core/client/session/Acts.ts"
import { isOn, isOpen } from "../../core/room/Match.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { RoomOptions } from "../../protocol/Match.ts"
import type { ClientMessage } from "../../protocol/Session.ts"
import { avoidedMax, isQuickRoom } from "../../protocol/Unlisted.ts"
import type { Client } from "./Client.ts"
import { ClientError } from "./ClientError.ts"
import type { JoinOptions } from "./Room.ts"
import type { Seating } from "./Seating.ts"

type Wanted = Extract<ClientMessage, { readonly _tag: "find" }>["wanted"]

export const replaced = (): ClientError =>
  new ClientError("cancelled", "A later join() or watch() has replaced this one.")

/** Whether another room may do after this refusal. */
export const isPassing = ({ reason }: ClientError): boolean =>
  /^(?:full|started|locked|removed|no-room|expired|ended)$/.test(reason)

interface Requests {
  readonly find: (wanted: Wanted) => Promise<RoomId>
  /** Sends a request that nobody awaits, and returns its id. Null if it would replace one of the app's. */
  readonly send: (wanted: Wanted) => number | null
  readonly go: (choose: () => void) => Promise<void>
  readonly report: (error: ClientError) => void
}

export const keyOf = (options: RoomOptions): string => JSON.stringify(options, Object.keys(options).sort())

export class QuickSearch {
  /** The seat in which the player waits, and the request that the node answers when that should change. */
  private waiting: { readonly id: number | null; readonly room: RoomId } | null = null
  /** The rooms that have removed this player. */
  private avoided: ReadonlyArray<RoomId> = []
  private options: RoomOptions = {}
  /** Identifies the search that is under way. */
  private running: object | null = null

  constructor(
    private readonly client: Client,
    private readonly seating: Seating,
    private readonly requests: Requests
  ) {}

  get isRunning(): boolean {
    return this.running !== null
  }

  /** `options` include the defaults. With `resumes`, a search for the same options continues in its seat. */
  start(given: JoinOptions, options: RoomOptions, resumes: boolean): Promise<void> {
    const { seats, wanted: { room, token } } = this.seating
    const isHeld = token !== null && isQuickRoom(room)
    // A search that an earlier release has stored may lack its options.
    const isSame = (seats.searched ?? keyOf(options)) === keyOf(options)
    this.options = options
    return this.search(
      given,
      resumes && isHeld && isSame ? room : null,
      resumes || token === null ? null : room,
      () => {
        seats.searched = keyOf(options)
      }
    )
  }

  /**
   * Call it on a return to the room of an earlier search. Returns whether its match has finished without anything to come back
   * for. A reload still shows a player their result, and so does a party's code while the party is together.
   */
  isOver(hasCode = false): boolean {
    const { client: { play: { seat, shown } }, seating: { seats } } = this
    const wasClosed = seats.closed === shown?.view.room
    seats.closed = null
    if (shown === null) return false
    const { context, match } = shown.view
    if (match === null ? context?.result == null : match.stage !== "over") return false
    if (seat === null) return true
    if ((partyOf(shown.view, seat)?.seats.length ?? 1) > 1) return wasClosed && !hasCode
    return wasClosed || match?.players.includes(seat) === false
  }

  /** The app has asked for another room. */
  stop(): void {
    this.waiting = this.running = null
  }

  /** If the player has a seat in a room of a quick match, asks the node to report a better one. */
  wait(): void {
    const { isWelcome, room, seat } = this.client.session
    if (this.isRunning || !isWelcome || seat === null || room === null) return
    if (!isQuickRoom(room) && this.client.play.shown?.view.context?.queue?.role == null) return
    this.learnOptions()
    this.waiting = { room, id: this.requests.send({ _tag: "existing", room, waits: { avoided: this.avoided } }) }
  }

  answered(id: number, result: unknown): void {
    const { client: { play: { shown }, session: { actions, room, seat } }, waiting } = this
    if (id !== waiting?.id) return
    this.waiting = null
    if (room !== waiting.room || seat === null) return
    if (result === room) return this.viewed()
    // A match needs this client's vote, so none can begin behind a view that shows the lobby.
    const isStarting = shown?.view.match != null && !isOpen(shown.view.match)
    if (isStarting || !this.seating.hasArrived || actions.flight !== null) return this.wait()
    if (typeof result === "string") this.move(result as RoomId)
    else if (result instanceof ClientError && isPassing(result)) this.move(null)
  }

  /** The room makes a player ready again if another has cancelled their match. */
  viewed(): void {
    const { isReady, play: { shown } } = this.client
    if (isReady && this.waiting === null && shown?.view.context?.queue?.role === "waiting") this.wait()
  }

  /** The player has got ready. If the match has begun without them, the search continues. */
  readied(): void {
    const { play: { seat, shown }, session: { room } } = this.client
    const match = shown?.view.match
    // With a queue, being ready after a match may begin the next search.
    if (shown?.view.context?.queue !== undefined) return this.waiting?.room === room ? undefined : this.wait()
    if (this.waiting?.room !== room || seat === null || match == null || !isOn(match) || match.players.includes(seat)) {
      return
    }
    this.waiting = null
    this.move(null)
  }

  /** The player has lost the seat. Returns whether the search continues, so that the app need not know. */
  recover(error: ClientError): boolean {
    if (this.isRunning) return isPassing(error)
    const { room } = this.seating.wanted
    const wasWaiting = this.waiting?.room === room
    this.waiting = null
    if (error.reason === "removed") this.avoid(room)
    if (!wasWaiting || !isPassing(error) || error.reason === "removed") return false
    this.move(null)
    return true
  }

  /** The lobby may have changed the options, or the player may have come by a link. */
  private learnOptions(): void {
    const { cluster, session } = this.client
    this.options = cluster?.rooms.find(({ room }) => room === session.room)?.options ?? this.options
  }

  private avoid(room: RoomId): void {
    this.avoided = [...this.avoided, room].slice(-avoidedMax)
  }

  private move(to: RoomId | null): void {
    const { client, client: { isReady }, seating: { seats, wanted: { room } } } = this
    const { seat, shown } = client.play
    const isQueued = shown?.view.context?.queue !== undefined
    const isAlone = seats.searched?.startsWith("party") !== true &&
      ((shown && partyOf(shown.view, seat)?.seats.length) ?? 1) === 1
    this.learnOptions()
    if (seats.created === room) seats.created = null
    const arrived = (): void => {
      const { seat: own, shown: now } = client.play
      // Ready was meant for the party as it was.
      const isWhole = client.session.room === to ? now === null || !partyOf(now.view, own)?.revision : isAlone
      if (isQueued && client.hasDeclined) client.setReady(false)
      else if (isReady && (isWhole || !isQueued)) client.setReady(true)
    }
    void this.search(null, to, room).then(
      arrived,
      (error: ClientError) => error.reason !== "cancelled" && this.requests.report(error)
    ).then(() => this.wait())
  }

  /** Tries `first`, if there is one, and then the rooms that the node chooses. `given` is null unless the app has asked. */
  private async search(
    given: JoinOptions | null,
    first: RoomId | null,
    except: RoomId | null,
    onChoice?: () => void
  ): Promise<void> {
    const { find, go } = this.requests
    const running = {}
    this.running = running
    // Without accounts, a queue knows a player only by the token, and admits only those whom it has paired.
    const isQueued = given === null && this.client.play.shown?.view.context?.queue !== undefined
    const token = (isQueued ? this.seating.wanted.token : null) ?? this.seating.newToken()
    try {
      for (let known = first;; known = null) {
        const room = known ?? await find({ _tag: "quick", options: this.options, token, except })
        onChoice?.()
        const choose = (): void => {
          // A seat whose token stays in use would otherwise be kept.
          if (isQueued) this.seating.leave()
          this.seating.choose({ ...given, room, options: undefined }, "play", token)
          if (given === null) this.seating.retry = { isSearch: true }
        }
        const error = await go(choose).then(() => null, (refusal: ClientError) => refusal)
        if (error === null && (given === null || known === null || !this.isOver())) return
        if (error !== null && !isPassing(error)) throw error
        if (this.running !== running) throw replaced()
        if (error?.reason === "removed") this.avoid(room)
        except = room
      }
    } finally {
      if (this.running === running) this.running = null
    }
  }
}
