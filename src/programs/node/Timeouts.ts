/** A node's timing settings from the environment, for machines and networks that are slower than a LAN. */
import { Config, Effect, Struct } from "effect"
import { ClusterConfig, type Timeouts } from "../../services/node/ClusterConfig.ts"
import { StartError } from "./NodeProgram.ts"

const names = Object.keys(ClusterConfig.defaults).filter((name) => name.endsWith("Ms"))

const dayMs = 86_400_000

const variableOf = (name: string): string => `HOSTLESS_${name.replace(/[A-Z]/g, "_$&").toUpperCase()}`

const read = Effect.fnUntraced(function*(name: string) {
  const variable = variableOf(name)
  const text = (yield* Effect.orDie(Config.withDefault(Config.string(variable), ""))).trim()
  if (text === "") return []
  const ms = /^\d+$/.test(text) ? Number(text) : 0
  if (ms >= 1 && ms <= dayMs) return [[name, ms] as const]
  return yield* new StartError({
    detail: `${variable} must be a whole number of milliseconds from 1 to ${dayMs}, but it is "${text}".`
  })
})

/** The timeouts that are set, such as `HOSTLESS_SUSPECT_AFTER_MS`. An empty variable counts as not set. */
export const fromEnvironment: Effect.Effect<Partial<Timeouts>, StartError> = Effect.map(
  Effect.forEach(names, read),
  (found) => Object.fromEntries(found.flat())
)

const ofPlayers = ["dropAfterMs", "freezeAfterMs", "seatKeptAfterRestartMs", "seatKeptMs"] as const

/**
 * The timeouts that concern players, for a server with a storage. The others time a peer cluster's election. They only get
 * a warning, because a variable that a machine has set for its peers must neither stop this server nor take its storage away.
 */
export const forStorage: Effect.Effect<Partial<Timeouts>, StartError> = Effect.gen(function*() {
  const given = yield* fromEnvironment
  const unused = Object.keys(Struct.omit(given, ...ofPlayers)).map(variableOf)
  if (unused.length > 0) {
    yield* Effect.annotateLogs(Effect.logWarning("These timeouts apply only to a peer cluster."), {
      variables: unused.join(",")
    })
  }
  return Struct.pick(given, ...ofPlayers)
})

/** Whether to warm up the failover code. Many nodes that do so at once on a small machine can miss their heartbeats. */
export const warmsUp: Effect.Effect<boolean, StartError> = Config.boolean("GAME_WARM_UP").pipe(
  Config.withDefault(true),
  Effect.mapError(() => new StartError({ detail: "GAME_WARM_UP takes 1 or 0." }))
)
