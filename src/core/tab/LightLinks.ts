/** Decides when a light client calls for replicas, and which of its links it closes. Times are monotonic milliseconds. */
import type { PeerId } from "../../protocol/Ids.ts"
import { Announcing, type Roster } from "../network/routes/Announcing.ts"
import type { Crowd } from "./Crowd.ts"

/** A link outlives its use for this long, so that the seats on it can move first. */
const lingerMs = 2_000
/** A replica that is dialled normally links within this time. Calling for a slow spare would only slow it further. */
const dialMs = { first: 1_500, spare: 10_000 }
/** A roll call that a known replica has not answered is repeated, so that one lost message does not make it seem gone. */
const askAgainMs = 3_000
const checkEveryMs = 500

export interface Situation {
  readonly links: ReadonlyArray<{ readonly peerId: PeerId; readonly role: "replica" | "light" }>
  readonly kept: ReadonlySet<PeerId>
  readonly isHeard: (peerId: PeerId) => boolean
  /** Whether a known replica is about to be forgotten. */
  readonly isInDoubt: boolean
}

export interface Steps {
  readonly close: ReadonlyArray<PeerId>
  readonly shouldSeek: boolean
  /** The replicas that answer but have no link. They are told so, since a diagnosis needs both sides. */
  readonly stranded: ReadonlyArray<PeerId>
  readonly dueAtMs: number
}

/** Since when each of these peers has been in the list. */
const since = (
  before: ReadonlyMap<PeerId, number>,
  peers: ReadonlyArray<PeerId>,
  nowMs: number
): ReadonlyMap<PeerId, number> => new Map(peers.map((peerId) => [peerId, before.get(peerId) ?? nowMs]))

const olderThan = (ageMs: number, peers: ReadonlyMap<PeerId, number>, nowMs: number): ReadonlyArray<PeerId> =>
  Array.from(peers).flatMap(([peerId, sinceMs]) => nowMs - sinceMs >= ageMs ? [peerId] : [])

export class LightLinks {
  private unused: ReadonlyMap<PeerId, number> = new Map()
  private missing: ReadonlyMap<PeerId, number> = new Map()
  private search: Announcing | null = null
  private soughtAtMs = -Infinity

  /** In a crowd, the earliest time for the next roll call. */
  private turnAtMs = -Infinity

  /** `luck` is a random number from 0 to 1. */
  constructor(private readonly crowd: Crowd, private readonly luck: number) {}

  next({ isHeard, isInDoubt, kept, links }: Situation, nowMs: number): Steps {
    const replicas = links.flatMap(({ peerId, role }) => role === "replica" ? [peerId] : [])
    const unused = links.flatMap(({ peerId, role }) => role === "replica" && kept.has(peerId) ? [] : [peerId])
    const missing = Array.from(kept).filter((peerId) => !replicas.includes(peerId))
    this.unused = since(this.unused, unused, nowMs)
    this.missing = since(this.missing, missing, nowMs)
    const { pauseMs, spreadMs } = this.crowd
    const stranded = olderThan(dialMs[replicas.length === 0 ? "first" : "spare"] + pauseMs, this.missing, nowMs).filter(
      isHeard
    )
    // Nobody replaces a dead replica before it has missed a roll call, so this waits only for the crowd's turns to dial.
    const overdue = olderThan(dialMs.first + spreadMs, this.missing, nowMs)
    const isUnserved = replicas.length === 0 && overdue.length === missing.length
    const isSearching = isUnserved || stranded.length > 0 || !missing.every(isHeard)
    if (this.search === null) this.turnAtMs = Math.max(this.soughtAtMs + pauseMs, nowMs + this.luck * spreadMs / 4)
    if (isSearching) this.search ??= new Announcing(nowMs)
    else this.search = null
    const roster: Roster = new Map(stranded.map((peerId) => [peerId, "stranded"]))
    const isRepeat = isInDoubt && replicas.length === 0 && nowMs - this.soughtAtMs >= askAgainMs
    const shouldSeek = this.search !== null && nowMs >= this.turnAtMs && (this.search.isDue(roster, nowMs) || isRepeat)
    if (shouldSeek) {
      this.soughtAtMs = nowMs
      this.turnAtMs = nowMs + pauseMs * (1 + this.luck)
    }
    return {
      close: olderThan(lingerMs, this.unused, nowMs),
      shouldSeek,
      stranded,
      dueAtMs: isSearching || unused.length + missing.length > 0 ? nowMs + checkEveryMs : Infinity
    }
  }
}
