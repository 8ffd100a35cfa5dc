/**
 * Runs a cluster of real services in virtual time on a faulty network, while oracles check its guarantees. A run is
 * deterministic: the same settings always produce the same bytes.
 */
import { Duration, Effect, FiberRef } from "effect"
import type { AnyGame } from "../games/Game.ts"
import type { ElectionBy } from "../layers/engine/Engine.ts"
import * as VirtualLan from "../layers/virtual/VirtualLan.ts"
import { type Conditions, wholeCable } from "../layers/virtual/VirtualNetwork.ts"
import * as Invitation from "../protocol/Invitation.ts"
import type { RoomOptions } from "../protocol/Match.ts"
import type { Standing } from "../services/Election.ts"
import type { Cables } from "./Cables.ts"
import { Disturbances } from "./faults/Disturbances.ts"
import { type FaultKind, faultKinds, mistakeKinds, type PlannedFault } from "./faults/Fault.ts"
import { FaultInjector } from "./faults/FaultInjector.ts"
import * as Plan from "./faults/Plan.ts"
import type { Script } from "./faults/Script.ts"
import { Liveness } from "./Liveness.ts"
import { EventOracle } from "./oracles/Events.ts"
import { ExactnessOracle } from "./oracles/Exactness.ts"
import { JournalOracle } from "./oracles/Journals.ts"
import { Oracles } from "./oracles/Oracles.ts"
import * as RulesOracle from "./oracles/Rules.ts"
import { UndoneOracle } from "./oracles/Undone.ts"
import { UpgradeOracle } from "./oracles/Upgrades.ts"
import type { World } from "./oracles/World.ts"
import * as Paths from "./Paths.ts"
import * as Rollout from "./Rollout.ts"
import { handlerOf } from "./SimulatedBackend.ts"
import { type Options as ClusterOptions, SimulatedCluster } from "./SimulatedCluster.ts"
import { SimulatedNode } from "./SimulatedNode.ts"
import { bytesOf, type SimulatedProcess } from "./SimulatedProcess.ts"
import { Chance } from "./time/Chance.ts"
import type { VirtualScheduler } from "./time/VirtualScheduler.ts"
import * as VirtualTime from "./time/VirtualTime.ts"
import { Trace } from "./Trace.ts"
import { Twins } from "./Twins.ts"
import { type PromiseName, Violation } from "./Violation.ts"

/**
 * In `safety` mode, faults continue to the end of the run. In `liveness` mode they then stop, and the cluster must
 * settle and shut down cleanly.
 */
export type Mode = "safety" | "liveness"

export interface Settings {
  /** From 0 to 2^64 - 1. */
  readonly seed: bigint
  readonly nodes: number
  /** The number of thin clients. With 0 the cluster is a mesh, in which every player is a node. */
  readonly players: number
  readonly transport: "tcp" | "udp"
  readonly durationMs: number
  readonly game: AnyGame
  /** The main room's options, or null for the game's defaults. */
  readonly room: RoomOptions | null
  readonly kinds: ReadonlyArray<FaultKind>
  /** If true, every kind in `kinds` occurs at least once. Otherwise the seed selects a subset. */
  readonly every: boolean
  readonly mode: Mode
  /** The election algorithm. Raft implies `quorum` and disables `preempt`. */
  readonly election: ElectionBy
  readonly quorum: boolean
  readonly preempt: boolean
  /**
   * Runs the bully election without the head start for the highest node.
   * @default false
   */
  readonly textbook?: boolean
  /**
   * Runs a private cluster, with real encryption and keys drawn from the seed. The fault `lies` is left out, because it
   * rewrites messages on the network.
   * @default false
   */
  readonly private?: boolean
  /**
   * Connects the machines as the internet does, by paths that the seed selects: round trips of 20 to 300 ms, jitter,
   * loss, unequal delays in the two directions, and nodes that reach each other only through another node.
   * @default false
   */
  readonly internet?: boolean
  /** The indexes of the planned faults to inject, or null for all. */
  readonly only: ReadonlyArray<number> | null
  /** A hand-written scenario. If it is given, `kinds` and `every` are ignored. */
  readonly script?: Script
  /**
   * Also checks every call of the game's rules: it must not throw, mutate the state, depend on anything but its
   * arguments, or return a state that other nodes would refuse.
   * @default false
   */
  readonly checkRules?: boolean
  /**
   * Delivers the results of matches to a simulated backend, and checks that. A game's own effects always are.
   * @default false
   */
  readonly results?: boolean
  /**
   * A later version of `game`, with a migration from it. Each machine restarts with it during the run, and its player
   * returns to the same seat.
   */
  readonly upgrade?: AnyGame | undefined
}

/** Five nodes play for a minute, with every kind of fault enabled. */
export const defaults: Omit<Settings, "seed" | "game"> = {
  nodes: 5,
  players: 0,
  transport: "tcp",
  durationMs: 60_000,
  room: null,
  kinds: faultKinds,
  every: false,
  mode: "liveness",
  election: "bully",
  quorum: false,
  preempt: true,
  only: null
}

export interface TraceOptions {
  readonly kept: number
  readonly write: ((line: string) => void) | null
  /** Called whenever virtual time is about to advance. */
  readonly progress?: (simulatedMs: number) => void
}

export interface Outcome {
  readonly violation: Violation | null
  readonly plan: ReadonlyArray<PlannedFault>
  readonly fired: ReadonlyMap<FaultKind, number>
  /** Elapsed virtual time in milliseconds. */
  readonly simulatedMs: number
  /** A hash of the trace. It is equal for equal settings. */
  readonly fingerprint: string
  /** Whether a node mistook a copy for its original, after which most promises were no longer checked. */
  readonly hadImpersonation?: boolean
  /** The number of effects and results that the simulated backend has handled. */
  readonly effects?: number
  /** For a game with `Event`: the events that thin clients have received, their gaps, and rollbacks that undid events. */
  readonly events?: { readonly delivered: number; readonly gaps: number; readonly rollbacks: number }
  /** Whether the new version has continued a match of the old one. */
  readonly hasMigrated?: boolean
  readonly trace: Trace
}

/** Nodes start within this time. Faults begin after it. */
const startWithinMs = 500

/** The promises that still apply after a node has mistaken a copy for its original (see `Twins`). */
const despiteImpersonation: ReadonlySet<PromiseName> = new Set(["twins", "reported", "kept", "5", "6", "alive"])

const scriptedNetwork: Conditions = { ...wholeCable, latencyMs: 1, jitterMs: 0.1 }

/**
 * Runs one simulation. A broken guarantee is returned as `violation`; an exception means a bug in the simulator.
 *
 * @example
 * ```ts
 * const { violation } = Simulation.run({ ...Simulation.defaults, seed: 1n, game, durationMs: 10_000 })
 * if (violation !== null) throw violation
 * ```
 */
export const run = (settings: Settings, tracing: TraceOptions = { kept: 0, write: null }): Outcome => {
  const problem = settings.upgrade === undefined ? null : Rollout.problemOf(settings.game, settings.upgrade)
  if (problem !== null) throw new RangeError(problem)
  const chance = new Chance(settings.seed)
  const { only, script } = settings
  const plan = planOf(settings, chance).filter(({ index }) => only === null || only.includes(index))
  const trace = new Trace(tracing.kept, tracing.write)
  const { election, isCommitted, quorum } = rulesOf(settings)
  const verbose = tracing.kept > 0 || tracing.write !== null
  let violation: Violation | null = null
  let nowMs = 0
  let injector: FaultInjector | null = null
  let cables: Cables | null = null
  let twins: Twins | null = null
  /** Whether nodes are, or ever were, without a relay between them, which is a partition. */
  let [isSplit, wasSplit] = [false, false]
  let look = (): void => {}
  let results = (): Pick<Outcome, "effects" | "events" | "hasMigrated"> => ({ effects: 0 })

  const body = Effect.gen(function*() {
    const time = yield* VirtualTime.clock
    const scheduler = yield* FiberRef.get(FiberRef.currentScheduler)
    const network = chance.stream("network")
    const lan = yield* VirtualLan.make({
      backsOff: true,
      transport: settings.transport,
      chance: () => network.float(),
      timer: (nanos, fire) => time.at(time.elapsedNanos + nanos, fire)
    })
    const fail: ConstructorParameters<typeof Oracles>[0]["fail"] = (promise, detail) => {
      if (twins?.hasImpersonated === true && !despiteImpersonation.has(promise)) return
      violation ??= new Violation(promise, detail, time.elapsedMs)
    }
    const disturbances = new Disturbances(() => time.elapsedMs)
    const options = clusterOptionsOf(withCheckedRules(settings, fail), plan, chance, verbose)
    const oracles: Oracles = new Oracles({
      nowMs: () => time.elapsedMs,
      election,
      quorum,
      isCommitted,
      isKept: options.kept,
      silenced: () => injector!.silenced || wasSplit,
      cables: () => cables!,
      disturbances,
      fail
    })
    const names = new Map<string, string>()
    const named = (id: string): string => names.get(id) ?? id
    const note = (who: string | null, words: string): void => trace.note(time.elapsedMs, who, words)
    const world = { cables: () => cables!, disturbances, fail, quorum, nowMs: () => time.elapsedMs }
    const { events, observer, undone, upgrades } = observerOf(settings, world, oracles, {
      names,
      note,
      verbose,
      injector: () => injector,
      twins: () => twins!
    })
    const withBackend = { ...options, handler: backendOf(settings, chance, oracles) }
    const cluster = new SimulatedCluster(lan, time, scheduler as VirtualScheduler, chance, observer, withBackend)
    results = () => ({
      effects: oracles.effects.count,
      ...(settings.game.Event && { events: events.counts }),
      ...(upgrades && { hasMigrated: upgrades.hasMigrated })
    })
    lan.network.onDelivery = (delivery) =>
      trace.delivered(time.elapsedMs, named(delivery.from), named(delivery.to), delivery)
    cables = cluster.cables
    const { broke, died, said } = observer
    twins = new Twins(cluster, chance, { broke, died, said }, world)
    const noteFault = (words: string): void => note(null, words)
    injector = new FaultInjector(cluster, time, disturbances, noteFault, twins, chance.stream("delays"))
    look = () => {
      nowMs = time.elapsedMs
      if (nowMs > startWithinMs && cluster.isSplit !== isSplit) {
        isSplit = !isSplit
        wasSplit = true
        disturbances.happen("rest")
      }
      upgrades?.look(cluster)
      oracles.look()
      events.look()
      undone.look(cluster.twin)
      twins!.look()
      if (violation !== null) throw violation
      injector!.checkConditions(() => standingsOf(cluster, oracles))
    }
    for (let slot = 0; slot < cluster.size; slot++) {
      const startMs = script === undefined ? chance.between(0, startWithinMs) : script.startsMs?.[slot] ?? 0
      time.at(startMs * 1e6, () => cluster.start(slot))
    }
    injector.plan(plan)
    if (upgrades !== null) Rollout.start(restartsOf(settings, chance), cluster, time, disturbances, noteFault)
    yield* Effect.sleep(Duration.millis(settings.durationMs))
    if (settings.mode === "liveness") {
      injector.stop()
      yield* new Liveness(cluster, oracles, time, fail).demand(() => upgrades?.settled(cluster))
    }
  })

  try {
    VirtualTime.runSync(body, {
      seed: settings.seed,
      timeLimit: settings.durationMs + 120_000,
      onRest: () => {
        look()
        tracing.progress?.(nowMs)
      }
    })
  } catch (error) {
    if (!(error instanceof Violation)) throw error
  }
  return {
    violation,
    plan,
    fired: injector === null ? new Map() : (injector as FaultInjector).fired,
    simulatedMs: nowMs,
    fingerprint: trace.fingerprint,
    hadImpersonation: (twins as Twins | null)?.hasImpersonated === true,
    ...results(),
    trace
  }
}

const withCheckedRules = (settings: Settings, fail: World["fail"]): Settings => {
  const checked = (game: AnyGame): AnyGame => RulesOracle.checked(game, (detail) => fail("rules", detail))
  const { checkRules, game, upgrade } = settings
  return checkRules === true ? { ...settings, game: checked(game), upgrade: upgrade && checked(upgrade) } : settings
}

const restartsOf = ({ durationMs, game, nodes, players, script }: Settings, chance: Chance) =>
  script?.restarts ?? Rollout.draw(chance.stream("upgrade"), nodes + players, durationMs, game.ordering === "committed")

const backendOf = (
  { game, results, upgrade }: Settings,
  chance: Chance,
  { effects }: Oracles
): ClusterOptions["handler"] => {
  if ((game.Effect ?? upgrade?.Effect) === undefined && (results !== true || game.match === undefined)) return undefined
  const own = chance.stream("backend")
  return (node) => handlerOf(node().game, own, effects.observerOf(node))
}

interface Run {
  /** The name of the last process with each id. */
  readonly names: Map<string, string>
  readonly note: (who: string | null, words: string) => void
  readonly verbose: boolean
  readonly injector: () => FaultInjector | null
  readonly twins: () => Twins
}

/** Passes what the processes do on to the oracles and the trace. */
const observerOf = (
  settings: Settings,
  world: Pick<World, "cables" | "disturbances" | "fail" | "nowMs" | "quorum">,
  oracles: Oracles,
  { injector, names, note, twins, verbose }: Run
) => {
  const { fail } = world
  const named = (id: string): string => names.get(id) ?? id
  const { game: old, upgrade: next } = settings
  const exactness = new Map([old, next ?? old].map((game) => [game.version, new ExactnessOracle(game, world)]))
  const upgrades = next === undefined
    ? null
    : new UpgradeOracle({ ...rulesOf(settings), fail, old, next, silenced: () => injector()!.silenced })
  const events = new EventOracle(world)
  const journals = new JournalOracle(world)
  const { tickRate } = settings.game
  const undone = new UndoneOracle({ ...world, tickRate, mustStoredWin: settings.script !== undefined })
  const observer: ConstructorParameters<typeof SimulatedCluster>[4] = {
    confirmed: (player, shown) => {
      exactness.get(player.game.version)!.confirmed(player, shown)
      events.confirmed(player, shown)
    },
    restored: (node, journal) => {
      journals.restored(node, journal)
      undone.restored(node)
    },
    stopsAsTwin: (node) => twins().stopsAsTwin(node),
    linked: (node, name) => twins().linked(node, name),
    served: (state, { game }) => {
      exactness.get(game.version)!.served(state)
      events.served(state, game)
    },
    started: (process: SimulatedProcess) => {
      names.set(process.peerId, process.name)
      note(process.name, `starts as ${process.peerId}`)
      if (process instanceof SimulatedNode) oracles.started(process)
    },
    noticed: (process, notice) => {
      oracles.noticed(process, notice)
      undone.noticed(process, notice)
      events.noticed(process, notice)
    },
    played: oracles.played.bind(oracles),
    unseated: oracles.unseated.bind(oracles),
    showed: oracles.showed.bind(oracles),
    stood: (node: SimulatedNode, standing: Standing) => {
      note(node.name, wordsOf(standing, named))
      oracles.stood(node, standing)
      if (standing.role === "peer") injector()?.followed(node.peerId, standing.reign!.host)
    },
    died: ({ name }: SimulatedProcess, what: string) => fail("alive", `a fiber of ${name} died: ${what}`),
    broke: ({ name }: SimulatedProcess, what: string) => fail("invariant", `${name}: ${what}`),
    said: (process, words) => {
      undone.said(process, words)
      upgrades?.said(process, words)
      if (verbose) note(process.name, words)
    }
  }
  return { events, observer, undone, upgrades }
}

const planOf = (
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

const clusterOptionsOf = (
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

const standingsOf = (cluster: SimulatedCluster, { known }: Oracles): ReadonlyArray<Standing | null> =>
  Array.from({ length: cluster.options.nodes }, (_, slot) => {
    const node = cluster.at(slot)
    return node && (known.get(node.peerId)?.standing ?? null)
  })

const wordsOf = ({ cause, reign, role }: Standing, named: (id: string) => string): string =>
  reign === null
    ? `is ${role}`
    : `is ${role} in epoch ${reign.epoch} of ${named(reign.host)} (${cause})`

/** Derives the election algorithm and event ordering from the settings. */
const rulesOf = ({ election, game, quorum }: Settings) => {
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
const gameOf = ({ game, room }: Settings): AnyGame =>
  room === null || game.match === undefined ? game : { ...game, match: { ...game.match, defaults: room } }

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
