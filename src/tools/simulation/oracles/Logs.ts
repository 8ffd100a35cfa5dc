/** Promise 4, and log agreement: nodes with the same event number in the same reign have the same state. */
import * as Room from "../../../core/room/Room.ts"
import { compare, equals } from "../../../protocol/Reign.ts"
import { BoundedMap } from "./BoundedMap.ts"
import { keyOf, type Known } from "./Known.ts"
import { isLossless, type World } from "./World.ts"

/** Every Nth state is compared by its full hash, the others by a cheap fingerprint. */
const hashEvery = 16
/** How many states to keep for comparison. No node holds older ones. */
const rememberedMin = 8_192
/** A process always notices a pause of this length. */
const noticedMs = 250
/** A node that has been reachable for this long is considered live by all. */
const knownMs = 1_000
const backsOffMs = 5_000

export class LogOracle {
  /** The first state seen for each reign and event number. */
  private readonly seen = new BoundedMap<{ readonly node: string; readonly print: number }>(rememberedMin)

  constructor(private readonly world: World) {}

  /** `known.state` is still the previous state. */
  applied(known: Known, state: Room.RoomState): void {
    const { node, standing, state: before } = known
    // With a quorum, events held only by a non-member may be dropped, unless they were shown and must survive.
    const { quorum } = this.world
    const dropped = quorum &&
      (known.shown === null || Room.contains(state, known.shown) || !isLossless(this.world, known))
    // A committed room that replaces an ended one restarts its numbering. A node that joins another Raft group starts
    // with no rooms, and applies that log from its snapshot. `ClientOracle` checks that it shows nothing older meanwhile.
    const isAnother = this.world.isCommitted && (before?.seed !== state.seed || known.wasEmpty)
    // The winning side of a partition may have ordered nothing since the split. Its log still replaces the other
    // side's.
    const gaveWay = standing?.role === "peer" && standing.over.some((over) => equals(over, before?.reign ?? null))
    // Without a quorum, a longer stored log wins over another match, or over a log that is also fresh from a journal.
    const isLonger = !quorum && before !== null && state.seq > before.seq
    const storedWins = isLonger && (known.shown === null || state.seed !== before.seed)
    if (before !== null && Room.compareHeads(state, before) < 0 && !dropped && !isAnother && !gaveWay && !storedWins) {
      this.world.fail(
        "4",
        `the log of ${node.name} went back from ${headOf(before)} to ${headOf(state)}`
      )
    }
    // A node that missed a room's end closes the log at its own position.
    if (!state.ended) this.same(node.name, state)
    // Committed events are applied regardless of the current host.
    if (this.world.isCommitted) return
    const accepted = standing?.reign ?? null
    if (accepted !== null && node.isUp && node.process.isRunning && compare(state.reign, accepted) > 0) {
      this.world.fail("4", `${node.name} applied ${headOf(state)} but has only accepted epoch ${accepted.epoch}`)
    }
    // The next host closes the log of a follower that has missed the room's end, with one more event in the old reign.
    const offeredAt = state.ended && standing?.role === "peer" ? null : node.offeredAt
    if (offeredAt?.reign.host === node.peerId && equals(state.reign, offeredAt.reign) && state.seq > offeredAt.seq) {
      this.world.fail("offers", `${node.name} ordered ${headOf(state)} after offering that epoch at ${offeredAt.seq}`)
    }
    this.ordered(known, state)
  }

  /** A host that was replaced while it was paused may order at most one more event, which was already under way. */
  private ordered(known: Known, state: Room.RoomState): void {
    const { node, standing } = known
    if (standing?.role !== "host" || !equals(standing.reign, state.reign) || state.seq === known.state?.seq) return
    const stop = node.lastStop
    if (stop === null || stop.forMs < noticedMs) return
    // Faults on other nodes may keep them from answering.
    if (this.world.nowMs() - stop.endedAtMs >= this.world.disturbances.calmMs((scope) => scope !== node.slot)) return
    // After packet loss TCP backs off for seconds, and an answer queues behind the retransmissions.
    if (this.world.disturbances.calmMs((scope) => scope === "cables") < backsOffMs) return
    const others = this.world.alive().filter((other) => other !== known)
    // The host must have considered a better-informed peer live when it was paused. It does not ask peers that were
    // paused too.
    const sinceMs = this.world.nowMs() - stop.endedAtMs + stop.forMs + knownMs
    const knew = (other: Known): boolean =>
      other.followed.has(keyOf(state.reign)) && this.world.cables().wholeForMs(node.slot, other.node.slot) > sinceMs
      && this.world.nowMs() - (other.node.lastStop?.endedAtMs ?? -Infinity) > sinceMs
    const deposed = others.some(knew) &&
      others.every((other) =>
        other.reignedAtMs < stop.endedAtMs && other.standing?.reign != null &&
        compare(other.standing.reign, state.reign) > 0
      )
    known.orderedDeposed = deposed ? known.orderedDeposed + state.seq - (known.state?.seq ?? 0) : 0
    if (known.orderedDeposed > 1) {
      this.world.fail("asks", `${node.name} ordered ${headOf(state)} although all other nodes follow another host`)
    }
  }

  private same(node: string, state: Room.RoomState): void {
    const key = `${state.seed}/${state.reign.epoch}/${state.reign.host}/${state.seq}`
    const print = state.seq % hashEvery === 0 ? Room.hash(state) : quickPrint(state)
    const first = this.seen.get(key)
    if (first === undefined) {
      this.seen.set(key, { node, print })
    } else if (first.print !== print) {
      this.world.fail("4", `${node} and ${first.node} have different states at ${headOf(state)}`)
    }
  }
}

/** Covers the seats and their applied inputs, where almost every divergence shows. */
const quickPrint = (state: Room.RoomState): number => {
  let print: number = state.clock
  for (const seat of state.seats) print = (Math.imul(print, 31) + seat.seat * 7 + seat.inputHash + seat.lastInput) | 0
  return print
}

export const headOf = ({ clock, reign, seq }: Room.RoomState): string =>
  `event ${seq} of epoch ${reign.epoch} (clock ${clock})`
