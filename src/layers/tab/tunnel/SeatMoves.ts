/** When a replica vanishes, its own player is away, but the light clients that it served get time to reach another. */
import { Effect, Layer } from "effect"
import { setBounded } from "../../../core/data/BoundedMap.ts"
import type { MoveTime } from "../../../core/host/sequencer/Absences.ts"
import { type Card, cardsMax } from "../../../protocol/Card.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import { MovingSeats } from "../../../services/host/MovingSeats.ts"
import { ClusterConfig, type Timeouts } from "../../../services/node/ClusterConfig.ts"
import { Directory } from "../Directory.ts"

/** Enough to notice a silent replica and, without a spare, to negotiate a new link. */
export const moveMsOf = ({ suspectAfterMs }: Timeouts): number => 6_000 + 8 * suspectAfterMs

export const layer = Layer.scoped(
  MovingSeats,
  Effect.gen(function*() {
    const directory = yield* Directory
    const moveMs = moveMsOf(yield* ClusterConfig)
    /** A card leaves the directory with its tab. */
    const lastCards = new Map<PeerId, Card>()
    let hasSeenLight = false
    yield* directory.watch(() => {
      const cards = [...directory.others().values()].flatMap(({ card, via }) => via === "meeting" ? [] : card)
      for (const card of cards) if (card.role === "replica") setBounded(lastCards, card.id, card, cardsMax)
      hasSeenLight ||= [directory.own(), ...cards].some(({ party, role }) => role === "light" && party?.seats?.length)
    })
    const moveTime: MoveTime = (room, { node, tokenHash }) => {
      const card = lastCards.get(node)
      if (card === undefined || !hasSeenLight) return 0
      const isDemoted = directory.others().get(node)?.card.role === "light"
      return !isDemoted && card.party?.seats?.some((own) => own.room === room && own.tokenHash === tokenHash)
        ? 0
        : moveMs
    }
    return moveTime
  })
)
