/** How much of each resource a client may hold: by account where there is one, under a ceiling for its address. */
import type { Source } from "./Source.ts"

export interface Holder extends Source {
  /** Set once the client has signed in. */
  account?: string
}

export interface Limit {
  readonly account: number
  readonly address: number
}

export const isSameHolder = (a: Holder, b: Holder): boolean =>
  a.account === b.account && (a.account !== undefined || a.name === b.name)

const add = (counts: Map<string, number>, key: string, units: number): void => {
  const count = (counts.get(key) ?? 0) + units
  if (count === 0) counts.delete(key)
  else counts.set(key, count)
}

/** Counts one resource. The local machine is exempt. */
export class Allowance {
  private readonly accounts = new Map<string, number>()
  private readonly addresses = new Map<string, number>()

  constructor(private readonly limit: Limit) {}

  /** The limit that keeps the holder from taking one more, or null. */
  refusal({ account, isHere, name }: Holder): keyof Limit | null {
    if (isHere) return null
    if (account !== undefined && (this.accounts.get(account) ?? 0) >= this.limit.account) return "account"
    return (this.addresses.get(name) ?? 0) >= this.limit.address ? "address" : null
  }

  /** Charges or refunds a unit, whatever the limits. */
  add({ account, isHere, name }: Holder, units: 1 | -1): void {
    if (isHere) return
    if (account !== undefined) add(this.accounts, account, units)
    add(this.addresses, name, units)
  }
}

export type Resource = "screens" | "seats" | "rooms" | "unlisted" | "sleeping" | "vacated" | "bots"

/** The default quotas beyond those in `AddressLimits.usual`. */
export const further = { unlisted: 16, sleeping: 64, bots: 8 }

export interface Settings {
  readonly usual: Readonly<Record<"screens" | "seats" | "rooms", number>>
  /** The operator's values, which hold for accounts and addresses alike. */
  readonly explicit: Partial<Readonly<Record<Resource, number>>>
  readonly capacity: Readonly<Record<"screens" | "rooms", number>>
  readonly hasAccounts: boolean
}

/** The defaults shrink with the node's capacity, so that one address cannot fill a small node. */
export const limitsOf = ({ capacity, explicit, hasAccounts, usual }: Settings): Readonly<Record<Resource, Limit>> => {
  const limit = (given: number | undefined, each: number, ceiling: number): Limit => ({
    account: given ?? each,
    address: given ?? (hasAccounts ? Math.max(each, ceiling) : each)
  })
  const rooms = (most: number): number => Math.max(usual.rooms, Math.min(most, Math.floor(capacity.rooms / 4)))
  const opened = Math.max(explicit.rooms ?? 0, explicit.unlisted ?? 0)
  return {
    screens: limit(explicit.screens, usual.screens, Math.min(256, Math.floor(capacity.screens / 2))),
    seats: limit(explicit.seats, usual.seats, 256),
    rooms: limit(explicit.rooms, usual.rooms, rooms(64)),
    unlisted: limit(explicit.unlisted ?? explicit.rooms, rooms(further.unlisted), rooms(128)),
    sleeping: limit(explicit.sleeping, Math.max(further.sleeping, opened), 1_024),
    vacated: limit(undefined, Math.max(rooms(64), opened), rooms(256)),
    bots: limit(explicit.bots, further.bots, 64)
  }
}
