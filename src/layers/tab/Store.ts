/** The ordered key-value store in which a tab's node keeps its identity, its journal and its Raft log. */
import { Effect } from "effect"

export type Change =
  | { readonly _tag: "put"; readonly key: string; readonly value: unknown }
  /** Removes the keys from `from` to `to`, both included. */
  | { readonly _tag: "remove"; readonly from: string; readonly to: string }

export interface Store {
  /** The entries whose keys start with the prefix, in order. */
  readonly read: (prefix: string) => Effect.Effect<ReadonlyArray<readonly [key: string, value: unknown]>, Error>
  /** Applies all changes or none. They then survive the tab, and with `isSynced` also a power cut. */
  readonly write: (changes: ReadonlyArray<Change>, isSynced: boolean) => Effect.Effect<void, Error>
}

/** Sorts after every key that starts with the prefix. */
export const endOf = (prefix: string): string => `${prefix}\uffff`

export const put = (key: string, value: unknown): Change => ({ _tag: "put", key, value })
export const removeAll = (prefix: string): Change => ({ _tag: "remove", from: prefix, to: endOf(prefix) })

/** A key that sorts by its number. */
export const numbered = (prefix: string, number: number): string => prefix + String(number).padStart(16, "0")

/** A store that lasts as long as the object. */
export const inMemory = (): Store => {
  const entries = new Map<string, unknown>()
  return {
    read: (prefix) =>
      Effect.sync(() => [...entries].filter(([key]) => key.startsWith(prefix)).sort(([a], [b]) => a < b ? -1 : 1)),
    write: (changes) =>
      Effect.sync(() => {
        for (const change of changes) {
          if (change._tag === "put") entries.set(change.key, change.value)
          else for (const key of entries.keys()) if (key >= change.from && key <= change.to) entries.delete(key)
        }
      })
  }
}
