/** A record's keys are strings, so a seat may come as 1 or as "1". Both name the same timer. */
export const isTimer = (timer: { readonly name: string; readonly key: unknown }, name: string, key: unknown): boolean =>
  timer.name === name && (timer.key === null || key === null ? timer.key === key : String(timer.key) === String(key))
