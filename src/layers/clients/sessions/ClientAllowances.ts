/** This node's allowances. It charges connections and guessed codes, and logs every kind of refusal. */
import { Effect, Record } from "effect"
import { loggable } from "../../../core/data/text/Thrown.ts"
import { Allowance, type Holder, limitsOf, type Resource } from "../../../core/network/admission/Allowances.ts"
import { LogLimiter } from "../../../core/network/admission/LogLimiter.ts"
import { Quota } from "../../../core/network/admission/Quota.ts"
import type { Source } from "../../../core/network/admission/Source.ts"
import { SourceBuckets } from "../../../core/network/admission/SourceBuckets.ts"
import type { FullCause } from "../../../protocol/Session.ts"
import { Accounts } from "../../../services/clients/Accounts.ts"
import { AddressLimits, type PerAddress, usual } from "../../../services/clients/AddressLimits.ts"
import { Capacity } from "../../../services/clients/Capacity.ts"
import { ServedClient } from "../../../services/clients/ServedClient.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import { Memory } from "../../../services/node/Memory.ts"
import { runner } from "../../../services/node/Supervisor.ts"

/** The minimum capacity for clients on this machine, however low the limit for remote ones. */
const ownLeast = 2_048
/** Wrong codes. The burst lets all clients reconnect at once, since a right code is refunded. */
const guesses = { perSecond: 0.2, atOnce: 20, accountsPerAddress: 4 }
/** Players who have a seat may exceed the limit on clients by this share. */
const marginShare = 0.5
/** Claims to a seat that turn out to be false. A player whose seat has expired makes one too. */
const falseClaims = { perSecond: 0.1, atOnce: 8 }

const configured = Effect.gen(function*() {
  const given = yield* AddressLimits
  const capacity = yield* Capacity
  const hasAccounts = (yield* Accounts) !== null
  const explicit: Partial<PerAddress> = given === usual ? {} : given.explicit ?? given
  return { capacity, explicit, hasAccounts, limits: limitsOf({ usual, explicit, capacity, hasAccounts }) }
})

/** What raises a node's limit, for the log. */
const options: Readonly<Record<string, string>> = {
  screens: "--max-screens",
  seats: "--max-screens",
  newcomers: "--max-screens",
  memory: "NODE_OPTIONS=--max-old-space-size"
}

/** The idle connections of one address. All of its clients may connect at once, and each is idle until its request is read. */
export const idleMax: Effect.Effect<number> = Effect.map(
  configured,
  ({ explicit, limits }) => explicit.idle ?? Math.max(usual.idle, limits.screens.address)
)

export const make = Effect.fnUntraced(function*(now: () => number) {
  const { capacity, hasAccounts, limits } = yield* configured
  const run = yield* runner("quota warnings")
  const allowances = Record.map(limits, (limit) => new Allowance(limit))
  const places = new Quota({
    each: limits.screens.address,
    strangers: capacity.screens,
    here: Math.max(capacity.screens, ownLeast)
  })
  const bucketsOf = (factor: number) => new SourceBuckets(factor * guesses.perSecond, factor * guesses.atOnce)
  const byAccount = bucketsOf(1)
  const byAddress = bucketsOf(hasAccounts ? guesses.accountsPerAddress : 1)

  const claims = new SourceBuckets(falseClaims.perSecond, falseClaims.atOnce)
  const margin = Math.ceil(marginShare * capacity.screens)
  const memory = yield* Memory
  const isShortOfMemory = (): boolean => memory.level() !== "enough"

  // A server that replaces another cannot count the seats that it holds, because their rooms sleep until somebody asks for them.
  // So at first, newcomers get only as many places as the margin has. That leaves a whole limit for the players who return.
  const { runners } = yield* ServedClient
  const returnsUntilMs = now() + (yield* ClusterConfig).seatKeptAfterRestartMs
  const newcomers = new Set<Holder>()
  const isEarly = ({ isHere }: Source): boolean => runners !== null && !isHere && now() < returnsUntilMs
  const isReserved = (source: Source): boolean =>
    isEarly(source) && newcomers.size >= margin && runners?.hasLostAny() === true
  const isAtLimit = (source: Source): boolean => places.refusal(source) === "all" || isReserved(source)

  const limiter = new LogLimiter()
  const report = (
    quota: Resource | "claims" | "codes" | "memory" | "newcomers",
    per: "account" | "address" | "node",
    { account, name }: Holder
  ): void => {
    const admitted = limiter.admit(`${quota} ${per} ${per === "node" ? "" : name}`, now())
    const option = per === "node" && (options[quota] ?? "--max-rooms")
    const fields = {
      quota,
      per,
      address: name,
      ...(account !== undefined && { account: loggable(account) }),
      ...(option && { option })
    }
    if (admitted !== null) run(Effect.annotateLogs(Effect.logWarning("quota reached"), { ...fields, ...admitted }))
  }

  /** Whether the holder may take one more. A refusal is logged. */
  const allows = (resource: Resource, holder: Holder, isNodeFull = false): boolean => {
    const per = isNodeFull ? "node" : allowances[resource].refusal(holder)
    if (per !== null) report(resource, per, holder)
    return per === null
  }

  const mayClaim = ({ name }: Source): boolean => claims.take(name, 1, now()) && claims.take(name, -1, now())

  /** Logs and returns why the node is full for this source. Null if it is not. */
  const whyFull = (source: Source): FullCause | null => {
    const refusal = places.refusal(source)
    if (refusal !== null) {
      report("screens", refusal === "each" ? "address" : "node", source)
      return refusal === "each" ? "address" : "clients"
    }
    const quota = isReserved(source) ? "newcomers" : isShortOfMemory() ? "memory" : null
    if (quota === null) return null
    report(quota, "node", source)
    return quota === "memory" ? "memory" : "clients"
  }

  return {
    allowances,
    allows,
    report,
    whyFull,
    isShortOfMemory,
    /** Whether the node's remaining places are only for players who have a seat. */
    isAtLimit,
    /** Whether the connection takes one of the places that newcomers get after a restart. */
    isNewcomer: (holder: Holder): boolean => isEarly(holder) && newcomers.has(holder) && runners?.hasLostAny() === true,
    /** The connection's player has turned out to have a seat already. */
    returned: (holder: Holder): void => void newcomers.delete(holder),
    /** What keeps even a player with a seat from connecting, or null. */
    marginRefusal: (source: Source): "address" | "node" | null => {
      const refusal = places.refusal(source, margin)
      if (refusal === "each" || !mayClaim(source)) return "address"
      return refusal === "all" || memory.level() === "spent" ? "node" : null
    },
    /** Whether a claim to a seat is still believed until it has been checked. */
    mayClaim,
    chargeFalseClaim: (source: Source): void => {
      if (!claims.take(source.name, 1, now()) || !mayClaim(source)) report("claims", "address", source)
    },
    /** Returns the connection's own holder, to which everything that it takes is charged. */
    connect: (source: Source): Holder => {
      const holder = { ...source }
      if (isEarly(source) && !isAtLimit(source)) newcomers.add(holder)
      places.take(source, margin)
      return holder
    },
    /** Names the connection's account. Returns false if that has too many connections. */
    identify: (holder: Holder, account: string): boolean => {
      if (holder.account !== undefined) return true
      if (!allows("screens", { ...holder, account })) return false
      holder.account = account
      allowances.screens.add(holder, 1)
      return true
    },
    disconnect: (holder: Holder): void => {
      places.giveBack(holder)
      newcomers.delete(holder)
      if (holder.account !== undefined) allowances.screens.add(holder, -1)
    },
    /** Pays for guessing a room's code, or returns false. A negative cost refunds it. */
    guess: (holder: Holder, cost: number): boolean => {
      const ofAccount = (units: number) => holder.account === undefined || byAccount.take(holder.account, units, now())
      const per = !ofAccount(cost) ? "account" : byAddress.take(holder.name, cost, now()) ? null : "address"
      if (per === "address") ofAccount(-cost)
      if (per !== null) report("codes", per, holder)
      return per === null
    }
  }
})
