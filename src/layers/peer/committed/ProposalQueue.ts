/**
 * Queues the operations (`CommittedRequest`) that this node will propose. Only one command is in flight at a time, which keeps
 * operations in order; anything that arrives meanwhile is batched into the next. Synchronous.
 */
import { setBounded } from "../../../core/data/BoundedMap.ts"
import { InputBuffer } from "../../../core/host/InputBuffer.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { type CommittedRequest, type Logged, type Outcome, requestsPerCommandMax } from "../../../protocol/Committed.ts"
import type { AppliedInput } from "../../../protocol/Event.ts"
import type { InputNumber, PeerId, RoomId, SeatId } from "../../../protocol/Ids.ts"
import type { NumberedInput } from "../../../protocol/Input.ts"
import { commandBytesMax } from "../../../protocol/Raft.ts"
import { encodeCommand, entriesOf, readCommand } from "./Commands.ts"
import type { Vetting } from "./Vetting.ts"

/** Receives an operation's outcome, or null if it is unknown. */
export type Settled = (outcome: Outcome | null) => void

interface Waiting {
  readonly request: CommittedRequest
  readonly settled: Settled | undefined
}

export interface Gathered {
  /** The last one must be proposed after the others, and gives the outcomes. */
  readonly entries: ReadonlyArray<Uint8Array>
  readonly waiting: ReadonlyArray<Waiting>
}

/** Leaves space for what `Vetting` adds to a command besides verdicts. */
const countMax = requestsPerCommandMax - 1
const bytesMax = commandBytesMax - 1_024

/** An operation replaces a queued one with the same key. */
const keyOf = (request: Exclude<CommittedRequest, { readonly _tag: "inputs" }>): string => {
  switch (request._tag) {
    case "take":
      return `${request.room} ${request.tokenHash}`
    case "actions":
      return `${request.room} ${request.sender} actions`
    case "quit":
    case "release":
      return `${request.room} ${request.seat} ${request._tag}`
    case "moderate":
      return `${request.room} ${JSON.stringify(request.measure)}`
    case "fault":
    case "open":
    case "close":
      return `${request.room} ${request._tag}`
    case "settle":
      return `${request.room} ${request.key} settle`
    case "match":
      return `${
        "id" in request.request ? request.request.id : "room" in request.request ? request.request.room : request.room
      } match`
    case "absent":
      return `${request.room} ${request.node} absent`
    case "reigns":
      return "reigns"
  }
}

/** A room needs an epoch, and a seat needs its room, even if a repeated request has moved those to the end of the queue. */
const rankOf = ({ request: { _tag } }: Waiting): number => _tag === "reigns" ? 0 : _tag === "open" ? 1 : 2

/** Drops the operations that fail the test. */
const keeping = (all: ReadonlyArray<Waiting>, test: (one: Waiting) => boolean): ReadonlyArray<Waiting> =>
  all.filter((one) => test(one) || void one.settled?.(null))

export class ProposalQueue {
  private readonly waiting = new Map<string, Waiting>()
  /** The operations that are in the log, where they wait for a verdict. */
  private readonly unanswered = new Map<string, Settled>()
  private readonly buffers = new Map<RoomId, InputBuffer>()
  /** The number of each seat's last input in flight. */
  private inFlight = new Map<string, InputNumber>()

  constructor(
    private readonly self: PeerId,
    private readonly inputsPerSeat: number,
    private readonly vetting: Vetting
  ) {}

  /** Queues an operation, replacing an older one with the same key. Returns false if the queue is full. */
  add(request: Exclude<CommittedRequest, { readonly _tag: "inputs" }>, settled?: Settled): boolean {
    const key = keyOf(request)
    if (!this.waiting.has(key) && this.waiting.size >= requestsPerCommandMax) return false
    this.waiting.delete(key)
    this.waiting.set(key, { request, settled })
    return true
  }

  /** Buffers a seat's inputs and returns how many were duplicates. */
  input({ room }: RoomState, seat: SeatId, last: InputNumber, inputs: ReadonlyArray<NumberedInput>): number {
    let buffer = this.buffers.get(room)
    if (buffer === undefined) {
      buffer = new InputBuffer()
      this.buffers.set(room, buffer)
    }
    return buffer.offer(seat, Math.max(last, this.inFlight.get(`${room} ${seat}`) ?? 0) as InputNumber, inputs)
  }

  /** Call it when the node switches logs or the rules change, because seat ids and input numbers may then mean something else. */
  forgetLog(): void {
    this.unanswered.clear()
    this.buffers.clear()
    this.inFlight.clear()
  }

  /** Builds the next command and marks its operations as in flight. Returns null if there is nothing to propose. */
  gather(): Gathered | null {
    const conversion = this.vetting.conversion()
    if (conversion !== null) return { entries: entriesOf(conversion), waiting: [] }
    if (this.vetting.mustWait) return null
    const all: Array<Waiting> = [...this.waiting.values()].sort((a, b) => rankOf(a) - rankOf(b))
    this.waiting.clear()
    for (const [room, buffer] of this.buffers) {
      const inputs = buffer.take(this.inputsPerSeat, commandBytesMax / 2)
      if (inputs.length > 0) all.push({ request: { _tag: "inputs", room, inputs }, settled: undefined })
      // A buffer is kept until it is empty; the rest goes into the next command.
      else this.buffers.delete(room)
    }
    const allowed = keeping(all, ({ request }) => this.vetting.allows(request))
    return allowed.length === 0 && !this.vetting.isNeeded ? null : this.fitting(allowed)
  }

  /** Reports the outcomes of the command in flight. */
  settle({ waiting }: Gathered, outcomes: ReadonlyArray<Outcome> | null): void {
    this.inFlight.clear()
    for (const [at, { settled, request }] of waiting.entries()) {
      if (settled === undefined || request._tag === "inputs") continue
      if (outcomes?.[at] === "waiting") setBounded(this.unanswered, keyOf(request), settled, requestsPerCommandMax)
      settled(outcomes?.[at] ?? null)
    }
  }

  /** Reports the outcome of an operation that was `waiting`. */
  answer({ node, wish: request }: Logged, outcome: Outcome): void {
    if (node !== this.self || request._tag === "inputs") return
    this.unanswered.get(keyOf(request))?.(outcome)
    this.unanswered.delete(keyOf(request))
  }

  /** Takes as many operations as fit in one command. The rest are queued again, except inputs, which clients resend. */
  private fitting(all: ReadonlyArray<Waiting>): Gathered | null {
    let some = all.slice(0, countMax)
    let bytes = this.encode(some)
    while (bytes.length > bytesMax && some.length > 1) {
      some = some.slice(0, some.length >> 1)
      bytes = this.encode(some)
    }
    for (const { settled, request } of all.slice(some.length)) {
      if (request._tag !== "inputs" && !this.add(request, settled)) settled?.(null)
    }
    // Cannot happen: a batch of actions and a room's inputs are both smaller than this.
    if (bytes.length > bytesMax) return null
    // The rules must be tried with the values that the log will hold, and an entry that nobody can read stops every node.
    const decoded = readCommand(bytes)
    if (decoded === null) {
      const readable = keeping(some, (one) => readCommand(this.encode([one])) !== null)
      return readable.length === 0 || readable.length === some.length ? null : this.fitting(readable)
    }
    for (const { request } of some) if (request._tag === "inputs") this.note(request.room, request.inputs)
    return { entries: entriesOf(this.vetting.command(decoded.wishes)), waiting: some }
  }

  private encode(some: ReadonlyArray<Waiting>): Uint8Array {
    return encodeCommand({ node: this.self, wishes: some.map(({ request }) => request) })
  }

  private note(room: RoomId, inputs: ReadonlyArray<AppliedInput>): void {
    for (const [seat, number] of inputs) this.inFlight.set(`${room} ${seat}`, number)
  }
}
