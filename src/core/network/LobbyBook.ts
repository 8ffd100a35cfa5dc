/**
 * The lobby's member list. Each newcomer gets the lowest free id, which determines its room and side. Time is passed
 * in.
 */
import { type Here, type LobbyMember, lobbyMembersMax, type LobbyPlace, type Side } from "../../protocol/Lobby.ts"

/** A member that is silent for this long is removed. */
export const goneAfterMs = 2_000
/** A newly started lobby assigns no new ids for this long, so that existing members can reclaim theirs. */
export const listenMs = 700

const sides: ReadonlyArray<Side> = ["left", "right", "top", "bottom"]
/** A member's starting distance from its edge, as a fraction of the field. */
const margin = 0.05

/**
 * The position for an id, with `seats` players per room. Opposite sides fill first, and players on one side are evenly
 * spaced.
 */
export const placeOf = (id: number, seats: number): LobbyPlace => {
  const seat = (id - 1) % seats
  const side = sides[seat % sides.length]!
  const onSide = Math.ceil((seats - seat % sides.length) / sides.length)
  const along = (Math.floor(seat / sides.length) + 1) / (onSide + 1)
  const across = side === "left" || side === "top" ? margin : 1 - margin
  const [x, y] = side === "left" || side === "right" ? [across, along] : [along, across]
  return { id, room: `room-${Math.floor((id - 1) / seats) + 1}`, side, x, y }
}

interface Entry {
  readonly member: LobbyMember
  heardAtMs: number
}

export class LobbyBook {
  private readonly entries = new Map<string, Entry>()

  /** `seats` is the number of players per room. */
  constructor(private readonly seats: number, private readonly beganAtMs: number) {}

  /** Processes a member's message. Returns whether the list changed. */
  hear({ id, key, leaves, name }: Here, nowMs: number): boolean {
    const known = this.entries.get(key)
    if (leaves) return this.entries.delete(key)
    if (known !== undefined) {
      known.heardAtMs = nowMs
      return false
    }
    const given = this.give(id, nowMs)
    if (given === null) return false
    this.entries.set(key, { member: { key, name, place: placeOf(given, this.seats) }, heardAtMs: nowMs })
    return true
  }

  /** Removes silent members. Returns whether the list changed. */
  expire(nowMs: number): boolean {
    const before = this.entries.size
    for (const [key, { heardAtMs }] of this.entries) if (nowMs - heardAtMs >= goneAfterMs) this.entries.delete(key)
    return this.entries.size < before
  }

  /** The members, sorted by id. */
  list(): ReadonlyArray<LobbyMember> {
    return Array.from(this.entries.values(), ({ member }) => member).sort((a, b) => a.place.id - b.place.id)
  }

  /**
   * Chooses a newcomer's id: its previous one if that is free, otherwise the lowest free one. Null if none can be
   * assigned yet.
   */
  private give(held: number | null, nowMs: number): number | null {
    const taken = new Set(Array.from(this.entries.values(), ({ member }) => member.place.id))
    if (held !== null && !taken.has(held)) return held
    if (nowMs - this.beganAtMs < listenMs) return null
    for (let id = 1; id <= lobbyMembersMax; id++) if (!taken.has(id)) return id
    return null
  }
}
