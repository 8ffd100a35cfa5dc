/**
 * The binary messages with which `hostless meet` carries encrypted frames, and acts as a witness. They share the WebSocket with the Nostr
 * protocol. The server speaks first, so a relay that does not know them never receives one.
 */
import { Schema } from "effect"
import { Endpoint, Packet } from "./Meeting.ts"
import { Nonce, WitnessRequest } from "./Pair.ts"
import { bodyReader } from "./Reading.ts"
import { FrameQuota } from "./Routes.ts"

export const ToServer = Schema.Union(
  /** The sender's endpoint, and a secret token that is the same when it reconnects. */
  Schema.Tuple(Schema.Literal("join"), Endpoint, Nonce),
  Schema.Tuple(Schema.Literal("send"), Endpoint, Packet),
  WitnessRequest
)
export type ToServer = typeof ToServer.Type

export const FromServer = Schema.Union(
  Schema.Tuple(Schema.Literal("frame"), Endpoint, Packet),
  Schema.Tuple(Schema.Literal("welcome", "quota"), FrameQuota),
  /** Names this run of the server. */
  Schema.Tuple(Schema.Literal("witness"), Nonce),
  /** Names the pair. */
  Schema.Tuple(Schema.Literal("granted"), Nonce)
)
export type FromServer = typeof FromServer.Type

export const readToServer = bodyReader(ToServer)
export const readFromServer = bodyReader(FromServer)
