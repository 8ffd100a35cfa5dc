/** Lets the nodes in one browser tell that another has died. Each holds a Web Lock while it runs. */
import { Effect } from "effect"
import type { PeerId } from "../../protocol/Ids.ts"
import { background } from "../../services/node/Supervisor.ts"
import type { NodeLocks } from "../../services/tab/Pairing.ts"

const nameOf = (id: PeerId): string => `hostless-running-${id}`

export const over = (locks: LockManager): NodeLocks => ({
  hold: (self) =>
    background(
      "the node's lock",
      Effect.ignore(Effect.tryPromise((signal) =>
        // A suspended tab that has lost this node to another may still hold its lock.
        locks.request(nameOf(self), { steal: true }, () => new Promise((end) => signal.addEventListener("abort", end)))
      ))
    ),
  death: (peer) =>
    Effect.tryPromise(() => locks.query()).pipe(
      Effect.filterOrFail(({ held = [] }) => held.some(({ name }) => name === nameOf(peer))),
      Effect.tryMapPromise({ try: (_, signal) => locks.request(nameOf(peer), { signal }, () => {}), catch: String }),
      Effect.orElse(() => Effect.never)
    )
})
