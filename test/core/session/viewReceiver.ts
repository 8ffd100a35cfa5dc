/** A mutable wrapper around one room's `Views`, for tests. */
import { Schema } from "effect"
import * as Views from "../../../src/core/client/session/Views.ts"
import { RoomView } from "../../../src/protocol/View.ts"

export const isView = Schema.is(RoomView)

export class ViewReceiver {
  private views = Views.none

  get shown(): Views.ReceivedView | null {
    return this.views.shown
  }

  get regressions(): number {
    return this.views.regressions
  }

  reconnect(): void {
    this.views = Views.reconnect(this.views)
  }

  ended(): void {
    this.views = Views.ended(this.views)
  }

  receive(message: Views.ViewMessage, nowMs: number): Views.Reception {
    const [views, reception] = Views.receive(this.views, message, nowMs, { isView, codec: null })
    this.views = views
    return reception
  }
}
