import { expect } from "vitest"
import game from "./pig.ts"

import { testRoom } from "hostless/testkit"

const room = testRoom(game, { players: ["Ada", "Bo"] })
expect(room.moves(2).roll(1)).toBe("It is not your turn.")
room.sleep(20_000)
expect(room.view.turn).toBe(2)
