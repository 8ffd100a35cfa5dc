/** One simulation in progress: its cluster, the faults injected into it and the oracles that check it. */
import type { Effect } from "effect"
import type { AnyGame } from "../../games/Game.ts"
import type { VirtualLan } from "../../layers/node/virtual/VirtualLan.ts"
import type { Standing } from "../../services/Election.ts"
import { Disturbances } from "./faults/Disturbances.ts"
import type { PlannedFault } from "./faults/Fault.ts"
import { FaultInjector } from "./faults/FaultInjector.ts"
import { Liveness } from "./Liveness.ts"
import { observerOf } from "./Observer.ts"
import { Oracles } from "./oracles/Oracles.ts"
import * as RulesOracle from "./oracles/Rules.ts"
import { invariantCheck } from "./oracles/Rules.ts"
import { TurnOracle } from "./oracles/Turns.ts"
import type { World } from "./oracles/World.ts"
import type { ClusterOptions } from "./ProcessFactory.ts"
import * as Rollout from "./Rollout.ts"
import type { Settings } from "./Settings.ts"
import { clusterOptionsOf, restartsOf, rulesOf, startWithinMs } from "./Setup.ts"
import { handlerOf } from "./SimulatedBackend.ts"
import { SimulatedCluster } from "./SimulatedCluster.ts"
import type { Chance } from "./time/Chance.ts"
import type { VirtualClock } from "./time/VirtualClock.ts"
import type { VirtualScheduler } from "./time/VirtualScheduler.ts"
import type { Trace } from "./Trace.ts"
import { Twins } from "./Twins.ts"
import { type PromiseName, Violation } from "./Violation.ts"

/** The promises that apply even while a node mistakes a copy for its original (see `Twins`). */
const despiteImpersonation: ReadonlySet<PromiseName> = new Set(["twins", "reported", "kept", "5", "6", "alive"])
/** The other oracles remember epochs and events, whose numbers the copy has used for a second history. */
const afterImpersonation: ReadonlySet<PromiseName> = new Set([...despiteImpersonation, "2"])

export class Run {
  /** The virtual time of the last check. */
  checkedAtMs = 0
  private violation: Violation | null = null
  private readonly finalChecks: Array<() => void> = []
  private readonly disturbances: Disturbances
  private readonly oracles: Oracles
  private readonly observed: ReturnType<typeof observerOf>
  private readonly cluster: SimulatedCluster
  private readonly twins: Twins
  private readonly injector: FaultInjector
  /** Whether nodes are without a relay between them, which is a partition. */
  private isSplit = false

  constructor(
    private readonly settings: Settings,
    private readonly plan: ReadonlyArray<PlannedFault>,
    private readonly chance: Chance,
    private readonly time: VirtualClock,
    scheduler: VirtualScheduler,
    lan: VirtualLan,
    private readonly trace: Trace,
    verbose: boolean
  ) {
    const { fail } = this
    const nowMs = (): number => time.elapsedMs
    const disturbances = this.disturbances = new Disturbances(nowMs)
    const turns = new TurnOracle({ fail })
    const { game, upgrade } = this.withCheckedRules(settings)
    const watched = { ...settings, game: turns.watching(game), upgrade: upgrade && turns.watching(upgrade) }
    const options = clusterOptionsOf(watched, plan, chance, verbose)
    const world = { ...rulesOf(settings), cables: () => this.cluster.cables, disturbances, fail, nowMs }
    this.oracles = new Oracles(
      {
        ...world,
        isKept: options.kept,
        isSilenced: () => this.isSilenced
      },
      () => this.twins.isImpersonating,
      invariantCheck(settings.game, (detail) => world.fail("rules", detail))
    )
    const { named, observer } = this.observed = observerOf(settings, world, this.oracles, {
      note: (who, words) => trace.note(nowMs(), who, words),
      verbose,
      injector: () => this.injector,
      twins: () => this.twins,
      turns
    })
    const handler = backendOf(settings, chance, this.oracles)
    this.cluster = new SimulatedCluster(lan, time, scheduler, chance, observer, { ...options, handler })
    lan.network.onDelivery = (delivery) => trace.delivered(nowMs(), named(delivery.from), named(delivery.to), delivery)
    const { broke, died, said } = observer
    this.twins = new Twins(this.cluster, chance, { broke, died, said }, { ...world, splits: this.oracles.splits })
    this.injector = new FaultInjector(this.cluster, time, disturbances, this.note, this.twins, chance.stream("delays"))
  }

  private get isSilenced(): boolean {
    const { cluster, injector, isSplit, time, twins } = this
    return time.elapsedMs <= injector.silentUntilMs || isSplit || cluster.cables.unjammedForMs <= 0
      || (twins.isImpersonating && cluster.twin?.isUp === true)
  }

  private readonly note = (words: string): void => this.trace.note(this.time.elapsedMs, null, words)

  private readonly fail: World["fail"] = (promise, detail) => {
    const { hasImpersonated, isImpersonating } = this.twins
    if (hasImpersonated && !(isImpersonating ? despiteImpersonation : afterImpersonation).has(promise)) return
    this.violation ??= new Violation(promise, detail, this.time.elapsedMs)
  }

  /** Schedules the processes' starts, the faults and the upgrade. */
  start(): void {
    const { chance, cluster, settings, settings: { script }, time } = this
    for (let slot = 0; slot < cluster.size; slot++) {
      const startMs = script === undefined ? chance.between(0, startWithinMs) : script.startsMs?.[slot] ?? 0
      time.at(startMs * 1e6, () => cluster.start(slot))
    }
    this.injector.plan(this.plan)
    if (this.observed.upgrades === null) return
    Rollout.start(restartsOf(settings, chance), cluster, time, this.disturbances, this.note)
  }

  /** Call whenever virtual time is about to advance. Throws the violation, if there is one. */
  check(): void {
    const { cluster, observed: { events, undone, upgrades }, oracles } = this
    this.checkedAtMs = this.time.elapsedMs
    if (this.checkedAtMs > startWithinMs && cluster.isSplit !== this.isSplit) {
      this.isSplit = !this.isSplit
      this.disturbances.happen("rest")
    }
    upgrades?.look(cluster)
    oracles.look()
    events.look()
    undone.look(cluster.twin)
    this.twins.look()
    if (this.violation !== null) throw this.violation
    this.injector.checkConditions(() => standingsOf(cluster, oracles))
  }

  /** Ends the faults. The cluster must then settle and shut down cleanly. */
  settle(): Effect.Effect<void> {
    const { cluster, fail, observed: { upgrades }, oracles, time } = this
    this.injector.stop()
    return new Liveness(cluster, oracles, time, fail).demand(() => upgrades?.settled(cluster))
  }

  results() {
    for (const check of this.finalChecks) check()
    const { events, upgrades } = this.observed
    return {
      violation: this.violation,
      fired: this.injector.fired,
      simulatedMs: this.checkedAtMs,
      hadImpersonation: this.twins.hasImpersonated,
      effects: this.oracles.effects.count,
      ...(this.settings.game.Event && { events: events.counts }),
      ...(upgrades && { hasMigrated: upgrades.hasMigrated })
    }
  }

  private withCheckedRules(settings: Settings): Settings {
    const checked = (game: AnyGame): AnyGame => {
      const oracle = RulesOracle.checked(game, (detail) => this.fail("rules", detail))
      this.finalChecks.push(oracle.finish)
      return oracle.game
    }
    const { checkRules, game, upgrade } = settings
    return checkRules === true ? { ...settings, game: checked(game), upgrade: upgrade && checked(upgrade) } : settings
  }
}

const backendOf = (
  { game, results, upgrade }: Settings,
  chance: Chance,
  { effects }: Oracles
): ClusterOptions["handler"] => {
  if ((game.Effect ?? upgrade?.Effect) === undefined && (results !== true || game.match === undefined)) return undefined
  const own = chance.stream("backend")
  return (node) => handlerOf(node().game, own, effects.observerOf(node))
}

const standingsOf = (cluster: SimulatedCluster, { known }: Oracles): ReadonlyArray<Standing | null> =>
  Array.from({ length: cluster.options.nodes }, (_, slot) => {
    const node = cluster.at(slot)
    return node && (known.get(node.peerId)?.standing ?? null)
  })
