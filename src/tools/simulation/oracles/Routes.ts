/** Checks that every node with a route to the host keeps playing, through relays if necessary. */
import { mayIdle } from "../../../core/room/Stepless.ts"
import { equals } from "../../../protocol/Reign.ts"
import type { Known } from "./Known.ts"
import type { World } from "./World.ts"

/** Measured from the last network change, in milliseconds. */
const playWithinMs = 2_000
/** The deadline during or just after an MTU black hole, which takes longer to detect. */
const playDespiteHolesWithinMs = 6_000
/** On wide-area paths, detecting a failure, linking through a relay and syncing take this many round trips more. */
const playTrips = 12

export class RouteOracle {
  /** Each node's game clock, and when it last advanced or an operator ended the node's wait for a majority. */
  private readonly ticks = new WeakMap<Known, Readonly<Record<"clock" | "recoveries" | "atMs", number>>>()

  constructor(private readonly world: World) {}

  look(): void {
    const { disturbances, fail, nowMs } = this.world
    const now = nowMs()
    const isWhole = disturbances.calmMs((scope) => scope === "holes") > playDespiteHolesWithinMs
    const { lateMs, roundTripMs } = this.world.cables()
    const withinMs = (isWhole ? playWithinMs : playDespiteHolesWithinMs) + playTrips * roundTripMs + 2 * lateMs
    const runs = ({ node }: Known): boolean => node.state === "running" && node.process.isRunning
    const stands = this.world.alive().filter((known) => this.standsForMs(known, now) > withinMs && runs(known))
    if (stands.length === 0 || disturbances.steadyMs() <= withinMs || this.world.cables().unjammedForMs <= withinMs) {
      return
    }
    for (const known of stands) {
      const host = this.inReach(known, runs).find((other) =>
        this.hostsForMs(other, now) > withinMs && this.mayFollow(known, other)
      )
      if (host !== undefined) {
        fail(
          "reaches",
          `${known.node.name} has had no tick for ${Math.round(withinMs)} ms although it can reach ${host.node.name}`
        )
      }
    }
  }

  /** A cluster that waits for its majority does not join one that was founded apart from it. */
  private mayFollow(known: Known, host: Known): boolean {
    const root = known.standing?.reign?.root
    return !this.world.quorum || root === undefined || !this.isWaiting(known)
      || equals(root, host.standing!.reign!.root)
  }

  /** A waiting node is a peer for a moment whenever it accepts a claim that has no majority yet. */
  private isWaiting({ standing }: Known): boolean {
    if (standing?.role !== "peer" || standing.reign === null) return standing?.role === "electing"
    return this.world.known.get(standing.reign.host)?.standing?.role === "electing"
  }

  /** How long the node has been ordering events as the host, or 0 if it is not. */
  private hostsForMs(known: Known, now: number): number {
    const { reignedAtMs, standing, state } = known
    const orders = standing?.role === "host" && equals(state?.reign ?? null, standing.reign)
    return orders && this.standsForMs(known, now) < playWithinMs ? now - reignedAtMs : 0
  }

  /** How long the node's next tick has been overdue. */
  private standsForMs(known: Known, now: number): number {
    const clock = known.state?.clock ?? 0
    const last = this.ticks.get(known)
    const recoveries = known.standing?.reign?.recoveries ?? 0
    if (last?.clock === clock && last.recoveries === recoveries && !this.isIdle(known)) {
      return Math.max(0, now - last.atMs - 1_000 / known.node.game.tickRate)
    }
    this.ticks.set(known, { clock, recoveries, atMs: now })
    return 0
  }

  /** Whether the node gets no ticks because it has all that its host has ordered. */
  private isIdle({ node, standing, state }: Known): boolean {
    if (!mayIdle(node.game) || standing?.reign == null || standing.role === "electing") return false
    const host = this.world.known.get(standing.reign.host)
    return host?.node.state === "running" && host.standing?.role === "host" && host.state?.seq === state?.seq
      && [host.standing.reign, state?.reign ?? null].every((reign) => equals(reign, standing.reign))
  }

  /** The nodes that are reachable in both directions, directly or through relays. */
  private inReach(known: Known, runs: (known: Known) => boolean): ReadonlyArray<Known> {
    const cables = this.world.cables()
    const reached = new Set([known])
    for (const { node: { slot } } of reached) {
      for (const other of this.world.alive()) {
        const to = other.node.slot
        if (runs(other) && cables.isWhole(slot, to) && cables.isWhole(to, slot)) reached.add(other)
      }
    }
    return [...reached]
  }
}
