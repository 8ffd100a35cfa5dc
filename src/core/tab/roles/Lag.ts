/**
 * Notices a replica whose events arrive late. The host's heartbeats overtake them, and count the events that it holds. Times
 * are monotonic, in milliseconds.
 */

const behindMs = { from: 1_500, until: 500 }

export class Lag {
  isBehind = false
  /** The counts of the host that this replica has not reached, and when it heard them. Oldest first. */
  private heard: Array<{ readonly count: number; readonly atMs: number }> = []

  /** `counts` is null while this replica does not follow a host. */
  look(counts: { readonly own: number; readonly hosts: number } | null, nowMs: number): void {
    const { hosts, own } = counts ?? { own: 0, hosts: 0 }
    // Both counts fall when a room ends.
    this.heard = this.heard.filter(({ count }) => count > own && count <= hosts)
    if (hosts > (this.heard.at(-1)?.count ?? own)) this.heard.push({ count: hosts, atMs: nowMs })
    const lagMs = nowMs - (this.heard[0]?.atMs ?? nowMs)
    this.isBehind = lagMs > (this.isBehind ? behindMs.until : behindMs.from)
  }
}
