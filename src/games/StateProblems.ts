/** Explains why other nodes could not take over a game's state. */
import { findNotPlain, statePath } from "../core/data/Plain.ts"
import { bodyBytesMax, encodeBody } from "../protocol/Frame.ts"
import { schemaProblem, withoutValue } from "../protocol/SchemaProblem.ts"
import { stateGuard } from "../protocol/Validation.ts"
import { hasSecrets } from "../protocol/View.ts"
import type { AnyGame } from "./Game.ts"

/** Returns a check that names the first value that is not plain data or that `State` refuses, or else returns null. */
export const contentCheck = (
  game: Pick<AnyGame, "hasSecrets" | "PrivateView" | "State">
): (state: unknown) => string | null => {
  const { State } = game
  const isState = stateGuard(State)
  return (state) => {
    const found = findNotPlain(state)
    if (found !== null) return `${statePath(found.path)} is ${found.what}, which is not plain data`
    try {
      if (isState(state)) return null
      const problem = `the state does not match the State schema: ${schemaProblem(State, state)}`
      return hasSecrets(game) ? withoutValue(problem) : problem
    } catch (thrown) {
      return `a filter of the State schema threw ${thrown}`
    }
  }
}

/** The size of plain data in a snapshot. */
export const sizeOf = (state: unknown): number => encodeBody(state, "msgpack").length

/** A snapshot must fit into one message, together with the message's other fields. */
export const snapshotBytesMax = bodyBytesMax - 1024

const mebibyte = 1024 * 1024

/** Formats a size for a message that compares it with the limit. */
export const againstLimit = (bytes: number): string =>
  `${(bytes / mebibyte).toFixed(2)} MiB, and the limit is ${bodyBytesMax / mebibyte} MiB`
