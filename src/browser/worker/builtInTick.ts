/** The Worker for the built-in games that tick. They need only one engine and a part of Effect's Schema. */
import { Pong, tickGames } from "../../games/index.ts"
import { type ImportEngine, loaderOf } from "./LazyEngine.ts"
import { runWith } from "./runWith.ts"

/** Nobody knows in advance how many friends will open a link, so Pong's main room takes as many as it can. */
const partyPong = {
  ...Pong,
  match: { ...Pong.match!, defaults: { ...Pong.match!.defaults, seatsMax: Pong.seats.max } }
}

export const runBuiltIn = (name: string, importEngine: ImportEngine): void =>
  runWith(loaderOf(importEngine), name === Pong.name ? partyPong : tickGames[name]!)
