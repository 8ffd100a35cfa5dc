/**
 * Finds links that are silent although their peers' heartbeats arrive. After heavy loss, TCP's retransmission backoff
 * can stall a stream for seconds after the network has recovered. Reconnecting is faster.
 */
import type { PeerId } from "../../../protocol/Ids.ts"

/**
 * How long a link must be silent, in milliseconds. This is longer than an election, and than a healthy follower's
 * silence.
 */
const muteMs = 250
/** The minimum interval between reconnects, in milliseconds: enough for a new link to come up and carry traffic. */
const againMs = 500

/** On a long path, both an election and a new link take this many round trips more. */
const roundTrips = 4

export class MuteLinks {
  /** When each silent link is due to be reconnected, in monotonic milliseconds. */
  private dueAt = new Map<PeerId, number>()

  /** Given the peers that are silent now, returns those that are due for a reconnect. */
  next(mute: Iterable<PeerId>, now: number, allowanceMs: number): ReadonlyArray<PeerId> {
    const before = this.dueAt
    this.dueAt = new Map()
    const slackMs = roundTrips * allowanceMs
    const due: Array<PeerId> = []
    for (const peer of mute) {
      const dueAt = before.get(peer) ?? now + muteMs + slackMs
      if (now >= dueAt) due.push(peer)
      this.dueAt.set(peer, now >= dueAt ? now + againMs + slackMs : dueAt)
    }
    return due
  }
}
