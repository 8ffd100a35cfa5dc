/** `--per-address WHAT=N`: a node's quotas for each remote address. */
import { Options } from "@effect/cli"
import { further } from "../core/admission/Allowances.ts"
import { plainSpelling } from "../core/text/Typed.ts"
import { type PerAddress, usual } from "../services/AddressLimits.ts"
import * as OptionChecks from "./OptionChecks.ts"

const most = 10_000
const defaults = { ...usual, ...further }
const names = Object.keys(defaults) as ReadonlyArray<keyof PerAddress>

const limit = (text: string): readonly [keyof PerAddress, number] | null => {
  const [, name, digits] = /^([a-z]+)=(\d{1,5})$/.exec(plainSpelling(text)) ?? []
  const known = names.find((one) => one === name)
  const count = Number(digits)
  return known === undefined || count < 1 || count > most ? null : [known, count]
}

export const option: Options.Options<Partial<PerAddress>> = OptionChecks.parsedOption(
  Options.repeated(Options.text("per-address")).pipe(
    Options.withPseudoName("WHAT=N"),
    Options.withDescription(
      `a quota for each remote address and account; repeatable (default: ${
        names.map((name) => `${name}=${defaults[name]}`).join(", ")
      })`
    )
  ),
  (texts) => {
    const given = texts.map(limit).filter((one) => one !== null)
    return given.length === texts.length ? Object.fromEntries(given) : null
  },
  (texts) =>
    `--per-address takes one of ${names.join(", ")} and a number up to ${most}, such as seats=30, not ${
      JSON.stringify(texts.find((text) => limit(text) === null)!.slice(0, 60))
    }.`
)
