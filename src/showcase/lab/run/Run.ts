/**
 * One run of a scenario, which advances the simulator's nodes, network and oracles in small steps. The result does not
 * depend on the step size, or on whether an action was added later. It is synchronous, and a thread can hold only one
 * run at a time.
 */
import { Effect, Layer, Scope, Struct } from "effect"
import { defaults as groupDefaults } from "../../../layers/consensus/group/RaftGroupOptions.ts"
import { defaults as logDefaults } from "../../../layers/consensus/raft/RaftLogOptions.ts"
import * as VirtualLan from "../../../layers/node/virtual/VirtualLan.ts"
import { peerIdOf } from "../../../layers/node/virtual/VirtualNode.ts"
import { wholeCable } from "../../../layers/node/virtual/VirtualPaths.ts"
import { Inspector } from "../../../services/node/Inspector.ts"
import { Journal } from "../../../services/storage/Journal.ts"
import { Disturbances } from "../../../tools/simulation/faults/Disturbances.ts"
import { Oracles } from "../../../tools/simulation/oracles/Oracles.ts"
import type { ClusterObserver } from "../../../tools/simulation/ProcessFactory.ts"
import { SimulatedCluster } from "../../../tools/simulation/SimulatedCluster.ts"
import { SimulatedNode } from "../../../tools/simulation/SimulatedNode.ts"
import type { SimulatedProcess } from "../../../tools/simulation/SimulatedProcess.ts"
import { Substitutes } from "../../../tools/simulation/Substitutes.ts"
import { Chance } from "../../../tools/simulation/time/Chance.ts"
import * as FiberCleanup from "../../../tools/simulation/time/FiberCleanup.ts"
import { VirtualClock } from "../../../tools/simulation/time/VirtualClock.ts"
import { VirtualScheduler } from "../../../tools/simulation/time/VirtualScheduler.ts"
import { type PromiseName, promises } from "../../../tools/simulation/Violation.ts"
import { Gather } from "../../games/gather/Gather.ts"
import type { Update } from "../Messages.ts"
import { type Action, clientLane, type ElectionName, endsWait, lanes, type Scenario } from "../Scenario.ts"
import { chaos, Faults } from "./Faults.ts"
import { Inspection } from "./Inspection.ts"
import { citiesOf, ScriptedRaftian } from "./Raftian.ts"
import { Recorder } from "./Recorder.ts"
import { ClientScreen } from "./Screens.ts"

/** The actions of a scenario that are still to come, including those that wait for an earlier line or for an event. */
class Agenda {
  private readonly coming: Array<Action> = []
  private waiting: Array<Action> = []

  constructor(private readonly nowMs: () => number, private readonly recorder: Pick<Recorder, "watch">) {}

  /** When the next action is due, or Infinity. */
  get nextMs(): number {
    return this.coming[0]?.atMs ?? Infinity
  }

  add(action: Action): void {
    this.coming.splice(this.coming.findLastIndex(({ atMs }) => atMs <= action.atMs) + 1, 0, action)
  }

  /** Removes the action that is due, and schedules the one that depends on it. */
  take(): Action {
    const action = this.coming.shift()!
    if (action.verb === "when") this.wait([...this.waiting, action])
    else this.proceed(action)
    return action
  }

  private wait(waiting: Array<Action>): void {
    this.waiting = waiting
    this.recorder.watch = waiting.length === 0 ? null : (lane, text) => {
      const over = waiting.filter((action) => endsWait(action, lane, text))
      if (over.length > 0) this.wait(waiting.filter((action) => !over.includes(action)))
      for (const action of over) this.proceed(action)
    }
  }

  private proceed({ next }: Action): void {
    if (next !== undefined) this.add({ ...next, atMs: this.nowMs() + next.atMs })
  }
}

/** High for a LAN, so that the arrows slope visibly. */
const latencyMs = 2
const startsApartMs = 20

/** The promises that hold under any fault. The others bound recovery time and need a healthy network. */
const checked: ReadonlyArray<PromiseName> = ["1", "2", "3", "4", "seen", "majority", "alive", "invariant"]

export class Run {
  readonly close = FiberCleanup.prepare()
  private readonly time = new VirtualClock()
  private readonly nowMs = () => this.time.elapsedMs
  readonly recorder: Recorder
  private readonly disturbances = new Disturbances(this.nowMs)
  private readonly chance: Chance
  private readonly entropy: Chance
  private readonly scheduler: VirtualScheduler
  private readonly oracles: Oracles
  private readonly cluster: SimulatedCluster
  private readonly faults: Faults
  private readonly living = new Set<SimulatedProcess>()
  private readonly unbroken = new Set(checked)
  private readonly agenda: Agenda
  private readonly inspections = new Map<number, Inspection>()
  private client = new ClientScreen()

  /** Nothing is reported up to `knownMs`, because an identical run has already been recorded that far. */
  constructor(private readonly scenario: Scenario, private readonly by: ElectionName, knownMs = -1) {
    this.recorder = new Recorder(this.nowMs, knownMs, (from, to) => this.cluster.cables.isCut(from, to))
    this.agenda = new Agenda(this.nowMs, this.recorder)
    const raftian = scenario.game === "raftian" ? new ScriptedRaftian() : null
    const { disturbances, fail, nowMs, recorder, time } = this
    const chance = new Chance(BigInt(scenario.seed))
    this.chance = chance
    const [election, quorum, cables] = [
      by === "raft" ? by : "bully",
      by === "quorum" || by === "raft",
      chance.stream("network")
    ] as const
    this.entropy = chance.stream("crypto")
    this.scheduler = new VirtualScheduler(chance.stream("scheduler"), "seeded")
    const lan = VirtualLan.make({
      backsOff: true,
      chance: () => cables.float(),
      timer: (nanos, fire) => time.at(time.elapsedNanos + nanos, fire)
    })
      .pipe(Scope.extend(Effect.runSync(Scope.make())), Effect.withClock(time), Effect.runSync)
    lan.network.onSend = recorder.sent
    this.oracles = new Oracles({
      nowMs,
      election,
      quorum,
      disturbances,
      fail,
      isCommitted: raftian !== null,
      isKept: true,
      isSilenced: () => true,
      cables: () => this.cluster.cables
    })
    this.cluster = new SimulatedCluster(lan, time, this.scheduler, chance, this.observer(), {
      election,
      game: raftian?.game ?? Gather,
      nodes: clientLane,
      players: 1,
      bots: 1,
      kept: true,
      journal: null,
      driftPpm: [],
      mayThrow: false,
      verbose: false,
      settings: { quorum, preempt: election === "bully", textbook: by === "textbook" },
      base: { ...wholeCable, latencyMs },
      idOf: peerIdOf,
      extras: (lane) => this.extrasOf(lane)
    })
    this.faults = new Faults(this.cluster, time, (lane) => raftian?.attack(lane))
    for (let at = 0; at < scenario.nodes; at++) {
      this.act({ atMs: at * startsApartMs, verb: "start", targets: [scenario.nodes - 1 - at], amount: 0 })
    }
    for (const action of scenario.actions) this.act(action)
  }

  /** Schedules an action, which must be in the future. */
  act(action: Action): void {
    this.agenda.add(action)
  }

  advance(toMs: number): Update {
    const substitutes = new Substitutes()
    substitutes.put(crypto, "getRandomValues", (bytes: Uint8Array) => bytes.map(() => this.entropy.uint32()))
    // `Effect.never` starts a real timer to keep the process alive, which would keep finished runs in memory.
    substitutes.put(globalThis, "setInterval", () => 0)
    try {
      this.runUntil(toMs)
    } finally {
      substitutes.restore()
    }
    return this.recorder.take()
  }

  /** Any event can end a wait and so schedule an action, which is why the agenda is read again after each one. */
  private runUntil(toMs: number): void {
    const { agenda, time } = this
    const endNanos = Math.round(toMs * 1e6)
    while (true) {
      const dueNanos = Math.round(agenda.nextMs * 1e6)
      if (!time.jump(Math.min(dueNanos, endNanos))) {
        time.elapsedNanos = Math.max(time.elapsedNanos, Math.min(dueNanos, endNanos))
        if (dueNanos > endNanos) return
        this.perform(agenda.take())
      }
      this.settle()
    }
  }

  private settle(): void {
    this.scheduler.drain(this.time.elapsedNanos)
    this.oracles.look()
    for (const inspection of this.inspections.values()) inspection.look()
    for (const process of this.living) if (process.state === "crashed" || process.state === "ended") this.gone(process)
  }

  private gone(process: SimulatedProcess): void {
    const { slot: lane, state } = process
    this.living.delete(process)
    if (state === "crashed") this.recorder.crashed(lane)
    else {
      this.recorder.note({ lane, kind: "fault", role: "dead", label: "exited", detail: `${lanes[lane]} has exited.` })
    }
  }

  private perform(action: Action): void {
    if (action.verb === "when") return
    if (action.verb === "step") return this.recorder.step()
    if (action.verb === "chaos") {
      return chaos(action, this.scenario.nodes, this.chance.stream(`chaos ${action.atMs}`)).forEach((one) =>
        this.act(one)
      )
    }
    const { roles } = this.recorder
    const [host] = [...roles.values()].filter(({ role }) => role === "host").sort((a, b) => b.epoch! - a.epoch!)
    if (host === undefined && action.targets.includes("host")) return
    const targets = action.targets.map((one) => one === "host" ? host!.lane : one)
    const [lane = 0] = targets
    this.disturbances.happen("rest")
    // A resumed node gets its previous role back.
    const before = action.verb === "resume" && roles.has(lane)
      ? Struct.pick(roles.get(lane)!, "role", "epoch", "host")
      : {}
    this.faults.act(action, targets, (note) => this.recorder.note({ ...before, ...note, lane, kind: "fault" }))
  }

  /** Connects a lane's next process to the recorder. */
  private extrasOf(lane: number) {
    const { batch, game } = this.scenario
    const { beside, journal } = this.recorder.connect(lane, game)
    const isQuorum = this.by === "quorum" && this.scenario.game !== "raftian"
    const inspection = new Inspection(lane, this.recorder, this.nowMs, isQuorum)
    this.inspections.set(lane, inspection)
    return {
      journal: Layer.merge(Layer.succeed(Journal, journal), Layer.succeed(Inspector, inspection.inspector)),
      beside: Effect.zipRight(beside, inspection.attach),
      log: { raft: { ...groupDefaults.raft, core: { ...logDefaults.core, appendEntriesMax: batch } } }
    }
  }

  /** Reports each broken promise only once. */
  private readonly fail = (promise: PromiseName, detail: string): void => {
    if (!this.unbroken.delete(promise)) return
    const lane = Math.max(0, lanes.indexOf(/\b([A-I])\d/.exec(detail)?.[1] ?? ""))
    this.recorder.note({
      lane,
      kind: "broken",
      label: `BROKEN: promise ${promise}`,
      detail: `Broken: ${promises[promise]}. ${detail}`.slice(0, 600)
    })
  }

  private drawClient(process: SimulatedProcess): void {
    const drawn = this.client.draw(this.nowMs())
    if (drawn !== null) this.recorder.show({ lane: clientLane, ...drawn })
    this.recorder.state({ lane: clientLane, role: "client", ...this.client.inputs })
    this.time.at(this.time.elapsedNanos + 1e9 / Gather.tickRate, () => process.isUp && this.drawClient(process))
  }

  private observer(): ClusterObserver {
    const { fail, nowMs, oracles, recorder } = this
    const isGather = this.scenario.game === "gather"
    return {
      started: (process) => {
        const { peerId, slot: lane } = process
        this.living.add(process)
        recorder.names.set(peerId, lanes[lane]!)
        recorder.note({
          lane,
          kind: "fault",
          role: lane === clientLane ? "peer" : "electing",
          label: "starts",
          detail: `${lanes[lane]} starts.`
        })
        if (process instanceof SimulatedNode) {
          this.inspections.get(lane)!.node = process
          return oracles.started(process)
        }
        this.client = new ClientScreen()
        if (isGather) this.drawClient(process)
      },
      played: (process, bot, record) => {
        oracles.played(process, bot, record)
        if (isGather && process.slot === clientLane) this.client.played(record, nowMs())
      },
      confirmed: (_, { view }) =>
        isGather
          ? this.client.viewed(view, nowMs())
          : recorder.show({ lane: clientLane, clock: view.clock, squares: citiesOf(view) }),
      noticed: oracles.noticed.bind(oracles),
      showed: oracles.showed.bind(oracles),
      stood: oracles.stood.bind(oracles),
      died: ({ name }, what) => fail("alive", `${name}: ${what}`),
      broke: ({ name }, what) => fail("invariant", `${name}: ${what}`),
      restored: () => {},
      served: () => {},
      said: () => {}
    }
  }
}
