/**
 * The schemas of all messages between nodes and clients.
 * @example
 * ```ts
 * import { Schema } from "effect"
 * import { Status } from "hostless/protocol"
 *
 * const hostOf = (json: unknown) => Schema.decodeUnknownSync(Status.Status)(json).host
 * ```
 */
export * as Action from "./Action.ts"
export type { Announced } from "./Announced.ts"
export * as Bully from "./Bully.ts"
export * as Conversation from "./Conversation.ts"
export type { MessageOf } from "./Conversation.ts"
export * as Discovery from "./Discovery.ts"
export * as Event from "./Event.ts"
export * as EventRelay from "./EventRelay.ts"
export * as Frame from "./Frame.ts"
export * as Handshake from "./Handshake.ts"
export * as Heartbeat from "./Heartbeat.ts"
export {
  Clock,
  Count,
  countMax,
  Epoch,
  GroupId,
  InputNumber,
  mainRoom,
  Name,
  nameOf,
  PeerId,
  Profile,
  readable,
  RoomId,
  RoomSecret,
  roomText,
  SeatId,
  seatIdMax,
  SeatToken,
  Seq,
  TokenHash
} from "./Ids.ts"
export * as Input from "./Input.ts"
export * as Invitation from "./Invitation.ts"
export * as KeyValue from "./KeyValue.ts"
export { Act, RoomOptions } from "./Match.ts"
export { usualPorts } from "./Ports.ts"
export * as Raft from "./Raft.ts"
export * as Reign from "./Reign.ts"
export * as Replication from "./Replication.ts"
export { roomIdOf } from "./RoomName.ts"
export * as Session from "./Session.ts"
export * as Status from "./Status.ts"
export * as View from "./View.ts"
