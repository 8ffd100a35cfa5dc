/**
 * A database in virtual time. It can be slow or unreachable, and may execute a request long after the sender has given
 * up.
 */
import { Effect, Layer } from "effect"
import { Store } from "../../../core/cluster/Store.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { ClusterStorage, type ClusterStorageService } from "../../../services/cluster/ClusterStorage.ts"
import type { VirtualClock } from "../time/VirtualClock.ts"

const outageMs = 6_000
const retransmitMs = 200

/** `ask` runs a request on the store, when and if the request arrives. */
export const storageOver = (store: Store, ask: <A>(answer: () => A) => Effect.Effect<A>): ClusterStorageService => ({
  isExclusive: false,
  outageMs,
  isTransferring: () => false,
  registry: ask(() => store.registry),
  commit: (command) =>
    ask(() => {
      store.commit(command)
      return store.registry
    }),
  append: (group, rows) => ask(() => store.append(group, rows)),
  journal: (group, room) => ask(() => store.journal(group, room)),
  probe: null,
  keys: null,
  players: null,
  snapshot: Effect.map(ask(() => store.copy()), (copy) => ({
    journals: (after) => ask(() => copy.journalsAfter(after)),
    players: null
  })),
  rooms: {
    restoredAtMs: () => 0,
    groups: ask(() => store.groups()),
    transfer: (transfer) => ask(() => store.transfer(transfer)),
    due: (query) => ask(() => store.due(query)),
    names: (query) => ask(() => store.names(query)),
    listed: (accountId, after) => ask(() => store.listed(accountId, after)),
    search: (search) => ask(() => store.search(search)),
    purge: (purge) => ask(() => store.purge(purge))
  }
})

export class VirtualDatabase {
  /** Each cut lists the runners that cannot reach the database. */
  readonly cuts = new Set<ReadonlyArray<PeerId>>()
  readonly store = new Store()

  constructor(private readonly time: VirtualClock, private readonly latencyMs: () => number) {}

  layer(from: PeerId): Layer.Layer<ClusterStorage> {
    const { store, time } = this
    const travel = (arrive: () => void, ms = this.latencyMs()): void =>
      void time.at(
        time.elapsedNanos + Math.ceil(ms * 1e6),
        () => [...this.cuts].some((cut) => cut.includes(from)) ? travel(arrive, retransmitMs) : arrive()
      )
    const ask = <A>(answer: () => A) =>
      Effect.async<A>((resume) =>
        travel(() => {
          const found = answer()
          travel(() => resume(Effect.succeed(found)))
        })
      )
    return Layer.succeed(ClusterStorage, storageOver(store, ask))
  }
}
