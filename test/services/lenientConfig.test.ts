/** Config values as `.env` and Compose files leave them. */
import { Config, ConfigProvider, Context, Effect, Layer } from "effect"
import { assert, describe, it } from "vitest"
import { ClusterConfig } from "../../src/services/node/ClusterConfig.ts"
import { layerConfig } from "../../src/services/node/LayerConfig.ts"

const run = <A, E>(effect: Effect.Effect<A, E>, variables: Record<string, string>): A | string =>
  effect.pipe(
    Effect.catchAll((error) => Effect.succeed(String(error))),
    Effect.withConfigProvider(ConfigProvider.fromMap(new Map(Object.entries(variables)), { pathDelim: "_" })),
    Effect.runSync
  )

describe("ClusterConfig.config", () => {
  it("treats empty variables as not set", () => {
    const empty = {
      HOSTLESS_CLUSTER: "",
      HOSTLESS_SUSPECT_AFTER_MS: " ",
      HOSTLESS_QUORUM: "\"\"",
      HOSTLESS_ELECTION: "\r"
    }
    assert.deepStrictEqual(run(ClusterConfig.config, empty), ClusterConfig.defaults)
  })

  it("ignores letter case in keywords, spaces and quotes", () => {
    const variables = {
      HOSTLESS_CLUSTER: "'Lab 2'",
      HOSTLESS_OK_MS: "70\r",
      HOSTLESS_QUORUM: "TRUE",
      HOSTLESS_ELECTION: "Raft"
    }
    const expected = { ...ClusterConfig.defaults, cluster: "Lab 2", okMs: 70, quorum: true, election: "raft" } as const
    assert.deepStrictEqual(run(ClusterConfig.config, variables), expected)
  })

  it("names a variable that it cannot read", () => {
    assert.match(String(run(ClusterConfig.config, { HOSTLESS_OK_MS: "1,5" })), /HOSTLESS.OK_MS.*a number, not "1,5"/)
  })
})

describe("layerConfig", () => {
  const Options = Context.GenericTag<object>("Options")
  const options = Effect.provide(
    Options,
    layerConfig((given: { name: string; port: number; share: boolean }) => Layer.succeed(Options, given), {
      name: Config.nested(Config.string("NAME"), "APP"),
      port: Config.withDefault(Config.integer("PORT"), 80),
      share: Config.boolean("SHARE")
    })
  )

  it("reads every option leniently", () => {
    assert.deepStrictEqual(run(options, { APP_NAME: "\"Ada\"\r", PORT: "", SHARE: "Yes" }), {
      name: "Ada",
      port: 80,
      share: true
    })
  })

  it("reports a required variable that is empty", () => {
    assert.include(run(options, { APP_NAME: "", SHARE: "no" }), "APP_NAME is set but empty")
  })
})
