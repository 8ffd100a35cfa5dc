/**
 * Decides when a light client starts its engine without a coordinator: if no replica serves its rules, or if there is
 * no host and its match is newer than every replica's. Such tabs bid, and the best bidder starts. A tab does not bid
 * while it hears two better ones, so a large party sends few bids. Times are in milliseconds.
 */
import type { Card } from "../../../protocol/Card.ts"
import { comparePositions } from "../../../protocol/MatchPosition.ts"
import { isRelated, isSame } from "../../host/RulesId.ts"
import { penaltyOf } from "./Fitness.ts"

export interface Situation {
  readonly own: Card
  readonly others: ReadonlyArray<Card>
  readonly hasHost: boolean
  /** Whether a replica with this tab's rules answers at the meeting, even if it cannot be reached. */
  readonly hearsReplica: boolean
  /** Whether any other node answers there, such as a Node process. */
  readonly hearsNode: boolean
  readonly meeting: "working" | "connecting" | "failed"
  /** Whether the tab has played in this run, so that it would continue the match without waiting for anybody. */
  readonly hasPlayed: boolean
  /** Whether its last replica said goodbye, instead of falling silent. */
  readonly wasLeft: boolean
  /** Whether tabs with a newer match may still be waiting for another replica, which has died without a goodbye. */
  readonly isEarly?: boolean
}

/** Call `step` again soon unless the result is `rest`. */
export type Move = "rest" | "wait" | "bid" | "start"

/** The time for replicas to answer, and the spread that lets early bids suppress later ones. */
const answerMs = 500
const spreadMs = 500
/** A newcomer has no match to rescue. Its engine would only add to the load that may be delaying the answers. */
const newcomerMs = 3_000
/** How long a bid must have been the best. */
const unopposedMs = 1_200
/** A tab that hears nobody may have lost its own network. Its connections to meeting servers fail within this time. */
export const aloneMs = 15_000
/** After a longer pause between two steps, the tab was frozen and what it has heard is stale. */
const stepMsMax = 3_000

const newer = (a: Card, b: Card): number => comparePositions(a.position ?? null, b.position ?? null)

const outranks = (a: Card, b: Card): boolean => (newer(a, b) || penaltyOf(b) - penaltyOf(a) || Number(a.id < b.id)) > 0

const canStart = (own: Card): boolean => own.role === "light" && !own.lacksEngine && !own.isLeaving

const rivalsOf = ({ others, own }: Situation): ReadonlyArray<Card> =>
  others.filter(({ bids, rules }) => bids && isSame(rules, own.rules))

/** Tabs give up on a dead replica at different times. The first to do so must not start from an older match. */
const mustObject = (situation: Situation): boolean =>
  !situation.hasHost && canStart(situation.own) && rivalsOf(situation).some((one) => newer(situation.own, one) > 0)

const isNeeded = ({ hasHost, hearsReplica, others, own }: Situation): boolean => {
  if (!canStart(own)) return false
  const engines = others.filter(({ role, rules }) => role !== "light" && isRelated(rules, own.rules))
  if (!engines.some(({ rules }) => isSame(rules, own.rules))) return !hearsReplica
  return !hasHost && engines.every((engine) => newer(own, engine) > 0)
}

export class SelfPromotion {
  private neededSinceMs: number | null = null
  private bestSinceMs: number | null = null
  private steppedAtMs = -Infinity
  private hadOutage = false

  /** `luck` is a random number from 0 to 1. `slackMs` lengthens the wait for a replica that has fallen silent. */
  constructor(private readonly luck: number, private readonly slackMs: number) {}

  /** `crowdMs` is the `spreadMs` of a large party. */
  step(situation: Situation, nowMs: number, crowdMs: number = 0): Move {
    const { hasPlayed, hearsNode, meeting, others, own, wasLeft } = situation
    if (Math.abs(nowMs - this.steppedAtMs) > stepMsMax) this.neededSinceMs = this.bestSinceMs = null
    this.steppedAtMs = nowMs
    const hasContact = hearsNode || others.length > 0
    // A returning tab may start offline, since its engine waits for the absent players, or asks.
    const mayStartOffline = meeting === "failed" && !hasPlayed && own.position != null
    const isCutOff = meeting !== "working" && !hasContact && !mayStartOffline
    const isWanted = isNeeded(situation)
    // After an outage of the whole network, the replicas may be the last to reconnect.
    this.hadOutage = isWanted && (this.hadOutage || (isCutOff && hasPlayed))
    const better = rivalsOf(situation).filter((one) => outranks(one, own)).length
    if (!isWanted || isCutOff) {
      this.neededSinceMs = this.bestSinceMs = null
      return better < 2 && mustObject(situation) ? "bid" : "rest"
    }
    this.neededSinceMs ??= nowMs
    const neededMs = nowMs - this.neededSinceMs
    // A node's answer shows that any replica's would have arrived by now.
    const haste = hearsNode && !hasPlayed ? 1 / 3 : 1
    const isNewcomer = !hasPlayed && !hearsNode && own.position == null
    const holdMs = !isNewcomer ? 0 : own.isSlow ? aloneMs : Math.min(aloneMs, newcomerMs + 2 * this.slackMs)
    const bids = better < 2 && neededMs >= holdMs + (answerMs + this.luck * (spreadMs + crowdMs / 2)) * haste
    this.bestSinceMs = bids && better === 0 && !situation.isEarly ? this.bestSinceMs ?? nowMs : null
    if (!bids) return "wait"
    const isSilence = hasPlayed && !wasLeft
    if ((this.hadOutage || (isSilence && !hasContact)) && neededMs < aloneMs) return "bid"
    return nowMs - (this.bestSinceMs ?? nowMs) >= (unopposedMs + crowdMs / 2) * haste + (isSilence ? this.slackMs : 0)
      ? "start"
      : "bid"
  }
}
