/** What each tab of a party knows about every other (see `docs/architecture/tabs.md`). */
import { Schema } from "effect"
import { TabState } from "./Beat.ts"
import { Count, PeerId } from "./Ids.ts"
import { optional } from "./Optional.ts"
import { RulesId } from "./RulesId.ts"

/** The most tabs that a directory lists. */
export const cardsMax = 128

/** A change is sent to every tab, so a card holds nothing that changes all the time. */
export const Card = Schema.Struct({
  id: PeerId,
  /** Together they order the cards of one tab. */
  incarnation: Count,
  revision: Count,
  rules: RulesId,
  tab: TabState,

  /** A `starting` tab is loading or building its engine, and a `replica` runs it. */
  role: Schema.Literal("light", "starting", "replica"),
  /** Set by a replica that has a host. */
  host: optional(PeerId),
  /** Whether this replica has caught up with a host, so that it could continue the match. */
  holdsMatch: optional(Schema.Boolean),
  /** Whether the tab has failed to load the engine. */
  lacksEngine: optional(Schema.Boolean),

  /** Whether the device is too slow to be a replica while any other can. */
  isSlow: optional(Schema.Boolean),

  /** Whether the tab reaches none of its peers directly. */
  isRelayed: optional(Schema.Boolean)
})
export type Card = typeof Card.Type

/** A change of a tab's own card. `undefined` removes an optional field. */
export type CardChange = { readonly [key in Exclude<keyof Card, "id" | "incarnation" | "revision">]?: Card[key] }
