/** `GameClient` with the types of a game. */
import { Effect, type Scope, type Stream } from "effect"
import type { Fault, Player } from "../../core/client/session/State.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import {
  type ActionError,
  type Client,
  GameClient,
  type HeldSeat,
  type SeatError,
  type ShownView
} from "./GameClient.ts"

type ActionOf<G extends AnyGame> = NonNullable<G["Action"]>["Type"]

/** A view of this game. */
export interface TypedView<G extends AnyGame> extends ShownView {
  readonly view: ShownView["view"] & { readonly game: ReturnType<G["view"]> }
}

/** A seat whose actions and private view have the types of this game. */
export interface TypedSeat<G extends AnyGame> extends Omit<HeldSeat, "action" | "privateView"> {
  /** See `HeldSeat.action`. A move of a game from `game()` is `{ move, arg }`. */
  readonly action: (action: ActionOf<G>) => Effect.Effect<void, ActionError>
  readonly privateView: (shown: ShownView) => NonNullable<G["PrivateView"]>["Type"] | null
}

/** A `Client` whose views, private views and actions have the types of the game. */
export interface TypedClient<G extends AnyGame> extends Omit<Client, "follow" | "spectatorAction" | "take" | "watch"> {
  readonly watch: (room: RoomId) => Stream.Stream<TypedView<G>>
  readonly follow: (
    room: RoomId,
    listener: (shown: TypedView<G>) => void,
    onFault?: (fault: Fault | null) => void
  ) => Effect.Effect<void, never, Scope.Scope>
  readonly take: (room: RoomId, player: Player) => Effect.Effect<TypedSeat<G>, SeatError, Scope.Scope>
  readonly spectatorAction: (room: RoomId, name: string, action: ActionOf<G>) => Effect.Effect<void, ActionError>
}

/**
 * The `GameClient` service, typed by the game that its layer was given.
 * @example
 * ```ts
 * import { Effect, Stream } from "effect"
 * import { Gather } from "hostless/games"
 * import { mainRoom } from "hostless/protocol"
 * import { gameClient } from "hostless/services"
 *
 * const views = Effect.map(gameClient(Gather), ({ watch }) => Stream.map(watch(mainRoom), (shown) => shown.view.game))
 * ```
 */
export const gameClient = <G extends AnyGame>(_game: G): Effect.Effect<TypedClient<G>, never, GameClient> =>
  Effect.map(GameClient, (client) => client as unknown as TypedClient<G>)
