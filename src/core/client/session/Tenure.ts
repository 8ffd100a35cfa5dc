/**
 * Decides whether a client has been superseded, and what its node has to ask the host for.
 *
 * Without an account, the seat's tokens decide. An account needs no token, so the player's own request takes the seat from
 * any device. From then on, the client is superseded if the seat has another token in a log that includes its grant. A log
 * without the grant is merely behind, or has lost that event with its host.
 */
import type { SeatRecord } from "../../../protocol/Event.ts"
import type { PeerId, TokenHash } from "../../../protocol/Ids.ts"
import type { TakeSeat } from "../../../protocol/Input.ts"
import type { Grant } from "../../../protocol/SeatTokens.ts"
import * as Aliases from "../../room/Aliases.ts"
import { contains, type RoomState } from "../../room/Room.ts"
import { Claim, hashToken, isGuest, isGuestSeat } from "../../room/SeatTokens.ts"
import type { Player } from "./State.ts"

type Request = ReturnType<Claim["request"]> & Pick<typeof TakeSeat.Type, "alias">

export class Tenure {
  readonly claim: Claim
  grant: Grant | undefined
  /** Whether the player's own request is still to be met. */
  private isRequestPending: boolean
  /** The token that the seat had before this client's, if this node has seen it. */
  private replaced: TokenHash | undefined

  constructor(private readonly player: Player) {
    this.claim = new Claim(player.token, player.renewal, player.account)
    this.grant = player.retry?.grant
    this.isRequestPending = player.retry === undefined
  }

  /** Whether the account would take over a seat that it has had as a guest. */
  get adopts(): boolean {
    return this.keepsSeat || (this.player.aliases ?? []).length > 0
  }

  private get keepsSeat(): boolean {
    return this.player.keepsSeat === true && !isGuest(this.player.account)
  }

  /** Whether the client's tokens entitle the account to this seat. A server with `guests` knows whose each guest's seat is. */
  private mayProve(record: SeatRecord): boolean {
    return this.keepsSeat && isGuestSeat(record) && (this.player.aliases === undefined || record.account === undefined)
  }

  private seatsOfAliases(state: RoomState | null): ReadonlyArray<SeatRecord> {
    const { account, aliases } = this.player
    return state?.ended === false && account && aliases ? Aliases.seatsOf(state, account.id, aliases) : []
  }

  /** Whether the client has only come to give up a seat, and there is none. */
  private hasNothingToLeave(state: RoomState | null): boolean {
    return this.player.retry?.isLeaving === true && this.recordIn(state) === undefined &&
      this.seatsOfAliases(state).length === 0
  }

  recordIn(state: RoomState | null): SeatRecord | undefined {
    return state?.ended === false ? this.claim.recordAmong(state.seats) : undefined
  }

  /** Call it at every look. Returns whether the client has to be seated again, because its grant is new or has been lost. */
  observe(state: RoomState | null): boolean {
    const record = this.player.account && this.recordIn(state)
    if (state === null || record === undefined) return false
    if (!this.claim.owns(record)) {
      if (this.isRequestPending) this.replaced = record.current?.hash
      return true
    }
    this.isRequestPending = false
    if (this.grant?.holder === record.tokenHash && contains(state, this.grant)) return false
    this.grant = { reign: state.reign, seq: state.seq, holder: record.tokenHash }
    return true
  }

  isSuperseded(state: RoomState | null): boolean {
    const { claim, grant, isRequestPending, player, replaced } = this
    if (state === null || state.ended) return false
    const record = this.recordIn(state)
    if (this.hasNothingToLeave(state)) return grant === undefined || contains(state, grant)
    if (record === undefined) {
      return !isRequestPending && state.seats.some(({ aliases }) => aliases?.includes(claim.tokenHash))
    }
    if (claim.owns(record)) return false
    if (player.account === undefined) return true
    if (player.retry?.isSearch && !player.retry.isLeaving && grant === undefined) return record.awaySince === null
    const isThirdToken = replaced !== undefined && replaced !== record.current?.hash
    return !isRequestPending && (grant === undefined || contains(state, grant) || isThirdToken)
  }

  /** Whether a retry would take a second seat, because its client has signed in as somebody else since it got the first. */
  hasChangedAccount(state: RoomState | null): boolean {
    const { adopts, claim, grant, player: { clientToken, renewal, retry } } = this
    if (retry === undefined || clientToken === undefined || this.recordIn(state) !== undefined) return false
    if (state === null) return !adopts && (grant?.holder ?? claim.tokenHash) !== claim.tokenHash
    const own = new Claim(clientToken, renewal)
    const ofAliases = this.seatsOfAliases(state)
    return !state.ended &&
      state.seats.some((record) => own.holds(record) && !this.mayProve(record) && !ofAliases.includes(record))
  }

  /** The fields of a `take-seat`. Null if it would seat a client that is leaving. */
  request(state: RoomState | null, node: PeerId, salt: string): Request | null {
    const { account, aliases, clientToken, renewal } = this.player
    const record = this.recordIn(state)
    if (this.hasNothingToLeave(state)) return null
    const request = this.claim.request(record, node, salt)
    if (record !== undefined || clientToken === undefined) return request
    const own = new Claim(clientToken, renewal)
    const isOpen = state?.ended === false
    const guest = isOpen && account && aliases && Aliases.knownIn(state, account.id, aliases, (one) => own.holds(one))
    if (guest) return { ...request, account: { ...account, guest } }
    if (!this.keepsSeat && !isGuest(account)) return request
    const proof = isOpen && own.guestProof(state.seats.filter((one) => this.mayProve(one)))
    return proof ? { ...request, proof } : { ...request, alias: hashToken(clientToken) }
  }
}
