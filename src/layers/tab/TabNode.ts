/**
 * A complete node for a browser tab's Worker. Its identity, links and `BaseLayers` last for the whole run, and
 * `ReplicaLayers` come and go above them. Nothing that it imports needs Node.
 */
import { Effect, Layer, Schema } from "effect"
import { tabSettings } from "../../core/tab/Settings.ts"
import type { GameIdentity } from "../../games/GameIdentity.ts"
import { StoredMembers } from "../../protocol/Members.ts"
import { Moderator } from "../../services/clients/Moderator.ts"
import type { Discovery } from "../../services/Discovery.ts"
import type { MessageQueues } from "../../services/MessageQueues.ts"
import type { BeatChannel } from "../../services/network/BeatChannel.ts"
import { MembersStore } from "../../services/network/ClusterMembers.ts"
import * as InvitationChanges from "../../services/network/InvitationChanges.ts"
import type { Meeting } from "../../services/network/Meeting.ts"
import { IdentityError, NodeIdentity } from "../../services/network/NodeIdentity.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import * as Monotonic from "../../services/node/Monotonic.ts"
import { labelled } from "../../services/node/NodeLabels.ts"
import { Supervisor } from "../../services/node/Supervisor.ts"
import { PeerLinks } from "../../services/PeerLinks.ts"
import { Pairing } from "../../services/tab/Pairing.ts"
import type { Needs } from "../network/discovery/DiscoveryCore.ts"
import { ServedRules } from "../network/discovery/ServedRules.ts"
import { Overlay } from "../network/links/Overlay.ts"
import * as BaseLayers from "./BaseLayers.ts"
import { type EngineCode, EngineRuns } from "./EngineRuns.ts"
import { HeardReplicas } from "./HeardReplicas.ts"
import { put, type Store } from "./Store.ts"
import * as StoredIdentity from "./StoredIdentity.ts"
import * as StoredPair from "./StoredPair.ts"
import { Switchboard } from "./Switchboard.ts"
import { TabDiscovery } from "./TabDiscovery.ts"
import { TabGame } from "./TabGame.ts"
import { TabLinks } from "./TabLinks.ts"
import { TabRole } from "./TabRole.ts"
import { type Setup, TabSetup } from "./TabSetup.ts"

const membersKey = "members"

/**
 * `MembersStore` in a `Store`, so that a reload does not forget a lock or a removal. Damaged contents stop the node,
 * which would otherwise admit the nodes that were removed.
 */
const membersIn = (store: Store): Layer.Layer<never, IdentityError> =>
  Layer.effect(
    MembersStore,
    Effect.flatMap(
      store.read(membersKey),
      ([entry]) => Schema.validate(Schema.NullOr(StoredMembers))(entry?.[1] ?? null)
    )
      .pipe(
        Effect.mapError(() =>
          new IdentityError({
            reason: "corrupt",
            detail: "This tab's list of members cannot be read. Clear the site's data to join as a new player."
          })
        ),
        Effect.map((found) => ({
          found,
          save: (contents: StoredMembers) =>
            Effect.catchAll(store.write([put(membersKey, contents)], true), Effect.logError)
        }))
      )
  )

type Transport = PeerLinks | Discovery | BeatChannel | MessageQueues | Meeting

export type BaseServices =
  | Layer.Layer.Success<typeof BaseLayers.layer>
  | HeardReplicas
  | Needs
  | TabGame
  | TabLinks
  | TabRole
  | TabSetup
  | Transport

export type ReplicaLayer = EngineCode<BaseServices>

/** Loads the engine's code and the game's rules. It is run again after a failure. */
export type EngineLoader = Effect.Effect<ReplicaLayer, { readonly detail: string }>

export interface Options<E> extends Setup {
  readonly game: GameIdentity
  readonly load: EngineLoader
  /** Its links must be built with `PeerLinksOver`. */
  readonly transport: Layer.Layer<Transport, E, Needs>
}

/** Provides `BaseServices`. The engine stops first when the scope closes, so that a host can hand over. */
export const layer = <E>({ game, load, transport, ...setup }: Options<E>) =>
  Layer.unwrapEffect(Effect.gen(function*() {
    const { fingerprint, invitation, isFounder, label, store, timeouts } = setup
    const { identity, moderator } = yield* StoredIdentity.make(store, label)
    const rules = { ...game.rules, ...fingerprint !== undefined && { fingerprint } }
    const isCommitted = game.ordering === "committed"
    const clock = yield* Effect.clock
    const switchboard = new Switchboard()
    const discovery = new TabDiscovery(() => Monotonic.nowMs(clock))
    const runs = new EngineRuns(load, (links) => Effect.zipRight(switchboard.attach(links), discovery.asReplica))
    const self = Layer.mergeAll(
      ClusterConfig.layer({
        ...tabSettings,
        invitation,
        guest: !isFounder,
        undoVersion: game.undoVersion,
        ...timeouts,
        election: isCommitted ? "raft" : "bully",
        quorum: isCommitted
      }),
      TabGame.layer({ ...game, rules }),
      Layer.succeed(NodeIdentity, identity),
      Layer.succeed(Moderator, moderator),
      Layer.succeed(Overlay, { ...switchboard.overlay, discovery: discovery.wrap }),
      Layer.succeed(ServedRules, rules),
      Layer.succeed(HeardReplicas, discovery.service),
      Layer.succeed(TabRole, runs.service),
      Layer.succeed(TabSetup, setup),
      membersIn(store),
      Layer.fresh(InvitationChanges.layer),
      Layer.succeed(Pairing, isCommitted ? null : yield* StoredPair.make(store)),
      Layer.fresh(Supervisor.layer)
    )
    return Layer.scopedDiscard(Effect.zipRight(runs.run, discovery.run)).pipe(
      Layer.provideMerge(labelled(BaseLayers.layer)),
      Layer.provideMerge(Layer.scoped(TabLinks, Effect.flatMap(PeerLinks, (links) => switchboard.connect(links)))),
      Layer.provideMerge(transport),
      Layer.provideMerge(self)
    )
  }))
