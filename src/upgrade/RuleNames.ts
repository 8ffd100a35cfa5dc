/** Suspensions and recordings of 0.6.0 and earlier name a failed rule as `define` did. */

const namesToday: ReadonlyMap<string, string> = /* @__PURE__ */ new Map([
  ["initial", "setup"],
  ["onAction", "moves"],
  ["onDeadline", "timers"],
  ["onLobbyAction", "moves"],
  ["onSpectatorAction", "moves"],
  ["outcome", "scores"]
])

/** A failure that needs no change is returned as it is. */
export const withRuleName = <Failure extends { readonly rule: string }>(failure: Failure): Failure => {
  const rule = namesToday.get(failure.rule)
  return rule === undefined ? failure : { ...failure, rule }
}
