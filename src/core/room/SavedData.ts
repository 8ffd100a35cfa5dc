/** Reads a player's record in the terms of the present rules. */
import type { PlayerRecord, Skill } from "../../protocol/Players.ts"
import { check } from "../data/ClientValues.ts"
import type { PlayerRules } from "./Rules.ts"

/** The defaults of `openskill`. Stored ratings depend on them. */
export const firstSkill: Skill = { mu: 25, sigma: 25 / 3 }

/** The number that players see. It begins at 1,000. */
export const ratingOf = ({ mu }: Skill = firstSkill): number => Math.round(40 * mu) + 0

/** A copy of the value in normal form. Throws unless it may be saved. */
export const checkedSaved = ({ Saved }: PlayerRules, value: unknown): unknown => {
  if (Saved === undefined) throw new TypeError("This game defines no Saved.")
  const checked = check("saved data", value, Saved)
  if (typeof checked === "string") throw new TypeError(checked)
  return checked.value
}

/** The problem of plain data that is too large to be saved. Null for any other value. */
export const sizeProblemOf = (value: unknown): string | null => {
  const checked = check("saved data", value, undefined)
  return typeof checked === "string" && typeof check("saved data", value, undefined, Infinity) !== "string"
    ? checked
    : null
}

/** A copy of the data after its migrations, or of the defaults. Throws if these rules cannot read it. */
export const savedOf = (rules: PlayerRules, saved: PlayerRecord["saved"]): unknown => {
  const { defaults, migrations } = rules
  if (saved === undefined) return checkedSaved(rules, defaults)
  if (saved.format > migrations.length) {
    throw new RangeError(
      `The saved data has been through ${saved.format} savedMigrations, but these rules have only ${migrations.length}.`
    )
  }
  const copy = structuredClone(saved.value)
  return checkedSaved(rules, migrations.slice(saved.format).reduce((value, migrate) => migrate(value), copy))
}
