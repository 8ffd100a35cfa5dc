/** Collects what the links, the meeting and the directory know about each replica that could serve this tab. */
import { Effect } from "effect"
import { isSame } from "../../../core/host/RulesId.ts"
import type { Candidate } from "../../../core/tab/ReplicaChoice.ts"
import type { PeerId } from "../../../protocol/Ids.ts"
import type { RulesId } from "../../../protocol/RulesId.ts"
import { WiderParty } from "../../../services/tab/WiderParty.ts"
import { Directory } from "../Directory.ts"
import { HeardReplicas } from "../HeardReplicas.ts"
import { TabLinks } from "../TabLinks.ts"
import { TabSetup } from "../TabSetup.ts"

export const make = Effect.fnUntraced(function*(isFailing: (id: PeerId) => boolean) {
  const [directory, heard, links] = yield* Effect.all([Directory, HeardReplicas, TabLinks])
  const [party, setup] = yield* Effect.all([WiderParty, TabSetup])
  /** Remembered without a link too, or the tab would dial such a replica again and again. */
  const relayed = new Set<PeerId>()

  return (): ReadonlyArray<Candidate> => {
    const [replicas, cards] = [new Map<PeerId, RulesId>(), directory.others()]
    for (const { peerId, serves } of heard.list()) if (serves !== null) replicas.set(peerId, serves)
    for (const [id, { card, via }] of cards) {
      if (via !== "meeting" && card.role === "replica") replicas.set(id, card.rules)
    }
    for (const { knowsLight, peerId, role, rules } of links.peers()) {
      if (knowsLight && role === "replica" && rules !== undefined) replicas.set(peerId, rules)
      else replicas.delete(peerId)
    }
    for (const { peerId, route } of setup.facts().routes?.peers ?? []) {
      if (peerId !== null && route !== null) relayed[route === "direct" ? "delete" : "add"](peerId)
    }
    for (const id of relayed) if (!replicas.has(id)) relayed.delete(id)
    return [...replicas].filter(([id]) => party.admits(id)).map(([id, rules]) => {
      const { holdsMatch = false, host = null, isBehind = false, isSlow = false, tab = "visible" } =
        cards.get(id)?.card ?? {}
      return {
        id,
        isLinked: links.peer(id) !== undefined,
        hasRules: isSame(rules, directory.own().rules),
        isFailing: isFailing(id),
        host: holdsMatch ? host : null,
        isBehind,
        isWeak: isSlow || tab !== "visible" || relayed.has(id)
      }
    })
  }
})
