/** `hostless/games` without the built-in games, which the program gives to the rules that need no more. */
import { Schema } from "effect"
import * as Maths from "../core/data/Maths.ts"
import { game } from "../games/form/Game.ts"
import { keepsDate, move, moveForEveryone, outOfTurn, timer, withoutDraft } from "../games/form/Marks.ts"
import { seatsMax } from "../games/Game.ts"
import { prepare } from "../games/Prepare.ts"
import * as Random from "../games/Random.ts"
import * as SecretRandom from "../games/SecretRandom.ts"
import * as Spatial from "../games/Spatial.ts"
import * as Wire from "../protocol/Wire.ts"

export const gamesApi = {
  game,
  keepsDate,
  Maths,
  move,
  moveForEveryone,
  outOfTurn,
  prepare,
  Random,
  Schema,
  seatsMax,
  SecretRandom,
  Spatial,
  timer,
  Wire,
  withoutDraft
}
