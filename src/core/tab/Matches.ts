/**
 * Lets the matches of one link find each other, and decides when a tab changes to another. There are several if friends
 * have started without the founder. Only a tab that has nothing to lose changes by itself. Times are dates in milliseconds,
 * because a phone's monotonic clock stops while it sleeps.
 */
import { echoesMax, playersListedMax, type Signpost, type Standing } from "../../protocol/Party.ts"
import { backoffMs } from "../data/Backoff.ts"
import { TokenBucket } from "../network/admission/TokenBucket.ts"
import type { Person } from "./Joining.ts"

export interface Own {
  readonly standing: Standing
  /** A match without a host is not advertised. */
  readonly hasHost: boolean
  readonly players: ReadonlyArray<string>
  /** Whether other tabs speak for this match. This one then only calls to verify what it has overheard. */
  readonly isQuiet?: boolean
}

export interface Other extends Pick<Signpost, "match" | "standing" | "players"> {
  readonly confirmedAtMs: number
  readonly heardAtMs: number
}

const echoWithinMs = 5_000
/** A tab changes by itself only to a match that has answered this recently. */
const recentMs = 10_000
/** One tab of a separate match calls this often. The founder's match only answers, so a usual game sends nothing. */
const callEveryMs = 30_000
/** While another match is known, the calls check that it is still there. */
const checkEveryMs = 10_000
const keptMs = 2.5 * checkEveryMs
/** After one of its tabs has left, a match is forgotten unless another one answers within this time. */
const doubtedMs = 2_500
/** The pause between the calls of a waiting tab doubles. */
const whileWaiting = { firstMs: 4_000, maxMs: 120_000 }
/** After a pause this long between two calls of `due`, the tab was frozen and may have missed a call. */
const frozenMs = 3_000
const othersMax = 16
/** Answers beyond such a burst are collected, and sent as one. */
const answersAtOnce = 6
const speakersMax = 3

/** The oldest tabs speak for their match. A node that claims no seats may be a Node process, which has no signposts. */
export const isQuiet = (online: ReadonlyArray<Pick<Person, "isSelf" | "seats">>): boolean =>
  online.filter(({ seats }) => seats !== undefined).findIndex(({ isSelf }) => isSelf) >= speakersMax

/** Positive if `a` is the one to join. A match only ever rises in this order, so two tabs never swap places. */
const compare = (a: Pick<Other, "match" | "standing">, b: Pick<Other, "match" | "standing">): number =>
  Number(a.standing === "played") - Number(b.standing === "played") || (a.match > b.match ? 1 : -1)

export class Matches {
  private readonly known = new Map<string, Other>()
  private readonly answers: TokenBucket
  private calledAtMs = -Infinity
  private repeats = 0
  private advertised = ""
  /** The stamps that await an answer, by tab. */
  private readonly owed = new Map<string, Signpost["stamp"]>()
  /** Whether this tab has overheard a match that must answer its own call before it counts. */
  private mustVerify = false
  private verifiedAtMs = -Infinity

  /** `tab` is random. */
  constructor(private readonly match: string, private readonly tab: string, private lookedAtMs: number) {
    this.answers = new TokenBucket(1, answersAtOnce, lookedAtMs)
  }

  /** Makes the next `due` return a call, for a meeting server that has just connected. */
  callSoon(): void {
    this.calledAtMs = -Infinity
  }

  /** The call or the collected answers to send now, if any. Ask about twice a second. */
  due(own: Own, nowMs: number): Signpost | null {
    const [first, ...echoes] = this.owed.values()
    this.owed.clear()
    if (first !== undefined) return { ...this.signpost("confirm", first, own, nowMs), echoes }
    const call = this.signpost("call", null, own, nowMs)
    const isAwake = Math.abs(nowMs - this.lookedAtMs) >= frozenMs
    const news = JSON.stringify([call.standing, call.players])
    const hasOthers = this.others(nowMs).length > 0
    const isNews = news !== this.advertised && (this.match !== "" || hasOthers)
    const usualMs = own.standing === "waiting"
      ? backoffMs(whileWaiting, this.repeats)
      : this.match === ""
      ? Number.MAX_VALUE
      : callEveryMs
    const pauseMs = hasOthers ? Math.min(usualMs, checkEveryMs) : usualMs
    this.lookedAtMs = nowMs
    const isDue = own.isQuiet === true
      ? this.mustVerify && nowMs - this.verifiedAtMs >= echoWithinMs
      : isAwake || isNews || nowMs - this.calledAtMs >= pauseMs
    if (!isDue) return null
    if (this.mustVerify) this.verifiedAtMs = nowMs
    this.mustVerify = false
    if (this.calledAtMs !== -Infinity) this.repeats++
    this.calledAtMs = nowMs
    this.advertised = news
    return call
  }

  /** The last call of a tab that stops, if another match needs it. */
  farewell(own: Own, nowMs: number): Signpost | null {
    if (own.isQuiet === true || this.others(nowMs).length === 0) return null
    return this.signpost("call", null, { standing: "waiting", hasHost: false, players: [] }, nowMs)
  }

  /** Returns the answer to send, if any. */
  hear(
    { echo, echoes = [], kind, match, players, stamp, standing }: Signpost,
    own: Own,
    nowMs: number
  ): Signpost | null {
    if (match === this.match) {
      const isCovered = kind === "call" && standing !== "waiting" && own.hasHost && this.calledAtMs !== -Infinity
      if (isCovered) this.calledAtMs = nowMs
      return null
    }
    const isEcho = [echo, ...echoes].some((one) => one?.tab === this.tab && Math.abs(nowMs - one.atMs) <= echoWithinMs)
    const before = this.others(nowMs).find((other) => other.match === match)
    if (standing !== "waiting" && (before !== undefined || (isEcho && this.known.size < othersMax))) {
      this.known.set(match, {
        match,
        standing: before?.standing === "played" ? "played" : standing,
        players,
        confirmedAtMs: isEcho ? nowMs : before!.confirmedAtMs,
        heardAtMs: nowMs
      })
    } else if (before !== undefined && kind === "call") {
      this.known.set(match, { ...before, heardAtMs: Math.min(before.heardAtMs, nowMs - keptMs + doubtedMs) })
      this.callSoon()
    }
    if (own.isQuiet === true) {
      const confirmedAtMs = this.known.get(match)?.confirmedAtMs
      const isVerified = confirmedAtMs !== undefined && (own.standing === "played" || nowMs - confirmedAtMs <= recentMs)
      if (standing !== "waiting" && (isEcho || !isVerified)) this.mustVerify = !isEcho
      return null
    }
    // A reply from a tab that waits needs a confirmation, but not one that says the same.
    const isOwed = kind === "call" ? own.hasHost || standing !== "waiting" : kind === "reply" && isEcho && own.hasHost
    if (!isOwed) return null
    if (this.answers.take(1, nowMs)) return this.signpost(kind === "call" ? "reply" : "confirm", stamp, own, nowMs)
    if (this.owed.size <= echoesMax) this.owed.set(stamp.tab, stamp)
    return null
  }

  /** The other matches that are running, best first. */
  others(nowMs: number): ReadonlyArray<Other> {
    for (const [match, { heardAtMs }] of this.known) if (Math.abs(nowMs - heardAtMs) > keptMs) this.known.delete(match)
    return [...this.known.values()].sort((a, b) => compare(b, a))
  }

  /** The match to change to without asking the player, if any. */
  toFollow(standing: Standing, nowMs: number): string | null {
    const best = this.others(nowMs).find(({ confirmedAtMs }) => nowMs - confirmedAtMs <= recentMs)
    if (best === undefined || standing === "played") return null
    return standing === "waiting" || compare(best, { match: this.match, standing }) > 0 ? best.match : null
  }

  private signpost(kind: Signpost["kind"], echo: Signpost["echo"], own: Own, atMs: number): Signpost {
    const standing = own.hasHost ? own.standing : "waiting"
    const players = own.players.slice(0, playersListedMax)
    return { kind, stamp: { tab: this.tab, atMs }, echo, match: this.match, standing, players }
  }
}
