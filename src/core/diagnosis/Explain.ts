/** Puts diagnoses and routes into words. */
import type { Diagnosis } from "../../protocol/Diagnosis.ts"
import { readable } from "../../protocol/Ids.ts"
import type { Wording } from "./English.ts"

export interface Explanation extends Diagnosis {
  /** What happened, in one sentence for each cause. */
  readonly message: string
  /** What the player or the game's developer can do about it. */
  readonly advice: string
}

const entryOf = <A>(table: Readonly<Record<string, A>>, key: string): A | undefined =>
  Object.hasOwn(table, key) ? table[key] : undefined

/** A cause from a later release is shown as its code. */
export const explain = (diagnosis: Diagnosis, wording: Wording): Explanation => {
  const sentences = diagnosis.causes.map((cause) => entryOf(wording.causes, cause)?.[0] ?? `(${readable(cause)})`)
  return {
    ...diagnosis,
    message: [...diagnosis.peer === null ? [] : [wording.cannotConnect(readable(diagnosis.peer))], ...sentences].join(
      " "
    ),
    advice: entryOf(wording.causes, diagnosis.code)?.[1] ?? ""
  }
}

/** The whole explanation as one paragraph. */
export const paragraphOf = (diagnosis: Diagnosis, wording: Wording): string => {
  const { advice, message } = explain(diagnosis, wording)
  return `${message} ${advice}`.trimEnd()
}

/** `via` is the name of the player who relays the link, if that is known. */
export const routeText = (route: string, via: string | null, wording: Wording): string =>
  via === null ? entryOf(wording.routes, route) ?? readable(route) : wording.through(via)

/** Whether the players in a tab's game need this diagnosis. Another version has its own notice, and a lock is on purpose. */
export const concernsPlayers = (code: string): boolean => code !== "other-version" && code !== "not-admitted"
