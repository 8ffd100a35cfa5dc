/**
 * The messages between nodes. They are those of `protocol/Raft`, but with complete entries and with a snapshot in one
 * piece.
 */
import type { Append, RaftMessage } from "../../protocol/Raft.ts"
import type { Entry, Snapshot } from "./Entry.ts"

export type Message =
  | Exclude<RaftMessage, { readonly _tag: "append" | "snapshot-part" | "snapshot-received" | "proposals" | "declined" }>
  | Omit<typeof Append.Type, "entries"> & { readonly entries: ReadonlyArray<Entry> }
  /** Sent in place of entries that the leader has compacted (section 7). */
  | { readonly _tag: "snapshot"; readonly term: number; readonly snapshot: Snapshot }

export type MessageOf<Tag extends Message["_tag"]> = Extract<Message, { readonly _tag: Tag }>
