/** `Players` on the players' tables. Every change reads rows, applies a pure function, and starts again if a row has changed. */
import { Clock, Effect, Either, Encoding } from "effect"
import { reasonOf } from "../../../core/data/Refusal.ts"
import * as Settling from "../../../core/host/players/Settling.ts"
import { siteOf, type Source } from "../../../core/network/admission/Source.ts"
import { SourceBuckets } from "../../../core/network/admission/SourceBuckets.ts"
import { storedReason } from "../../../core/room/Actions.ts"
import { pendingIn } from "../../../core/room/Outbox.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { PlayerRules } from "../../../core/room/Rules.ts"
import { sizeProblemOf } from "../../../core/room/SavedData.ts"
import type { AnyGame } from "../../../games/Game.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import type { MatchResult } from "../../../protocol/Outbox.ts"
import { leaderboardPageMax, type PlayerRecord, type Stakes } from "../../../protocol/Players.ts"
import type { PageRequest } from "../../../protocol/StorageCalls.ts"
import type { LeaderboardOptions } from "../../../services/backend/PlayersClient.ts"
import type { GuestOptions, PlayersService } from "../../../services/clients/Players.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import type { ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"
import { Board, cursorIn } from "../../storage/players/Leaderboards.ts"
import {
  type Change,
  hashOf,
  type KeyOutcome,
  type PlayerRow,
  type PlayerTables
} from "../../storage/players/PlayerTables.ts"
import * as PlayerBackup from "./PlayerBackup.ts"
import { changeOf, dataOf, noRules, progressOf, running } from "./PlayerRows.ts"

type Attempt<A> = Effect.Effect<A, ClusterStorageError | RoomsError>

/** Each conflict means that another write has succeeded, so this many occur only under a flood of them. */
const attemptsMax = 64
const guestsPerRead = 8

const conflict = Symbol("conflict")

const randomId = (): string => Encoding.encodeHex(crypto.getRandomValues(new Uint8Array(16)))

const invalid = (field: string, detail: string): RoomsError => new RoomsError({ reason: "invalid", field, detail })

const refused = (detail: string): RoomsError => new RoomsError({ reason: "refused", detail })

/** PostgreSQL's text cannot hold a null character. */
const storable = (text: string): string => text.replaceAll("\0", "\ufffd")

const untilStored = Effect.fnUntraced(function*<A>(attempt: () => Attempt<A | typeof conflict>) {
  for (let left = attemptsMax; left > 0; left--) {
    const result = yield* attempt()
    if (result !== conflict) return result
  }
  return yield* new RoomsError({ reason: "unavailable", detail: "Too many calls are changing this player at once." })
})

class Store {
  private readonly newGuests: SourceBuckets

  constructor(private readonly tables: PlayerTables, private readonly game: AnyGame, guests: GuestOptions | null) {
    const { perHour = 100 } = guests ?? {}
    this.newGuests = new SourceBuckets(perHour / 3_600, perHour)
  }

  private get rules(): PlayerRules {
    return this.game.remembers ?? noRules
  }

  guestOf(secret: string, source: Source): Attempt<string> {
    return Effect.gen(this, function*() {
      const { id, row } = yield* this.guestWith(secret)
      if (row !== undefined) return id
      const nowMs = yield* Clock.currentTimeMillis
      if (!source.isHere && !this.newGuests.take(siteOf(source).name, 1, nowMs)) {
        const detail = "Too many new guests have come from your network. Try again later."
        return yield* new RoomsError({ reason: "limit", detail })
      }
      return yield* Effect.as(this.add(id, Math.round(nowMs)), id)
    })
  }

  signedIn(account: string, secret: string | null, entersRoom: boolean): ReturnType<typeof this.remembered> {
    // Without a lobby, entering a room is playing.
    const plays = entersRoom && this.game.match === undefined
    return Effect.zipRight(
      secret === null ? Effect.void : this.adoptGuests(account, secret),
      this.remembered(account, plays)
    )
  }

  recordOf(account: string): Attempt<PlayerRecord | null> {
    return Effect.map(this.remembered(account, true), ({ record }) => record ?? null)
  }

  load(room: RoomState) {
    const results = pendingIn(room).flatMap((one) =>
      one._tag === "result" && one.stakes ? [[one.result, one.stakes] as const] : []
    )
    const records = Effect.forEach(
      room.seats.flatMap(({ account, seat }) => account === undefined ? [] : { id: account.id, seat }),
      ({ id, seat }) => Effect.map(this.recordOf(id), (record) => record === null ? [] : [{ seat, record }]),
      { concurrency: 4 }
    )
    // A result that cannot be settled is reported by its own delivery, and must not hold up the next match.
    return Effect.zipRight(
      Effect.forEach(results, (one) => Effect.ignore(this.settle(...one))),
      Effect.map(records, (all) => all.flat())
    )
  }

  settle(result: MatchResult, stakes: Stakes): Attempt<void> {
    return Effect.gen(this, function*() {
      const outcomes = yield* Effect.forEach(
        Settling.seatsToSettle(stakes),
        ({ player, seat }) => Effect.either(untilStored(() => this.settleSeat(result, stakes, player, seat))),
        { concurrency: 4 }
      )
      yield* Either.all(outcomes)
    })
  }

  read(account: string) {
    return Effect.flatMap(this.rowOf(account), (row) => row === undefined ? Effect.succeed(null) : this.dataOf(row))
  }

  update(account: string, change: (saved: unknown) => unknown, key?: string) {
    const ownKey = key === undefined ? undefined : `backend ${key}`
    return untilStored(() =>
      Effect.gen(this, function*() {
        const { rules } = this
        if (rules.Saved === undefined) {
          return yield* new RoomsError({ reason: "unsupported", detail: "This game defines no Saved." })
        }
        const first = (yield* this.rowOf(account)) ?? (yield* this.add(account, null))
        const chain = yield* this.chainFrom(first)
        const row = chain.at(-1)
        if (row === undefined) return conflict
        const data = yield* this.dataOf(row)
        const earlier = ownKey === undefined ? null : yield* this.outcomeOf(chain, ownKey)
        if (earlier !== null) return earlier.refusal === null ? data : yield* refused(earlier.refusal)
        const outcome = { refusal: null as string | null }
        const next = yield* running("failed", "The saved data was not changed", () => {
          const progress = Settling.changed(rules, progressOf(row), (saved) => {
            const returned = change(saved)
            outcome.refusal = reasonOf(returned) ?? sizeProblemOf(saved)
            return returned
          })
          return changeOf(rules, row, progress, ownKey)
        }).pipe(Effect.either)
        if (outcome.refusal !== null) return yield* this.refuse(row, outcome.refusal, ownKey)
        const wanted = yield* next
        return (yield* this.commit(wanted)) ? yield* this.dataOf(wanted.row) : conflict
      })
    )
  }

  leaderboard(name: string, { after = null, around, limit = 10 }: LeaderboardOptions, reader = around) {
    return Effect.gen(this, function*() {
      const boards = Settling.boardsOf(this.rules)
      if (!boards.includes(name)) {
        return yield* invalid("name", `The game has no such leaderboard. It has ${boards.join(", ") || "none"}.`)
      }
      if (!Number.isInteger(limit) || limit < 1 || limit > leaderboardPageMax) {
        return yield* invalid("limit", `limit must be an integer from 1 to ${leaderboardPageMax}.`)
      }
      const cursor = after === null ? null : cursorIn(after)
      if (after !== null && (cursor === null || around !== undefined)) {
        return yield* invalid(
          "after",
          "after must be the next of a page, and cannot be used for the page around a player."
        )
      }
      const board = new Board(this.tables, name)
      const player = reader === undefined ? undefined : (yield* this.rowOf(reader))?.player
      if (around === undefined) return yield* board.page(cursor, limit, player ?? null)
      return player === undefined ? { entries: [], next: null } : yield* board.around(player, limit)
    })
  }

  private settleSeat(result: MatchResult, stakes: Stakes, player: string, seat: SeatId) {
    return Effect.gen(this, function*() {
      const chain = yield* this.chainFrom(yield* this.tables.byPlayer(player))
      const row = chain.at(-1)
      const key = `match ${stakes.key}`
      if (row === undefined || (yield* this.outcomeOf(chain, key)) !== null) return
      const { rules } = this
      const { name } = result.players.find((one) => one.seat === seat)!
      const change = yield* running("failed", `The rules have failed for seat ${seat}`, () => {
        const progress = Settling.settled(rules, progressOf(row), { result, stakes }, seat)
        return changeOf(rules, { ...row, name, unusedSinceMs: null }, progress, key)
      })
      return (yield* this.commit(change)) ? undefined : conflict
    })
  }

  /** Brings the row up to date: a guest who `plays` is kept for good, and a new leaderboard gets the player's entry. */
  private remembered(account: string, plays: boolean) {
    return untilStored(() =>
      Effect.gen(this, function*() {
        const { rules } = this
        const row = (yield* this.rowOf(account)) ?? (yield* this.add(account, null))
        if (row === undefined) return conflict
        yield* this.dataOf(row)
        const progress = progressOf(row)
        const lacksEntries = Settling.hasProgress(progress) && row.boards !== Settling.boardsOf(rules).join()
        if (lacksEntries || (plays && row.unusedSinceMs !== null)) {
          const change = yield* running(
            "failed",
            "The player's leaderboards were not updated",
            () => changeOf(rules, { ...row, unusedSinceMs: null }, progress)
          )
          if (!(yield* this.commit(change))) return conflict
        }
        return {
          ...this.game.remembers && { record: { player: row.player, ...progress } },
          ...row.guest !== null && { guest: row.guest }
        }
      })
    )
  }

  /**
   * A secret stands for a series of guests. Once one has signed in, the next takes over, so the browser of a player who has signed
   * out cannot play for their account. An id is a hash of the secret, which is stored nowhere.
   */
  private guestWith(secret: string) {
    return Effect.gen(this, function*() {
      const earlier: Array<PlayerRow> = []
      for (let first = 0;; first += guestsPerRead) {
        const ids = Array.from({ length: guestsPerRead }, (_, at) => `guest:${hashOf(`guest ${first + at} ${secret}`)}`)
        const rows = yield* this.tables.byAccounts(ids)
        earlier.push(...rows.flatMap((row) => row?.successor == null ? [] : row))
        const live = rows.findIndex((row) => row?.successor === null)
        const at = live < 0 ? rows.indexOf(undefined) : live
        if (at >= 0) return { id: ids[at]!, row: rows[at], earlier }
      }
    })
  }

  /** The last guest is tried again, because a backup may have caught only one of the two rows. */
  private adoptGuests(account: string, secret: string): Attempt<void> {
    return untilStored(() =>
      Effect.gen(this, function*() {
        const { earlier, row: live } = yield* this.guestWith(secret)
        const guest = live ?? earlier.at(-1)
        if (guest === undefined) return
        const own = (yield* this.rowOf(account)) ?? (yield* this.add(account, null))
        if (own === undefined) return conflict
        if ((guest.successor ?? own.player) !== own.player) return
        const key = `guest ${guest.player}`
        const isMerged = (yield* this.outcomeOf([own], key)) !== null
        if (isMerged && guest.successor !== null) return
        const { rules } = this
        const changes = yield* running("failed", "The guest's data was not merged", () => {
          const progress = isMerged ? progressOf(own) : Settling.merged(rules, progressOf(own), progressOf(guest))
          const name = Settling.hasProgress(progressOf(own)) ? own.name : guest.name
          return [
            changeOf(rules, { ...own, name, guest: guest.account }, progress, key),
            changeOf(rules, { ...guest, successor: own.player }, progressOf(guest))
          ] as const
        })
        return (yield* this.commit(...changes)) ? undefined : conflict
      })
    )
  }

  /** The row, and its successor if it has one. Empty if the last of them has been erased. */
  private chainFrom(row: PlayerRow | undefined): Attempt<ReadonlyArray<PlayerRow>> {
    return row?.successor == null
      ? Effect.succeed(row === undefined ? [] : [row])
      : Effect.map(this.tables.byPlayer(row.successor), (next) => next === undefined ? [] : [row, next])
  }

  private outcomeOf(rows: ReadonlyArray<PlayerRow>, key: string): Attempt<KeyOutcome | null> {
    return this.tables.outcomeOf(rows.map(({ player }) => player), key)
  }

  /** With a key, the refusal counts only once it is stored, and in the form in which a repeat will find it. */
  private refuse(row: PlayerRow, reason: string, key: string | undefined): Attempt<typeof conflict> {
    if (key === undefined) return refused(reason)
    const stored = storable(storedReason(reason))
    return Effect.flatMap(
      this.tables.refuse(row, key, stored, randomId()),
      (isStored) => isStored ? refused(stored) : Effect.succeed(conflict)
    )
  }

  private dataOf(row: PlayerRow) {
    return running("unreadable", "A player's saved data cannot be read", () => dataOf(this.rules, row))
  }

  private rowOf(account: string): Attempt<PlayerRow | undefined> {
    return Effect.map(this.tables.byAccounts([account]), ([row]) => row)
  }

  private add(account: string, unusedSinceMs: number | null): Attempt<PlayerRow | undefined> {
    return this.tables.add({
      player: randomId(),
      digest: hashOf(account),
      account: storable(account),
      name: "Player",
      saved: null,
      format: 0,
      mu: null,
      sigma: null,
      boards: "",
      successor: null,
      guest: null,
      unusedSinceMs,
      revision: randomId()
    })
  }

  private commit(...changes: readonly [Change, ...Array<Change>]): Attempt<boolean> {
    return this.tables.commit(changes, randomId())
  }
}

export const make = (tables: PlayerTables, game: AnyGame, guests: GuestOptions | null): PlayersService => {
  const store = new Store(tables, game, guests)
  const served =
    <Given extends ReadonlyArray<unknown>, A>(method: (...given: Given) => Attempt<A>) => (...given: Given) =>
      Effect.catchTag(
        Effect.suspend(() => method.call(store, ...given)),
        "ClusterStorageError",
        ({ detail }) => new RoomsError({ reason: "unavailable", detail })
      )
  return {
    guestOf: served(store.guestOf),
    signedIn: served(store.signedIn),
    recordOf: served(store.recordOf),
    load: served(store.load),
    settle: served(store.settle),
    read: served(store.read),
    update: served(store.update),
    leaderboard: served(store.leaderboard),
    guestsOf: served((account: string) => tables.guestsOf(account)),
    erase: served((account: string) => tables.erase(account)),
    backUp: served((request: PageRequest) =>
      PlayerBackup.page({ read: tables.database.read, hasRefusedKeys: true }, tables.cluster, request)
    ),
    restore: served((lines: ReadonlyArray<string>) => PlayerBackup.restore(tables, game, lines))
  }
}
