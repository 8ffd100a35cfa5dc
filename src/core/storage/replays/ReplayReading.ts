/** Decides who may watch a replay from which seat, and picks a watcher's frames from the stored pieces. */
import { decodeBody } from "../../../protocol/Frame.ts"
import type { SeatId } from "../../../protocol/Ids.ts"
import type { SentFrame } from "../../../protocol/MatchReplay.ts"
import type { Piece, ReplayPlayer, StoredFrame } from "./ReplayRecorder.ts"

/** The hashes that a client has proved. */
export interface Credentials {
  /** The account, followed by its aliases. */
  readonly accounts: ReadonlyArray<string>
  readonly passes: ReadonlyArray<string>
  /** Set where guests have lasting accounts. A pass stays in the browser, so it must not open the replay of one who has signed out. */
  readonly trustsAccounts: boolean
}

export interface Openness {
  readonly anySeat: boolean
  readonly shareable: boolean
}

/** The seats that the client has played in, the one to prefer first. Of two aliases in one match, only one counts. */
export const ownSeats = (
  players: ReadonlyArray<ReplayPlayer>,
  { accounts, passes, trustsAccounts }: Credentials
): ReadonlyArray<SeatId> => {
  const account = accounts.find((hash) => players.some((one) => one.account === hash))
  const byAccount = players.filter((one) => one.account === account)
  const byPass = passes.flatMap((pass) =>
    players.filter((one) => one.pass === pass && !(trustsAccounts && one.account !== null))
  )
  return [...new Set([...byAccount, ...byPass].map(({ seat }) => seat))]
}

/** The seats that a client may watch from besides the shared view, or null if it may not watch at all. */
export const watchableSeats = (
  players: ReadonlyArray<ReplayPlayer>,
  own: ReadonlyArray<SeatId>,
  { anySeat, shareable }: Openness
): ReadonlyArray<SeatId> | null => {
  if (own.length === 0) return shareable ? [] : null
  return anySeat ? players.map(({ seat }) => seat) : own
}

/**
 * One chunk's frames for a seat. They end where a piece is missing, and before `next`, because the host that began that chunk has
 * undone any later ones. Throws if a piece is damaged.
 */
export const framesFor = (
  pieces: ReadonlyArray<Piece>,
  next: Pick<Piece, "seq" | "tick"> | null,
  seat: SeatId | null
): ReadonlyArray<SentFrame> => {
  const frames: Array<SentFrame> = []
  for (const { after, bytes } of pieces) {
    if (after !== (frames.at(-1)?.[0] ?? null)) break
    for (const [seq, tick, shared, own] of decodeBody(bytes) as ReadonlyArray<StoredFrame>) {
      if (next !== null && (seq >= next.seq || tick > next.tick)) return frames
      frames.push([seq, tick, shared, seat === null ? null : own[seat] ?? null])
    }
  }
  return frames
}
