/**
 * The API for defining a game (start with `game`), and the built-in games.
 * @example
 * ```ts
 * import { Pong } from "hostless/games"
 *
 * // Rules are pure functions, so they run without a node.
 * const state = Pong.step(Pong.initial(42, { points: 3 }), [])
 * ```
 */
export { Schema } from "effect"
export * as Maths from "../core/data/Maths.ts"
export {
  announce,
  closeRoom,
  emit,
  lockRoom,
  removePlayer,
  setDeadline,
  setOptions,
  type WithCommands
} from "../core/room/Commands.ts"
export {
  type Answer,
  type CommandContext,
  type ErasedAccount,
  type Lifetime,
  type Lobby,
  reasonOf
} from "../core/room/Rules.ts"
export * as Wire from "../protocol/Wire.ts"
export { gatherRules } from "../showcase/games/gather/Field.ts"
export { Gather } from "../showcase/games/gather/Gather.ts"
export type {
  GatherInput,
  GatherPhase,
  GatherPlace,
  GatherPlayer,
  GatherScore,
  GatherState,
  GatherView
} from "../showcase/games/gather/Schemas.ts"
export { type PongBall, pongRules, type Side as PongSide } from "../showcase/games/pong/Board.ts"
export { Pong } from "../showcase/games/pong/Pong.ts"
export {
  type PongGoal,
  type PongInput,
  PongOptions,
  type PongPaddle,
  type PongPhase,
  type PongState,
  type PongView
} from "../showcase/games/pong/Schemas.ts"
export { type RaftianPlace, raftianPlaces, raftianRules } from "../showcase/games/raftian/Board.ts"
export { Raftian } from "../showcase/games/raftian/Raftian.ts"
export type {
  RaftianCity,
  RaftianInput,
  RaftianPhase,
  RaftianState,
  RaftianView
} from "../showcase/games/raftian/Schemas.ts"
export type { RaftianHappening, RaftianPerson } from "../showcase/games/raftian/Schemas.ts"
export type { Context, Dice, LobbyContext, Player, PlayerContext, TimerContext } from "./form/Context.ts"
export type { Draft } from "./form/Drafts.ts"
export type { BotContext, ContextGame, StateOf } from "./form/Form.ts"
export { game } from "./form/Game.ts"
export { move, moveForEveryone, timer, withoutDraft } from "./form/Marks.ts"
export {
  type AnyGame,
  type Backend,
  type Bot,
  define,
  type Defined,
  type Definition,
  type Game,
  type MatchRules,
  type Migration,
  type Outcome,
  type PredictionOptions,
  type Refusal,
  refuse,
  type SeatInput,
  seatsMax
} from "./Game.ts"
export { prepare } from "./Prepare.ts"
export * as Random from "./Random.ts"
export * as SecretRandom from "./SecretRandom.ts"
export * as Spatial from "./Spatial.ts"

import { Gather } from "../showcase/games/gather/Gather.ts"
import { Pong } from "../showcase/games/pong/Pong.ts"
import { Raftian } from "../showcase/games/raftian/Raftian.ts"
import type { AnyGame } from "./Game.ts"

/** The built-in games, by name. */
export const games: Readonly<Record<string, AnyGame>> = { gather: Gather, pong: Pong, raftian: Raftian }

/** The built-in games that use `ordering: "tick"`. */
export const tickGames: Readonly<Record<string, AnyGame>> = { gather: Gather, pong: Pong }
