/** Warns about options that `connect` does not have. In JavaScript, nothing else would report a misspelt one. */
import type { ConnectOptions } from "./connect.ts"

const known: Readonly<Record<keyof ConnectOptions, true>> = {
  aheadMsMax: true,
  autoJoin: true,
  budgetMs: true,
  code: true,
  color: true,
  create: true,
  game: true,
  key: true,
  name: true,
  onCheck: true,
  options: true,
  predicts: true,
  quickMatch: true,
  room: true,
  signal: true,
  snapBeyond: true,
  spectate: true,
  storage: true,
  timeoutMs: true,
  token: true,
  track: true,
  transport: true,
  unlisted: true,
  url: true,
  WebSocket: true
}

/** This only warns, because an app may pass an object that also holds settings of its own. */
export const warnOfUnknown = (options: ConnectOptions): void => {
  for (const name of Object.keys(options)) {
    if (!Object.hasOwn(known, name)) console.warn(`hostless: connect() has no option "${name}", so it is ignored.`)
  }
}
