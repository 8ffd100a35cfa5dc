/**
 * Carries out the effects of the rooms that this node hosts. Each is handled at least once, on whichever node is the host,
 * in no particular order. Use `key` to make it count only once.
 */
import { Context, type Effect, Schema } from "effect"
import type { MatchResult as RoomResult } from "../../protocol/Results.ts"
import { DetailedError } from "../node/DetailedError.ts"

export interface MatchResult extends RoomResult {
  /** In a game with `replays`, the id of the match's replay. */
  readonly replay?: string
}

/**
 * An attempt did not succeed.
 * - `failed`: it is repeated, with backoff.
 * - `refused`: the effect has failed for good. That is logged, and the rules' `onAnswer` gets `detail`.
 */
export class EffectError
  extends DetailedError<EffectError>()("EffectError", { reason: Schema.Literal("refused", "failed") })
{}

export interface Attempt {
  /** The idempotency key: the same for every attempt on every node, and never used for another effect. */
  readonly key: string
  readonly room: string
  /** From 1, on each node. */
  readonly attempt: number
}

/** An attempt is interrupted after 30 s, and then repeated. */
export interface EffectHandlerService {
  /** Handles what the rules `emit`. The result goes to their `onAnswer`. */
  // oxlint-disable-next-line typescript/no-explicit-any -- each game has its own effects
  readonly onEffect?: ((effect: any, attempt: Attempt) => Effect.Effect<unknown, EffectError>) | undefined
  /** Handles the result of each match. */
  readonly onMatchEnd?: ((result: MatchResult, attempt: Attempt) => Effect.Effect<unknown, EffectError>) | undefined
}

/** Null, the default, handles nothing. */
export class EffectHandler extends Context.Reference<EffectHandler>()("hostless/EffectHandler", {
  defaultValue: (): EffectHandlerService | null => null
}) {}

/** The warning of a node that has effects to deliver, but no handler. */
export const unhandled = "This node has no server file that handles effects, so they wait in their rooms. "
  + "A room pauses when 256 are waiting. Start the node with --server."
