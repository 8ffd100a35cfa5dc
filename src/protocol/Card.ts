/** What each tab of a party knows about every other (see `docs/architecture/tabs.md`). */
import { Schema } from "effect"
import { TabState } from "./Heartbeat.ts"
import { Count, PeerId } from "./Ids.ts"
import { MatchPosition } from "./MatchPosition.ts"
import { optional } from "./Optional.ts"
import { Members } from "./Pair.ts"
import { PartyCard } from "./Party.ts"
import { RulesId } from "./RulesId.ts"

/** The most tabs that a directory lists. */
export const cardsMax = 128

const Tabs = Schema.Array(PeerId).pipe(Schema.maxItems(cardsMax))

/** The light clients that should start their engines, and the replicas that should stop theirs. */
export const Plan = Schema.Struct({ promoted: Tabs, demoted: Tabs })
export type Plan = typeof Plan.Type

/** The most absent tabs that a card names. */
export const awaitsMax = 4

/** A change is sent to every tab, so a card holds nothing that changes all the time. */
export const Card = Schema.Struct({
  id: PeerId,
  /** Together they order the cards of one tab. */
  incarnation: Count,
  revision: Count,
  rules: RulesId,
  tab: TabState,
  party: optional(PartyCard),

  /** A `starting` tab is loading or building its engine, and a `replica` runs it. */
  role: Schema.Literal("light", "starting", "replica"),
  /** The tab's setting. */
  replicas: optional(Schema.Union(Schema.Int.pipe(Schema.positive()), Schema.Literal("all"))),
  /** Set by the coordinator while roles are changing. */
  plan: optional(Plan),
  /** Whether the tab offers to start its engine without a coordinator (see `core/tab/roles/SelfPromotion`). */
  bids: optional(Schema.Boolean),
  isLeaving: optional(Schema.Boolean),
  /** Whether the browser's storage is failing. */
  isUnsaved: optional(Schema.Boolean),
  /** Set by a replica that has a host. */
  host: optional(PeerId),
  /** The members of the pair, as its host has last named them. Set by a replica. */
  pair: optional(Members),
  /** Whether this replica has caught up with a host, so that it could continue the match. */
  holdsMatch: optional(Schema.Boolean),
  /** Whether this replica gets the host's events seconds late (see `core/tab/roles/Lag`). */
  isBehind: optional(Schema.Boolean),
  /** Whether the tab has failed to load the engine. */
  lacksEngine: optional(Schema.Boolean),

  /** How far the tab's copy of the match goes. Set only while it has a copy and no host, as are the next two fields. */
  position: optional(MatchPosition),
  /** Some of the absent tabs that may have played on without this one. */
  awaits: optional(Schema.Array(PeerId).pipe(Schema.maxItems(awaitsMax))),
  /** Set if the tab has no reason to wait for anybody, in a match that has no pair yet. */
  isReady: optional(Schema.Boolean),
  /** Set if its player has chosen to continue without the absent tabs. Any replica may then become the host. */
  hasChosen: optional(Schema.Boolean),
  /** Set while the tab has no host, if it has been open since it last had one. The match has then not been left. */
  hasStayed: optional(Schema.Boolean),
  /** Set without a host, if replicas may have used epochs beyond `position` (see `core/tab/checkpoints/UsedEpochs`). */
  usedEpoch: optional(Count),
  /** How many light clients take their checkpoints from this replica. */
  heirs: optional(Count),

  /** Whether the device is too slow to be a replica while any other can. */
  isSlow: optional(Schema.Boolean),

  /** Whether the tab reaches none of its peers directly. */
  isRelayed: optional(Schema.Boolean)
})
export type Card = typeof Card.Type

/** The changes since the last message on a link. */
export const CardNews = Schema.Struct({ cards: Schema.Array(Card).pipe(Schema.maxItems(cardsMax)), gone: Tabs })
export type CardNews = typeof CardNews.Type

/** A change of a tab's own card. `undefined` removes an optional field. */
export type CardChange = {
  readonly [key in Exclude<keyof Card, "id" | "incarnation" | "revision">]?:
    | Card[key]
    | (undefined extends Card[key] ? undefined : never)
}
