/** The Worker for the built-in games that tick. They need only one engine and a part of Effect's Schema. */
import { identityOf } from "../../games/GameIdentity.ts"
import { type ImportEngine, loaderOf } from "../../worker/LazyEngine.ts"
import { runWith } from "../../worker/runWith.ts"
import { tickGames } from "../games/BuiltIn.ts"
import { pongRules } from "../games/pong/Board.ts"
import { Pong } from "../games/pong/Pong.ts"

/** Nobody knows in advance how many friends will open a link, so Pong's main room takes as many as it can. */
const partyPong = {
  ...Pong,
  match: { ...Pong.match!, defaults: { ...Pong.match!.defaults, seatsMax: pongRules.seatsMax } }
}

export const runBuiltIn = (name: string, importEngine: ImportEngine): void => {
  const game = name === Pong.name ? partyPong : tickGames[name]!
  runWith(loaderOf(importEngine, async () => game), identityOf(game))
}
