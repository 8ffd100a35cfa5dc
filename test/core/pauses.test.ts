import { assert, it } from "vitest"
import type { Context } from "../../src/entries/games.ts"
import { note, type Notes, seated } from "./faults/supervised.ts"

/** A match of two, whose deadline is 5 s away. */
const playing = () => {
  const host = seated({
    players: { min: 2, max: 2 },
    act: (_: Notes, __: string, ctx: Context) => ctx.after(5_000, "deadline"),
    deadline: note("deadline")
  }, 2).tick()
  for (const [ballot, act] of ["ready", "vote"].entries()) {
    for (const seat of [1, 2]) host.request({ _tag: "act", seat, act, ballot })
  }
  host.tick(31).act("move")
  const away = (seat: number) => host.request({ _tag: "quit-seat", seat, for: "away" })
  return { host, away, hasFired: () => host.notes.includes("deadline") }
}

it("holds a deadline through ticks and skipped time", () => {
  const { away, hasFired, host } = playing()
  away(2)
  host.tick(100).ms += 60_000
  host.tick().seat(2)
  host.tick(10 + 49)
  assert.isFalse(hasFired())
  host.tick()
  assert.isTrue(hasFired())
})

it("lets no series of brief absences stop the clock for more than the allowance", () => {
  const { away, hasFired, host } = playing()
  const fromMs = host.ms
  while (!hasFired() && host.ms < fromMs + 60_000) {
    away(1)
    host.tick().seat(1)
    host.tick(10)
  }
  assert.closeTo(host.ms - fromMs, 35_000, 2_000)
  away(2)
  assert.equal(host.state.match!.stage, "frozen")
})
