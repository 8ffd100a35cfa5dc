/**
 * The pure algorithms (elections, Raft, the codec, replays and smoothing), which use no clock, network or disk.
 * @example
 * ```ts
 * import { Schema } from "effect"
 * import { BitWriter, Codec, readAll } from "hostless/core"
 *
 * const codec = Codec.compile(Schema.Struct({ x: Schema.Int, y: Schema.Int }))
 * const base = { x: 1, y: 2 }
 * const out = new BitWriter()
 * codec.write(out, { x: 1, y: 3 }, base)
 * readAll(out.taken(), (from) => codec.read(from, base)) // { x: 1, y: 3 }
 * ```
 */
export type { Sample } from "./client/smoothing/History.ts"
export { type Method, RemoteObject, type RemoteObjectSettings } from "./client/smoothing/RemoteObject.ts"
export { type Point, type Points, Smoothing, type SmoothingSettings } from "./client/smoothing/Smoothing.ts"
export { type BitReader, BitWriter, readAll, Unreadable } from "./data/codec/Bits.ts"
export * as Codec from "./data/codec/Codec.ts"
export { diff as diffReplays, type Parting } from "./diagnosis/replay/Diff.ts"
export * as Replay from "./diagnosis/replay/Replay.ts"
export { ReplayCursor } from "./diagnosis/replay/ReplayCursor.ts"
export { type Flaw, verify as verifyReplay } from "./diagnosis/replay/Verify.ts"
export * as EventRelayClient from "./network/eventrelay/ClientLoop.ts"
export type { Message as RaftMessage } from "./raft/Message.ts"
export type { Options as RaftOptions } from "./raft/Options.ts"
export type { Output as RaftOutput } from "./raft/Output.ts"
export { Raft } from "./raft/Raft.ts"
