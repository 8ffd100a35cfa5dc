import { Effect, Logger } from "effect"
import { assert, it } from "vitest"
import { define, Schema } from "../../../../src/entries/games.ts"
import * as StateAudit from "../../../../src/layers/host/ticking/StateAudit.ts"
import { stateAfter } from "../../../tools/simulation/staged.ts"

const game = define({ State: Schema.Array(Schema.Int), initial: () => [] })

it.each([[2, 1], [16, 1], [2, 50_000]])("finds a mutation in any of %s rooms of %s numbers", (count, length) => {
  for (let at = 0; at < count; at++) {
    const rooms = Array.from(
      { length: count },
      (_, n) => ({ ...stateAfter(), room: `r${n}`, game: Array(length).fill(0) })
    )
    const [audit, lines] = [StateAudit.make(game, true), []]
    const logger = Logger.replace(Logger.defaultLogger, Logger.make(({ message }) => lines.push(`${message}`)))
    for (let second = 0; second < 20; second++) {
      Effect.runSync(Effect.provide(audit(rooms), logger))
      rooms[at].game[0]++
    }
    assert.include(lines.join(), `mutated the state of room "r${at}"`)
  }
})
