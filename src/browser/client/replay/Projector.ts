/** Moves through a replay in time. Its position is a fractional tick. */
import type { RecordedEvent, ReplayFrame } from "../../../core/storage/replays/ReplayFrames.ts"
import type { ReplayInfo } from "../../../protocol/MatchReplay.ts"
import { Alarm, type Clock } from "../../webrtc/Clock.ts"
import type { ClientError } from "../ClientError.ts"
import type { Place, Reel } from "./Reel.ts"

export interface ProjectorEvents {
  /** The frame, the position or a control has changed. `events` have happened since the last call. */
  readonly changed: (events: ReadonlyArray<RecordedEvent>) => void
  readonly failed: (error: ClientError) => void
}

const reportEveryMs = 100
/** When nothing has changed for this long, playback skips to the next change. */
const waitMsMax = 3_000

export class Projector {
  isPaused = false
  speed = 1
  tick: number
  /** When the position was `tick`. */
  private atMs: number
  private seeks = 0
  private readonly alarm: Alarm

  constructor(
    private readonly reel: Reel,
    private readonly info: ReplayInfo,
    private readonly clock: Clock,
    private readonly events: ProjectorEvents
  ) {
    this.tick = reel.frame.tick
    this.atMs = clock.nowMs()
    this.alarm = new Alarm(clock, () => this.run())
    this.alarm.set(this.atMs + reportEveryMs)
  }

  /** Whether it should be playing, but waits for the server. */
  get isWaiting(): boolean {
    return this.seeks > 0 || (!this.isPaused && this.reel.next === null && this.tick === this.reel.nextTick)
  }

  get isAtEnd(): boolean {
    return this.reel.nextTick === null
  }

  /** Brings the position up to the present. */
  advance(): void {
    const { info: { stride, tickRate }, reel } = this
    const nowMs = this.clock.nowMs()
    const passedTicks = (nowMs - this.atMs) * this.speed * tickRate / 1_000
    this.atMs = nowMs
    if (this.isPaused || this.seeks > 0) return
    this.tick += passedTicks
    for (let { next } = reel; next !== null; { next } = reel) {
      if (this.tick - reel.frame.tick > waitMsMax * tickRate / 1_000) {
        this.tick = Math.max(this.tick, next.tick - stride)
      }
      if (next.tick > this.tick) break
      this.showNext(next)
      // A listener may have used the controls.
      if (this.isPaused || this.seeks > 0) return
    }
    this.tick = Math.min(this.tick, reel.nextTick ?? reel.frame.tick)
    if (this.isAtEnd) this.change({ isPaused: true })
  }

  /** Call `advance` first. */
  change(controls: Partial<Pick<Projector, "isPaused" | "speed">>): void {
    Object.assign(this, controls)
    this.alarm.set(this.isPaused ? Infinity : this.clock.nowMs())
    this.events.changed([])
  }

  async seek(place: Place): Promise<void> {
    this.seeks++
    const hasMoved = await this.reel.moveTo(place).finally(() => {
      this.advance()
      this.seeks--
    })
    if (hasMoved) {
      this.tick = Math.max(this.reel.frame.tick, "tick" in place ? Math.min(place.tick, this.info.lastTick) : 0)
    }
    this.change({})
  }

  async step(direction: 1 | -1): Promise<void> {
    const { reel } = this
    this.change({ isPaused: true })
    if (direction < 0) return this.seek({ seq: Math.max(0, reel.frame.seq - 1) })
    if (reel.next === null) await reel.prefetch()
    if (reel.next === null) return
    this.tick = reel.next.tick
    this.showNext(reel.next)
  }

  stop(): void {
    this.isPaused = true
    this.alarm.set(Infinity)
  }

  private showNext({ events }: ReplayFrame): void {
    const { seq } = this.reel.frame
    this.reel.advance()
    this.events.changed(events.filter(([announcedIn]) => announcedIn > seq))
  }

  private run(): void {
    const { info: { tickRate }, reel } = this
    this.advance()
    if (this.isPaused || this.seeks > 0) return
    reel.prefetch().catch((error: ClientError) => {
      if (this.isPaused) return
      this.change({ isPaused: true })
      this.events.failed(error)
    })
    const untilNextMs = ((reel.next?.tick ?? Infinity) - this.tick) * 1_000 / tickRate / this.speed
    this.alarm.set(this.clock.nowMs() + Math.max(1, Math.min(reportEveryMs, untilNextMs)))
    this.events.changed([])
  }
}
