/** Checks seat tokens, and works out what a node must send to move a player's seat. See `protocol/SeatTokens`. */
import { sha256 } from "@noble/hashes/sha2.js"
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js"
import type { Account } from "../../protocol/Account.ts"
import type { SeatRecord } from "../../protocol/Event.ts"
import type { PeerId, SeatToken, TokenHash } from "../../protocol/Ids.ts"
import type { TakeSeat } from "../../protocol/Input.ts"
import type { Renewal } from "../../protocol/SeatTokens.ts"

export const digest = (text: string): string => bytesToHex(sha256(utf8ToBytes(text)))

/** Hashes a seat token. Rooms store only the hash. */
export const hashToken = (token: SeatToken): TokenHash => digest(token) as TokenHash

/** Revealing the result reveals neither the first token nor the result for another salt. */
const derived = (first: SeatToken, salt: string): SeatToken =>
  digest(`hostless seat token ${first} ${salt}`).slice(0, 32) as SeatToken

/** The token that names an account's seat in every room. It proves nothing, because only `account` moves that seat. */
export const tokenOfAccount = ({ id }: Pick<Account, "id">): SeatToken =>
  digest(`hostless account ${id}`).slice(0, 32) as SeatToken

/** Whether `proof` is the seat's current token. A seat from an earlier release still has its first one. */
export const proves = (proof: SeatToken | undefined, { current, tokenHash }: SeatRecord): boolean =>
  proof !== undefined && hashToken(proof) === (current?.hash ?? tokenHash)

export const isGuest = (account: Pick<Account, "id"> | undefined): boolean => account?.id.startsWith("guest:") ?? true

/** Whether an account can adopt the seat. Anybody can work out the first token of a guest's id, so that is no proof. */
export const isGuestSeat = ({ account, current }: SeatRecord): boolean =>
  account === undefined || (isGuest(account) && current !== undefined)

/** The tokens that a player has presented to this node. */
export class Claim {
  /** The hash of the first token, which names the seat. */
  readonly tokenHash: TokenHash
  private readonly nextHash: TokenHash | undefined
  private readonly byHash: ReadonlyMap<TokenHash, SeatToken>
  /** Where `recordAmong` last found the seat. */
  private index = 0

  constructor(private readonly first: SeatToken, renewal: Renewal | undefined, private readonly account?: Account) {
    const tokens = renewal === undefined ? [] : [renewal.next, ...renewal.earlier]
    this.tokenHash = hashToken(first)
    this.nextHash = renewal && hashToken(renewal.next)
    this.byHash = new Map(tokens.map((token) => [hashToken(token), token]))
  }

  /** The seat that the first token names. Every player looks for it in every tick, and it seldom moves. */
  recordAmong(seats: ReadonlyArray<SeatRecord>): SeatRecord | undefined {
    if (seats[this.index]?.tokenHash !== this.tokenHash) {
      this.index = seats.findIndex(({ tokenHash }) => tokenHash === this.tokenHash)
    }
    return seats[this.index]
  }

  /** The seat that this player `owns`. */
  ownedAmong(seats: ReadonlyArray<SeatRecord>): SeatRecord | undefined {
    const record = this.recordAmong(seats)
    return record !== undefined && this.owns(record) ? record : undefined
  }

  /** Whether the seat is this player's, and has not moved on with a token that the player lacks. */
  owns({ current, tokenHash }: SeatRecord): boolean {
    return tokenHash === this.tokenHash
      && (current === undefined || current.salt !== undefined || this.byHash.has(current.hash))
  }

  /** Whether the seat is at `node` and its token needs no replacing. */
  hasArrived({ current, node: at }: SeatRecord, node: PeerId): boolean {
    return at === node && (this.nextHash === undefined || current === undefined || current.hash === this.nextHash)
  }

  /**
   * The fields of a `take-seat` from `node`, whose replica shows the seat as `record`. `salt` is fresh random hex. The
   * current token is revealed only if the request replaces it, because a committed game logs every request.
   */
  request(
    record: SeatRecord | undefined,
    node: PeerId,
    salt: string
  ): Pick<typeof TakeSeat.Type, "account" | "next" | "proof" | "replaces" | "tokenHash"> {
    const { account, first, nextHash, tokenHash } = this
    const next = nextHash === undefined ? { hash: hashToken(derived(first, salt)), salt } : { hash: nextHash }
    if (account !== undefined) {
      return { tokenHash, next, account, ...(record?.current && { replaces: record.current.hash }) }
    }
    const proof = record === undefined || this.hasArrived(record, node) ? undefined : this.proofFor(record)
    return { tokenHash, next, ...(proof !== undefined && { proof }) }
  }

  /** The current token of the guest's seat that these tokens hold, if there is one. */
  guestProof(seats: ReadonlyArray<SeatRecord>): SeatToken | undefined {
    return seats.filter(isGuestSeat).flatMap((record) => {
      const proof = this.proofFor(record)
      return proves(proof, record) ? [proof] : []
    })[0]
  }

  /** Whether these tokens include the seat's current one, regardless of its owner. */
  holds(record: SeatRecord): boolean {
    return proves(this.proofFor(record), record)
  }

  private proofFor({ current }: SeatRecord): SeatToken | undefined {
    if (current === undefined) return this.first
    return current.salt === undefined ? this.byHash.get(current.hash) : derived(this.first, current.salt)
  }
}
