/** The part of discovery that clients use too. It is apart from the datagrams, which a page need not download. */
import { Schema } from "effect"
import { Name } from "./Ids.ts"

/** Raise it with every change to a message. It is the only check between releases: in announcements, handshakes and sessions. */
export const protocolVersion = 4

export const Port = Schema.Int.pipe(Schema.between(1, 65535))

/** A node that announces itself but cannot be linked to, most likely because of a firewall. */
export const Unanswered = Schema.Struct({
  name: Name,
  /** The address that its announcement came from. */
  address: Schema.String,
  /** The `HOST:PORT` at which it could reach this node. */
  here: Schema.String,
  /** Whether connections to it succeed, which rules out a firewall. */
  connects: Schema.Boolean
})
export type Unanswered = typeof Unanswered.Type
