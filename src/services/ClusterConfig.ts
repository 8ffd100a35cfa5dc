/** What one node is told about its cluster, and how patient it is. All times in milliseconds. */
import { Config, type ConfigError, Context, Effect, Layer } from "effect"
import type * as Bully from "../core/bully/State.ts"
import type * as Health from "../core/health/State.ts"

/** How the election and the failure detector are set up, as they say themselves, and all the rest. */
export interface ClusterSettings extends Bully.Options, Health.Options {
  /** Nodes of other clusters are ignored. 1 to 48 characters. */
  readonly cluster: string
  /** How the host is elected: by whom `Election` is. All nodes of a cluster must agree on it. */
  readonly election: "bully" | "raft"
  /** How often a node announces itself once it is known. */
  readonly announceEveryMs: number
  /** A node that lost so much time between two of its own wakes was stalled, and distrusts what it thinks it knows. */
  readonly stallMs: number
  /** How long a seat is kept for a player who vanished. */
  readonly seatKeptMs: number
  /** For so long after a start from its journal a host takes nobody's seat away: the other machines may still boot. */
  readonly seatKeptAfterRestartMs: number
  /** A match is frozen once a player was silent for so long. */
  readonly freezeAfterMs: number
  /** A player for whom a match was frozen so long is played by the program, or forfeits. */
  readonly dropAfterMs: number
  /** The most inputs of one seat that one tick applies. */
  readonly inputsPerTick: number
  /** Events between two state hashes. */
  readonly digestEvery: number
}

const capitals = (name: string): string => name.replace(/[A-Z]/g, "_$&").toUpperCase()

/** A setting as its default is. */
const settingOf = (name: string, usual: string | number | boolean): Config.Config<string | number | boolean> => {
  const key = capitals(name)
  const config: Config.Config<string | number | boolean> = name === "election"
    ? Config.literal("bully", "raft")(key)
    : typeof usual === "number"
    ? Config.number(key)
    : typeof usual === "boolean"
    ? Config.boolean(key)
    : Config.nonEmptyString(key)
  return Config.withDefault(config, usual)
}

export class ClusterConfig extends Context.Tag("hostless/ClusterConfig")<ClusterConfig, ClusterSettings>() {
  static readonly defaults: ClusterSettings = {
    cluster: "lan",
    preempt: true,
    quorum: false,
    election: "bully",
    announceEveryMs: 2_000,
    listenMs: 300,
    beatEveryMs: 50,
    suspectAfterMs: 250,
    abandonAfterMs: 10_000,
    stalledAfterMs: 2_000,
    stallMs: 150,
    headStartMs: 40,
    okMs: 100,
    coordinatorMs: 500,
    repeatMs: 100,
    probeMs: 150,
    preemptAfterMs: 2_000,
    handoverMs: 500,
    seatKeptMs: 10_000,
    seatKeptAfterRestartMs: 120_000,
    freezeAfterMs: 500,
    dropAfterMs: 15_000,
    inputsPerTick: 4,
    digestEvery: 60
  }

  /**
   * All settings, each by its name in capitals after `HOSTLESS_`, such as `HOSTLESS_CLUSTER` and `HOSTLESS_SUSPECT_AFTER_MS`; what is
   * not there is as in `defaults`.
   */
  static readonly config: Config.Config<ClusterSettings> = Config.nested(
    Config.all(
      Object.fromEntries(Object.entries(ClusterConfig.defaults).map(([name, usual]) => [name, settingOf(name, usual)]))
    ) as Config.Config<object> as Config.Config<ClusterSettings>,
    "HOSTLESS"
  )

  static readonly layerConfig: Layer.Layer<ClusterConfig, ConfigError.ConfigError> = Layer.effect(
    ClusterConfig,
    Effect.suspend(() => ClusterConfig.config)
  )

  static readonly layer = (settings: Partial<ClusterSettings> = {}): Layer.Layer<ClusterConfig> =>
    Layer.succeed(ClusterConfig, { ...ClusterConfig.defaults, ...settings })
}
