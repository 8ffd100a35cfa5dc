import type { Reason } from "../../../protocol/EventRelay.ts"
import type { Channel, Client } from "./Channel.ts"

/** The actions that the relay's state machine returns. Lines have no line ending. */
export type Output =
  /** Send a line to one client. A newer line with the same key may replace it. */
  | { readonly _tag: "tell"; readonly to: Client; readonly line: string; readonly key: string | null }
  /** Broadcast to a channel: `toMembers` to members, and `toPlain`, if set, to plain clients and listeners. */
  | {
    readonly _tag: "cast"
    readonly channel: Channel
    readonly except: Client | null
    readonly toMembers: string
    readonly toPlain: string | null
    readonly key: string | null
  }
  /** A line was refused, and the client has been notified. */
  | { readonly _tag: "refused"; readonly client: Client; readonly reason: Reason; readonly detail: string }
  /** Close the client's connection. It and the other clients have already been notified. */
  | { readonly _tag: "end"; readonly client: Client; readonly reason: Reason; readonly detail: string }
