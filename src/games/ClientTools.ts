/**
 * The code with which a client reads a game's schemas and runs its rules. The game brings it along, so the client imports none of
 * it, and a page that has only the game's description downloads neither this code nor Effect.
 */
import type { Schema } from "effect"
import type { Predictor } from "../core/client/prediction/Predictor.ts"
import type { foresee, ViewCodec, Viewed } from "../core/client/session/ViewCodec.ts"
import type * as SmoothingTools from "../core/client/smoothing/SmoothingTools.ts"
import type { ProblemOf } from "../core/data/NormalForm.ts"
import type { parsed } from "../core/room/Actions.ts"
import type { AnyGame } from "./Game.ts"

/** A registered symbol, because a game's bundle may contain its own copy of this module. */
const toolsKey = Symbol.for("hostless/ClientTools")

type PredictorSettings = Omit<ConstructorParameters<typeof Predictor>[0], "rules">

/** The tools that call a game's rules. */
export interface RuleTools {
  readonly prepare: (game: AnyGame) => Promise<void>
  /** Null unless the game has `prediction`. */
  readonly predictorOf: (rules: Viewed, settings: PredictorSettings) => Predictor | null
  readonly foresee: typeof foresee
  /** How many ticks a client extrapolates. */
  readonly foreseenTicks: (tickRate: number) => number
  readonly parsed: typeof parsed
  /** Drops the fields that the schema does not name. */
  readonly stripped: (schema: Schema.Schema.AnyNoContext, value: unknown) => unknown
}

/** What a description of a game is loading. */
export interface Loading {
  /** The game with which the client can enter a room. Null if the description will do. */
  readonly required: Promise<AnyGame> | null
  /** The whole game, if only its `predictMoves` is missing. */
  readonly optional: Promise<AnyGame> | null
}

export interface ClientTools {
  readonly viewCodec: (game: Viewed) => ViewCodec
  /** The exact check of one of the game's schemas. It accepts whatever it leaves to the node. */
  readonly problemsBy: (schema: Schema.Schema.AnyNoContext) => ProblemOf
  /** Null in a description that has not loaded them. */
  readonly smoothing: typeof SmoothingTools | null
  /** Null in a description. */
  readonly rules: RuleTools | null
  /** Starts to load what a description lacks. `isSmoothed` says that the page tracks objects. Null in a whole game. */
  readonly load: ((isSmoothed: boolean) => Loading) | null
}

export const withTools = <G extends object>(game: G, tools: ClientTools): G => ({ ...game, [toolsKey]: tools })

/** Every result of `game`, and every description, has them. */
export const toolsOf = (game: object): ClientTools => Reflect.get(game, toolsKey)
