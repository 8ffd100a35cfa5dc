/** The built-in games, loaded on demand, because a server of your own game has no use for them. */
import { Effect } from "effect"
import type { AnyGame } from "../../games/Game.ts"

export const names = ["gather", "pong", "raftian"] as const

export type Name = typeof names[number]

const all = Effect.promise(async () => (await import("../../showcase/games/BuiltIn.ts")).games)

/** `BuiltIn.ts` has a game for each name. */
export const load = (name: Name): Effect.Effect<AnyGame> => Effect.map(all, (games) => games[name]!)

export const isName = (name: string): name is Name => names.some((one) => one === name)
