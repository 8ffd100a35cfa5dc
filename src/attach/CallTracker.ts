/** The app's client of the rooms. It lets the calls in flight finish before the node stops, and refuses later ones. */
import { setTimeout } from "node:timers/promises"
import type { AnyGame } from "../games/Game.ts"
import { invoke, methodsOver } from "../server/CallArguments.ts"
import { type RoomsClient, RoomsFailure } from "../server/RoomsClient.ts"

const finishWithinMs = 2_000

const stopped = (): RoomsFailure =>
  new RoomsFailure({ reason: "unavailable", detail: "This process's game has stopped." })

export class CallTracker<G extends AnyGame> {
  /** The running node's client. A node that corrects its address starts again, with another one. */
  target: RoomsClient | null = null
  private isClosed = false
  private readonly rejects = new Map<Promise<unknown>, (error: Error) => void>()

  readonly rooms: RoomsClient<G> = methodsOver((name, args) =>
    new Promise((resolve, reject) => {
      if (this.isClosed) throw stopped()
      const call = invoke<Promise<unknown>>(this.target!, name, args)
      this.rejects.set(call, reject)
      void call.then(resolve, reject).finally(() => this.rejects.delete(call))
    })
  )

  async close(): Promise<void> {
    this.isClosed = true
    await Promise.race([Promise.allSettled(this.rejects.keys()), setTimeout(finishWithinMs, null, { ref: false })])
    for (const reject of this.rejects.values()) reject(stopped())
    this.rejects.clear()
  }
}
