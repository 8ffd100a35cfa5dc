// Prints the state in which a fight of `duel` begins.
import { testRoom } from "hostless/testkit"
import { rules } from "../../../program/templates/duel/fighter.ts"
import duel from "../../../program/templates/duel/game.ts"

const room = testRoom(duel, { players: ["Ada", "Bo"] })
room.tick(rules.introMs * duel.tickRate / 1_000)
console.log(JSON.stringify(room.room.game))
