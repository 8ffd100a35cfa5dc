/**
 * A peer's adaptive failure timeout, which starts at `leastMs`. It doubles after a false alarm, when a suspected peer
 * is heard again soon. It halves once half the timeout would have been enough for a minute, or for 5 s if the alarm
 * came during the peer's start-up, which says little about later.
 *
 * A silence of at least twice the timeout is a real outage. It does not change the timeout, so the next outage is
 * detected just as quickly. All times are in milliseconds.
 */
export interface AdaptiveTimeout {
  ms: number
  /** When the last silence of at least half the timeout ended. */
  neededAt: number
  /** When the peer was first linked. */
  readonly bornAt: number
  /** When its last outage ended. Heartbeats that it missed before then are ignored. */
  backAt: number
  /** How long things must stay calm before the timeout is halved. */
  calmMs: number
}

/** The cap on the timeout, so that no peer can delay a failover for longer. */
const suspectAfterMsMax = 2_000
const calmMs = 60_000
/** A peer counts as starting up for `youngMs`. An increase from that period is undone after `youngCalmMs`. */
const youngMs = 10_000
const youngCalmMs = 5_000

export const make = (leastMs: number, now: number): AdaptiveTimeout => ({
  ms: leastMs,
  neededAt: now,
  bornAt: now,
  backAt: now,
  calmMs
})

export const mostMs = (leastMs: number): number => Math.max(leastMs, suspectAfterMsMax)

/**
 * Updates the timeout when the peer is heard after `silentMs`. `deafMs` is how long it has not been hearing this node.
 */
export const learn = (
  patience: AdaptiveTimeout,
  silentMs: number,
  deafMs: number,
  leastMs: number,
  now: number
): void => {
  const { bornAt, ms, neededAt } = patience
  if (silentMs >= 2 * ms) {
    patience.backAt = now
    return
  }
  if (2 * Math.max(silentMs, deafMs) >= ms) {
    patience.neededAt = now
    patience.calmMs = now - bornAt < youngMs ? youngCalmMs : calmMs
    if (silentMs >= ms) patience.ms = Math.min(2 * ms, mostMs(leastMs))
  } else if (ms > leastMs && now - neededAt >= patience.calmMs) {
    patience.neededAt = now
    patience.ms = Math.max(ms / 2, leastMs)
  }
}

/**
 * Raises the timeout to twice a silence that came close to it. Beyond a LAN, retransmissions and congestion control hold
 * heartbeats back, and short stalls are a warning of longer ones. Call it after `learn`.
 */
export const raiseAfterStall = (patience: AdaptiveTimeout, silentMs: number, leastMs: number): void => {
  if (silentMs < patience.ms) patience.ms = Math.min(Math.max(patience.ms, 2 * silentMs), mostMs(leastMs))
}
