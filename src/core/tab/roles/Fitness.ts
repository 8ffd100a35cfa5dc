/** How well a tab is suited to be a replica, and how many replicas a party wants. */
import type { Card } from "../../../protocol/Card.ts"
import type { RoutesStatus } from "../../../protocol/Routes.ts"

/** Each drawback outweighs all the lesser ones together. */
export const drawbacks = { relayed: 1, hidden: 2, unsaved: 4, unreliable: 8, slow: 16, suspending: 32, leaving: 64 }

/** The sum of the drawbacks that the card shows. It is 0 for an ideal replica. */
export const penaltyOf = ({ isLeaving, isRelayed, isSlow, isUnsaved, tab }: Card): number =>
  (isRelayed ? drawbacks.relayed : 0) + (isUnsaved ? drawbacks.unsaved : 0) + (isSlow ? drawbacks.slow : 0)
  + (tab === "visible" ? 0 : drawbacks[tab]) + (isLeaving ? drawbacks.leaving : 0)

/** Whether the tab may join these replicas. A slow tab may only if none of them is fast and going to stay awake. */
export const isEligible = (card: Card, replicas: ReadonlyArray<Card>): boolean =>
  !card.lacksEngine && !card.isLeaving && (!card.isSlow || replicas.every((one) => penaltyOf(one) >= drawbacks.slow))

/** The highest setting applies, so that no tab gets a weaker guarantee than it asked for. */
export const wantedBy = (cards: ReadonlyArray<Card>): number =>
  Math.max(1, ...cards.map(({ replicas = 1 }) => replicas === "all" ? Infinity : replicas))

/** Whether the tab reaches peers, but none of them directly. */
export const isRelayed = (status: RoutesStatus | null): boolean => {
  const routes = status?.peers.flatMap(({ route }) => route ?? []) ?? []
  return routes.length > 0 && !routes.includes("direct")
}
