/** Access to a journal's files, for deleting matches. It is not part of the public service. */
import { Effect } from "effect"
import type { JournalError, JournalService } from "../../../services/storage/Journal.ts"
import type { Disk } from "./Disk.ts"
import type * as LogFiles from "./LogFiles.ts"

const checkEveryMs = 50

export type WithStorage = JournalService & { readonly storage?: Storage }

export interface Storage {
  readonly disk: Disk
  /** Completes once all events so far have left the write-ahead log. */
  readonly checkpoint: Effect.Effect<void>
  /** The files of the archive that may name the account. */
  readonly mayName: (account: string) => Effect.Effect<ReadonlyArray<string>, JournalError>
  /** Removes a file of the archive. */
  readonly remove: Disk["remove"]
}

/** Null for a journal of another kind. */
export const storageOf = (journal: WithStorage): Storage | null => journal.storage ?? null

export const storageIn = (
  disk: Disk,
  { checkpoints, mayName, remove }: ReturnType<typeof LogFiles.make>,
  request: Effect.Effect<void>
): Storage => ({
  disk,
  mayName,
  remove,
  checkpoint: Effect.gen(function*() {
    for (const { begun } = checkpoints; checkpoints.completed <= begun; yield* Effect.sleep(checkEveryMs)) {
      if (checkpoints.begun === begun) yield* request
    }
  })
})
