/**
 * Tracks, in either role, which tabs this one has to wait for while it has no host: the members of the pair, or in a match
 * that has none yet those of `core/tab/LastSeenPeers`. A member that has been closed also waits for the players who still had a
 * seat. It stores them, reports them to the page, and puts them on the tab's card.
 */
import { Context, Effect, Layer, Schema, type Scope } from "effect"
import { isRelated } from "../../core/host/RulesId.ts"
import { UsedEpochs } from "../../core/tab/checkpoints/UsedEpochs.ts"
import { connectMs } from "../../core/tab/Joining.ts"
import { LastSeenPeers, type Peer, unknownPeer } from "../../core/tab/LastSeenPeers.ts"
import * as Absent from "../../core/tab/pair/Absent.ts"
import { usualReplicas } from "../../core/tab/ReplicaCount.ts"
import type { Linked } from "../../core/tab/Settings.ts"
import { awaitsMax, type Card } from "../../protocol/Card.ts"
import { PeerId } from "../../protocol/Ids.ts"
import type { MatchPosition } from "../../protocol/MatchPosition.ts"
import { Meeting } from "../../services/network/Meeting.ts"
import * as Monotonic from "../../services/node/Monotonic.ts"
import { every, runner, supervised } from "../../services/node/Supervisor.ts"
import { Pairing } from "../../services/tab/Pairing.ts"
import { WiderParty } from "../../services/tab/WiderParty.ts"
import { inline } from "../network/queues/Subscribers.ts"
import { Directory } from "./Directory.ts"
import { HeardReplicas } from "./HeardReplicas.ts"
import { PartyLinks } from "./PartyLinks.ts"
import { StoredCheckpoint } from "./StoredCheckpoint.ts"
import * as StoredValues from "./StoredValues.ts"
import { TabLinks } from "./TabLinks.ts"
import { TabSetup } from "./TabSetup.ts"

const keys = { linked: "company", present: "present", players: "seated", hadLightClients: "light-clients" }
const checkEveryMs = 1_000
/** Tabs that are open are normally found within this time, so the player is not asked about them earlier. */
const askAfterMs = 4_000
/** A shorter freeze is not shown to the player while there is a host. */
const noticedMs = 3_000
/** A light client that has had no host for this long may have been cut off from a match that went on. */
const cutOffAfterMs = 30_000
/** A choice lasts until there has been a host for this long, because the tab that is about to host may still need it. */
const choiceMs = 1_000

type Nodes = ReadonlyMap<PeerId, Peer>

/** What a running engine knows better than the directory. */
export interface EngineView {
  readonly nodes: () => Nodes
  readonly hasHost: () => boolean
  readonly position: () => MatchPosition | null
  /** Whether it is waiting for the other replicas rather than playing alone (see `CutOff`). */
  readonly isCutOff: () => boolean
  /** Whether a narrow path to its host, or from it to all followers, slows its play. */
  readonly isWeak: () => boolean
  /** The tabs for which the rooms wait if they are left now. */
  readonly players: () => ReadonlyArray<PeerId>
}

export class Company extends Context.Tag("hostless/tab/Company")<Company, {
  readonly lastSeen: LastSeenPeers
  readonly epochs: UsedEpochs
  /** As of the tab's previous run. */
  readonly linked: Linked
  /** Whether the party has ever had more tabs than replicas. */
  readonly hadLightClients: () => boolean
  /** The other tabs that are present and belong to this match. */
  readonly cards: () => ReadonlyArray<Card>
  readonly absent: (nodes?: Nodes) => ReadonlyArray<PeerId>
  readonly isConnecting: () => boolean
  /** When this tab lost its host, or else started, by the monotonic clock. Null while it has a host. */
  readonly hostlessSinceMs: () => number | null
  /** `hasPlayed`: this tab's copy of the match has just caught up with a host. */
  readonly look: (hasPlayed?: boolean) => void
  /** Calls the listener once a second. */
  readonly onTick: (listener: () => void) => void
  readonly attach: (engine: EngineView) => Effect.Effect<void, never, Scope.Scope>
}>() {}

const make = Effect.gen(function*() {
  const [setup, directory, links, party] = yield* Effect.all([TabSetup, Directory, TabLinks, WiderParty])
  const [stored, { nameOf }, clock] = yield* Effect.all([StoredCheckpoint, PartyLinks, Effect.clock])
  const { replicas = usualReplicas, store } = setup
  const heard = yield* HeardReplicas
  const epochs = new UsedEpochs()
  const { crowd } = (yield* Meeting).presence
  const values = yield* StoredValues.make(store, "company record")
  /** Undefined if there is no entry. A damaged one counts as the value that makes the tab most `cautious`. */
  const read = <A, I>(key: string, schema: Schema.Schema<A, I>, cautious: A): Effect.Effect<A | undefined> =>
    Effect.catchAll(
      Effect.flatMap(values.read(key), Schema.validate(Schema.UndefinedOr(schema))),
      (error) => Effect.as(Effect.logWarning(`cannot read this tab's record of the others ("${key}")`, error), cautious)
    )
  const linked = (yield* read(keys.linked, Schema.Literal("earlier", "last"), "last")) ?? "never"
  const present = yield* read(keys.present, Schema.Array(PeerId), [unknownPeer])
  let players = (yield* read(keys.players, Schema.Array(PeerId), [unknownPeer])) ?? []
  let hadLightClients = (yield* read(keys.hadLightClients, Schema.Boolean, true)) ?? false
  // The monotonic clock of a phone stops while it sleeps.
  const nowMs = (): number => clock.unsafeCurrentTimeMillis()
  const monotonicMs = (): number => Monotonic.nowMs(clock)
  const { id: self, rules } = directory.own()
  const lastSeen = new LastSeenPeers(self, present ?? [], nowMs())
  const last = { record: String(present), wait: "" }
  const listeners: Array<() => void> = []
  const [pairing, run] = yield* Effect.all([Pairing, runner<never>("company")])
  const hasPair = (): boolean => pairing?.membership != null
  let members: ReadonlyArray<PeerId> = present ?? []
  /** When the player had last chosen to continue, and there was still no host. */
  let chosenAtMs: number | null = null
  let engine: EngineView | null = null
  let hostlessSinceMs: number | null = monotonicMs()

  const cards = (): ReadonlyArray<Card> =>
    [...directory.others().values()].filter(({ card, via }) =>
      party.admits(card.id) && isRelated(rules, card.rules) && (via !== "meeting" || card.position !== undefined)
    ).map(({ card }) => card)
  const peersOf = (nodes = engine?.nodes() ?? null): Nodes => lastSeen.peersOf(cards(), nodes, nowMs())
  const mayReturn = (id: PeerId): boolean => id === unknownPeer || party.admits(id)
  const hostlessMs = (): number => monotonicMs() - (hostlessSinceMs ?? Infinity)
  /** Shutting out all other members is the moderator's choice. */
  const isChosen = (): boolean =>
    chosenAtMs !== null || cards().some(({ hasChosen }) => hasChosen) ||
    (members.length > 0 && !members.some(mayReturn))
  let missedAtMs = -Infinity
  /** Only a member knows the latest seats. The other tabs wait for it, and so for those whom it awaits. */
  const absentPlayers = (peers: Nodes): ReadonlyArray<PeerId> =>
    lastSeen.away !== "closed" || pairing?.membership?._tag === "out" || cards().some(({ hasStayed }) => hasStayed)
      ? []
      : players.filter((id) => id !== self && peers.get(id)?.isHeard !== true && mayReturn(id))
  const absentMembers = (peers: Nodes): ReadonlyArray<PeerId> => {
    const awaited = [...members, ...absentPlayers(peers)]
    const absent = Absent.absentOf(self, awaited, peers, Math.min(hostlessMs(), monotonicMs() - missedAtMs))
    if (absent.some((id) => id !== unknownPeer)) missedAtMs = monotonicMs()
    return absent
  }
  const missingOf = (peers: Nodes): ReadonlyArray<PeerId> =>
    !hasPair()
      ? lastSeen.missing(peers)
      : hostlessSinceMs === null || isChosen()
      ? []
      : pairing!.mayHost()
      ? absentPlayers(peers)
      : absentMembers(peers)
  const absentOf = (peers: Nodes): ReadonlyArray<PeerId> =>
    (hasPair() ? missingOf(peers) : isChosen() ? [] : lastSeen.absent(peers)).filter(mayReturn)
  const isConnecting = (): boolean =>
    lastSeen.away !== null && nowMs() - lastSeen.backAtMs < connectMs && setup.isConnecting?.() === true
    && (engine !== null || links.peers().length === 0)

  const ownPosition = (): MatchPosition | null => engine === null ? stored.position() : engine.position()
  /** A guest without a copy of the match cannot host, so the choice is left to the players who have one. */
  const canContinue = (): boolean => setup.isFounder || ownPosition() !== null

  const report = (absent: ReadonlyArray<PeerId>, hasHost: boolean): void => {
    const isWaiting = hasPair() && lastSeen.away === null && absent.length > 0 && hostlessMs() >= noticedMs
    const waitedMs = Math.min(nowMs() - lastSeen.backAtMs, hasPair() ? hostlessMs() - crowd.spreadMs : Infinity)
    const isAsking = absent.length > 0 && !hasHost && waitedMs >= askAfterMs && !isConnecting()
    const isBehind = !hasHost || (engine !== null && lastSeen.frozenForMs >= noticedMs)
    const wait = {
      absent: isAsking && canContinue() ? absent.map(nameOf) : null,
      isReconnecting: isWaiting || (lastSeen.away === "frozen" && isBehind) || engine?.isCutOff() === true,
      isWeak: engine?.isWeak() === true
    }
    const text = JSON.stringify(wait)
    if (text === last.wait) return
    last.wait = text
    setup.onWait?.(wait)
  }
  const publish = (peers: Nodes, hasHost: boolean): void => {
    const position = hasHost ? null : ownPosition()
    const awaits = position === null
      ? []
      : missingOf(peers).filter((id) => id !== unknownPeer && mayReturn(id)).sort().slice(0, awaitsMax)
    directory.set({
      position: position ?? undefined,
      usedEpoch: epochs.beyond(position),
      awaits: awaits.length > 0 ? awaits : undefined,
      isReady: (!hasPair() && position !== null && missingOf(peers).filter(mayReturn).length === 0) || undefined,
      hasChosen: chosenAtMs !== null || undefined,
      hasStayed: (!hasHost && lastSeen.away !== "closed") || undefined
    })
  }
  /** A light client is no member, and learns who is from a replica's card. */
  const learnPair = (): void => {
    const host = directory.host()
    const followers = cards().filter((card) => card.host === host && card.pair !== undefined)
    const named = (followers.find(({ id }) => id === host) ?? followers[0])?.pair
    members = named ?? members
    if (named === undefined || pairing === null || hasPair()) return
    pairing.membership = { _tag: "out" }
    run(pairing.save(pairing.membership))
  }
  const recordPlayers = (tabs: ReadonlyArray<PeerId>): void => {
    const others = [...new Set(tabs)].filter((id) => id !== self).sort()
    if (String(others) === String(players)) return
    players = others
    values.write(keys.players, others)
  }
  const look = (hasPlayed = false): void => {
    lastSeen.look(nowMs())
    const peers = peersOf()
    const hasHost = engine?.hasHost() ?? directory.host() !== null
    hostlessSinceMs = hasHost ? null : hostlessSinceMs ?? monotonicMs()
    // A crowd takes turns to bid, to call the roll and to dial.
    if (engine === null && hostlessMs() - 3 * crowd.spreadMs >= cutOffAfterMs) lastSeen.cutOff()
    if (hasPlayed && hasHost) lastSeen.played(peers, nowMs())
    if ((setup.takeChoice?.() === true || chosenAtMs !== null) && !hasHost) chosenAtMs = monotonicMs()
    if (monotonicMs() - (chosenAtMs ?? Infinity) >= choiceMs) chosenAtMs = null
    if (engine === null && hasHost) learnPair()
    const record = hasPair() ? members : lastSeen.record(peers)
    if (String(record) !== last.record) {
      last.record = String(record)
      values.write(keys.present, record)
    }
    if (engine !== null && hasHost && lastSeen.away === null) recordPlayers(engine.players())
    if (!hadLightClients && replicas !== "all" && directory.others().size >= replicas) {
      hadLightClients = true
      values.write(keys.hadLightClients, true)
    }
    const runs = heard.list().map(({ endpoint, peerId }) => `${peerId} ${endpoint}`)
    epochs.hearReplicas(runs, engine === null && lastSeen.away === null ? stored.position() : null, hasHost)
    if (hadLightClients) epochs.hearCards(cards())
    report(absentOf(peers), hasHost)
    publish(peers, hasHost)
  }

  yield* links.watch(inline(() => values.write(keys.linked, links.peers().length > 0 ? "last" : "earlier")))
  // A committed game waits for its majority instead.
  if (pairing !== null) {
    if (setup.locks !== undefined) {
      yield* setup.locks.hold(self)
      pairing.death = setup.locks.death
    }
    pairing.isChosen = isChosen
    pairing.awaitsPlayers = () => lastSeen.away === "closed" && missingOf(peersOf()).length > 0
    pairing.isExcluded = (id) => !party.admits(id)
    pairing.onMembers = (pair) => {
      members = pair
      directory.set({ pair })
    }
    look()
    listeners.push(look)
    yield* directory.watch(look)
    yield* heard.watch(inline(() => look()))
    yield* supervised("company", every(checkEveryMs, Effect.sync(() => listeners.forEach((listener) => listener()))))
  }

  return Company.of({
    lastSeen,
    epochs,
    linked,
    hadLightClients: () => hadLightClients,
    cards,
    absent: (nodes) => {
      lastSeen.look(nowMs())
      return lastSeen.away === null && !hasPair() ? [] : absentOf(peersOf(nodes))
    },
    isConnecting,
    hostlessSinceMs: () => hostlessSinceMs,
    look,
    onTick: (listener) => void listeners.push(listener),
    attach: (view) =>
      Effect.acquireRelease(
        Effect.sync(() => void (engine = view)),
        () => Effect.sync(() => [engine, lastSeen.suspectAfterMs] = [null, null])
      )
  })
})

export const layer = Layer.scoped(Company, make)
