/** All that is told of a run: messages, notes, screens, and each node's log for a replay. */
import { Effect, Layer } from "effect"
import { after } from "../../core/journal/Recorded.ts"
import * as Replay from "../../core/replay/Replay.ts"
import type { Folded } from "../../core/replica/Compared.ts"
import type { RoomState } from "../../core/Room.ts"
import { Gather } from "../../games/Gather.ts"
import * as Narration from "../../layers/engine/Narration.ts"
import type { Event } from "../../protocol/Event.ts"
import { mainRoom, type PeerId } from "../../protocol/Ids.ts"
import type { Entry } from "../../protocol/Trace.ts"
import { GameClient } from "../../services/GameClient.ts"
import { Journal, noJournal } from "../../services/Journal.ts"
import type { Frame, News } from "../News.ts"
import { lanes } from "../Scenario.ts"
import * as Packets from "./Packets.ts"
import { squaresOf } from "./Screens.ts"

interface Log {
  readonly from: RoomState
  readonly events: Array<Event>
}

function* folded({ events, from }: Log): Generator<Folded> {
  let state = from
  for (const event of events) yield { before: state, event, state: state = after(Gather, state, event) }
}

export class Recorder {
  readonly names = new Map<string, string>()
  /** Of each lane: the last note that told its role, a stop apart. */
  readonly roles = new Map<number, Entry>()
  private news: Omit<News, "untilMs"> = { entries: [], ends: [], frames: [] }
  private count = 0
  private readonly logs = new Map<number, Log>()
  private readonly read = Packets.reader(this.names)

  /** Of all that happens up to `knownMs` it tells nothing, and only counts the entries. */
  constructor(private readonly nowMs: () => number, private readonly knownMs: number) {}

  private get isNews(): boolean {
    return this.nowMs() > this.knownMs
  }

  note(note: Omit<Entry, "atMs">): Entry {
    const entry = { atMs: this.nowMs(), ...note }
    if (this.isNews) this.news.entries.push(entry)
    this.count++
    if (entry.role !== undefined && entry.role !== "stopped") this.roles.set(entry.lane, entry)
    return entry
  }

  show(frame: Omit<Frame, "atMs">): void {
    if (this.isNews) this.news.frames.push({ atMs: this.nowMs(), ...frame })
  }

  readonly sent = (kind: string, from: PeerId, to: PeerId, bytes: Uint8Array) => {
    const { count } = this
    if (this.isNews) this.note({ lane: this.laneOf(from), to: this.laneOf(to), ...this.read(kind, from, to, bytes) })
    else this.count++
    return (isLost: boolean): void => {
      if (this.isNews) this.news.ends.push([count, this.nowMs(), isLost])
    }
  }

  /** What the node of a lane gets for this. */
  readonly extras = (lane: number) => {
    const append = (state: RoomState, event: Event | null): void => {
      const log = this.logs.get(lane)
      if (event !== null && log !== undefined && event.seq === log.from.seq + log.events.length + 1) {
        log.events.push(event)
      } else this.logs.set(lane, { from: state, events: [] })
    }
    return {
      journal: Layer.succeed(Journal, { ...noJournal, append }),
      beside: Effect.zipRight(
        Narration.tell(
          (peer) => this.names.get(peer) ?? "?",
          ({ about, host, ...note }) =>
            this.note({
              ...note,
              lane,
              ...(host && { host: this.laneOf(host) }),
              ...(about && { about: this.laneOf(about) })
            })
        ),
        Effect.flatMap(
          GameClient,
          ({ follow }) =>
            follow(
              mainRoom,
              ({ view }) => this.isNews && this.show({ lane, clock: view.clock, squares: squaresOf(view) })
            )
        )
      )
    }
  }

  take(): News {
    const { news } = this
    this.news = { entries: [], ends: [], frames: [] }
    return { ...news, untilMs: this.nowMs() }
  }

  /** The longest log that any node has folded in one piece; null before there is one. */
  replay(): Uint8Array | null {
    const [log] = [...this.logs.values()].sort((a, b) => b.events.length - a.events.length)
    return log?.events.length ? Replay.encode(Gather, Replay.of(Gather, folded(log))) : null
  }

  private laneOf(peer: PeerId): number {
    return lanes.indexOf(this.names.get(peer)!)
  }
}
