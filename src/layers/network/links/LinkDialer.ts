/**
 * Decides which addresses to dial, and when: those of nodes that `Discovery` announces, and static addresses whose node
 * is not yet known. Of two nodes, the one with the lower id dials first. The other dials too if no link results,
 * because a firewall may allow connections in only one direction.
 */
import { Effect, FiberMap, Schedule, type Scope, Stream } from "effect"
import type { Announcement } from "../../../protocol/Discovery.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { DiscoveryService, Place } from "../../../services/Discovery.ts"
import { background, watched } from "../../../services/node/Supervisor.ts"
import { DialTargets, type Target } from "./DialTargets.ts"
import type { DialOutcome, Link, LinkEnd, Wire } from "./Link.ts"
import type { ManagedMesh } from "./ManagedMesh.ts"
import * as Unanswered from "./Unanswered.ts"

/** The initial delay between two dials, in milliseconds. */
const backoffStartMs = 50
const shortened = { min: 0.5, max: 1 }
/** Retry delays: `backoff` after a failed dial, and `later` after the peer has asked this node to try later. */
const backoff = Schedule.exponential(backoffStartMs).pipe(
  Schedule.union(Schedule.spaced("2 seconds")),
  Schedule.jitteredWith(shortened)
)
const later = Schedule.jitteredWith(Schedule.spaced(4 * backoffStartMs), shortened)
/** How long to wait for the node with the lower id to dial first, in milliseconds. */
const lowerFirstMs = 1_000
/**
 * For this long after a restart, a peer may still have a link to the previous process and will then not dial, so the wait
 * for it is only `lostAfterMs`.
 */
const restartedForMs = 15_000

/** How a transport makes connections. */
export interface Dialling<Connection> {
  /** Opens a connection and calls either `connected` or `failed`, once. Returns a function that cancels the attempt. */
  readonly connect: (
    place: Place,
    connected: (connection: Connection) => void,
    failed: (detail: string) => void
  ) => () => void
  readonly wire: (connection: Connection, end: LinkEnd) => Wire
  /**
   * For a transport that negotiates its connections, as WebRTC does: how long `connect` may take, in milliseconds. Such
   * a transport reports unreachable peers itself.
   */
  readonly negotiateMs?: number | undefined
}

/** When a peer is known to be reachable, a dial that has not connected within this many milliseconds is restarted. */
const lostAfterMs = 200

/** If the dial timeout fires this many milliseconds late, this node was stalled and the peer is not to blame. */
const overdueMs = 250

/** One dial: connect, then handshake. The span's `connected` event separates the two phases. */
const attempt = <Connection>(
  { attach, mesh }: ManagedMesh,
  { connect, negotiateMs = 0, wire }: Dialling<Connection>,
  target: Target,
  now: () => bigint
): Effect.Effect<{ readonly outcome: DialOutcome; readonly isReached: boolean }> =>
  Effect.useSpan("hostless.dial", { attributes: { ...target.place } }, (span) => {
    let isReached = false
    const beganAt = now()
    const handshakeMs = mesh.table.handshakeMs()
    target.connectingSince = beganAt
    return Effect.async<DialOutcome>((resume) => {
      let link: Link | null = null
      const giveUp = connect(
        target.place,
        (connection) => {
          isReached = true
          target.connectingSince = null
          span.event("connected", now())
          const settled = (outcome: DialOutcome) => resume(Effect.succeed(outcome))
          link = attach("dialer", target.expected, (end) => wire(connection, end), settled)
        },
        (detail) => resume(Effect.succeed({ _tag: "failed", detail }))
      )
      return Effect.sync(() => {
        giveUp()
        if (link !== null) mesh.abort(link)
      })
    }).pipe(
      Effect.timeoutTo({
        duration: negotiateMs + Math.max(negotiateMs, handshakeMs),
        onSuccess: (outcome) => outcome,
        onTimeout: (): DialOutcome => {
          isReached ||= Number(now() - beganAt) / 1e6 > handshakeMs + overdueMs
          return { _tag: "failed", detail: "no answer" }
        }
      }),
      Effect.ensuring(Effect.sync(() => {
        target.connectingSince = null
      })),
      Effect.map((outcome) => {
        span.attribute("outcome", outcome._tag)
        return { outcome, isReached }
      })
    )
  })

/** Waits for the schedule's next delay, or until the target is announced again. */
const pause = ({ heard }: Target, pauses: Schedule.ScheduleDriver<unknown>): Effect.Effect<unknown> =>
  Effect.zipRight(heard.close, Effect.raceFirst(Effect.ignore(pauses.next(undefined)), heard.await))

const isLinked = ({ mesh }: ManagedMesh, target: Target): boolean => {
  const peerId = target.expected ?? target.found
  // An address that announces this node's id is dialled until it turns out to be this process.
  return peerId !== null && (peerId === mesh.peerId ? target.found === peerId : mesh.linked(peerId))
}

/** Dials one target, with backoff, until it is linked or gone. */
const dialLoop = <Connection>(
  managed: ManagedMesh,
  transport: Dialling<Connection>,
  targets: DialTargets,
  unanswered: ReturnType<typeof Unanswered.make>,
  now: () => bigint
) =>
  Effect.fnUntraced(function*(target: Target) {
    const { mesh } = managed
    const failing = yield* Schedule.driver(backoff)
    const putOff = yield* Schedule.driver(later)
    while (!target.hasLeft && !targets.isSatisfied(target)) {
      let pauses: Schedule.ScheduleDriver<unknown> = failing
      if (targets.isForgotten(target)) return targets.remove(target)
      const waitMs = target.expected === null ? 0 : mesh.putOffMs(target.expected)
      if (waitMs > 0) {
        yield* Effect.sleep(waitMs)
        continue
      }
      if (
        (target.expected === null || !mesh.beingDialledBy(target.expected, target.place.address)) &&
        targets.mayDial(target)
      ) {
        const beganAt = now()
        const { isReached, outcome } = yield* attempt(managed, transport, target, now)
        target.hasFailed = outcome._tag === "failed"
        if (outcome._tag !== "failed" && outcome.peerId !== mesh.peerId) target.found = outcome.peerId ?? target.found
        if (outcome._tag === "up") {
          // A different node now has this address. The expected node will announce its new one.
          if (target.expected !== null && outcome.peerId !== target.expected) targets.remove(target)
          // A renewal that was requested since the link came up has found this dial still running.
          else if (mesh.renewing(outcome.peerId)) continue
          return
        }
        if (outcome._tag === "refused") target.failingSinceNanos = null
        else if (transport.negotiateMs === undefined) yield* unanswered.failed(target, beganAt, isReached)
        if (outcome._tag === "refused" && outcome.refusal.reason === "self") target.found = mesh.peerId
        const why = outcome._tag === "refused" ? outcome.refusal : outcome
        yield* Effect.logDebug("dial failed", { ...target.place, peerId: target.expected, detail: why.detail })
        if (outcome._tag === "refused" && outcome.refusal.reason === "later") pauses = putOff
      }
      yield* pause(target, pauses)
    }
  })

/** Keeps dialling until the scope closes. */
export const run = Effect.fnUntraced(function*<Connection>(
  managed: ManagedMesh,
  discovery: DiscoveryService,
  transport: Dialling<Connection>
): Effect.fn.Return<void, never, Scope.Scope> {
  const { mesh } = managed
  const clock = yield* Effect.clock
  const now = () => clock.unsafeCurrentTimeNanos()
  const dials = yield* FiberMap.make<string>()

  const satisfied = (target: Target): boolean =>
    isLinked(managed, target) || (target.expected !== null && discovery.dialling?.isWanted(target.expected) === false)
  const targets = new DialTargets(now, satisfied, ({ key }) => FiberMap.unsafeHas(dials, key))

  const unanswered = Unanswered.make(targets.all, {
    here: mesh.place,
    nowNanos: now,
    reaches: (peerId) => peerId === mesh.peerId || mesh.reaches(peerId)
  })
  const isNegotiated = transport.negotiateMs !== undefined
  if (!isNegotiated) mesh.unanswered = unanswered.all
  const { listed } = discovery
  if (listed !== undefined) {
    mesh.listed = () =>
      listed().map(({ given, place }) => ({
        given,
        address: place && place.address,
        peerId: place && targets.foundAt(place)
      }))
  }
  const startedAt = now()
  const isRestarted = (): boolean =>
    !isNegotiated && mesh.hasRunBefore && Number(now() - startedAt) / 1e6 < restartedForMs

  const dial = dialLoop(managed, transport, targets, unanswered, now)

  /** Starts dialling after `afterMs`, unless the target is already being dialled. */
  const dialUntilLinked = (target: Target, afterMs: number): Effect.Effect<void> => {
    const isSecond = target.expected !== null && target.expected < mesh.peerId && !mesh.renewing(target.expected)
    const waitMs = isSecond && discovery.dialling?.isAnnounced() !== false
      ? Math.max(afterMs, isRestarted() ? lostAfterMs : lowerFirstMs)
      : afterMs
    const dialling = watched("peer dialer", Effect.delay(dial(target), waitMs))
    return Effect.asVoid(FiberMap.run(dials, target.key, dialling, { onlyIfMissing: true }))
  }

  /** Dials without delay, restarting a dial that seems to be stuck. */
  const dialNow = (target: Target): Effect.Effect<void> =>
    Effect.suspend(() => {
      target.heard.unsafeOpen()
      const { connectingSince, expected, key } = target
      const patienceMs = lostAfterMs + (expected === null ? 0 : mesh.table.allowanceMs(expected))
      const isLost = !isNegotiated && connectingSince !== null
        && Number(now() - connectingSince) / 1e6 >= patienceMs
      return Effect.zipRight(isLost ? FiberMap.remove(dials, key) : Effect.void, dialUntilLinked(target, 0))
    })

  const hear = (place: Place, expected: PeerId | null, name: string): Effect.Effect<void> =>
    Effect.suspend(() => {
      const [target, instead] = targets.hear(place, expected, name)
      const dialled = satisfied(target) ? Effect.void : dialUntilLinked(target, 0)
      return instead === null ? dialled : Effect.zipRight(FiberMap.remove(dials, instead.key), dialled)
    })

  const onAnnouncement = ({ address, kind, light, name, peerId, port }: Announcement): Effect.Effect<void> =>
    kind === "bye" || light
      ? Effect.sync(() => targets.left({ address, port }, peerId))
      : hear({ address, port }, peerId, name)

  const redial = (peerId: PeerId, dialled: (target: Target) => Effect.Effect<void>): Effect.Effect<void> =>
    Effect.suspend(() => Effect.forEach(targets.ofPeer(peerId), dialled, { discard: true }))

  yield* background("announcement dialer", Stream.runForEach(discovery.announcements, onAnnouncement))
  if (discovery.namesakes) yield* background("twin dialer", Stream.runForEach(discovery.namesakes, onAnnouncement))
  if (discovery.dialling) {
    yield* background("request dialer", Stream.runForEach(discovery.dialling.requests, onAnnouncement))
  }
  yield* background("static address dialer", Stream.runForEach(discovery.places, (place) => hear(place, null, "")))
  // Redial after a short delay: a peer is rarely back at once, and a failover may need the time. A peer that left is
  // redialled too. Its goodbye announcement stops the dialling, unless it has already returned.
  yield* mesh.service().watch((change) =>
    change._tag === "up"
      ? Effect.sync(() => {
        const { address, peerId } = change.peer
        unanswered.answered(peerId)
        if (change.peer.via.length === 0) targets.seenAt(peerId, address)
      })
      : redial(change.peerId, (target) => dialUntilLinked(target, backoffStartMs))
  )
  yield* mesh.watchRenewals((peerId) => redial(peerId, dialNow))
})
