/** Decides when a host retries a suspended room, and when it gives the room up. */
import type { RoomId } from "../../../protocol/Ids.ts"
import { setBounded } from "../../data/BoundedMap.ts"
import { pendingIn } from "../../room/Outbox.ts"
import { phaseOf } from "../../room/Phase.ts"
import type { AnyRules, Draft, RoomState } from "../../room/Room.ts"
import { keptMs } from "../Expiry.ts"
import { hasPlayers, suspendedMax, suspensionEndMs } from "../sequencer/Lifecycle.ts"
import { developmentOf } from "./Development.ts"
import { revisionOf } from "./Revision.ts"

/** As many as can sleep. */
const rememberedMax = 100_000

/** Stands for the rule if a room waits for broken code. The rules have not failed there, so it is always retried. */
const brokenCode = "import"

export class Retries {
  /** The suspensions that this process has caused or has tried to end. */
  private readonly tried = new Map<
    RoomId,
    { readonly atMs: number; readonly revision: string; readonly sinceMs: number }
  >()
  private surplus: ReadonlySet<RoomId> = new Set()

  constructor(
    private readonly rules: AnyRules,
    private readonly wallMs: () => number,
    private readonly nowMs: () => number
  ) {}

  record({ room, suspended }: RoomState): void {
    if (suspended === undefined || suspended.rule === brokenCode || this.hasTried(room, suspended.atMs)) return
    setBounded(
      this.tried,
      room,
      { atMs: suspended.atMs, revision: revisionOf(this.rules), sinceMs: this.nowMs() },
      rememberedMax
    )
  }

  /** While a developer's code is broken, the event that makes a running room wait for the next save. */
  whileBroken(state: RoomState): ReadonlyArray<Draft> | null {
    if (developmentOf(this.rules)?.status() !== "broken" || state.closing === true) return null
    return [{ _tag: "suspended", atMs: Math.max(0, Math.round(this.wallMs())), rule: brokenCode }]
  }

  /** The event that a suspended room needs now, if any. */
  due(state: RoomState): Draft | null {
    const { room, suspended } = state
    if (suspended === undefined || !phaseOf(state).ticks) return null
    if ((developmentOf(this.rules)?.status() ?? "running") !== "running") return null
    const atMs = Math.max(0, Math.round(this.wallMs()))
    if (!this.hasTried(room, suspended.atMs)) {
      if (suspended.loopsIn !== revisionOf(this.rules)) return { _tag: "resumed", atMs }
      this.record(state)
    }
    if (hasPlayers(state)) return null
    if (this.surplus.has(room)) return { _tag: "ended", why: "rules" }
    // Without a lifetime, nothing could bring back a room that a wrong clock has ended, so the monotonic one must agree.
    if (this.rules.lifetime === undefined && this.nowMs() - this.tried.get(room)!.sinceMs < keptMs) return null
    return atMs >= suspensionEndMs(this.rules, suspended.atMs) ? { _tag: "ended", why: "expired" } : null
  }

  /** A suspended room that sleeps is always listed as due. Returns the time until which this process leaves it asleep. */
  asleepUntilMs(room: RoomId, wakeAtMs: number): number {
    return this.hasTried(room, wakeAtMs) ? suspensionEndMs(this.rules, wakeAtMs) : 0
  }

  /**
   * Call periodically with the suspended rooms in memory. Rooms with a lifetime make way by sleeping. Of the others, the
   * oldest without players end, as they would have done without a failure.
   */
  limit(suspended: ReadonlyArray<RoomState>): void {
    const excess = this.rules.lifetime === undefined ? Math.max(0, suspended.length - suspendedMax) : 0
    const unused = suspended.filter((state) => !hasPlayers(state) && pendingIn(state).length === 0)
    this.surplus = new Set(
      unused.sort((a, b) => a.suspended!.atMs - b.suspended!.atMs).slice(0, excess).map(({ room }) => room)
    )
  }

  private hasTried(room: RoomId, atMs: number): boolean {
    const tried = this.tried.get(room)
    return tried?.atMs === atMs && tried.revision === revisionOf(this.rules)
  }
}
