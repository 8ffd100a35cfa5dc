/** Hides the envelope from those who read or replace a game's state. */
import type { RoomSnapshot as RoomState } from "../../../protocol/Event.ts"
import { isRecord } from "../../../protocol/Records.ts"
import type { Envelope } from "../../../protocol/RuleEnvelope.ts"
import { stateKey } from "../../../protocol/StateKey.ts"
import { type Difference, firstDifferences } from "../../data/StateHash.ts"

export const isEnvelope = (game: unknown): game is Envelope => isRecord(game) && stateKey in game && "format" in game

/** The part of a room's `game` that its `State` describes. */
export const ownState = (game: unknown): unknown => isEnvelope(game) ? game[stateKey] : game

export const withOwnState = (game: unknown, state: unknown): unknown =>
  isEnvelope(game) ? { ...game, [stateKey]: state } : state

/** The first differences between two rooms. A path into the game's own state is `/game/FIELD`. */
export const differencesOf = (a: RoomState, b: RoomState, count: number): ReadonlyArray<Difference> =>
  firstDifferences(a, b, count).map((one) => ({ ...one, path: one.path.replace(`/game/${stateKey}`, () => "/game") }))
