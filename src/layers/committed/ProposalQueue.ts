/**
 * Queues the operations (`Wish`) that this node will propose. Only one command is in flight at a time, which keeps
 * operations in order; anything that arrives meanwhile is batched into the next. Synchronous.
 */
import { InputBuffer } from "../../core/InputBuffer.ts"
import type { RoomState } from "../../core/Room.ts"
import { type Command, type Outcome, type Wish, wishesMax } from "../../protocol/Committed.ts"
import type { AppliedInput } from "../../protocol/Event.ts"
import type { InputNumber, PeerId, RoomId, SeatId } from "../../protocol/Ids.ts"
import type { NumberedInput } from "../../protocol/Input.ts"
import { commandBytesMax } from "../../protocol/Raft.ts"
import { encodeCommand } from "./Rooms.ts"
import type { Vetting } from "./Vetting.ts"

/** Receives an operation's outcome, or null if it is unknown. `refused` means that the rules have failed at it. */
export type Settled = (outcome: Outcome | "refused" | null) => void

interface Waiting {
  readonly wish: Wish
  readonly settled: Settled | undefined
}

export interface Gathered {
  readonly bytes: Uint8Array
  readonly waiting: ReadonlyArray<Waiting>
}

/** An operation replaces a queued one with the same key. */
const keyOf = (wish: Exclude<Wish, { readonly _tag: "inputs" }>): string => {
  switch (wish._tag) {
    case "take":
      return `${wish.room} ${wish.tokenHash}`
    case "actions":
      return `${wish.room} ${wish.sender} actions`
    case "quit":
    case "release":
      return `${wish.room} ${wish.seat} ${wish._tag}`
    case "moderate":
      return `${wish.room} ${JSON.stringify(wish.measure)}`
    case "fault":
    case "open":
    case "close":
      return `${wish.room} ${wish._tag}`
    case "settle":
      return `${wish.room} ${wish.key} settle`
    case "match":
      return `${wish.request._tag === "reserve" ? wish.request.id : wish.request.room} match`
    case "absent":
      return wish.node
    case "reigns":
      return "reigns"
  }
}

export class ProposalQueue {
  private readonly waiting = new Map<string, Waiting>()
  private readonly buffers = new Map<RoomId, InputBuffer>()
  /** The number of each seat's last input in flight. */
  private inFlight = new Map<string, InputNumber>()

  constructor(
    private readonly self: PeerId,
    private readonly inputsPerSeat: number,
    private readonly vetting?: Vetting
  ) {}

  /** Queues an operation, replacing an older one with the same key. Returns false if the queue is full. */
  add(wish: Exclude<Wish, { readonly _tag: "inputs" }>, settled?: Settled): boolean {
    const key = keyOf(wish)
    if (!this.waiting.has(key) && this.waiting.size >= wishesMax) return false
    this.waiting.delete(key)
    this.waiting.set(key, { wish, settled })
    return true
  }

  /** Buffers a seat's inputs and returns how many were duplicates. */
  input({ room }: RoomState, seat: SeatId, last: InputNumber, inputs: ReadonlyArray<NumberedInput>): number {
    let buffer = this.buffers.get(room)
    if (buffer === undefined) this.buffers.set(room, buffer = new InputBuffer())
    return buffer.offer(seat, Math.max(last, this.inFlight.get(`${room} ${seat}`) ?? 0) as InputNumber, inputs)
  }

  /** Drops all buffered inputs. Call it when the node switches logs, because seat ids then mean something else. */
  forgetInputs(): void {
    this.buffers.clear()
    this.inFlight.clear()
  }

  /** Builds the next command and marks its operations as in flight. Returns null if there is nothing to propose. */
  gather(): Gathered | null {
    const all: Array<Waiting> = [...this.waiting.values()]
    this.waiting.clear()
    for (const [room, buffer] of this.buffers) {
      const inputs = buffer.take(this.inputsPerSeat, commandBytesMax / 2)
      if (inputs.length > 0) all.push({ wish: { _tag: "inputs", room, inputs }, settled: undefined })
      // A buffer is kept until it is empty; the rest goes into the next command.
      else this.buffers.delete(room)
    }
    const vetted = all.length === 0 ? all : this.vetted(all)
    return vetted.length === 0 ? null : this.fitting(vetted)
  }

  /** Reports the outcomes of the command in flight. */
  settle({ waiting }: Gathered, outcomes: ReadonlyArray<Outcome> | null): void {
    this.inFlight.clear()
    for (const [at, { settled }] of waiting.entries()) settled?.(outcomes?.[at] ?? null)
  }

  private vetted(all: ReadonlyArray<Waiting>): ReadonlyArray<Waiting> {
    const vet = this.vetting?.begin()
    return vet === undefined ?
      all :
      all.flatMap(({ settled, wish: given }) =>
        vet(given).flatMap(({ halt, wish }): ReadonlyArray<Waiting> => {
          const before = halt === undefined ? [] : [{ wish: halt, settled: undefined }]
          if (wish !== null && wish !== "refused") return [...before, { wish, settled }]
          settled?.(wish)
          return before
        })
      )
  }

  /** Takes as many operations as fit in one command. The rest are queued again, except inputs, which clients resend. */
  private fitting(all: ReadonlyArray<Waiting>): Gathered | null {
    let some = all.slice(0, wishesMax)
    let bytes = this.encode(some)
    while (bytes.length > commandBytesMax && some.length > 1) {
      some = some.slice(0, some.length >> 1)
      bytes = this.encode(some)
    }
    for (const { settled, wish } of all.slice(some.length)) if (wish._tag !== "inputs") this.add(wish, settled)
    // Cannot happen: a batch of actions and a room's inputs are both smaller than this.
    if (bytes.length > commandBytesMax) return null
    for (const { wish } of some) if (wish._tag === "inputs") this.note(wish.room, wish.inputs)
    return { bytes, waiting: some }
  }

  private encode(some: ReadonlyArray<Waiting>): Uint8Array {
    const command: Command = {
      ...this.vetting?.header(),
      node: this.self,
      wishes: some.map(({ wish }) => wish) as never
    }
    return encodeCommand(command)
  }

  private note(room: RoomId, inputs: ReadonlyArray<AppliedInput>): void {
    for (const [seat, number] of inputs) this.inFlight.set(`${room} ${seat}`, number)
  }
}
