/** Where a node meets `layers/inspection`. Only a dev node has these hooks. */
import { Context, type Effect, type Scope } from "effect"
import type { Event, RoomState } from "../../core/Room.ts"
import type { SeatId } from "../../protocol/Ids.ts"
import type { CurrentGame } from "../../services/CurrentGame.ts"
import type { GameClient } from "../../services/GameClient.ts"
import type { Host } from "./SleepHooks.ts"

export interface Hooks {
  readonly startHost: (host: Host) => Effect.Effect<void, never, Scope.Scope>
  readonly startClients: Effect.Effect<void, never, CurrentGame | GameClient | Scope.Scope>
  readonly applied: (state: RoomState, event: Event) => void
  readonly sent: (room: string, seat: SeatId, bytes: number, nowMs: number) => void
}

export class DevHooks extends Context.Reference<DevHooks>()("hostless/DevHooks", {
  defaultValue: (): Hooks | null => null
}) {}
