/**
 * One run of a scenario, which advances the simulator's nodes, network and oracles in small steps. The result does not
 * depend on the step size, or on whether an action was added later. It is synchronous, and a thread can hold only one
 * run at a time.
 */
import { Effect, Scope, Struct } from "effect"
import { Gather } from "../../games/Gather.ts"
import * as VirtualLan from "../../layers/virtual/VirtualLan.ts"
import { wholeCable } from "../../layers/virtual/VirtualNetwork.ts"
import { peerIdOf } from "../../layers/virtual/VirtualNode.ts"
import { Disturbances } from "../../simulation/faults/Disturbances.ts"
import { Oracles } from "../../simulation/oracles/Oracles.ts"
import { SimulatedCluster } from "../../simulation/SimulatedCluster.ts"
import { SimulatedNode } from "../../simulation/SimulatedNode.ts"
import type { SimulatedProcess } from "../../simulation/SimulatedProcess.ts"
import { Substitutes } from "../../simulation/Substitutes.ts"
import { Chance } from "../../simulation/time/Chance.ts"
import * as FiberCleanup from "../../simulation/time/FiberCleanup.ts"
import { VirtualClock } from "../../simulation/time/VirtualClock.ts"
import { VirtualScheduler } from "../../simulation/time/VirtualScheduler.ts"
import { type PromiseName, promises } from "../../simulation/Violation.ts"
import type { Update } from "../Messages.ts"
import { type Action, clientLane, type ElectionName, lanes, type Scenario } from "../Scenario.ts"
import { chaos, Faults } from "./Faults.ts"
import { Recorder } from "./Recorder.ts"
import { ClientScreen } from "./Screens.ts"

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
  private readonly coming: Array<Action> = []
  private client = new ClientScreen()

  /** Nothing is reported up to `knownMs`, because an identical run has already been recorded that far. */
  constructor(private readonly scenario: Scenario, by: ElectionName, knownMs = -1) {
    this.recorder = new Recorder(this.nowMs, knownMs)
    const { disturbances, fail, nowMs, recorder, time } = this
    const chance = this.chance = new Chance(BigInt(scenario.seed))
    const [election, quorum, cables] = [by === "raft" ? by : "bully", by !== "bully", chance.stream("network")] as const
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
      isCommitted: false,
      isKept: true,
      silenced: () => true,
      cables: () => this.cluster.cables
    })
    this.cluster = new SimulatedCluster(lan, time, this.scheduler, chance, this.observer(), {
      election,
      game: Gather,
      nodes: clientLane,
      players: 1,
      bots: 1,
      kept: true,
      journal: null,
      driftPpm: [],
      mayThrow: false,
      verbose: false,
      settings: { quorum, preempt: election === "bully" },
      base: { ...wholeCable, latencyMs },
      idOf: peerIdOf,
      extras: recorder.extras
    })
    this.faults = new Faults(this.cluster, time)
    for (let at = 0; at < scenario.nodes; at++) {
      this.act({ atMs: at * startsApartMs, verb: "start", targets: [scenario.nodes - 1 - at], amount: 0 })
    }
    for (const action of scenario.actions) this.act(action)
  }

  /** Schedules an action, which must be in the future. */
  act(action: Action): void {
    this.coming.push(
      ...action.verb === "chaos"
        ? chaos(action, this.scenario.nodes, this.chance.stream(`chaos ${action.atMs}`))
        : [action]
    )
    this.coming.sort((a, b) => a.atMs - b.atMs)
  }

  advance(toMs: number): Update {
    const substitutes = new Substitutes()
    substitutes.put(crypto, "getRandomValues", (bytes: Uint8Array) => bytes.map(() => this.entropy.uint32()))
    // `Effect.never` starts a real timer to keep the process alive, which would keep finished runs in memory.
    substitutes.put(globalThis, "setInterval", () => 0)
    try {
      while (this.coming[0]?.atMs <= toMs) {
        this.runUntil(this.coming[0]!.atMs)
        this.perform(this.coming.shift()!)
        this.settle()
      }
      this.runUntil(toMs)
    } finally {
      substitutes.restore()
    }
    return this.recorder.take()
  }

  private runUntil(ms: number): void {
    const nanos = Math.round(ms * 1e6)
    while (this.time.jump(nanos)) this.settle()
    this.time.elapsedNanos = Math.max(this.time.elapsedNanos, nanos)
  }

  private settle(): void {
    this.scheduler.drain(this.time.elapsedNanos)
    this.oracles.look()
    for (const process of this.living) if (process.state === "crashed" || process.state === "ended") this.gone(process)
  }

  private gone(process: SimulatedProcess): void {
    const { slot: lane, state } = process
    this.living.delete(process)
    if (state === "ended") {
      this.recorder.note({ lane, kind: "fault", role: "dead", label: "exited", detail: `${lanes[lane]} has exited.` })
    }
  }

  private perform(action: Action): void {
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

  /** Reports each broken promise only once. */
  private readonly fail = (promise: PromiseName, detail: string): void => {
    if (!this.unbroken.delete(promise)) return
    const lane = Math.max(0, lanes.indexOf(/\b([A-I])\d/.exec(detail)?.[1] ?? ""))
    this.recorder.note({
      lane,
      kind: "broken",
      label: `promise ${promise} broken`,
      detail: `Broken: ${promises[promise]}. ${detail}`.slice(0, 600)
    })
  }

  private drawClient(process: SimulatedProcess): void {
    const drawn = this.client.draw(this.nowMs())
    if (drawn !== null) this.recorder.show({ lane: clientLane, ...drawn })
    this.time.at(this.time.elapsedNanos + 1e9 / Gather.tickRate, () => process.isUp && this.drawClient(process))
  }

  private observer(): ConstructorParameters<typeof SimulatedCluster>[4] {
    const { fail, nowMs, oracles, recorder } = this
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
        if (process instanceof SimulatedNode) return oracles.started(process)
        this.client = new ClientScreen()
        this.drawClient(process)
      },
      played: (process, bot, record) => {
        oracles.played(process, bot, record)
        if (process.slot === clientLane) this.client.played(record, nowMs())
      },
      confirmed: (_, { view }) => this.client.viewed(view, nowMs()),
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
