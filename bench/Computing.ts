/**
 * `npm run bench -- computing`: compares three architectures: a host that sends views, a host that orders events for
 * every node to apply, and lockstep. Bytes and divergence are measured on the built-in games, played by their bots.
 * Latency comes from the same network model for all three.
 */
import { Command, Options } from "@effect/cli"
import { Console, Effect } from "effect"
import { games } from "../src/entries/games.ts"
import * as Figures from "../src/programs/cli/Figures.ts"
import * as OptionChecks from "../src/programs/cli/OptionChecks.ts"
import { ClusterConfig } from "../src/services/node/ClusterConfig.ts"
import { bytes } from "./computing/Bytes.ts"
import * as Network from "./computing/Network.ts"
import * as Played from "./computing/Played.ts"

const networks: Readonly<Record<string, Network.Network>> = {
  LAN: { lagMs: 1, jitterMs: 0.5, loss: 0 },
  "Wi-Fi": { lagMs: 5, jitterMs: 5, loss: 0.02 },
  internet: { lagMs: 40, jitterMs: 5, loss: 0.01 }
}

const options = {
  seconds: OptionChecks.count("seconds", 10, 600, 60, "how long to play each game, in game time"),
  players: OptionChecks.count("players", 2, 4, 4, "the number of players"),
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}

export const command = Command.make(
  "computing",
  options,
  ({ json, players, seconds }) =>
    Effect.flatMap(
      Effect.sync(() => measure(players, seconds)),
      (report) => Console.log(json ? JSON.stringify(report, null, 2) : describe(report))
    )
).pipe(
  Command.withDescription(
    "Compares three architectures: a host that sends views, a host that orders events, and lockstep."
  )
)

const measure = (players: number, seconds: number) =>
  ["gather", "pong"].map((name) => {
    const played = Played.play(games[name]!, players, seconds)
    const { tickRate } = played.game
    const ticks = seconds * tickRate
    const periodMs = 1_000 / tickRate
    return {
      game: name,
      players,
      bytesPerSecond: bytes(played.game, players, seconds),
      divergence: Played.divergence(played, ClusterConfig.defaults.digestEvery),
      latency: Object.entries(networks).map(([network, given]) => ({
        network,
        views: Network.hosted(given, ticks, periodMs, false),
        ordered: Network.hosted(given, ticks, periodMs, true),
        lockstep: Network.lockstep(given, ticks, periodMs, players)
      }))
    }
  })

type Report = ReturnType<typeof measure>

const ways = { views: "host sends views", ordered: "host orders, all apply", lockstep: "lockstep" } as const
const names = ["views", "ordered", "lockstep"] as const

const describe = (report: Report): string =>
  report.flatMap(({ bytesPerSecond, divergence, game, latency, players }) => [
    `${game}, ${players} players`,
    "",
    Figures.table([
      [
        "",
        "down B/s",
        "up B/s",
        "busiest B/s",
        ...latency.flatMap(({ network }) => [`${network} p50 ms`, "p99", "late %"])
      ],
      ...names.map((way) => [
        ways[way],
        ...[bytesPerSecond[way].down, bytesPerSecond[way].up, bytesPerSecond[way].busiest].map(String),
        ...latency.flatMap((one) => [
          `${one[way].latencyMs.p50}`,
          `${one[way].latencyMs.p99}`,
          `${one[way].latePercent}`
        ])
      ])
    ]),
    "",
    `after a single error of 1e-9, a node's state differed in ${divergence.differing} of ${divergence.ticks} ticks, `
    + `and its final scores ${divergence.scoresDiffer ? "differed" : "did not"}; a state hash detects it after ${
      divergence.foundAfterTicks ?? "–"
    } ticks`,
    ""
  ]).join("\n").trimEnd()
