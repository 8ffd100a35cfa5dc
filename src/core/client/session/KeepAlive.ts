/**
 * Checks that a client's connection opens in time and does not fall silent. If a periodic check runs far too late, the
 * client itself was paused, so the node gets another chance.
 */

/** In milliseconds. */
export interface Times {
  /** The connection timeout. */
  readonly openMsMax: number
  /** How long the node may be silent before the connection counts as dead. */
  readonly silentMsMax: number
  /** The interval between pings, or null for none. */
  readonly pingEveryMs: number | null
  readonly checkEveryMs: number
  /** A check that is this much later than `checkEveryMs` means that the client was paused. */
  readonly stalledMs: number
}

export interface KeepAlive {
  readonly isOpen: boolean
  readonly lookedAtMs: number
  /** Silence before this time is not held against the node. */
  readonly grantedAtMs: number
  readonly heardAtMs: number
  readonly pingedAtMs: number
  /** Suppresses pings, so that the node treats the client as absent. */
  readonly isQuiet: boolean
}

export const dialing = (nowMs: number): KeepAlive => ({
  isOpen: false,
  lookedAtMs: nowMs,
  grantedAtMs: nowMs,
  heardAtMs: nowMs,
  pingedAtMs: -Infinity,
  isQuiet: false
})

export const opened = (alive: KeepAlive, nowMs: number): KeepAlive => ({ ...alive, isOpen: true, grantedAtMs: nowMs })

/** Records that a message arrived. */
export const heard = (alive: KeepAlive, nowMs: number): KeepAlive => ({ ...alive, heardAtMs: nowMs })

/** Silence up to now is not held against the node, because it owes no answer. */
export const excused = (alive: KeepAlive, nowMs: number): KeepAlive => ({ ...alive, grantedAtMs: nowMs })

/** The result of a check: send a `ping`, or drop the connection because of `no answer` or because it is `silent`. */
export type Finding = "ping" | "no answer" | "silent" | null

export const look = (
  before: KeepAlive,
  times: Times,
  nowMs: number
): readonly [alive: KeepAlive, finding: Finding] => {
  const isLate = nowMs - before.lookedAtMs > times.checkEveryMs + times.stalledMs
  const alive = { ...before, lookedAtMs: nowMs, grantedAtMs: isLate ? nowMs : before.grantedAtMs }
  if (!alive.isOpen) return [alive, nowMs - alive.grantedAtMs > times.openMsMax ? "no answer" : null]
  if (nowMs - Math.max(alive.heardAtMs, alive.grantedAtMs) > times.silentMsMax) return [alive, "silent"]
  const asks = times.pingEveryMs !== null && !alive.isQuiet && nowMs - alive.pingedAtMs >= times.pingEveryMs
  return asks ? [{ ...alive, pingedAtMs: nowMs }, "ping"] : [alive, null]
}

/** The reconnect backoff after `failures` consecutive failures. */
export const againAfterMs = (
  failures: number,
  { first, max }: { readonly first: number; readonly max: number }
): number => Math.min(max, first * 1.5 ** failures)
