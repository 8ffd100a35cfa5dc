/**
 * A small internet of network namespaces. Servers run in its core, and each home has a router and one machine:
 *
 *     machine (192.168.N.x) -- router (198.18.N.x) -- delay and loss -- core (203.0.113.x)
 */
import { spawnSync } from "node:child_process"
import { existsSync } from "node:fs"
import { join } from "node:path"
import { eventually, temporaryDirectory } from "../process/nodes.ts"
import { Namespace } from "./namespace.ts"

/** Two addresses, because it takes two STUN servers to recognise a symmetric NAT. */
export const serverAddresses = ["203.0.113.10", "203.0.113.11"] as const

export const nats = ["open", "port-restricted", "symmetric", "udp-blocked"] as const
export type Nat = typeof nats[number]

/** What a home's line adds to each packet, in each direction. */
export interface Line {
  readonly delayMs: number
  /** The delay varies by up to this much either way. */
  readonly jitterMs?: number
  readonly lossPercent?: number
}

export interface Home {
  readonly nat: Nat
  readonly machine: Namespace
  /** The router takes another public address and forgets its mappings. The machine notices nothing. */
  readonly rebind: () => void
  /** The machine gets another address too, as when a phone leaves Wi-Fi. */
  readonly move: () => void
  /** Drops everything that passes the router, or stops doing so. */
  readonly setOffline: (isOffline: boolean) => void
  /** Limits the line in each direction, behind a queue of half a second, or lifts the limit. */
  readonly setRate: (kbitPerSecond: number | null) => void
}

const programs = ["unshare", "nsenter", "ip", "tc", "nft", "conntrack", "turnserver", "vde_switch", "wirefilter"]

const succeeds = (script: string): boolean => spawnSync("sh", ["-c", script]).status === 0

/** Why these tests cannot run here, or null. */
export const missing: string | null = programs.filter((name) => !succeeds(`command -v ${name}`)).join(", ")
  || (succeeds("unshare --net true") && existsSync("/dev/net/tun") ? null : "root on Linux")

/**
 * Linux keeps a packet's source port where it can, and lets in only answers, which makes a port-restricted NAT. With
 * `fully-random`, every destination gets another port. The input rule keeps unsolicited packets from occupying a port.
 */
const rulesOf = (nat: Nat): string =>
  nat === "open" ? "" : `table ip home {
    chain input { type filter hook input priority 0; iifname wan drop; }
    chain forward {
      type filter hook forward priority 0
      ${nat === "udp-blocked" ? "meta l4proto udp drop" : ""}
      iifname wan ct state new,invalid drop
    }
    chain postrouting {
      type nat hook postrouting priority 100
      oifname wan masquerade ${nat === "symmetric" ? "fully-random" : ""}
    }
  }`

const forwarding = "echo 1 >/proc/sys/net/ipv4/ip_forward"

/** Gives the core an interface `name`, and the router an interface `wan` at its other end. */
const connectLine = async (core: Namespace, router: Namespace, name: string, line?: Line): Promise<void> => {
  if (line === undefined) return void core.sh(`ip link add ${name} type veth peer name wan netns ${router.pid}`)
  // wirefilter needs no netem in the kernel.
  const { delayMs, jitterMs = 0, lossPercent = 0 } = line
  const socket = join(temporaryDirectory(), "switch")
  router.start("vde_switch", "--hub", "--tap", "wan", "--sock", socket)
  await eventually("the switch", async () => existsSync(join(socket, "ctl")) || null, { everyMs: 10 })
  core.start("wirefilter", "-v", `${socket}:tap://${name}`, "-d", `${delayMs}+${jitterMs}`, "-l", String(lossPercent))
  const isLinked = () => core.sh("ip link").includes(` ${name}:`) && router.sh("ip link").includes(" wan:")
  await eventually("the line", async () => isLinked() || null, { everyMs: 10 })
}

const addHome = async (core: Namespace, number: number, nat: Nat, line?: Line): Promise<Home> => {
  const [router, machine] = await Promise.all([Namespace.create(), Namespace.create()])
  const [outside, inside] = [`198.18.${number}`, nat === "open" ? `198.19.${number}` : `192.168.${number}`]
  const [cable, coreMac, routerMac] = [`home${number}`, "02:00:00:00:00:01", "02:00:00:00:00:02"]
  let [routerHost, machineHost] = [1, 1]

  // Neighbours are permanent, so that the line's loss does not hit ARP.
  const readdressRouter = (): void => {
    const address = `${outside}.${++routerHost}`
    core.sh(`ip neigh flush dev ${cable} nud permanent
      ip neigh add ${address} lladdr ${routerMac} dev ${cable} nud permanent
      ${nat === "open" ? `ip route replace ${inside}.0/24 via ${address}` : ""}`)
    router.sh(`ip -4 address flush dev wan
      ip address add ${address}/24 dev wan
      ip neigh replace ${outside}.1 lladdr ${coreMac} dev wan nud permanent
      ip route replace default via ${outside}.1
      conntrack --flush`)
  }
  const readdressMachine = (): void =>
    void machine.sh(`ip -4 address flush dev eth0
      ip address add ${inside}.${++machineHost}/24 broadcast + dev eth0
      ip route replace default via ${inside}.1`)

  await connectLine(core, router, cable, line)
  core.sh(`ip link set ${cable} address ${coreMac} addrgenmode none up; ip address add ${outside}.1/24 dev ${cable}`)
  router.sh(`${forwarding}
    ip link set wan address ${routerMac} addrgenmode none up
    ip link add lan type veth peer name eth0 netns ${machine.pid}
    ip address add ${inside}.1/24 dev lan
    ip link set lan up
    echo '${rulesOf(nat)}' | nft --file -`)
  machine.sh("ip link set eth0 addrgenmode none; ip link set eth0 up")
  readdressRouter()
  readdressMachine()

  const offline = "table ip offline { chain forward { type filter hook forward priority 0; policy drop; }; }"
  return {
    nat,
    machine,
    rebind: readdressRouter,
    move: () => {
      readdressRouter()
      readdressMachine()
    },
    setOffline: (isOffline) => void router.sh(isOffline ? `nft '${offline}'` : "nft delete table ip offline"),
    setRate: (rate) => {
      const limit = `tbf rate ${rate ?? 1_000_000}kbit burst ${rate === null ? "1mb" : 1_600} latency 500ms`
      for (const device of ["wan", "lan"]) router.sh(`tc qdisc replace dev ${device} root ${limit}`)
    }
  }
}

export interface Internet {
  /** Where servers run, on `serverAddresses`. */
  readonly core: Namespace
  readonly addHome: (nat: Nat, line?: Line) => Promise<Home>
}

export const startInternet = async (): Promise<Internet> => {
  const core = await Namespace.create()
  core.sh(`${forwarding}
    ip link add servers type bridge
    ip link set servers up
    ${serverAddresses.map((address) => `ip address add ${address}/24 dev servers`).join("\n")}`)
  // As on the internet, packets for private addresses vanish. Without a route, coturn ends the allocation that sent one.
  core.sh("ip link add nowhere type bridge; ip link set nowhere arp off up; ip route add default dev nowhere")
  let homes = 0
  return { core, addHome: (nat, line) => addHome(core, ++homes, nat, line) }
}
