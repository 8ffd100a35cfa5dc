/** A typical game loop: a fixed frame rate, with each frame blocking the thread for a while. */
import { source } from "../../src/core/data/Random.ts"
import * as Room from "../../src/core/room/Room.ts"
import type { AppliedInput } from "../../src/protocol/Event.ts"
import { encodeBody } from "../../src/protocol/Frame.ts"
import type { InputNumber } from "../../src/protocol/Ids.ts"
import { Gather } from "../../src/showcase/games/gather/Gather.ts"
import { history } from "../../src/tools/simulation/BotMatch.ts"

const players = 16
/** Timers have millisecond resolution, so they cannot handle shorter waits. */
const spinMs = 1.2

export class GameLoop {
  private readonly periodMs: number
  private readonly chance = source(7)
  private state = [...history(Gather, players, 0)].at(-1)!.state
  private nextMs = performance.now()
  private lastMs: number | null = null
  private offMs: Array<number> | null = null

  constructor(fps: number, private readonly frameMs: number) {
    this.periodMs = 1_000 / fps
    this.wait()
  }

  /** Starts recording. */
  watch(): void {
    this.offMs = []
  }

  /** The deviations of the frame interval since recording started, in milliseconds. */
  seen(): ReadonlyArray<number> {
    const seen = this.offMs ?? []
    this.offMs = null
    return seen
  }

  private readonly wait = (): void => {
    const now = performance.now()
    const leftMs = this.nextMs - now
    if (leftMs > spinMs) setTimeout(this.wait, leftMs - spinMs)
    else if (leftMs > 0) setImmediate(this.wait)
    else this.frame(now)
  }

  private frame(now: number): void {
    if (this.lastMs !== null) this.offMs?.push(Math.abs(now - this.lastMs - this.periodMs))
    this.lastMs = now
    this.work(now)
    // Missed frames are skipped.
    this.nextMs = Math.max(this.nextMs + this.periodMs, performance.now())
    setImmediate(this.wait)
  }

  /** Computes a tick and its view, then repeats that for the rest of the frame to simulate rendering. */
  private work(beganMs: number): void {
    do {
      const { reign, seats } = this.state
      const inputs = seats.map(({ lastInput, seat }): AppliedInput => [
        seat,
        lastInput + 1 as InputNumber,
        { dx: Math.floor(this.chance() * 3) - 1, dy: Math.floor(this.chance() * 3) - 1 }
      ])
      const tick = Room.numbered({ _tag: "tick", inputs }, this.state)
      this.state = Room.apply(Gather, this.state, tick, reign) as Room.RoomState
      encodeBody(Room.view(Gather, this.state).game, "msgpack")
    } while (performance.now() - beganMs < this.frameMs)
  }
}
