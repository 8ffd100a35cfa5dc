/** The checks that the commands and `attach` make before a server starts. */
import { Effect } from "effect"
import { dataOf } from "../../core/host/SignIn.ts"
import type { AnyGame } from "../../games/Game.ts"
import type { ServerHooks } from "../../services/backend/ServerHooks.ts"
import { DetailedError } from "../../services/node/DetailedError.ts"

/** The program cannot start as requested. `detail` says why, and what to do. */
export class StartError extends DetailedError<StartError>()("StartError", {}) {}

/** Why the hooks do not fit the game, or null. */
export const hooksProblem = (
  { AccountData, Effect, match, name, remembers }: AnyGame,
  { guests, onAuth, onEffect, onMatchEnd }: ServerHooks
): string | null => {
  if (Effect !== undefined && onEffect === undefined) {
    return `${name} has effects, but nothing would handle them. Add --server with a file that has onEffect.`
  }
  if (Effect === undefined && onEffect !== undefined) {
    return `The server file has onEffect, but ${name} has no Effect schema. For the results of matches, use onMatchEnd.`
  }
  const data = guests ? dataOf(guests === true ? undefined : guests.data, AccountData) : null
  if (typeof data === "string") {
    return `A guest's data must match the AccountData schema of ${name}. Set it in the server file, as guests: { data }.`
  }
  if (guests && onAuth !== undefined && remembers?.Saved !== undefined && remembers.merge === undefined) {
    return `${name} has Saved, and the server file has guests and onAuth, so a guest can sign in to an account that has data too. `
      + "Say how the two merge, in the game: mergeSaved: (saved, guest) => { saved.wins += guest.wins }. "
      + "Adding also adds whatever a new guest gets for free, so subtract that, or take the larger value."
  }
  return match === undefined && remembers === undefined && onMatchEnd !== undefined
    ? `The server file has onMatchEnd, but ${name} has no matches. Let its rules emit an effect instead.`
    : null
}

/** For a process that does not store its key. A private cluster derives the key from its invitation. */
export const warnIfKeyChanges = (
  { invitation, key }: { readonly invitation?: unknown; readonly key?: string | undefined }
): Effect.Effect<void> =>
  (key ?? invitation) !== undefined ? Effect.void : Effect.logWarning(
    "GAME_KEY is not set, so the players' key changes at every start and differs between servers. Links and open pages "
      + "will stop working. Give all servers the same GAME_KEY, from \"openssl rand -hex 16\"."
  )
