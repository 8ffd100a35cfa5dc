/** Handles a conversation's messages in the socket's callback, where waking a fiber would cost more than the work. */
import { Effect, type Scope } from "effect"
import type { Conversation } from "../../../protocol/Conversation.ts"
import { type Envelope, MessageQueues } from "../../../services/MessageQueues.ts"
import { supervised } from "../../../services/node/Supervisor.ts"

/**
 * Becomes the conversation's consumer until the scope closes. `handle` gets all messages that arrived together, and the
 * node stops if it throws. The links must be built on `LinkMesh`, and the conversation must not be one of hints.
 */
export const handleInline = <C extends Conversation>(
  name: string,
  conversation: C,
  handle: (all: ReadonlyArray<Envelope<C>>) => void
): Effect.Effect<void, never, MessageQueues | Scope.Scope> =>
  Effect.flatMap(MessageQueues, (queues) => supervised(name, queues.listen(conversation, handle)))
