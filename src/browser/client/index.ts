/**
 * The client for your own app, in a browser or in Node. Start with `connect`, or with `host` to run a node in the tab.
 * @example
 * ```ts
 * import { connect } from "hostless/client"
 * import { Pong } from "hostless/games"
 *
 * const room = await connect({ game: Pong })
 * room.setReady()
 * ```
 */
export type { PredictionMeasures } from "../../core/client/prediction/Predictor.ts"
export type { Download } from "../../core/client/session/PieceReader.ts"
export type { Point, Points } from "../../core/client/smoothing/Smoothing.ts"
export type { Explanation } from "../../core/diagnosis/Explain.ts"
export type { MatchEnd, ResultPlayer } from "../../games/form/Form.ts"
export type { Leaderboard, LeaderboardEntry } from "../../protocol/Leaderboard.ts"
export type { RecordingInfo, RecordingOptions } from "../../protocol/RecordingInfo.ts"
export type { PeerRoute, RoutesStatus } from "../../protocol/Routes.ts"
export { ClientError, type ClientErrorReason } from "./ClientError.ts"
export { connect } from "./connect.ts"
export type { QueuePlace } from "./Connection.ts"
export type { ConnectOptions } from "./ConnectOptions.ts"
export type { GameRoom, Turn } from "./Context.ts"
/** For the modules that the Vite plugin writes. @internal */
export { absentRule, describedGame } from "./DescribedGame.ts"
export { createGuestLink, type GuestLink, type GuestLinkOptions, readGuestLink } from "./guestLinks.ts"
export { host } from "./host.ts"
export type { HostOptions, TabRoom } from "./HostOptions.ts"
export { type ListOptions, listOwnRooms, type OwnRoom } from "./listOwnRooms.ts"
export { listReplays, type ListReplaysOptions, type PastMatch } from "./listReplays.ts"
export {
  type NetworkConditions,
  type NetworkSimulator,
  showNetworkSliders,
  simulateNetwork,
  type Traffic
} from "./NetworkSimulator.ts"
export { openSession, type SessionOptions } from "./openSession.ts"
export type { Motion } from "./Play.ts"
export {
  authHeaders,
  type LeaderboardOptions,
  loadLeaderboard,
  loadPlayer,
  type OwnPlayer,
  type PlayerOptions
} from "./players.ts"
export { getRecording, listRecordings } from "./recordings.ts"
export { type Reload, reloadForUpdate } from "./reloadForUpdate.ts"
export type { Playback, ReplayRoom } from "./Replay.ts"
export type {
  ActionOf,
  ConnectionState,
  EventInfo,
  EventOf,
  EventOptions,
  Frame,
  HostChange,
  InputOf,
  JoinOptions,
  Match,
  MissingMajority,
  Moderation,
  Player,
  PrivateViewOf,
  Rollback,
  Room,
  RoomListing,
  RoomState,
  ViewOf
} from "./Room.ts"
export type { RoomSession, SavedSeat, SessionDetails } from "./RoomSession.ts"
export { listSavedMatches, type SavedMatch, type SavedMatchOptions } from "./saved/listSavedMatches.ts"
export type { Token } from "./SignIn.ts"
export type { CodeGuest, CodeOffer } from "./tab/CodeOffer.ts"
export type { Absence, OtherMatch, TabStatus, Waiting } from "./tab/TabStatus.ts"
export type { StorageLike } from "./TabStore.ts"
export type { Admission, Endpoint, NodeRequest, Socket, SocketEvents, Transport } from "./Transport.ts"
export type { WebSocketClass } from "./WebSocketEndpoint.ts"
export type { WebOptions } from "./WebTransport.ts"
