/** What the runners' lobbies mean for the admission of a gateway's clients. */
import type { RoomSummary } from "../../protocol/Session.ts"
import type { Client } from "../../services/GameClient.ts"

interface Lobby {
  readonly rooms: ReadonlyArray<RoomSummary>
  readonly needsAccounts?: true
}

export const lacksOnAuth = "the runners have onAuth, but this gateway has none: start it with the same --server"

export const of = (lobbies: ReadonlyMap<unknown, Lobby>): NonNullable<Client["runners"]> => ({
  rooms: () => [...lobbies.values()].flatMap(({ rooms }) => rooms),
  needAccounts: () => [...lobbies.values()].some(({ needsAccounts }) => needsAccounts)
})
