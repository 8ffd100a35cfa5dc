/** A node's cluster settings and timeouts. All times are in milliseconds. */
import { Config, ConfigError, Context, Effect, Either, Layer } from "effect"
import { tidy } from "../../core/data/text/Typed.ts"
import type * as Bully from "../../core/election/bully/State.ts"
import type * as Health from "../../core/election/health/State.ts"
import * as PathTimeouts from "../../core/election/health/Timeouts.ts"
import * as Invitation from "../../protocol/Invitation.ts"

/**
 * The options of the election and the failure detector, plus the settings below. Beyond a LAN, the timeouts that wait for
 * a peer grow with the measured round trip and jitter, unless you change them from their defaults.
 */
export interface ClusterSettings extends Bully.Options, Health.Options {
  /**
   * The cluster's name, 1 to 48 characters. Nodes of other clusters are ignored.
   * @default "lan"
   */
  readonly cluster: string
  /**
   * Makes the cluster private: only nodes with this invitation can link, and their traffic is encrypted. Create one with
   * `Invitation.create` from `hostless/protocol`.
   * @default none, so the cluster is open to everybody who can reach it
   */
  readonly invitation?: Invitation.Invitation | undefined
  /**
   * The algorithm that elects the host. It must be the same on all nodes of a cluster.
   * @default "bully"
   */
  readonly election: "bully" | "raft"
  /**
   * Whether a host needs a majority of the cluster's members. The nodes then elect it through a Raft group, and lose no
   * acknowledged play. It must be the same on all nodes of a cluster.
   * @default false
   */
  readonly quorum: boolean
  /**
   * How a cluster with a majority treats this node. Use `deliberate` for a server that keeps its identity and its logs: it
   * keeps its vote when it stops, founds a cluster only with a majority of its peers, and never gives up play to merge
   * with another cluster.
   * @default "automatic"
   */
  readonly membership?: "automatic" | "deliberate" | undefined
  /** Undoes the update to this version of the game once no reachable node runs it, even if some voters are missing. */
  readonly undoVersion?: number | undefined
  /**
   * The interval between a node's announcements after start-up.
   * @default 2000
   */
  readonly announceEveryMs: number
  /**
   * A node that was paused for this long counts as stalled, and stops trusting its view of the cluster.
   * @default 150
   */
  readonly stallMs: number
  /**
   * How long a disconnected player's seat is kept.
   * @default 10000
   */
  readonly seatKeptMs: number
  /**
   * How long a host keeps all seats after restarting from its data directory, because other machines may still be booting.
   * @default 120000
   */
  readonly seatKeptAfterRestartMs: number
  /**
   * How long a player may be silent before the match is paused.
   * @default 500
   */
  readonly freezeAfterMs: number
  /**
   * How long a match waits for a player before a bot takes over or the player forfeits, unless the game has `absenceMs`.
   * @default null, which is 15 s in a game with `step`, and otherwise 2 minutes
   */
  readonly dropAfterMs: number | null
  /**
   * The maximum number of inputs applied per seat in one tick.
   * @default 4
   */
  readonly inputsPerTick: number
  /**
   * The number of events between two state hashes.
   * @default 60
   */
  readonly digestEvery: number
}

/** The settings that are durations, in milliseconds. */
export type Timeouts = Pick<ClusterSettings, Extract<keyof ClusterSettings, `${string}Ms`>>

const capitals = (name: string): string => name.replace(/[A-Z]/g, "_$&").toUpperCase()

type Setting = string | number | boolean

/** Parses a value of the same type as the setting's default. Returns what is expected instead if it is invalid. */
const parse = (name: string, usual: Setting, text: string): Either.Either<Setting, string> => {
  const word = text.toLowerCase()
  if (name === "election") {
    return word === "bully" || word === "raft"
      ? Either.right(word)
      : Either.left("bully or raft")
  }
  if (typeof usual === "string") return Either.right(text.normalize("NFC"))
  if (typeof usual === "number") {
    return Number.isNaN(Number(text))
      ? Either.left("a number")
      : Either.right(Number(text))
  }
  const isTrue = ["true", "yes", "on", "1"].includes(word)
  return isTrue || ["false", "no", "off", "0"].includes(word) ? Either.right(isTrue) : Either.left("true or false")
}

/** An empty value counts as not set. */
const settingOf = (name: string, usual: Setting): Config.Config<Setting> =>
  Config.string().pipe(
    Config.mapOrFail((given) => {
      const text = tidy(given)
      return text === "" ? Either.right(usual) : Either.mapLeft(
        parse(name, usual, text),
        (expected) => ConfigError.InvalidData([], `Expected ${expected}, not ${JSON.stringify(text)}`)
      )
    }),
    Config.nested(capitals(name)),
    Config.withDefault(usual)
  )

/** An empty value counts as not set. */
const invitationSetting: Config.Config<Pick<ClusterSettings, "invitation">> = Config.string().pipe(
  Config.mapOrFail((given) =>
    tidy(given) === "" ? Either.right({}) : Either.mapBoth(Invitation.parse(tidy(given)), {
      onLeft: (problem) => ConfigError.InvalidData([], problem),
      onRight: (invitation) => ({ invitation })
    })
  ),
  Config.nested("INVITATION"),
  Config.withDefault({})
)

/** Provides this node's `ClusterSettings`. */
export class ClusterConfig extends Context.Tag("hostless/ClusterConfig")<ClusterConfig, ClusterSettings>() {
  static readonly defaults: ClusterSettings = {
    cluster: "lan",
    preempt: true,
    quorum: false,
    textbook: false,
    election: "bully",
    announceEveryMs: 2_000,
    listenMs: 300,
    beatEveryMs: 50,
    abandonAfterMs: 10_000,
    stalledAfterMs: 2_000,
    stallMs: 150,
    ...PathTimeouts.defaults,
    preemptAfterMs: 2_000,
    seatKeptMs: 10_000,
    seatKeptAfterRestartMs: 120_000,
    dropAfterMs: null,
    inputsPerTick: 4,
    digestEvery: 60
  }

  /**
   * Reads each setting from its upper-case name with the prefix `HOSTLESS_`, such as `HOSTLESS_CLUSTER` or
   * `HOSTLESS_SUSPECT_AFTER_MS`. Missing settings take their values from `defaults`. `HOSTLESS_INVITATION` makes the
   * cluster private.
   */
  static readonly config: Config.Config<ClusterSettings> = Config.nested(
    Config.zipWith(
      Config.all(
        Object.fromEntries(
          Object.entries(ClusterConfig.defaults).map(([name, usual]) => [name, settingOf(name, usual)])
        )
      ) as Config.Config<object> as Config.Config<ClusterSettings>,
      Config.zip(invitationSetting, settingOf("guest", false)),
      (settings, [invitation, guest]) => ({ ...settings, ...invitation, ...(guest === true && { guest }) })
    ),
    "HOSTLESS"
  )

  /** Provides the settings that `config` reads, by default from environment variables. */
  static readonly layerConfig: Layer.Layer<ClusterConfig, ConfigError.ConfigError> = Layer.effect(
    ClusterConfig,
    Effect.suspend(() => ClusterConfig.config)
  )

  /**
   * Provides `defaults`, overridden by the given settings.
   * @example
   * ```ts
   * const Settings = ClusterConfig.layer({ cluster: "office", seatKeptMs: 30_000 })
   * ```
   */
  static readonly layer = (settings: Partial<ClusterSettings> = {}): Layer.Layer<ClusterConfig> =>
    Layer.succeed(ClusterConfig, { ...ClusterConfig.defaults, ...settings })
}
