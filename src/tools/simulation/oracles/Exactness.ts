/**
 * Checks that the view a client decodes from deltas, baselines and the game's `ahead` equals the server's state
 * exactly. In a game with `prediction`, so does the game's state, which nothing may round. In a game with secrets, the
 * client must receive its own seat's private view, and nothing else that is hidden.
 */
import { type ViewCodec, viewCodec } from "../../../core/client/session/ViewCodec.ts"
import { derive } from "../../../core/data/SecretRandom.ts"
import { firstDifferences } from "../../../core/data/StateHash.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import * as Room from "../../../core/room/Room.ts"
import { privateView } from "../../../core/room/Secrets.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { RoomView } from "../../../protocol/View.ts"
import { heartbeatMs } from "../../../protocol/ViewBits.ts"
import type { ShownView } from "../../../services/clients/GameClient.ts"
import type { SimulatedPlayer } from "../SimulatedPlayer.ts"
import { BoundedMap } from "./BoundedMap.ts"
import { keyOf } from "./Known.ts"
import type { World } from "./World.ts"

/** Describes what is wrong with the view of `state` that the player with this name received, or returns null. */
const leakIn = (
  game: AnyGame,
  codec: NonNullable<ViewCodec["own"]>,
  state: RoomState,
  name: string,
  { own, view }: ShownView
): string | null => {
  const { match, seats, secret } = state
  const received = JSON.stringify([view, own])
  if (secret !== undefined && [secret, derive(secret, match?.round ?? 0).key].some((key) => received.includes(key))) {
    return "the secret generator's key"
  }
  if (view.seatEvents !== undefined) return "the events of other seats"
  if (own === undefined) return null
  const record = seats.find(({ seat }) => seat === own.seat)
  if (record?.profile.name !== name) return `the private view of seat ${own.seat}, which is not its own`
  const { ack, seat } = own
  const events = state.seatEvents?.[seat]
  const expected = codec.held({ seat, ack, privateView: privateView(game, state, seat), ...(events && { events }) })
  const [difference] = firstDifferences(expected, codec.held(own), 1)
  return difference === undefined ? null : `a private view that differs from its seat's in ${difference.path}`
}

/** How many states to keep for comparison. No view is in flight for longer. */
const rememberedMin = 16_384
/** A cluster that has had no fault for this many milliseconds has converged. */
const calmMs = 12_000
/** Ticks that reach a server together produce a single view. */
const conflatedTicks = 2

const nameOf = ({ lineage, seq }: Pick<RoomView, "lineage" | "seq">): string => `${keyOf(lineage.at(-1)!.reign)}/${seq}`

export class ExactnessOracle {
  /**
   * Almost always one state per key. A server that missed a room's end closes the log at its own position, which adds
   * another.
   */
  private readonly states = new BoundedMap<ReadonlyArray<Room.RoomState>>(rememberedMin)
  private readonly newest = new WeakMap<SimulatedPlayer, ShownView>()
  private readonly codec: ReturnType<typeof viewCodec>

  constructor(
    private readonly game: AnyGame,
    private readonly world: Pick<World, "cables" | "disturbances" | "fail" | "nowMs">
  ) {
    this.codec = viewCodec(game)
  }

  readonly served = (state: Room.RoomState): void => {
    const name = nameOf(state)
    const known = this.states.get(name) ?? []
    if (!known.some(({ ended, seed }) => ended === state.ended && seed === state.seed)) {
      this.states.set(name, [...known, state])
    }
  }

  readonly confirmed = (player: SimulatedPlayer, shown: ShownView): void => {
    const { view } = shown
    const states = this.states.get(nameOf(view)) ?? []
    const { own } = this.codec
    const leaks = own === undefined
      ? []
      : states.map((state) => leakIn(this.game, own, state, `${player.name}-0`, shown))
    if (leaks.length > 0 && !leaks.includes(null)) {
      this.world.fail("private", `at event ${view.seq}, ${player.name} received ${leaks[0]}`)
    }
    const differences = states.map((state) => this.differences(state, view))
    if (!differences.includes("")) {
      const what = differences.length === 0 ? "which no server has shown" : `which differs in ${differences[0]}`
      this.world.fail("exact", `${player.name} has a view of event ${view.seq}, ${what}`)
    }
    this.heartbeats(player, shown)
    this.newest.set(player, shown)
  }

  /** A client receives acknowledgements only for its own seat. */
  private differences(state: Room.RoomState, view: RoomView): string {
    const applied = Room.view(this.game, state)
    const acks = Object.fromEntries(Object.keys(view.acks).map((seat) => [seat, applied.acks[seat]!]))
    const { held } = this.codec
    const inState = this.game.prediction ? firstDifferences({ state: state.game }, { state: view.state }, 3) : []
    const found = inState.length > 0 ? inState : firstDifferences(held({ ...applied, acks }), held(view), 3)
    return found.map(({ path }) => path).join(", ")
  }

  private heartbeats(player: SimulatedPlayer, { epoch, view }: ShownView): void {
    const { disturbances, fail, nowMs } = this.world
    const before = this.newest.get(player)
    if (before?.epoch !== epoch) return
    const ticks = view.clock - before.view.clock
    const { lateMs } = this.world.cables()
    if (ticks <= (heartbeatMs + lateMs) * this.game.tickRate / 1_000 + conflatedTicks) return
    if (Math.min(nowMs(), disturbances.calmMs(() => true)) > calmMs) {
      fail("exact", `${player.name} received no view for ${ticks} ticks, although there was no fault`)
    }
  }
}
