/**
 * Promise 5: once faults stop, the cluster settles within a time limit, keeps playing, and leaks no fibers at shutdown.
 */
import { Duration, Effect } from "effect"
import { votersKept } from "../../core/election/group/Roster.ts"
import * as Match from "../../core/room/Match.ts"
import type { RoomState } from "../../core/room/Room.ts"
import * as Room from "../../core/room/Room.ts"
import { mayIdle } from "../../core/room/Stepless.ts"
import { equals } from "../../protocol/Reign.ts"
import { type Known, stateOf } from "./oracles/Known.ts"
import type { Oracles } from "./oracles/Oracles.ts"
import type { SimulatedCluster } from "./SimulatedCluster.ts"
import type { SimulatedNode } from "./SimulatedNode.ts"
import type { VirtualClock } from "./time/VirtualClock.ts"
import type { PromiseName } from "./Violation.ts"

/** Measured from the end of the last fault, in virtual milliseconds. */
const settleWithinMs = 8_000
/** On wide-area paths, linking, electing and syncing take this many round trips more. */
const settleTrips = 20
const checkEveryMs = 50
/** How many events may still be in flight to a follower. */
const lagMax = 10
/** The cluster must stay settled for this long. */
const settledForMs = 500
const playForMs = 1_000
/** A slow game plays for longer, because a tick at either end of that time may fall outside it. */
const playTicksMin = 10
/** An input waits for the next tick, and a follower may learn only with the one after it that it can show that tick. */
const answerTicks = 2
/** The minimum fraction of the expected ticks that must be applied. */
const ticksShareMin = 0.9
const recoverEveryMs = 2_000
const updateWithinMs = 61_000
const endWithinMs = 8_000

interface Start {
  readonly node: SimulatedNode
  readonly state: RoomState
}

export class Liveness {
  constructor(
    private readonly cluster: SimulatedCluster,
    private readonly oracles: Oracles,
    private readonly time: VirtualClock,
    private readonly fail: (promise: PromiseName, detail: string) => void
  ) {}

  /** `settled` is called before the nodes shut down. */
  demand(settled: () => void = () => {}): Effect.Effect<void> {
    return Effect.gen(this, function*() {
      // The twin oracle limits this wait.
      while (this.cluster.twin?.isUp === true) yield* Effect.sleep(Duration.millis(checkEveryMs))
      yield* this.awaitUpdate()
      if (this.cluster.hasWiped) yield* this.recover()
      if (!(yield* this.settle())) return
      let before = yield* this.play()
      if (this.isMovingCloser(before)) {
        if (!(yield* this.settle())) return
        const { cause, reign } = this.oracles.alive()[0]!.standing!
        if (cause === "handover" && reign!.host !== before[0]!.state.reign.host) before = yield* this.play()
      }
      this.checkPlay(before)
      settled()
      yield* this.end()
    })
  }

  /** How late an event or an acknowledgement may be on wide-area paths. It is 0 on a LAN. */
  private get lateMs(): number {
    return this.cluster.cables.lateMs
  }

  /** How much later than in a fast game on a LAN an input or an effect may be answered. */
  private get answerLateMs(): number {
    return this.lateMs + this.msOf(answerTicks)
  }

  private get playMs(): number {
    return Math.max(playForMs, this.msOf(playTicksMin))
  }

  private get settleMs(): number {
    const listenMs = Math.max(0, ...this.cluster.nodes().map((node) => node.listensLongerMs))
    return settleWithinMs + listenMs + settleTrips * this.cluster.cables.roundTripMs + 2 * this.answerLateMs
  }

  private ticksOf(ms: number): number {
    return ms * this.cluster.game.tickRate / 1_000
  }

  private msOf(ticks: number): number {
    return ticks * 1_000 / this.cluster.game.tickRate
  }

  /** Without a majority, a host waits for missing nodes before it changes the rules, even if they will never return. */
  private awaitUpdate() {
    return Effect.gen(this, function*() {
      const { settings, upgrade } = this.cluster.options
      if (upgrade === undefined || settings.quorum === true) return
      for (let ms = 0; ms < updateWithinMs; ms += checkEveryMs) {
        yield* Effect.sleep(Duration.millis(checkEveryMs))
        const isStarting = this.cluster.latestNodes().some(({ state }) => state !== "running")
        if (!isStarting && !this.cluster.nodes().some((node) => node.awaitsUpdate())) return
      }
    })
  }

  /** Wiped nodes never return as members. If a quorum needs them, an operator has to run `hostless recover`. */
  private recover() {
    return Effect.gen(this, function*() {
      if (this.cluster.options.settings.quorum !== true) return
      for (const node of this.cluster.nodes()) {
        yield* Effect.sleep(Duration.millis(recoverEveryMs))
        if (node.isUp && node.recover()) this.oracles.recovered()
      }
      yield* this.unblockSync()
    })
  }

  /**
   * A host with a majority still waits for a wiped member if too many of the others have lost their logs, for example to
   * a full disk. `recover` only applies without a majority, so the operator stops nodes until it does, those first.
   */
  private unblockSync() {
    return Effect.gen(this, function*() {
      const pause = Effect.sleep(Duration.millis(recoverEveryMs))
      yield* pause
      const host = this.oracles.alive().find(({ standing }) => standing?.role === "host")
      if (host === undefined) return
      const isOrdering = equals(stateOf(host.node)?.reign ?? null, host.standing!.reign)
      if (isOrdering || !(host.node.hadForgotten || this.cluster.nodes().some((node) => node.forgot()))) return
      const others = this.cluster.nodes().filter((node) => node !== host.node)
      const stopped: Array<number> = []
      for (const { slot } of others.sort((a, b) => Number(b.forgot()) - Number(a.forgot()))) {
        this.cluster.crash(slot, true)
        stopped.push(slot)
        yield* pause
        if (!host.node.recover()) continue
        this.oracles.recovered()
        break
      }
      yield* pause
      for (const slot of stopped) this.cluster.bringBack(slot)
    })
  }

  private settle() {
    return Effect.gen(this, function*() {
      const beganAtMs = this.time.elapsedMs
      let since: number | null = null
      let why = ""
      while (this.time.elapsedMs < beganAtMs + this.settleMs) {
        const wrong = this.unsettled()
        if (wrong === null) {
          since ??= this.time.elapsedMs
          if (this.time.elapsedMs - since >= settledForMs) return true
        } else {
          since = null
          why = wrong
        }
        yield* Effect.sleep(Duration.millis(checkEveryMs))
      }
      this.fail("5", `not settled ${Math.round(this.settleMs)} ms after the last fault: ${why}`)
      return false
    })
  }

  /** Returns the reason why the cluster has not settled, or null. */
  private unsettled(): string | null {
    const missing = this.cluster.missing()
    if (missing.length > 0) return `${missing.join(", ")} did not restart`
    const all = this.oracles.alive()
    const hosts = all.filter(({ standing }) => standing?.role === "host")
    if (hosts.length !== 1) return `${hosts.length} hosts (${all.map(describe).join("; ")})`
    const host = hosts[0]!
    const newest = stateOf(host.node)
    if (newest === null) return `${host.node.name} has no room`
    // A suspended room still ticks and acknowledges inputs, so no other check would notice.
    if (newest.suspended !== undefined) return `the room is suspended, because ${newest.suspended.rule} has failed`
    const members = host.standing!.reign!.members
    const isRemovalDue = this.cluster.options.settings.quorum === true &&
      members.length > Math.max(all.length, votersKept)
    if (isRemovalDue) return `${host.node.name} has not removed a voter that is gone`
    // Each admission starts an epoch, and on long paths they follow each other slowly.
    const hasVoters = this.cluster.options.election === "raft" || this.cluster.options.settings.quorum === true
    const outsider = all.find(({ node }) => hasVoters && !members.includes(node.peerId))
    if (outsider !== undefined) return `${host.node.name} has not made ${outsider.node.name} a voter`
    const highest = all.map(({ node }) => node.peerId).sort().at(-1)!
    if (this.cluster.options.settings.preempt !== false && host.node.peerId !== highest) {
      return `${host.node.name} is the host but does not have the highest id`
    }
    for (const known of all) {
      const { node, standing } = known
      // A host that is considered slow hands over and later takes the role back, so the cluster is not stable yet.
      const slow = all.filter((other) => node.slow.includes(other.node.peerId)).map((other) => other.node.name)
      if (node.slow.length > 0) {
        return `${node.name} considers ${slow.join(", ") || "a departed node"} too slow to host`
      }
      if (!equals(standing?.reign ?? null, host.standing!.reign)) return `${describe(known)}, unlike the host`
      if (standing?.role !== "host" && standing?.role !== "peer") return describe(known)
      const state = stateOf(node)
      if (state === null) return `${node.name} has no room`
      // On a long path, a reign's first event may arrive well after the reign is known.
      if (this.cluster.options.game.ordering !== "committed" && !equals(state.reign, host.standing!.reign)) {
        return `${node.name} has no event of the current epoch`
      }
      if (newest.seq - state.seq > lagMax + this.ticksOf(this.lateMs)) {
        return `${node.name} lags ${newest.seq - state.seq} events behind`
      }
    }
    for (const { name } of this.cluster.playing()) {
      // A player whose previous room ended may also have an older seat in this one.
      const seats = newest.seats.filter(({ profile }) => profile.name === `${name}-0`)
      // A player who has given up on that seat is a newcomer, and must wait for the end of a running match.
      const isNewcomer = seats.length === 0 || this.oracles.isSeatless(`${name}-0`)
      if (seats.every(({ awaySince }) => awaySince !== null) && (!isNewcomer || this.hasRoom(newest))) {
        return `the player at ${name} has no active seat`
      }
    }
    // A thin client may still be looking for another server.
    const [waiting] = this.oracles.unheard(this.time.elapsedMs - settledForMs - this.answerLateMs)
    return waiting === undefined
      ? this.oracles.effects.overdue(this.answerLateMs)
      : `the inputs of ${waiting} are not acknowledged`
  }

  /** Whether a new player would get a seat. In a game with a lifetime, absent players keep theirs. */
  private hasRoom({ match, options, seats }: RoomState): boolean {
    if (match !== null && !Match.isOpen(match)) return false
    const keepsSeats = this.cluster.options.game.lifetime !== undefined
    return seats.filter(({ awaySince }) => keepsSeats || awaySince === null).length < this.cluster.seatsMax(options)
  }

  /** Whether the host is changing on wide-area paths, where it may hand over at any time if nobody preempts. */
  private isMovingCloser(before: ReadonlyArray<Start>): boolean {
    const { paths, settings } = this.cluster.options
    const { reign } = before[0]!.state
    return paths !== undefined && settings.preempt === false
      && this.oracles.alive().some(({ standing }) =>
        standing?.role === "electing" || !equals(standing?.reign ?? null, reign)
      )
  }

  /** Lets the cluster play for a while, and returns each node's state at the start. */
  private play(): Effect.Effect<ReadonlyArray<Start>> {
    return Effect.gen(this, function*() {
      const before = this.oracles.alive().map(({ node }) => ({ node, state: stateOf(node)! }))
      yield* Effect.sleep(Duration.millis(this.playMs))
      // A retransmission that begins meanwhile lengthens the wait.
      for (let ms = 0; ms < this.lateMs; ms += checkEveryMs) yield* Effect.sleep(Duration.millis(checkEveryMs))
      return before
    })
  }

  private checkPlay(before: ReadonlyArray<Start>): void {
    const { ordering } = this.cluster.game
    // A committed game does not tick by itself, and neither does an idle room.
    const idles = mayIdle(this.cluster.game)
    const newest = Math.max(...before.map(({ state }) => state.seq))
    const due = ordering === "committed" || idles ? 0 : Math.round(this.ticksOf(this.playMs))
    const states = new Map<number, Set<number>>()
    for (const { node, state } of before) {
      const now = stateOf(node)!
      if (!equals(now.reign, before[0]!.state.reign)) this.fail("5", `the host changed again, to ${now.reign.host}`)
      if (now.clock - state.clock < due * ticksShareMin) {
        this.fail("5", `${node.name} applied only ${now.clock - state.clock} of ${due} ticks`)
      }
      if (idles && now.seq < newest) this.fail("5", `${node.name} still lacks event ${newest}`)
      states.getOrInsert(now.seq, new Set()).add(Room.hash(now))
    }
    for (const player of this.oracles.unheard(this.time.elapsedMs - playForMs - this.answerLateMs)) {
      this.fail("5", `the inputs of ${player} are not acknowledged`)
    }
    for (const [seq, hashes] of states) {
      if (hashes.size > 1) this.fail("5", `${hashes.size} different states at event ${seq}`)
    }
  }

  private end() {
    return Effect.gen(this, function*() {
      for (let slot = 0; slot < this.cluster.size; slot++) {
        this.cluster.leave(slot)
        yield* Effect.sleep(Duration.millis(200))
      }
      const deadline = this.time.elapsedMs + endWithinMs
      const open = () => this.cluster.ended.filter((node) => node.state !== "ended" && node.state !== "crashed")
      while (open().length > 0 && this.time.elapsedMs < deadline) yield* Effect.sleep(Duration.millis(checkEveryMs))
      for (const node of open()) this.fail("5", `${node.name} did not shut down within ${endWithinMs} ms`)
      for (const node of this.cluster.ended) {
        if (node.state === "ended" && node.fiberCount > 0) {
          this.fail("5", `${node.name} shut down but leaked ${node.fiberCount} fibers`)
        }
      }
    })
  }
}

const describe = ({ node, standing }: Known): string =>
  `${node.name} is ${standing?.role ?? "starting"} in epoch ${standing?.reign?.epoch ?? "none"} of ${
    standing?.reign?.host.slice(0, 4) ?? "nobody"
  }${standing?.claim == null ? "" : `, claims ${standing.claim.epoch}`}`
