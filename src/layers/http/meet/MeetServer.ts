/** The meeting server: a small Nostr relay, and optionally the game's static folder, on one port. */
import * as NodeHttpServer from "@effect/platform-node/NodeHttpServer"
import { Effect, type Scope } from "effect"
import { siteOf } from "../../../core/network/admission/Source.ts"
import { signalBytesUsual } from "../../../core/network/MeetRelay.ts"
import type { LinkError } from "../../../services/PeerLinks.ts"
import { linkError, listen } from "../../network/links/LinkPlace.ts"
import { closedWithScope, refuseUpgrade } from "../../network/sockets/RequestChecks.ts"
import * as Warnings from "../../network/sockets/Warnings.ts"
import * as LimitedServer from "../LimitedServer.ts"
import * as Proxies from "../Proxies.ts"
import * as MeetFiles from "./MeetFiles.ts"
import * as MeetSockets from "./MeetSockets.ts"

export const defaults = {
  port: 8090,
  connectionsMax: 4_096,
  perAddressMax: 64,
  perSecondMax: 20,
  roomMegabytes: 4_096,
  totalMegabytes: 16_384,
  signalMegabytes: signalBytesUsual / 1e6
} as const

export interface Options extends MeetFiles.Options {
  /** The address to listen on, or `0.0.0.0` for all of them. */
  readonly address: string
  /**
   * The port, or 0 for any free port.
   * @default 8090
   */
  readonly port?: number | undefined
  /**
   * The maximum number of remote clients, and separately of local ones.
   * @default 4096
   */
  readonly connectionsMax?: number | undefined
  /**
   * The maximum number of clients per remote address.
   * @default 64
   */
  readonly perAddressMax?: number | undefined
  /**
   * The rate limit on one client's messages.
   * @default 20
   */
  readonly perSecondMax?: number | undefined
  /**
   * The quota of frames per room and hour, for players who have no other route. With 0, no frames are carried.
   * @default 4096
   */
  readonly roomMegabytes?: number | undefined
  /**
   * The quota of frames per hour for all rooms together.
   * @default 16384
   */
  readonly totalMegabytes?: number | undefined
  /**
   * The quota of signalling per hour. One address may use a quarter.
   * @default 16384
   */
  readonly signalMegabytes?: number | undefined
  /** The addresses or CIDR ranges of trusted proxies. If it is given, proxies on this machine are trusted too. */
  readonly proxies?: ReadonlyArray<string> | undefined
  /** How many proxies every request passes through. Unless `proxies` lists some, they may have any address. */
  readonly proxyHops?: number | undefined
  /** The header in which the proxy names the client, such as `X-Real-IP`. It takes precedence over `proxyHops`. */
  readonly proxyHeader?: string | undefined
}

/** Connections and requests per second. A class of thirty loads about a thousand files at once. */
const rates = { each: 250, all: 5_000, burst: 8, outside: 2_048 }
/** A browser opens up to six connections to load a page, and an address has room for two clients per player. */
const idlePerClient = 3

/** Serves until the scope closes, and returns the port. */
export const serve = Effect.fnUntraced(function*(options: Options): Effect.fn.Return<number, LinkError, Scope.Scope> {
  const { address, perAddressMax = defaults.perAddressMax, port = defaults.port, proxies, proxyHeader, proxyHops } =
    options
  const bytes = (name: "roomMegabytes" | "totalMegabytes" | "signalMegabytes"): number =>
    Math.round((options[name] ?? defaults[name]) * 1e6)
  const { directory } = options
  const problem = directory === undefined ? null : yield* Effect.promise(() => MeetFiles.settingsProblemOf(directory))
  if (problem !== null) yield* Effect.logWarning(problem)
  const warn = yield* Warnings.make
  const { isAllowed, makeGate, server, visitorOf } = LimitedServer.make(
    yield* NodeHttpServer.makeHandler(MeetFiles.answer(options)),
    {
      name: "the meeting server",
      idle: idlePerClient * Math.max(perAddressMax, defaults.perAddressMax),
      // All visitors' connections come from the proxy's address.
      arrivals: Proxies.isConfigured(options) ? { ...rates, each: rates.all } : rates,
      requests: rates,
      proxies,
      proxyHops,
      proxyHeader,
      widen: siteOf,
      warn
    }
  )
  const gate = makeGate()
  yield* closedWithScope(server, gate)
  const accept = yield* MeetSockets.make({
    connectionsMax: options.connectionsMax ?? defaults.connectionsMax,
    perAddressMax,
    perSecondMax: options.perSecondMax ?? defaults.perSecondMax,
    roomBytes: bytes("roomMegabytes"),
    totalBytes: bytes("totalMegabytes"),
    signalBytes: bytes("signalMegabytes")
  }, warn)
  server.on("upgrade", (request, duplex, head) =>
    isAllowed(request)
      ? accept(request, duplex, head, visitorOf(request.socket.remoteAddress ?? "", request.headers))
      : refuseUpgrade(duplex, "429 Too Many Requests", LimitedServer.tooManyRequests))
  return yield* Effect.mapError(listen(gate, address, port), (error) => linkError("TCP", { address, port }, error))
})
