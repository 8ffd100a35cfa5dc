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
export { Accounts, type AccountsService, AuthError, type AuthRequest, type SignedIn } from "./Accounts.ts"
export { AddressLimits, type PerAddress } from "./AddressLimits.ts"
export { Application, type ApplicationService } from "./Application.ts"
export { BeatChannel, BeatError, type Beats, type BeatSeals } from "./BeatChannel.ts"
export { Broker, BrokerError, type BrokerService, type SubjectTaker } from "./Broker.ts"
export { Capacity, type NodeCapacity } from "./Capacity.ts"
export { ClientGateway, ClientGatewayError, type ThinClients } from "./ClientGateway.ts"
export { ClientPort } from "./ClientPort.ts"
export { ClusterConfig, type ClusterSettings, type Timeouts } from "./ClusterConfig.ts"
export {
  ClusterMembers,
  MembersError,
  type MembersService,
  MembersStore,
  type MembersStoreService
} from "./ClusterMembers.ts"
export { ClusterStorage, ClusterStorageError, type ClusterStorageService } from "./ClusterStorage.ts"
export { CurrentGame } from "./CurrentGame.ts"
export { DesyncReports, type DesyncReportsService } from "./DesyncReports.ts"
export { Discovery, DiscoveryError, type DiscoveryService, type OtherGame, type Place, unbound } from "./Discovery.ts"
export { Drain, type DrainService } from "./Drain.ts"
export {
  type Attempt,
  EffectError,
  EffectHandler,
  type EffectHandlerService,
  type MatchResult
} from "./EffectHandler.ts"
export { type Cut, Election, type ElectionService, type HandOverWish, type Role, type Standing } from "./Election.ts"
export { EventRelay, EventRelayError, type EventRelayStanding, type Relay } from "./EventRelay.ts"
export {
  type ConnectOptions,
  EventRelayClient,
  EventRelayConnectError,
  type EventRelayConnecting,
  type RelayConnection
} from "./EventRelayClient.ts"
export { type Detector, FailureDetector, type HealthChange, type PeerHealth } from "./FailureDetector.ts"
export {
  ActionError,
  type Client,
  type ClusterView,
  endOf,
  GameClient,
  type HeldSeat,
  ModerationError,
  type Notice,
  type RelayedBatch,
  SeatError,
  type ShownView
} from "./GameClient.ts"
export { GameServer, refusalsMax, type Server, type ServerCounters } from "./GameServer.ts"
export { type BullyView, Inspector, type InspectorService } from "./Inspector.ts"
export { Invariants, type InvariantsService } from "./Invariants.ts"
export { JoinCommand } from "./JoinCommand.ts"
export { Journal, JournalError, type JournalService, noJournal } from "./Journal.ts"
export { KeyValue, KeyValueError, type KeyValueService } from "./KeyValue.ts"
export { layerConfig, lenientProvider } from "./LayerConfig.ts"
export { Medium, type MediumService } from "./Medium.ts"
export { Meeting, type MeetingFrames, type MeetingListener, type MeetingService, type Neighbour } from "./Meeting.ts"
export { type Envelope, MessageQueues, type Offered, type Outbox, type Queues } from "./MessageQueues.ts"
export { Moderator } from "./Moderator.ts"
export { NearbyPages } from "./NearbyPages.ts"
export { type Identity, IdentityError, NodeIdentity, type PinnedKeys } from "./NodeIdentity.ts"
export * as NodeLabels from "./NodeLabels.ts"
export { NodeStatus } from "./NodeStatus.ts"
export { OrganError, Organs, type OrgansService } from "./Organs.ts"
export { GatewayError, type PageHandlers, PageServer, type PageSocket } from "./PageServer.ts"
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
export { ProgramTimes, type Times } from "./ProgramTimes.ts"
export { type GroupStanding, type Guard, type Note, RaftGroup, type RaftGroupService } from "./RaftGroup.ts"
export { type KeptGroup, RaftGroupStorage, type RaftGroupStorageService } from "./RaftGroupStorage.ts"
export { type Committed, type Leadership, type Members, RaftLog, RaftLogError, type RaftLogService } from "./RaftLog.ts"
export { RaftStorage, RaftStorageError, type RaftStorageService, type StoredWrite } from "./RaftStorage.ts"
export { Rejections } from "./Rejections.ts"
export { Replays, type ReplaysService } from "./Replays.ts"
export {
  type ReignChange,
  Replica,
  type ReplicaCounters,
  type ReplicaService,
  type RoomState,
  type Shown,
  shownAs
} from "./Replica.ts"
export { RoomOrdering, type RoomOrderingService } from "./RoomOrdering.ts"
export { Placement, PlacementError, RoomPlacement, type RoomPlacementService } from "./RoomPlacement.ts"
export { Rooms, type RoomsService } from "./Rooms.ts"
export { RoomsError } from "./RoomsError.ts"
export { type AttachedScreen, type ScreenEnd, Screens, type ScreenSocket, type ScreensService } from "./Screens.ts"
export { SecureRandom } from "./SecureRandom.ts"
export { ServerList, ServerListError, type Servers } from "./ServerList.ts"
export { SharedPage } from "./SharedPage.ts"
export { Stalls, type StallsService } from "./Stalls.ts"
export { StateMachine, type StateMachineService } from "./StateMachine.ts"
export { TabPresence } from "./TabPresence.ts"
export { Told } from "./Told.ts"
export { MessageTap, type Tap, Traces, type TracesService } from "./Tracing.ts"
export { gameClient, type TypedClient } from "./TypedClient.ts"
export { VoterChanges, type VoterChangesService } from "./VoterChanges.ts"
export type { Watch } from "./Watch.ts"
export { type Gateway, WebGateway } from "./WebGateway.ts"
