/** Identifies a game's rules, and tells whether they may run a room. */
import type { RoomSnapshot as RoomState } from "../../protocol/Event.ts"
import type { RulesId } from "../../protocol/RulesId.ts"
import { gameShape } from "../data/Shape.ts"
import { sourceOf } from "./faults/Revision.ts"

export type Identified = Parameters<typeof gameShape>[0] & { readonly version: number; readonly migrations?: object }

/** It hashes the game's schemas, so keep the result. */
export const rulesOf = (game: Identified): RulesId => {
  const { migrations = {}, version } = game
  const fingerprint = sourceOf(game)?.fingerprint
  return {
    version,
    oldest: Math.min(version, ...Object.keys(migrations).map(Number)),
    shape: gameShape(game),
    ...(fingerprint !== undefined && { fingerprint })
  }
}

const agree = <A>(a: A | undefined, b: A | undefined): boolean => a === undefined || b === undefined || a === b

/** Whether each may apply the events that the other has ordered. */
export const isSame = (a: RulesId, b: RulesId): boolean =>
  a.version === b.version && agree(a.shape, b.shape) && agree(a.fingerprint, b.fingerprint)

/** Whether migrations lead from one to the other. Unrelated rules keep their rooms apart. */
export const isRelated = (a: RulesId, b: RulesId): boolean => a.oldest <= b.version && b.oldest <= a.version

/** Whether these rules may run and show the room. A room that names none comes from a peer with the same version and schemas. */
export const mayRun = (own: RulesId, { rules, stranded }: Pick<RoomState, "rules" | "stranded">): boolean =>
  stranded === undefined && (rules === undefined || isSame(own, rules))

/** The rules whose schemas the room's state has. */
export const originOf = ({ rules, stranded }: RoomState): RulesId | undefined => stranded?.rules ?? rules

export const describe = ({ fingerprint, version }: RulesId): string =>
  `version ${version}${fingerprint === undefined ? "" : ` (${fingerprint.slice(0, 8)})`}`
