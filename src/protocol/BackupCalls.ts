/** The requests with which the commands `backup`, `restore`, `rooms discarded`, `rooms recover` and `replay` call a server, and its answers. */
import { Schema } from "effect"
import { Count, Name, RoomId } from "./Ids.ts"
import { type ReplayAnswer, ReplayQuery } from "./MatchReplay.ts"
import { type Discarded, type Restored, Stop, type Unreadable } from "./Operation.ts"

/** Each is the file of an exported room, in one line. */
const Rooms = Schema.Array(Schema.String)
const after = Schema.NullOr(RoomId)

export const requests = {
  "backup": Schema.Struct({ after }),
  /** The matches that `backup` leaves out, because the running version does not continue them. */
  "backup-set-aside": Schema.Struct({ after: Schema.NullOr(Schema.String) }),
  "backup-players": Schema.Struct({ after: Schema.NullOr(Schema.String.pipe(Schema.pattern(/^[0-9a-f]{32}$/))) }),
  "restore-players": Schema.Struct({ players: Schema.Array(Schema.String).pipe(Schema.maxItems(512)) }),
  "stop": Stop.omit("_tag"),
  /** `sample` has the backup's first rooms. With `continues`, the target may have rooms. */
  "check-restore": Schema.Struct({
    game: Name,
    version: Count,
    rooms: Count,
    sample: Rooms,
    continues: Schema.Boolean
  }),
  "restore": Schema.Struct({ rooms: Rooms }),
  "discarded": Schema.Struct({ after }),
  "recover": Schema.Struct({ key: Schema.String, id: Schema.String }),
  "replays": Schema.Struct({ query: ReplayQuery })
}

export type CallName = keyof typeof requests
export type RequestOf<Name extends CallName> = typeof requests[Name]["Type"]

export interface BackupPage<Cursor> {
  readonly rooms: ReadonlyArray<string>
  readonly unreadable: ReadonlyArray<Unreadable>
  readonly next: Cursor | null
}

export interface Answers {
  readonly "backup": BackupPage<RoomId> & { readonly game: string; readonly version: number }
  readonly "backup-set-aside": BackupPage<string>
  readonly "backup-players": { readonly players: ReadonlyArray<string>; readonly next: string | null }
  /** The accounts that already have other data. */
  readonly "restore-players": { readonly taken: ReadonlyArray<string> }
  readonly "stop": { readonly isStopped: boolean }
  readonly "check-restore": object
  readonly "restore": { readonly rooms: ReadonlyArray<{ readonly id: string; readonly result: Restored }> }
  readonly "discarded": { readonly histories: ReadonlyArray<Discarded>; readonly next: RoomId | null }
  readonly "recover": { readonly id: string; readonly isRepeat: boolean }
  readonly "replays": { readonly answer: ReplayAnswer }
}
