/** The layers that a tab runs while it is a replica. They are rebuilt for each promotion. */
import { Context, Effect, Layer, Stream } from "effect"
import { withSource } from "../../core/host/faults/Revision.ts"
import { isSame, rulesOf } from "../../core/host/RulesId.ts"
import { isUnchanged, needsTicks } from "../../core/host/sequencer/Stillness.ts"
import type { RoomState } from "../../core/room/Room.ts"
import { mayIdle } from "../../core/room/Stepless.ts"
import type { AnyGame } from "../../games/Game.ts"
import { mainRoom, type RoomId } from "../../protocol/Ids.ts"
import { moderatedMax } from "../../protocol/Party.ts"
import { AddressLimits, type PerAddress, usual } from "../../services/clients/AddressLimits.ts"
import { GameClient } from "../../services/clients/GameClient.ts"
import { Sessions } from "../../services/clients/Sessions.ts"
import { Election } from "../../services/Election.ts"
import { CurrentGame } from "../../services/host/CurrentGame.ts"
import { Replica } from "../../services/host/Replica.ts"
import { MessageQueues } from "../../services/MessageQueues.ts"
import { ClusterMembers } from "../../services/network/ClusterMembers.ts"
import { FailureDetector } from "../../services/network/FailureDetector.ts"
import { NodeIdentity } from "../../services/network/NodeIdentity.ts"
import { Activity, tabIdleMs } from "../../services/node/Activity.ts"
import { ClusterConfig } from "../../services/node/ClusterConfig.ts"
import { background, repeatedly, supervised } from "../../services/node/Supervisor.ts"
import { PeerLinks } from "../../services/PeerLinks.ts"
import { Journal, noJournal } from "../../services/storage/Journal.ts"
import { heldRooms } from "../clients/RoomAccess.ts"
import { noGate } from "../clients/sessions/Gate.ts"
import { PageStore, type Store } from "../clients/sessions/PageStore.ts"
import * as SessionServer from "../clients/sessions/SessionServer.ts"
import * as ClusterActivity from "../hosting/ClusterActivity.ts"
import * as MessageQueuesBounded from "../network/queues/MessageQueuesBounded.ts"
import { inline } from "../network/queues/Subscribers.ts"
import { OuterMembers } from "../peer/engine/EngineParts.ts"
import * as JournalOver from "../peer/journal/JournalOver.ts"
import { TickDeferral } from "../peer/journal/TickDeferral.ts"
import * as BlockedPage from "./BlockedPage.ts"
import * as CheckpointSender from "./CheckpointSender.ts"
import * as CoordinatorDriver from "./CoordinatorDriver.ts"
import { Directory } from "./Directory.ts"
import { EngineLinks } from "./EngineLinks.ts"
import * as EngineOrders from "./EngineOrders.ts"
import { LinksOfRun } from "./EngineRuns.ts"
import * as HostPreference from "./HostPreference.ts"
import * as InheritedJournal from "./InheritedJournal.ts"
import { PartyLinks } from "./PartyLinks.ts"
import * as Returning from "./Returning.ts"
import * as StoredDisk from "./StoredDisk.ts"
import type { TabEngine } from "./TabEngines.ts"
import { TabGame } from "./TabGame.ts"
import type { ReplicaLayer } from "./TabNode.ts"
import type { EngineStart } from "./TabRole.ts"
import { TabSetup } from "./TabSetup.ts"
import { moveMsOf } from "./tunnel/SeatMoves.ts"
import { ServedTabs } from "./tunnel/ServedTabs.ts"
import { Tunnels } from "./Tunnels.ts"

interface DeferredTicks {
  /** Goes below the journal. */
  readonly before: Layer.Layer<TickDeferral>
  /** Goes above the engine. */
  readonly after: Layer.Layer<never, never, CurrentGame | FailureDetector>
}

/**
 * A tab stores plain ticks only once a second while another node holds them too. Alone it stores each tick before
 * showing it, because a closing tab gets no time for a last write, and every reload would lose play.
 */
const deferTicks = (): DeferredTicks => {
  const off = Effect.unsafeMakeLatch(true)
  let isOn = false
  const watch = Effect.gen(function*() {
    // Such a game has too few ticks to gain anything.
    if (mayIdle(yield* CurrentGame)) return
    const detector = yield* FailureDetector
    yield* detector.watch(() =>
      Effect.flatMap(detector.health, (peers) => {
        isOn = [...peers.values()].some(({ leaving, state }) => state === "up" && !leaving)
        return isOn ? off.close : off.open
      })
    )
  })
  return {
    before: Layer.succeed(TickDeferral, { isOn: () => isOn, whenOff: off.await }),
    after: Layer.scopedDiscard(watch)
  }
}

/** Slows a tab's engine down while no room changes (see `core/cluster/Idleness`). Goes below the engine. */
const activityLayer: Layer.Layer<never> = Layer.scoped(
  Activity,
  ClusterActivity.make({ beatEveryMs: tabIdleMs, isTab: true })
)

/** Goes above the engine, and reports its work. */
const activityMonitor = Layer.scopedDiscard(Effect.gen(function*() {
  const activity = yield* ClusterActivity.service
  const election = yield* Election
  const replica = yield* Replica
  const game = yield* CurrentGame
  const { beatEveryMs } = yield* ClusterConfig
  let seen = new Map<RoomId, RoomState>()
  const isActive = (state: RoomState): boolean => {
    const before = seen.get(state.room)
    return before !== state && (before === undefined || !isUnchanged(before, state) || needsTicks(game, state))
  }
  activity.busyWhile(() => {
    const states = Effect.runSync(replica.rooms)
    const isBusy = states.length === 0 || states.some(isActive)
    seen = new Map(states.map((state) => [state.room, state]))
    return isBusy
  })
  activity.busyWhile(() => election.now().role === "electing" || beatEveryMs >= tabIdleMs)
  const directory = yield* Directory
  let { tab } = directory.own()
  yield* directory.watch(() => {
    if (directory.own().tab === tab) return
    tab = directory.own().tab
    activity.stir()
  })
  yield* election.watch(inline(activity.stir))
  yield* replica.follow(mainRoom, () => {
    const state = activity.isPatient() ? replica.now(mainRoom) : null
    if (state !== null && isActive(state)) activity.stir()
  })
}))

const people = ({ seats }: RoomState): RoomState["seats"] => seats.filter(({ profile }) => profile.bot !== true)

/** Whether leaving would lose more than one player's seat. */
const hasPlay = (room: RoomState): boolean =>
  people(room).length > 1 || room.nextSeat > 2 || room.seats.some(({ lastInput }) => lastInput > 0)

/** Reports what a replica's rooms mean for its own page and for the party. */
const partyRoomsReporter = Layer.scopedDiscard(Effect.gen(function*() {
  const [{ cluster }, directory, party, replica] = yield* Effect.all([
    GameClient,
    Directory,
    PartyLinks,
    Replica
  ])
  const changed = yield* Effect.makeLatch(true)

  const report = Effect.gen(function*() {
    changed.unsafeClose()
    const rooms = yield* heldRooms(replica)
    const update = replica.update()
    const lacksRules = !update.hasRules
    party.setRooms({
      standing: rooms.some(hasPlay) ? "played" : rooms.length > 0 ? "fresh" : "waiting",
      moderators: rooms.flatMap(({ moderation, room }) => moderation ? { room, moderator: moderation.moderator } : [])
        .slice(0, moderatedMax),
      names: Object.fromEntries(rooms.flatMap(people).map(({ node, profile }) => [node, profile.name])),
      lacksRules,
      migrationFailure: lacksRules ? null : rooms.flatMap(({ room }) => update.problemOf(room)?.detail ?? [])[0] ?? null
    })
  })

  yield* Effect.addFinalizer(() => Effect.sync(() => party.setRooms(null)))
  // A new seat shows on its player's card before the next cluster view.
  yield* directory.watch(() => changed.unsafeOpen())
  yield* background("party's cluster views", Stream.runForEach(cluster, () => changed.open))
  yield* supervised("party's rooms", repeatedly(changed.whenOpen(report)))
}))

/** The node has no bots of its own, because each tab brings its own along. */
const noBots: Store = { found: { access: null, bots: [] }, save: () => Effect.void }

/** A replica's own page has no quotas, so an app should not meet these in ordinary play. */
const perTab: PerAddress = { ...usual, seats: 64, rooms: 32 }

/** The engine's side of `Tunnels`. */
const sessionsLayer = Layer.scoped(
  Sessions,
  Effect.gen(function*() {
    const [{ cluster }, { peerId }, replica, tunnels] = yield* Effect.all([GameClient, NodeIdentity, Replica, Tunnels])
    const sessions = yield* SessionServer.make(noGate).pipe(
      Effect.provideService(PageStore, noBots),
      Effect.provideService(AddressLimits, perTab)
    )
    yield* tunnels.serveWith({
      cluster,
      tabs: new ServedTabs(sessions, peerId, moveMsOf(yield* ClusterConfig), tunnels.toTab),
      hasSeats: Effect.map(
        replica.rooms,
        (rooms) => rooms.some(({ seats }) => seats.some(({ awaySince, node }) => node === peerId && awaySince === null))
      )
    })
    return sessions
  })
)

/** A tab offers no replays, so it only needs room for a match that is set aside for another version. */
const journal: JournalOver.Options = { sync: "off", keep: { bytes: 1e6 } }

/** A tab's store belongs to one match, which a guest too may therefore take along to a new invitation. */
const asFounder = Layer.effect(ClusterConfig, Effect.map(ClusterConfig, (config) => ({ ...config, guest: false })))

const links = Layer.effectContext(Effect.gen(function*() {
  const ofRun = new EngineLinks(yield* PeerLinks, yield* MessageQueues, (yield* ClusterConfig).undoVersion)
  return Context.add(Context.make(LinksOfRun, ofRun), PeerLinks, ofRun.service())
})).pipe(Layer.provideMerge(MessageQueuesBounded.layer))

const layerWithGame = (engine: TabEngine, { listenMs }: EngineStart) =>
  Layer.unwrapEffect(Effect.gen(function*() {
    const { store, timeouts } = yield* TabSetup
    const game = yield* CurrentGame
    const identity = yield* NodeIdentity
    const config = yield* ClusterConfig
    const isCommitted = game.ordering === "committed"
    const inherit = yield* InheritedJournal.prepare
    const returning = yield* Returning.make
    const checkpoints = yield* CheckpointSender.make
    const ticks = deferTicks()
    const below = Layer.mergeAll(
      Layer.succeed(ClusterConfig, { ...config, listenMs: listenMs ?? timeouts?.listenMs ?? returning.listenMs }),
      // The copy fixes `acceptedBefore` for this run.
      Layer.succeed(NodeIdentity, { ...identity }),
      Layer.effect(OuterMembers, ClusterMembers),
      activityLayer,
      BlockedPage.layer,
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
      CoordinatorDriver.layer,
      activityMonitor,
      HostPreference.layer,
      partyRoomsReporter,
      EngineOrders.layer,
      checkpoints.layer,
      returning.after,
      ticks.after
    ).pipe(
      Layer.provideMerge(sessionsLayer),
      Layer.provideMerge(engine(game, store)),
      Layer.provideMerge(links),
      Layer.provideMerge(stored),
      Layer.provideMerge(below)
    )
  }))

const otherRules = "The game has another version or other schemas in this browser than it had when the site was built. "
  + "They must not depend on where the rules run."

/** The game as this tab has announced it. */
const announced = (written: AnyGame) =>
  Layer.effect(
    CurrentGame,
    Effect.flatMap(Effect.all([TabSetup, TabGame]), ([{ codeHash, fingerprint }, { rules }]) => {
      const game = fingerprint === undefined
        ? written
        : withSource(written, () => ({ digest: codeHash ?? fingerprint, fingerprint }))
      return isSame(rulesOf(game), rules) ? Effect.succeed(game) : Effect.fail({ detail: otherRules })
    })
  )

/** `game` must be prepared. A host hands over when the scope closes. */
export const layer = (engine: TabEngine, game: AnyGame): ReplicaLayer => (start) =>
  Layer.provideMerge(layerWithGame(engine, start), announced(game))
