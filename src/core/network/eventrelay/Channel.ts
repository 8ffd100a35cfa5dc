/** The relay's state for a channel and its clients. */
import { type ClientId, historyBytesMax, historyEventsMax } from "../../../protocol/EventRelay.ts"
import type { Source } from "../admission/Source.ts"
import type { KindGate } from "./KindGate.ts"

/** A channel's most recent lines, bounded in number and total length. */
export class Recent {
  private readonly texts: Array<string> = []
  private length = 0

  constructor(private readonly countMax: number, private readonly lengthMax: number) {}

  add(text: string): void {
    this.texts.push(text)
    this.length += text.length
    while (this.texts.length > this.countMax || this.length > this.lengthMax) {
      this.length -= this.texts.shift()!.length
    }
  }

  /** The last `count` lines, oldest first. */
  last(count: number): ReadonlyArray<string> {
    return this.texts.slice(Math.max(0, this.texts.length - count))
  }
}

/** A `new` client has sent nothing yet. Nor has a `listener`, but it already receives the default channel's events. */
export type Stage = "new" | "listener" | "plain" | "member" | "over"

/** The state of one connection. */
export interface Client {
  readonly id: ClientId
  readonly source: Source
  readonly since: number
  stage: Stage
  name: string | null
  channel: Channel | null
  heartbeat: boolean
  heardAtMs: number
  askedAtMs: number
  refusedLines: number
  /** Whether it has sent a line that is not blank. Until then it can still send a hello. */
  hasSpoken: boolean
  /** Created when the client first sends an event with a kind. */
  gate: KindGate<string> | null
}

export class Channel {
  /** In arrival order. */
  readonly clients = new Set<Client>()
  readonly recent = new Recent(historyEventsMax, historyBytesMax)
  seq = 0
  /** The number of clients that have sent something. Listeners are not counted. */
  speaking = 0

  constructor(readonly name: string, public perSecond: number) {}
}
