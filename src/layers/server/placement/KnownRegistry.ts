/** The newest registry that this process has received, from the storage or from a runner. */
import { Context, Effect, Layer } from "effect"
import { empty, isSound } from "../../../core/cluster/Registry.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import { Registry } from "../../../protocol/Registry.ts"
import type { ShardMessageOf } from "../../../protocol/Shards.ts"
import { ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"
import { Discovery, type Place } from "../../../services/Discovery.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { whileIdle } from "../../../services/node/Activity.ts"
import { repeatedly } from "../../../services/node/Supervisor.ts"
import { resolve } from "../../network/discovery/StaticPlaces.ts"
import * as Producers from "../../network/queues/Producers.ts"
import { OwnLink } from "./OwnLink.ts"

const dialEveryMs = 500
/** With `dialEveryMs`, this must stay below the time after which the dialer forgets an address. */
const idleMs = 6_000

export const emptied = () =>
  new ClusterStorageError({
    reason: "refused",
    detail: "The cluster storage was emptied or restored to an older state. Restart all runners and gateways."
  })

type RegistryMessage = ShardMessageOf<"registry">
const readRegistry = bodyReader(Registry)

class Known {
  now = empty
  private encoded: RegistryMessage | null = null
  private readonly listeners: Array<(registry: Registry) => void> = []

  /** Adopts a newer registry. Throws if the storage has been recreated, because its epochs then restart from zero. */
  learn(registry: Registry, told: RegistryMessage | null = null): void {
    const { foundedMs, version } = this.now
    if (version > 0 && registry.foundedMs > foundedMs) throw emptied()
    if (registry.version <= version || registry.foundedMs < foundedMs || !isSound(registry)) return
    this.now = registry
    this.encoded = told
    for (const listener of this.listeners) listener(registry)
  }

  /** Like `learn`, for a registry received from a runner. */
  hear(told: RegistryMessage): void {
    if (told.version <= this.now.version && told.foundedMs <= this.now.foundedMs) return
    const registry = readRegistry(told.body)
    if (registry?.version === told.version) this.learn(registry, told)
  }

  /** The current registry as a message for peers. */
  get message(): RegistryMessage {
    const { foundedMs, version } = this.now
    this.encoded ??= { _tag: "registry", foundedMs, version, body: encodeBody(this.now, "msgpack") }
    return this.encoded
  }

  /** Listeners are called synchronously with each newer registry, in order of registration. */
  watch(listener: (registry: Registry) => void): void {
    this.listeners.push(listener)
  }
}

export class KnownRegistry extends Context.Tag("hostless/cluster/KnownRegistry")<KnownRegistry, Known>() {
  static readonly layer = Layer.sync(KnownRegistry, () => new Known())

  /** Adds the registry's runners to the addresses found by the underlying discovery layer. */
  static readonly discovery = Layer.effect(
    Discovery,
    Effect.map(Effect.all([Discovery, KnownRegistry, NodeIdentity, OwnLink]), ([found, known, self, ownLink]) => {
      const isHere = (peerId: PeerId): boolean => peerId === self.peerId || peerId === ownLink?.peer?.peerId
      const polling = (poll: Producers.Producer<Place>): Producers.Producer<Place> => (emit) =>
        whileIdle(idleMs).pipe(Effect.flatMap(() => poll(emit)), Effect.zipRight(Effect.sleep(dialEveryMs)), repeatedly)
      const named = polling((emit) => {
        const lookups = known.now.members.flatMap(({ host, peerId, port }) =>
          host === undefined || isHere(peerId) ? [] : [Effect.flatMap(resolve({ host, port }, port), emit)]
        )
        return Effect.all(lookups, { concurrency: "unbounded", discard: true })
      })
      const places = polling((emit) =>
        emit(
          known.now.members.flatMap(({ address, host, peerId, port }) =>
            host !== undefined || isHere(peerId) ? [] : [{ address, port }]
          )
        )
      )
      return { ...found, places: Producers.toStream([Producers.fromStream(found.places), places, named]) }
    })
  )
}
