/** A complete node for a browser tab's Worker. Nothing that it imports needs Node. */
import { Effect, Layer } from "effect"
import { withSource } from "../../core/faults/Revision.ts"
import { tabSettings } from "../../core/tab/Settings.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { Invitation } from "../../protocol/Invitation.ts"
import type { BeatChannel } from "../../services/BeatChannel.ts"
import { ClusterConfig, type Timeouts } from "../../services/ClusterConfig.ts"
import { CurrentGame } from "../../services/CurrentGame.ts"
import type { Discovery } from "../../services/Discovery.ts"
import { Journal, noJournal } from "../../services/Journal.ts"
import type { MessageQueues } from "../../services/MessageQueues.ts"
import { Moderator } from "../../services/Moderator.ts"
import { NodeIdentity } from "../../services/NodeIdentity.ts"
import { Organs } from "../../services/Organs.ts"
import type { PeerLinks } from "../../services/PeerLinks.ts"
import { Screens } from "../../services/Screens.ts"
import type { Needs } from "../discovery/DiscoveryCore.ts"
import * as JournalOver from "../journal/JournalOver.ts"
import { Affiliation } from "../links/Affiliation.ts"
import { noGate } from "../screens/Gate.ts"
import * as Serving from "../screens/Serving.ts"
import * as DeferredTicks from "./DeferredTicks.ts"
import * as HostPreference from "./HostPreference.ts"
import * as PartyLinks from "./PartyLinks.ts"
import * as Returning from "./Returning.ts"
import type { Store } from "./Store.ts"
import * as StoredBots from "./StoredBots.ts"
import * as StoredDisk from "./StoredDisk.ts"
import * as StoredIdentity from "./StoredIdentity.ts"
import * as StoredMembers from "./StoredMembers.ts"
import type { TabEngine } from "./TabEngines.ts"
import * as TabRecordings from "./TabRecordings.ts"

export interface Options<E> extends Returning.Options, PartyLinks.Options {
  readonly game: AnyGame
  readonly engine: TabEngine
  readonly invitation: Invitation
  /** Whether this tab created the invitation. Any other tab waits for a host, unless it has the match stored. */
  readonly isFounder: boolean
  /** See `RulesId`. */
  readonly fingerprint?: string | undefined
  /** The hash of the built rules. A tab of 0.4.0 links only if it has the same one. */
  readonly codeHash?: string | undefined
  /** The start of the node's name. */
  readonly label: string
  readonly timeouts?: Partial<Timeouts> | undefined
  /** Belongs to this node alone. */
  readonly store: Store
  readonly transport: Layer.Layer<PeerLinks | Discovery | BeatChannel | MessageQueues, E, Needs>
}

/** A tab offers no replays, so it only needs room for a match that is set aside for another version. */
const journal: JournalOver.Options = { sync: "off", keep: { bytes: 1e6 } }

/** A tab's store belongs to one match, which a guest too may therefore take along to a new invitation. */
const asFounder = Layer.effect(ClusterConfig, Effect.map(ClusterConfig, (config) => ({ ...config, guest: false })))

/** Provides `Screens`, `GameClient` and the engine's other services. A host hands over when the scope closes. */
export const layer = <E>(
  { codeHash, engine, fingerprint, game, invitation, isFounder, label, store, timeouts, transport, ...hooks }: Options<
    E
  >
) =>
  Layer.unwrapEffect(Effect.gen(function*() {
    const { identity, moderator } = yield* StoredIdentity.make(store, label)
    const isCommitted = game.ordering === "committed"
    const returning = yield* Returning.make(store, identity.peerId, isCommitted, hooks)
    const ticks = DeferredTicks.make()
    const self = Layer.mergeAll(
      ClusterConfig.layer({
        ...tabSettings,
        invitation,
        guest: !isFounder,
        listenMs: returning.listenMs,
        ...timeouts,
        election: isCommitted ? "raft" : "bully",
        quorum: isCommitted
      }),
      CurrentGame.layer(
        fingerprint === undefined ? game : withSource(game, () => ({ digest: codeHash ?? fingerprint, fingerprint }))
      ),
      Layer.succeed(NodeIdentity, identity),
      Layer.succeed(Moderator, moderator),
      Layer.succeed(Affiliation, {
        introduce: () => codeHash === undefined ? {} : { fingerprint: codeHash },
        judge: () => null
      }),
      returning.before,
      ticks.before,
      StoredMembers.layer(store),
      StoredBots.layer(store),
      Layer.fresh(Organs.layer)
    )
    const stored = isCommitted
      ? Layer.succeed(Journal, noJournal)
      : Layer.provide(
        Layer.scoped(Journal, JournalOver.make(yield* StoredDisk.make(store), journal)),
        asFounder
      )
    const screens = Layer.scoped(Screens, Serving.make(noGate))
    return Layer.mergeAll(
      screens,
      HostPreference.layer,
      PartyLinks.layer(hooks),
      TabRecordings.layer,
      returning.after,
      ticks.after
    )
      .pipe(
        Layer.provideMerge(engine(game, store)),
        Layer.provideMerge(transport),
        Layer.provideMerge(stored),
        Layer.provideMerge(self)
      )
  }))
