/** Shows on standard error how far a long command has come. */
import { Clock, Effect } from "effect"

/** A terminal has one line that changes. Elsewhere, each report adds a line. */
const everyMs = { terminal: 100, other: 2_000 }

export const count = (rooms: number): string => `${rooms.toLocaleString("en")} ${rooms === 1 ? "room" : "rooms"}`

export const make = Effect.gen(function*() {
  const { stderr } = process
  let shownAtMs = -Infinity
  yield* Effect.addFinalizer(() => Effect.sync(() => stderr.isTTY && stderr.write("\r\x1b[K")))
  return (text: string): Effect.Effect<void> =>
    Effect.map(Clock.currentTimeMillis, (nowMs) => {
      if (nowMs - shownAtMs < (stderr.isTTY ? everyMs.terminal : everyMs.other)) return
      shownAtMs = nowMs
      stderr.write(stderr.isTTY ? `\r\x1b[K${text}` : `${text}\n`)
    })
})
