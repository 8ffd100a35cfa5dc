/** Identifies a timer. A record's keys are strings, so a seat may come as 1 or as "1". Both name the same timer. */
export const timerId = (name: string, key: unknown): string => `${name.length} ${name}${key === null ? "" : ` ${key}`}`

export const isTimer = (timer: { readonly name: string; readonly key: unknown }, name: string, key: unknown): boolean =>
  timer.name === name && timerId(name, timer.key) === timerId(name, key)
