import type { AnyGame } from "hostless/games"

declare const game: AnyGame

import { testRoom } from "hostless/testkit"

const room = testRoom(game, { players: ["Ada", "Bo"] })
room.input(1, { heading: 40, aim: 0, fire: true })
room.tick(30)
console.log(room.view, room.outcome)
