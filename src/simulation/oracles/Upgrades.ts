/**
 * Checks an upgrade of the main room: each version holds only its own states, a migration keeps the seats and converts the
 * state exactly once, and the match continues from the newest state that the old version has shown.
 */
import * as Room from "../../core/Room.ts"
import { firstDifferences } from "../../core/StateHash.ts"
import type { AnyGame } from "../../games/Game.ts"
import { decodeBody, encodeBody } from "../../protocol/Frame.ts"
import type { SimulatedCluster } from "../SimulatedCluster.ts"
import type { SimulatedDisk } from "../SimulatedDisk.ts"
import type { SimulatedNode } from "../SimulatedNode.ts"
import type { SimulatedProcess } from "../SimulatedProcess.ts"
import { BoundedMap } from "./BoundedMap.ts"
import { keyOf, shownOf, stateOf } from "./Known.ts"
import { headOf } from "./Logs.ts"
import type { World } from "./World.ts"

const rememberedMin = 8_192

export interface Options extends Pick<World, "fail" | "isCommitted" | "quorum" | "silenced"> {
  readonly old: AnyGame
  readonly next: AnyGame
}

const placeOf = ({ reign, seed, seq }: Room.RoomState): string => `${seed}/${keyOf(reign)}/${seq}`
const holds = (state: Room.RoomState, earlier: Room.RoomState): boolean =>
  state.seed === earlier.seed && Room.contains(state, earlier)

export class UpgradeOracle {
  private readonly oldStates = new BoundedMap<Room.RoomState>(rememberedMin)
  private readonly oldSeeds = new Set<number>()
  private readonly looked = new WeakMap<SimulatedNode, Room.RoomState | null>()
  /** The last process of the old version that had the room, for each disk. */
  private readonly lastOld = new Map<SimulatedDisk | null, SimulatedNode>()
  /** The newest state that the old version has shown, and the first migrated one that the new version has. */
  private newest: Room.RoomState | null = null
  private first: Room.RoomState | null = null
  /** The seeds of the rooms that have ended. */
  private readonly ended = new Set<number>()
  /** Whether a node that never had the old match has been in a new one. */
  private hasRival = false

  constructor(private readonly options: Options) {}

  /** Whether the new version has played a migrated match. */
  get hasMigrated(): boolean {
    return this.first !== null
  }

  said({ name }: SimulatedProcess, words: string): void {
    if (/^Room ".*" cannot be migrated/.test(words)) {
      this.options.fail("upgrade", `${name}: ${words.split(" The match ")[0]}`)
    }
  }

  look(cluster: SimulatedCluster): void {
    for (const node of cluster.latestNodes()) {
      const [state, shown] = [stateOf(node), shownOf(node)]
      const isOld = node.game.version === this.options.old.version
      if (state !== null && state !== this.looked.get(node)) {
        if (state.ended) this.ended.add(state.seed)
        if (state.predecessor != null) this.ended.add(state.predecessor.seed)
        if (isOld) this.heldByOld(node, state)
        else if (state.migrated?.seq === state.seq) this.converted(node, state)
        if (!isOld) this.heldByNew(node, state)
        this.looked.set(node, state)
      }
      if (shown === null) continue
      if (isOld && (this.newest === null || !holds(this.newest, shown))) this.newest = shown
      else if (shown.migrated !== undefined && shown.seq > shown.migrated.seq) this.played(cluster, node, shown)
    }
  }

  /** Call it once the cluster has settled. */
  settled(cluster: SimulatedCluster): void {
    const { newest } = this
    if (newest === null || this.ended.has(newest.seed) || !this.mustSurvive(cluster, newest)) return
    for (const node of cluster.nodes()) {
      const state = stateOf(node)
      if (state !== null && holds(state, newest) && state.migrated !== undefined) continue
      this.options.fail("upgrade", `${node.name} does not continue the match that had reached ${headOf(newest)}`)
    }
  }

  private heldByOld(node: SimulatedNode, state: Room.RoomState): void {
    if (state.migrated !== undefined) this.options.fail("upgrade", `the old rules of ${node.name} got a migrated state`)
    this.oldStates.set(placeOf(state), state)
    this.oldSeeds.add(state.seed)
    this.lastOld.set(node.disk, node)
  }

  /** Compares a state that has just been migrated with the old one, which the oracle converts by itself. */
  private converted({ name }: SimulatedNode, state: Room.RoomState): void {
    const { fail, next, old } = this.options
    const before = this.oldStates.get(placeOf(state))
    if (before === undefined) return
    let game = decodeBody(encodeBody(before.game, "msgpack"))
    for (let version = old.version; version < next.version; version++) {
      const step = next.migrations![version]!
      game = typeof step === "function" ? step(game) : step.state(game)
    }
    const [other] = firstDifferences({ game, seats: before.seats }, { game: state.game, seats: state.seats }, 1)
    if (other !== undefined) fail("upgrade", `${name} migrated ${headOf(state)} with another value of ${other.path}`)
  }

  private heldByNew({ disk, name }: SimulatedNode, { migrated, predecessor, seats, seed }: Room.RoomState): void {
    const { fail, old } = this.options
    this.hasRival ||= migrated === undefined && predecessor == null && !this.lastOld.has(disk)
    if (migrated === undefined && this.oldSeeds.has(seed)) {
      fail("upgrade", `the new rules of ${name} got a match that was not migrated`)
    }
    // A player returns with the same name, which is otherwise unique.
    const names = seats.map(({ profile }) => profile.name)
    const twice = names.find((one, at) => names.indexOf(one) < at)
    if (migrated?.from === old.version && twice !== undefined) fail("upgrade", `${twice} has a second seat on ${name}`)
  }

  /** With a majority, the two versions never play one match side by side, so the choice must be right at once. */
  private played(cluster: SimulatedCluster, { name }: SimulatedNode, shown: Room.RoomState): void {
    const { fail, quorum } = this.options
    if (this.first?.seed !== shown.seed) this.first = shown
    const { first, newest } = this
    if (!quorum || newest?.seed !== shown.seed || !this.mustSurvive(cluster, newest)) return
    const from = shown.migrated!.seq
    if (from < newest.seq) {
      fail("upgrade", `${name} continues from event ${from}, but the old version has shown ${headOf(newest)}`)
    } else if (from !== first.migrated!.seq) {
      fail("upgrade", `the match was migrated twice, at events ${first.migrated!.seq} and ${from}`)
    }
  }

  /**
   * A committed state survives unless a data directory is lost or copied, or its group loses against one that was founded
   * apart. A journal is migrated only after a clean stop, and without a majority a split or a fork can undo any play.
   */
  private mustSurvive(cluster: SimulatedCluster, newest: Room.RoomState): boolean {
    const { isCommitted, quorum, silenced } = this.options
    if (cluster.hasWiped || cluster.twin !== null || this.hasRival) return false
    const lasts = [...this.lastOld.values()].map((node) => ({ node, state: this.looked.get(node)! }))
    const others = lasts.filter(({ state }) => !Room.follows(newest, state))
    if (others.some(({ state }) => state.seed !== newest.seed)) return false
    if (isCommitted) return true
    if (!quorum && (silenced() || others.some(({ state }) => !holds(state, newest) && !holds(newest, state)))) {
      return false
    }
    return lasts.some(({ node, state }) => node.hasStoppedCleanly && holds(state, newest))
  }
}
