import type * as Room from "../../core/room/Room.ts"
import type { RoomView } from "../../protocol/View.ts"
import type { ShownView } from "../../services/clients/GameClient.ts"

/** A view together with its room state, which is private because clients must not see the hashes of seat tokens. */
export class LocalView implements ShownView {
  readonly #state: Room.RoomState

  constructor(readonly epoch: ShownView["epoch"], readonly view: RoomView, state: Room.RoomState) {
    this.#state = state
  }

  /** Undefined for a view that a remote client has received, or that shows a replay. */
  static readonly stateOf = (shown: ShownView): Room.RoomState | undefined => #state in shown ? shown.#state : undefined
}
