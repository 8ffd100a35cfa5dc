/** The directory of sleeping rooms, which has too many files to ask for the size of each. */
import { Effect } from "effect"
import type { JournalError } from "../../../services/storage/Journal.ts"
import type { Disk } from "../journal/Disk.ts"

export const namesIn = ({ list, names }: Disk): Effect.Effect<ReadonlyArray<string>, JournalError> =>
  names ?? Effect.map(list, (files) => files.map(({ name }) => name))

/** A disk that lists only the given files, and those that are created through it. */
export const narrowed = (directory: Disk, given: Iterable<string>): Disk => {
  const names = new Set(given)
  return {
    ...directory,
    names: Effect.sync(() => [...names]),
    list: Effect.suspend(() =>
      directory.describe?.(names) ?? Effect.map(directory.list, (files) => files.filter(({ name }) => names.has(name)))
    ),
    append: (name, bytes) => Effect.zipRight(Effect.sync(() => names.add(name)), directory.append(name, bytes)),
    remove: (name) => Effect.map(directory.remove(name), () => void names.delete(name))
  }
}
