/** Lets a node refuse links to a cluster that has the same name as its own but was founded separately. */
import { Context } from "effect"
import type { Introduction } from "../../../protocol/Handshake.ts"

export interface AffiliationService {
  /** What this node adds to its introduction. */
  readonly introduce: () => Pick<Introduction, "founding" | "fingerprint">
  /** Returns the reason to refuse a node, or null. */
  readonly judge: (other: Introduction) => string | null
  /** Called when either side has refused a link for that reason. */
  readonly onRefusal?: (detail: string) => void
}

/** By default a node links with every node of its cluster's name. */
export class Affiliation extends Context.Reference<Affiliation>()("hostless/Affiliation", {
  defaultValue: (): AffiliationService => ({ introduce: () => ({}), judge: () => null })
}) {}
