/** Derives a run's faults, machines and network from its settings and its seed. */
import type { AnyGame } from "../../games/Game.ts"
import { type Conditions, wholeCable } from "../../layers/node/virtual/VirtualPaths.ts"
import * as Invitation from "../../protocol/Invitation.ts"
import { faultKinds, mistakeKinds, type PlannedFault } from "./faults/Fault.ts"
import * as Plan from "./faults/Plan.ts"
import type { Script } from "./faults/Script.ts"
import * as Paths from "./Paths.ts"
import type { ClusterOptions } from "./ProcessFactory.ts"
import * as Rollout from "./Rollout.ts"
import type { Settings } from "./Settings.ts"
import { bytesOf } from "./SimulatedProcess.ts"
import type { Chance } from "./time/Chance.ts"

/** Nodes start within this time. Faults begin after it. */
export const startWithinMs = 500

const scriptedNetwork: Conditions = { ...wholeCable, latencyMs: 1, jitterMs: 0.1 }

export const restartsOf = ({ durationMs, nodes, players, script }: Settings, chance: Chance) =>
  script?.restarts ?? Rollout.draw(chance.stream("upgrade"), nodes + players, durationMs)

export const planOf = (
  { durationMs, every, kinds, nodes, players, private: isPrivate, script }: Settings,
  chance: Chance
): ReadonlyArray<PlannedFault> =>
  script?.faults.map((scripted, index) => ({ index, ...scripted })) ?? Plan.draw(chance.stream("faults"), {
    machines: nodes + players,
    nodes,
    fromMs: startWithinMs,
    toMs: durationMs,
    // The plan must not depend on the order in which the kinds were listed.
    kinds: faultKinds.filter((kind) => kinds.includes(kind) && !(isPrivate === true && kind === "lies")),
    every
  })

export const clusterOptionsOf = (
  settings: Settings,
  plan: ReadonlyArray<PlannedFault>,
  chance: Chance,
  verbose: boolean
): ClusterOptions => {
  const { nodes, players, preempt, script, textbook = false } = settings
  const { election, isCommitted, quorum } = rulesOf(settings)
  const invitation = settings.private === true ? Invitation.create(bytesOf(chance.stream("invitation"))) : undefined
  const paths = settings.internet === true ? Paths.draw(chance.stream("paths"), nodes, nodes + players) : script?.paths
  const disks = script === undefined ? disksOf(settings, plan, chance) : script.disks ?? "identity"
  return {
    nodes,
    players,
    game: gameOf(settings),
    upgrade: settings.upgrade,
    mayThrow: plan.some(({ fault }) => fault.kind === "rules"),
    settings: {
      quorum,
      preempt: preempt && election === "bully",
      textbook,
      invitation,
      isInternet: paths !== undefined
    },
    election,
    bots: players === 0 ? 1 : 0,
    kept: disks !== "none",
    journal: isCommitted || disks === "none" || disks === "identity" ? null : disks,
    ranked: script !== undefined,
    driftPpm: driftOf(plan),
    base: script === undefined ? baseOf(chance.stream("cables")) : { ...scriptedNetwork, ...script.network },
    paths,
    verbose
  }
}

/** Derives the election algorithm and event ordering from the settings. */
export const rulesOf = ({ election, game, quorum }: Settings) => {
  const isCommitted = game.ordering === "committed"
  const byRaft = isCommitted || election === "raft"
  return { isCommitted, election: byRaft ? "raft" as const : "bully" as const, quorum: quorum || byRaft }
}

/** Whether the run needs nodes to keep their state across restarts. */
const needsDisks = ({ mode }: Settings, quorum: boolean, plan: ReadonlyArray<PlannedFault>): boolean =>
  (quorum && mode === "liveness") || plan.some(({ fault }) => fault.kind === "disk" || fault.kind === "full-disk") ||
  needsJournals(plan)

const needsJournals = (plan: ReadonlyArray<PlannedFault>): boolean =>
  plan.some(({ fault }) =>
    fault.kind === "blackout" || fault.kind === "lying-disk" || mistakeKinds.includes(fault.kind)
  )

/** Selects what survives a restart: at random, unless the run needs it. */
const disksOf = (settings: Settings, plan: ReadonlyArray<PlannedFault>, chance: Chance): Required<Script>["disks"] => {
  if (settings.upgrade !== undefined) return chance.stream("journal").pick(["100ms", "ack"] as const)
  if (!chance.happens(0.5) && !needsDisks(settings, rulesOf(settings).quorum, plan)) return "none"
  const journal = chance.stream("journal")
  const sync = journal.pick(["100ms", "ack"] as const)
  return journal.happens(0.5) || needsJournals(plan) ? sync : "identity"
}

/** Replaces the game's default room options, which the main room opens with. */
const gameOf = ({ game, room }: Settings): AnyGame => {
  const { match, options } = game
  if (room === null) return game
  if (match !== undefined) return { ...game, match: { ...match, defaults: room } }
  return options ? { ...game, options: { ...options, defaults: room } } : game
}

const driftOf = (plan: ReadonlyArray<PlannedFault>): ReadonlyArray<number> => {
  for (const { fault } of plan) if (fault.kind === "clock-drift") return fault.ppm
  return []
}

/** Network conditions without faults, ranging from a wired LAN to busy Wi-Fi. */
const baseOf = (chance: Chance): Conditions => ({
  ...wholeCable,
  latencyMs: chance.pick([0.05, 0.3, 1, 3]),
  jitterMs: chance.pick([0, 0.1, 1, 4])
})
