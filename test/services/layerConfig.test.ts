/** Settings and options from a program's own `ConfigProvider`. */
import { Config, ConfigProvider, Effect, Exit, Layer } from "effect"
import { assert, describe, it } from "vitest"
import * as NodeIdentityFresh from "../../src/layers/network/identity/NodeIdentityFresh.ts"
import { NodeIdentity } from "../../src/services/network/NodeIdentity.ts"
import { ClusterConfig } from "../../src/services/node/ClusterConfig.ts"
import { layerConfig } from "../../src/services/node/LayerConfig.ts"

const given = (entries: Readonly<Record<string, string>>) =>
  Layer.setConfigProvider(ConfigProvider.fromMap(new Map(Object.entries(entries)), { pathDelim: "_" }))

describe("a config", () => {
  it("reads a cluster's settings by name, with defaults for the rest", () => {
    const settings = Effect.runSync(Effect.provide(
      ClusterConfig,
      ClusterConfig.layerConfig.pipe(Layer.provide(given({
        HOSTLESS_CLUSTER: "class 7b",
        HOSTLESS_QUORUM: "true",
        HOSTLESS_SUSPECT_AFTER_MS: "400"
      })))
    ))
    assert.deepStrictEqual(settings, {
      ...ClusterConfig.defaults,
      cluster: "class 7b",
      quorum: true,
      suspectAfterMs: 400
    })
    const wrong = ClusterConfig.layerConfig.pipe(Layer.provide(given({ HOSTLESS_ELECTION: "dice" })))
    assert.isTrue(Exit.isFailure(Effect.runSyncExit(Effect.provide(ClusterConfig, wrong))))
  })

  it("gives any layer its options", () => {
    const layer = layerConfig(NodeIdentityFresh.layer, { name: Config.string("NODE_NAME") })
    const { name } = Effect.runSync(Effect.provide(NodeIdentity, Layer.provide(layer, given({ NODE_NAME: "Ada" }))))
    assert.strictEqual(name, "Ada")
  })
})
