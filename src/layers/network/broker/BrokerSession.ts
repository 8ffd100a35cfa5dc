/**
 * Implements `Broker` and `Medium` over any driver. It connects, reconnects, restores subscriptions and tracks whether
 * the broker is available.
 *
 * The broker counts as available while it delivers the echoes that this node sends to itself. After an outage, nodes
 * reconnect at different times, so there is a grace period in which no peer is suspected and missing subscribers are
 * ignored.
 */
import { Context, Deferred, Duration, Effect, Layer, Ref, Schedule, type Scope } from "effect"
import { randomUUID } from "node:crypto"
import { Broker, type BrokerError, type BrokerService, type SubjectTaker } from "../../../services/network/Broker.ts"
import { Medium, type MediumService } from "../../../services/network/Medium.ts"
import { runner, supervised } from "../../../services/node/Supervisor.ts"
import { retry } from "../queues/Retry.ts"
import { attempt } from "../sockets/HandlerErrors.ts"
import { type BrokerDriver, type DriverConnection, type DriverEvents, lost } from "./BrokerDriver.ts"
import { HeldTimers } from "./HeldTimers.ts"

/** The interval between echoes, and how many in a row may be lost before the broker counts as unavailable. */
const echoEveryMs = 30
const unechoedMax = 5
/** After this many lost echoes the connection is closed and reopened. */
const unechoedDead = 100
/** The grace period in milliseconds: after a lost connection, and after an outage that left the connection open. */
export const settleMs = 600
const silenceSettleMs = 60
/** How many datagrams are still sent while the broker is silent, since other nodes may still be receiving. */
const silentMax = 64
/** The delay between connection attempts, in milliseconds. It is longer if the broker answers but refuses. */
const retryMs = 100
const refusedRetryMs = 2_000

const echo = Uint8Array.of(0)

/** The session's state, apart from connecting. Synchronous. */
class Session {
  connection: DriverConnection | null = null
  readonly subscriptions = new Map<string, { readonly taker: SubjectTaker }>()
  readonly timers = new HeldTimers()
  readonly latch = Effect.unsafeMakeLatch(false)
  readonly ownSubject = `hostless.echo.${randomUUID()}`
  private readonly returns = new Set<() => void>()
  private state: "away" | "settling" | "there" = "away"
  private wasThere = false
  private unechoed = 0
  private turn = 0
  private sentInSilence = 0
  private hasLost = false

  constructor(readonly name: string, readonly log: (effect: Effect.Effect<void>) => void) {}

  get isAway(): boolean {
    return this.state !== "there"
  }

  readonly events = (lost: (error: BrokerError) => void): DriverEvents => ({
    receive: (subject, datagram, from) => {
      if (subject === this.ownSubject) this.echoed()
      else attempt(() => this.subscriptions.get(subject)?.taker.receive(datagram, from))
    },
    undelivered: (from, to) => {
      if (this.state === "there") this.subscriptions.get(from)?.taker.undelivered(to)
    },
    lost
  })

  publish(to: string, datagram: Uint8Array, from: string): void {
    if (this.state === "away" && ++this.sentInSilence > silentMax) return
    this.connection?.publish(to, datagram, from)
  }

  /** Call when a connection is up and all subscriptions have been restored. */
  connected(connection: DriverConnection): void {
    this.connection = connection
    this.unechoed = 0
    this.come()
  }

  disconnected(detail: string): void {
    this.connection = null
    this.hasLost = true
    this.go(detail)
  }

  /** Sends an echo. Returns true if the connection should be considered dead. */
  heartbeat(): boolean {
    if (this.connection === null) return false
    this.unechoed += 1
    this.connection.publish(this.ownSubject, echo, this.ownSubject)
    if (this.unechoed === unechoedMax + 1) this.go("no response from the broker")
    return this.unechoed > unechoedDead
  }

  onReturn(run: () => void): () => void {
    this.returns.add(run)
    return () => this.returns.delete(run)
  }

  private echoed(): void {
    this.unechoed = 0
    if (this.state === "away" && this.connection !== null) this.come()
  }

  private come(): void {
    if (this.state !== "away") return
    const turn = ++this.turn
    this.state = "settling"
    this.timers.release()
    for (const run of Array.from(this.returns)) run()
    if (!this.wasThere) return this.settle(turn)
    this.log(Effect.logWarning("the broker is back", { broker: this.name }))
    this.timers.after(this.hasLost ? settleMs : silenceSettleMs, () => this.settle(turn))
  }

  private settle(turn: number): void {
    if (turn !== this.turn || this.state !== "settling") return
    this.state = "there"
    this.wasThere = true
    this.hasLost = false
    this.latch.unsafeOpen()
  }

  private go(detail: string): void {
    if (this.state === "away") return
    this.turn += 1
    this.state = "away"
    this.sentInSilence = 0
    this.latch.unsafeClose()
    this.timers.hold()
    this.log(Effect.logWarning("the broker is unavailable; waiting for it", { broker: this.name, detail }))
  }
}

/**
 * Wraps a driver's connection so that an exception from its library cannot crash the node. A failed publish counts as a
 * lost datagram, and a failed request is retried. Each distinct error is logged once, since it may recur on every
 * datagram.
 */
const guarded = (
  { flush, isTaken, publish, subscribe, unsubscribe }: DriverConnection,
  { log, name }: Pick<Session, "log" | "name">
): DriverConnection => {
  const logged = new Set<string>()
  const report = (thrown: unknown): string => {
    const detail = thrown instanceof Error ? thrown.message : String(thrown)
    if (!logged.has(detail)) {
      log(Effect.logWarning("the broker's client library threw an exception", { broker: name, detail }))
    }
    logged.add(detail)
    return detail
  }
  const attempt = (run: () => void): void => {
    try {
      run()
    } catch (thrown) {
      report(thrown)
    }
  }
  const ask = <A>(run: () => Effect.Effect<A, BrokerError>): Effect.Effect<A, BrokerError> =>
    Effect.catchAllDefect(Effect.suspend(run), (thrown) => Effect.suspend(() => lost(`${name}: ${report(thrown)}.`)))
  return {
    publish: (to, datagram, from) => attempt(() => publish(to, datagram, from)),
    flush: () => attempt(() => flush?.()),
    unsubscribe: (subject) => attempt(() => unsubscribe(subject)),
    subscribe: (subject) => ask(() => subscribe(subject)),
    isTaken: (subject) => ask(() => isTaken(subject))
  }
}

const isFinal = ({ reason }: BrokerError): boolean =>
  reason === "refused" || reason === "forbidden" || reason === "missing"

/** Runs one connection until it ends. */
const once = (driver: BrokerDriver, session: Session, stands: Effect.Effect<void>) =>
  Effect.scoped(Effect.gen(function*() {
    const over = yield* Deferred.make<never, BrokerError>()
    let isOver = false
    yield* Effect.addFinalizer(() => Effect.sync(() => isOver = true))
    const events = session.events((error) => {
      // Ignore repeated or late reports, which would otherwise affect the next connection.
      if (isOver) return
      isOver = true
      // Mark it disconnected immediately, so that waiting requests do not use it while it closes.
      session.disconnected(error.detail)
      Deferred.unsafeDone(over, Effect.fail(error))
    })
    const connection = guarded(yield* driver.connect(events), session)
    yield* connection.subscribe(session.ownSubject)
    yield* Effect.forEach(session.subscriptions.keys(), (subject) => connection.subscribe(subject), {
      concurrency: "unbounded",
      discard: true
    })
    session.connected(connection)
    yield* stands
    const heartbeats = Effect.gen(function*() {
      while (!session.heartbeat()) yield* Effect.sleep(Duration.millis(echoEveryMs))
      return yield* lost("no response from the broker")
    })
    yield* Effect.raceFirst(Deferred.await(over), heartbeats)
  })).pipe(
    Effect.tapError((error) => Effect.sync(() => session.disconnected(error.detail)))
  )

/**
 * Reconnects forever. If the broker refuses the node before its first connection, `first` fails and the attempts stop.
 */
const keepConnected = Effect.fnUntraced(function*(
  driver: BrokerDriver,
  session: Session,
  first: Deferred.Deferred<void, BrokerError>
) {
  const logged = yield* Ref.make("")
  const stands = Effect.asVoid(Effect.zipRight(Ref.set(logged, ""), Deferred.succeed(first, undefined)))
  while (true) {
    const error = yield* Effect.flip(once(driver, session, stands))
    // The layer fails. The fiber must not end too, or that would be reported as a crash.
    if (isFinal(error) && (yield* Deferred.fail(first, error))) return yield* Effect.never
    if ((yield* Ref.getAndSet(logged, error.detail)) !== error.detail && error.reason !== "lost") {
      yield* Effect.logWarning(`waiting for the broker: ${error.detail}`, { broker: driver.name })
    }
    yield* Effect.sleep(Duration.millis(isFinal(error) ? refusedRetryMs : retryMs))
  }
})

const serviceOf = (session: Session): BrokerService => {
  /** Runs a request on the current connection, and retries on the next one if the connection is lost. */
  const onConnection = <A>(ask: (connection: DriverConnection) => Effect.Effect<A, BrokerError>) => {
    const attempt: Effect.Effect<A, BrokerError> = Effect.zipRight(
      session.latch.await,
      Effect.suspend(() =>
        session.connection === null ? Effect.fail(lost(`${session.name} went away.`)) : ask(session.connection)
      )
    )
    // Retrying without a delay would starve the event loop, so the disconnect would never be processed.
    return retry(attempt, { while: ({ reason }) => reason === "lost", schedule: Schedule.spaced(retryMs) })
  }
  return {
    name: session.name,
    publish: (to, datagram, from) => session.publish(to, datagram, from),
    flush: () => session.connection?.flush?.(),
    subscribe: (subject, taker) => {
      const subscription = { taker }
      const end = (): void => {
        if (session.subscriptions.get(subject) !== subscription) return
        session.subscriptions.delete(subject)
        session.connection?.unsubscribe(subject)
      }
      return Effect.sync(() => session.subscriptions.set(subject, subscription)).pipe(
        Effect.zipRight(onConnection((connection) => connection.subscribe(subject))),
        Effect.as(end),
        Effect.onError(() => Effect.sync(end))
      )
    },
    isTaken: (subject) => onConnection((connection) => connection.isTaken(subject)),
    nowMs: () => session.timers.nowMs(),
    after: (ms, run) => session.timers.after(ms, run),
    onReturn: (run) => session.onReturn(run)
  }
}

/**
 * Opens a session that lasts until the scope closes. It returns once connected, or fails with `BrokerError` if the
 * broker refuses the first connection.
 */
export const make = Effect.fnUntraced(function*(
  driver: BrokerDriver
): Effect.fn.Return<{ readonly broker: BrokerService; readonly medium: MediumService }, BrokerError, Scope.Scope> {
  const run = yield* runner("broker events")
  const session = new Session(driver.name, (effect) => run(effect))
  yield* Effect.addFinalizer(() => Effect.sync(() => session.timers.close()))
  const first = yield* Deferred.make<void, BrokerError>()
  yield* supervised("broker session", keepConnected(driver, session, first))
  yield* Deferred.await(first)
  const away = (): string | null => session.isAway ? driver.name : null
  return { broker: serviceOf(session), medium: { away, there: session.latch.await } }
})

/** Provides `Broker` over a driver, along with the `Medium` that reports whether the broker is available. */
export const layer = (driver: BrokerDriver): Layer.Layer<Broker, BrokerError> =>
  Layer.scopedContext(
    Effect.map(make(driver), ({ broker, medium }) => Context.make(Broker, broker).pipe(Context.add(Medium, medium)))
  )
