/**
 * Resolves an id to the person behind it: a player's row, and the guests that have become its aliases. Becoming an alias and
 * merging the data are separate steps, so a merge that fails locks nobody out. The key `guest PLAYER` records the second.
 */
import { Effect, Either } from "effect"
import { loggable } from "../../../core/data/text/Thrown.ts"
import { scoringOf } from "../../../core/host/players/Ranking.ts"
import * as Settling from "../../../core/host/players/Settling.ts"
import type { PlayerRules } from "../../../core/room/Rules.ts"
import { sql, type Statement } from "../../../core/storage/Sql.ts"
import { aliasesMax } from "../../../protocol/Account.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import type { ClusterStorageError } from "../../../services/cluster/ClusterStorage.ts"
import { changeOf, dataOf, progressOf, randomId, running } from "./PlayerRows.ts"
import { type Change, hashOf, type PlayerRow, type PlayerTables } from "./PlayerTables.ts"

export type Attempt<A> = Effect.Effect<A, ClusterStorageError | RoomsError>

/** An attempt's result if a row has changed since it was read. */
export const conflict = Symbol("conflict")

/** Each conflict means that another write has succeeded, so this many occur only under a flood of them. */
const attemptsMax = 64
/** A page that asks for something before it has its token leaves one such alias at each visit. */
const unusedAliasesMax = 4
const accountsPerRead = 64

export const noName = "Player"

export const untilStored = Effect.fnUntraced(function*<A>(attempt: () => Attempt<A | typeof conflict>) {
  for (let left = attemptsMax; left > 0; left--) {
    const result = yield* attempt()
    if (result !== conflict) return result
  }
  return yield* new RoomsError({ reason: "unavailable", detail: "Too many calls are changing this player at once." })
})

/** PostgreSQL's text cannot hold a null character. */
export const storable = (text: string): string => text.replaceAll("\0", "\ufffd")

export interface Person {
  readonly row: PlayerRow
  /** Those that may have a seat, a replay, a key or data. */
  readonly aliases: ReadonlyArray<PlayerRow>
}

export const playersOf = ({ aliases, row }: Person): ReadonlyArray<string> =>
  [row, ...aliases].map(({ player }) => player)

const mergeKeyOf = ({ player }: PlayerRow): string => `guest ${player}`

const hasData = ({ mu, saved }: PlayerRow): boolean => saved !== null || mu !== null

const logUnmerged = ({ account }: PlayerRow, { detail }: RoomsError): Effect.Effect<void> =>
  Effect.annotateLogs(Effect.logWarning("guest's data not merged, both are kept"), {
    account: loggable(account),
    reason: loggable(detail)
  })

export class People {
  constructor(readonly tables: PlayerTables, readonly rules: PlayerRules) {}

  rowOf(account: string): Attempt<PlayerRow | undefined> {
    return Effect.map(this.tables.byAccounts([account]), ([row]) => row)
  }

  /** Undefined if the account is erased just then. */
  rowOrNew(account: string): Attempt<PlayerRow | undefined> {
    return Effect.flatMap(
      this.rowOf(account),
      (row) => row === undefined ? this.add(account, null) : Effect.succeed(row)
    )
  }

  add(account: string, unusedSinceMs: number | null): Attempt<PlayerRow | undefined> {
    return this.tables.add({
      player: randomId(),
      digest: hashOf(account),
      account: storable(account),
      name: noName,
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

  commit(
    changes: readonly [Change, ...Array<Change>],
    more?: (hasWon: Statement) => ReadonlyArray<Statement>
  ): Attempt<boolean> {
    return this.tables.commit(changes, randomId(), more)
  }

  /** The row itself, or the player whose alias it is. Undefined if that player has been erased. */
  ownerOf(row: PlayerRow | undefined): Attempt<PlayerRow | undefined> {
    return row?.successor == null
      ? Effect.succeed(row)
      : Effect.flatMap(this.tables.byPlayer(row.successor), (next) => this.ownerOf(next))
  }

  withAliases(row: PlayerRow): Attempt<Person> {
    return Effect.map(this.tables.aliasesOf(row), (all) => {
      const used = all.filter(({ unusedSinceMs }) => unusedSinceMs === null)
      const unused = all.filter((one) => !used.includes(one)).sort((a, b) => b.unusedSinceMs! - a.unusedSinceMs!)
      return { row, aliases: [...used, ...unused.slice(0, unusedAliasesMax)].slice(0, aliasesMax) }
    })
  }

  personOf(row: PlayerRow | undefined): Attempt<Person | undefined> {
    return Effect.flatMap(
      this.ownerOf(row),
      (owner) => owner === undefined ? Effect.succeed(undefined) : this.withAliases(owner)
    )
  }

  /** The aliases whose data is not part of the person's yet. */
  unmergedOf(person: Person): Attempt<ReadonlyArray<PlayerRow>> {
    const withData = person.aliases.filter(hasData)
    return Effect.map(
      this.tables.applied(playersOf(person), withData.map(mergeKeyOf)),
      (keys) => withData.filter((one) => !keys.includes(mergeKeyOf(one)))
    )
  }

  /** The changes that make the guest an alias and add its data. Fails if the rules cannot. */
  merging(own: PlayerRow, guest: PlayerRow): Effect.Effect<readonly [Change, Change], RoomsError> {
    const { rules } = this
    return running("failed", "The guest's data cannot be merged", () => {
      const progress = Settling.merged(rules, progressOf(own), progressOf(guest))
      const change = changeOf(rules, own, progress)
      dataOf(rules, change.row)
      return [
        change,
        { ...this.asAlias(guest, own), key: mergeKeyOf(guest) }
      ] as const
    })
  }

  /** Makes the guest an alias of `own`, with its data if possible. Returns false if a row has changed. */
  absorb(
    own: PlayerRow,
    guest: PlayerRow,
    more: (hasWon: Statement) => ReadonlyArray<Statement> = () => []
  ): Attempt<boolean> {
    return Effect.gen(this, function*() {
      const { tables } = this
      const row = {
        ...own,
        name: own.name === noName ? guest.name : own.name,
        guest: guest.account,
        unusedSinceMs: null
      }
      // A backup of 0.7.0 may have caught the account after the merge, and the guest before it.
      const needsMerge = hasData(guest) && (yield* tables.applied([own.player], [mergeKeyOf(guest)])).length === 0
      const merge = needsMerge ? yield* Effect.either(this.merging(row, guest)) : null
      const failure = merge !== null && Either.isLeft(merge) ? merge.left : null
      const changes = merge !== null && Either.isRight(merge)
        ? merge.right
        : [{ row }, this.asAlias(guest, own)] as const
      const isStored = yield* this.commit(changes, (hasWon) => [
        tables.passingAliases(guest.player, own.player, randomId(), hasWon),
        tables.notes.passing("name", guest.player, own.player, hasWon),
        ...failure === null ? [] : [tables.notes.setting("unmerged", own.player, "", hasWon)],
        ...more(hasWon)
      ])
      if (isStored && failure !== null) yield* logUnmerged(own, failure)
      return isStored
    })
  }

  /** Tries the merges that have failed before. Returns the person afterwards, and why a merge still fails. */
  mergeRest(first: PlayerRow): Attempt<{ readonly person: Person; readonly failure: RoomsError | null }> {
    return Effect.gen(this, function*() {
      let person = yield* this.withAliases(first)
      let failure: RoomsError | null = null
      for (const { player } of yield* this.unmergedOf(person)) {
        const outcome = yield* untilStored(() => this.mergeOne(player))
        failure ??= outcome
        if (outcome === null) {
          person = yield* this.withAliases((yield* this.tables.byPlayer(first.player)) ?? person.row)
        }
      }
      return { person, failure }
    })
  }

  /** The same for all accounts, because a deploy may have fixed `mergeSaved`. */
  mergeAll(after = ""): Attempt<void> {
    return Effect.gen(this, function*() {
      const { database, notes } = this.tables
      const players = yield* notes.players("unmerged", after, accountsPerRead)
      for (const player of players) {
        const row = yield* this.ownerOf(yield* this.tables.byPlayer(player))
        const failure = row === undefined ? null : (yield* this.mergeRest(row)).failure
        if (failure === null) yield* database.write([notes.setting("unmerged", player, null, sql`true`)])
        else yield* logUnmerged(row!, failure)
        yield* Effect.sleep(1)
      }
      if (players.length > 0) yield* this.mergeAll(players.at(-1))
    })
  }

  /** It reads none of the guest's data, which may be what the rules cannot read. */
  private asAlias(guest: PlayerRow, { player }: PlayerRow): Change {
    return { row: { ...guest, successor: player }, entries: { scores: [], scoring: scoringOf(this.rules) } }
  }

  private mergeOne(player: string): Attempt<RoomsError | null | typeof conflict> {
    return Effect.gen(this, function*() {
      const person = yield* this.personOf(yield* this.tables.byPlayer(player))
      const guest = person && (yield* this.unmergedOf(person)).find((one) => one.player === player)
      if (person === undefined || guest === undefined) return null
      const merge = yield* Effect.either(this.merging(person.row, guest))
      if (Either.isLeft(merge)) return merge.left
      return (yield* this.commit(merge.right)) ? null : conflict
    })
  }
}
