/**
 * The one place where a client stores its seats. Each room has its own entries, so a page can play in several:
 * - `seat:ROOM`, the player's profile and first token, and `tokens:ROOM`, the tokens that have replaced that one.
 * - `seat`, a copy for the room that a client enters if it names none.
 * - `created`, the unlisted room that this tab has opened.
 * - `searched`, the options of this tab's latest quick match.
 * - `seats`, in a storage that outlasts the tab: the seats that a new tab may resume.
 */
import { Schema } from "effect"
import { playerColors } from "../core/PlayerColors.ts"
import * as KeptSeats from "../core/screen/KeptSeats.ts"
import type { TokenStore } from "../core/screen/TokenChain.ts"
import { mainRoom, Profile, RoomId, SeatId, SeatToken } from "../protocol/Ids.ts"
import { optional } from "../protocol/Optional.ts"
import { TokenChain } from "../protocol/SeatTokens.ts"
import { guard } from "../protocol/Validation.ts"
import type { TabStore } from "./TabStore.ts"

export const defaultName = "Player"

const place = { room: RoomId, profile: Profile }

const Wanted = Schema.Struct({
  ...place,
  /** Null while spectating. */
  token: Schema.NullOr(SeatToken),
  /** The token of a refused request. It is used again, so that a removed player stays removed. */
  refused: Schema.optional(SeatToken),
  /** Whether the client that stored this named no room when it connected. */
  isDefault: Schema.optional(Schema.Boolean),
  /** Identifies that client, because a page may have several in one room. */
  by: Schema.optional(Schema.String)
})
export type Wanted = typeof Wanted.Type

const [isWanted, isChain] = [guard(Wanted), guard(TokenChain)]
const isKept = guard(Schema.Array(
  Schema.Struct({ ...place, token: SeatToken, seat: SeatId, tokens: optional(TokenChain) })
))

/** Up to 0.3.0, one entry held the tokens of whichever room was used. */
const tokensName = (room: RoomId): string => room === mainRoom ? "tokens" : `tokens:${room}`

export class Seats {
  /** The seat of the room that is entered by default. */
  readonly last: Wanted

  constructor(private readonly store: TabStore, private readonly lasting: TabStore | null) {
    const last = this.last = store.readJson("seat", isWanted) ?? this.ofOldPage()
    if (last.token === null || store.read(`seat:${last.room}`) !== null) return
    store.write(`seat:${last.room}`, JSON.stringify(last))
    store.write(tokensName(last.room), store.read("tokens") ?? "null")
  }

  /** The built-in page of 0.3.0 stored each field under its own name. */
  private ofOldPage(): Wanted {
    const [room, token, profile] = ["room", "token", "profile"].map((name) => this.store.read(name))
    const [color, ...name] = (profile ?? this.lasting?.read("profile") ?? "").split(" ")
    const old = { room, token, profile: { name: name.join(" "), color } }
    return isWanted(old)
      ? old
      : { room: mainRoom, profile: { name: defaultName, color: playerColors[0]! }, token: null }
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

  get searched(): string | null {
    return this.store.read("searched")
  }

  set searched(options: string) {
    this.store.write("searched", options)
  }

  tokensOf(room: RoomId): TokenStore {
    return {
      read: () => this.store.readJson(tokensName(room), isChain),
      write: (tokens) => {
        this.store.write(tokensName(room), JSON.stringify(tokens))
        const kept = this.kept.find(({ token }) => token === tokens.token)
        if (kept !== undefined) this.keep({ ...kept, tokens })
      }
    }
  }

  /** The seats that this browser's tabs have used, including closed tabs. */
  get kept(): ReadonlyArray<KeptSeats.KeptSeat> {
    return this.lasting?.readJson("seats", isKept) ?? []
  }

  keep(seat: KeptSeats.KeptSeat): void {
    this.lasting?.write("seats", JSON.stringify(KeptSeats.including(this.kept, seat)))
  }

  drop(token: SeatToken): void {
    this.lasting?.write("seats", JSON.stringify(KeptSeats.without(this.kept, token)))
  }
}
