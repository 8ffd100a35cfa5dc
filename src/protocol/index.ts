/**
 * The ids, schemas and types that the services take and return. The messages between nodes are private.
 * @example
 * ```ts
 * import { Schema } from "effect"
 * import { Status } from "hostless/protocol"
 *
 * const hostOf = (json: unknown) => Schema.decodeUnknownSync(Status.Status)(json).host
 * ```
 */
export type { Announced } from "./Announced.ts"
export type { Conversation, MessageOf } from "./Conversation.ts"
export type { Announcement } from "./Discovery.ts"
export * as Event from "./Event.ts"
export * as EventRelay from "./EventRelay.ts"
export {
  Clock,
  Epoch,
  GroupId,
  InputNumber,
  mainRoom,
  Name,
  PeerId,
  Profile,
  RoomId,
  SeatId,
  SeatToken,
  Seq,
  TokenHash
} from "./Ids.ts"
export type { NumberedInput } from "./Input.ts"
export * as Invitation from "./Invitation.ts"
export { Act, RoomOptions } from "./Match.ts"
export type { Reign, ReignRef } from "./Reign.ts"
export { roomIdOf } from "./RoomName.ts"
export * as Status from "./Status.ts"
export type { OwnView, RoomView } from "./View.ts"
