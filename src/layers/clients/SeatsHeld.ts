/**
 * Holds seats for this node's players: requests each seat until the log shows it, monitors it, and gives it up when its
 * player leaves. The decisions are made in `core/client/session/HeldSeat`.
 */
import { Clock, Duration, Effect, Scope, Stream } from "effect"
import * as HeldSeats from "../../core/client/session/HeldSeat.ts"
import type { Player } from "../../core/client/session/State.ts"
import { Tenure } from "../../core/client/session/Tenure.ts"
import type { Tracker } from "../../core/replication/ChangedRooms.ts"
import type * as Room from "../../core/room/Room.ts"
import type { RoomState } from "../../core/room/Room.ts"
import { optionRulesOf } from "../../core/room/Rules.ts"
import type { Claim } from "../../core/room/SeatTokens.ts"
import type { SeatRecord } from "../../protocol/Event.ts"
import type { PeerId, RoomId, SeatId, TokenHash } from "../../protocol/Ids.ts"
import type { NumberedInput } from "../../protocol/Input.ts"
import { SeatError, type ShownView } from "../../services/clients/GameClient.ts"
import type { RelayedBatch, ServedSeat } from "../../services/clients/ServedClient.ts"
import type { Replica } from "../../services/host/Replica.ts"
import { NodeIdentity } from "../../services/network/NodeIdentity.ts"
import { idleMs, paced } from "../../services/node/Activity.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import { background, supervised } from "../../services/node/Supervisor.ts"
import { type Dependencies, LocalActions, requestOf } from "./LocalActions.ts"
import type { RequestTarget, Rooms } from "./RoomAccess.ts"
import { keyOf, type RoomNotices } from "./RoomNotices.ts"
import { SeatNumbers } from "./SeatNumbers.ts"
import { randomToken } from "./Tokens.ts"

const leaveAgainMs = 500
const leaveWithinMs = 30_000

interface Departure {
  readonly room: RoomId
  readonly request: Effect.Effect<void>
  readonly isSeated: () => boolean
}

/**
 * Repeats a player's request to leave until the log shows it, because a host that is changing or pausing drops
 * requests.
 */
class Leaving {
  private readonly pending = new Map<string, Departure>()

  constructor(private readonly replica: Pick<Replica["Type"], "shown">, private readonly scope: Scope.Scope) {}

  begin(key: string, departure: Departure): Effect.Effect<void> {
    const { isSeated, request, room } = departure
    const { pending } = this
    pending.set(key, departure)
    const repeats = Effect.gen(function*() {
      for (let waitedMs = 0; waitedMs < leaveWithinMs; waitedMs += leaveAgainMs) {
        yield* Effect.sleep(leaveAgainMs)
        if (pending.get(key) !== departure || !isSeated()) break
        yield* request
      }
      if (pending.get(key) === departure) pending.delete(key)
    })
    // A gateway follows a room only while somebody watches it.
    const watching = Effect.zipRight(Stream.runDrain(this.replica.shown(room)), Effect.never)
    const both = Effect.interruptible(Effect.raceFirst(repeats, watching))
    return Effect.zipRight(request, Scope.extend(background("repeated leave", both), this.scope))
  }

  /** The player has asked for the seat again. */
  cancel(key: string): void {
    this.pending.delete(key)
  }
}

interface MonitoredSeat {
  /** Checks the seat. Returns `Effect.void` unless it needs an action. */
  readonly look: () => Effect.Effect<void>
  /** Whether the player is in the seat, so that only a change of the room's seats can call for an action. */
  readonly isSettled: () => boolean
}

interface MonitoredRoom {
  readonly seats: Set<MonitoredSeat>
  /** The room as it was when all its seats were last found settled. */
  settledAt: Pick<RoomState, "lineage" | "seats"> | null
}

const isHeldAlike = (a: SeatRecord, b: SeatRecord): boolean =>
  a === b || (a.seat === b.seat && a.tokenHash === b.tokenHash && a.current === b.current && a.node === b.node
    && a.awaySince === b.awaySince && a.account === b.account && a.aliases === b.aliases)

const isUnchanged = ({ settledAt }: MonitoredRoom, state: RoomState | null): boolean =>
  settledAt !== null && state !== null && !state.ended && state.lineage === settledAt.lineage
  && state.seats.length === settledAt.seats.length
  && state.seats.every((record, at) => isHeldAlike(record, settledAt.seats[at]!))

/**
 * Checks the seats that this node holds against their rooms. It visits only the rooms that have changed, or have an
 * unsettled seat.
 */
export class SeatMonitor {
  private readonly rooms = new Map<RoomId, MonitoredRoom>()
  private readonly due = new Set<RoomId>()
  /** Open while there are seats. */
  readonly isNeeded: Effect.Latch = Effect.unsafeMakeLatch(false)

  constructor(
    private readonly stateOf: (room: RoomId) => RoomState | null,
    private readonly changed: Tracker = () => null
  ) {}

  /** Returns a function that removes the seat. */
  add(room: RoomId, seat: MonitoredSeat): () => void {
    const watched = this.rooms.get(room) ?? { seats: new Set(), settledAt: null }
    this.rooms.set(room, watched)
    watched.seats.add(seat)
    this.unsettle(room)
    this.isNeeded.unsafeOpen()
    return () => {
      watched.seats.delete(seat)
      if (watched.seats.size === 0) this.rooms.delete(room)
      if (this.rooms.size === 0) this.isNeeded.unsafeClose()
    }
  }

  /** A seat has sent a request, which may be lost. */
  unsettle(room: RoomId): void {
    const watched = this.rooms.get(room)
    if (watched === undefined) return
    watched.settledAt = null
    this.due.add(room)
  }

  readonly look: Effect.Effect<void> = Effect.suspend(() => {
    for (const room of this.changed() ?? this.rooms.keys()) {
      const watched = this.rooms.get(room)
      if (watched !== undefined && !isUnchanged(watched, this.stateOf(room))) this.due.add(room)
    }
    return this.due.size === 0 ? Effect.void : this.lookAtDue
  })

  private readonly lookAtDue: Effect.Effect<void> = Effect.gen(this, function*() {
    const rooms = [...this.due]
    this.due.clear()
    for (const room of rooms) {
      const watched = this.rooms.get(room)
      if (watched === undefined) continue
      const state = this.stateOf(room)
      watched.settledAt = state && { lineage: state.lineage, seats: state.seats }
      for (const seat of watched.seats) {
        const wanted = seat.look()
        if (wanted !== Effect.void || !seat.isSettled()) this.unsettle(room)
        if (wanted !== Effect.void) yield* wanted
      }
    }
  })
}

const otherAccount = "Your seat belongs to another player than the one you now are. "
  + "Connect again with that player's token, or with keepSeat if your onAuth had admitted them as a guest."

const standingAt = (self: PeerId, claim: Claim, record: SeatRecord | undefined): HeldSeats.Standing => {
  if (record === undefined) return { _tag: "missing" }
  const { awaySince, seat } = record
  const isHere = claim.owns(record) && claim.hasArrived(record, self)
  return { _tag: awaySince !== null ? "away" : isHere ? "here" : "elsewhere", seat }
}

interface SeatDeps {
  readonly config: ClusterConfig["Type"]
  readonly peerId: PeerId
  readonly replica: Rooms
  readonly server: RequestTarget
  readonly notices: RoomNotices
  readonly acting: Dependencies
  readonly layerScope: Scope.Scope
  readonly leaving: Leaving
  /** The number of local holders of each seat, by `keyOf`. */
  readonly holders: Map<string, number>
  /** Gets each room in which a seat has lost a holder. */
  readonly vacated: Set<RoomId>
  readonly monitor: SeatMonitor
  /** The room state behind one of this node's views. */
  readonly stateOf: (shown: ShownView) => Room.RoomState | undefined
}

/** Counts the token as held until the scope closes. Then `quit` reports the player as away, unless they have left. */
const countHolder = (
  { config, holders, layerScope, replica, vacated }: SeatDeps,
  room: RoomId,
  tokenHash: TokenHash,
  quit: Effect.Effect<void>,
  hasLeft: () => boolean,
  isHandedOver: () => boolean,
  moveMs: () => number | null
): Effect.Effect<unknown, never, Scope.Scope> => {
  const key = keyOf(room, tokenHash)
  // An absent player pauses a match, so report the absence only if the player does not return soon, here or
  // elsewhere.
  const unlessBack = Effect.suspend(() => holders.has(key) ? Effect.void : quit)
  const goAway = Effect.flatMap(replica.state(room), (state) =>
    hasLeft()
      ? Effect.void
      : state === null || (state.match === null && !isHandedOver())
      ? quit
      : Scope.extend(
        background(
          "delayed seat release",
          Effect.zipRight(Effect.sleep(Duration.millis(config.freezeAfterMs)), unlessBack)
        ),
        layerScope
      ))
  const release = Effect.sync(() => {
    const others = holders.get(key)! - 1
    if (others === 0) holders.delete(key)
    else holders.set(key, others)
    vacated.add(room)
  })
  // A moving seat still counts as held, so that it is not taken for an orphan.
  const awaitMove = (withinMs: number) =>
    Scope.extend(
      background("moving seat", Effect.interruptible(Effect.delay(Effect.zipRight(release, unlessBack), withinMs))),
      layerScope
    )
  return Effect.acquireRelease(
    Effect.sync(() => holders.set(key, (holders.get(key) ?? 0) + 1)),
    () => moveMs() === null ? Effect.zipRight(release, goAway) : awaitMove(moveMs()!)
  )
}

type Request = Parameters<RequestTarget["submit"]>[0]

/** A seat's `input` and `inputNow`. `submit` sends a request once the seat is here. */
const inputSender = (
  server: RequestTarget,
  room: RoomId,
  standing: () => HeldSeats.Standing,
  submit: (of: (seat: SeatId) => Request) => Effect.Effect<void>
): Pick<ServedSeat, "input" | "inputNow"> => {
  const requestFor =
    (seat: SeatId, inputs: ReadonlyArray<NumberedInput>, ticks?: ReadonlyArray<number>): Request => (reign) => (
      { _tag: "inputs", reign, room, seat, inputs, ...(ticks !== undefined && { ticks }) }
    )
  return {
    input: (inputs, ticks) =>
      inputs.length === 0 ? Effect.void : submit((ownSeat) => requestFor(ownSeat, inputs, ticks)),
    inputNow: (inputs, ticks) => {
      const stands = standing()
      return stands._tag === "here" && server.submitNow(requestFor(stands.seat, inputs, ticks))
    }
  }
}

/** Asks the host for the player's seat. */
const asking = ({ acting, peerId: node, replica, server }: SeatDeps, room: RoomId, player: Player, tenure: Tenure) =>
  Effect.suspend(() => {
    const state = replica.now(room)
    const { options, profile } = player
    if (tenure.isSuperseded(state)) return Effect.void
    // Only the room's state shows whether the client has a guest's seat there.
    if (state === null && tenure.adopts) {
      const opening = options ?? optionRulesOf(acting.game)?.defaults ?? {}
      return server.submit((reign) => ({ _tag: "open-room", reign, room, options: opening }))
    }
    const request = tenure.request(state, node, randomToken())
    return request === null
      ? Effect.void
      : server.submit((reign) => ({
        _tag: "take-seat",
        reign,
        room,
        profile,
        node,
        ...request,
        ...options && { options }
      }))
  })

/** A seat without its secrets, which `OverReplica` adds. */
type BareSeat = Omit<ServedSeat, "own" | "privateView">

const take = (deps: SeatDeps) =>
  Effect.fnUntraced(function*(room: RoomId, player: Player) {
    const { config, monitor, peerId, replica, server, stateOf } = deps
    const tenure = new Tenure(player)
    const { claim, claim: { tokenHash } } = tenure
    deps.leaving.cancel(keyOf(room, tokenHash))
    const record = () => tenure.recordIn(replica.now(room))
    const standing = () => standingAt(peerId, claim, record())
    const numbers = new SeatNumbers()
    let held = HeldSeats.asked
    let isHandedOver = false
    let moveMs = null as number | null

    const relay = (batch: RelayedBatch): Effect.Effect<void> => submit((ownSeat) => requestOf(room, ownSeat, batch))
    const actions = new LocalActions(deps.acting, room, relay)

    const ask = asking(deps, room, player, tenure)
    // Look the seat number up in the log: after a network split heals, the old number may belong to another player.
    const quit = (why: "away" | "leave" | "stay", grace?: { readonly graceMs: number }) =>
      Effect.flatMap(Effect.sync(record), (found) =>
        found?.node !== peerId || !claim.owns(found)
          ? Effect.void
          : server.submit((reign) => ({ _tag: "quit-seat", reign, room, seat: found.seat, for: why, ...grace })))
    const perform = ([next, wanted]: ReturnType<typeof HeldSeats.look>): Effect.Effect<void> => {
      held = next
      if (wanted !== null) monitor.unsettle(room)
      return wanted === null
        ? Effect.void
        : wanted === "ask"
        // A suspended room seats no newcomers, which may last for days.
        ? replica.now(room)?.suspended !== undefined && record() === undefined ? Effect.void : ask
        : wanted === "quit"
        ? quit("away")
        : Effect.sync(() => numbers.publish(next.seat!))
    }
    const lose = (error: SeatError): void => {
      held = HeldSeats.lost(held)
      actions.close(`the seat was lost (${error.reason})`)
      numbers.fail(error)
    }
    // A node that was cut off finds its seats marked away or removed, and takes them again at once.
    const look = (): Effect.Effect<void> => {
      const state = replica.now(room)
      if (held.end === null && tenure.isSuperseded(state)) lose(new SeatError({ reason: "token" }))
      if (held.end === null && tenure.hasChangedAccount(state)) {
        lose(new SeatError({ reason: "auth", explanation: otherAccount }))
      }
      if (tenure.observe(state)) held = { ...held, seat: null }
      return perform(HeldSeats.look(held, standing(), 0, 0))
    }

    let isSeated = false
    /** Repeats the request until the log shows the seat, because the host may change in the meantime. */
    const acquire = Effect.gen(function*() {
      while (true) {
        yield* look()
        // If this node is the host, the seat is granted immediately.
        if (held.seat === null && standing()._tag === "here") yield* look()
        if (held.end !== null) return yield* numbers.lost
        isSeated = held.seat !== null
        if (held.seat !== null) return held.seat
        yield* Effect.sleep(Duration.millis(config.repeatMs / 4))
      }
    })
    const onRefused = (error: SeatError): void => {
      if (isSeated) held = HeldSeats.refused(held, standing())
      if (!isSeated || held.end === "gone") lose(error)
    }
    const stops = [deps.notices.onRefused(room, tokenHash, onRefused), deps.notices.onBarred(room, lose)]
    const stop = Effect.sync(() => {
      for (const one of stops.splice(0)) one()
      actions.close("the player left the seat")
    })
    yield* Effect.addFinalizer(() => stop)
    const seat = yield* Effect.onError(Effect.interruptible(Effect.raceFirst(numbers.lost, acquire)), () => stop)
    stops.push(monitor.add(room, { look, isSettled: () => held.isPresent && standing()._tag === "here" }))
    yield* countHolder(deps, room, tokenHash, quit("away"), () => held.end === "left", () => isHandedOver, () => moveMs)

    const submit = (of: (seat: SeatId) => Request): Effect.Effect<void> =>
      Effect.suspend(() => {
        const stands = standing()
        return stands._tag === "here"
          ? server.submit(of(stands.seat))
          : Effect.flatMap(
            Clock.currentTimeMillis,
            (nowMs) => perform(HeldSeats.reclaim(held, stands, nowMs, config.repeatMs))
          )
      })
    const leave = (request: Effect.Effect<void>): Effect.Effect<void> =>
      Effect.suspend(() => {
        if (moveMs !== null) return Effect.void
        held = HeldSeats.left(held)
        actions.close("the player left the seat")
        const isHere = (): boolean => record()?.node === peerId
        return deps.leaving.begin(keyOf(room, tokenHash), { room, isSeated: isHere, request })
      })
    return {
      seat,
      followSeats: (listener) => numbers.listen(listener),
      seats: numbers.stream,
      handOver: () => void (isHandedOver = true),
      moveOn: (withinMs) => void ([held, moveMs] = [HeldSeats.left(held), withinMs]),
      grant: () => tenure.grant,
      name: () => record()?.profile.name,
      within: (shown) => claim.ownedAmong(stateOf(shown)?.seats ?? [])?.seat ?? null,
      ...inputSender(server, room, standing, submit),
      act: (act, ballot) => submit((ownSeat) => (reign) => ({ _tag: "act", reign, room, seat: ownSeat, act, ballot })),
      action: (action, seen) => actions.send(action, null, seen),
      relay,
      present: (isPresent) => Effect.suspend(() => perform(HeldSeats.present(held, isPresent))),
      leave: leave(quit("leave")),
      cancel: (graceMs, why) => why === "stay" ? quit(why, { graceMs }) : leave(quit(why, { graceMs }))
    } satisfies BareSeat
  })

/** `stateOf` returns the room state behind one of this node's views. */
export const make = Effect.fnUntraced(
  function*(
    replica: Rooms,
    server: RequestTarget,
    notices: RoomNotices,
    stateOf: (shown: ShownView) => Room.RoomState | undefined,
    acting: Dependencies
  ) {
    const config = yield* ClusterConfig
    const { peerId } = yield* NodeIdentity
    const layerScope = yield* Effect.scope
    const leaving = new Leaving(replica, layerScope)
    /** The number of local holders of each seat, by `keyOf`. */
    const holders = new Map<string, number>()
    /**
     * Seats that the log assigns to this node but that have no local player, with the time when each was first noticed.
     */
    const orphans = new Map<string, number>()
    /** The rooms that may have such a seat although they have not changed. */
    const vacated = new Set<RoomId>()
    const changed = replica.track()

    const monitor = new SeatMonitor((room) => replica.now(room), replica.track())
    yield* supervised(
      "seat monitor",
      paced(config.repeatMs, idleMs, Effect.zipRight(monitor.look, monitor.isNeeded.await))
    )

    /**
     * Releases seats that have no player. A player's departure is sent only once, so it can be lost in a failover or
     * when a network split heals. The seat would then stay with this node, and its player could not use another.
     */
    const giveUpOrphans = Effect.gen(function*() {
      const nowMs = yield* Clock.currentTimeMillis
      const found = new Set<string>()
      const rooms = changed()
      const states = rooms === null
        ? yield* replica.rooms
        : [...new Set([...rooms, ...vacated])].flatMap((room) => replica.now(room) ?? [])
      vacated.clear()
      for (const { room, seats } of states) {
        for (const { awaySince, node, seat, tokenHash } of seats) {
          if (node !== peerId || awaySince !== null) continue
          const key = keyOf(room, tokenHash)
          if (holders.has(key)) continue
          found.add(key)
          vacated.add(room)
          const since = orphans.get(key) ?? nowMs
          orphans.set(key, since)
          if (nowMs - since < config.freezeAfterMs) continue
          yield* server.submit((reign) => ({ _tag: "quit-seat", reign, room, seat, for: "away" }))
        }
      }
      for (const key of orphans.keys()) if (!found.has(key)) orphans.delete(key)
    })

    return {
      giveUpOrphans,
      isOutdated: (room: RoomId, player: Player) => new Tenure(player).isSuperseded(replica.now(room)),
      take: take({
        acting,
        config,
        holders,
        layerScope,
        leaving,
        monitor,
        notices,
        peerId,
        replica,
        server,
        stateOf,
        vacated
      })
    }
  }
)
