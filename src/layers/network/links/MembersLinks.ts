/** `ClusterMembers` over the links: exchanges the moderator's decisions with every peer, and enforces them at the gate. */
import { Context, Deferred, Effect, Layer, Schedule } from "effect"
import { KnownMembers, named, presentForMs, succeedAfterMs } from "../../../core/network/KnownMembers.ts"
import * as Rosters from "../../../core/network/MemberRoster.ts"
import { tabSettings } from "../../../core/tab/Settings.ts"
import { encodeBody } from "../../../protocol/Frame.ts"
import { type PeerId, readable } from "../../../protocol/Ids.ts"
import { knownMax, type Member, Report, type Roster } from "../../../protocol/Members.ts"
import { bodyReader } from "../../../protocol/Reading.ts"
import {
  ClusterMembers,
  MembersError,
  type MembersService,
  MembersStore,
  OlderMemberError
} from "../../../services/network/ClusterMembers.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { runner } from "../../../services/node/Supervisor.ts"
import { type Admission, PeerLinks } from "../../../services/PeerLinks.ts"
import { TabPresence } from "../../../services/tab/TabPresence.ts"
import { WiderParty } from "../../../services/tab/WiderParty.ts"
import { Subscribers } from "../queues/Subscribers.ts"
import { Calls } from "./Calls.ts"
import { notAdmitted, notAdmittedByTabs } from "./NotAdmitted.ts"

/** How long a removed node may take to hand over and leave. If it is the host, the others then see no failover. */
const leaveWithinMs = 1_000
const checkEveryMs = 10

interface Publisher {
  /** Fails if this node has been removed or locked out. */
  readonly unlessExcluded: Effect.Effect<unknown, MembersError>
  /** Shows one member a roster that is not in force yet. */
  readonly warn: (peer: PeerId, roster: Roster) => Effect.Effect<unknown>
  /** Enforces, stores and sends the current roster. */
  readonly publish: Effect.Effect<void>
}

const notModerator = (moderator: Member | undefined): MembersError =>
  new MembersError({
    reason: "moderator",
    detail: moderator === undefined
      ? "This node has not found its cluster yet."
      : `Only the moderator can do that, on the node "${moderator.name}". If that node has gone, the oldest member `
        + `takes over after ${succeedAfterMs / 1_000} s.`
  })

const notRemovable = (text: string, found: ReadonlyArray<Member>): MembersError =>
  new MembersError({
    reason: "unknown",
    detail: found.length === 1
      ? "The moderator cannot remove its own node. Stop the node instead."
      : found.length === 0
      ? `No member has the name or id "${readable(text)}". Run "hostless members list" to see them.`
      : `"${readable(text)}" matches several members. Give one of their ids: ${
        found.map(({ peerId }) => peerId).join(", ")
      }.`
  })

const isOlder = ({ name }: Member): MembersError =>
  new OlderMemberError({
    reason: "moderator",
    detail:
      `"${name}" is an older member, and moderates again if it returns. To keep it out, lock the cluster once it has `
      + `been away for ${presentForMs / 60_000} minutes.`
  })

/** The moderator's decisions: checks that this node may make one, applies it, and has it published. */
const makeDecisions = Effect.fnUntraced(function*(
  known: KnownMembers,
  nowMs: () => number,
  { publish, unlessExcluded, warn }: Publisher
): Effect.fn.Return<Omit<MembersService, "excluded"> & Pick<WiderParty["Type"], "lockOut">> {
  const oneAtATime = (yield* Effect.makeSemaphore(1)).withPermits(1)
  const by = known.own.key
  const keys = (): ReadonlyArray<string> => known.present(nowMs()).map(({ key }) => key)

  /** `prepare` yields the change. An interrupted caller must not leave a decision half published. */
  const decide = (what: string, prepare: Effect.Effect<() => Roster, MembersError>) =>
    Effect.gen(function*() {
      yield* unlessExcluded
      const moderator = known.moderator(nowMs())
      if (moderator?.key !== by) return yield* notModerator(moderator)
      known.roster = (yield* prepare)()
      yield* publish
      yield* Effect.logInfo(what)
    }).pipe(Effect.uninterruptible, oneAtATime)

  /** Lets the members that `roster` refuses leave by themselves, and yields the change to it. */
  const dismiss = Effect.fnUntraced(function*(members: ReadonlyArray<Member>, roster: Roster) {
    const warned = Effect.forEach(members, ({ peerId }) => warn(peerId, roster), { concurrency: "unbounded" })
    const left = Effect.repeat(Effect.sync(() => members.some(({ key }) => known.isOnline(key))), {
      schedule: Schedule.spaced(checkEveryMs),
      while: (isThere) => isThere
    })
    yield* Effect.timeoutOption(Effect.interruptible(Effect.zipRight(warned, left)), leaveWithinMs)
    return () => Rosters.merge(known.roster, roster)
  })

  const lockWithout = (members: ReadonlyArray<Member>): Roster =>
    Rosters.lock(known.roster, by, keys().filter((key) => !members.some((one) => one.key === key)))

  const removal = Effect.fnUntraced(function*(text: string) {
    const found = named(known.present(nowMs()), text)
    const [member] = found
    if (member === undefined || found.length > 1 || member.key === by) return yield* notRemovable(text, found)
    // Otherwise any member could unplug itself until it moderates, and then remove the founder.
    if (!known.isOlderThan(member)) return yield* isOlder(member)
    const record = { key: member.key, name: member.name, atMs: nowMs() }
    // The keys are fixed before the warning, so that the node cannot slip in with a new one while it leaves.
    return yield* dismiss([member], Rosters.remove(known.roster, by, record, keys()))
  })

  return {
    list: Effect.sync(() => known.list(nowMs())),
    lock: decide("cluster locked", Effect.succeed(() => Rosters.lock(known.roster, by, keys()))),
    lockOut: (members) => decide("cluster locked", Effect.suspend(() => dismiss(members, lockWithout(members)))),
    unlock: decide("cluster unlocked", Effect.succeed(() => Rosters.unlock(known.roster))),
    remove: (text) => Effect.annotateLogs(decide("member removed", removal(text)), { member: readable(text) })
  }
})

/** A peer may have missed an unlock, so a node that it locks out first waits this long for a link to any other. */
const turnedAwayMs = 2_000
const askAgainMs = 200
/** How long a decision waits for the peers' confirmations. */
const confirmWithinMs = 2_000

const readReport = bodyReader(Report)
const confirmation = new Uint8Array(0)

const make = Effect.fnUntraced(function*(admission: Admission) {
  const [links, calls, store, clock] = yield* Effect.all([PeerLinks, Calls, MembersStore, Effect.clock])
  const [{ name, peerId }, { cluster, guest = false }] = yield* Effect.all([NodeIdentity, ClusterConfig])
  const nowMs = (): number => Math.floor(clock.unsafeCurrentTimeMillis())
  const known = new KnownMembers({ key: admission.key, peerId, name }, guest, store?.found ?? null, nowMs())
  const keys = new Map<PeerId, string>()
  const hasCard = (yield* TabPresence)() != null
  const withoutCard = new Set<PeerId>()
  let sighted: ReadonlyArray<Member> = []
  const changes = new Subscribers<void>("members", 1, "sliding")
  const excluded = yield* Deferred.make<never, MembersError>()
  const run = yield* runner("members")

  const details = cluster === tabSettings.cluster ? notAdmittedByTabs : notAdmitted
  const exclude = (reason: Rosters.Refusal) =>
    Deferred.fail(excluded, new MembersError({ reason, detail: details[reason] }))
  const save = Effect.suspend(() => {
    changes.publish()
    return store?.save(known.stored(nowMs())) ?? Effect.void
  })
  const enforce = admission.guard(({ key }) => Rosters.refusalOf(known.roster, key))
  const reportFor = (to: PeerId): Report => ({
    ...known.report,
    ...hasCard && { hasCard, ...withoutCard.has(to) && { sighted } }
  })
  /** Repeats the report until the peer confirms it or its link goes down. */
  const send = (to: PeerId, warning?: Pick<Report, "onlyFor" | "roster">) =>
    Effect.suspend(() => calls.ask(to, "members", encodeBody({ ...reportFor(to), ...warning }, "msgpack")))
      .pipe(
        Effect.repeat({ schedule: Schedule.spaced(askAgainMs), until: (answer) => answer !== null || !keys.has(to) })
      )
  const sendAll = () => Array.from(keys.keys(), (to) => run(send(to)))
  const warn = (member: PeerId, roster: Roster): Effect.Effect<unknown> =>
    keys.has(member)
      ? send(member, { roster })
      : Effect.forEach([...keys.keys()], (to) => send(to, { roster, onlyFor: member }), { concurrency: "unbounded" })

  calls.serve("members", (body, from) => {
    const report = readReport(body)
    const key = keys.get(from)
    if (report === null || key === undefined) return Effect.succeed(null)
    const { onlyFor, roster } = report
    if (onlyFor !== undefined) return Effect.as(send(onlyFor, { roster }), confirmation)
    const refusal = Rosters.refusalOf(Rosters.merge(known.roster, roster), admission.key)
    if (refusal !== null) return Effect.as(exclude(refusal), confirmation)
    const lacksSightings = hasCard && report.hasCard !== true && !withoutCard.has(from)
    if (lacksSightings) withoutCard.add(from)
    if (known.heard(key, report, nowMs())) sendAll()
    else if (lacksSightings) run(send(from))
    return Effect.as(Effect.zipRight(enforce, save), confirmation)
  })
  yield* enforce
  yield* links.watch((change) =>
    Effect.sync(() => {
      if (change._tag === "up") {
        const { key, name, peerId } = change.peer
        keys.set(peerId, key!)
        known.linked({ key: key!, peerId, name })
        run(send(peerId))
      } else if (keys.has(change.peerId)) {
        known.unlinked(keys.get(change.peerId)!, nowMs())
        keys.delete(change.peerId)
        withoutCard.delete(change.peerId)
      }
      changes.publish()
    })
  )
  yield* admission.watchTurnedAway(({ key, reason }) =>
    Effect.sync(() => {
      // A node that has been removed may lock a cluster of its own.
      if (Rosters.refusalOf(known.roster, key) !== null) return
      if (reason === "removed") return void run(exclude("removed"))
      run(Effect.delay(Effect.suspend(() => keys.size === 0 ? exclude("locked") : Effect.void), turnedAwayMs))
    })
  )
  yield* save

  const { lockOut, ...decisions } = yield* makeDecisions(known, nowMs, {
    unlessExcluded: Effect.whenEffect(Deferred.await(excluded), Deferred.isDone(excluded)),
    warn,
    publish: Effect.gen(function*() {
      yield* enforce
      yield* save
      yield* Effect.timeoutOption(
        Effect.interruptible(Effect.forEach(sendAll(), (sent) => sent.await)),
        confirmWithinMs
      )
    })
  })
  const members = ClusterMembers.of({ ...decisions, excluded: Deferred.await(excluded) })
  return Context.add(Context.make(ClusterMembers, members), WiderParty, {
    lockOut,
    admits: (peer) => known.admits(peer),
    list: () => known.list(nowMs()),
    steadyForMs: () => known.steadyForMs(nowMs()),
    withoutCard: () => known.stored(nowMs()).members.filter((member) => withoutCard.has(member.peerId)),
    sight: (all) => {
      const before = sighted
      sighted = all.slice(0, knownMax)
      if (JSON.stringify(sighted) === JSON.stringify(before)) return
      known.sighted(admission.key, sighted, nowMs())
      for (const to of withoutCard) run(send(to))
      run(save)
    },
    onChange: (listener) => changes.listen(() => [], listener)
  })
})

const isOpen = new MembersError({
  reason: "open",
  detail: "This cluster is open to everybody on the network, so it cannot keep a node out. Start it with --private."
})
const ofOpenCluster: MembersService = {
  list: isOpen,
  lock: isOpen,
  unlock: isOpen,
  remove: () => isOpen,
  excluded: Effect.never
}

/** For a cluster that is known to be private, as a tab's is. */
export const layerPrivate = Layer.provideMerge(
  Layer.scopedContext(Effect.flatMap(PeerLinks, ({ admission }) => make(admission!))),
  Calls.layer
)

/** Provides `ClusterMembers`. In a private cluster it also provides the node's only `Calls`, for `Calls.shared`. */
export const layer = Layer.unwrapEffect(Effect.map(PeerLinks, ({ admission }) =>
  admission === undefined
    ? Layer.succeedContext(Context.make(ClusterMembers, ofOpenCluster))
    : layerPrivate as Layer.Layer<
      ClusterMembers,
      never,
      ClusterConfig | NodeIdentity | Layer.Layer.Context<typeof Calls.layer>
    >))
