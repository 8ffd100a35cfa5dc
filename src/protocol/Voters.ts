/**
 * The voters of a cluster whose runners keep its storage in a Raft log. A runner has two ids: its `peerId` belongs to
 * its advertised address, and its voter `id` to its disk.
 */
import { Schema } from "effect"
import { IpAddress, Port } from "./Discovery.ts"
import { Count, GroupId, Name, PeerId } from "./Ids.ts"
import { optional } from "./Optional.ts"
import { Configuration } from "./Raft.ts"

/** Enough for 64 voters and a successor for each. */
const upTo = <A, I>(item: Schema.Schema<A, I>) => Schema.Array(item).pipe(Schema.maxItems(128))

/** A runner and its disk. `name` and `place` are null if the runner has never been seen. */
export const Runner = Schema.Struct({
  id: PeerId,
  peerId: PeerId,
  name: Schema.NullOr(Name),
  place: Schema.NullOr(Schema.Struct({ address: IpAddress, port: Port })),
  /** Its entry in `--storage`, as `HOST:PORT`. A name there outlasts a change of address. */
  listedAs: optional(Schema.String.pipe(Schema.maxLength(264)))
})
export type Runner = typeof Runner.Type

export const RosterEntry = Schema.Struct({
  ...Runner.fields,
  /** Whether the runner is to stop voting. Otherwise it votes, or is to start. */
  isLeaving: Schema.Boolean,
  /** The voter id that must be promoted for this one to leave. */
  successor: Schema.NullOr(PeerId)
})
export type RosterEntry = typeof RosterEntry.Type

/** The runners that should vote, and where they are. Leaders change the Raft configuration until it matches. */
export const Roster = upTo(RosterEntry)
export type Roster = typeof Roster.Type

/** What tells a cluster apart from others with the same name: an id drawn at its founding, and the founder's address. */
export const Founding = Schema.Struct({ id: GroupId, by: Name })
export type Founding = typeof Founding.Type

export const Origin = Schema.Struct({
  ...Founding.fields,
  /** The first Raft configuration. */
  founders: upTo(Runner),
  /** The cluster whose log this one continues, after a forced recovery. */
  recovers: optional(GroupId)
})
export type Origin = typeof Origin.Type

/** The state of a runner's copy of the log. `leader` is a voter id. */
export const LogReport = Schema.Struct({
  origin: Origin,
  /** True until the first entry arrives. */
  isEmpty: Schema.Boolean,
  term: Count,
  leader: Schema.NullOr(PeerId),
  configuration: Configuration,
  configurationIndex: Count,
  /** Whether the configuration is committed, and not a joint one. */
  isSettled: Schema.Boolean,
  roster: Roster
})
export type LogReport = typeof LogReport.Type

/** What a runner reports to its peers, on request and after each change. */
export const Presence = Schema.TaggedStruct("presence", {
  self: Runner,
  /** The runners in its `--storage` list, sorted. */
  list: upTo(PeerId),
  hasDisk: Schema.Boolean,
  /** The cluster that it belongs to, once it has found one. */
  cluster: Schema.NullOr(Founding),
  log: Schema.NullOr(LogReport)
})
export type Presence = typeof Presence.Type

export const VotersMessage = Schema.Union(Presence, Schema.TaggedStruct("ask", {}))

/** A runner's name, address, address and port, peer id or voter id. */
const Named = Schema.String.pipe(Schema.minLength(1), Schema.maxLength(256))

/** An operator's request. */
export const VoterChange = Schema.Union(
  Schema.TaggedStruct("add", { runner: Named }),
  Schema.TaggedStruct("remove", { voter: Named }),
  Schema.TaggedStruct("replace", { voter: Named, by: Named })
)
export type VoterChange = typeof VoterChange.Type

/** The voters and learners, as seen from one runner or gateway. */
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
