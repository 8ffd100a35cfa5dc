/**
 * When a replica goes, all its clients react in the same instant, and every tab receives every message at the meeting.
 * The work thus grows with the square of the party, and attempts that time out under it are repeated without end. So in
 * a large party, tabs take turns and ask less often. Times are in milliseconds.
 */

/** A party of this size needs no restraint. */
const smallParty = 8
/** For each further tab: a replica's time for one negotiation, and the gap between two tabs' questions at the meeting. */
const perTabMs = { turn: 50, question: 400 }
/** Tabs that have lost their replica are out of sight until they reach another. */
const rememberedMs = 60_000

export class Crowd {
  /** The time over which the tabs spread something that they all want to do. It is 0 in a small party. */
  spreadMs = 0
  /** How much longer a tab waits before it asks again at the meeting, or diagnoses a connection. */
  pauseMs = 0
  private size = 0
  private present = 0
  private seenAtMs = 0

  /** A site with slow devices has `slackMs` (see `Patience`). */
  count(tabs: number, hasHost: boolean, slackMs: number, nowMs: number): void {
    const wasAllThere = this.present >= this.size
    this.present = tabs
    if (wasAllThere || !hasHost) this.seenAtMs = nowMs
    if (tabs > this.size || nowMs - this.seenAtMs >= rememberedMs) this.size = tabs
    const excess = Math.max(0, this.size - smallParty)
    this.spreadMs = excess * (perTabMs.turn + slackMs / 4)
    this.pauseMs = excess * perTabMs.question
  }
}
