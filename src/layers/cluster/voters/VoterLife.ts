/** Drives `core/cluster/voters`: a runner founds or finds its cluster, starts its log when it is to vote, and leads. */
import { Clock, Effect, ExecutionStrategy, Exit, Hash, Random, Scope } from "effect"
import { ConditionTimer } from "../../../core/cluster/ConditionTimer.ts"
import * as Joining from "../../../core/cluster/voters/Joining.ts"
import * as Listed from "../../../core/cluster/voters/Listed.ts"
import { addressOf, labelOf, shortId } from "../../../core/cluster/voters/Names.ts"
import { entryOf } from "../../../core/cluster/voters/Roster.ts"
import { alone } from "../../../core/raft/Recovery.ts"
import { wordToHex } from "../../../protocol/Bytes.ts"
import { GroupId, nameOf, PeerId } from "../../../protocol/Ids.ts"
import type { AdvertisedPlace } from "../../../protocol/Registry.ts"
import type { Origin, Runner } from "../../../protocol/Voters.ts"
import { RaftStorageError, type RaftStorageService } from "../../../services/consensus/RaftStorage.ts"
import type { Place } from "../../../services/Discovery.ts"
import { MessageQueues } from "../../../services/MessageQueues.ts"
import { NodeIdentity } from "../../../services/network/NodeIdentity.ts"
import { idleMs, paced } from "../../../services/node/Activity.ts"
import * as Monotonic from "../../../services/node/Monotonic.ts"
import { supervised } from "../../../services/node/Supervisor.ts"
import { PeerLinks } from "../../../services/PeerLinks.ts"
import * as Command from "../../consensus/raft/Command.ts"
import type * as RaftLogLinks from "../../consensus/raft/RaftLogLinks.ts"
import type { Known } from "./KnownVoters.ts"
import * as VoterDisk from "./VoterDisk.ts"
import { noteOf } from "./VoterLog.ts"
import * as VoterLog from "./VoterLog.ts"

const cannotRecover = (detail: string) => new RaftStorageError({ reason: "missing", detail })

/**
 * Continues a cluster from one voter's log, after a majority of the disks is lost or from a backup. The result has a
 * new cluster id, so a voter that was believed lost is refused if it returns. `wanted` is the id of the cluster to
 * recover, and `next` the new origin, whose only founder is this runner. A log that has already been recovered from
 * `wanted` is left alone, so a forgotten option does no harm.
 */
const recoverAlone = Effect.fnUntraced(
  function*(disk: RaftStorageService, log: VoterDisk.Opened | null, wanted: string, next: Origin) {
    const isWanted = (id: string | undefined) => id !== undefined && [id, shortId(id)].includes(wanted)
    if (log === null || VoterDisk.lastIndexOf(log.stored) === 0) {
      return yield* cannotRecover(
        "This runner has no log to recover. Give it the --data-dir of a voter, or start it without --recover."
      )
    }
    const { id, origin, stored } = log
    if (isWanted(origin.recovers)) return log
    if (!isWanted(origin.id)) {
      return yield* cannotRecover(
        `This runner's data belongs to cluster ${shortId(origin.id)}, but --recover names ${wanted}.`
      )
    }
    const self = { ...next.founders[0]!, id }
    const entries = stored.entries.filter(({ index }) => index > stored.snapshot.index)
    const recovered = yield* VoterDisk.write(
      disk,
      { id, origin: { ...next, founders: [self], recovers: origin.id } },
      alone({ ...stored, entries }, id, Command.note(noteOf([entryOf(self)]))),
      VoterDisk.lastIndexOf(stored)
    )
    yield* Effect.annotateLogs(Effect.logWarning("cluster recovered with this runner as its only voter"), {
      from: shortId(origin.id),
      founding: shortId(next.id)
    })
    return recovered
  }
)

export interface Options extends Partial<RaftLogLinks.Options> {
  /**
   * How long runners with empty disks wait for a running cluster to reach them before they found a new one.
   * @default 1000
   */
  readonly foundAfterMs?: number | undefined
  /** The addresses of the listed runners. */
  readonly places?: ReadonlyMap<PeerId, Place> | undefined
  /**
   * The peer id under which an earlier release wrote the log.
   * @default this runner's peer id
   */
  readonly formerId?: PeerId | undefined
  /** Listed runners whose names do not resolve. With any, the list is incomplete, so it can only find a cluster. */
  readonly unresolved?: ReadonlyArray<string> | undefined
  /** The id of a cluster whose majority is lost for good. This runner continues it as its only voter. */
  readonly recover?: string | undefined
  /** The list with its current addresses, in place of a fixed one. */
  readonly entries?: (() => ReadonlyArray<Listed.Entry>) | undefined
  /** Where others reach this runner, if not where its links listen. */
  readonly advertised?: AdvertisedPlace | undefined
}

const stepEveryMs = 100
/** Longer than a founding takes once a majority is there. */
const warnAfterMs = 4_000

/** Includes the time, because Effect's generator has only a 32-bit seed. */
const randomHex = Effect.map(
  Effect.zip(Effect.replicateEffect(Random.nextIntBetween(0, 2 ** 32), 3), Clock.currentTimeMillis),
  ([words, nowMs]) => [...words, nowMs >>> 0].map(wordToHex).join("")
)
const newId = Effect.map(randomHex, (hex) => PeerId.make(hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-")))

const copied = (original: Runner) =>
  new RaftStorageError({
    reason: "locked",
    detail: `This runner's data directory is a copy of that of the running voter ${labelOf(original)}. `
      + "Start this runner with an empty --data-dir."
  })

const fixedEntries = (listed: ReadonlyArray<PeerId>, { places, unresolved = [] }: Options): Array<Listed.Entry> => [
  ...[...new Set(listed)].map((peerId) => ({ peerId, place: places?.get(peerId) ?? null })),
  ...unresolved.map((listedAs) => ({ listedAs, peerId: null, place: null }))
]

/** Earlier releases derived voter ids from addresses and could not change them, so they identify the cluster. */
const olderId = (voters: ReadonlyArray<PeerId>): GroupId =>
  GroupId.make(wordToHex(Hash.string(voters.join())) + VoterLog.olderGroup)

export const make = Effect.fnUntraced(
  function*(known: Known, listed: ReadonlyArray<PeerId>, disk: RaftStorageService, options: Options) {
    const [{ name, peerId }, links, queues] = yield* Effect.all([NodeIdentity, PeerLinks, MessageQueues])
    const { entries = () => fixedEntries(listed, options), formerId = peerId, foundAfterMs = 1_000, recover } = options
    const { address, host, port }: AdvertisedPlace = options.advertised ?? links.place
    const scope = yield* Effect.scope
    const clock = yield* Effect.clock
    const nowMs = () => Monotonic.nowMs(clock)
    let self: Runner = { id: yield* newId, peerId, name, place: { address, port } }
    let list = Listed.match(entries(), [])
    const unseen = (id: PeerId): Runner =>
      list.runners.find((one) => one.id === id) ?? { id, peerId: id, name: null, place: null }
    const listedIds = (): ReadonlyArray<PeerId> => list.runners.map(({ peerId }) => peerId)
    const completeIds = (): ReadonlyArray<PeerId> => list.unresolved.length > 0 ? [] : listedIds()
    let running: { readonly log: VoterLog.VoterLog; readonly scope: Scope.CloseableScope } | null = null
    let startedMs = nowMs()
    let term = 0

    const report = () =>
      known.report({ _tag: "presence", self, list: completeIds(), hasDisk: true, log: running?.log.report() ?? null })
    const relist = (): void => {
      const listedAs = Listed.ownIn(entries(), self, host && `${host}:${port}`)?.listedAs
      const { listedAs: before, ...unlisted } = self
      self = listedAs === undefined ? unlisted : { ...unlisted, listedAs }
      list = Listed.match(entries(), [self, ...known.live().map((one) => one.self)])
      if (listedAs !== before || completeIds().join() !== known.own!.list.join()) report()
    }
    const start = Effect.fnUntraced(function*(opened: VoterDisk.Opened) {
      const own = yield* Scope.fork(scope, ExecutionStrategy.sequential)
      self = { ...self, id: opened.id }
      running = { log: yield* Scope.extend(VoterLog.run(opened, known, options, report), own), scope: own }
      report()
      return running.log
    })
    const enter = (origin: Origin) => Effect.flatMap(VoterDisk.begin(disk, { id: self.id, origin }, term), start)

    const newOrigin = (founders: ReadonlyArray<Runner>) =>
      Effect.map(randomHex, (hex): Origin => ({ id: GroupId.make(hex), by: nameOf(addressOf(self)!, 48), founders }))
    const found = Effect.fnUntraced(function*(present: ReadonlyArray<Runner>) {
      const founders = list.runners.map((one) => present.find(({ peerId }) => peerId === one.peerId) ?? one)
      const origin = yield* newOrigin(founders)
      const { node } = yield* enter(origin)
      node.campaign()
      yield* Effect.annotateLogs(Effect.logInfo("cluster founded"), {
        founding: shortId(origin.id),
        voters: founders.map(labelOf).join(",")
      })
    })
    const abandon = Effect.fnUntraced(function*(id: PeerId) {
      const { log, scope } = running!
      running = null
      self = { ...self, id }
      report()
      yield* Scope.close(scope, Exit.void)
      term = log.node.raft.term
      startedMs = nowMs()
    })

    const situation = (): Joining.Situation => ({
      own: known.own!,
      peers: known.live(),
      meetsStartingRunner: listedIds().some((one) => known.health.has(one) && !known.peers.has(one)),
      otherProtocols: links.otherProtocols(),
      waitedMs: nowMs() - startedMs,
      foundAfterMs
    })
    const obstacle = (): string => Joining.obstacle(situation(), list)
    const obstacles = new ConditionTimer<string>(warnAfterMs)
    const step = Effect.gen(function*() {
      relist()
      const original = known.log?.roster.find((one) => one.id === self.id && one.peerId !== peerId)
      if (original && known.live().some((one) => one.self.id === self.id && one.self.peerId === original.peerId)) {
        return yield* copied(original)
      }
      if (list.unresolved.length > 0) startedMs = nowMs()
      const isWaiting = known.cluster === null
      for (const reason of obstacles.look(isWaiting ? [obstacle()] : [], nowMs()).began) {
        yield* Effect.annotateLogs(Effect.logWarning("waiting for a cluster"), { reason })
      }
      if (running === null) yield* queues.drain("raft")
      else running.log.lead()
      const next = Joining.next(situation())
      if (next?._tag === "found") yield* found(next.present)
      if (next?._tag === "enter") yield* enter(next.origin)
      if (next?._tag === "abandon") yield* abandon(yield* newId)
    })

    const loaded = yield* VoterDisk.load(disk, (voters) => ({
      id: voters.includes(formerId) ? formerId : voters.length === 1 ? voters[0]! : self.id,
      origin: { id: olderId(voters), by: "an earlier release", founders: voters.map(unseen) }
    }))
    const stored = recover === undefined
      ? loaded
      : yield* recoverAlone(disk, loaded, recover, yield* newOrigin([self]))
    if (stored === null) report()
    else yield* start(stored)
    known.watch(() => running?.log.relink())
    yield* supervised("voter membership", paced(stepEveryMs, idleMs, step))
    return { log: (): VoterLog.VoterLog | null => running?.log ?? null, obstacle }
  }
)
