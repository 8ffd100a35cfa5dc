/** The voters of durable servers, as an operator sees and changes them. */
import { Schema } from "effect"
import { Count, GroupId, PeerId } from "./Ids.ts"
import { optional } from "./Optional.ts"

/** Enough for 64 voters and a successor for each. */
const upTo = <A, I>(item: Schema.Schema<A, I>) => Schema.Array(item).pipe(Schema.maxItems(128))

/** A server's name, id or IP address. */
const Named = Schema.String.pipe(Schema.minLength(1), Schema.maxLength(256))

/** An operator's request. */
export const VoterChange = Schema.Union(
  Schema.TaggedStruct("add", { runner: Named }),
  Schema.TaggedStruct("remove", { voter: Named }),
  Schema.TaggedStruct("replace", { voter: Named, by: Named })
)
export type VoterChange = typeof VoterChange.Type

/** The voters and learners, as seen from one server. */
export const VotersStatus = Schema.Struct({
  /** The id that the cluster was given at its founding. */
  cluster: GroupId,
  /** The leader's `peerId`. */
  leader: Schema.NullOr(PeerId),
  term: Count,
  /** How many more voters may fail. Negative if no majority is up. */
  survives: Schema.Int,
  /** Whether a voter is being added, removed or replaced. */
  isChanging: Schema.Boolean,
  /** Set while this process meets a separately founded cluster. It names both, and says what to do. */
  conflict: optional(Schema.String),
  members: upTo(Schema.Struct({
    id: PeerId,
    peerId: PeerId,
    name: Schema.String,
    /** `HOST:PORT`. */
    address: Schema.NullOr(Schema.String),
    role: Schema.Literal("voter", "learner"),
    isLeader: Schema.Boolean,
    isUp: Schema.Boolean,
    isLeaving: Schema.Boolean
  }))
})
export type VotersStatus = typeof VotersStatus.Type
