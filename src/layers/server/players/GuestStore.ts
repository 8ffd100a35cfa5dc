/**
 * Finds the guest that a browser's secret stands for, and passes it on to an account or to another browser.
 *
 * A secret stands for a series of guests. Once one has signed in, the next takes over, so the browser of a player who has signed
 * out cannot play for their account. An id is a hash of the secret, which is stored nowhere. A link moves no secret either: the
 * second browser's guest becomes an alias of the first one's, and its secret stands for that guest until it signs in.
 */
import { Clock, Effect, Either } from "effect"
import { siteOf, type Source } from "../../../core/network/admission/Source.ts"
import { SourceBuckets } from "../../../core/network/admission/SourceBuckets.ts"
import { isGuest } from "../../../core/room/SeatTokens.ts"
import type { Statement } from "../../../core/storage/Sql.ts"
import { type GuestLinkAnswer, type GuestLinkRequest, ticketLastsMs } from "../../../protocol/Players.ts"
import type { GuestOptions } from "../../../services/clients/Players.ts"
import { RoomsError } from "../../../services/clients/RoomsError.ts"
import { type Attempt, conflict, type People, untilStored } from "./People.ts"
import { randomId } from "./PlayerRows.ts"
import { hashOf, type PlayerRow } from "./PlayerTables.ts"

const guestsPerRead = { first: 16, max: 256 }

const refused = (detail: string): RoomsError => new RoomsError({ reason: "refused", detail })

const spent = "This link has been used or has expired. Make a new one on the other device."

const isGuestRow = ({ account }: PlayerRow): boolean => isGuest({ id: account })

export class GuestStore {
  private readonly newGuests: SourceBuckets

  constructor(private readonly people: People, options: GuestOptions | null) {
    const { perHour = 100 } = options ?? {}
    this.newGuests = new SourceBuckets(perHour / 3_600, perHour)
  }

  guestOf(secret: string, source: Source): Attempt<string> {
    return Effect.gen(this, function*() {
      const found = yield* this.guestWith(secret)
      if (typeof found !== "string") return found.account
      const nowMs = yield* Clock.currentTimeMillis
      if (!source.isHere && !this.newGuests.take(siteOf(source).name, 1, nowMs)) {
        const detail = "Too many new guests have come from your network. Try again later."
        return yield* new RoomsError({ reason: "limit", detail })
      }
      return yield* Effect.as(this.people.add(found, Math.round(nowMs)), found)
    })
  }

  hasPlayed(secret: string): Attempt<boolean> {
    return Effect.map(this.guestWith(secret), (found) => typeof found !== "string" && found.unusedSinceMs === null)
  }

  /** Makes the secret's guest, if there is one, an alias of the account. */
  signIn(account: string, secret: string): Attempt<void> {
    return untilStored(() =>
      Effect.gen(this, function*() {
        const guest = yield* this.guestWith(secret)
        if (typeof guest === "string") return
        const own = yield* this.people.rowOrNew(account)
        return own !== undefined && (yield* this.people.absorb(own, guest)) ? undefined : conflict
      })
    )
  }

  link(account: string, request: GuestLinkRequest): Attempt<GuestLinkAnswer> {
    return untilStored(() =>
      Effect.gen(this, function*() {
        const own = yield* this.people.rowOf(account)
        if (own === undefined) return yield* refused("You are no longer this guest. Load the page again.")
        // The answer to a confirmation may have been lost.
        if (request._tag === "confirm" && (yield* this.hasFollowed(own, request.ticket))) {
          return this.answer(own, own, request.ticket)
        }
        if (own.successor !== null) return yield* refused("You are no longer this guest. Load the page again.")
        if (request._tag === "create") return yield* this.createTicket(own)
        const guest = yield* this.holderOf(request.ticket)
        if (request._tag === "confirm" && !(yield* this.follow(own, guest, request.intoAccount === true))) {
          return conflict
        }
        return this.answer(own, guest, request.ticket)
      })
    )
  }

  private answer(own: PlayerRow, { name }: PlayerRow, ticket: string): GuestLinkAnswer {
    return { ticket, name, isSignedIn: !isGuestRow(own) }
  }

  /** A ticket is the player's id and 128 random bits. A new one replaces the last. */
  private createTicket(own: PlayerRow): Attempt<GuestLinkAnswer | typeof conflict> {
    return Effect.gen(this, function*() {
      if (!isGuestRow(own)) return yield* refused("Only a guest needs a link. Sign in on the other device instead.")
      const ticket = own.player + randomId()
      const value = `${hashOf(ticket)} ${Math.round(yield* Clock.currentTimeMillis) + ticketLastsMs}`
      const isStored = yield* this.people.commit(
        [{ row: { ...own, unusedSinceMs: null } }],
        (hasWon) => [this.people.tables.notes.setting("ticket", own.player, value, hasWon)]
      )
      return isStored ? this.answer(own, own, ticket) : conflict
    })
  }

  /** The row is read first, so its revision has changed if the ticket is used afterwards. */
  private holderOf(ticket: string): Attempt<PlayerRow> {
    return Effect.gen(this, function*() {
      const { tables } = this.people
      const guest = yield* tables.byPlayer(ticket.slice(0, 32))
      if (guest?.successor !== null) return yield* refused(spent)
      const [hash, untilMs] = (yield* tables.notes.read("ticket", guest.player))?.split(" ") ?? []
      const isValid = hash === hashOf(ticket) && (yield* Clock.currentTimeMillis) < Number(untilMs)
      return isValid ? guest : yield* refused(spent)
    })
  }

  private hasFollowed(own: PlayerRow, ticket: string): Attempt<boolean> {
    const { people } = this
    return Effect.zipWith(
      people.ownerOf(own),
      Effect.flatMap(people.tables.byPlayer(ticket.slice(0, 32)), (row) => people.ownerOf(row)),
      (one, other) => one !== undefined && one.player === other?.player
    )
  }

  private follow(own: PlayerRow, guest: PlayerRow, intoAccount: boolean): Attempt<boolean> {
    return Effect.gen(this, function*() {
      const { people } = this
      const spend = (hasWon: Statement) => [people.tables.notes.setting("ticket", guest.player, null, hasWon)]
      if (!isGuestRow(own)) {
        return intoAccount
          ? yield* people.absorb(own, guest, spend)
          : yield* refused("You are signed in. To add this guest to your account, confirm with intoAccount.")
      }
      const merge = own.saved === null ? null : yield* Effect.either(people.merging(guest, own))
      if (merge !== null && Either.isLeft(merge)) {
        yield* Effect.annotateLogs(Effect.logWarning("guest's link refused"), { reason: merge.left.detail })
        return yield* refused(
          "This browser has progress of its own, which the game cannot combine with that of the link."
        )
      }
      return yield* people.absorb(guest, own, spend)
    })
  }

  /** The guest that the secret stands for, or else the id for a new one. An erasure leaves gaps in the series. */
  private guestWith(secret: string): Attempt<PlayerRow | string> {
    return Effect.gen(this, function*() {
      const { tables } = this.people
      let free: string | undefined
      for (
        let first = 0, count = guestsPerRead.first;;
        first += count, count = Math.min(2 * count, guestsPerRead.max)
      ) {
        const ids = Array.from({ length: count }, (_, at) => `guest:${hashOf(`guest ${first + at} ${secret}`)}`)
        const rows = yield* tables.byAccounts(ids)
        const successors = new Set(rows.flatMap((row) => row?.successor ?? []))
        const live = rows.find((row) => row?.successor === null) ??
          (yield* tables.byPlayers([...successors])).find((row) => row.successor === null && isGuestRow(row))
        if (live !== undefined) return live
        free ??= ids[rows.indexOf(undefined)]
        if (rows.slice(count / 2).every((row) => row === undefined)) return free!
      }
    })
  }
}
