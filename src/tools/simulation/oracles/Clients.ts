/** Checks promise 2, and which states a node may show to its clients. */
import { majority } from "../../../core/raft/Quorum.ts"
import * as Room from "../../../core/room/Room.ts"
import { equals, type ReignRef } from "../../../protocol/Reign.ts"
import { type Known, stateOf } from "./Known.ts"
import { headOf } from "./Logs.ts"
import { Setbacks } from "./Setbacks.ts"
import { isLossless, type World } from "./World.ts"

/** The effects of a fault may last this long after it ends. */
const calmMs = 5_000
/** A node that has followed a host undisturbed for this long holds the states that the host shows. */
const followingMs = 1_500
/** A node whose log is replaced by another group's must have joined that group's reign within this time. */
const changingMs = 5_000

interface Loss {
  readonly known: Known
  readonly line: ReignRef | null
  readonly atMs: number
  /** What its client saw go back, or null if it received a loss notice. */
  readonly saw: string | null
}

export class ClientOracle {
  readonly setbacks = new Setbacks(() => this.world.nowMs())
  /** Losses in committed rooms, held until it is clear whether two groups have merged. */
  private losses: Array<Loss> = []

  /**
   * For each host, the logs it replaced with a journal that arrived late, of the same match or of a stored one.
   * Followers show them until they learn of the change.
   */
  private readonly givenUp = new WeakMap<Known, ReadonlyArray<Room.RoomState>>()

  constructor(private readonly world: World) {}

  /** `known.state` is still the previous state. */
  applied(known: Known, state: Room.RoomState): void {
    const { standing, state: before } = known
    if (this.world.quorum || standing?.role !== "host" || before === null) return
    if (equals(before.reign, standing.reign) && state.seq > before.seq && !Room.contains(state, before)) {
      this.givenUp.set(known, [...this.givenUp.get(known) ?? [], before])
    }
  }

  /** The next room with this name is a different room. */
  end({ node, shown }: Known): void {
    this.setbacks.ended(node)
    if (shown !== null) this.world.endedRooms.add(shown.seed)
  }

  lost(known: Known): void {
    const { node, shown } = known
    this.setbacks.lost(node)
    // A process that has shown nothing yet reports play from before its restart, which `UndoneOracle` checks.
    if (shown === null || !isLossless(this.world, known)) return
    // When two groups with committed logs merge, the other group may not know the room at all.
    if (!this.world.isCommitted && this.world.endedRooms.has(shown.seed)) {
      if (!this.hasMissedRooms(known, shown)) {
        this.world.fail("2", `${node.name} reported a loss although its room had ended`)
      }
    } else this.lose(known, null)
  }

  /**
   * A room names only its predecessor, so a node that has missed a whole room and a new epoch cannot know that its own
   * room ended.
   */
  private hasMissedRooms({ node }: Known, shown: Room.RoomState): boolean {
    const state = stateOf(node)
    const missed = state?.predecessor?.seed
    return missed !== undefined && missed !== shown.seed && this.world.endedRooms.has(missed)
      && !equals(state!.lineage[0]!.reign, shown.reign)
  }

  private lose(known: Known, saw: string | null): void {
    const loss = { known, line: known.shownLine, atMs: this.world.nowMs(), saw }
    if (this.world.isCommitted) this.losses.push(loss)
    else this.fail(loss)
  }

  look(): void {
    if (this.losses.length === 0) return
    this.losses = this.losses.filter((loss) => {
      const { atMs, known: { node, standing }, line, saw } = loss
      if (!node.isUp) return false
      if (!equals(standing?.reign?.root ?? null, line)) {
        if (saw !== null) this.setbacks.saw(node, saw)
        return false
      }
      const mayChange = this.world.nowMs() - atMs < changingMs
      if (!mayChange) this.fail(loss)
      return mayChange
    })
  }

  private fail({ known: { node }, saw }: Loss): void {
    this.world.fail("2", saw === null ? `${node.name} lost states it had shown` : `a client of ${node.name} saw ${saw}`)
  }

  /** `known.shown` is still the previous shown state, and `known.state` is up to date. */
  shown(known: Known, shown: Room.RoomState): void {
    const { shown: before } = known
    if (before !== null) this.compare(known, before, shown)
    if (this.world.isCommitted) return
    if (known.standing?.role === "host" && equals(known.standing.reign, shown.reign)) this.held(known, shown)
    else this.ordered(known, shown)
  }

  /** A follower may show only states from its host's log. */
  private ordered({ node, reignedAtMs, standing }: Known, shown: Room.RoomState): void {
    if (standing?.role !== "peer" || standing.reign === null) return
    // It may have shown this state and then accepted the reign within the same instant.
    if (reignedAtMs === this.world.nowMs()) return
    const host = this.world.known.get(standing.reign.host)
    if (host === undefined || host.state === null || !equals(host.standing?.reign ?? null, standing.reign)) return
    // The host's recorded state may be one check behind.
    if (!equals(host.state.reign, standing.reign) || shown.seq > host.state.seq || Room.contains(host.state, shown)) {
      return
    }
    if (this.givenUp.get(host)?.some((log) => equals(log.reign, standing.reign) && Room.contains(log, shown))) return
    this.world.fail(
      "seen",
      `${node.name} shows ${headOf(shown)}, which is not in its host's log at ${headOf(host.state)}`
    )
  }

  private compare(known: Known, before: Room.RoomState, shown: Room.RoomState): void {
    const { node } = known
    const saw = shown.clock < before.clock
      ? `its clock go back from ${before.clock} to ${shown.clock}`
      : setBack(before, shown)
    if (saw === null || this.setbacks.seesAnother(node)) return
    if (!this.world.endedRooms.has(before.seed) && isLossless(this.world, known)) this.lose(known, saw)
    else this.setbacks.saw(node, saw)
  }

  /** A host may show only states that another node holds or, with a quorum, that a majority holds. */
  private held(known: Known, shown: Room.RoomState): void {
    const { world } = this
    const has = (state: Room.RoomState | null) => state !== null && Room.contains(state, shown)
    // The host may not know yet that a member restarted and lost the state.
    const holds = ({ before, state }: Known) =>
      has(state) || (before !== null && has(before.state) && world.nowMs() - before.untilMs < calmMs)
    if (world.quorum) {
      const { members } = known.standing!.reign!
      const holding = members.filter((id) => {
        const member = world.known.get(id)
        return member !== undefined && holds(member)
      })
      if (holding.length < majority(members.length)) {
        world.fail(
          "seen",
          `${known.node.name} shows ${headOf(shown)}, which only ${holding.length} of ${members.length} members hold`
        )
      }
      return
    }
    if (world.disturbances.calmMs() < calmMs || world.nowMs() - known.reignedAtMs < followingMs) return
    const followers = world.alive().filter((other) =>
      other !== known && other.node.isUp && equals(other.standing?.reign ?? null, shown.reign)
      && other.standing?.role === "peer" && world.nowMs() - other.reignedAtMs >= followingMs
    )
    const others = [...world.known.values()].filter((other) => other !== known)
    if (followers.length > 0 && !others.some(holds)) {
      world.fail("seen", `${known.node.name} shows ${headOf(shown)}, which no other node holds`)
    }
  }
}

const setBack = (before: Room.RoomState, shown: Room.RoomState): string | null => {
  for (const seat of before.seats) {
    const now = shown.seats.find((one) => one.seat === seat.seat && one.tokenHash === seat.tokenHash)
    if (now !== undefined && now.lastInput < seat.lastInput) {
      return `the acknowledgement of seat ${seat.seat} go back from ${seat.lastInput} to ${now.lastInput}`
    }
  }
  return null
}
