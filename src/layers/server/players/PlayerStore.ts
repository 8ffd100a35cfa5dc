/** `Players` on the players' tables. Every change reads rows, applies a pure function, and starts again if a row has changed. */
import { Clock, Effect, Either } from "effect"
import { reasonOf } from "../../../core/data/Refusal.ts"
import * as Meetings from "../../../core/host/players/Meetings.ts"
import * as Settling from "../../../core/host/players/Settling.ts"
import { storedReason } from "../../../core/room/Actions.ts"
import { pendingIn } from "../../../core/room/Outbox.ts"
import { teamOf } from "../../../core/room/queue/Lineups.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import type { PlayerRules } from "../../../core/room/Rules.ts"
import { sizeProblemOf } from "../../../core/room/SavedData.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { nameOf, type SeatId } from "../../../protocol/Ids.ts"
import { leaderboardPageMax, type LoadedRecords, type PlayerRecord, type Stakes } from "../../../protocol/Players.ts"
import type { StoredResult } from "../../../protocol/Results.ts"
import type { PageRequest } from "../../../protocol/StorageCalls.ts"
import type {
  BackendLeaderboard,
  LeaderboardOptions,
  PlayerData,
  PlayerList,
  PlayerListOptions
} from "../../../services/backend/PlayersClient.ts"
import type { Arrival, GuestOptions, PlayersService, Remembered } from "../../../services/clients/Players.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import { GuestStore } from "./GuestStore.ts"
import { Board, cursorIn } from "./Leaderboards.ts"
import { type Attempt, conflict, noName, People, playersOf, storable, untilStored } from "./People.ts"
import * as PlayerBackup from "./PlayerBackup.ts"
import { changeOf, dataOf, noRules, progressOf, randomId, running } from "./PlayerRows.ts"
import type { PlayerRow, PlayerTables } from "./PlayerTables.ts"
import { isRebuilding } from "./Ranker.ts"
import { RankingTables } from "./RankingTables.ts"

/** Only the log learns of a result that cannot be settled, so that message has the top of the stack. */
const loggedFrames = 4

const playersPerListMax = 250

const invalid = (field: string, detail: string): RoomsError => new RoomsError({ reason: "invalid", field, detail })

const refused = (detail: string): RoomsError => new RoomsError({ reason: "refused", detail })

const checkLimit = (limit: number, max: number): Effect.Effect<void, RoomsError> =>
  Number.isInteger(limit) && limit >= 1 && limit <= max
    ? Effect.void
    : invalid("limit", `limit must be an integer from 1 to ${max}.`)

class Store {
  private readonly tables: PlayerTables
  private readonly rules: PlayerRules

  constructor(private readonly people: People, private readonly guests: GuestStore, private readonly game: AnyGame) {
    this.tables = people.tables
    this.rules = people.rules
  }

  signedIn(account: string, { entersRoom, name, secret }: Arrival): Attempt<Remembered> {
    return Effect.gen(this, function*() {
      if (secret !== null) yield* this.guests.signIn(account, secret)
      // Without a lobby, entering a room is playing.
      const own = yield* this.present(account, entersRoom && this.game.match === undefined)
      const { person: { aliases, row } } = yield* this.people.mergeRest(own)
      yield* this.dataOf(row)
      // A name is not worth keeping a player out for.
      if (name !== null && storable(name) !== row.name) yield* Effect.ignore(this.seated(account, name))
      return {
        ...this.game.remembers && { record: { player: row.player, ...progressOf(row) } },
        aliases: aliases.map((alias) => alias.account)
      }
    })
  }

  seated(account: string, given: string): Attempt<void> {
    return untilStored(() =>
      Effect.gen(this, function*() {
        const row = yield* this.people.rowOf(account)
        if (row === undefined) return
        const name = given === noName ? row.name : storable(given)
        if (name === row.name && row.unusedSinceMs === null) return
        return (yield* this.people.commit([{ row: { ...row, name, unusedSinceMs: null } }])) ? undefined : conflict
      })
    )
  }

  /** An alias has its player's progress, but its own id, under which its seat is settled. */
  recordOf(account: string): Attempt<PlayerRecord | null> {
    return Effect.gen(this, function*() {
      const row = yield* this.present(account, true)
      const owner = (yield* this.people.ownerOf(row)) ?? row
      yield* this.dataOf(owner)
      return this.game.remembers === undefined ? null : { player: row.player, ...progressOf(owner) }
    })
  }

  idsOf(account: string): Attempt<ReadonlyArray<string>> {
    return Effect.gen(this, function*() {
      const person = yield* this.people.personOf(yield* this.people.rowOf(account))
      const others = person === undefined || person.aliases.length === 0 ? [] : [person.row, ...person.aliases]
      return [...new Set([account, ...others.map((row) => row.account)])]
    })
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
      Effect.flatMap(records, (all) => this.limited(room, all.flat()))
    )
  }

  /** Marks the records of the queue's match if its opponents have met too often. */
  private limited(room: RoomState, records: LoadedRecords): Attempt<LoadedRecords> {
    const { queue } = this.game
    const mayBeRated = queue?.isRated === true && room.lineup !== undefined && room.match?.round === 0
    if (!mayBeRated || queue.ratedPerDay === Infinity) return Effect.succeed(records)
    return Effect.gen(this, function*() {
      const entrants = yield* Effect.forEach(records, ({ record: { player }, seat }) =>
        Effect.gen(this, function*() {
          const owner = (yield* this.tables.byPlayer(player))?.successor ?? player
          const team = teamOf(room, room.seats.find((one) => one.seat === seat)!) ?? null
          return { players: [player, owner], team, note: yield* this.tables.notes.read("met", owner) }
        }), { concurrency: 4 })
      const isUnrated = Meetings.haveMetTooOften(entrants, queue.ratedPerDay, yield* Clock.currentTimeMillis)
      return isUnrated ? records.map((one) => ({ ...one, isUnrated })) : records
    })
  }

  settle(result: StoredResult, stakes: Stakes): Attempt<void> {
    return Effect.gen(this, function*() {
      const outcomes = yield* Effect.forEach(
        Settling.seatsToSettle(stakes),
        ({ player, seat }) => Effect.either(untilStored(() => this.settleSeat(result, stakes, player, seat))),
        { concurrency: 4 }
      )
      yield* Either.all(outcomes)
    })
  }

  /** A guest's data that waits to be merged stays readable. */
  read(account: string): Attempt<PlayerData | null> {
    return Effect.gen(this, function*() {
      const row = yield* this.people.rowOf(account)
      if (row?.successor == null) return row === undefined ? null : yield* this.dataOf(row)
      const person = yield* this.people.personOf(row)
      if (person === undefined) return null
      const isUnmerged = (yield* this.people.unmergedOf(person)).some(({ player }) => player === row.player)
      return yield* this.dataOf(isUnmerged ? row : person.row)
    })
  }

  readOwn(account: string): Attempt<PlayerData | null> {
    return Effect.flatMap(
      this.people.rowOf(account),
      (row) => row === undefined ? Effect.succeed(null) : this.dataOf(row)
    )
  }

  list({ after = null, limit = 100 }: PlayerListOptions): Attempt<PlayerList> {
    return Effect.gen(this, function*() {
      yield* checkLimit(limit, playersPerListMax)
      if (after !== null && !/^[0-9a-f]{32}$/.test(after)) {
        return yield* invalid("after", "after must be the next of a page.")
      }
      const rows = yield* this.tables.page(after ?? "", limit)
      const players = yield* Effect.forEach(
        rows.filter(({ successor }) => successor === null),
        (row) =>
          Effect.map(Effect.either(this.dataOf(row)), (data) => ({
            account: row.account,
            name: row.shownName,
            ...Either.isRight(data) ? data.right : { problem: data.left.detail }
          }))
      )
      return { players, next: rows.length < limit ? null : rows.at(-1)!.digest }
    })
  }

  setName(account: string, given: string | null): Attempt<void> {
    const name = typeof given === "string" ? storable(nameOf(given, 24)) : given
    if (name !== null && (typeof name !== "string" || name === "")) {
      return invalid("name", "name must be a text with a visible character, or null to clear it.")
    }
    return untilStored(() =>
      Effect.gen(this, function*() {
        const row = yield* this.people.ownerOf(yield* this.people.rowOf(account))
        if (row === undefined) {
          return yield* new RoomsError({ reason: "not-found", field: "account", detail: "There is no such player." })
        }
        const isStored = yield* this.people.commit(
          [{ row: { ...row, unusedSinceMs: null } }],
          (hasWon) => [this.tables.notes.setting("name", row.player, name, hasWon)]
        )
        return isStored ? undefined : conflict
      })
    )
  }

  update(account: string, change: (saved: unknown) => unknown, key?: string) {
    const ownKey = key === undefined ? undefined : `backend ${key}`
    return untilStored(() =>
      Effect.gen(this, function*() {
        const { rules } = this
        if (rules.Saved === undefined) {
          return yield* new RoomsError({ reason: "unsupported", detail: "This game defines no Saved." })
        }
        const person = yield* this.people.personOf(yield* this.people.rowOrNew(account))
        if (person === undefined) return conflict
        const { row } = person
        const data = yield* this.dataOf(row)
        const earlier = ownKey === undefined ? null : yield* this.tables.outcomeOf(playersOf(person), ownKey)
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
        return (yield* this.people.commit([wanted])) ? yield* this.dataOf(wanted.row) : conflict
      })
    )
  }

  leaderboard(
    name: string,
    { after = null, around, limit = 10 }: LeaderboardOptions,
    reader = around
  ): Attempt<BackendLeaderboard> {
    return Effect.gen(this, function*() {
      const boards = Settling.boardsOf(this.rules)
      if (!boards.includes(name)) {
        return yield* invalid("name", `The game has no such leaderboard. It has ${boards.join(", ") || "none"}.`)
      }
      yield* checkLimit(limit, leaderboardPageMax)
      const cursor = after === null ? null : cursorIn(after)
      if (after !== null && (cursor === null || around !== undefined)) {
        return yield* invalid(
          "after",
          "after must be the next of a page, and cannot be used for the page around a player."
        )
      }
      const board = new Board(this.tables, name)
      const row = reader === undefined ? undefined : yield* this.people.ownerOf(yield* this.people.rowOf(reader))
      // Asked first, so that a page from before the pass has ended never counts as final.
      const state = (yield* isRebuilding(this.tables, this.rules)) && { isRebuilding: true as const }
      if (around === undefined) return { ...yield* board.page(cursor, limit, row?.player ?? null), ...state }
      return { ...row === undefined ? { entries: [], next: null } : yield* board.around(row.player, limit), ...state }
    })
  }

  /** The key goes to the row that has played, so each of two aliases in one match counts once, whenever they are merged. */
  private settleSeat(result: StoredResult, stakes: Stakes, player: string, seat: SeatId) {
    return Effect.gen(this, function*() {
      const played = yield* this.tables.byPlayer(player)
      const row = yield* this.people.ownerOf(played)
      if (played === undefined || row === undefined) return
      const key = `match ${stakes.key}`
      // 0.7.0 has recorded a guest's key with the account.
      const holders = stakes.players.some((one) => one.player === row.player) ? [player] : [player, row.player]
      if ((yield* this.tables.outcomeOf(holders, key)) !== null) return
      const { rules } = this
      // The player may have been renamed since the match began.
      const name = row.name === noName ? result.players.find((one) => one.seat === seat)!.name : row.name
      const change = yield* running("failed", `The rules have failed for seat ${seat}`, () => {
        const progress = Settling.settled(rules, progressOf(row), { result, stakes }, seat)
        return changeOf(rules, { ...row, name, unusedSinceMs: null }, progress)
      }, loggedFrames)
      const { notes } = this.tables
      const met = stakes.skills &&
        Meetings.noteAfter(yield* notes.read("met", row.player), stakes, seat, yield* Clock.currentTimeMillis)
      const isStored = yield* this.people.commit(
        played === row ? [{ ...change, key }] : [change, { row: played, key }],
        (hasWon) => met === undefined ? [] : [notes.setting("met", row.player, met, hasWon)]
      )
      return isStored ? undefined : conflict
    })
  }

  /** The account's own row, which is created if necessary. A guest who `plays` is kept for good. */
  private present(account: string, plays: boolean): Attempt<PlayerRow> {
    return untilStored(() =>
      Effect.gen(this, function*() {
        const row = yield* this.people.rowOrNew(account)
        if (row === undefined) return conflict
        if (!plays || row.unusedSinceMs === null) return row
        const used = { ...row, unusedSinceMs: null }
        return (yield* this.people.commit([{ row: used }])) ? used : conflict
      })
    )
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
}

export const make = (tables: PlayerTables, game: AnyGame, options: GuestOptions | null): PlayersService => {
  const people = new People(tables, game.remembers ?? noRules)
  const guests = new GuestStore(people, options)
  const store = new Store(people, guests, game)
  const served =
    <Given extends ReadonlyArray<unknown>, A>(method: (...given: Given) => Attempt<A>, owner: object = store) =>
    (...given: Given) =>
      Effect.catchTag(
        Effect.suspend(() => method.call(owner, ...given)),
        "ClusterStorageError",
        ({ detail }) => new RoomsError({ reason: "unavailable", detail })
      )
  return {
    guestOf: served(guests.guestOf, guests),
    hasPlayed: served(guests.hasPlayed, guests),
    link: served(guests.link, guests),
    signedIn: served(store.signedIn),
    seated: served(store.seated),
    mergeAll: served(() => people.mergeAll())(),
    idsOf: served(store.idsOf),
    aliasesAmong: served(tables.aliasesAmong, tables),
    recordOf: served(store.recordOf),
    load: served(store.load),
    settle: served(store.settle),
    read: served(store.read),
    readOwn: served(store.readOwn),
    list: served(store.list),
    setName: served(store.setName),
    update: served(store.update),
    leaderboard: served(store.leaderboard),
    skipped: served(() => new RankingTables(tables).skipped())(),
    guestsOf: served((account: string) => tables.guestsOf(account)),
    erase: served((account: string) => tables.erase(account)),
    backUp: served((request: PageRequest) =>
      PlayerBackup.page({ read: tables.database.read, hasRefusedKeys: true, hasNotes: true }, tables.cluster, request)
    ),
    restore: served((lines: ReadonlyArray<string>) => PlayerBackup.restore(tables, game, lines))
  }
}
