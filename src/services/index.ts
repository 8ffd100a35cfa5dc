/**
 * The parts of a node as Effect services. Each interface documents its contract; `hostless/layers` has the
 * implementations.
 * @example
 * ```ts
 * import { Console, Effect, Stream } from "effect"
 * import { Election } from "hostless/services"
 *
 * const logRole = Effect.flatMap(Election, ({ changes }) => Stream.runForEach(changes, ({ role }) => Console.log(role)))
 * ```
 */
export { Accounts, type AccountsService, AuthError, type AuthRequest, type SignedIn } from "./clients/Accounts.ts"
export { AddressLimits, type PerAddress } from "./clients/AddressLimits.ts"
export { Capacity, type NodeCapacity } from "./clients/Capacity.ts"
export { ClientGateway, ClientGatewayError, type ThinClients } from "./clients/ClientGateway.ts"
export { ClientPort } from "./clients/ClientPort.ts"
export {
  ActionError,
  type Client,
  type ClusterView,
  endOf,
  GameClient,
  type HeldSeat,
  ModerationError,
  type Notice,
  SeatError,
  type ShownView
} from "./clients/GameClient.ts"
export { Moderator } from "./clients/Moderator.ts"
export { Rejections } from "./clients/Rejections.ts"
export { Replays, type ReplaysService } from "./clients/Replays.ts"
export { Rooms, type RoomsService } from "./clients/Rooms.ts"
export { RoomsError } from "./clients/RoomsError.ts"
export {
  type AttachedSession,
  type SessionEnd,
  Sessions,
  type SessionSocket,
  type SessionsService
} from "./clients/Sessions.ts"
export { gameClient, type TypedClient } from "./clients/TypedClient.ts"
export { ClusterStorage, ClusterStorageError, type ClusterStorageService } from "./cluster/ClusterStorage.ts"
export { Drain, type DrainService } from "./cluster/Drain.ts"
export { Placement, PlacementError, RoomPlacement, type RoomPlacementService } from "./cluster/RoomPlacement.ts"
export { VoterChanges, type VoterChangesService } from "./cluster/VoterChanges.ts"
export { KeyValue, KeyValueError, type KeyValueService } from "./consensus/KeyValue.ts"
export { type GroupStanding, type Guard, type Note, RaftGroup, type RaftGroupService } from "./consensus/RaftGroup.ts"
export { type KeptGroup, RaftGroupStorage, type RaftGroupStorageService } from "./consensus/RaftGroupStorage.ts"
export {
  type Committed,
  type Leadership,
  type Members,
  RaftLog,
  RaftLogError,
  type RaftLogService
} from "./consensus/RaftLog.ts"
export { RaftStorage, RaftStorageError, type RaftStorageService, type StoredWrite } from "./consensus/RaftStorage.ts"
export { type BasicStateMachine, StateMachine, type StateMachineService } from "./consensus/StateMachine.ts"
export { Discovery, DiscoveryError, type DiscoveryService, type OtherGame, type Place, unbound } from "./Discovery.ts"
export { type Cut, Election, type ElectionService, type HandOverRequest, type Role, type Standing } from "./Election.ts"
export { GameServer, refusalsMax, type Server, type ServerCounters } from "./GameServer.ts"
export { CurrentGame } from "./host/CurrentGame.ts"
export {
  type Attempt,
  EffectError,
  EffectHandler,
  type EffectHandlerService,
  type MatchResult
} from "./host/EffectHandler.ts"
export {
  type ReignChange,
  Replica,
  type ReplicaCounters,
  type ReplicaService,
  type RoomState,
  type Shown,
  shownAs
} from "./host/Replica.ts"
export { RoomOrdering, type RoomOrderingService } from "./host/RoomOrdering.ts"
export { EventRelay, EventRelayError, type EventRelayStanding, type Relay } from "./http/EventRelay.ts"
export {
  type ConnectOptions,
  EventRelayClient,
  EventRelayConnectError,
  type EventRelayConnecting,
  type RelayConnection
} from "./http/EventRelayClient.ts"
export { JoinCommand } from "./http/JoinCommand.ts"
export { NearbyPages } from "./http/NearbyPages.ts"
export { GatewayError, type PageHandlers, PageServer, type PageSocket } from "./http/PageServer.ts"
export { SharedPage } from "./http/SharedPage.ts"
export { type Gateway, WebGateway } from "./http/WebGateway.ts"
export { type Envelope, MessageQueues, type Offered, type Outbox, type Queues } from "./MessageQueues.ts"
export { BeatChannel, BeatError, type HeartbeatSeals, type HeartbeatSocket } from "./network/BeatChannel.ts"
export { Broker, BrokerError, type BrokerService, type SubjectTaker } from "./network/Broker.ts"
export {
  ClusterMembers,
  MembersError,
  type MembersService,
  MembersStore,
  type MembersStoreService
} from "./network/ClusterMembers.ts"
export { type Detector, FailureDetector, type HealthChange, type PeerHealth } from "./network/FailureDetector.ts"
export { Medium, type MediumService } from "./network/Medium.ts"
export {
  Meeting,
  type MeetingFrames,
  type MeetingListener,
  type MeetingService,
  type Neighbour
} from "./network/Meeting.ts"
export { type Identity, IdentityError, NodeIdentity, type PinnedKeys } from "./network/NodeIdentity.ts"
export { SecureRandom } from "./network/SecureRandom.ts"
export { ServerList, ServerListError, type Servers } from "./network/ServerList.ts"
export { Stalls, type StallsService } from "./network/Stalls.ts"
export { Application, type ApplicationService } from "./node/Application.ts"
export { ClusterConfig, type ClusterSettings, type Timeouts } from "./node/ClusterConfig.ts"
export { DetailedError } from "./node/DetailedError.ts"
export { type BullyView, Inspector, type InspectorService } from "./node/Inspector.ts"
export { Invariants, type InvariantsService } from "./node/Invariants.ts"
export { layerConfig, lenientProvider } from "./node/LayerConfig.ts"
export * as NodeLabels from "./node/NodeLabels.ts"
export { NodeStatus } from "./node/NodeStatus.ts"
export { ProgramTimes, type Times } from "./node/ProgramTimes.ts"
export { Supervisor, SupervisorError, type SupervisorService } from "./node/Supervisor.ts"
export { MessageTap, type Tap, Traces, type TracesService } from "./node/Tracing.ts"
export type { Watch } from "./node/Watch.ts"
export {
  type Admission,
  carriersOf,
  type DownReason,
  type Gate,
  type LinkChange,
  type LinkCounters,
  LinkError,
  type Links,
  type Peer,
  PeerLinks,
  type TurnedAway
} from "./PeerLinks.ts"
export { DesyncReports, type DesyncReportsService } from "./storage/DesyncReports.ts"
export { Journal, JournalError, type JournalService, noJournal } from "./storage/Journal.ts"
export { TabPresence } from "./tab/TabPresence.ts"
