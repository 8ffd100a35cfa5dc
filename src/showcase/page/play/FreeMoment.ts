/** Decides when loading another node's page costs the player nothing. */
import { isOpen } from "../../../core/room/Match.ts"
import type { Stage } from "../../../protocol/Match.ts"
import type { Stance } from "../state.ts"

/** A quick load takes at most about this long. */
export const quickLoadMs = 2_000

export interface Moment {
  readonly stance: Stance
  /** Null in a drop-in game. */
  readonly stage: Stage | null
  /** Whether a drop-in game is in a break that still has time for a quick load. */
  readonly isBetweenRounds: boolean
  /** Whether the other players are enough to play without this one. */
  readonly canOthersPlay: boolean
  readonly isHidden: boolean
  /** Whether the player is ready for a match, or is reading or entering something that the load would discard. */
  readonly isBusy: boolean
}

/** The load that this moment allows: one of `any` length, only a `quick` one, or none. */
export const affordableLoad = (moment: Moment): "any" | "quick" | null => {
  const { canOthersPlay, isBusy, isHidden, stage, stance } = moment
  if (isBusy || stance === "joining" || stance === "elsewhere") return null
  const isBreak = stage === null ? moment.isBetweenRounds : isOpen({ stage })
  // A match pauses for an absent player, which would cost the others.
  if (isHidden && (isBreak || stage === null || stance !== "playing")) return "any"
  if (stance === "lobby") return "quick"
  return !isBreak ? null : stance === "playing" && !canOthersPlay ? "any" : "quick"
}
