/**
 * `npm run bench -- flood`: floods each of a host's ports with 10,000 packets per second of each kind, or holds 1,000
 * connections open. Compares tick lateness with the period just before, measures memory growth, and checks that a UDP
 * player and a page player can keep playing. For an event relay, it measures event latency.
 */
import { Command, Options } from "@effect/cli"
import { Effect, Schedule, type Scope } from "effect"
import { spawn } from "node:child_process"
import { readFileSync } from "node:fs"
import { fileURLToPath } from "node:url"
import * as ExitCode from "../src/programs/cli/ExitCode.ts"
import * as Figures from "../src/programs/cli/Figures.ts"
import * as OptionChecks from "../src/programs/cli/OptionChecks.ts"
import * as BenchCluster from "../src/programs/measure/bench/BenchCluster.ts"
import * as ThinPlayer from "../src/programs/measure/bench/FailoverServers.ts"
import * as NodeProcess from "../src/programs/measure/bench/NodeProcess.ts"
import { mainRoom } from "../src/protocol/Ids.ts"
import { type Flood, kinds, type Port } from "./flood/Flood.ts"
import * as PagePlayer from "./flood/PagePlayer.ts"
import * as RelayMembers from "./flood/RelayMembers.ts"

const options = {
  seconds: OptionChecks.count("seconds", 1, 600, 4, "the duration of each flood, and of the baseline before it"),
  rate: OptionChecks.count("rate", 1, 100_000, 10_000, "packets per second"),
  only: Options.text("only").pipe(
    Options.withPseudoName("TEXT"),
    Options.withDescription("runs only the floods whose port or kind contains this text; by default all"),
    Options.withDefault("")
  ),
  json: Options.boolean("json").pipe(Options.withDescription("prints the report as JSON"))
}

/**
 * Limits on p99 tick lateness: the allowed increase over the baseline, and the lateness that is always accepted, in
 * milliseconds.
 */
const factorMax = 2
const lateMs = 4
/** The longest allowed gap between a player's views, in milliseconds. */
const gapMsMax = 250
/** The limit on the page player's p99 input latency, in milliseconds. */
const inputMsMax = 100

export const command = Command.make("flood", options, (given) =>
  Effect.scoped(run(given)).pipe(
    Effect.flatMap(Figures.printReport(given, describe, (rows) => rows.every(isSound))),
    Effect.catchTag("BenchError", ExitCode.complain)
  )).pipe(Command.withDescription("Measures a host's ticks while its ports are flooded."))

const flooder = fileURLToPath(new URL("./flooder.js", import.meta.url))

/** Floods until the scope closes. Returns a function that reports the number sent so far. */
const start = (flood: Flood): Effect.Effect<() => number, never, Scope.Scope> =>
  Effect.map(
    Effect.acquireRelease(
      Effect.sync(() =>
        spawn(process.execPath, [flooder, JSON.stringify(flood)], { stdio: ["ignore", "ignore", "inherit", "ipc"] })
      ),
      (child) =>
        Effect.async<void>((resume) => {
          child.once("close", () => resume(Effect.void))
          child.kill("SIGKILL")
        })
    ),
    (child) => {
      let sent = 0
      child.on("message", (told) => sent = Number(told))
      return () => sent
    }
  )

interface Look {
  /** Cumulative histogram buckets: an upper bound in seconds, and the number of ticks within it. */
  readonly ticks: ReadonlyArray<readonly [seconds: number, count: number]>
  readonly residentMB: number
}

const look = (node: NodeProcess.NodeProcess) =>
  node.read(`${node.url}/metrics`, 2_000).pipe(
    Effect.filterOrFail(
      (text) => text !== null,
      () => new NodeProcess.BenchError({ detail: "The host does not answer." })
    ),
    Effect.retry(Schedule.recurs(3)),
    Effect.map((text): Look => ({
      ticks: Array.from(
        text.matchAll(/^hostless_tick_deviation_seconds_bucket\{.*?le="([^"]+)".*?\} (\d+)/gm),
        ([, bound, count]) => [bound === "+Inf" ? Infinity : Number(bound), Number(count)] as const
      ),
      residentMB: Number(/^hostless_resident_bytes(?:\{.*\})? (\S+)/m.exec(text)?.[1] ?? 0) / 1e6
    }))
  )

type Ticks = Look["ticks"]

/** The difference between two samples. */
const between = (before: Look, after: Look): Ticks =>
  after.ticks.map(([bound, count], i) => [bound, count - (before.ticks[i]?.[1] ?? 0)])

/** The sum of all samples. */
const together = (one: Ticks, other: Ticks): Ticks =>
  other.map(([bound, count], i) => [bound, count + (one[i]?.[1] ?? 0)])

/** The p99 tick lateness in milliseconds, interpolated linearly within its bucket. */
const p99 = (counts: Ticks): number => {
  const wanted = 0.99 * (counts.at(-1)?.[1] ?? 0)
  const at = counts.findIndex(([, count]) => count >= wanted)
  const [low, below] = counts[at - 1] ?? [0, 0]
  const [high, upTo] = counts[at]!
  if (high === Infinity) return low * 1_000
  return Math.round(10_000 * (low + (high - low) * (wanted - below) / Math.max(1, upTo - below))) / 10
}

type Given = Omit<Command.Command.ParseConfig<typeof options>, "json">

const run = Effect.fnUntraced(function*({ only, rate, seconds }: Given) {
  const rows: Array<Row> = []
  const wanted = (Object.keys(kinds) as ReadonlyArray<Port>).flatMap((port) =>
    kinds[port].filter((kind) => `${port}: ${kind}`.includes(only)).map((kind) => ({ port, kind }))
  )
  const toRelay = wanted.filter(({ port }) => port === "relay")
  if (toRelay.length > 0) rows.push(...yield* Effect.scoped(againstRelay(toRelay, rate, seconds)))
  for (const transport of ["tcp", "udp"] as const) {
    const floods = wanted.filter(({ port }) =>
      port !== "relay" && (port === "links over UDP") === (transport === "udp")
    )
    if (floods.length === 0) continue
    rows.push(...yield* Effect.scoped(against(transport, floods, rate, seconds)))
  }
  return rows
})

const ports = { links: 18_081, "links over UDP": 18_081, players: 18_083, relay: 18_084 } as const

/** A relay has no ticks, so measure event latency between two of its clients. */
const againstRelay = Effect.fnUntraced(function*(
  floods: ReadonlyArray<{ readonly port: Port; readonly kind: string }>,
  perSecond: number,
  seconds: number
) {
  const host = "127.251.0.1"
  const from = "127.251.0.99"
  const relay = yield* RelayMembers.start(host, ports.relay)
  const rows: Array<Flooded> = []
  const undisturbed: Array<number> = []
  for (const { kind, port } of floods) {
    relay.late()
    yield* Effect.sleep(seconds * 1_000)
    undisturbed.push(...relay.late().all)
    const beforeMB = relay.residentMB()
    const [sent, flooded] = yield* Effect.scoped(Effect.gen(function*() {
      const sent = yield* start({ kind, host, port: ports.relay, from, perSecond, key: "" })
      yield* Effect.sleep(seconds * 1_000)
      return [sent(), relay.late()] as const
    }))
    rows.push({
      port,
      kind,
      perSecond: Math.round(sent / seconds),
      floodedMs: Figures.distribution(flooded.all).p99 ?? flooded.gapMs,
      gapMs: Math.round(flooded.gapMs),
      inputMs: null,
      grownMB: Math.round(relay.residentMB() - beforeMB)
    })
    Figures.progress(rows.length, floods.length, `${port}: ${kind}`)
    yield* Effect.sleep(500)
  }
  const undisturbedMs = Figures.distribution(undisturbed).p99 ?? 0
  return rows.map((row): Row => ({ ...row, undisturbedMs }))
})

/** The heartbeat port is ephemeral, so find it by elimination among the ports on the node's address (Linux only). */
const beatPort = (address: string, known: ReadonlyArray<number>): number => {
  const hex = address.split(".").reverse().map((part) => Number(part).toString(16).padStart(2, "0")).join("")
    .toUpperCase()
  const all = Array.from(
    readFileSync("/proc/net/udp", "latin1").matchAll(new RegExp(` ${hex}:([0-9A-F]{4}) `, "g")),
    ([, port]) => parseInt(port!, 16)
  )
  return all.find((port) => !known.includes(port)) ?? 0
}

const against = Effect.fnUntraced(function*(
  transport: "tcp" | "udp",
  floods: ReadonlyArray<{ readonly port: Port; readonly kind: string }>,
  perSecond: number,
  seconds: number
) {
  const cluster = yield* BenchCluster.make(1, {
    command: ["serve", "--game", "gather", "--transport", transport],
    isSettled: () => true,
    more: () => [
      "--control-port",
      `${ports.links}`,
      "--client-port",
      `${ports.players}`
    ]
  })
  yield* cluster.settle
  const [node] = cluster.nodes()
  const host = cluster.ground.address(0)
  const player = yield* ThinPlayer.startPlayer({
    name: "Ada",
    room: mainRoom,
    address: cluster.ground.address(1),
    cluster: cluster.cluster,
    discoveryPort: cluster.discoveryPort
  })
  yield* NodeProcess.until(Effect.sync(() => player.node()), "the player's seat")
  const local = yield* PagePlayer.start(node!.page)
  yield* NodeProcess.until(Effect.sync(() => local.waits().length > 1 || null), "the first inputs at the page")
  yield* Effect.sleep(3_000)
  const rows: Array<Flooded> = []
  let undisturbed: Ticks = []
  for (const { kind, port } of floods) {
    const first = yield* look(node!)
    yield* Effect.sleep(seconds * 1_000)
    const before = yield* look(node!)
    undisturbed = together(undisturbed, between(first, before))
    player.measure()
    local.waits()
    const [sent, after] = yield* Effect.scoped(Effect.gen(function*() {
      const flood = {
        kind,
        host,
        port: port === "page"
          ? Number(new URL(node!.page).port)
          : port === "discovery"
          ? cluster.discoveryPort
          : port === "beats"
          ? beatPort(host, [cluster.discoveryPort, ports.players])
          : ports[port],
        from: cluster.ground.address(98),
        perSecond,
        key: /key=(\w+)/.exec(node!.page)?.[1] ?? ""
      }
      const sent = yield* start(flood)
      yield* Effect.sleep(seconds * 1_000)
      return [sent(), yield* look(node!)] as const
    }))
    rows.push({
      port,
      kind,
      perSecond: Math.round(sent / seconds),
      floodedMs: p99(between(before, after)),
      gapMs: Math.round(player.longestGapMs()),
      inputMs: Figures.distribution(local.waits()).p99,
      grownMB: Math.round(after.residentMB - before.residentMB)
    })
    Figures.progress(rows.length, floods.length, `${port}: ${kind}`)
    yield* Effect.sleep(500)
  }
  const undisturbedMs = p99(undisturbed)
  return rows.map((row): Row => ({ ...row, undisturbedMs }))
})

interface Flooded {
  readonly port: Port
  readonly kind: string
  /** Packets sent or connections made. Backpressure can keep this below the requested rate. */
  readonly perSecond: number
  /** The p99 tick lateness, in milliseconds. */
  readonly floodedMs: number
  /** The longest gap between the player's views. */
  readonly gapMs: number
  /** The page player's p99 input latency, in milliseconds. Not measured for a relay. */
  readonly inputMs: number | null
  readonly grownMB: number
}

interface Row extends Flooded {
  /** The same measure over all baseline periods combined. */
  readonly undisturbedMs: number
}

const isSound = ({ floodedMs, gapMs, inputMs, undisturbedMs }: Row): boolean =>
  floodedMs <= Math.max(lateMs, factorMax * undisturbedMs) && gapMs <= gapMsMax && (inputMs ?? 0) <= inputMsMax

const describe = (rows: ReadonlyArray<Row>): string =>
  Figures.table([
    [
      "port",
      "kind",
      "per second",
      "ticks late, p99 (ms)",
      "undisturbed",
      "longest view gap",
      "input shown, p99",
      "memory (MB)"
    ],
    ...rows.map(({ floodedMs, gapMs, grownMB, inputMs, kind, perSecond, port, undisturbedMs }) => [
      port,
      kind,
      `${perSecond}`,
      `${floodedMs}`,
      `${undisturbedMs}`,
      `${gapMs}`,
      Figures.cell(inputMs),
      `${grownMB > 0 ? "+" : ""}${grownMB}`
    ])
  ])
