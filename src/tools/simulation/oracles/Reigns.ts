/** Checks elections: promise 1, majorities, takeovers, and how long a node may go without a host. */
import type { PeerId } from "../../../protocol/Ids.ts"
import { equals, type Reign, type ReignRef } from "../../../protocol/Reign.ts"
import type { Standing } from "../../../services/Election.ts"
import { keyOf, type Known } from "./Known.ts"
import type { World } from "./World.ts"

/** A host that has been healthy and in office for this long must not be replaced. */
const wellMs = 5_000
/** A host that has been reachable for this long must have been detected. */
const reachedMs = 1_500
/** When a partition heals, followers count only if they have not changed hosts for this long. */
const countedMs = 1_500
/** A node that lost its host must have a new one within this time, even if its peers do not answer. */
const hostWithinMs = 2_000
/**
 * That deadline applies only once the network has been healthy for this long, because a host may be two relays away.
 */
const wholeMs = 500

/** The round trips of an election in which a peer does not answer. Deadlines grow by them on wide-area paths. */
const electionTrips = 10

/** The allowances in the timeouts of such an election: the head start, the wait for `OK`, and the claim. */
const electionAllowances = 6

/** After this long under overload and no other fault, the host may change at most `changesMax` times. */
const settlesMs = 20_000
const changesMax = 2

/** A reign that starts this soon after `hostless recover` is the operator's decision, which overrides any host. */
const recoversMs = 500

export class ReignOracle {
  /** Each node's accepted reign, across restarts with the same id. */
  private readonly accepted = new Map<PeerId, Reign>()

  /** The host of each reign, keyed by root and epoch. */
  private readonly hosts = new Map<string, PeerId>()
  /** How many reigns have started since overloaded machines should have settled. */
  private changes = 0

  /** Each node's latest process. */
  private readonly last = new Map<PeerId, Known>()
  /** The reign in which a node last shut down in an orderly way, until it has a host in a later one. */
  private readonly departed = new Map<PeerId, Reign | null>()
  private recoveredAtMs = -Infinity

  constructor(private readonly world: World) {}

  recovered(): void {
    this.recoveredAtMs = this.world.nowMs()
    // Recovery founds a new Raft group, which may reuse an epoch that only the missing members knew.
    this.hosts.clear()
  }

  /** How much longer an election or a new link may take than on a LAN. */
  private get slowerMs(): number {
    const { lateMs, roundTripMs } = this.world.cables()
    return electionTrips * roundTripMs + 2 * lateMs
  }

  /** Called before `known.standing` is updated. */
  stood(known: Known, standing: Standing): void {
    const { reign } = standing
    if (reign === null) return
    const { peerId } = known.node
    const before = this.accepted.get(peerId) ?? null
    const last = this.last.get(peerId)
    if (last?.node.state === "ended" && last !== known) this.departed.set(peerId, before)
    this.last.set(peerId, known)
    this.order(known, before, reign)
    this.accepted.set(peerId, reign)
    if (this.world.quorum && !equals(before, reign)) {
      if (before !== null) this.line(known, before, standing)
      this.unique(known, reign)
    }
    if (standing.role !== "electing" && !equals(this.departed.get(peerId) ?? null, reign)) this.departed.delete(peerId)
    const bySilence = standing.cause === "crash" || standing.cause === "silence"
    // Under Raft a majority elects the host for everyone, regardless of what the other nodes see.
    const alone = !this.world.quorum
    if (alone && standing.role === "peer" && before !== null && !equals(before, reign) && bySilence) {
      this.deserts(known, before)
    }
    if (standing.role === "host" && !equals(before, reign)) {
      this.settles(known, reign)
      if (bySilence) this.takeover(known, reign)
      if (standing.cause === "heal" && standing.over.length >= 2) this.heal(known, standing.over)
    }
  }

  /**
   * Without a quorum every node must get a host, if necessary itself. There is no deadline while the network is faulty.
   */
  waits(known: Known): void {
    const { disturbances, fail, nowMs } = this.world
    const { awaitsGame, isCutOff, isUp, lastStop, listensLongerMs, name, process, slot } = known.node
    const mayListen = known.followed.size === 0 || (lastStop?.endedAtMs ?? -Infinity) >= known.hostedAtMs - wholeMs
    const withinMs = hostWithinMs + this.slowerMs + (mayListen ? listensLongerMs : 0)
    const broken = disturbances.calmMs((scope) => scope === "cuts" || scope === "holes" || scope === "cables") < wholeMs
    // A node that is waiting for its disk at startup cannot run an election.
    const isLoading = known.standing === null && disturbances.calmMs((scope) => scope === slot) < wholeMs
    const hindered = !process.isRunning || broken || disturbances.lasts(slot) || isLoading || this.isHeldUp()
      || known.node.awaitsUpdate()
    if (
      !isUp || hindered || awaitsGame || isCutOff || (known.standing !== null && known.standing.role !== "electing")
    ) {
      known.hostedAtMs = nowMs()
      return
    }
    const waitedMs = nowMs() - Math.max(known.hostedAtMs, lastStop?.endedAtMs ?? 0)
    if (waitedMs <= withinMs) return
    // A starved peer's late answers look like a long path, and the timeouts grow to match (see docs/latency).
    const isStarved = disturbances.calmMs((scope) => scope === "starved") < waitedMs
    if (waitedMs > withinMs + (isStarved ? electionAllowances * known.node.allowanceMs : 0)) {
      fail("elects", `${name} has had no host for ${Math.round(waitedMs)} ms`)
    }
  }

  /**
   * Whether a node follows a partly stalled host. Such a host still sends heartbeats, so peers cannot detect the stall
   * (see docs/guarantees).
   */
  private isHeldUp(): boolean {
    const { disturbances, known } = this.world
    return this.world.alive().some(({ standing }) => {
      const host = standing?.role !== "peer" ? undefined : known.get(standing.reign!.host)
      return host !== undefined && disturbances.lasts(host.node.slot)
    })
  }

  private order({ node }: Known, before: Reign | null, reign: Reign): void {
    if (before === null) return
    if (reign.epoch < before.epoch) {
      this.world.fail("1", `${node.name} went back from epoch ${before.epoch} to ${reign.epoch}`)
    } else if (reign.epoch === before.epoch && reign.host !== before.host) {
      this.world.fail("1", `${node.name} accepted two hosts in epoch ${reign.epoch}`)
    }
  }

  /** With a quorum, a node may move to another line of reigns only with its host's consent. */
  private line({ node }: Known, before: Reign, { over, reign }: Standing): void {
    if (reign === null || equals(before.root, reign.root)) return
    // A newcomer that its group dropped before it became a voter may join another group.
    if (!before.members.includes(node.peerId)) return
    // So may a voter that its group removed as it shut down, before it could accept the epoch without it.
    if (this.departed.has(node.peerId)) return
    // An operator's decision replaces consent.
    if ((reign.recoveries ?? 0) > (before.recoveries ?? 0)) return
    const asked = before.host === node.peerId || before.host === reign.host || before.members.includes(reign.host)
    // The host itself has already moved to the other line.
    const gone = equals(this.accepted.get(before.host)?.root ?? null, reign.root)
    const consented = asked || gone || over.some((ended) => equals(ended, before))
    if (!consented) {
      this.world.fail("majority", `${node.name} left epoch ${before.epoch} for epoch ${reign.epoch} of another line`)
    }
  }

  /** Under Raft the whole group has one host per epoch, because a majority votes before a host takes office. */
  private unique({ node }: Known, { epoch, host, root }: Reign): void {
    const key = `${keyOf(root)} ${epoch}`
    const first = this.hosts.get(key) ?? host
    this.hosts.set(key, first)
    if (first !== host) {
      this.world.fail("1", `${node.name} follows ${host} in epoch ${epoch}, but others follow ${first}`)
    }
  }

  private settles({ node }: Known, { epoch }: Reign): void {
    const starvedMs = this.world.disturbances.onlyMs("starved")
    this.changes = starvedMs < settlesMs ? 0 : this.changes + 1
    if (this.changes > changesMax) {
      this.world.fail("settles", `${node.name} started epoch ${epoch} after ${Math.round(starvedMs)} ms of overload`)
    }
  }

  private takeover(known: Known, reign: Reign): void {
    const { world } = this
    // A node's own pause does not justify a takeover either.
    const calmMs = world.disturbances.calmMs((scope) => scope !== known.node.slot)
    if (calmMs < wellMs + this.slowerMs || world.nowMs() - this.recoveredAtMs < recoversMs) return
    const well = world.alive().find((other) =>
      other !== known && other.standing?.role === "host" && other.node.state === "running"
      && other.node.process.isRunning && world.nowMs() - other.reignedAtMs >= wellMs
    )
    if (well === undefined) return
    world.fail(
      "takeover",
      `${known.node.name} started epoch ${reign.epoch} although ${well.node.name} was the host, with no fault for ${
        Math.round(calmMs)
      } ms`
    )
  }

  /** A node that can reach its host must not follow a claimant that cannot. */
  private deserts(known: Known, before: Reign): void {
    const { world } = this
    const host = world.known.get(before.host)
    if (host === undefined || host === known || host.standing?.role !== "host") return
    if (!equals(host.standing.reign, before) || host.node.state !== "running" || !host.node.process.isRunning) return
    const one = known.node.slot
    const other = host.node.slot
    const calmMs = Math.min(
      world.nowMs() - host.reignedAtMs,
      world.cables().wholeForMs(one, other),
      world.disturbances.calmMs((scope) =>
        scope !== "cuts" && (typeof scope !== "number" || scope === one || scope === other)
      )
    )
    if (calmMs < reachedMs + this.slowerMs) return
    world.fail(
      "takeover",
      `${known.node.name} left its host ${host.node.name}, which had been reachable for ${Math.round(calmMs)} ms`
    )
  }

  private heal(known: Known, over: ReadonlyArray<ReignRef>): void {
    const { world } = this
    if (!world.disturbances.hasJustHealed(countedMs)) return
    const ownReign = over.find((ended) => ended.host === known.node.peerId)
    const other = over.find((ended) => ended.host !== known.node.peerId)
    if (ownReign === undefined || other === undefined) return
    const followers = (ended: ReignRef) => world.alive().filter((one) => equals(one.standing?.reign ?? null, ended))
    const ours = followers(ownReign)
    const theirs = followers(other)
    const all = [...ours, ...theirs]
    if (all.some((one) => world.nowMs() - one.reignedAtMs < countedMs)) return
    const seated = theirs.some((one) => one.state?.seats.some((seat) => seat.awaySince === null))
    // This host's own record still has the old reign at this point.
    if (seated && theirs.length > ours.length) {
      world.fail(
        "healing",
        `${known.node.name} won with ${ours.length} members against the ${theirs.length} of ${other.host}`
      )
    }
  }
}
