/** The messages between a tab and the replica that serves its page. The tab numbers its page's connections with `id`. */
import { Schema } from "effect"
import { Count, Profile, RoomId, SeatToken } from "./Ids.ts"
import { BotLevel } from "./SessionRequests.ts"

export const SavedBot = Schema.Struct({
  game: Schema.String,
  room: RoomId,
  token: SeatToken,
  profile: Profile,
  level: BotLevel
})
export type SavedBot = typeof SavedBot.Type

export const botsMax = 64
const Bots = Schema.Array(SavedBot).pipe(Schema.maxItems(botsMax))

/** Part of a session's message: the connection, the bytes, and whether they are the last. Every view is one of these. */
const Piece = Schema.Tuple(Count, Schema.Uint8ArrayFromSelf, Schema.Boolean)
export type Piece = typeof Piece.Type

export const ToReplica = Schema.Union(
  Piece,
  Schema.TaggedStruct("open", { id: Count }),
  Schema.TaggedStruct("pong", { id: Count }),
  /** The page has read this many more bytes. */
  Schema.TaggedStruct("read", { id: Count, bytes: Count }),
  /** A page that `isMoving` continues at another replica, so its player is not away. */
  Schema.TaggedStruct("close", { id: Count, isMoving: Schema.Boolean }),
  /** The bots to run for this tab, or null because they move to another replica. */
  Schema.TaggedStruct("bots", { bots: Schema.NullOr(Bots) })
)
export type ToReplica = typeof ToReplica.Type

export const FromReplica = Schema.Union(
  Piece,
  Schema.TaggedStruct("ping", { id: Count }),
  Schema.TaggedStruct("closed", { id: Count }),
  /** The tab's bots have changed. */
  Schema.TaggedStruct("bots", { bots: Bots }),
  /** The replica has closed the tab's connections and stopped its bots. */
  Schema.TaggedStruct("dismissed", {}),
  /** The replica is about to stop its engine. */
  Schema.TaggedStruct("leaving", {})
)
export type FromReplica = typeof FromReplica.Type

export const isPiece = (message: ToReplica | FromReplica): message is Piece => Array.isArray(message)

/** Sent in either direction after a silence. */
export const Probe = Schema.Literal("probe", "answer")
