/** A node's trace of its last 30 s: what it has said and heard, and what it made of that. Without one, which is the default, nothing is kept. */
import { Context, type Effect } from "effect"
import type { PeerId } from "../protocol/Ids.ts"

/** Told of each message, synchronously. `number` is the same at both of its ends. */
export type Tap = (isSent: boolean, peer: PeerId, number: number, conversation: string, message: object) => void

export class MessageTap
  extends Context.Reference<MessageTap>()("hostless/MessageTap", { defaultValue: (): Tap | null => null })
{}

export interface TracesService {
  /** This node's `NodeRecord` of the last so many milliseconds, encoded; then those of the peers that answer within half a second. */
  readonly collect: (lastMs: number) => Effect.Effect<ReadonlyArray<Uint8Array>>
}

export class Traces extends Context.Tag("hostless/Traces")<Traces, TracesService>() {}
