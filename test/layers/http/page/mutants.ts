/** Mutants of the trust in proxies. */
import { edit, type Mutant } from "../../../mutation/Mutant.ts"

const without = (lacks: string, from: string, to: string): Mutant<null> => (
  { lacks, edits: [edit("layers/http/Proxies.ts", from, to)], scenario: null, caughtBy: /^forged:/ }
)

export const mutants: ReadonlyArray<Mutant<null>> = [
  without("ignoring headers from outside the ranges", "(!has(proxy))", "(false)"),
  without("counting hops from the end", "chain.length - proxyHops", "proxyHops - 1"),
  without("ranges that narrow the hops", " && (proxies ?? []).length === 0", "")
]
