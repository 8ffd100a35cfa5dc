/** The layers that a tab runs while it is a replica. They are rebuilt for each promotion. */
import { Context, Effect, Layer } from "effect"
import { MessageQueues } from "../../services/MessageQueues.ts"
import { ClusterMembers } from "../../services/network/ClusterMembers.ts"
import { NodeIdentity } from "../../services/network/NodeIdentity.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import { PeerLinks } from "../../services/PeerLinks.ts"
import { Journal, noJournal } from "../../services/storage/Journal.ts"
import { OuterMembers } from "../engine/EngineParts.ts"
import * as JournalOver from "../journal/JournalOver.ts"
import * as MessageQueuesBounded from "../queues/MessageQueuesBounded.ts"
import * as CheckpointSender from "./CheckpointSender.ts"
import * as Coordinating from "./Coordinating.ts"
import * as DeferredTicks from "./DeferredTicks.ts"
import { EngineLinks } from "./EngineLinks.ts"
import * as EngineOrders from "./EngineOrders.ts"
import { LinksOfRun } from "./EngineRuns.ts"
import * as HostPreference from "./HostPreference.ts"
import * as InheritedJournal from "./InheritedJournal.ts"
import * as PartyRooms from "./PartyRooms.ts"
import * as Returning from "./Returning.ts"
import * as StoredDisk from "./StoredDisk.ts"
import * as TabActivity from "./TabActivity.ts"
import type { TabEngine } from "./TabEngines.ts"
import type { EngineLoader, ReplicaLayer } from "./TabNode.ts"
import { TabSetup } from "./TabSetup.ts"
import * as TabSessions from "./tunnel/TabSessions.ts"

/** A tab offers no replays, so it only needs room for a match that is set aside for another version. */
const journal: JournalOver.Options = { sync: "off", keep: { bytes: 1e6 } }

/** A tab's store belongs to one match, which a guest too may therefore take along to a new invitation. */
const asFounder = Layer.effect(ClusterConfig, Effect.map(ClusterConfig, (config) => ({ ...config, guest: false })))

const links = Layer.effectContext(Effect.gen(function*() {
  const ofRun = new EngineLinks(yield* PeerLinks, yield* MessageQueues, (yield* ClusterConfig).undoVersion)
  return Context.add(Context.make(LinksOfRun, ofRun), PeerLinks, ofRun.service())
})).pipe(Layer.provideMerge(MessageQueuesBounded.layer))

/** A host hands over when the scope closes. */
export const layer = (engine: TabEngine): ReplicaLayer => ({ listenMs }) =>
  Layer.unwrapEffect(Effect.gen(function*() {
    const [setup, identity, config] = [yield* TabSetup, yield* NodeIdentity, yield* ClusterConfig]
    const { game, store, timeouts } = setup
    const isCommitted = game.ordering === "committed"
    const inherit = yield* InheritedJournal.prepare
    const [returning, checkpoints] = [yield* Returning.make, yield* CheckpointSender.make]
    const ticks = DeferredTicks.make()
    const below = Layer.mergeAll(
      Layer.succeed(ClusterConfig, { ...config, listenMs: listenMs ?? timeouts?.listenMs ?? returning.listenMs }),
      // The copy fixes `acceptedBefore` for this run.
      Layer.succeed(NodeIdentity, { ...identity }),
      Layer.effect(OuterMembers, ClusterMembers),
      TabActivity.layer,
      returning.before,
      ticks.before
    )
    const stored = isCommitted
      ? Layer.succeed(Journal, noJournal)
      : JournalOver.make(yield* StoredDisk.make(store), journal).pipe(
        Effect.flatMap(inherit),
        Effect.map(checkpoints.observe),
        Layer.scoped(Journal),
        Layer.provide(asFounder)
      )
    return Layer.mergeAll(
      Coordinating.layer,
      TabActivity.monitor,
      HostPreference.layer,
      PartyRooms.layer,
      EngineOrders.layer,
      checkpoints.layer,
      returning.after,
      ticks.after
    ).pipe(
      Layer.provideMerge(TabSessions.layer),
      Layer.provideMerge(engine(game, store)),
      Layer.provideMerge(links),
      Layer.provideMerge(stored),
      Layer.provideMerge(below)
    )
  }))

/** The loader of an engine whose code is already there. */
export const loaded = (engine: TabEngine): EngineLoader => Effect.succeed(layer(engine))
