/** The playback state of a replay: position, speed and the view for clients. Synchronous; time is passed in. */
import type { Epoch, RoomId } from "../../../protocol/Ids.ts"
import type { Mark, Showing, Steering } from "../../../protocol/Showing.ts"
import type { ReceivedView } from "../../client/session/Views.ts"
import * as Room from "../../room/Room.ts"
import { hasSecrets } from "../../room/Secrets.ts"
import { marksOf } from "./Marks.ts"
import type { Replay } from "./Replay.ts"
import { ReplayCursor } from "./ReplayCursor.ts"
import { type PlayableGame, Sequel } from "./Sequel.ts"

/** Roughly how many marks of one kind fit on a timeline. */
const marksOfKindMax = 200
/** The steps of the mark search per call, which take a few milliseconds. */
const searchSteps = 60

/** A longer idle stretch is shortened to this. */
const idleSecondsMax = 3

export class Playback {
  /** Set while a player has branched off the recording. */
  sequel: Sequel | null = null
  private readonly cursor: ReplayCursor
  private speed: Showing["speed"] = 1
  private isPlaying = true
  /** The ticks that are carried over to the next call. */
  private owed = 0
  /** Increased on every seek, because a client's clock must not go back within an epoch. */
  private epoch = 1
  private readonly marks: Array<Mark> = []
  private readonly search: ReturnType<typeof marksOf>

  constructor(private readonly game: PlayableGame, replay: Pick<Replay, "segments">, readonly room: RoomId) {
    this.cursor = new ReplayCursor(game, replay)
    this.search = marksOf(game, replay)
  }

  get state(): Room.RoomState {
    return (this.sequel ?? this.cursor).state
  }

  /** The current view. Throws if the game's `view` does. */
  get shown(): ReceivedView {
    return { epoch: this.epoch as Epoch, view: { ...Room.view(this.game, this.state), room: this.room, ended: false } }
  }

  get showing(): Showing {
    const { cursor: { first, last, state }, isPlaying, marks, room, sequel, speed } = this
    return { room, of: state.room, first, last, speed, isPlaying, playedAs: sequel?.seat ?? null, marks: [...marks] }
  }

  steer({ by, isPlaying, playAs, speed, to }: Steering): void {
    const { cursor } = this
    const { clock } = cursor.state
    const goal = to ?? (by !== undefined ? clock + by : isPlaying === true && clock >= cursor.last ? 0 : null)
    if (goal !== null) {
      this.sequel = null
      cursor.seek(goal)
    }
    // A branch would reveal the hidden information of a match that may still be running.
    if (
      (!hasSecrets(this.game) || this.game.hidesNothing === true) &&
      cursor.state.seats.some(({ seat }) => seat === playAs)
    ) {
      this.sequel = new Sequel(this.game, cursor.state, playAs!)
    }
    this.speed = speed ?? this.speed
    this.isPlaying = isPlaying ?? this.isPlaying
    this.owed %= 1
    this.epoch++
  }

  /** Advances playback by `ms`. Throws if the game's bot does. */
  pass(ms: number): void {
    const { cursor, sequel } = this
    this.findMarks()
    this.owed += ms * this.game.tickRate / 1_000 * (sequel !== null ? 1 : this.isPlaying ? this.speed : 0)
    const ticks = Math.floor(this.owed)
    if (sequel === null && ticks < Math.min(cursor.nextTicks, idleSecondsMax * this.game.tickRate)) return
    this.owed -= ticks
    if (sequel !== null) { for (let tick = 0; tick < ticks; tick++) sequel.tick() }
    else if (ticks > 0) this.isPlaying = cursor.seek(cursor.state.clock + ticks).clock < cursor.last
  }

  private findMarks(): void {
    const apart = (this.cursor.last - this.cursor.first) / marksOfKindMax
    for (let step = 0; step < searchSteps; step++) {
      const { done, value: mark } = this.search.next()
      if (done === true) return
      if (mark === null) continue
      const last = this.marks.findLast(({ kind }) => kind === mark.kind)
      if (last === undefined || mark.clock - last.clock > apart) this.marks.push(mark)
    }
  }
}
