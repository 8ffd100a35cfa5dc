/**
 * The event relay server, with TCP and WebSocket clients on one port. Everything is bounded: connections in total and
 * per address, each client's sending rate, and the output buffered per client and in total.
 */
import { Effect, Layer, Runtime } from "effect"
import * as Hub from "../../core/network/eventrelay/Hub.ts"
import { originOf } from "../../core/network/eventrelay/Origins.ts"
import { listen } from "../../layers/network/links/LinkPlace.ts"
import { usualPorts } from "../../protocol/Ports.ts"
import { EventRelay, EventRelayError } from "../../services/http/EventRelay.ts"
import { type ConnectionLimits, defaultLimits } from "./Connection.ts"
import { Intake } from "./Intake.ts"
import { Switchboard, type SwitchboardOptions } from "./Switchboard.ts"

export interface EventRelayOptions {
  /**
   * The local address to listen on.
   * @default "0.0.0.0"
   */
  readonly host?: string | undefined
  /**
   * The port to listen on, or 0 for any free port.
   * @default 32100
   */
  readonly port?: number | undefined
  /**
   * The maximum number of connections from other machines. This machine may have as many again.
   * @default 4096
   */
  readonly connectionsMax?: number | undefined
  /**
   * The maximum number of connections from one remote address.
   * @default 64
   */
  readonly perAddressMax?: number | undefined
  /**
   * Origins whose pages may connect by WebSocket, in addition to pages on the relay's own host. `*` allows all.
   * @default []
   */
  readonly origins?: ReadonlyArray<string> | undefined
  /**
   * The maximum output buffered for all clients together, in bytes. Beyond it, the slowest readers are disconnected.
   * @default 64 MiB
   */
  readonly waitingBytesMax?: number | undefined
  readonly channels?: Partial<Hub.HubLimits> | undefined
  readonly connections?: Partial<ConnectionLimits> | undefined
}

/** How long clients have to read the relay's final messages at shutdown. */
const lingerMs = 500

/** The listen backlog. */
const backlogMax = 1_024

const listenError = (error: NodeJS.ErrnoException, host: string, port: number): EventRelayError => {
  const because = (reason: EventRelayError["reason"], detail: string) => new EventRelayError({ reason, detail })
  switch (error.code) {
    case "EADDRINUSE":
      return because(
        "port",
        `TCP port ${port} of ${host} is taken by another program. Choose another one, or 0 for any.`
      )
    case "EACCES":
      return because("port", `Permission denied for TCP port ${port}. Choose a port above 1023.`)
    case "EADDRNOTAVAIL":
    case "ENOTFOUND":
      return because("address", `${host} is not an address of this machine.`)
    default:
      return because("network", `Cannot listen for clients: ${error.message}`)
  }
}

const make = (options: EventRelayOptions) =>
  Effect.gen(function*() {
    const runtime = yield* Effect.runtime()
    const clock = yield* Effect.clock
    const levels = { Debug: Effect.logDebug, Info: Effect.logInfo, Warning: Effect.logWarning }
    const log: SwitchboardOptions["log"] = (level, text, notes) => {
      Runtime.runSync(runtime)(Effect.annotateLogs(levels[level](text), notes))
    }
    const board = new Switchboard({
      hub: new Hub.Hub({ ...Hub.defaultLimits, ...options.channels }),
      limits: { ...defaultLimits, ...options.connections },
      waitingBytesMax: options.waitingBytesMax ?? 64 * 1024 * 1024,
      wallClock: () => clock.unsafeCurrentTimeMillis(),
      log
    })
    const { origins = [] } = options
    for (const origin of origins) {
      if (originOf(origin) === null) log("Warning", "origin ignored: write it like https://game.example", { origin })
    }
    const intake = new Intake({
      connectionsMax: options.connectionsMax ?? 4_096,
      perAddressMax: options.perAddressMax ?? 64,
      origins: origins.flatMap((origin) => originOf(origin) ?? []),
      opened: board.opened,
      refused: board.turnedAway
    })
    yield* Effect.addFinalizer(() =>
      Effect.async<void>((resume) => {
        // Finish when the last connection has closed, or after a timeout.
        const late = setTimeout(() => intake.close(), lingerMs)
        intake.server.close(() => {
          clearTimeout(late)
          intake.close()
          resume(Effect.void)
        })
        board.close()
      })
    )
    // A failed accept affects no other client, so it is ignored.
    intake.server.on("error", () => {})
    const { host = "0.0.0.0", port: wanted = usualPorts.eventRelay } = options
    const port = yield* Effect.mapError(
      listen(intake.server, host, wanted, backlogMax),
      (error) => listenError(error, host, wanted)
    )
    yield* Effect.logInfo("relay listening").pipe(Effect.annotateLogs({ host, port }))
    return EventRelay.of({ place: { address: host, port }, standing: Effect.sync(() => board.standing()) })
  })

/**
 * Runs the relay until the scope closes. Fails with `EventRelayError` if the address or port cannot be bound.
 *
 * @example
 * ```ts
 * EventRelayTcp.layer({ port: 32100 }).pipe(Layer.launch, NodeRuntime.runMain)
 * ```
 */
export const layer = (options: EventRelayOptions = {}): Layer.Layer<EventRelay, EventRelayError> =>
  Layer.scoped(EventRelay, make(options))
