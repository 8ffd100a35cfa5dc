/** What a room's next tick is made of, at its host: who is missing, and the inputs, also of players whom the program plays. */
import { Cause, Effect } from "effect"
import * as Match from "../../core/Match.ts"
import type * as Room from "../../core/Room.ts"
import type { AppliedInput } from "../../protocol/Event.ts"
import type { PeerId, RoomId } from "../../protocol/Ids.ts"
import type { PeerHealth } from "../../services/FailureDetector.ts"
import type { Desk } from "./Desk.ts"
import { Substitutes } from "./Substitutes.ts"

/** A suspected peer's seats are given up for absent after this long without a recovery. */
export const absentAfterMs = 1_000

export interface Attendance extends Pick<Desk, "absentSince" | "config" | "game" | "periodMs"> {
  readonly rooms: Pick<Desk["rooms"], "restart">
}

/** Who is found missing, and who was for too long. */
export const absences = (desk: Attendance, state: Room.RoomState, now: number): Array<Room.Draft> => {
  const { absentSince, config, game, periodMs, rooms: { restart } } = desk
  const drafts: Array<Room.Draft> = []
  const { match } = state
  for (const { awaySince, node, seat } of state.seats) {
    if (awaySince === null) {
      const absence = absentSince.get(node)
      if (absence === undefined) continue
      // In a match everybody waits: the player may come back by way of another node before.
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
  /** What the game threw in what it does at the host alone, until that is told. */
  private readonly faults: Array<{ readonly room: RoomId; readonly thrown: unknown }> = []

  constructor(private readonly desk: Desk) {
    this.substitutes = new Substitutes(desk.game)
  }

  /** Notes since when the nodes of seats have been missing. */
  watchAbsence(health: ReadonlyMap<PeerId, PeerHealth>, now: number): void {
    const { absentSince, self, store } = this.desk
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

  /** The next tick, and what comes before it; or the room's end, where the game fails to say what absent players do. */
  next(state: Room.RoomState, now: number): ReadonlyArray<Room.Draft> {
    const { buffers, config } = this.desk
    const inputs: ReadonlyArray<AppliedInput> = buffers.get(state.room)?.take(config.inputsPerTick) ?? []
    try {
      return [...absences(this.desk, state, now), { _tag: "tick", inputs: this.substitutes.inputs(state, inputs) }]
    } catch (thrown) {
      this.faults.push({ room: state.room, thrown })
      return [{ _tag: "ended", why: "rules" }]
    }
  }

  readonly tellFaults: Effect.Effect<void> = Effect.suspend(() =>
    Effect.forEach(
      this.faults.splice(0),
      ({ room, thrown }) =>
        Effect.logError(
          `${this.desk.game.name} has failed to play for those who are away from room ${room}`,
          Cause.die(thrown)
        ),
      { discard: true }
    )
  )
}
