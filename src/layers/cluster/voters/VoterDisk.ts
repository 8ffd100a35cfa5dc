/**
 * A voter's Raft storage, labelled with its voter id and its cluster. The label is a header of the stored snapshot, so
 * it is written atomically with the log and cannot outlive it.
 */
import { concatBytes } from "@noble/hashes/utils.js"
import { Effect, Schema } from "effect"
import { initial } from "../../../core/raft/Configuration.ts"
import { fresh, type Snapshot, type Stored } from "../../../core/raft/Entry.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import { PeerId } from "../../../protocol/Ids.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { formatOfBody, formats, formatUpTo, tooNew } from "../../../protocol/StoredFormat.ts"
import { Origin } from "../../../protocol/Voters.ts"
import { RaftStorageError, type RaftStorageService } from "../../../services/consensus/RaftStorage.ts"
import { refusalOf } from "../StorageMachine.ts"

export interface Label {
  readonly id: PeerId
  readonly origin: Origin
}

/** MessagePack never uses this byte, so no unlabelled snapshot starts with it. The label's length follows. */
const marker = 0xc1
const prefixBytes = 5
const format = formats.voters
const readLabel = bodyReader(Schema.Struct({ format: formatUpTo(format), id: PeerId, origin: Origin }))

const withLabel = (label: Label, snapshot: Snapshot): Snapshot => {
  const prefix = Buffer.alloc(prefixBytes, marker)
  const body = encodeBody({ format, ...label }, "msgpack")
  prefix.writeUInt32BE(body.length, 1)
  return { ...snapshot, data: concatBytes(prefix, body, snapshot.data) }
}

const refuseNewer = (detail: string | null) =>
  detail === null ? Effect.void : Effect.fail(new RaftStorageError({ reason: "version", detail }))

const splitLabel = Effect.fnUntraced(function*(found: Stored) {
  const { data } = found.snapshot
  if (data[0] !== marker) return { label: null, stored: found }
  const end = prefixBytes + new DataView(data.buffer, data.byteOffset).getUint32(1)
  const body = data.subarray(prefixBytes, end)
  const what = "The voter identity in this runner's data directory"
  yield* refuseNewer(tooNew(what, formatOfBody(body), format))
  const label = readLabel(body)
  if (label === null) {
    return yield* new RaftStorageError({
      reason: "corrupt",
      detail: `${what} is damaged. Start with an empty --data-dir.`
    })
  }
  return {
    label: { id: label.id, origin: label.origin },
    stored: { ...found, snapshot: { ...found.snapshot, data: data.subarray(end) } }
  }
})

/** Separates a log from its label, unless it is from a newer release. */
export const read = (found: Stored) => Effect.tap(splitLabel(found), ({ stored }) => refuseNewer(refusalOf(stored)))

/** A log that is ready to run. */
export interface Opened extends Label {
  readonly stored: Stored
  readonly storage: RaftStorageService
}

const opened = (disk: RaftStorageService, label: Label, stored: Stored): Opened => ({
  ...label,
  stored,
  storage: {
    load: Effect.succeed(stored),
    write: (writes) =>
      disk.write(writes.map((one) => ({ ...one, snapshot: one.snapshot && withLabel(label, one.snapshot) })))
  }
})

export const lastIndexOf = ({ entries, snapshot }: Stored): number =>
  Math.max(entries.at(-1)?.index ?? 0, snapshot.index)

/** Stores the label and `stored` in one write. The entries up to `keepTo` are on the disk already. */
export const write = (disk: RaftStorageService, label: Label, stored: Stored, keepTo = lastIndexOf(stored)) => {
  const log = opened(disk, label, stored)
  const entries = stored.entries.filter(({ index }) => index > keepTo)
  return Effect.as(log.storage.write([{ ...stored, entries, keepTo }]), log)
}

/**
 * Returns null if the disk is empty. A log of an earlier release is given the label that `migrate` makes from its
 * voters. One from a newer release is refused before anything is written to it.
 */
export const load = Effect.fnUntraced(
  function*(disk: RaftStorageService, migrate: (voters: ReadonlyArray<PeerId>) => Label) {
    const found = yield* disk.load
    if (found === null) return null
    const { label, stored } = yield* read(found)
    return label === null
      ? yield* write(disk, migrate(stored.snapshot.configuration.voters), stored)
      : opened(disk, label, stored)
  }
)

/** Starts an empty log. `term` is that of an abandoned log on the same disk, because a stored term never decreases. */
export const begin = (disk: RaftStorageService, label: Label, term: number) =>
  write(disk, label, {
    ...fresh(initial(label.origin.founders.map(({ id }) => id))),
    hardState: { term, vote: null, commit: 0 }
  })
