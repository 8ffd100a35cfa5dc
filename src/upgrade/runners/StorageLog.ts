/**
 * Rebuilds the registry and the rooms from the Raft log in which runners up to 0.6.0 stored them without a database. The
 * log is a snapshot and the requests that followed it. Epochs are versions of the registry, so the requests give the
 * same rooms only while `core/cluster/Registry` treats their commands as it did then. The frozen data pins that.
 */
import { Schema } from "effect"
import { locksOf } from "../../core/cluster/Registry.ts"
import { Store } from "../../core/cluster/Store.ts"
import type { Configuration } from "../../core/raft/Configuration.ts"
import type { Stored } from "../../core/raft/Entry.ts"
import { decodeState } from "../../layers/consensus/raft/Applied.ts"
import * as RaftCommand from "../../layers/consensus/raft/Command.ts"
import { replay } from "../../layers/consensus/raft/StoredPayloads.ts"
import { joined } from "../../protocol/Bytes.ts"
import { bodyBytesMax } from "../../protocol/Frame.ts"
import { Count, GroupId, PeerId } from "../../protocol/Ids.ts"
import { Listing } from "../../protocol/Listing.ts"
import { fieldsOf } from "../../protocol/MsgpackField.ts"
import { commandBytesMax } from "../../protocol/Raft.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import {
  Command,
  type JournalRow,
  JournalRows,
  Purge,
  Registry,
  ShardGroup,
  Transfer
} from "../../protocol/Registry.ts"
import { formatOfBody, formatUpTo, tooNew } from "../../protocol/StoredFormat.ts"
import type { StorageContents } from "../../services/cluster/ClusterStorage.ts"
import type { StateMachineService } from "../../services/consensus/StateMachine.ts"

/** The log is intact, but holds something that this release cannot read. */
export class Unreadable extends Error {}

/** Format 2 was written for listings and transfers, and format 3 for the deletion of a room. */
const logFormat = 3
const labelFormat = 1

/** The requests that changed the storage. */
export const StorageRequest = Schema.Union(
  Schema.TaggedStruct("commit", { command: Command }),
  Schema.TaggedStruct("append", { group: ShardGroup, rows: JournalRows }),
  Schema.TaggedStruct("transfer", { transfer: Transfer }),
  Schema.TaggedStruct("purge", { purge: Purge })
)
type StorageRequest = typeof StorageRequest.Type

/** A request was split into pieces that fit into an entry. They may be in any order. */
const Piece = Schema.Struct({
  format: formatUpTo(logFormat),
  from: PeerId,
  id: Count,
  at: Count,
  of: Count,
  bytes: Schema.Uint8ArrayFromSelf
})
type Piece = typeof Piece.Type

const readerOf = <A, I>(what: string, schema: Schema.Schema<A, I>, format: number = logFormat) => {
  const read = bodyReader(schema)
  return (body: Uint8Array): A => {
    const value = read(body)
    if (value !== null) return value
    throw new Unreadable(tooNew(what, formatOfBody(body), format) ?? `${what} cannot be decoded.`)
  }
}

const readLabel = readerOf(
  "The voter's identity",
  Schema.Struct({ format: formatUpTo(labelFormat), id: PeerId, origin: Schema.Struct({ id: GroupId }) }),
  labelFormat
)
const readHead = readerOf(
  "The snapshot",
  Schema.Struct({ format: formatUpTo(logFormat), registry: Registry, pieces: Count })
)
const readRoom = readerOf("A room", Schema.Tuple(Schema.String, JournalRows, Schema.optionalElement(Listing)))
const readPiece = readerOf("An entry", Piece)
const readRequest = readerOf("A request", StorageRequest)

// The limits of those releases, which decide what each entry did.
const sessionBounds = { sessionsMax: 256, resultsMax: 256 }
const piecesMax = 2 * Math.ceil(bodyBytesMax / (commandBytesMax - 256))
const evictedFromBytes = 32 * 1024 * 1024
const rowOverheadBytes = 128

/** Each frame follows its length. */
function* framesOf(bytes: Uint8Array): Generator<Uint8Array> {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  for (let at = 0; at < bytes.length;) {
    const start = at + 4
    at = start <= bytes.length ? start + view.getUint32(at) : Infinity
    if (at > bytes.length) throw new Unreadable("The snapshot ends in the middle of a record.")
    yield bytes.subarray(start, at)
  }
}

/** The first byte of a row names its encoding. */
const seedOf = ({ bytes }: JournalRow): unknown => fieldsOf(bytes.subarray(1), [], ["seed"])?.["seed"]

class Machine implements Pick<StateMachineService, "apply" | "restore"> {
  store = new Store()
  private waiting: ReadonlyArray<Piece> = []
  /** At least as much as the storage has ever held since its snapshot. */
  private bytes = 0
  /** Each room's last snapshot. */
  private readonly snapshots = new Map<string, JournalRow>()

  readonly restore = (snapshot: Uint8Array): void => {
    const [head, ...frames] = framesOf(snapshot)
    if (head === undefined) return
    const { pieces, registry } = readHead(head)
    const rooms = frames.slice(pieces).map(readRoom)
    this.waiting = frames.slice(0, pieces).map(readPiece)
    this.store = new Store(registry, rooms)
    for (const [key, rows] of rooms) {
      this.count(rows)
      if (rows[0]?.isSnapshot) this.snapshots.set(key, rows[0])
    }
  }

  readonly apply = (command: Uint8Array): Uint8Array => {
    const request = this.complete(readPiece(command))
    switch (request?._tag) {
      case "commit":
        this.store.commit(request.command)
        break
      case "append":
        for (const row of request.rows) this.append(request.group, row)
        break
      case "transfer":
        this.count([request.transfer.row])
        this.store.transfer(request.transfer)
        break
      case "purge":
        this.count(request.purge.rows)
        if (this.store.purge(request.purge)) this.waiting = []
    }
    // Nobody waits for the result.
    return new Uint8Array(0)
  }

  /**
   * A full storage evicted rooms, and each release chose them differently. Here they all stay. But a new match may have
   * taken an evicted room's name and begun at a lower number, and it must not be dropped as a late write of the old one.
   */
  private append(group: string, row: JournalRow): void {
    const { store } = this
    const key = `${group}/${row.room}`
    if (row.isSnapshot && locksOf(store.registry, group)[row.shard]?.epoch === row.epoch) {
      const before = this.snapshots.get(key)
      const isNewMatch = this.bytes > evictedFromBytes && (before === undefined || seedOf(before) !== seedOf(row))
      if (isNewMatch) store.journals.delete(key)
      this.snapshots.set(key, row)
    }
    this.count([row])
    store.append(group, [row])
  }

  private count(rows: ReadonlyArray<JournalRow>): void {
    for (const { bytes } of rows) this.bytes += bytes.length + rowOverheadBytes
  }

  /** Null until the request's last piece has arrived. */
  private complete(piece: Piece): StorageRequest | null {
    const own = [...this.waiting.filter(({ from, id }) => from === piece.from && id === piece.id), piece]
    if (own.length < piece.of) {
      this.waiting = [...this.waiting, piece].slice(-piecesMax)
      return null
    }
    this.waiting = this.waiting.filter((one) => !own.includes(one))
    own.sort((a, b) => a.at - b.at)
    // A piece that was logged twice made its request fail, and the runner sent it again.
    return own.every(({ at }, index) => at === index) ? readRequest(joined(own.map(({ bytes }) => bytes))) : null
  }
}

/** A voter's log, and what it says about that voter. */
export interface VoterLog {
  /** The ids of the voter and its cluster. Null in a log of 0.2.0. */
  readonly label: { readonly voter: PeerId; readonly cluster: GroupId } | null
  /** The newest one, which is in force even before it is committed. */
  readonly configuration: Configuration
  /** The position of the last entry. */
  readonly last: { readonly term: number; readonly index: number }
  /** Without the label. */
  readonly stored: Stored
}

/** MessagePack never uses this byte. Where a snapshot starts with it, the label's length and the label follow. */
const labelMarker = 0xc1

/** @throws Unreadable */
export const logOf = (found: Stored): VoterLog => {
  const { entries, snapshot } = found
  const [body] = snapshot.data[0] === labelMarker ? framesOf(snapshot.data.subarray(1)) : []
  const label = body === undefined ? null : readLabel(body)
  const data = body === undefined ? snapshot.data : snapshot.data.subarray(1 + 4 + body.length)
  const { index, term } = entries.at(-1) ?? snapshot
  return {
    label: label && { voter: label.id, cluster: label.origin.id },
    configuration: (entries.findLast((entry) => entry._tag === "configuration") ?? snapshot).configuration,
    last: { term, index },
    stored: { ...found, snapshot: { ...snapshot, data } }
  }
}

/** A write that was repeated is in the log twice. `erases` only asked the storage to drop older bytes. */
const distinct = (rows: ReadonlyArray<JournalRow>): ReadonlyArray<JournalRow> =>
  rows.filter(({ epoch, isSnapshot, seq }, at) => {
    const before = rows[at - 1]
    return before?.epoch !== epoch || before.seq !== seq || before.isSnapshot !== isSnapshot
  }).map(({ erases: _, ...row }) => row)

/**
 * Applies every entry, because any of them may have been acknowledged. All runners have stopped, so the registry has no
 * members or locks. Its version continues, and so do the epochs.
 *
 * @throws Unreadable
 */
export const contentsOf = ({ stored }: VoterLog): StorageContents => {
  if (stored.snapshot.index > 0 && decodeState(stored.snapshot.data) === null) {
    throw new Unreadable("The snapshot cannot be decoded.")
  }
  const unknown = stored.entries.find((entry) => entry._tag === "command" && RaftCommand.parse(entry.data) === null)
  if (unknown !== undefined) throw new Unreadable(`Entry ${unknown.index} cannot be decoded.`)
  const machine = new Machine()
  replay(stored, machine, sessionBounds)
  const { journals, listings, registry } = machine.store
  return {
    registry: { ...registry, version: registry.version + 1, members: [], locks: {} },
    rooms: Array.from(journals, ([key, rows]) => ({
      group: key.slice(0, key.indexOf("/")),
      rows: distinct(rows),
      listing: listings.get(key) ?? null
    }))
  }
}
