/** The requests with which the commands `backup`, `restore`, `rehearse`, `rooms discarded`, `rooms recover` and `replay` call a server, and its answers. */
import { Schema } from "effect"
import { Nonce } from "./Handshake.ts"
import { Count, Name, RoomId } from "./Ids.ts"
import { type ReplayAnswer, ReplayQuery } from "./MatchReplay.ts"
import { type Discarded, Stop, type Unreadable } from "./Operation.ts"
import type { BackupCounts } from "./Registry.ts"
import { PageRequest, type RestoredPage, SnapshotRef } from "./StorageCalls.ts"
import { type SignIn, SignIns, StoreName } from "./Stores.ts"

const Lines = Schema.Array(Schema.String)
/** Null on peers, which have no snapshots. */
const snapshot = Schema.NullOr(SnapshotRef)

export const requests = {
  "backup-begin": Schema.Struct({}),
  "backup": Schema.Struct({ snapshot, ...PageRequest.fields }),
  "backup-end": Schema.Struct({ snapshot }),
  "stop": Stop.omit("_tag"),
  /** `sample` has the backup's first rooms. With `continues`, the target may have what an earlier restore of it has left. */
  "restore-begin": Schema.Struct({
    backup: Nonce,
    game: Name,
    version: Count,
    rooms: Count,
    players: Count,
    signIns: SignIns,
    sample: Lines,
    continues: Schema.Boolean
  }),
  "restore": Schema.Struct({ store: StoreName, lines: Lines }),
  "restore-end": Schema.Struct({ backup: Nonce }),
  "discarded": Schema.Struct({ after: Schema.NullOr(RoomId) }),
  "recover": Schema.Struct({ key: Schema.String, id: Schema.String }),
  "replays": Schema.Struct({ query: ReplayQuery })
}

export type CallName = keyof typeof requests
export type RequestOf<Name extends CallName> = typeof requests[Name]["Type"]

/** What a backup does not hold. */
export type LeftOut = "replays" | "expired" | "discarded"

/** Some lines of one store. A page may be empty without being the last. */
export interface BackupPage {
  readonly lines: ReadonlyArray<string>
  /** How many of the lines are matches that the running version does not continue. */
  readonly setAside: number
  readonly unreadable: ReadonlyArray<Unreadable>
  readonly leftOut: Readonly<Partial<Record<LeftOut, number>>>
  readonly next: string | null
}

export const emptyPage: BackupPage = { lines: [], setAside: 0, unreadable: [], leftOut: {}, next: null }

export interface Answers {
  readonly "backup-begin": {
    readonly game: string
    readonly version: number
    /** Random ids. Two backups are of one storage or peer cluster if they share one. */
    readonly origins: ReadonlyArray<string>
    readonly signIns: ReadonlyArray<SignIn>
    /** They include this backup, unless the storage cannot write. Peers have none. */
    readonly backups: BackupCounts
    /** Whether `--stop` is in force. */
    readonly isStopped: boolean
    readonly snapshot: SnapshotRef | null
  }
  /** A text says why the snapshot is no longer open. The backup then has to begin again. */
  readonly "backup": { readonly page: BackupPage | string }
  readonly "backup-end": object
  readonly "stop": { readonly isStopped: boolean }
  /** `lacks` has the backup's ways to sign in that the server lacks. With `isDone`, there is nothing to continue. */
  readonly "restore-begin": { readonly lacks: ReadonlyArray<SignIn>; readonly isDone: boolean }
  readonly "restore": RestoredPage
  readonly "restore-end": object
  readonly "discarded": { readonly histories: ReadonlyArray<Discarded>; readonly next: RoomId | null }
  readonly "recover": { readonly id: string; readonly isRepeat: boolean }
  readonly "replays": { readonly answer: ReplayAnswer }
}
