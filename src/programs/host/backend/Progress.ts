/** Shows on standard error how far a long command has come. */
import { Clock, Effect } from "effect"

/** A terminal has one line that changes. Elsewhere, each report adds a line. */
const everyMs = { terminal: 100, other: 2_000 }

const nouns = {
  rooms: ["room", "rooms"],
  players: ["player", "players"],
  replays: ["replay", "replays"],
  expired: ["expired room", "expired rooms"],
  discarded: ["discarded history", "discarded histories"],
  items: ["item", "items"]
} as const

export const count = (number: number, what: keyof typeof nouns = "rooms"): string =>
  `${number.toLocaleString("en")} ${nouns[what][number === 1 ? 0 : 1]}`

export const make = Effect.gen(function*() {
  const { stderr } = process
  let shownAtMs = yield* Clock.currentTimeMillis
  yield* Effect.addFinalizer(() => Effect.sync(() => stderr.isTTY && stderr.write("\r\x1b[K")))
  return (text: string): Effect.Effect<void> =>
    Effect.map(Clock.currentTimeMillis, (nowMs) => {
      if (nowMs - shownAtMs < (stderr.isTTY ? everyMs.terminal : everyMs.other)) return
      shownAtMs = nowMs
      stderr.write(stderr.isTTY ? `\r\x1b[K${text}` : `${text}\n`)
    })
})
