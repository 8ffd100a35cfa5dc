/**
 * Implementations of the services, over sockets, brokers and disks or in memory, and complete nodes composed from them.
 * @example
 * ```ts
 * import { Layer } from "effect"
 * import { Gather } from "hostless/games"
 * import { Engine, NodeIdentityFresh, NodeTransport } from "hostless/layers"
 * import { ClusterConfig, CurrentGame } from "hostless/services"
 *
 * const Node = Engine.layer.pipe(
 *   Layer.provideMerge(NodeTransport.layer({ address: "0.0.0.0" })),
 *   Layer.provideMerge(NodeIdentityFresh.layer({ name: "Ada" })),
 *   Layer.provideMerge(ClusterConfig.layer({ cluster: "office" })),
 *   Layer.provideMerge(CurrentGame.layer(Gather))
 * )
 * ```
 */
export * as BotsPlaying from "../layers/clients/BotsPlaying.ts"
export * as GameClientRemote from "../layers/clients/GameClientRemote.ts"
export * as GameClientReplay from "../layers/clients/GameClientReplay.ts"
export * as GameEvents from "../layers/clients/GameEvents.ts"
export * as ElectionBully from "../layers/consensus/election/ElectionBully.ts"
export * as ElectionRaft from "../layers/consensus/election/ElectionRaft.ts"
export * as RaftGroupLinks from "../layers/consensus/group/RaftGroupLinks.ts"
export * as RaftGroupStorageKept from "../layers/consensus/group/RaftGroupStorageKept.ts"
export * as RaftGroupStorageMemory from "../layers/consensus/group/RaftGroupStorageMemory.ts"
export * as KeyValueRaft from "../layers/consensus/raft/KeyValueRaft.ts"
export * as RaftLogLinks from "../layers/consensus/raft/RaftLogLinks.ts"
export * as RaftStorageMemory from "../layers/consensus/raft/RaftStorageMemory.ts"
export * as RaftStorageSqlite from "../layers/consensus/raft/RaftStorageSqlite.ts"
export * as Engine from "../layers/engine/Engine.ts"
export * as EngineCommitted from "../layers/engine/EngineCommitted.ts"
export * as ServerFile from "../layers/host/backend/ServerFile.ts"
export * as GameServerSequencing from "../layers/host/ticking/GameServerSequencing.ts"
export * as ReplicaFolding from "../layers/host/ticking/ReplicaFolding.ts"
export * as BrokerAmqp from "../layers/network/broker/BrokerAmqp.ts"
export * as BrokerNats from "../layers/network/broker/BrokerNats.ts"
export * as BrokerSession from "../layers/network/broker/BrokerSession.ts"
export * as BrokerTransport from "../layers/network/broker/BrokerTransport.ts"
export * as DiscoveryBroker from "../layers/network/broker/DiscoveryBroker.ts"
export * as Lobby from "../layers/network/broker/Lobby.ts"
export * as PeerLinksBroker from "../layers/network/broker/PeerLinksBroker.ts"
export * as DiscoveryStatic from "../layers/network/discovery/DiscoveryStatic.ts"
export * as DiscoveryUdp from "../layers/network/discovery/DiscoveryUdp.ts"
export * as ServerListUdp from "../layers/network/discovery/ServerListUdp.ts"
export * as BeatChannelNone from "../layers/network/health/BeatChannelNone.ts"
export * as BeatChannelUdp from "../layers/network/health/BeatChannelUdp.ts"
export * as FailureDetectorBeats from "../layers/network/health/FailureDetectorBeats.ts"
export * as NodeIdentityFixed from "../layers/network/identity/NodeIdentityFixed.ts"
export * as NodeIdentityFresh from "../layers/network/identity/NodeIdentityFresh.ts"
export * as NodeIdentityKept from "../layers/network/identity/NodeIdentityKept.ts"
export * as PeerLinksOver from "../layers/network/links/PeerLinksOver.ts"
export * as PeerLinksTcp from "../layers/network/links/PeerLinksTcp.ts"
export * as PeerLinksUdp from "../layers/network/links/PeerLinksUdp.ts"
export * as MessageQueuesBounded from "../layers/network/queues/MessageQueuesBounded.ts"
export * as ClusterNode from "../layers/node/ClusterNode.ts"
export * as LanNode from "../layers/node/LanNode.ts"
export * as NodeTransport from "../layers/node/NodeTransport.ts"
export * as VirtualLan from "../layers/node/virtual/VirtualLan.ts"
export * as VirtualNode from "../layers/node/virtual/VirtualNode.ts"
export * as JournalFiles from "../layers/storage/journal/JournalFiles.ts"
export * as JournalMemory from "../layers/storage/journal/JournalMemory.ts"
export * as EventRelayClientTcp from "../showcase/eventrelay/EventRelayClientTcp.ts"
export * as EventRelayTcp from "../showcase/eventrelay/EventRelayTcp.ts"

// Private services and types that occur in the types of these layers, which a library's declarations must be able to name.
export type { ClientEndpoint } from "../layers/clients/sessions/ClientGatewayUdp.ts"
export type { KnownRegistry } from "../layers/cluster/KnownRegistry.ts"
export type { Routes } from "../layers/cluster/Routes.ts"
export type { Rooms as CommittedRooms } from "../layers/host/committed/Rooms.ts"
export type { Supervision } from "../layers/host/faults/Supervision.ts"
export type { SleepDisk } from "../layers/host/sleeping/SleepDisk.ts"
export type { Decorated } from "../layers/host/sleeping/SleepingRooms.ts"
export type { BackendHooks } from "../layers/host/ticking/BackendHooks.ts"
export type { SleepHooks } from "../layers/host/ticking/SleepHooks.ts"
export type { BrokerDriver } from "../layers/network/broker/BrokerDriver.ts"
export type { BrokerUrl } from "../layers/network/broker/BrokerUrl.ts"
export type { Calls } from "../layers/network/links/Calls.ts"
export type { LinkOptions, LinksLayer } from "../layers/network/links/LinkPlace.ts"
