/** Reports the facts that depend on who serves this tab's page: its own engine, or another replica. */
import { Effect } from "effect"
import { majority } from "../../../core/raft/Quorum.ts"
import type { Facts } from "../../../core/tab/Joining.ts"
import type { Candidate } from "../../../core/tab/ReplicaChoice.ts"
import type { ClusterView } from "../../../services/clients/GameClient.ts"
import * as Complete from "../../../services/node/Complete.ts"
import { Directory } from "../Directory.ts"
import { TabSetup } from "../TabSetup.ts"

export const make = Effect.gen(function*() {
  const [directory, links, { facts, learn }] = yield* Effect.all([Directory, Complete.PeerLinks, TabSetup])
  let [hasPlayed, isLost] = [false, false]

  /** An engine sets `isReconnecting` too, after a freeze, so only changes are reported. */
  const report = (news: Partial<Facts>, isServed: boolean): void => {
    hasPlayed ||= news.hasHost === true
    const all = isLost === (isLost = hasPlayed && !isServed) ? news : { ...news, isReconnecting: isLost }
    const known = Object.keys(all).map((name) => facts()[name as keyof Facts])
    if (JSON.stringify(known) !== JSON.stringify(Object.values(all))) learn(all)
  }

  return {
    ofEngine: ({ diagnoses = [], host, missing, nodes, voters = 0 }: ClusterView): void =>
      report({
        diagnoses,
        hasHost: host !== null,
        linked: nodes.length - 1,
        majority: missing === undefined ? null : { open: voters - missing.length, needed: majority(voters), of: voters }
      }, true),
    ofLight: (server: Candidate | null): Effect.Effect<void> =>
      Effect.map(links.routes, (routes) => {
        const reached = [...directory.others().values()].filter(({ via }) => via !== "meeting").length
        const hasHost = server?.host != null
        // One link reaches the whole party, so the other replicas are neither awaited nor a problem.
        const diagnoses = routes?.diagnoses?.filter(({ code, peer }) =>
          code === "nobody" ? !hasHost : peer === null || server === null
        )
        const linked = reached === 0 ? 0 : Math.max(reached, facts().heard)
        report({ diagnoses: diagnoses ?? [], hasHost, linked, majority: null }, server !== null)
      })
  }
})
