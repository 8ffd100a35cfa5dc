/** Reads the state of one running node, and records it whenever it changes. */
import { Effect } from "effect"
import { captionOf } from "../../../core/diagnosis/trace/Captions.ts"
import { nameOf } from "../../../core/diagnosis/trace/Words.ts"
import type { Phase } from "../../../core/election/bully/State.ts"
import * as Timeouts from "../../../core/election/health/Timeouts.ts"
import { majority } from "../../../core/raft/Quorum.ts"
import type { Raft } from "../../../core/raft/Raft.ts"
import type { RoomState } from "../../../core/room/Room.ts"
import { mainRoom, type PeerId } from "../../../protocol/Ids.ts"
import { Election } from "../../../services/Election.ts"
import { GameServer } from "../../../services/GameServer.ts"
import { FailureDetector } from "../../../services/network/FailureDetector.ts"
import { ClusterConfig } from "../../../services/node/ClusterConfig.ts"
import type { BullyView, InspectorService } from "../../../services/node/Inspector.ts"
import type { SimulatedNode } from "../../../tools/simulation/SimulatedNode.ts"
import { type LogTail, type NodeState, type PerLane, tailMax } from "../Messages.ts"
import { lanes } from "../Scenario.ts"
import { unpacked } from "./Packets.ts"
import type { Recorder } from "./Recorder.ts"

type Reading = Omit<NodeState, "atMs" | "lane">

const services = Effect.all({
  config: ClusterConfig,
  detector: FailureDetector,
  election: Election,
  server: GameServer
})
type Services = Effect.Effect.Success<typeof services>

/** The role that each phase of the bully election shows, and what its timer waits for. */
const phases: Record<Phase["_tag"], readonly [role: string, timer: string]> = {
  listening: ["starting", "listens for a host"],
  following: ["follower", ""],
  electing: ["electing", "waits for OK"],
  awaiting: ["electing", "waits for COORDINATOR"],
  claiming: ["claiming", "waits for answers"],
  hosting: ["host", ""],
  handing: ["handing over", "waits for its successor"],
  verifying: ["checking", "waits for answers"],
  yielding: ["yielding", "waits for COORDINATOR"],
  waiting: ["waiting", "waits to try again"]
}

const tailOf = (last: number, commit: number, termAt: (index: number) => number | undefined): LogTail => {
  const terms: Array<number> = []
  for (let index = Math.max(1, last - tailMax + 1); index <= last; index++) terms.push(termAt(index) ?? 0)
  return { last, commit, terms }
}

const eventsOf = ({ lineage, seq }: RoomState, shown: number): LogTail =>
  tailOf(seq, shown, (index) => lineage.findLast((entry) => entry.seq <= index)?.reign.epoch)

export class Inspection {
  node: SimulatedNode | null = null
  private services: Services | null = null
  private bully: (() => BullyView) | null = null
  private raft: Parameters<InspectorService["raft"]>[0] = null
  /** What the previous look saw, for detecting changes. */
  private readonly last = { tasks: -1, state: "", timer: "", startedMs: 0, role: "follower", term: 0, commit: 0 }

  constructor(
    private readonly lane: number,
    private readonly recorder: Recorder,
    private readonly nowMs: () => number,
    /** A quorum elects with Raft too, but its lessons are about the room's log. */
    private readonly isQuorum: boolean
  ) {}

  readonly attach = Effect.map(services, (all) => void (this.services = all))

  readonly inspector: InspectorService = {
    bully: (read) => this.bully = read,
    raft: (log) => {
      this.raft = log
      log?.raft.watchIgnored((from, message, why) =>
        this.ignored(
          from,
          "raft",
          message._tag,
          { message },
          why === "has-leader" ? "has a leader" : `term ${message.term} < ${log.raft.term}`
        )
      )
    },
    fenced: (message, { epoch, host }) => {
      const own = this.services?.election.now().reign?.epoch ?? 0
      const why = epoch < own ? `epoch ${epoch} < ${own}` : `does not follow ${this.recorder.names.get(host)}`
      this.ignored(host, "replication", message._tag, unpacked(message), why)
    }
  }

  /** Call it whenever all tasks of an instant have run. */
  look(): void {
    const { last, node, raft, recorder, services } = this
    if (node === null || services === null || node.process.count === last.tasks) return
    last.tasks = node.process.count
    const showsRaft = raft !== null && !this.isQuorum
    if (showsRaft) this.noteChanges(raft.raft)
    if (!recorder.isNew) return
    const room = node.room?.state() ?? null
    const reading: Reading = {
      ...(showsRaft
        ? this.readRaft(raft.raft, raft.tickMs)
        : raft !== null
        ? this.readQuorum(services, room)
        : this.readBully(services, room)),
      epoch: services.election.now().reign?.epoch,
      applied: this.perLane(room?.seats.map(({ lastInput, profile }) => [profile.name, lastInput]) ?? [])
    }
    const state = JSON.stringify(reading)
    if (state !== last.state) recorder.state({ lane: this.lane, ...reading })
    last.state = state
  }

  private readBully(services: Services, room: RoomState | null): Reading {
    const { config, detector, election } = services
    if (this.bully === null) return { role: "joining" }
    const { state, timer } = this.bully()
    const { accepted, phase } = state
    // A host may not act until its epoch is on its disk.
    const isHeldUp = phase._tag === "hosting" && election.now().role !== "host"
    const [role, waitsFor] = phases[isHeldUp ? "claiming" : phase._tag]
    const host = phase._tag === "following" ? Effect.runSync(detector.health).get(accepted!.host) : undefined
    const silenceMs = Timeouts.of(config, "suspectAfterMs", host?.allowanceMs ?? 0)
    return {
      role,
      timer: host !== undefined
        ? this.timerOf(`${this.recorder.names.get(host.peerId)} silent for`, host.silentMs, silenceMs)
        : timer === null
        ? undefined
        : this.timerOf(waitsFor, timer.elapsedMs, timer.timeoutMs),
      ...this.readRoom(services, room, phase._tag === "hosting")
    }
  }

  private readQuorum(services: Services, room: RoomState | null): Reading {
    const { reign, role } = services.election.now()
    const health = Effect.runSync(services.detector.health)
    const members = reign?.members ?? []
    const reached = members.filter((id) => id === this.node!.peerId || health.get(id)?.state === "up")
    const waiting = reign === null ? "joining" : reached.length < majority(members.length) ? "no majority" : "electing"
    return {
      role: role === "electing" ? waiting : role === "peer" ? "follower" : role,
      ...this.readRoom(services, room, role === "host")
    }
  }

  private readRoom({ server }: Services, room: RoomState | null, isHost: boolean): Pick<Reading, "log" | "match"> {
    const lags = room !== null && isHost ? [...Effect.runSync(server.lag(mainRoom))] : []
    return {
      log: room === null ? undefined : eventsOf(room, this.node!.room!.shown()?.seq ?? 0),
      match: this.perLane(lags.map(([peer, lag]) => [this.recorder.names.get(peer)!, room!.seq - lag]))
    }
  }

  private readRaft(raft: Raft, tickMs: number): Reading {
    const { commit, followers, lastIndex, role, self, term, timer, vote } = raft
    const others = [...followers].filter(([peer]) => peer !== self)
    return {
      role,
      raft: { term, vote: vote === null ? null : this.recorder.laneOf(vote) },
      timer: role === "leader"
        ? undefined
        : this.timerOf("election timer", timer.elapsed * tickMs, timer.timeout * tickMs),
      log: tailOf(lastIndex, commit, (index) => raft.termAt(index)),
      match: this.perLane(others.map(([peer, { match }]) => [this.recorder.names.get(peer)!, match]))
    }
  }

  /** Raft's timer advances in ticks, so its start is recomputed only when it has advanced. */
  private timerOf(name: string, elapsedMs: number, timeoutMs: number): NodeState["timer"] {
    const { last } = this
    const timer = `${name} ${elapsedMs} ${timeoutMs}`
    if (timer !== last.timer || this.raft === null) last.startedMs = Math.round(this.nowMs() - elapsedMs)
    last.timer = timer
    return { name, startedMs: last.startedMs, timeoutMs }
  }

  /** Nodes and their players have names that begin with their lane's letter. */
  private perLane(values: ReadonlyArray<readonly [name: string, value: number]>): PerLane {
    return [...new Map(values.map(([name, value]) => [lanes.indexOf(name[0]!), value]))].sort(([a], [b]) => a - b)
  }

  /** Adds a note to the diagram when the node's role in Raft changes, or when it commits as the leader. */
  private noteChanges({ commit, role, term }: Raft): void {
    const { lane, last } = this
    const note = (label: string, does: string) =>
      this.recorder.note({ lane, kind: "state", label, detail: `${lanes[lane]} ${does}.` }, true)
    if (role === "candidate" || role === "leader") {
      if (role !== last.role || term !== last.term) {
        note(`${role}, term ${term}`, `is ${role === "leader" ? "the" : "a"} ${role} in term ${term}`)
      }
    } else if (last.role === "leader") note("steps down", "is no longer the leader")
    if (role === "leader" && commit > last.commit) note(`commits ${commit}`, `commits the log up to entry ${commit}`)
    Object.assign(last, { commit, role, term })
  }

  private ignored(from: PeerId, conversation: string, tag: string, message: object, why: string): void {
    const text = captionOf(conversation, message) ?? nameOf(conversation, tag).label
    this.recorder.ignore(from, this.node!.peerId, text, why)
  }
}
