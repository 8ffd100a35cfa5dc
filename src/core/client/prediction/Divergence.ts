/**
 * A client that cannot reproduce a state asks for the whole of it. If that keeps happening, it asks for a form of views that
 * depends less on its own copy of the rules.
 */
export interface Divergence {
  /** `differences` need only the rule `view`. `plain` views are MessagePack, and need no rule. */
  readonly form: "calls" | "differences" | "plain"
  /** The recent failures in this form, and the time of the last. */
  readonly failures: number
  readonly atMs: number
}

export const none: Divergence = { form: "calls", failures: 0, atMs: 0 }

const failuresMax = 3
const forgottenAfterMs = 60_000

/** `isWhole` is whether the unreadable view was a full one, so that asking for another would not help. */
export const failed = ({ atMs, failures, form }: Divergence, isWhole: boolean, nowMs: number): Divergence => {
  const recent = nowMs - atMs < forgottenAfterMs ? failures + 1 : 1
  if (recent < failuresMax && !isWhole) return { form, failures: recent, atMs: nowMs }
  return { ...none, form: form === "calls" && !isWhole ? "differences" : "plain" }
}

export const warning = (reason: string): string =>
  `this client cannot reproduce the host's state (${reason}), so it now receives differences, which take more bandwidth. `
  + "Check that both run the same deterministic rules, and that the State schema names every field."
