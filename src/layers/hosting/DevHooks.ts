/** Where a node meets `layers/http/inspection`. Only a dev node has these hooks. */
import { Context, type Effect, type Scope } from "effect"
import type { Verdict } from "../../core/host/faults/Trial.ts"
import type { Draft, Event, RoomState } from "../../core/room/Room.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { PeerId, RoomId, SeatId } from "../../protocol/Ids.ts"
import type { GameClient } from "../../services/clients/GameClient.ts"
import type { CurrentGame } from "../../services/host/CurrentGame.ts"

export interface DevContext {
  readonly game: AnyGame
  readonly self: PeerId
  readonly nowMs: () => number
  readonly wallMs: () => number
}

/** How the inspector reads rooms and orders their events. */
export interface Engine {
  readonly context: DevContext
  readonly ids: () => ReadonlyArray<RoomId>
  readonly stateOf: (room: RoomId) => RoomState | undefined
  readonly isHost: () => boolean
  readonly followers: Effect.Effect<ReadonlyArray<PeerId>>
  /** Surrounds the calls of `open` and `order`. Returns null if the node cannot order events at the moment. */
  readonly whenReady: <A>(steps: Effect.Effect<A>) => Effect.Effect<A | null>
  /** Logs the ticks that an idle room has skipped. */
  readonly catchUp?: (room: RoomId) => Effect.Effect<unknown>
  /** The room may appear a little later. */
  readonly open: (room: RoomId) => Effect.Effect<unknown>
  /** Returns null if the events were not ordered, because the room has moved on from this state. */
  readonly order: (state: RoomState, drafts: ReadonlyArray<Draft>) => Effect.Effect<Verdict | null>
}

export interface Hooks {
  readonly startEngine: (engine: Engine) => Effect.Effect<void, never, Scope.Scope>
  readonly startClients: Effect.Effect<void, never, CurrentGame | GameClient | Scope.Scope>
  readonly applied: (state: RoomState, event: Event) => void
  readonly logged: (before: RoomState | null, events: ReadonlyArray<Event>, after: RoomState) => void
  readonly sent: (room: string, seat: SeatId, bytes: number, nowMs: number) => void
}

export class DevHooks extends Context.Reference<DevHooks>()("hostless/DevHooks", {
  defaultValue: (): Hooks | null => null
}) {}
