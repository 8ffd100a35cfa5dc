/** The parts of a game that a client needs to run its rules ahead of the host. */
import type { Schema } from "effect"
import { hasSecrets } from "../../protocol/View.ts"
import type { AnyRules } from "./Rules.ts"

export interface PredictedRules
  extends Pick<AnyRules, "Action" | "context" | "Event" | "onAction" | "outcome" | "step" | "view">
{
  readonly State: Schema.Schema.AnyNoContext
  readonly Input?: Schema.Schema.AnyNoContext
  readonly prediction: true | { readonly inputDelayTicks?: number }
}

interface Candidate extends Partial<Pick<AnyRules, "hasSecrets" | "PrivateView" | "step">> {
  readonly ordering?: "tick" | "committed"
  readonly prediction?: unknown
}

/**
 * Whether clients receive the game's state and predict with its rules. A game that has bypassed `define` still keeps its
 * secrets.
 */
export const predicts = <G extends Candidate>(game: G): game is G & PredictedRules =>
  Boolean(game.prediction) && game.step !== undefined && game.ordering !== "committed" && !hasSecrets(game)
