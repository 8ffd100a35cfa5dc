/**
 * Checks that committed rooms are linearizable (Herlihy and Wing, 1990): all inputs have one order, which respects real
 * time. An input sent after another was acknowledged must be ordered after it, whichever nodes the two players use.
 */
import type { RoomState } from "../../../core/room/Room.ts"
import type { BotRecord } from "../../../layers/clients/BotsPlaying.ts"
import { keyOf, type Known } from "./Known.ts"
import { headOf } from "./Logs.ts"
import type { World } from "./World.ts"

/** The situation when an input was sent. */
interface Sent {
  readonly number: number
  /** Identifies the room's log in the player's line of reigns. */
  readonly log: string
  /** The newest event of that log at which any input had been acknowledged. */
  readonly after: number
}

const rememberedMax = 256

export class OrderOracle {
  /** Keyed by log. */
  private readonly acknowledged = new Map<string, number>()
  /** Keyed by player and seat, oldest first. */
  private readonly sent = new Map<string, ReadonlyArray<Sent>>()

  constructor(private readonly world: World) {}

  played(known: Known, player: string, record: BotRecord): void {
    const log = known.state === null ? null : logOf(known, known.state)
    if (!this.world.isCommitted || log === null || record._tag === "seated") return
    const key = `${player}/${record.seat}`
    const newest = this.acknowledged.get(log) ?? 0
    if (record._tag === "input") {
      const before = this.sent.get(key)?.filter(({ number }) => number !== record.number) ?? []
      this.sent.set(key, [...before, { number: record.number, log, after: newest }].slice(-rememberedMax))
    } else if (record._tag === "rebased") this.sent.delete(key)
    else this.acknowledged.set(log, Math.max(newest, known.state!.seq))
  }

  applied(known: Known, state: RoomState): void {
    const log = logOf(known, state)
    if (!this.world.isCommitted || log === null) return
    for (const { lastInput, profile, seat } of state.seats) {
      const sent = this.sent.get(`${profile.name}/${seat}`)?.findLast(({ number }) => number <= lastInput)
      if (sent === undefined || sent.log !== log || state.seq > sent.after) continue
      this.world.fail(
        "order",
        `input ${sent.number} of ${profile.name} is already in ${headOf(state)}, although event ${sent.after} was `
          + "acknowledged before it was sent"
      )
    }
  }
}

const logOf = ({ standing }: Known, { seed }: RoomState): string | null =>
  standing?.reign == null ? null : `${keyOf(standing.reign.root)}/${seed}`
