/**
 * Tells whether a device is very slow, by timing a fixed task. The task runs in the browser's native code, so it needs no
 * warm-up. It spans many time slices, because a throttled thread runs at full speed between its pauses.
 */

const rounds = 300
/** About six times what the task takes on a modest computer. */
const allowedMs = 100

const isLate = (nowMs: () => number): boolean => {
  const text = JSON.stringify(Array.from({ length: 100 }, (_, seat) => ({ seat, name: "Ada", at: [seat, -seat] })))
  const dueAtMs = nowMs() + allowedMs
  for (let round = 0; round < rounds; round++) {
    JSON.parse(text)
    if (nowMs() > dueAtMs) return true
  }
  return false
}

/** One late run may have been interrupted. */
export const isSlow = (nowMs: () => number): boolean => [1, 2].every(() => isLate(nowMs))
