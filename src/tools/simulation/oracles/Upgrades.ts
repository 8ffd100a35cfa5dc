/**
 * Checks an upgrade of the main room: each version shows only its own states, a migration keeps the seats and converts the
 * state exactly once, and the match continues from the newest state that the old version has shown.
 */
import { firstDifferences } from "../../../core/data/StateHash.ts"
import { majority } from "../../../core/raft/Quorum.ts"
import { withSecret } from "../../../core/room/context/Generators.ts"
import * as Room from "../../../core/room/Room.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { migrate } from "../../../games/Migrate.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { SimulatedCluster } from "../SimulatedCluster.ts"
import type { SimulatedDisk } from "../SimulatedDisk.ts"
import type { SimulatedNode } from "../SimulatedNode.ts"
import type { SimulatedProcess } from "../SimulatedProcess.ts"
import { BoundedMap } from "./BoundedMap.ts"
import { keyOf, shownOf, stateOf } from "./Known.ts"
import { headOf } from "./Logs.ts"
import type { Oracles } from "./Oracles.ts"
import type { World } from "./World.ts"

const rememberedMin = 8_192

export interface Options extends Pick<World, "fail" | "isCommitted" | "nowMs" | "quorum"> {
  readonly old: AnyGame
  readonly next: AnyGame
  readonly oracles: Pick<Oracles, "hasRecovered" | "known" | "splits">
}

/** The newest state of a match that the old version has shown, when it was shown, and the members at that time. */
interface Shown {
  readonly state: Room.RoomState
  readonly atMs: number
  readonly members: ReadonlyArray<PeerId>
}

const placeOf = ({ reign, seed, seq }: Pick<Room.RoomState, "reign" | "seed" | "seq">): string =>
  `${seed}/${keyOf(reign)}/${seq}`
const holds = (state: Room.RoomState, earlier: Room.RoomState): boolean =>
  state.seed === earlier.seed && Room.contains(state, earlier)

/** A migration reads the whole room, so the oracle shares its code with the nodes. */
const expectedAfter = (
  old: AnyGame,
  next: AnyGame,
  before: Room.RoomState,
  { secret }: Room.RoomState
): Pick<Room.RoomState, "game" | "seats"> => {
  const room = migrate(next, old.version, secret === undefined ? before : withSecret(next, before, () => secret))
  return typeof room === "string" ? before : room
}

/** Who sits where, which no migration may change. */
const seatingOf = ({ seats }: Room.RoomState): ReadonlyArray<unknown> =>
  seats.map(({ profile, seat }) => [seat, profile])

export class UpgradeOracle {
  private readonly oldStates = new BoundedMap<Room.RoomState>(rememberedMin)
  private readonly oldSeeds = new Set<number>()
  private readonly looked = new WeakMap<SimulatedNode, Room.RoomState | null>()
  /** The last process of the old version on each disk, and its last state of that version. */
  private readonly lastOld = new Map<SimulatedDisk | null, { node: SimulatedNode; state: Room.RoomState }>()
  /** The old state that the new version has last found on each disk. */
  private readonly recovered = new Map<SimulatedDisk | null, Room.RoomState>()
  /** By seed. */
  private readonly newest = new Map<number, Shown>()
  /** The first migrated state that the new version has shown. */
  private first: Room.RoomState | null = null
  /** The seeds of the rooms that have ended, other than by the upgrade. */
  private readonly ended = new Set<number>()
  /** The seeds of the games that nodes without the old match have founded, and of the rooms that followed those. */
  private readonly rivals = new Set<number>()

  private isOver = false

  constructor(private readonly options: Options) {}

  /** Whether the new version has played a migrated match. */
  get hasMigrated(): boolean {
    return this.first !== null
  }

  said({ name }: SimulatedProcess, words: string): void {
    if (/^Room ".*" cannot be migrated/.test(words)) {
      this.options.fail("upgrade", `${name}: ${words.split(" The room is ")[0]}`)
    }
  }

  restored(node: SimulatedNode): void {
    const { version } = this.options.old
    const state = stateOf(node)
    if (state === null) this.recovered.delete(node.disk)
    else if (node.game.version !== version && state.rules?.version === version) this.recovered.set(node.disk, state)
  }

  look(cluster: SimulatedCluster): void {
    for (const node of cluster.latestNodes()) {
      const state = stateOf(node)
      const shown = shownOf(node)
      const isOld = node.game.version === this.options.old.version
      if (state !== null && state !== this.looked.get(node)) {
        if (state.ended && state.why !== "undone") this.ended.add(state.seed)
        if (state.predecessor != null && state.predecessor.why !== "undone") this.ended.add(state.predecessor.seed)
        if (state.rules?.version === this.options.old.version) this.heldOld(node, state)
        else this.heldNew(node, state)
        const entry = [state, ...node.room!.unshown?.() ?? []].find(({ migrated, seq }) => migrated?.seq === seq - 1)
        if (entry !== undefined) this.converted(node, entry)
        this.looked.set(node, state)
      }
      if (shown === null) continue
      if (!shown.ended && shown.rules?.version !== node.game.version) {
        this.options.fail("upgrade", `the ${isOld ? "old" : "new"} rules of ${node.name} show another version's state`)
      } else if (isOld) this.shownByOld(node, shown)
      else if (shown.migrated !== undefined) this.played(node, shown)
    }
    if (this.isOver || this.options.quorum || !this.hasUpgradedAll(cluster)) return
    // A later split would excuse the loss of any play, so the upgrade is judged as soon as it is over.
    this.isOver = true
    this.settled(cluster)
  }

  private hasUpgradedAll(cluster: SimulatedCluster): boolean {
    const { next, oracles: { splits } } = this.options
    return splits.isWholeFor(0) && cluster.missing().length === 0
      && cluster.nodes().every((node) => shownOf(node)?.rules?.version === next.version)
  }

  /** Call it once the cluster has settled. */
  settled(cluster: SimulatedCluster): void {
    for (const seed of this.newest.keys()) {
      const newest = this.ended.has(seed) ? null : this.survivor(seed)
      if (newest === null) continue
      for (const node of cluster.nodes()) {
        const state = stateOf(node)
        if (state !== null && holds(state, newest) && state.migrated !== undefined) continue
        // A rival game excuses the loss only if it has won.
        if (state !== null && state.seed !== seed && this.isRival(state.seed)) continue
        this.options.fail("upgrade", `${node.name} does not continue the match that had reached ${headOf(newest)}`)
      }
    }
  }

  private isRival(seed: number): boolean {
    return this.rivals.has(seed) || this.oldSeeds.has(seed)
  }

  private shownByOld({ peerId }: SimulatedNode, state: Room.RoomState): void {
    const before = this.newest.get(state.seed)
    if (before !== undefined && Room.compareHeads(state, before.state) <= 0) return
    const members = this.options.oracles.known.get(peerId)?.standing?.reign?.members ?? [peerId]
    this.newest.set(state.seed, { state, atMs: this.options.nowMs(), members })
  }

  private heldOld(node: SimulatedNode, state: Room.RoomState): void {
    this.oldStates.set(placeOf(state), state)
    this.oldSeeds.add(state.seed)
    if (node.game.version === this.options.old.version) this.lastOld.set(node.disk, { node, state })
  }

  /** Compares a state that has just been migrated with the old one, which the oracle converts again. */
  private converted({ name }: SimulatedNode, state: Room.RoomState): void {
    const { fail, next, old } = this.options
    const { seq } = state.migrated!
    const last = state.lineage.findLast((entry) => entry.seq <= seq)
    const before = last && this.oldStates.get(placeOf({ reign: last.reign, seed: state.seed, seq }))
    if (before === undefined) return
    const { game, seats } = expectedAfter(old, next, before, state)
    const found = { game: state.game, seats: state.seats, seating: seatingOf(state) }
    const [other] = firstDifferences({ game, seats, seating: seatingOf(before) }, found, 1)
    if (other !== undefined) fail("upgrade", `${name} migrated ${headOf(state)} with another value of ${other.path}`)
  }

  private heldNew(
    { disk, name, peerId }: SimulatedNode,
    { lineage, migrated, predecessor, seats, seed }: Room.RoomState
  ): void {
    const { fail, old } = this.options
    const isFounder = lineage[0]!.reign.host === peerId && !this.lastOld.has(disk)
    if (predecessor == null ? isFounder : predecessor.why !== "undone" && this.isRival(predecessor.seed)) {
      this.rivals.add(seed)
    }
    if (migrated === undefined && this.oldSeeds.has(seed)) {
      fail("upgrade", `the new rules of ${name} got a match that was not migrated`)
    }
    // A player returns with the same name, which is otherwise unique.
    const names = seats.map(({ profile }) => profile.name)
    const twice = names.find((one, at) => names.indexOf(one) < at)
    if (migrated?.from === old.version && twice !== undefined) fail("upgrade", `${twice} has a second seat on ${name}`)
  }

  /** With a majority, the two versions never play one match side by side, so the choice must be right at once. */
  private played({ name }: SimulatedNode, shown: Room.RoomState): void {
    const { fail, quorum } = this.options
    if (this.first?.seed !== shown.seed) this.first = shown
    const { first } = this
    const newest = quorum ? this.survivor(shown.seed) : null
    if (newest === null) return
    const from = shown.migrated!.seq
    if (from < newest.seq) {
      fail("upgrade", `${name} continues from event ${from}, but the old version has shown ${headOf(newest)}`)
    } else if (from !== first.migrated!.seq) {
      fail("upgrade", `the match was migrated twice, at events ${first.migrated!.seq} and ${from}`)
    }
  }

  /**
   * The newest state of a match that has to survive the upgrade. A committed one does, unless a majority is wiped or a
   * recovery is forced. Otherwise it is the newest that a disk has kept, and `JournalOracle` limits what a crash may
   * cost there. Without a majority, a fork or a split since that state can undo it.
   */
  private survivor(seed: number): Room.RoomState | null {
    const { isCommitted, oracles: { hasRecovered, known, splits }, quorum } = this.options
    const { atMs = 0, members = [], state: newest = null } = this.newest.get(seed) ?? {}
    const lasts = [...this.lastOld.values()].filter(({ state }) => state.seed === seed)
    if (newest === null || lasts.length === 0 || hasRecovered) return null
    const wiped = members.filter((id) => known.get(id)?.node.disk?.isWiped)
    if (quorum && wiped.length >= majority(members.length)) return null
    if (isCommitted) return newest
    const hasForked = lasts.some(({ state }) => !holds(state, newest) && !holds(newest, state))
    if (!quorum && (hasForked || splits.silencedSince(atMs))) return null
    const kept = lasts.filter(({ node }) => node.disk?.isWiped !== true)
      .flatMap(({ node, state }) => node.hasStoppedCleanly ? state : this.recovered.get(node.disk) ?? [])
      .flatMap((state) => holds(state, newest) ? [newest] : holds(newest, state) ? [state] : [])
    return kept.sort(Room.compareHeads).at(-1) ?? null
  }
}
