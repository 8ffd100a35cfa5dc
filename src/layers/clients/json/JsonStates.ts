/** Turns a room's values into a JSON client's `state` and `patch` messages. States may be skipped, but no event is. */
import type { ConnectedRoom } from "../../../browser/client/ConnectedRoom.ts"
import { Countdowns } from "../../../browser/client/Context.ts"
import { partyOf } from "../../../core/client/session/Acts.ts"
import { hear, type Heard } from "../../../core/client/session/Hearing.ts"
import type { ReceivedView } from "../../../core/client/session/Views.ts"
import { jsonPatch } from "../../../core/data/JsonPatch.ts"
import { isEqual } from "../../../core/data/StateHash.ts"
import { optionRulesOf } from "../../../core/room/Rules.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { decodeBody, encodeBody } from "../../../protocol/Frame.ts"
import { type State, Ticket } from "../../../protocol/JsonSession.ts"
import { toJson } from "../../../protocol/PlainData.ts"
import { codeOfRoom } from "../../../protocol/Unlisted.ts"
import { guard } from "../../../protocol/Validation.ts"
import type { RoomView } from "../../../protocol/View.ts"
import * as SharedViews from "./SharedViews.ts"

/** More events than this are sent even to a busy client. */
const eventsWaitingMax = 256

const utf8 = new TextEncoder()

/** The part of a state that differs between the clients of a room. */
type OwnState = Omit<State, "view">

const isTicket = guard(Ticket)

/** Null if no server has written this text. */
export const readTicket = (text: string): Ticket | null => {
  try {
    const value = decodeBody(Buffer.from(text, "base64url"))
    return isTicket(value) ? value : null
  } catch {
    return null
  }
}

export class JsonStates {
  /** How far the client has had the room's events, counting those that wait here. */
  heard: Heard | null = null
  private events: Array<{ readonly event: unknown; readonly tick: number }> = []
  private hasMissedEvents = false
  /** The view in which the player last had its seat, and the room's values at that time. */
  private latest: {
    readonly shown: ReceivedView
    readonly view: unknown
    readonly values: NonNullable<ConnectedRoom["state"]>
  } | null = null
  /** The game's own view, for the view that the room shows. */
  private view: unknown = null
  private sent: OwnState | null = null
  private sentView: unknown = null
  private sentTicket = ""
  private readonly countdowns: Countdowns

  constructor(
    private readonly room: ConnectedRoom,
    private readonly game: AnyGame,
    private readonly usesPatches: boolean,
    private readonly gameOf: (view: RoomView) => unknown
  ) {
    // Timers count from the view, so that a state changes only with it.
    this.countdowns = new Countdowns(game, () => 0)
  }

  /** Whether these are the room's options now. By default, it asks about those that the client was last sent. */
  hasOptions(options: State["options"] | undefined = this.sent?.options): boolean {
    return options === undefined || this.latest === null || isEqual(options, this.stateOf(this.latest).options)
  }

  get isUrgent(): boolean {
    return this.events.length > eventsWaitingMax
  }

  /** Call it whenever the room may have changed. Nothing counts until a view shows the player's seat. */
  look(): void {
    const { client: { play: { shown } }, seating, state: values } = this.room
    if (shown === null) return
    const view = this.gameOf(shown.view)
    if (view !== undefined) this.view = view
    if (values === null || (seating.wanted.token !== null && values.seat === null)) return
    this.latest = { shown, view: this.view, values }
    const { events, heard, isGap } = hear(this.heard, shown, { seat: values.seat as never, isNewSeat: seating.isNew })
    this.heard = heard
    this.hasMissedEvents ||= isGap
    for (const { event, tick } of events) this.events.push({ event, tick })
  }

  /** The parts of the message that brings the client up to date, or null if it is. */
  take(): ReadonlyArray<Uint8Array> | null {
    if (this.latest === null) return null
    const { events, hasMissedEvents, sent } = this
    const state = this.stateOf(this.latest)
    const ticket = this.ticketOf(this.latest.shown)
    const news = {
      ...ticket !== this.sentTicket && { ticket },
      ...events.length > 0 && { events },
      ...hasMissedEvents && { eventsMissed: true as const }
    }
    const patch = sent && jsonPatch(sent, state)
    const { view } = this.latest
    const viewPatch = sent && SharedViews.patchOf(this.sentView, view)
    this.sentView = view
    if (patch?.length === 0 && viewPatch?.length === 0 && Object.keys(news).length === 0) return null
    this.sent = state
    this.sentTicket = ticket
    this.events = []
    this.hasMissedEvents = false
    // The message ends with its patch or its state, so the shared part goes before the last two brackets.
    if (patch === null || viewPatch === null || !this.usesPatches) {
      const start = toJson({ type: "state", ...news, state }).slice(0, -2)
      return [utf8.encode(`${start},"view":`), SharedViews.textOf(view), utf8.encode("}}")]
    }
    const start = toJson({ type: "patch", ...news, patch }).slice(0, -2)
    return [utf8.encode(patch.length > 0 && viewPatch.length > 0 ? `${start},` : start), viewPatch, utf8.encode("]}")]
  }

  private stateOf({ shown, values }: NonNullable<JsonStates["latest"]>): OwnState {
    const { clock, context, options, room, seq } = shown.view
    const { connection: { fault, status }, match, players, privateView, seat } = values
    this.countdowns.see(shown, "connected")
    return {
      room,
      code: codeOfRoom(room),
      seat,
      seq,
      tick: clock,
      status: status === "connected" || status === "unavailable" || status === "suspended" ? status : "waiting",
      fault: fault?.message ?? null,
      privateView,
      players: players.map(({ self: _, ...player }) => player),
      match: match && {
        stage: match.stage,
        round: match.round,
        players: match.players,
        awaited: match.awaited,
        secondsLeft: match.secondsLeft
      },
      options: {
        ...optionRulesOf(this.game)?.defaults,
        ...options ?? values.rooms.find(({ id }) => id === room)?.options
      },
      lobby: context?.lobby ?? null,
      result: context?.result ?? null,
      ...this.game.has.turns && { turn: values.turn ? { ...values.turn, msLeft: this.countdowns.timeLeft() } : null },
      timers: context?.timers.map(({ key, name }) => ({ name, key, msLeft: this.countdowns.timeLeft(name, key)! })) ??
        []
    }
  }

  private ticketOf({ epoch, view }: ReceivedView): string {
    const { lineage, match, options = {}, room } = view
    const party = partyOf(view, this.room.client.play.seat)
    const { isReady, session: { cluster, losses, reigns, seat, viewedIn } } = this.room.client
    const grant = seat?.retry?.grant
    const ticket: Ticket = {
      room,
      epoch,
      position: {
        lineage,
        ...reigns && { reigns },
        ...cluster?.foundedMs !== undefined && { foundedMs: cluster.foundedMs },
        ...viewedIn !== undefined && { clusterId: viewedIn },
        ...losses.owed && { unreportedTicks: losses.owed.ticks }
      },
      ...grant && { grant },
      ...isReady && match && { readyAfter: match.round, readyFor: options, ...party && { readyWith: party.revision } }
    }
    return encodeBody(ticket, "msgpack").toBase64({ alphabet: "base64url", omitPadding: true })
  }
}
