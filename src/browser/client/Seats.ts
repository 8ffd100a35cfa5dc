/**
 * The one place where a client stores its seats. Each room has its own entries, so a page can play in several:
 * - `seat:ROOM`, the player's profile and first token, and `tokens:ROOM`, the tokens that have replaced that one.
 * - `seat`, a copy for the room that a client enters if it names none.
 * - `created`, the unlisted room that this tab has opened, and `createdWith`, the options that it asked for.
 * - `searched`, the options of this tab's latest quick match.
 * - `closed`, the room that the app has last closed while it had a seat. A reload closes none.
 * - `seats`, in a storage that outlasts the tab: the seats that a new tab may resume. Seats on a server were listed
 *   there up to 0.4.0, and are now in the `MatchIndex`.
 */
import * as KeptSeats from "../../core/client/session/KeptSeats.ts"
import type { TokenStore } from "../../core/client/session/TokenChain.ts"
import { playerColors } from "../../core/room/PlayerColors.ts"
import { guardOf } from "../../protocol/described/Description.ts"
import { mainRoom } from "../../protocol/ForClients.inlined.ts"
import type { RoomId, SeatToken } from "../../protocol/Ids.ts"
import { copyToRoom, seatOfOldPage } from "../../upgrade/Seats.ts"
import type { MatchIndex } from "./saved/MatchIndex.ts"
import { keptSeats, tokenChain, type Wanted, wantedSeat } from "./Stored.inlined.ts"
import type { TabStore } from "./TabStore.ts"

export const defaultName = "Player"

export type { Wanted }

const isWanted = guardOf(wantedSeat)
const isChain = guardOf(tokenChain)
const isKept = guardOf(keptSeats)

const tokensName = (room: RoomId): string => room === mainRoom ? "tokens" : `tokens:${room}`

export class Seats {
  /** The seat of the room that is entered by default. */
  readonly last: Wanted

  constructor(
    private readonly store: TabStore,
    private readonly lasting: TabStore | null,
    private readonly index: MatchIndex | null = null
  ) {
    const last = store.readJson("seat", isWanted) ?? seatOfOldPage(store, lasting)
    this.last = isWanted(last)
      ? last
      : { room: mainRoom, profile: { name: defaultName, color: playerColors[0]! }, token: null }
    copyToRoom(store, this.last, tokensName(this.last.room))
  }

  of(room: RoomId): Wanted | null {
    return this.store.readJson(`seat:${room}`, isWanted)
  }

  write(wanted: Wanted): void {
    const text = JSON.stringify(wanted)
    this.store.write(`seat:${wanted.room}`, text)
    // A second client in a named room must not draw the first one there after a reload.
    if (wanted.isDefault || !this.store.readJson("seat", isWanted)?.isDefault) this.store.write("seat", text)
  }

  get created(): RoomId | null {
    return this.store.read("created") as RoomId || null
  }

  set created(room: RoomId | null) {
    this.store.write("created", room ?? "")
  }

  get createdWith(): string | null {
    return this.store.read("createdWith")
  }

  set createdWith(options: string) {
    this.store.write("createdWith", options)
  }

  get searched(): string | null {
    return this.store.read("searched")
  }

  set searched(options: string) {
    this.store.write("searched", options)
  }

  get closed(): RoomId | null {
    return this.store.read("closed") as RoomId || null
  }

  set closed(room: RoomId | null) {
    this.store.write("closed", room ?? "")
  }

  tokensOf(room: RoomId): TokenStore {
    return {
      read: () => this.store.readJson(tokensName(room), isChain),
      write: (tokens) => {
        this.store.write(tokensName(room), JSON.stringify(tokens))
        const kept = this.kept.find(({ token }) => token === tokens.token)
        // A tab that has lost its seat to another still retries, and must not overwrite that tab's tokens.
        const isCurrent = tokens.unconfirmed === 0 || KeptSeats.covers(tokens, kept?.tokens)
        if (kept !== undefined && isCurrent) this.keep({ ...kept, tokens })
      }
    }
  }

  /** Another tab of this browser may have replaced the seat's tokens since this one used them. */
  catchUp({ room, token }: Wanted): void {
    const own = this.tokensOf(room)
    const newest = this.index?.withToken(token)?.seat?.tokens
    if (!KeptSeats.covers(own.read(), newest)) own.write(newest!)
  }

  /** The seats that this browser's tabs have used, including closed tabs. */
  get kept(): ReadonlyArray<KeptSeats.KeptSeat> {
    const indexed = this.index?.all.flatMap(({ seat }) => seat ?? []) ?? []
    return [...indexed, ...this.listed.filter(({ token }) => indexed.every((one) => one.token !== token))]
  }

  keep(seat: KeptSeats.KeptSeat): void {
    const record = this.index?.withToken(seat.token)
    if (record !== undefined) this.index!.write({ ...record, seat })
    else this.lasting?.write("seats", JSON.stringify(KeptSeats.including(this.listed, seat)))
  }

  drop(token: SeatToken): void {
    const record = this.index?.withToken(token)
    if (record !== undefined) this.index!.remove(record.id)
    this.unlist(token)
  }

  /** Removes a seat from `seats` only. */
  unlist(token: SeatToken): void {
    this.lasting?.write("seats", JSON.stringify(KeptSeats.without(this.listed, token)))
  }

  private get listed(): ReadonlyArray<KeptSeats.KeptSeat> {
    return this.lasting?.readJson("seats", isKept) ?? []
  }
}
