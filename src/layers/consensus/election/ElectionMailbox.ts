/** The mailbox loop of an election's fiber. */
import { Effect, type Mailbox } from "effect"
import type { ElectionService } from "../../../services/Election.ts"

/**
 * `run` handles mailbox entries in order, forever. `lastStall` returns when this node's last stall ended. If that is
 * later than `known`, `stalled` runs first, so that the node doubts its own state before it handles anything that
 * arrived during the stall.
 */
export const takeEach = <Mail>(
  mailbox: Mailbox.Mailbox<Mail>,
  known: number,
  lastStall: Effect.Effect<number>,
  stalled: Effect.Effect<unknown>,
  take: (mail: Mail) => Effect.Effect<unknown>
): { readonly run: Effect.Effect<never> } & Required<Pick<ElectionService, "hasNoticed">> => {
  /** The end of the last stall that the election has acted on. It moves only after `stalled` and the entry have run. */
  let knownStall = known
  const run = Effect.gen(function*() {
    while (true) {
      const [batch] = yield* mailbox.takeAll
      for (const mail of batch) {
        const stallEnd = yield* lastStall
        if (stallEnd > knownStall) yield* stalled
        yield* take(mail)
        knownStall = stallEnd
      }
    }
  })
  return { run, hasNoticed: (stallEndMs) => stallEndMs <= knownStall }
}
