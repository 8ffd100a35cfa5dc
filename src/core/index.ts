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
export { invariants as bullyInvariants } from "./bully/Invariants.ts"
export * as Bully from "./bully/State.ts"
export { step as bullyStep } from "./bully/Step.ts"
export { type BitReader, BitWriter, readAll, Unreadable } from "./codec/Bits.ts"
export * as Codec from "./codec/Codec.ts"
export { compileEvents, type EventsCodec } from "./codec/Events.ts"
export * as EventRelayClient from "./eventrelay/ClientLoop.ts"
export type { Message as RaftMessage } from "./raft/Message.ts"
export type { Options as RaftOptions } from "./raft/Options.ts"
export type { Output as RaftOutput } from "./raft/Output.ts"
export { Raft } from "./raft/Raft.ts"
export { diff as diffReplays, type Parting } from "./replay/Diff.ts"
export * as Replay from "./replay/Replay.ts"
export { ReplayCursor } from "./replay/ReplayCursor.ts"
export { type Flaw, verify as verifyReplay } from "./replay/Verify.ts"
export * as Course from "./smoothing/Course.ts"
export type { Sample } from "./smoothing/History.ts"
export {
  foreseenMsMax,
  type Method,
  methods,
  RemoteObject,
  type RemoteObjectSettings
} from "./smoothing/RemoteObject.ts"
export { FadingErrors, type Point, type Points, Smoothing, type SmoothingSettings } from "./smoothing/Smoothing.ts"
