/**
 * Checks the invariants of the core state machines after every step. It is off by default because a check costs more
 * than the step. The simulator turns it on and reports every violation.
 */
import { Context } from "effect"

export interface InvariantsService {
  /** Called after each step. `broken` returns the invariants that `state` violates. Must be fast and must not throw. */
  readonly check: <S>(core: string, broken: (state: S) => ReadonlyArray<string>, state: S) => void
}

export class Invariants extends Context.Reference<Invariants>()("hostless/Invariants", {
  defaultValue: (): InvariantsService => ({ check: () => {} })
}) {}
