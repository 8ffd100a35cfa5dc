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
export type { Fault, Player } from "../core/client/session/State.ts"
export { Accounts, type AccountsService, AuthError, type AuthRequest, type SignedIn } from "./clients/Accounts.ts"
export { ClientGatewayError } from "./clients/ClientGateway.ts"
export {
  ActionError,
  type Client,
  type ClusterView,
  GameClient,
  type HeldSeat,
  ModerationError,
  type Notice,
  SeatError,
  type ShownView
} from "./clients/GameClient.ts"
export { Replays, type ReplaysService } from "./clients/Replays.ts"
export { Rooms, type RoomsService } from "./clients/Rooms.ts"
export { RoomsError } from "./clients/RoomsError.ts"
export { gameClient, type TypedClient, type TypedSeat, type TypedView } from "./clients/TypedClient.ts"
export { ClusterStorageError } from "./cluster/ClusterStorage.ts"
export { Placement, PlacementError, RoomPlacement, type RoomPlacementService } from "./cluster/RoomPlacement.ts"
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
export { Discovery, DiscoveryError, type DiscoveryService, type OtherGame, type Place } from "./Discovery.ts"
export { type Cut, Election, type ElectionService, type HandOverRequest, type Role, type Standing } from "./Election.ts"
export { GameServer, type Server, type ServerCounters } from "./GameServer.ts"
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
  type Shown
} from "./host/Replica.ts"
export { EventRelay, EventRelayError, type EventRelayStanding, type Relay } from "./http/EventRelay.ts"
export {
  type ConnectOptions,
  EventRelayClient,
  EventRelayConnectError,
  type EventRelayConnecting,
  type RelayConnection
} from "./http/EventRelayClient.ts"
export { GatewayError } from "./http/PageServer.ts"
export { type Gateway, WebGateway } from "./http/WebGateway.ts"
export { type Envelope, MessageQueues, type Offered, type Outbox, type Queues } from "./MessageQueues.ts"
export { BeatChannel, BeatError, type HeartbeatSeals, type HeartbeatSocket } from "./network/BeatChannel.ts"
export { Broker, BrokerError, type BrokerService, type SubjectTaker } from "./network/Broker.ts"
export { ClusterMembers, MembersError, type MembersService } from "./network/ClusterMembers.ts"
export { type Detector, FailureDetector, type HealthChange, type PeerHealth } from "./network/FailureDetector.ts"
export { Medium, type MediumService } from "./network/Medium.ts"
export { type Identity, IdentityError, NodeIdentity, type PinnedKeys } from "./network/NodeIdentity.ts"
export { ServerList, ServerListError, type Servers } from "./network/ServerList.ts"
export { Application, type ApplicationService } from "./node/Application.ts"
export { ClusterConfig, type ClusterSettings, type Timeouts } from "./node/ClusterConfig.ts"
export { layerConfig } from "./node/LayerConfig.ts"
export { NodeStatus } from "./node/NodeStatus.ts"
export { Supervisor, SupervisorError, type SupervisorService } from "./node/Supervisor.ts"
export type { Watch } from "./node/Watch.ts"
export {
  type Admission,
  type BasicLinks,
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
export { Journal, JournalError, type JournalService } from "./storage/Journal.ts"

// Private services that occur in the types of published layers, which a library's declarations must be able to name.
export type { AddressLimits } from "./clients/AddressLimits.ts"
export type { Capacity } from "./clients/Capacity.ts"
export type { ClientGateway } from "./clients/ClientGateway.ts"
export type { ClientPort } from "./clients/ClientPort.ts"
export type { OwnRooms } from "./clients/OwnRooms.ts"
export type { Rejections } from "./clients/Rejections.ts"
export type { RoomFinder } from "./clients/RoomFinder.ts"
export type { RoomPort } from "./clients/RoomPort.ts"
export type { ServedClient } from "./clients/ServedClient.ts"
export type { Sessions } from "./clients/Sessions.ts"
export type { ClusterStorage } from "./cluster/ClusterStorage.ts"
export type { Drain } from "./cluster/Drain.ts"
export type { RoomOrdering } from "./host/RoomOrdering.ts"
export type { Deployment } from "./host/RuleErrors.ts"
export type { PageServer } from "./http/PageServer.ts"
export type { SharedPage } from "./http/SharedPage.ts"
export type { Stalls } from "./network/Stalls.ts"
export type { TrustedKeys } from "./network/TrustedKeys.ts"
export type { Traces } from "./node/Tracing.ts"
export type { DiskHealth } from "./storage/DiskHealth.ts"
export type { Sleeping } from "./storage/Sleeping.ts"
