/** Connects a node's `Deploy` to its peers, its election and its rooms. */
import { Effect } from "effect"
import { describe, isSame, mayRun, rulesOf } from "../../../core/host/RulesId.ts"
import { hasPlayers } from "../../../core/host/sequencer/Lifecycle.ts"
import type { HeldRooms } from "../../../core/replication/RoomStore.ts"
import { closedRoom, type RoomProblem } from "../../../core/replication/updates/ClosedRoom.ts"
import { Deploy } from "../../../core/replication/updates/Deploy.ts"
import * as Rollout from "../../../core/replication/updates/Rollout.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { Changes } from "../../../games/Changes.ts"
import type { PeerId, RoomId } from "../../../protocol/Ids.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"
import { Election } from "../../../services/Election.ts"
import { CurrentGame } from "../../../services/host/CurrentGame.ts"
import type { RoomOrdering } from "../../../services/host/RoomOrdering.ts"
import { FailureDetector, type HealthChange } from "../../../services/network/FailureDetector.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import type { DownReason } from "../../../services/PeerLinks.ts"
import { Journal } from "../../../services/storage/Journal.ts"
import { TabPresence } from "../../../services/tab/TabPresence.ts"
import { freshSecret } from "../../hosting/Seeds.ts"
import { inline } from "../../network/queues/Subscribers.ts"

export type Deploying = NonNullable<RoomOrdering["Type"]["deploying"]>

/** A tab that is closed only falls silent, and its friends are watching. */
const patienceMs = { server: 60_000, tab: 15_000 }

/** The reasons that show that a process has ended. */
const stops: ReadonlySet<DownReason> = new Set(["left", "closed", "reset"])

/** The room's host, and its predecessor if that was replaced within these ticks, and may have played on behind a cut. */
const recentHosts = ({ clock, lineage }: RoomState, ticks: number): ReadonlyArray<PeerId> =>
  lineage.slice(lineage.at(-1)!.clock >= clock - ticks ? -2 : -1).map(({ reign }) => reign.host)

const companyOf = (
  rooms: ReadonlyArray<RoomState>,
  members: ReadonlyArray<PeerId>,
  tickRate: number
): Map<PeerId, string> =>
  new Map([
    ...[
      ...members,
      ...rooms.filter(hasPlayers).flatMap((state) => recentHosts(state, tickRate * patienceMs.server / 1_000))
    ].map((id) => [id, id.slice(0, 8)] as const),
    ...rooms.flatMap(({ seats }) => seats).filter(({ awaySince }) => awaySince === null)
      .map(({ node, profile }) => [node, profile.name] as const)
  ])

const watching = Effect.fnUntraced(function*(rules: RulesId, nowMs: () => number) {
  const { acceptedBefore, incarnation, name, peerId } = yield* NodeIdentity
  const { found } = yield* Journal
  const isTab = (yield* TabPresence)() !== null
  // A returning tab has already waited for its peers (see `core/tab/LastSeenPeers`).
  const company = isTab
    ? new Map<PeerId, string>()
    : companyOf(found.rooms, acceptedBefore?.members ?? [], (yield* CurrentGame).tickRate)
  company.delete(peerId)
  const deploy = new Deploy(
    { peerId, name, rules, undoes: (yield* ClusterConfig).undoVersion, isStored: incarnation > 0 },
    { atMs: nowMs(), company, patienceMs: isTab ? patienceMs.tab : patienceMs.server }
  )
  const observer = inline((change: HealthChange) => {
    if (change._tag === "up") {
      deploy.up({ ...change.peer, rules: change.peer.rules ?? rules, isStored: change.peer.incarnation > 0 })
    } else if (change._tag === "recovered") deploy.recovered(change.peerId)
    else if (change._tag === "suspected") deploy.gone(change.peerId, true, nowMs())
    else if (change._tag === "down") deploy.gone(change.peerId, !stops.has(change.reason), nowMs())
  })
  const detector = yield* FailureDetector
  yield* detector.watch(observer)
  return deploy
})

export const make = Effect.fnUntraced(function*(store: HeldRooms) {
  const game = yield* CurrentGame
  const election = yield* Election
  const clock = yield* Effect.clock
  const config = yield* ClusterConfig
  const rules = rulesOf(game)
  const nowMs = (): number => Monotonic.nowMs(clock)
  const deploy = yield* Effect.provideService(watching(rules, nowMs), ClusterConfig, config)
  const changes = new Changes(game, rules, freshSecret)
  const problems = new WeakMap<RoomState, string | null>()

  const voters = (): ReadonlyArray<PeerId> | null => config.quorum ? election.now().reign?.members ?? [] : null
  const inForce = (): RulesId | null => Rollout.inForce(store.ids().map((room) => store.get(room)!.state))
  const awaited = (present: RulesId): ReadonlyArray<PeerId> =>
    config.quorum ? [] : deploy.missing(present).filter(({ untilMs }) => nowMs() < untilMs).map(({ peerId }) => peerId)

  /** Only the host has run the migration, but every node with its rules finds the same problem. Corrected ones find none. */
  const problemOf = (room: RoomId): RoomProblem | null => {
    const state = store.get(room)?.state
    if (state?.stranded === undefined || state.ended || !isSame(rules, state.rules ?? rules)) return null
    if (!problems.has(state)) {
      const change = changes.of(state, 0, (version) => version <= (config.undoVersion ?? 0))
      problems.set(state, change?._tag === "stranded" ? change.problem : null)
    }
    const detail = problems.get(state) ?? null
    return detail === null ? null : { detail, ...closedRoom(game, room, state.stranded.rules.version) }
  }

  const opaque = (): ReadonlyArray<RoomState> =>
    store.ids().map((room) => store.get(room)!.state).filter((state) => !mayRun(rules, state) && !state.ended)

  const closedVersion = (): number =>
    store.ids().reduce((most, room) => {
      const { ended, stranded } = store.get(room)!.state
      return ended ? most : Math.max(most, stranded?.rules.version ?? 0)
    }, 0)

  /** A peer with yet other rules belongs to a second deploy, which the operator should know of. */
  const labelOf = (peer: PeerId, present: RulesId): string => {
    const name = election.servers?.nameOf(peer) ?? deploy.nameOf(peer)
    const its = deploy.rulesOf(peer)
    return isSame(its, present) || isSame(its, rules) ? name : `${name} with ${describe(its)}`
  }

  const waitsFor = (present: RulesId): ReadonlyArray<string> => {
    const reachable = deploy.situation(present, voters()).reachable.map(({ peerId }) => peerId)
    const absent = voters()?.filter((id) => !reachable.includes(id)) ?? awaited(present)
    return [...reachable.filter((id) => deploy.hasOtherRules(id)), ...absent]
      .map((id) => labelOf(id, present)).sort()
  }

  return {
    deploy,
    changes,
    stopsAbruptly: (yield* TabPresence)() !== null,
    awaited,
    situation: () => ({ ...deploy.situation(inForce(), voters()), closedVersion: closedVersion() }),
    status: () => {
      const present = inForce()
      const hasRules = present === null || isSame(present, rules)
      const closed = hasRules && closedVersion() > rules.version && { closedVersion: closedVersion() }
      return { inForce: present, hasRules, waitsFor: hasRules ? [] : waitsFor(present), ...closed, opaque, problemOf }
    }
  } satisfies Deploying as Deploying
})
