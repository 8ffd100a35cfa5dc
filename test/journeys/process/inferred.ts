/**
 * Values that a library built on hostless might export with inferred types. `package.journey.test.ts` compiles this with
 * declarations against the installed package, where a type without a public path is an error.
 */
import { Effect } from "effect"
import { game, Gather, move, Schema } from "hostless/games"
import {
  BotsPlaying,
  ClusterNode,
  Engine,
  EngineCommitted,
  GameClientRemote,
  LanNode,
  NodeTransport,
  PeerLinksOver,
  PeerLinksTcp,
  RaftLogLinks,
  VirtualLan,
  VirtualNode
} from "hostless/layers"
import { mainRoom } from "hostless/protocol"
import * as S from "hostless/services"
import { Simulation } from "hostless/simulation"
export const state = Effect.flatMap(S.Replica, (r) => r.state(mainRoom))
export const shown = Effect.map(S.Replica, (r) => r.shown(mainRoom))
export const notices = Effect.map(S.Replica, (r) => r.notices)
export const took = Effect.flatMap(
  S.GameClient,
  (c) => c.take(mainRoom, { token: "x", profile: { name: "a", color: "#fff" } } as never)
)
export const act = Effect.map(took, (held) => held.act)
export const open = Effect.map(S.GameClient, (c) => c.open)
export const view = Effect.map(S.GameClient, (c) => c.watch(mainRoom))
export const cnotices = Effect.map(S.GameClient, (c) => c.notices)
export const cluster = Effect.map(S.GameClient, (c) => c.cluster)
export const standing = Effect.flatMap(S.Election, (c) => c.standing)
export const status = Effect.flatMap(S.NodeStatus, (c) => c.status)
export const watch = Effect.map(S.Election, (c) => c.watch)
export const health = Effect.flatMap(S.FailureDetector, (c) => c.health)
export const changes = Effect.map(S.FailureDetector, (c) => c.changes)
export const submit = Effect.map(S.GameServer, (c) => c.submit)
export const refusals = Effect.map(S.GameServer, (c) => c.refusals)
export const links = Effect.map(S.PeerLinks, (c) => c.send)
export const peers = Effect.flatMap(S.PeerLinks, (c) => c.peers)
export const queues = Effect.map(S.MessageQueues, (c) => c.take)
export const log = Effect.map(S.RaftLog, (c) => c.propose)
export const logAll = Effect.map(S.RaftLog, (c) => c)
export const group = Effect.map(S.RaftGroup, (c) => c)
export const storage = Effect.map(S.RaftStorage, (c) => c.write)
export const supervisor = Effect.map(S.Supervisor, (c) => c)
export const identity = Effect.map(S.NodeIdentity, (c) => c.accept)
export const kv = Effect.map(S.KeyValue, (c) => c)
export const relay = Effect.map(S.EventRelay, (c) => c)
export const relayClient = Effect.map(S.EventRelayClient, (c) => c)
export const broker = Effect.map(S.Broker, (c) => c)
export const beats = Effect.map(S.BeatChannel, (c) => c.send)
export const announcements = Effect.map(S.Discovery, (c) => c.announcements)
export const server = Effect.map(S.ServerList, (c) => c)
export const config = Effect.map(S.ClusterConfig, (c) => c)
export const node = LanNode.layer({ game: Gather, address: "x" })
export const headless = LanNode.headlessLayer({ game: Gather, address: "x" })
export const serves = LanNode.serverLayer({ game: Gather, address: "x" })
export const engine = Engine.layer
export const raft = Engine.raftLayer
export const transport = NodeTransport.layer({ address: "x" })
export const over = PeerLinksOver.layer
export const lan = VirtualLan.make()
export const bot = BotsPlaying.play
export const vnode = Effect.flatMap(lan, (l) => VirtualNode.start(l, { game: Gather, rank: 1 }))
export const gateway = ClusterNode.gatewayLayer
export const runner = ClusterNode.runnerLayer
export const remote = GameClientRemote.layer
export const raftLog = RaftLogLinks.layer
export const own = game({
  State: Schema.Struct({ sum: Schema.Int }),
  setup: () => ({ sum: 0 }),
  moves: { add: move(Schema.Int, (state, number) => state.sum += number) }
})
export const run = Simulation.run
export const defaults = Simulation.defaults
export const gather = Gather
export const room = Effect.map(state, (s) => s!.match)
export const committed = EngineCommitted.layer()
export const tcp = PeerLinksTcp.layer({ address: "x" })
export const typed = Effect.map(S.gameClient(Gather), ({ take, watch }) => ({ take, views: watch(mainRoom) }))
