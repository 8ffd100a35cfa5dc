/** The effects of moderation actions. Pure, so a host and a committed log reach the same decisions. */
import type { EventOf, RoomSnapshot as RoomState, SeatRecord } from "../../protocol/Event.ts"
import type { SeatId, Seq, TokenHash } from "../../protocol/Ids.ts"
import type { SeatRefusal } from "../../protocol/Input.ts"
import { barredMax, type Measure, type Moderation, type ModerationView } from "../../protocol/Moderation.ts"
import { wasBarredEarlier, withBarredEarlier } from "./Bans.ts"
import { phaseOf } from "./Phase.ts"

/** The moderator of a room that has none. No secret has this hash. */
export const nobody = "0".repeat(64) as TokenHash

/** The initial moderation state. */
export const begun = (moderator: TokenHash): Moderation => ({
  moderator,
  isLocked: false,
  muted: [],
  barred: [],
  last: null
})

const seatOf = (state: RoomState, seat: SeatId): SeatRecord | undefined => state.seats.find((one) => one.seat === seat)

/** Whether the room is already in the state that the action asks for. */
export const holds = (state: RoomState, measure: Measure): boolean => {
  const { moderation } = state
  switch (measure._tag) {
    case "lock":
      return moderation?.isLocked === measure.on
    case "mute":
      return moderation?.muted.includes(measure.seat) === measure.on
    case "rename":
      return seatOf(state, measure.seat)?.profile.name === measure.name
    case "remove":
      return seatOf(state, measure.seat) === undefined
    case "close":
      return !phaseOf(state).isOpen
  }
}

type Draft = Omit<EventOf<"moderated">, "seq"> | Omit<EventOf<"ended">, "seq">

/**
 * The events that an action produces. There are none if `moderator` is the wrong hash or the action would change
 * nothing.
 */
export const drafts = (state: RoomState, moderator: TokenHash, measure: Measure): ReadonlyArray<Draft> => {
  if (state.moderation?.moderator !== moderator || holds(state, measure)) return []
  if ("seat" in measure && seatOf(state, measure.seat) === undefined) return []
  return measure._tag === "close" ? [{ _tag: "ended", why: "closed" }] : [{ _tag: "moderated", measure }]
}

/** The moderation state after an action. `state` is the room before it. */
export const after = (moderation: Moderation, state: RoomState, measure: Measure, seq: Seq): Moderation => {
  const record = "seat" in measure ? seatOf(state, measure.seat) : undefined
  const last = { seq, measure, name: record?.profile.name ?? null }
  // Drop the mutes of seats that no longer exist.
  const muted = moderation.muted.filter((seat) => seatOf(state, seat) !== undefined)
  switch (measure._tag) {
    case "lock":
      return { ...moderation, muted, last, isLocked: measure.on }
    case "mute": {
      const others = muted.filter((seat) => seat !== measure.seat)
      return { ...moderation, last, muted: measure.on ? [...others, measure.seat].sort((a, b) => a - b) : others }
    }
    case "remove":
      return { ...moderation, last, muted: muted.filter((seat) => seat !== measure.seat) }
    case "rename":
    case "close":
      return { ...moderation, muted, last }
  }
}

/** Bars the seat's player, under every name with which they have held it. */
export const barring = <State extends RoomState & { readonly moderation: Moderation }>(
  state: State,
  { aliases, tokenHash }: SeatRecord
): State => {
  const barred = [...state.moderation.barred, tokenHash]
  const barredAliases = [...state.barredAliases ?? [], ...aliases ?? []]
  const next = {
    ...state,
    moderation: { ...state.moderation, barred: barred.slice(-barredMax) },
    ...(aliases && { barredAliases: barredAliases.slice(-barredMax) })
  }
  return withBarredEarlier(next, [...barred.slice(0, -barredMax), ...barredAliases.slice(0, -barredMax)])
}

/** Why moderation denies this token a new seat, or null if it does not. */
export const refusalOf = (
  state: RoomState,
  tokenHash: TokenHash,
  alias?: TokenHash
): Extract<SeatRefusal, "locked" | "removed"> | null => {
  const { banned = [], barredAliases = [], moderation } = state
  const latest = new Set([...moderation?.barred ?? [], ...barredAliases, ...banned])
  const isBarred = [tokenHash, ...alias === undefined ? [] : [alias]].some((hash) =>
    latest.has(hash) || wasBarredEarlier(state, hash)
  )
  return isBarred ? "removed" : moderation?.isLocked === true ? "locked" : null
}

export const view = ({ isLocked, last, muted }: Moderation): ModerationView => ({ isLocked, last, muted })
