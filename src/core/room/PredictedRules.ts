/** The parts of a game that a client needs to run its rules ahead of the host. */
import type { Schema } from "effect"
import { hasSecrets } from "../../protocol/View.ts"
import type { AnyRules } from "./Rules.ts"

export interface PredictedRules
  extends Pick<AnyRules, "Action" | "Event" | "lobbyView" | "outcome" | "parsing" | "run" | "view">
{
  readonly State: Schema.Schema.AnyNoContext
  readonly Input?: Schema.Schema.AnyNoContext
  readonly prediction: true | { readonly inputDelayTicks?: number }
}

interface Candidate extends Partial<Pick<AnyRules, "hasSecrets" | "PrivateView" | "run">> {
  readonly ordering?: "tick" | "committed"
  readonly prediction?: unknown
}

/** Whether clients receive the game's state and predict with its rules. */
export const predicts = <G extends Candidate>(game: G): game is G & PredictedRules =>
  Boolean(game.prediction) && game.run !== undefined && !hasSecrets(game)
