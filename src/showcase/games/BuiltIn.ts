/** The games that the command and its page know by name. */
import type { AnyGame } from "../../games/Game.ts"
import { Gather } from "./gather/Gather.ts"
import { Pong } from "./pong/Pong.ts"
import { Raftian } from "./raftian/Raftian.ts"

/** The built-in games, by name. */
export const games: Readonly<Record<string, AnyGame>> = { gather: Gather, pong: Pong, raftian: Raftian }

/** The built-in games that use `ordering: "tick"`. */
export const tickGames: Readonly<Record<string, AnyGame>> = { gather: Gather, pong: Pong }
