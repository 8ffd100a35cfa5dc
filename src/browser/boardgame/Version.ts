/** Recognises boardgame.io 0.49 and its games, whose functions take `(G, ctx)`. They would fail later, for no visible reason. */
import type { Game } from "boardgame.io"
import { engine } from "./Engine.ts"

/** The package does not export its version, but its default `playerView` shows which arguments it passes. */
export const checkEngine = (): void => {
  const G = {}
  if (engine.ProcessGameConfig !== undefined && engine.ProcessGameConfig({}).playerView?.({ G } as never) === G) return
  throw new TypeError(
    "hostless/boardgame needs boardgame.io 0.50.2 or a later 0.50, but an older version is installed. "
      + "Run \"npm install boardgame.io@0.50\", and change the game's functions from (G, ctx) to ({ G, ctx })."
  )
}

/** The functions in a part of a game, with their paths. */
const functionsIn = (part: unknown, path: string, depthLeft: number): ReadonlyArray<readonly [string, string]> => {
  if (typeof part === "function") return [[path, String(part)]]
  if (typeof part !== "object" || part === null || depthLeft === 0) return []
  return Object.entries(part).flatMap(([key, inner]) => functionsIn(inner, `${path}.${key}`, depthLeft - 1))
}

/** As deep as `phases.a.turn.stages.b.moves.c.move`. */
const depthMax = 7

const parametersOf = (source: string): string => /^[\w$ ]*\(([^)]*)|^([\w$]+) =>/.exec(source)?.slice(1).join("") ?? ""

/** A minifier may name a parameter `G`, but it leaves no spaces, and never chooses `ctx`. */
const isOld = (source: string): boolean => {
  const parameters = parametersOf(source).trim()
  if (/^[\w$]+,\s*ctx\b/.test(parameters)) return /\b(?:G|ctx)\./.test(source)
  return /^G\b/.test(parameters) && /^[^{]*(?:[,)] | =>)/.test(source) && /\bG\.(?!G\b|ctx\b)/.test(source)
}

/** A game that has been upgraded may have kept an old function that it never calls, so one new function clears it. */
export const checkSignatures = (game: Game): void => {
  const parts = ["moves", "turn", "phases", "endIf", "onEnd"] as const
  const functions = parts.flatMap((name) => functionsIn(game[name], name, depthMax))
  const old = functions.find(([, source]) => isOld(source))
  if (old === undefined || functions.some(([, source]) => /^\s*\{[^}]*\bG\b/.test(parametersOf(source)))) return
  throw new TypeError(
    `This game is written for boardgame.io 0.49 or earlier: ${old[0]} takes (G, ctx). `
      + "hostless needs 0.50, in which moves and hooks take one object, as in ({ G, ctx, playerID }, ...args)."
  )
}
