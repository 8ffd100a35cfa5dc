import { Effect, Logger } from "effect"
import { assert, it } from "vitest"
import { ownState, withOwnState } from "../../../../src/core/room/context/OwnState.ts"
import { game, Schema } from "../../../../src/entries/games.ts"
import * as StateAudit from "../../../../src/layers/hosting/StateAudit.ts"
import { opened } from "../../hosting/events/hosting.ts"

const numbers = game({ State: Schema.Array(Schema.Int), setup: () => [] })
const first = opened(numbers)

it.each([[2, 1], [16, 1], [2, 50_000]])("finds a mutation in any of %s rooms of %s numbers", (count, length) => {
  for (let at = 0; at < count; at++) {
    const rooms = Array.from(
      { length: count },
      (_, n) => ({ ...first, room: `r${n}`, game: withOwnState(first.game, Array(length).fill(0)) })
    )
    const [audit, lines] = [StateAudit.make(numbers, true), []]
    const logger = Logger.replace(Logger.defaultLogger, Logger.make(({ message }) => lines.push(`${message}`)))
    for (let second = 0; second < 20; second++) {
      Effect.runSync(Effect.provide(audit(rooms), logger))
      const own = ownState(rooms[at].game) as Array<number>
      own[0]!++
    }
    assert.include(lines.join(), `mutated the state of room "r${at}"`)
  }
})
