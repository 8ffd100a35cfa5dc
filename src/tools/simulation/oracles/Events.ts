/**
 * Checks that each thin client gets every announced event exactly once and in order, or else learns of a gap or a rollback.
 * The client's side is `hear`, as in `room.onEvent`. What it must return follows from the servers' states.
 */
import { hear, type Heard, type Hearing } from "../../../core/client/session/Hearing.ts"
import { compile } from "../../../core/data/codec/Codec.ts"
import { firstDifferences } from "../../../core/data/StateHash.ts"
import * as Room from "../../../core/room/Room.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { Announced, Announcement } from "../../../protocol/Announced.ts"
import type { SeatId, Seq } from "../../../protocol/Ids.ts"
import { lineageShownMax, type RoomView } from "../../../protocol/View.ts"
import type { Notice, ShownView } from "../../../services/clients/GameClient.ts"
import type { SimulatedPlayer } from "../SimulatedPlayer.ts"
import type { SimulatedProcess } from "../SimulatedProcess.ts"
import { BoundedMap } from "./BoundedMap.ts"
import { keyOf } from "./Known.ts"
import { Setbacks } from "./Setbacks.ts"
import type { World } from "./World.ts"

/** How many states to keep for comparison. No view is in flight for longer. */
const rememberedMin = 16_384

type Head = Parameters<typeof Room.contains>[1]

interface Account {
  heard: Heard | null
  /** The furthest state whose events the client has had. */
  reached: Room.RoomState
  /** Where in the log its latest event was announced. */
  latest: Head | null
}

const nameOf = ({ clock, lineage, seq }: Pick<RoomView, "clock" | "lineage" | "seq">): string =>
  `${keyOf(lineage.at(-1)!.reign)}/${seq}/${clock}`

/** A seat's events can be older than the lineage. Its first entry then stands for them: a log with it has them too. */
const headAt = ({ lineage }: Room.RoomState, seq: Seq): Head => {
  const entry = lineage.findLast((one) => one.seq <= seq)
  return entry === undefined ? lineage[0]! : { reign: entry.reign, seq }
}

const listsOf = ({ events, seatEvents }: Room.RoomState, seat: SeatId | null): ReadonlyArray<Announced | undefined> => [
  events,
  seat === null ? undefined : seatEvents?.[seat]
]

/** What a client that has had the events of `reached` is due from `state`. */
const dueIn = (reached: Room.RoomState, state: Room.RoomState, seat: SeatId | null): Omit<Hearing, "heard"> => {
  const isNew = (seq: Seq): boolean => !Room.contains(reached, headAt(state, seq))
  const lists = listsOf(state, seat)
  const known = listsOf(reached, seat)
  const events = lists.flatMap((list) => Object.values(list?.pages ?? {}).flatMap((page) => Object.entries(page)))
    .filter(([, { seq }]) => isNew(seq))
    .map(([number, one]) => ({ one, place: one.after === undefined ? Number(number) : one.after + 0.5 }))
    .sort((a, b) => a.place - b.place)
    .map(({ one }) => one)
  const isGap = lists.some((list, at) =>
    list !== undefined && list.first > 1
    && (Room.contains(state, reached) ? list.first > (known[at]?.last ?? 0) + 1 : isNew(list.forgottenUpTo))
  )
  return { events, isGap }
}

/** Whether views of the two states can show how their logs are related. */
const areRelated = (a: Room.RoomState, b: Room.RoomState): boolean => {
  const [ours, theirs] = [a, b].map(({ lineage }) => lineage.slice(-lineageShownMax).map(({ reign }) => keyOf(reign)))
  return a.seed === b.seed && ours!.some((key) => theirs!.includes(key))
}

const listed = (events: ReadonlyArray<Announcement>): string => `[${events.map(({ seq }) => seq).join(", ")}]`

export class EventOracle {
  readonly counts = { delivered: 0, gaps: 0, rollbacks: 0 }
  private readonly states = new BoundedMap<Room.RoomState>(rememberedMin)
  private readonly accounts = new WeakMap<SimulatedPlayer, Account>()
  private readonly setbacks = new Setbacks(() => this.world.nowMs())
  /** Rounds an event as the wire does, for each version of the game. */
  private readonly rounding = new WeakMap<AnyGame, (event: unknown) => unknown>()

  constructor(private readonly world: Pick<World, "fail" | "nowMs">) {}

  served(state: Room.RoomState, { Event, version }: AnyGame): void {
    if (Event !== undefined) this.states.set(`${version}/${nameOf(state)}`, state)
  }

  noticed(process: SimulatedProcess, notice: Notice): void {
    if ("lost" in notice) this.setbacks.lost(process)
  }

  look(): void {
    for (const overdue of this.setbacks.overdue()) this.world.fail("events", overdue)
  }

  confirmed(player: SimulatedPlayer, shown: ShownView): void {
    const state = player.game.Event && this.states.get(`${player.game.version}/${nameOf(shown.view)}`)
    // `ExactnessOracle` reports a view that no server has shown.
    if (state === undefined) return
    const account = this.accounts.getOrInsertComputed(player, () => ({ heard: null, reached: state, latest: null }))
    const { latest, reached } = account
    const seat = player.seatIn(shown)
    const got = hear(account.heard, shown, { seat })
    account.heard = got.heard
    const isRelated = areRelated(reached, state)
    if (seat === "awaited" || (isRelated && state.seq < reached.seq && Room.contains(reached, state))) {
      return this.compare(player, state, got, { events: [], isGap: false })
    }
    this.compare(player, state, got, isRelated ? dueIn(reached, state, seat) : { events: [], isGap: true })
    const isUndone = latest !== null && !(isRelated && Room.contains(state, latest))
    if (isUndone && !got.isGap) {
      this.counts.rollbacks++
      this.setbacks.saw(player, `an event that it had received at ${latest.seq} undone`)
    }
    const last = got.events.at(-1)
    account.reached = state
    account.latest = last !== undefined ? headAt(state, last.seq) : isUndone ? null : latest
    this.counts.delivered += got.events.length
    if (got.isGap) this.counts.gaps++
  }

  private compare({ game, name }: SimulatedPlayer, state: Room.RoomState, got: Hearing, due: Omit<Hearing, "heard">) {
    const fail = (what: string): void =>
      this.world.fail("events", `with its view of event ${state.seq}, ${name} ${what}`)
    if (got.isGap !== due.isGap) {
      fail(due.isGap ? "missed events without a notice" : "reported a gap, but missed nothing")
    }
    const held = this.rounding.getOrInsertComputed(game, () => compile(game.Event!).held)
    const [ours, theirs] = [got, due].map(({ events }) => events.map((one) => ({ ...one, event: held(one.event) })))
    if (firstDifferences(ours, theirs, 1).length > 0) {
      fail(`received the events announced at ${listed(got.events)} instead of those at ${listed(due.events)}`)
    }
  }
}
