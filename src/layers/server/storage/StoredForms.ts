/** The forms in which both cluster storages keep registries and listings, and the checks on what they read back. */
import { Either, Schema } from "effect"
import { encodeBody } from "../../../protocol/Frame.ts"
import { RoomId } from "../../../protocol/Ids.ts"
import { Listing } from "../../../protocol/Listing.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { DueRoom, type JournalRow, ListedRoom, Registry, SearchPage, ShardGroup } from "../../../protocol/Registry.ts"
import { formats, tooNew, Versioned } from "../../../protocol/StoredFormat.ts"
import { decoder, guard } from "../../../protocol/Validation.ts"
import { ClusterStorageError, type StorageContents } from "../../../services/cluster/ClusterStorage.ts"

export const refused = (detail: string): ClusterStorageError => new ClusterStorageError({ reason: "refused", detail })

/** One room's rows in one group. */
export type GroupJournal = readonly [group: string, rows: ReadonlyArray<JournalRow>]

/** An encoded listing, and the parts of it that are indexed. */
export interface StoredListing {
  readonly wakeAtMs: number | null
  readonly accounts: ReadonlyArray<string>
  readonly bytes: Uint8Array
}

const none = new Uint8Array()

export const storedListing = (listing: Listing): StoredListing => ({
  wakeAtMs: listing.wakeAtMs,
  accounts: listing.players.flatMap(({ id }) => id ?? []),
  // A listing without a time only removes the stored one.
  bytes: listing.wakeAtMs === null ? none : encodeBody(listing, "msgpack")
})

export const registryJson = (registry: Registry): string => JSON.stringify({ format: 1, ...registry })

/** A room's rows, of which only the last carries a listing. */
export const rowsOf = ({ listing, rows }: StorageContents["rooms"][number]): ReadonlyArray<JournalRow> =>
  rows.map(({ erases: _, listing: __, ...row }, at) => at === rows.length - 1 && listing ? { ...row, listing } : row)

export interface ListedRow {
  readonly room: string
  readonly listing: Uint8Array
}

/** A name that a search has examined. It appears once for each group that matches, or else once without a group. */
export interface FoundRow {
  readonly group: string | null
  readonly room: string
  readonly listing: Uint8Array | null
}

const readListing = bodyReader(Listing)
const isVersioned = guard(Versioned)

/** `place` names the storage. Data that fails a check is refused with the message `unreadable`. */
export const readersOf = (place: string, unreadable: string) => {
  const checked = <A, I>(schema: Schema.Schema<A, I>) => {
    const decode = decoder(schema)
    return (value: unknown): Either.Either<A, ClusterStorageError> =>
      Either.mapLeft(decode(value), () => refused(unreadable))
  }
  const asRegistry = checked(Registry)
  const asListed = checked(Schema.Array(ListedRoom))
  const asPage = checked(SearchPage)
  return {
    checked,
    registry: (value: unknown): Either.Either<Registry, ClusterStorageError> => {
      const detail = tooNew(`The cluster registry in ${place}`, isVersioned(value) ? value.format : 1, formats.registry)
      return detail === null ? asRegistry(value) : Either.left(refused(detail))
    },
    groups: checked(Schema.Array(ShardGroup)),
    due: checked(Schema.Array(DueRoom)),
    names: checked(Schema.Array(RoomId)),
    listed: (rows: ReadonlyArray<ListedRow>) =>
      asListed(rows.map(({ listing, room }) => ({ room, listing: readListing(listing) }))),
    /** A damaged listing counts as missing, so that the room itself is read. */
    page: (rows: ReadonlyArray<FoundRow>, limit: number) =>
      asPage({
        found: rows.flatMap(({ group, listing: bytes, room }) => {
          const listing = bytes === null ? null : readListing(bytes)
          return group === null ? [] : { group, room, ...(listing && { listing }) }
        }),
        next: [...new Set(rows.map(({ room }) => room))][limit - 1] ?? null
      })
  }
}
