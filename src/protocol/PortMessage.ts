/** The body of a `backend` message: a backend's call on its way to the host, or the host's request to a peer. */
import { Schema } from "effect"
import { Account } from "./Account.ts"
import { ArchiveQuery } from "./ArchiveQuery.ts"
import { bucketCount, Deletion, MatchRef, perBucketMax } from "./Deletion.ts"
import { RoomSnapshot } from "./Event.ts"
import { Count, RoomId } from "./Ids.ts"
import { Listing, RoomStatus } from "./Listing.ts"
import { Operation, Outcome, Stop } from "./Operation.ts"
import { optional } from "./Optional.ts"
import { ChangeAnswer, RoomChange } from "./RoomChange.ts"
import { FailureQuery, SavedFailure } from "./SavedFailure.ts"

const Deletions = Schema.Array(Deletion).pipe(Schema.maxItems(perBucketMax))

/** The matches that have had this name, or in which this account has had a seat. */
const Search = Schema.Union(Schema.Struct({ room: RoomId }), Schema.Struct({ account: Account.fields.id }))
export type Search = typeof Search.Type

const Request = Schema.Union(
  // To the host. See `RoomPort`.
  Schema.TaggedStruct("change", { room: RoomId, change: RoomChange }),
  Schema.TaggedStruct("read", { room: RoomId }),
  Schema.TaggedStruct("list", { query: Schema.Struct({ ...ArchiveQuery.fields, status: optional(RoomStatus) }) }),
  Schema.TaggedStruct("purge", { room: RoomId }),
  Schema.TaggedStruct("purge-history", { account: Account.fields.id, dryRun: Schema.Boolean }),
  Schema.TaggedStruct("recent", { room: RoomId }),
  Schema.TaggedStruct("failures", { query: FailureQuery }),
  Schema.TaggedStruct("operate", { operation: Operation }),
  // From the host. A peer answers only while it accepts the host's reign.
  Schema.TaggedStruct("confirm", {}),
  Schema.TaggedStruct("own-stop", { stop: Stop }),
  Schema.TaggedStruct("search", { search: Search }),
  /** These matches go on without the account. The peer removes their history. */
  Schema.TaggedStruct("forget", { account: Account.fields.id, matches: Schema.Array(MatchRef) }),
  Schema.TaggedStruct("own-failures", { query: FailureQuery }),
  /** The peer stores these, and returns its own of `bucket`. */
  Schema.TaggedStruct("deletions", {
    deletions: Deletions,
    bucket: optional(Schema.Int.pipe(Schema.between(0, bucketCount - 1)))
  })
)
export type Request = typeof Request.Type
export type RequestOf<T extends Request["_tag"]> = Extract<Request, { readonly _tag: T }>

/** Each request's reply has that request's tag, or else is `failed`. */
const Reply = Schema.Union(
  Schema.TaggedStruct("change", { result: ChangeAnswer }),
  Schema.TaggedStruct("read", {
    result: Schema.NullOr(Schema.Struct({ state: RoomSnapshot, version: Count, isAwake: Schema.Boolean }))
  }),
  Schema.TaggedStruct("list", {
    result: Schema.Struct({
      rooms: Schema.Array(Schema.Struct({ room: RoomId, listing: Listing, isAwake: Schema.Boolean })),
      next: Schema.NullOr(RoomId)
    })
  }),
  Schema.TaggedStruct("purge", { result: Schema.Struct({ existed: Schema.Boolean }) }),
  Schema.TaggedStruct("purge-history", { result: Schema.Array(RoomId) }),
  Schema.TaggedStruct("recent", { result: Schema.NullOr(Schema.Uint8ArrayFromSelf) }),
  Schema.TaggedStruct("failures", { result: Schema.Array(SavedFailure) }),
  Schema.TaggedStruct("own-failures", { result: Schema.Array(SavedFailure) }),
  Schema.TaggedStruct("operate", { result: Outcome }),
  Schema.TaggedStruct("own-stop", { result: Schema.Boolean }),
  Schema.TaggedStruct("confirm", { result: Schema.Null }),
  Schema.TaggedStruct("forget", { result: Schema.Null }),
  Schema.TaggedStruct("search", { result: Schema.Array(MatchRef) }),
  Schema.TaggedStruct("deletions", {
    result: Schema.Struct({
      deletions: Deletions,
      hashes: Schema.Array(Count).pipe(Schema.itemsCount(bucketCount)),
      /** False if the peer's disk has failed, so that it has them only in memory. */
      isStored: Schema.Boolean
    })
  }),
  Schema.TaggedStruct("failed", {
    reason: Schema.Literal("invalid", "unavailable", "unreadable", "unsupported"),
    detail: Schema.String
  })
)
export type Reply = typeof Reply.Type
export type ResultOf<T extends Request["_tag"]> = Extract<Exclude<Reply, Failed>, { readonly _tag: T }>["result"]
export type Failed = Extract<Reply, { readonly _tag: "failed" }>

export const failed = (reason: Failed["reason"], detail: string): Failed => ({ _tag: "failed", reason, detail })

export const PortMessage = Schema.Union(
  Schema.TaggedStruct("request", { id: Count, request: Request }),
  Schema.TaggedStruct("reply", { id: Count, reply: Reply })
)
export type PortMessage = typeof PortMessage.Type
