/** Turns the requests of this node's clients into operations for the log of a committed game. Synchronous. */
import type { RuleRunner } from "../../../core/host/faults/RuleRunner.ts"
import * as Boundary from "../../../core/host/sequencer/Boundary.ts"
import * as Inputs from "../../../core/host/sequencer/Inputs.ts"
import { hasSlot, suspendedIn } from "../../../core/host/sequencer/Lifecycle.ts"
import type { PageLoads } from "../../../core/host/sequencer/PageLoads.ts"
import { seatOf } from "../../../core/host/sequencer/Requests.ts"
import * as Actions from "../../../core/room/Actions.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { Outcome } from "../../../protocol/Committed.ts"
import { mainRoom, type PeerId, type RoomId } from "../../../protocol/Ids.ts"
import type { InputMessage, SeatRefused } from "../../../protocol/Input.ts"
import type { Opening } from "./Housekeeping.ts"
import type { ProposalQueue, Settled } from "./ProposalQueue.ts"
import type { RoomsService } from "./Rooms.ts"
import { faultsOf } from "./Vetting.ts"

type MessageOf<T> = Extract<InputMessage, { readonly _tag: T }>

const refusalOf = (outcome: Exclude<Outcome, "refused"> | null): SeatRefused["reason"] | null =>
  outcome === null || outcome === "done" || outcome === "nothing" || outcome === "waiting" ? null : outcome

export class ClientRequests {
  readonly counters = { inputsDuplicate: 0, inputsInvalid: 0 }
  /** The rooms that this node has proposed to open, until the outcome is known. */
  private readonly proposed = new Set<RoomId>()

  constructor(
    private readonly self: PeerId,
    private readonly rooms: RoomsService,
    private readonly queue: ProposalQueue,
    private readonly game: AnyGame,
    private readonly ruleRunner: RuleRunner,
    private readonly roomsMax: number,
    private readonly pageLoads: PageLoads,
    private readonly refused: (refusal: SeatRefused) => void
  ) {}

  /** `opening` is used if the message opens a room. */
  take(given: InputMessage, opening: Opening): void {
    const message = Boundary.request(given, this.game)
    if (message === null) return
    switch (message._tag) {
      case "inputs":
        return this.inputs(message)
      case "take-seat":
        return this.seat(message, opening)
      case "quit-seat":
        // A committed game has no queue, and so no search to cancel.
        if (message.for === "stay") return
        if (message.for === "load" && this.isExcused(message)) return
        return void this.queue.add({ _tag: "quit", room: message.room, seat: message.seat, for: message.for })
      case "open-room":
        return void this.open(message.room, opening)
      case "moderate":
        return void this.queue.add({
          _tag: "moderate",
          room: message.room,
          moderator: message.moderator,
          measure: message.measure
        })
      case "actions":
        return this.actions(message)
      case "settle":
      case "match": {
        const { reign: _, ...request } = message
        return void this.queue.add(request)
      }
      case "halt":
      case "restart":
        return this.fault(message)
      case "act":
      case "keep-ticking":
      case "seat-refused":
        return
    }
  }

  /** Returns false at the room limit. Applying the log cannot check that, because each node has its own setting. */
  private open(room: RoomId, opening: Opening, failed?: () => void): boolean {
    const { proposed, queue, rooms, roomsMax } = this
    const backlog = rooms.log()?.records?.backlog
    const waiting =
      backlog?.rooms.filter((one) => backlog.of(one).some(({ wish: request }) => request._tag === "open")) ?? []
    const taken = new Set([mainRoom, ...rooms.present().keys(), ...proposed, ...waiting])
    if (!taken.has(room) && !hasSlot(taken.size, () => suspendedIn(rooms.present().values()), roomsMax)) return false
    const settled: Settled = (outcome) => {
      proposed.delete(room)
      if (outcome === "refused") failed?.()
    }
    if (queue.add({ _tag: "open", room, ...opening }, settled)) proposed.add(room)
    return true
  }

  /** Whether the log already says that this player's page is loading. */
  private isExcused({ room, seat }: MessageOf<"quit-seat">): boolean {
    const record = this.rooms.present().get(room)?.seats.find((one) => one.seat === seat)
    return record !== undefined && this.pageLoads.excusedMs(room, record) > 0
  }

  private seat({ node: _, options: __, reign, ...request }: MessageOf<"take-seat">, opening: Opening): void {
    const { room, tokenHash } = request
    const wasThere = this.rooms.present().has(room)
    const failed = (): void => this.refused({ _tag: "seat-refused", reign, room, tokenHash, reason: "refused" })
    if (!wasThere && !this.open(room, opening, failed)) {
      return this.refused({ _tag: "seat-refused", reign, room, tokenHash, reason: "too-many-rooms" })
    }
    this.queue.add({ ...request, _tag: "take" }, (outcome) => {
      if (outcome === "refused") return failed()
      // If the room has ended meanwhile, the repeated request opens the next one.
      const reason = wasThere && outcome === "no-room" ? null : refusalOf(outcome)
      if (reason !== null) this.refused({ _tag: "seat-refused", reign, room, tokenHash, reason })
    })
  }

  private fault(message: MessageOf<"halt" | "restart">): void {
    const { ruleRunner } = this
    const state = this.rooms.present().get(message.room)
    if (state === undefined) return
    const drafts = message._tag === "halt" ? ruleRunner.onHalt(state, message) : ruleRunner.onRestart(state, message)
    for (const request of faultsOf(state, drafts)) this.queue.add(request)
  }

  private inputs({ inputs, room, seat }: MessageOf<"inputs">): void {
    const state = this.rooms.present().get(room)
    const record = state && seatOf(state, this.self, seat)
    if (state === undefined || record === undefined) return
    const { counters } = this
    const waiting = this.rooms.log()!.records?.backlog.of(room) ?? []
    const logged = waiting.flatMap(({ wish: request }) => request._tag === "inputs" ? request.inputs : [])
    counters.inputsDuplicate += this.queue.input(
      state,
      seat,
      logged.reduce((last, [by, number]) => by === seat && number === last + 1 ? number : last, record.lastInput),
      Inputs.valid(inputs, this.game.Input, counters)
    )
  }

  /** Applying the log ignores a repeated batch. This check only keeps most repeats out of the log. */
  private actions({ reign: _, ...request }: MessageOf<"actions">): void {
    const state = this.rooms.present().get(request.room)
    if (state !== undefined && Actions.resultOf(state, request.sender, request) === null) this.queue.add(request)
  }
}
