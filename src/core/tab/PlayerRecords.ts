/**
 * Who plays at which tab. A seat's `node` only names the replica that serves it, so each tab claims its own seats on its
 * card. The records outlast a tab's absence, during which its player keeps a name and can be removed.
 */
import type { PeerId } from "../../protocol/Ids.ts"
import type { MemberList } from "../../protocol/Members.ts"
import { claimsMax, type PlayerRecord, type SeatClaim } from "../../protocol/Party.ts"
import type { Person } from "./Joining.ts"

const isSameSeat = (a: SeatClaim, b: Pick<SeatClaim, "room" | "tokenHash">): boolean =>
  a.room === b.room && a.tokenHash === b.tokenHash

export class PlayerRecords {
  private readonly records: Map<PeerId, PlayerRecord>

  constructor(stored: ReadonlyArray<readonly [PeerId, PlayerRecord]>) {
    this.records = new Map(stored)
  }

  get stored(): ReadonlyArray<readonly [PeerId, PlayerRecord]> {
    return [...this.records]
  }

  of(id: PeerId): PlayerRecord {
    return this.records.get(id) ?? { name: null, queued: null }
  }

  update(id: PeerId, change: Partial<PlayerRecord>): void {
    this.records.set(id, { ...this.of(id), ...change })
  }

  /** Forgets all but these members. */
  keep({ members }: MemberList): void {
    const ids = new Set(members.map(({ peerId }) => peerId))
    for (const id of this.records.keys()) if (!ids.has(id)) this.records.delete(id)
  }

  /** Adds a claim, unless it only repeats the tab's latest one. */
  claim(id: PeerId, claim: SeatClaim): void {
    const latest = this.seatsOf(id)?.at(-1)
    if (latest && isSameSeat(latest, claim) && latest.seat === claim.seat && latest.name === claim.name) return
    const others = (this.of(id).seats ?? []).filter((one) => !isSameSeat(one, claim))
    this.update(id, { seats: [...others, claim].slice(-claimsMax) })
  }

  /** The seats that no other tab has taken over since. Undefined for a node without a card, whose seats are those at it. */
  seatsOf(id: PeerId): ReadonlyArray<SeatClaim> | undefined {
    const all = [...this.records.values()]
    return this.of(id).seats?.filter((claim) =>
      !all.some(({ seats }) => seats?.some((other) => other.atMs > claim.atMs && isSameSeat(other, claim)))
    )
  }

  /** The tab that has claimed this seat last, or null if none has. */
  holderOf(seat: Pick<SeatClaim, "room" | "tokenHash">): PeerId | null {
    const claims = [...this.records].flatMap(([id, { seats = [] }]) =>
      seats.filter((claim) => isSameSeat(claim, seat)).map(({ atMs }) => ({ id, atMs }))
    )
    return claims.sort((a, b) => b.atMs - a.atMs)[0]?.id ?? null
  }

  nameOf(id: PeerId): string | null {
    return this.seatsOf(id)?.at(-1)?.name ?? this.of(id).name
  }

  people({ members }: MemberList): ReadonlyArray<Person> {
    return members.map(({ isModerator, isOnline, isSelf, name: node, peerId: id }) => ({
      id,
      node,
      name: this.nameOf(id),
      queued: isOnline ? this.of(id).queued : null,
      seats: this.seatsOf(id)?.map(({ room, seat }) => ({ room, seat })),
      isSelf,
      isOnline,
      isModerator
    }))
  }
}
