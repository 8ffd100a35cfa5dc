/** Promise 3: tracks every input that players send. */
import { chainInput } from "../../../core/room/InputLedger.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { BotRecord } from "../../../layers/clients/BotsPlaying.ts"
import type { SeatRecord } from "../../../protocol/Event.ts"
import { compare, equals, type ReignRef } from "../../../protocol/Reign.ts"
import type { SimulatedProcess } from "../SimulatedProcess.ts"
import { type Known, shownOf, stateOf } from "./Known.ts"
import { headOf } from "./Logs.ts"
import { lineOf } from "./ThinClients.ts"
import { isLossless, type World } from "./World.ts"

/** A state is at most this many inputs ahead of one that was checked before. */
const uncheckedMax = 256
/**
 * After this many attempts a state is accepted as explained. Healed partitions can leave too many combinations to
 * search.
 */
const triesMax = 50_000

/** The inputs that one player sent from one seat. All are kept, because a rollback can go back to any of them. */
class Account {
  /** The unacknowledged inputs and when they were sent, oldest first. */
  private pending: ReadonlyArray<{ readonly number: number; readonly atMs: number }> = []
  /** The inputs sent under each number. There can be several after a rollback, or in the next room. */
  private readonly sent = new Map<number, Array<unknown>>()
  /** The verified running hashes at each number, one per lineage. */
  private readonly hashes = new Map<number, ReadonlyArray<number>>([[0, [0]]])
  acknowledged = 0
  acknowledgedAtMs = -Infinity
  /** The reign that ordered the acknowledged input, and that reign's root. */
  acknowledgedIn: ReignRef | null = null
  acknowledgedLine: ReignRef | null = null
  /** An event number by which the input had been applied. */
  acknowledgedBy = Infinity
  /** The nodes that had applied the input by then and that the player relies on. */
  holders: ReadonlyArray<Known> = []

  /** The seed of the room that the seat belongs to. */
  private room: number | null = null

  constructor(readonly player: string, readonly seat: number) {}

  /**
   * Whether the account belongs to this room. After its room has ended, the player may get the same seat number in the
   * next one.
   */
  isOf(room: number, ended: ReadonlySet<number>): boolean {
    // An ended room may continue on nodes that missed its end.
    if (ended.has(room)) return false
    if (this.room !== null && this.room !== room && ended.has(this.room)) {
      this.acknowledged = 0
      this.acknowledgedIn = null
      this.room = null
    }
    this.room ??= room
    return this.room === room
  }

  /** The player no longer waits for the inputs up to this number. */
  settle(upTo: number): void {
    this.pending = this.pending.filter(({ number }) => number > upTo)
  }

  /** Whether an input sent before this time is still unacknowledged. */
  waitsSince(ms: number): boolean {
    return (this.pending[0]?.atMs ?? Infinity) < ms
  }

  send(number: number, input: unknown, atMs: number): void {
    this.pending = [...this.pending.filter((earlier) => earlier.number < number), { number, atMs }]
    this.sent.set(number, [...this.sent.get(number) ?? [], input])
  }

  /** Whether the hash results from applying sent inputs once each and in order. */
  explains({ inputHash, lastInput }: SeatRecord): boolean {
    const known = this.hashes.get(lastInput) ?? []
    if (known.includes(inputHash)) return true
    if (!this.leadsTo(lastInput, inputHash)) return false
    this.hashes.set(lastInput, [...known, inputHash])
    return true
  }

  /** Searches from the nearest verified hash. States are checked often, so that is only a few inputs back. */
  private leadsTo(number: number, hash: number): boolean {
    let tries = triesMax
    const reaches = (at: number, from: number): boolean => {
      if (at === number) return from === hash
      return (this.sent.get(at + 1) ?? []).some((input) =>
        --tries < 0 || reaches(at + 1, chainInput(from, at + 1, input))
      )
    }
    for (let at = number - 1; at >= 0 && number - at <= uncheckedMax && this.sent.has(at + 1); at--) {
      for (const from of this.hashes.get(at) ?? []) if (reaches(at, from)) return true
    }
    return false
  }
}

export class InputOracle {
  private readonly accounts = new Map<string, Account>()
  /** Each player's process and seat. */
  private readonly processes = new Map<string, SimulatedProcess>()
  private readonly seats = new Map<string, number>()
  /** Players that have lost or been refused a seat, and have not been given another. */
  readonly seatless = new Set<string>()
  /** Players whose room has ended and who have no seat in the next one yet. */
  private readonly roomless = new Set<string>()

  constructor(private readonly world: World) {}

  /** `known` is the player's node, or null for a thin client. */
  played(process: SimulatedProcess, known: Known | null, bot: number, record: BotRecord): void {
    const player = `${process.name}-${bot}`
    this.processes.set(player, process)
    if (record._tag === "seated") this.roomless.delete(player)
    else if (this.roomless.has(player)) return
    const account = this.account(player, record.seat)
    this.seatless.delete(player)
    this.seats.set(player, record.seat)
    if (record._tag === "input") account.send(record.number, record.input, this.world.nowMs())
    else if (record._tag === "rebased") account.settle(Infinity)
    else if (record._tag === "acknowledged") this.acknowledged(account, known, record)
  }

  /** The player was notified that it has no seat. Its outstanding inputs will never be acknowledged. */
  unseated(process: SimulatedProcess, bot: number): void {
    const player = `${process.name}-${bot}`
    this.accounts.get(`${player}/${this.seats.get(player)}`)?.settle(Infinity)
    this.seatless.add(player)
  }

  private acknowledged(
    account: Account,
    known: Known | null,
    { epoch, number, verdict }: Extract<BotRecord, { readonly _tag: "acknowledged" }>
  ): void {
    const { world } = this
    const reigns = world.reignsOf(epoch)
    const line = known === null ? lineOf(reigns) : known.standing?.reign?.root ?? null
    if (verdict === "disputed") {
      world.fail("3", `input ${number} of ${account.player} was acknowledged with the wrong hash`)
    }
    account.settle(number)
    if (number <= account.acknowledged) return
    account.acknowledged = number
    account.acknowledgedAtMs = world.nowMs()
    account.acknowledgedIn = known === null
      ? (reigns.length === 1 ? reigns[0]! : null)
      : shownOf(known.node)?.reign ?? null
    account.acknowledgedBy = known === null ? Infinity : stateOf(known.node)?.seq ?? Infinity
    account.acknowledgedLine = line
    account.holders = known === null ? world.alive().filter(has(account.seat, number, line)) : [known]
  }

  /** The process's players will join a new room, where seat numbers start again. */
  ended(process: SimulatedProcess): void {
    for (const [key, { player }] of this.accounts) {
      if (this.processes.get(player) !== process) continue
      this.roomless.add(player)
      this.accounts.delete(key)
    }
  }

  applied(known: Known, state: RoomState): void {
    const { node } = known
    for (const seat of state.seats) {
      const account = this.accounts.get(`${seat.profile.name}/${seat.seat}`)
      if (account === undefined || !account.isOf(state.seed, this.world.endedRooms)) continue
      if (!account.explains(seat)) {
        this.world.fail(
          "3",
          `${node.name} applied inputs that ${seat.profile.name} did not send, up to number ${seat.lastInput}`
        )
      }
      this.kept(known, state, seat, account)
    }
  }

  private kept(known: Known, state: RoomState, seat: SeatRecord, account: Account): void {
    const { node } = known
    const { acknowledged, acknowledgedAtMs, acknowledgedBy, acknowledgedIn, acknowledgedLine, holders } = account
    if (seat.lastInput >= acknowledged || acknowledgedIn === null || !isLossless(this.world, known)) return
    if (acknowledgedLine === null || !equals(acknowledgedLine, known.standing?.reign?.root ?? null)) return
    // An input must survive while a node that held it is up or, with a quorum, while a majority remembers it.
    const { isCommitted, memory, quorum, splits } = this.world
    const held = quorum
      ? memory.holds(acknowledgedLine, acknowledgedAtMs)
      : !splits.since(acknowledgedAtMs) && holders.some(({ node }) => node.isUp)
    if (!held) return
    // A committed log has a single order. Otherwise, only the states of newer reigns must contain the input.
    const isDue = isCommitted ? state.seq >= acknowledgedBy : compare(state.reign, acknowledgedIn) > 0
    if (isDue) {
      this.world.fail(
        "3",
        `input ${acknowledged} of ${seat.profile.name} was acknowledged but is not in ${headOf(state)} on ${node.name}`
      )
    }
  }

  /** Players with an unacknowledged input that was sent before this time. */
  unheard(beforeMs: number): ReadonlyArray<string> {
    return [...this.accounts.values()].flatMap((account) => {
      const { player, seat } = account
      const plays = this.processes.get(player)?.isUp === true && this.seats.get(player) === seat
      return plays && account.waitsSince(beforeMs) ? [player] : []
    })
  }

  private account(player: string, seat: number): Account {
    const key = `${player}/${seat}`
    let account = this.accounts.get(key)
    if (account === undefined) {
      account = new Account(player, seat)
      this.accounts.set(key, account)
    }
    return account
  }
}

const has = (seat: number, number: number, line: ReignRef | null) => ({ standing, state }: Known): boolean =>
  equals(standing?.reign?.root ?? null, line)
  && (state?.seats.find((record) => record.seat === seat)?.lastInput ?? 0) >= number
