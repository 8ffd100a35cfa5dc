/** What a tab reports about joining its game. */
import type { Explanation } from "../../../core/diagnosis/Explain.ts"
import type { Majority, Stage } from "../../../core/tab/Joining.ts"
import type { RoutesStatus } from "../../../protocol/Routes.ts"

/** The tab is waiting for players who may hold moves that it lacks, or may have played on. */
export interface Absence {
  /** Their names. A name is null if this tab never knew it. */
  readonly names: ReadonlyArray<string | null>
  /** Continues from this tab's state. If they have played on, one side's play is undone when they return. */
  readonly continueWithout: () => void
}

/** A guest has found no host. */
export interface Waiting {
  /** The name of the player who sent the link, if the link has it. */
  readonly inviter: string | null
  /** The others who wait. A name is null if its player has not given one. */
  readonly others: ReadonlyArray<string | null>
  /** Starts a separate match on the same link. The others who wait join it, and so does a founder who has not played. */
  readonly startWithout: () => void
}

/** Another match is running on the same link, and both have been played. */
export interface OtherMatch {
  readonly id: string
  readonly players: ReadonlyArray<string>
  /** Leaves this match for that one. The room reports it as a rollback. */
  readonly join: () => void
}

/** How far a tab has got in joining its game. */
export interface TabStatus {
  /** `stopped` is final, and so is `refused`: the moderator has locked the game or removed this tab. */
  readonly stage: Stage | "starting" | "stopped" | "refused"
  /** Whether this tab runs the rules and holds the match, or is a client of one that does. It may change during play. */
  readonly role?: "replica" | "light"
  /** Set in the stage `no-majority`. */
  readonly majority: Majority | null
  /** In that stage, `host` adds the room's `recover`, because there may be no room yet. */
  readonly recover?: () => Promise<void>
  /** Set while the tab waits for absent players: their names (see `Absence`). */
  readonly absent?: Absence["names"] | null
  /** Set in the stage `nobody`, unless the tab has a match of its own. */
  readonly waiting?: Waiting | null
  readonly otherMatch?: OtherMatch | null
  /** Set while a player has another version of the game: whose page differs from the site's, as far as can be told. */
  readonly outdated?: "here" | "there" | "unknown" | null
  /** Set if the site has other rules that continue this match, and a player has them. The room is then `outdated`. */
  readonly mustReload?: true
  /** Set if this version's migration cannot convert the stored match, which is kept for a corrected one. It says why. */
  readonly migrationFailure?: string | null | undefined
  /** Whether the tab was frozen and has not caught up yet, or has lost touch with the others and is waiting for them. */
  readonly isReconnecting?: boolean
  /** Apps read it from `connection.isWeak`. @internal */
  readonly isWeak?: true
  /** Set while the tab waits, and reaches neither the meeting server nor any of its other players. */
  readonly isCutOff?: true
  /** Set if this tab is another player because the game was already open in this browser, until that other tab closes. */
  readonly isSecondTab?: true
  /** Why the node has stopped, unless it was closed. */
  readonly failure: string | null
  /** False while the browser's storage is blocked, full or failing, so that a reload would lose the latest play. */
  readonly isSaved: boolean
  /** Why this tab cannot connect, in the browser's language. There can be some while `playing`, if others cannot join. */
  readonly diagnoses: ReadonlyArray<Explanation>
  /** The route and round trip to each peer, and the state of the servers. It changes about once a second. */
  readonly routes: RoutesStatus | null
}

export const starting: TabStatus = {
  stage: "starting",
  majority: null,
  absent: null,
  waiting: null,
  otherMatch: null,
  outdated: null,
  isReconnecting: false,
  failure: null,
  isSaved: true,
  diagnoses: [],
  routes: null
}
