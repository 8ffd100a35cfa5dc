/** Keeps a room's entry in the `MatchIndex` up to date, and finds the seat that a closed tab has left behind. */
import { offeredMs } from "../../../core/client/session/KeptSeats.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { mainRoom } from "../../../protocol/ForClients.inlined.ts"
import type { RoomId, SeatId } from "../../../protocol/Ids.ts"
import { isShowing, roomIdOf } from "../../../protocol/RoomName.ts"
import { nameOf } from "../../../protocol/Text.ts"
import { parseCode, roomOfCode } from "../../../protocol/Unlisted.ts"
import { repeat } from "../../webrtc/Clock.ts"
import type { Client } from "../Client.ts"
import type { ClientError } from "../ClientError.ts"
import type { Opening } from "../Opening.ts"
import { replaced } from "../QuickSearch.ts"
import type { JoinOptions, RoomState } from "../Room.ts"
import type { Role, Seating } from "../Seating.ts"
import type { Release } from "../tab/Locks.ts"
import { randomToken } from "../TabStore.ts"
import type { BrowserProfile } from "./BrowserProfile.ts"
import type { MatchIndex, MatchRecord } from "./MatchIndex.ts"

/** After a reload or a takeover, the previous page may still have the lock. */
const retryMs = 1_000

/** The lock that shows other tabs that a seat on a server is in use, so that they become players of their own. */
class SeatLock {
  private wanted: string | null = null
  private release: Release | null = null
  private isClosed = false

  constructor(private readonly browser: BrowserProfile) {}

  get isHeld(): boolean {
    return this.release !== null
  }

  /** Holds the first of these locks that is free now. */
  async takeFirst<A extends { readonly id: string }>(candidates: ReadonlyArray<A>): Promise<A | null> {
    for (const candidate of candidates) {
      const release = this.wanted === candidate.id && this.release || await this.acquire(candidate.id, 0)
      if (release === null) continue
      if (release !== this.release) this.hold(null)
      this.wanted = candidate.id
      this.release = release
      if (this.isClosed) this.hold(null)
      return candidate
    }
    return null
  }

  /** Releases the previous lock, and holds this one as soon as it is free. */
  hold(id: string | null): void {
    if (id === this.wanted) return
    this.release?.()
    this.release = null
    this.wanted = id
    if (id !== null) void this.insist(id)
  }

  close(): void {
    this.isClosed = true
    this.hold(null)
  }

  private async insist(id: string): Promise<void> {
    const isDue = (): boolean => !this.isClosed && this.wanted === id && this.release === null
    if (!isDue()) return
    const release = await this.acquire(id, retryMs)
    if (release === null) this.browser.clock.after(retryMs, () => void this.insist(id))
    else if (isDue()) this.release = release
    else release()
  }

  private acquire(id: string, waitMs: number): Promise<Release | null> {
    return this.browser.lock(id, waitMs, () => this.wanted === id && this.hold(null))
  }
}

interface KeptRoom {
  readonly client: Client
  readonly seating: Seating
  readonly state: RoomState | null
  readonly game: AnyGame | undefined
  readonly checkOpen: () => void
}

/** A killed tab cannot record when it ended, so the entry is written this often. */
const writeEveryMs = 20_000
/** The refusals which show that the seat no longer exists. */
const gone = /^(?:no-room|expired|ended|closed|full|started|locked)$/

export class MatchKeeper {
  private id: string | null = null
  private hasLeft = false
  private written: ReadonlyArray<unknown> = []
  private readonly lock: SeatLock
  private readonly stop: () => void

  constructor(private readonly room: KeptRoom, private readonly opening: Opening, private readonly index: MatchIndex) {
    this.lock = new SeatLock(index.browser)
    this.stop = repeat(opening.clock, writeEveryMs, () => this.write())
  }

  /**
   * Call this before a room is entered. If a closed tab had a seat there, `Seating` then continues it. A player who gives
   * another name is somebody else, unless a guest is signing in. Returns null if there is nothing to wait for.
   */
  claim(given: JoinOptions & { readonly keepSeat?: boolean | undefined }, role: Role): Promise<void> | null {
    const { index, room: { seating } } = this
    const room = this.roomIn(given)
    const name = given.keepSeat ? "" : nameOf(given.name ?? "", 24)
    const { wanted } = seating
    if (room === null || role === "watch" || this.opening.tab !== null) return null
    const own = seating.seats.of(room)
    if (own !== null && (own.token !== null || role === "resume")) return null
    const found = index.all.filter((one) =>
      one.seat?.room === room && (name === "" || name === one.seat.profile.name) &&
      (role === "play" || index.isOffered(one))
    )
    return found.length === 0 ? null : this.lock.takeFirst(found).then((record) => {
      this.room.checkOpen()
      if (seating.wanted !== wanted) throw replaced()
      seating.inherited = record?.seat ?? null
    })
  }

  /** Continues a saved seat on a server, even if another tab has it. A room that is gone is not opened again. */
  async resume(id: string, enter: (choice: JoinOptions) => Promise<void>): Promise<void> {
    const seat = this.index.get(id, "seat")
    const { profile, room } = seat
    this.room.seating.inherited = seat
    // Otherwise a guest who has signed in since would get a second seat.
    this.room.seating.keepsSeat ??= true
    await enter({ ...profile, room, create: room === mainRoom }).catch((error: ClientError) => {
      this.refused(error)
      throw error
    })
  }

  /** Call this after each change of the room. */
  update(): void {
    const { seating: { wanted }, state } = this.room
    const now = [wanted, state?.id, state?.players, state?.link, state?.match?.stage, state?.connection.status]
    if (now.every((value, at) => value === this.written[at])) return
    this.written = now
    this.write()
  }

  /** Call this before `Seating` gives up the token. */
  refused({ reason }: ClientError): void {
    const { index, opening: { tab }, room: { seating } } = this
    const record = tab === null ? index.withToken((seating.inherited ?? seating.wanted).token) : undefined
    if (reason === "removed") this.left()
    if (record === undefined) return
    // A seat that this client has never held was moved out of this browser, whose tokens are useless now.
    if (reason === "removed" || (reason === "token" && record.id !== this.id && this.lock.isHeld)) {
      index.remove(record.id)
    } else if (gone.test(reason)) index.write({ ...record, untilMs: 0 })
  }

  /** The player has left a game between tabs for good. On a server, the entry goes with its token (see `Seats.drop`). */
  left(): void {
    if (this.opening.tab === null) return
    this.index.remove(this.opening.tab.node.slot.name)
    this.hasLeft = true
  }

  close(error: ClientError | null): void {
    if (error?.reason === "removed") this.left()
    this.stop()
    this.lock.close()
  }

  private roomIn({ code, quickMatch, room, unlisted }: JoinOptions): RoomId | null {
    if (quickMatch || unlisted) return null
    if (code === undefined) return room === undefined ? this.room.seating.wanted.room : roomIdOf(room)
    const parsed = parseCode(String(code))
    return parsed === null ? null : roomOfCode(parsed)
  }

  private write(): void {
    const { index, opening: { tab }, room: { seating } } = this
    const record = this.record()
    if (record !== null) {
      // The tab has changed to another match of its link.
      if (tab !== null && this.id !== null && this.id !== record.id) index.remove(this.id)
      this.id = record.id
      index.write(record)
      if (record.seat !== undefined) seating.seats.unlist(record.seat.token)
    }
    if (tab === null && seating.isChosen && seating.inherited === null) {
      this.lock.hold(index.withToken(seating.wanted.token)?.id ?? null)
    }
  }

  private record(): Omit<MatchRecord, "addresses"> | null {
    const { index, opening: { clock, key, tab }, room: { client: { session }, game, seating, state } } = this
    const { saved, wanted: { room } } = seating
    if (state?.id !== room || isShowing(room) || !/^(?:connected|suspended)$/.test(state.connection.status)) return null
    const node = session.node!
    const playedAtMs = clock.dateMs()
    const others = state.players.flatMap(({ name, self }) => self ? [] : name)
    const signedInAs = node.accounts ? state.players.find(({ self }) => self)?.name : undefined
    const shared = { game: node.game, room, name: signedInAs ?? saved?.profile.name ?? null, others, playedAtMs }
    if (tab !== null) {
      if (this.hasLeft && (saved === null || state.seat === null)) return null
      const { link, slot } = tab.node
      const untilMs = playedAtMs + slot.keepFor(node.lifetimeMs ?? 0)
      return { ...shared, id: slot.name, link, isSpare: slot.isSpare(), untilMs }
    }
    const seat = state.seat as SeatId | null
    if (saved === null || seat === null || session.seat?.token !== saved.token) return null
    // An account reaches its seat with any token.
    const known = index.withToken(saved.token)
      ?? index.all.find((one) => node.accounts && one.room === room && one.seat?.seat === seat)
    const untilMs = playedAtMs + writeEveryMs + offeredMs(node, game?.lifetime?.seatMs, room, state.match?.stage)
    return { ...shared, id: known?.id ?? `hostless-seat-${randomToken()}`, seat: { ...saved, seat }, key, untilMs }
  }
}
