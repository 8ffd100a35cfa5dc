/** Turns what a tab's node knows into the stage that its player sees. */
import type { Diagnosis } from "../../protocol/Diagnosis.ts"
import type { SeatToken } from "../../protocol/Ids.ts"
import type { SeatClaim, Standing, Visitor } from "../../protocol/Party.ts"
import type { RoutesStatus } from "../../protocol/Routes.ts"

/**
 * Progress, in order: `contacting` the relays, `searching` for players, `connecting` to them, `syncing` with the host,
 * and `playing`. The other stages are problems, in which the tab keeps trying:
 * - `no-relay`: none of the relays can be reached.
 * - `nobody`: no host is in the game.
 * - `unreachable`: players were found, but cannot be connected to.
 * - `no-majority`: too few of a committed game's nodes are open.
 */
export type Stage =
  | "contacting"
  | "searching"
  | "connecting"
  | "syncing"
  | "playing"
  | "no-relay"
  | "nobody"
  | "unreachable"
  | "no-majority"

/** How many of a committed game's nodes are open, how many it needs, and how many it has. */
export interface Majority {
  readonly open: number
  readonly needed: number
  readonly of: number
}

/** A seat of this tab's player. `token` is its first one, and never leaves the tab. */
export interface OwnSeat extends Pick<SeatClaim, "name" | "room" | "seat"> {
  readonly token: SeatToken
}

/** A node of the match, with its player. */
export interface Person extends Visitor {
  /** The node's id and name. */
  readonly id: string
  readonly node: string
  /** The seats that its own player has taken. Without them, all seats at the node count as its own. */
  readonly seats?: ReadonlyArray<{ readonly room: string; readonly seat: number }> | undefined
  readonly isSelf: boolean
  readonly isOnline: boolean
  readonly isModerator: boolean
}

export interface Party {
  /** The nodes that are online, or were in the last ten minutes, oldest first. */
  readonly people: ReadonlyArray<Person>
  readonly isLocked: boolean
  /** The rooms that this tab moderates. */
  readonly moderated?: ReadonlyArray<string>
}

export interface Facts {
  readonly party: Party
  /** `stored`: the node has a log that it cannot read until a majority is back. */
  readonly standing: Standing | "stored"
  readonly relays: ReadonlyArray<{ readonly state: "connecting" | "connected" | "failed" }>
  /** The numbers of nodes that have announced themselves, that could not be connected to, and that are linked. */
  readonly heard: number
  readonly failed: number
  readonly linked: number
  readonly hasHost: boolean
  readonly role?: "replica" | "light"
  /** Null unless the game waits for a majority. */
  readonly majority: Majority | null
  /** Set while the tab waits for players who were still there when it left: their names, where it knows them. */
  readonly absent: ReadonlyArray<string | null> | null
  /** Whether the tab was frozen and has not caught up yet. */
  readonly isReconnecting: boolean
  /** Whether a narrow link between replicas slows this tab's play. */
  readonly isWeak?: boolean
  /** Describes the rules of each linked node that has others than this one. Either side's can continue the match. */
  readonly otherRules?: ReadonlyArray<string>
  /** Whether the node holds a match that runs under other rules. */
  readonly lacksRules?: boolean
  /** Why the stored match cannot continue in this version of the game. */
  readonly migrationFailure?: string | null
  readonly diagnoses: ReadonlyArray<Diagnosis>
  readonly routes: RoutesStatus | null
}

/** How long the search may take before it is reported as a problem. */
export const searchMs = 7_000
/** The same for connecting to a node that was found. */
export const connectMs = 20_000

/** Whether a link to another node may be about to come up. */
export const expectsPeers = ({ heard, linked, relays }: Facts): boolean =>
  heard > linked || (linked === 0 && relays.length > 0 && relays.every(({ state }) => state === "connecting"))

/** `waitedMs` is how long the tab has been without a host, and `dialledMs` how long it has been connecting to somebody. */
export const stageOf = (facts: Facts, waitedMs: number, dialledMs: number = waitedMs): Stage => {
  const { failed, heard, linked, majority, relays } = facts
  if (facts.hasHost) return "playing"
  const isLate = waitedMs >= searchMs
  if (majority !== null && isLate) return "no-majority"
  if (facts.diagnoses.some(({ code, peer }) => peer !== null || code.startsWith("other-"))) return "unreachable"
  if (facts.lacksRules === true) return "syncing"
  // Other guests may be waiting too.
  if (linked > 0 && linked >= heard) return isLate ? "nobody" : "syncing"
  if (heard > 0) {
    if (dialledMs >= (failed > 0 ? searchMs : connectMs)) return "unreachable"
    // A tab that has been waiting goes on waiting while another guest arrives.
    return dialledMs < searchMs && waitedMs - dialledMs >= searchMs ? "nobody" : "connecting"
  }
  const isCutOff = relays.length > 0 && relays.every(({ state }) => state !== "connected")
  return isCutOff ? isLate ? "no-relay" : "contacting" : isLate ? "nobody" : "searching"
}
