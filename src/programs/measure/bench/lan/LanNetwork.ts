/**
 * A LAN of network namespaces on one bridge. The bridge has its own namespace too, so the machine's real network is not
 * touched. Everything is removed when the scope closes.
 */
import { Effect, Exit, Random, type Scope } from "effect"
import { everywhere } from "../../../../layers/network/sockets/Networks.ts"
import * as ChildNode from "../../../cli/ChildNode.ts"
import { BenchError, type NodePlacement, type Read } from "../NodeProcess.ts"
import * as Faults from "./Faults.ts"
import * as NamespaceProxy from "./NamespaceProxy.ts"

/** Runs a system command, such as `ip`, with `input` on stdin. A failure includes the command's error output. */
const runCommand = (line: ChildNode.Line, input = ""): Effect.Effect<void, BenchError> => {
  const failure = (why: string): BenchError => new BenchError({ detail: `"${line.join(" ")}" failed: ${why.trim()}` })
  return Effect.matchEffect(ChildNode.complete(line, { input }), {
    onFailure: ({ code, message }) => failure(code === "ENOENT" ? `${line[0]} is not installed` : message),
    onSuccess: ({ code, errorOutput, signal }) =>
      code === 0 ? Effect.void : failure(errorOutput || (signal ?? `code ${code}`))
  })
}

/** Runs the commands in order and stops at the first failure. */
const runCommands = (lines: ReadonlyArray<string>): Effect.Effect<void, BenchError> =>
  Effect.forEach(lines, (line) => runCommand(line.split(" ")), { discard: true })

export interface LanNetwork {
  readonly ground: NodePlacement
  /** Replaces the current faults with these. A fault that affects several nodes reaches them all within about 20 ms. */
  readonly apply: (faults: Faults.Faults) => Effect.Effect<void, BenchError>
  /** Drops this fraction of one node's loopback packets, in place of its other faults. */
  readonly lossOnLoopback: (place: number, share: number) => Effect.Effect<void, BenchError>
  /** Disconnects a node's cable. */
  readonly unplug: (place: number) => Effect.Effect<void, BenchError>
  readonly plug: (place: number) => Effect.Effect<void, BenchError>
  /** Removes a node's IP address. */
  readonly withdraw: (place: number) => Effect.Effect<void, BenchError>
  /** Gives a node an unused IP address, replacing any that it has. */
  readonly readdress: (place: number) => Effect.Effect<void, BenchError>
  /** Points a node's default route into a VPN that leads nowhere. */
  readonly tunnel: (place: number) => Effect.Effect<void, BenchError>
  readonly closeTunnel: (place: number) => Effect.Effect<void, BenchError>
}

/** A unique prefix for namespaces. It includes the process id, so leftovers can be traced if this process is killed. */
const freshName: Effect.Effect<string> = Effect.map(
  Random.nextIntBetween(0x1000, 0x10000),
  (chance) => `hl${process.pid.toString(16)}${chance.toString(16)}`
)

const namespace = (name: string): Effect.Effect<void, BenchError, Scope.Scope> =>
  Effect.asVoid(Effect.acquireRelease(
    runCommand(["ip", "netns", "add", name]),
    () => Effect.ignore(runCommand(["ip", "netns", "delete", name]))
  ))

const enter = (name: string): ReadonlyArray<string> => ["ip", "netns", "exec", name]

const restore = (name: string, table: string): Effect.Effect<void, BenchError> =>
  runCommand([...enter(name), "iptables-restore"], table)

/** Creates `places` namespaces, each with a link to the bridge, an address and an HTTP proxy process. */
export const make = Effect.fnUntraced(function*(places: number) {
  const name = yield* freshName
  const net = `10.77.${yield* Random.nextIntBetween(0, 256)}`
  const hub = `${name}-hub`
  const placeOf = (place: number) => `${name}-${place + 1}`
  const addresses = Array.from({ length: places }, (_, place) => place + 1)
  const addressOf = (place: number) => `${net}.${addresses[place]!}`
  let lastAddress = places
  const cable = (place: number) => `cable${place + 1}`

  const addressed = (place: number) => `ip -n ${placeOf(place)} address add ${addressOf(place)}/24 broadcast + dev eth0`
  const withdraw = (place: number) => `ip -n ${placeOf(place)} address flush dev eth0`

  yield* namespace(hub)
  yield* runCommands([`ip -n ${hub} link add bridge type bridge`, `ip -n ${hub} link set bridge up`])
  const proxies: Array<Read> = []
  for (let place = 0; place < places; place++) {
    yield* namespace(placeOf(place))
    yield* runCommands([
      `ip -n ${hub} link add ${cable(place)} type veth peer name eth0 netns ${placeOf(place)}`,
      `ip -n ${hub} link set ${cable(place)} master bridge up`,
      `ip -n ${placeOf(place)} link set lo up`,
      addressed(place),
      `ip -n ${placeOf(place)} link set eth0 up`
    ])
    proxies.push(yield* NamespaceProxy.open(enter(placeOf(place))))
  }

  const tables = Array.from({ length: places }, (_, place) => Faults.table(Faults.none, place, addressOf))
  const turn = (place: number, way: "up" | "down") => runCommand(["ip", "-n", hub, "link", "set", cable(place), way])
  return {
    ground: {
      // The default of a node started without --ip.
      address: () => everywhere,
      runner: (place) => enter(placeOf(place)),
      read: (place) => proxies[place]
    },
    apply: (faults) =>
      Effect.forEach(tables, (before, place) => {
        const table = Faults.table(faults, place, addressOf)
        if (table === before) return Effect.void
        tables[place] = table
        return restore(placeOf(place), table)
      }, { concurrency: "unbounded", discard: true }),
    lossOnLoopback: (place, share) => restore(placeOf(place), Faults.loopbackTable(share)),
    unplug: (place) => turn(place, "down"),
    plug: (place) => turn(place, "up"),
    withdraw: (place) => runCommands([withdraw(place)]),
    readdress: (place) =>
      Effect.suspend(() => {
        lastAddress = lastAddress < 254 ? lastAddress + 1 : places + 1
        addresses[place] = lastAddress
        return runCommands([withdraw(place), addressed(place)])
      }),
    tunnel: (place) =>
      runCommands([
        `ip -n ${hub} link add vpn${place + 1} type veth peer name vpn netns ${placeOf(place)}`,
        `ip -n ${hub} link set vpn${place + 1} up`,
        `ip -n ${placeOf(place)} address add 10.78.0.${place + 1}/24 broadcast + dev vpn`,
        `ip -n ${placeOf(place)} link set vpn up`,
        `ip -n ${placeOf(place)} route add default dev vpn`
      ]),
    closeTunnel: (place) => runCommands([`ip -n ${placeOf(place)} link delete vpn`])
  } satisfies LanNetwork as LanNetwork
})

/** Explains why namespaces cannot be used here and what to do, or returns null if they can. */
export const missing: Effect.Effect<string | null> = Effect.scoped(Effect.gen(function*() {
  if (process.platform !== "linux") return "Network namespaces need Linux."
  if (process.getuid?.() !== 0) return "Creating network namespaces needs root. Run the command with sudo."
  const name = yield* freshName
  const tried = yield* Effect.exit(Effect.zipRight(
    namespace(name),
    restore(name, Faults.table(Faults.loss(0.5), 0, () => ""))
  ))
  if (Exit.isSuccess(tried)) return null
  const why = tried.cause._tag === "Fail" ? tried.cause.error.detail : "it was interrupted"
  return `Cannot create a network namespace with packet loss: ${why}. `
    + "This needs iproute2 (ip), iptables with the statistic match, and permission to administer the network."
}))
