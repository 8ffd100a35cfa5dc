/**
 * The conversations (sub-protocols) on a link, with their schemas and delivery classes. A frame is `[conversation,
 * message]`.
 */
import type { Schema } from "effect"
import { BullyMessage } from "./Bully.ts"
import { GroupMessage } from "./Group.ts"
import { HandshakeMessage } from "./Handshake.ts"
import { Heartbeat } from "./Heartbeat.ts"
import { InputMessage } from "./Input.ts"
import { LeadershipMessage } from "./Leadership.ts"
import { PairMessage } from "./Pair.ts"
import { RaftFrame } from "./Raft.ts"
import { RelayMessage, RoutesMessage } from "./Relay.ts"
import { ProgressMessage, ReplicationMessage, SyncMessage } from "./Replication.ts"
import { CallMessage, ShardMessage } from "./Shards.ts"

/**
 * How a conversation's messages are queued.
 * - `control`: never dropped. A peer that cannot keep up is disconnected.
 * - `replication`: reliable, ordered and never conflated. A peer that falls behind gets a snapshot instead.
 * - `input`: rate-limited. Excess messages are dropped, and the client resends them until they are acknowledged.
 * - `hint`: may be dropped at any time, because the latest message supersedes earlier ones.
 */
export type DeliveryClass = "control" | "replication" | "input" | "hint"

// Without this annotation, the declaration file would repeat every schema in full.
export const conversations: {
  readonly handshake: { readonly schema: typeof HandshakeMessage; readonly delivery: "control" }
  readonly beat: { readonly schema: typeof Heartbeat; readonly delivery: "hint" }
  readonly bully: { readonly schema: typeof BullyMessage; readonly delivery: "control" }
  readonly sync: { readonly schema: typeof SyncMessage; readonly delivery: "control" }
  readonly progress: { readonly schema: typeof ProgressMessage; readonly delivery: "control" }
  readonly replication: { readonly schema: typeof ReplicationMessage; readonly delivery: "replication" }
  readonly input: { readonly schema: typeof InputMessage; readonly delivery: "input" }
  readonly relay: { readonly schema: typeof RelayMessage; readonly delivery: "replication" }
  readonly ways: { readonly schema: typeof RoutesMessage; readonly delivery: "control" }
  readonly raft: { readonly schema: typeof RaftFrame; readonly delivery: "replication" }
  readonly shards: { readonly schema: typeof ShardMessage; readonly delivery: "replication" }
  readonly call: { readonly schema: typeof CallMessage; readonly delivery: "replication" }
  readonly group: { readonly schema: typeof GroupMessage; readonly delivery: "control" }
  readonly leadership: { readonly schema: typeof LeadershipMessage; readonly delivery: "control" }
  readonly pair: { readonly schema: typeof PairMessage; readonly delivery: "control" }
} = {
  handshake: { schema: HandshakeMessage, delivery: "control" },
  beat: { schema: Heartbeat, delivery: "hint" },
  bully: { schema: BullyMessage, delivery: "control" },
  sync: { schema: SyncMessage, delivery: "control" },
  progress: { schema: ProgressMessage, delivery: "control" },
  replication: { schema: ReplicationMessage, delivery: "replication" },
  input: { schema: InputMessage, delivery: "input" },
  relay: { schema: RelayMessage, delivery: "replication" },
  ways: { schema: RoutesMessage, delivery: "control" },
  // All Raft messages share one queue, so that a vote cannot overtake the entries it refers to. Most of the traffic is
  // entries, which must not use the space reserved for control messages. Raft's own windows bound it, and Raft
  // tolerates lost messages.
  raft: { schema: RaftFrame, delivery: "replication" },
  shards: { schema: ShardMessage, delivery: "replication" },
  call: { schema: CallMessage, delivery: "replication" },
  group: { schema: GroupMessage, delivery: "control" },
  leadership: { schema: LeadershipMessage, delivery: "control" },
  pair: { schema: PairMessage, delivery: "control" }
  // oxlint-disable-next-line typescript/no-explicit-any -- any schema will do here
} as const satisfies Record<string, { readonly schema: Schema.Schema<any, any>; readonly delivery: DeliveryClass }>

export type Conversation = keyof typeof conversations
export type MessageOf<C extends Conversation> = (typeof conversations)[C]["schema"]["Type"]

export const deliveryOf = (conversation: Conversation): DeliveryClass => conversations[conversation].delivery

export const isConversation = (name: unknown): name is Conversation =>
  typeof name === "string" && Object.hasOwn(conversations, name)
