/** The registry and journal as a Raft state machine. A request larger than one command is split into pieces. */
import { Schema } from "effect"
import { Store } from "../../core/cluster/Store.ts"
import type { Stored } from "../../core/raft/Entry.ts"
import { joined } from "../../protocol/Bytes.ts"
import { bodyBytesMax, encodeBody } from "../../protocol/Frame.ts"
import { Count, PeerId } from "../../protocol/Ids.ts"
import { Listing } from "../../protocol/Listing.ts"
import { bytesUpTo } from "../../protocol/PlainData.ts"
import { commandBytesMax } from "../../protocol/Raft.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import { JournalRows, movedEpoch, type Purge, Registry, StorageRequest } from "../../protocol/Registry.ts"
import { formatOfBody, formats, formatUpTo, refusingNewer, tooNew } from "../../protocol/StoredFormat.ts"
import type { StateMachineService } from "../../services/consensus/StateMachine.ts"
import { payloadsOf } from "../consensus/raft/StoredPayloads.ts"

const pieceBytes = commandBytesMax - 256
/** Pieces of abandoned requests are evicted once this many pieces are waiting. */
const piecesMax = 2 * Math.ceil(bodyBytesMax / pieceBytes)

/** The log keeps a deleted room until the next snapshot. All deletions within this time share one. */
const snapshotAfterPurgeMs = 3_000

const format = formats.storageLog
const Piece = Schema.Struct({
  format: formatUpTo(format),
  from: PeerId,
  id: Count,
  at: Count,
  of: Count,
  bytes: bytesUpTo(pieceBytes)
})
const readPiece = refusingNewer(bodyReader(Piece), "An entry of the cluster storage", format)
export const readRequest = bodyReader(StorageRequest)

/**
 * A snapshot is a header, the waiting pieces and each room's journal. Each is its own frame, because the total may
 * exceed the frame limit.
 */
const readHead = refusingNewer(
  bodyReader(Schema.Struct({ format: formatUpTo(format), registry: Registry, pieces: Count })),
  "A snapshot of the cluster storage",
  format
)
const readJournal = bodyReader(Schema.Tuple(Schema.String, JournalRows, Schema.optionalElement(Listing)))

const framed = (value: unknown): ReadonlyArray<Uint8Array> => {
  const length = new Uint8Array(4)
  const body = encodeBody(value, "msgpack")
  new DataView(length.buffer).setUint32(0, body.length)
  return [length, body]
}

function* framesOf(bytes: Uint8Array): Generator<Uint8Array> {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  for (let at = 0; at < bytes.length;) {
    const start = at + 4
    at = start + view.getUint32(at)
    yield bytes.subarray(start, at)
  }
}

/** Why this release cannot use a stored log, or null. */
export const refusalOf = (stored: Stored): string | null => {
  const { commands, snapshot } = payloadsOf(stored)
  const [head] = snapshot === null ? [] : framesOf(snapshot)
  const newest = [head ?? [], commands].flat().reduce((most, body) => Math.max(most, formatOfBody(body)), 1)
  return tooNew("The cluster registry in this runner's data directory", newest, format)
}

/** Splits a request into commands, which may be applied in any order. */
export const piecesOf = (from: PeerId, id: number, request: StorageRequest): ReadonlyArray<Uint8Array> => {
  const bytes = encodeBody(request, "msgpack")
  const of = Math.ceil(bytes.length / pieceBytes)
  const isNew = request._tag === "transfer" || (request._tag === "append" && request.rows.some((row) => row.listing))
  const format = request._tag === "purge" ? 3 : isNew ? 2 : 1
  return Array.from(
    { length: of },
    (_, at) =>
      encodeBody({ format, from, id, at, of, bytes: bytes.subarray(at * pieceBytes, (at + 1) * pieceBytes) }, "msgpack")
  )
}

export class StorageMachine implements StateMachineService {
  store = new Store()
  private waiting: ReadonlyArray<typeof Piece.Type> = []
  /** When the first room since the last snapshot was deleted. It is not part of the replicated state. */
  private purgedAtMs = Infinity

  constructor(private readonly nowMs: () => number = () => 0) {}

  readonly hasDeleted = (): boolean => this.purgedAtMs !== Infinity

  readonly wantsSnapshot = (): boolean => this.hasDeleted() && this.nowMs() - this.purgedAtMs >= snapshotAfterPurgeMs

  /** Returns one byte: 1 if this piece completed a request and none of it was fenced. */
  readonly apply = (command: Uint8Array): Uint8Array => {
    const piece = readPiece(command)
    const request = piece && this.complete(piece)
    if (request?._tag === "commit") this.store.commit(request.command)
    if (request?._tag === "transfer") return Uint8Array.of(Number(this.store.transfer(request.transfer)))
    if (request?._tag === "purge") return Uint8Array.of(Number(this.purge(request.purge)))
    if (request?._tag === "append" && request.rows.some(({ erases }) => erases)) {
      this.purgedAtMs = Math.min(this.purgedAtMs, this.nowMs())
    }
    return Uint8Array.of(
      Number(request?._tag === "append" ? this.store.append(request.group, request.rows) : request !== null)
    )
  }

  readonly snapshot = (): Uint8Array => {
    const { store: { journals, listings, registry }, waiting } = this
    this.purgedAtMs = Infinity
    const rooms = Array.from(journals, (room) => listings.has(room[0]) ? [...room, listings.get(room[0])] : room)
    const isNew = listings.size > 0 || waiting.some((piece) => piece.format === 2) ||
      [...journals.values()].some((rows) => rows.at(-1)!.epoch === movedEpoch)
    return joined([{ format: isNew ? 2 : 1, registry, pieces: waiting.length }, ...waiting, ...rooms].flatMap(framed))
  }

  readonly restore = (snapshot: Uint8Array): void => {
    const [first, ...frames] = framesOf(snapshot)
    if (first === undefined) return
    this.purgedAtMs = Infinity
    const { pieces, registry } = readHead(first)!
    this.waiting = frames.slice(0, pieces).map((frame) => readPiece(frame)!)
    this.store = new Store(registry, frames.slice(pieces).map((frame) => readJournal(frame)!))
  }

  /** The pieces of an abandoned write may hold the room too. A write that was still under way fails, and is repeated. */
  private purge(purge: Purge): boolean {
    if (!this.store.purge(purge)) return false
    this.waiting = []
    this.purgedAtMs = Math.min(this.purgedAtMs, this.nowMs())
    return true
  }

  private complete(piece: typeof Piece.Type): StorageRequest | null {
    const own = [...this.waiting.filter(({ from, id }) => from === piece.from && id === piece.id), piece]
    const isWhole = own.length >= piece.of
    this.waiting = isWhole
      ? this.waiting.filter((one) => !own.includes(one))
      : [...this.waiting, piece].slice(-piecesMax)
    return isWhole ? readRequest(joined(own.sort((a, b) => a.at - b.at).map(({ bytes }) => bytes))) : null
  }
}
