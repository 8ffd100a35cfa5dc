/**
 * The API for defining a game (start with `game`), and the built-in games.
 * @example
 * ```ts
 * import { Pong } from "hostless/games"
 * import { testRoom } from "hostless/testkit"
 *
 * // Rules need no node to run.
 * const room = testRoom(Pong, { players: ["Ada", "Bo"], options: { points: 3 } })
 * room.tick(60)
 * ```
 */
export { Schema } from "effect"
export * as Maths from "../core/data/Maths.ts"
export type { BotContext } from "../core/host/Bot.ts"
export type { Answer, ErasedAccount, Lifetime } from "../core/room/Rules.ts"
export type {
  Context,
  CurrentTurn,
  Dice,
  LobbyContext,
  Player,
  PlayerContext,
  SetupContext,
  TimerContext
} from "../games/form/Context.ts"
export type { MatchEnd, PredictionOptions, ResultPlayer, Standing } from "../games/form/Form.ts"
export { game } from "../games/form/Game.ts"
export { keepsDate, move, moveForEveryone, outOfTurn, timer, withoutDraft } from "../games/form/Marks.ts"
export {
  type AnyGame,
  type BackendSchemas,
  type Game,
  type Game as ContextGame,
  type Outcome,
  type SeatInput,
  seatsMax,
  type StateOf
} from "../games/Game.ts"
export { prepare } from "../games/Prepare.ts"
export * as Random from "../games/Random.ts"
export * as SecretRandom from "../games/SecretRandom.ts"
export * as Spatial from "../games/Spatial.ts"
export type { Draft } from "../games/twin/Twin.ts"
export * as Wire from "../protocol/Wire.ts"
export { games } from "../showcase/games/BuiltIn.ts"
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
/** Lets the modules of old rules load, for their replays and for the message that they need a port. @internal */
export {
  announce,
  closeRoom,
  define,
  emit,
  lockRoom,
  reasonOf,
  refuse,
  removePlayer,
  setDeadline,
  setOptions
} from "../upgrade/Define.ts"
