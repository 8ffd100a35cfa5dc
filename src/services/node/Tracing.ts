/** Traces a node's messages and decisions over the last 30 s. Tracing is off by default. */
import { Context, type Effect } from "effect"
import type { PeerId } from "../../protocol/Ids.ts"

/** Called synchronously for each message. The sender and the receiver see the same `number`. */
export type Tap = (isSent: boolean, peer: PeerId, number: number, conversation: string, message: object) => void

export class MessageTap
  extends Context.Reference<MessageTap>()("hostless/MessageTap", { defaultValue: (): Tap | null => null })
{}

export interface TracesService {
  /**
   * Returns this node's encoded `NodeRecord` for the last `lastMs`, followed by those of peers that answer within 500
   * ms.
   */
  readonly collect: (lastMs: number) => Effect.Effect<ReadonlyArray<Uint8Array>>
}

export class Traces extends Context.Tag("hostless/Traces")<Traces, TracesService>() {}
