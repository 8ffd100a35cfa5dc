/** The newest registry that this process has heard of, from the storage or from a runner. */
import { Context, Effect, Layer, Stream } from "effect"
import { empty, isSound } from "../../core/standby/Registry.ts"
import { encodeBody } from "../../protocol/Frame.ts"
import { bodyReader } from "../../protocol/Reading.ts"
import { Registry } from "../../protocol/Registry.ts"
import type { ShardMessageOf } from "../../protocol/Shards.ts"
import { ClusterStorageError } from "../../services/ClusterStorage.ts"
import { Discovery } from "../../services/Discovery.ts"
import { NodeIdentity } from "../../services/NodeIdentity.ts"

const dialEveryMs = 500

export const emptied = () =>
  new ClusterStorageError({
    reason: "refused",
    detail: "The cluster's storage was emptied, or put back to an older state. Start all runners and gateways again."
  })

type Told = ShardMessageOf<"registry">
const readRegistry = bodyReader(Registry)

class Known {
  now = empty
  private told: Told | null = null
  private readonly listeners: Array<(registry: Registry) => void> = []

  /** Throws where it is of a storage that has taken the known one's place: its epochs begin anew. */
  learn(registry: Registry, told: Told | null = null): void {
    const { foundedMs, version } = this.now
    if (version > 0 && registry.foundedMs > foundedMs) throw emptied()
    if (registry.version <= version || registry.foundedMs < foundedMs || !isSound(registry)) return
    this.now = registry
    this.told = told
    for (const listener of this.listeners) listener(registry)
  }

  /** As `learn`, from a runner. */
  hear(told: Told): void {
    if (told.version <= this.now.version && told.foundedMs <= this.now.foundedMs) return
    const registry = readRegistry(told.body)
    if (registry?.version === told.version) this.learn(registry, told)
  }

  /** For others. */
  get message(): Told {
    const { foundedMs, version } = this.now
    return this.told ??= { _tag: "registry", foundedMs, version, body: encodeBody(this.now, "msgpack") }
  }

  /** Told of each newer one at once, in the order in which they began to watch. */
  watch(listener: (registry: Registry) => void): void {
    this.listeners.push(listener)
  }
}

export class KnownRegistry extends Context.Tag("hostless/cluster/KnownRegistry")<KnownRegistry, Known>() {
  static readonly layer = Layer.sync(KnownRegistry, () => new Known())

  /** Has all its runners dialled, besides whom the discovery below it finds. */
  static readonly discovery = Layer.effect(
    Discovery,
    Effect.map(Effect.all([Discovery, KnownRegistry, NodeIdentity]), ([found, known, self]) => {
      const places = Stream.mapConcat(
        Stream.tick(dialEveryMs),
        () =>
          known.now.members.filter(({ peerId }) => peerId !== self.peerId).map(({ address, port }) => ({
            address,
            port
          }))
      )
      return { ...found, places: Stream.merge(found.places, places) }
    })
  )
}
