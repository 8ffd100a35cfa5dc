/** `hostless bench` and `hostless maelstrom`. */
import { Command } from "@effect/cli"
import { Console, Effect } from "effect"
import * as ExitCode from "../cli/ExitCode.ts"

/**
 * Lists a command of `bench/` in the help and in completions. The launcher runs it before this program is loaded
 * (`program/studies.js`), so the handler is only reached by starting the bundle directly.
 */
const study = <Name extends string>(name: Name, description: string) =>
  Command.make(
    name,
    {},
    () => Effect.zipRight(Console.error(`Run "npm run bench -- ${name}" in a clone of hostless.`), ExitCode.failed)
  ).pipe(Command.withDescription(`${description} Needs a clone of the repository.`))

export const maelstrom = study("maelstrom", "Runs a node for the Maelstrom workbench.")

const studies = [
  study("broker", "Compares RabbitMQ and NATS with links over TCP and UDP."),
  study("cluster", "Measures rooms on runners and gateways, and kills runners under that load."),
  study("cluster-cpu", "Measures the CPU time of runners and gateways."),
  study("computing", "Compares an authoritative host, an ordering host and lockstep."),
  study("election", "Compares bully and Raft elections under faults."),
  study("lan", "Measures recovery from faults on a LAN of network namespaces."),
  study("raft", "Measures the throughput of a Raft log."),
  study("raft-frames", "Measures Raft commits and elections at increasing frame rates."),
  study("rooms", "Measures how evenly one host ticks many rooms."),
  study("smoothing", "Measures how smoothly and accurately remote objects are drawn."),
  study("soak", "Checks long-running nodes for memory and handle leaks."),
  study("start", "Measures how long a node takes from its start to its first tick."),
  study("tabs", "Measures CPU time, traffic and failover of browser tabs."),
  study("udp", "Compares links over UDP and TCP at increasing packet loss."),
  study("undisturbed", "Counts host changes in a cluster without faults."),
  study("world", "Measures the cost of a server that hosts one large room.")
] as const

const bench = Command.make("bench").pipe(
  Command.withDescription("Runs benchmarks on this machine, with real processes.")
)

/** The `bench` command. Its code is loaded only if `args` may need it, so that other commands do not parse it. */
export const load = async (args: ReadonlyArray<string>) => {
  const isNeeded = args.some((arg) => /^(?:bench$|--completions|--wizard)/.test(arg))
  const commands = isNeeded ? (await import("./bench/Commands.ts")).commands : []
  return Command.withSubcommands(bench, [...studies, ...commands])
}
