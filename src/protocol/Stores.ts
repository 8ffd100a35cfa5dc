/**
 * The stores of a storage. Backups, restores, stops, erasures, rehearsals and the check for a renamed game each have a
 * `ByStore` table, so a new store does not compile until all of them handle it.
 */
import { Schema } from "effect"

/** In the order of a restore. The players come before the rooms, because a room delivers its waiting results at once. */
export const storeNames = ["players", "replays", "rooms"] as const
export const StoreName = Schema.Literal(...storeNames)
export type StoreName = typeof StoreName.Type

export type ByStore<A> = Readonly<Record<StoreName, A>>

/** The first field of a store's lines in a backup. Each `entry` line is one player, replay or room, and `part` lines belong to one. */
const markers: ByStore<{ readonly entry: string; readonly part: string | null }> = {
  players: { entry: "hostlessPlayer", part: "hostlessKeys" },
  replays: { entry: "hostlessReplay", part: "hostlessPiece" },
  rooms: { entry: "hostlessRoom", part: null }
}

const markerOf = (line: string): string | undefined => /^\{"(hostless\w+)"/.exec(line)?.[1]

export const isEntry = (store: StoreName, line: string): boolean => markerOf(line) === markers[store].entry

/** Undefined if the line belongs to no store. */
export const storeOf = (line: string): StoreName | undefined => {
  const marker = markerOf(line)
  return storeNames.find((store) => marker === markers[store].entry || marker === markers[store].part)
}

/** The members of a server file that say who a player is. */
export const signIns = ["guests", "onAuth"] as const
export const SignIns = Schema.Array(Schema.Literal(...signIns)).pipe(Schema.maxItems(signIns.length))
export type SignIn = typeof signIns[number]
