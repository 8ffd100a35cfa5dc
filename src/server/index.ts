/**
 * Your own code on a game's servers: who may play, and what becomes of results. Pass its file to `--server`.
 * @example
 * ```ts
 * import { defineServer } from "hostless/server"
 *
 * export default defineServer({
 *   onMatchEnd: (result, { key }) => console.log(key, result.winner)
 * })
 * ```
 */
export { type Refusal, refuse } from "../core/data/Refusal.ts"
export type { Leaderboard, LeaderboardEntry } from "../protocol/Leaderboard.ts"
export type { RecordingInfo, RecordingOptions } from "../protocol/RecordingInfo.ts"
export type {
  BackendLeaderboard,
  LeaderboardOptions,
  ListedPlayer,
  PlayerData,
  PlayerList,
  PlayerListOptions,
  PlayersClient
} from "../services/backend/PlayersClient.ts"
export { type RoomsClient, RoomsFailure } from "../services/backend/RoomsClient.ts"
export {
  defineServer,
  type EffectContext,
  type RoomsContext,
  type ServerHooks
} from "../services/backend/ServerHooks.ts"
export type { AuthRequest, SignedIn } from "../services/clients/Accounts.ts"
export type {
  CreateRequest,
  EndOptions,
  EraseOptions,
  Erasure,
  ImportOptions,
  ListRequest,
  PlayerView,
  RecordingList,
  RecordingsRequest,
  ResumeOptions,
  RoomChanged,
  RoomDeleted,
  RoomDetails,
  RoomInfo,
  RoomPage,
  RoomStatus,
  SendOptions
} from "../services/clients/BackendCalls.ts"
export type { GuestOptions } from "../services/clients/Players.ts"
export type { MatchResult } from "../services/host/EffectHandler.ts"
export type { RuleFailure } from "../services/host/RuleErrors.ts"
export type { Withdrawal } from "../services/host/UndoHandler.ts"
export type { Caller, RouteContext } from "../services/http/Routes.ts"
export { connectRooms, type ConnectRoomsOptions } from "./ConnectRooms.ts"
export { jwtAuth } from "./JwtAuth.ts"
export type { JwtClaims, JwtOptions } from "./JwtOptions.ts"
