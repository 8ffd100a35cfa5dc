/** Builds a room's next tick at the host: absences, players' inputs, and the inputs of substitute bots. */
import { Cause, Effect } from "effect"
import * as Match from "../../core/Match.ts"
import type * as Room from "../../core/Room.ts"
import type { AppliedInput } from "../../protocol/Event.ts"
import type { PeerId, RoomId } from "../../protocol/Ids.ts"
import type { PeerHealth } from "../../services/FailureDetector.ts"
import type { HostContext } from "./HostContext.ts"
import { Substitutes } from "./Substitutes.ts"

/** A suspected peer's seats are marked away if it does not recover within this time. */
export const absentAfterMs = 1_000

export interface Attendance extends Pick<HostContext, "absentSince" | "config" | "game" | "periodMs"> {
  readonly rooms: Pick<HostContext["rooms"], "restart">
}

/** The events for players who have gone missing, or have been away for too long. */
export const absences = (context: Attendance, state: Room.RoomState, now: number): Array<Room.Draft> => {
  const { absentSince, config, game, periodMs, rooms: { restart } } = context
  const drafts: Array<Room.Draft> = []
  const { match } = state
  for (const { awaySince, node, seat } of state.seats) {
    if (awaySince === null) {
      const absence = absentSince.get(node)
      if (absence === undefined) continue
      // A match waits for all its players, so give this one time to come back through another node first.
      const missedAfterMs = match !== null ? config.freezeAfterMs : absence.isGone ? 0 : absentAfterMs
      if (now - absence.sinceMs >= missedAfterMs) drafts.push({ _tag: "away", seat })
    } else if (restart !== null && restart.ranMs() < config.seatKeptAfterRestartMs) continue
    else if (match === null || !Match.isOn(match) || !match.players.includes(seat)) {
      if (state.clock - awaySince >= Math.round(config.seatKeptMs / periodMs)) drafts.push({ _tag: "left", seat })
    } else if (match.awaited.includes(seat) && state.clock - awaySince >= Math.round(config.dropAfterMs / periodMs)) {
      drafts.push({ _tag: game.match?.absence(state.options) === "bot" && game.bot ? "substituted" : "left", seat })
    }
  }
  return drafts
}

export class Plans {
  private readonly substitutes: Substitutes
  /** Errors that the game threw in host-only code, until they are logged. */
  private readonly faults: Array<{ readonly room: RoomId; readonly thrown: unknown }> = []

  constructor(private readonly context: HostContext) {
    this.substitutes = new Substitutes(context.game)
  }

  /** Tracks since when each node that has seats has been missing. */
  watchAbsence(health: ReadonlyMap<PeerId, PeerHealth>, now: number): void {
    const { absentSince, self, store } = this.context
    const missing = new Set<PeerId>()
    for (const room of store.ids()) {
      for (const { node } of store.get(room)!.state.seats) {
        if (node !== self && health.get(node)?.state !== "up") missing.add(node)
      }
    }
    for (const node of absentSince.keys()) if (!missing.has(node)) absentSince.delete(node)
    for (const node of missing) {
      absentSince.set(node, { sinceMs: absentSince.get(node)?.sinceMs ?? now, isGone: !health.has(node) })
    }
  }

  get hasFaults(): boolean {
    return this.faults.length > 0
  }

  /** The next tick and the events before it, or the room's end if the game throws while playing for absent players. */
  next(state: Room.RoomState, now: number): ReadonlyArray<Room.Draft> {
    const { buffers, config } = this.context
    const inputs: ReadonlyArray<AppliedInput> = buffers.get(state.room)?.take(config.inputsPerTick) ?? []
    try {
      return [...absences(this.context, state, now), { _tag: "tick", inputs: this.substitutes.inputs(state, inputs) }]
    } catch (thrown) {
      this.faults.push({ room: state.room, thrown })
      return [{ _tag: "ended", why: "rules" }]
    }
  }

  readonly logFaults: Effect.Effect<void> = Effect.suspend(() =>
    Effect.forEach(
      this.faults.splice(0),
      ({ room, thrown }) =>
        Effect.logError(
          `${this.context.game.name} failed while playing for the absent players of room ${room}`,
          Cause.die(thrown)
        ),
      { discard: true }
    )
  )
}
