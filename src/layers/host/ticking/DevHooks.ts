/** Where a node meets `layers/inspection`. Only a dev node has these hooks. */
import { Context, type Effect, type Scope } from "effect"
import type { Verdict } from "../../../core/host/faults/Trial.ts"
import type { Draft, Event, RoomState } from "../../../core/room/Room.ts"
import type { RoomId, SeatId } from "../../../protocol/Ids.ts"
import type { GameClient } from "../../../services/clients/GameClient.ts"
import type { Server } from "../../../services/GameServer.ts"
import type { CurrentGame } from "../../../services/host/CurrentGame.ts"
import type { HostContext } from "./HostContext.ts"
import type { Host } from "./SleepHooks.ts"

export type DevContext = Pick<HostContext, "game" | "nowMs" | "self" | "wallMs">

/** Events for a committed room. They need no request, because a verdict carries their result. */
export interface Order {
  /** They are dropped unless this is still the room's last event. */
  readonly seq: number
  readonly drafts: ReadonlyArray<Draft>
  readonly committed: (verdict: Verdict) => void
}

/** The game server of a committed game. Run `wake` after adding to its `orders`. */
export interface Leader extends Pick<Server, "followers" | "submit"> {
  readonly context: DevContext
  readonly present: () => ReadonlyMap<RoomId, RoomState>
  readonly isHost: () => boolean
  readonly orders: Map<RoomId, Order>
  readonly wake: Effect.Effect<void>
}

export interface Hooks {
  readonly startLeader: (leader: Leader) => Effect.Effect<void, never, Scope.Scope>
  readonly startHost: (host: Host) => Effect.Effect<void, never, Scope.Scope>
  readonly startClients: Effect.Effect<void, never, CurrentGame | GameClient | Scope.Scope>
  readonly applied: (state: RoomState, event: Event) => void
  readonly logged: (before: RoomState | null, events: ReadonlyArray<Event>, after: RoomState) => void
  readonly sent: (room: string, seat: SeatId, bytes: number, nowMs: number) => void
}

export class DevHooks extends Context.Reference<DevHooks>()("hostless/DevHooks", {
  defaultValue: (): Hooks | null => null
}) {}
