/**
 * The released services, with a default for each optional member.
 *
 * A released interface cannot gain a required member, because users implement it too. So whatever was added later is
 * optional there, and gets its default here. A layer that needs such a member writes `yield* Complete.Replica` instead of
 * `yield* Replica`, and then makes plain calls.
 *
 * A member has no default if its absence means something else, such as "this game has no secrets". It stays optional.
 */
import { Effect, Exit, type Scope, Stream } from "effect"
import type { UpdateStatus } from "../../core/replication/updates/Rollout.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import {
  type Client,
  GameClient as GameClientTag,
  type HeldSeat as ReleasedSeat,
  ModerationError
} from "../clients/GameClient.ts"
import type { Guard as ReleasedGuard } from "../consensus/RaftGroup.ts"
import type { StateMachineService } from "../consensus/StateMachine.ts"
import { Election as ElectionTag, type ElectionService } from "../Election.ts"
import { GameServer as GameServerTag, type Server } from "../GameServer.ts"
import { Replica as ReplicaTag, type ReplicaService } from "../host/Replica.ts"
import { Broker as BrokerTag, type BrokerService } from "../network/Broker.ts"
import { type Detector, FailureDetector as FailureDetectorTag } from "../network/FailureDetector.ts"
import { Meeting as MeetingTag, type MeetingService } from "../network/Meeting.ts"
import { Stalls as StallsTag, type StallsService } from "../network/Stalls.ts"
import { type Links, PeerLinks as PeerLinksTag } from "../PeerLinks.ts"
import { Journal as JournalTag, type JournalService } from "../storage/Journal.ts"
import { background } from "./Supervisor.ts"

/** For members that are required now, but that an implementation written for the first release does not have. */
type Lacking<Service, Name extends keyof Service> = Omit<Service, Name> & Partial<Pick<Service, Name>>

type Completed<Service, Name extends keyof Service> =
  & Service
  & { readonly [name in Name]-?: NonNullable<Service[name]> }

/**
 * Returns the service itself if it lacks nothing, and otherwise an object that forwards to it. A spread would not do,
 * because the service may be an instance of a class, or have getters.
 */
const withDefaults = <Service extends object, Name extends keyof Service & string>(
  service: Lacking<Service, NoInfer<Name>>,
  defaults: { readonly [name in Name]: NonNullable<Service[name]> }
): Completed<Service, Name> => {
  const members = service as Record<string, unknown>
  const missing = Object.entries(defaults).filter(([name]) => members[name] == null)
  if (missing.length === 0) return service as Completed<Service, Name>
  const complete: Record<string, unknown> = Object.fromEntries(missing)
  for (let owner = service; owner !== null && owner !== Object.prototype; owner = Object.getPrototypeOf(owner)) {
    for (const [name, { value }] of Object.entries(Object.getOwnPropertyDescriptors(owner))) {
      if (name === "constructor" || Object.hasOwn(complete, name)) continue
      if (typeof value !== "function") {
        Object.defineProperty(complete, name, { enumerable: true, get: () => members[name] })
        continue
      }
      // The service may replace a method later. A function may have properties too, such as a synchronous shortcut.
      const forward = (...args: ReadonlyArray<unknown>): unknown => Reflect.apply(members[name] as never, service, args)
      complete[name] = Object.assign(forward, value)
    }
  }
  return complete as Completed<Service, Name>
}

/** Fixes the service's type, so that the names of the defaults can be inferred. */
const completing = <Service extends object>() =>
<Name extends keyof Service & string>(
  defaultsFor: (service: Service) => { readonly [name in Name]: NonNullable<Service[name]> }
) =>
(service: Lacking<Service, Name>): Completed<Service, Name> =>
  withDefaults<Service, Name>(service, defaultsFor(service as Service))

const doNothing = (): void => {}

/** Implements `follow` with the stream of the same values. */
const followWith =
  <A>(watch: (room: RoomId) => Stream.Stream<A>) =>
  (room: RoomId, listener: (shown: A) => void): Effect.Effect<void, never, Scope.Scope> =>
    background("room follower", Stream.runForEach(watch(room), (shown) => Effect.sync(() => listener(shown))))

/** Without `received`, `reach` takes a single carrier, so the caller of `reach` needs the original service. */
export const ofLinks = completing<Links>()(() => ({
  allowanceMs: () => 0,
  listed: () => [],
  onSlow: doNothing,
  received: () => 0,
  reportSlow: doNothing,
  routes: Effect.succeed(null),
  unanswered: Effect.succeed([])
}))
export type PeerLinks = ReturnType<typeof ofLinks>
export const PeerLinks = Effect.map(PeerLinksTag, ofLinks)

export const Broker = Effect.map(BrokerTag, completing<BrokerService>()(() => ({ flush: doNothing })))

export const ofMeeting = completing<MeetingService>()(() => ({ check: doNothing, ice: () => null }))
export type Meeting = ReturnType<typeof ofMeeting>
export const Meeting = Effect.map(MeetingTag, ofMeeting)

const ofDetector = completing<Detector>()(() => ({
  cutOffMs: Effect.succeed(0),
  excuseStall: () => Effect.void,
  heldCounts: () => null,
  reach: Effect.succeed(null),
  restWhileAlone: () => null,
  storers: () => new Map()
}))
export type FailureDetector = ReturnType<typeof ofDetector>
export const FailureDetector = Effect.map(FailureDetectorTag, ofDetector)

export const Stalls = Effect.map(StallsTag, completing<StallsService>()(() => ({ restWith: doNothing })))

/** `hasNoticed` has no default: the tick loop pauses after a stall for an election that lacks it. */
const ofElection = completing<ElectionService>()(() => ({ awaitsHost: () => false }))
export type Election = ReturnType<typeof ofElection>
export const Election = Effect.map(ElectionTag, ofElection)

export const ofGuard = completing<ReleasedGuard>()(() => ({
  isSynced: () => false,
  left: Effect.void,
  outranksUpTo: () => undefined,
  seated: () => true,
  stake: () => undefined
}))
export type Guard = ReturnType<typeof ofGuard>

export const ofStateMachine = completing<StateMachineService>()(() => ({
  hasDeleted: () => false,
  wantsSnapshot: () => false
}))
export type StateMachine = ReturnType<typeof ofStateMachine>

export const ofJournal = completing<JournalService>()((journal) => ({
  acknowledge: (cuts, send) => journal.onceKept(send(cuts)),
  caughtUp: doNothing,
  isSaving: () => true,
  keepBlocked: () => Effect.void,
  keepUndone: () => null,
  release: doNothing
}))
export type Journal = ReturnType<typeof ofJournal>
/** The result is never `noJournal` itself, so compare that with the original service. */
export const Journal = Effect.map(JournalTag, ofJournal)

const noUpdate: UpdateStatus = { inForce: null, hasRules: true, waitsFor: [], problemOf: () => null }

export const ofReplica = completing<ReplicaService>()((replica) => ({
  follow: followWith((room) => replica.shown(room)),
  // Null if `state` is asynchronous.
  now: (room) => Exit.getOrElse(Effect.runSyncExit(replica.state(room)), () => null),
  // Null means that any room may have changed.
  track: () => () => null,
  trouble: () => null,
  update: () => noUpdate
}))
export type Replica = ReturnType<typeof ofReplica>
export const Replica = Effect.map(ReplicaTag, ofReplica)

export const GameServer = Effect.map(
  GameServerTag,
  completing<Server>()(() => ({ handOver: () => Effect.succeed(false) }))
)

export const noModeration: Client["moderate"] = () =>
  Effect.fail(new ModerationError({ detail: "This node does not support moderation." }))

/**
 * These have no default. Without `viewer` the game has no secrets, without `keepTicking` no room is ever idle, and without
 * `resultIn`, `relay` and `spectatorAction` the rooms accept no actions.
 */
export const ofClient = completing<Client>()((client) => ({
  admitted: () => undefined,
  barred: () => Effect.never,
  follow: followWith((room) => client.watch(room)),
  hasSeat: () => false,
  isOutdated: () => false,
  isRemoved: () => false,
  isSealed: () => false,
  moderate: noModeration,
  placement: () => undefined,
  reigns: () => undefined,
  restart: () => Effect.void,
  seatFinder: () => () => undefined,
  viewFailed: doNothing
}))
export type GameClient = ReturnType<typeof ofClient>
export const GameClient = Effect.map(GameClientTag, ofClient)

/** `relay` has no default, like that of `GameClient`. */
export const ofSeat = completing<ReleasedSeat>()(() => ({
  action: () => Effect.void,
  grant: () => undefined,
  handOver: doNothing,
  moveOn: doNothing,
  name: () => undefined,
  privateView: () => undefined
}))
export type HeldSeat = ReturnType<typeof ofSeat>
