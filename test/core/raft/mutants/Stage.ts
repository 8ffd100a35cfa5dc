/**
 * Drives the simulated Raft cluster step by step, under the same oracle as the random schedules. Nodes are named "a" to
 * "e", and a string such as "abc" is a set of nodes. An append carries one entry. A step that the unmutated core refuses
 * does nothing, so the same script runs with and without the mutation.
 */
import type { ChangeRequest } from "../../../../src/core/raft/ConfigurationChange.ts"
import type { Message } from "../../../../src/core/raft/Message.ts"
import type { Raft } from "../../../../src/core/raft/Raft.ts"
import type { PeerId } from "../../../../src/protocol/Ids.ts"
import type { Machine } from "../simulation/Machine.ts"
import type { Sent } from "../simulation/Network.ts"
import { options, type Schedule } from "../simulation/Schedule.ts"

type Filter = (message: Message, to: string) => boolean

export class Stage {
  /** Nodes whose writes complete only when the script syncs them. */
  slowDisks = ""

  constructor(private readonly schedule: Schedule, private readonly trace?: (line: string) => void) {
    for (const machine of schedule.machines.values()) machine.start()
  }

  machine(node: string): Machine {
    return this.schedule.machines.get(node as PeerId)!
  }

  /** Calls the node's core and handles its output. */
  act(node: string, call: (raft: Raft) => unknown): void {
    call(this.machine(node).raft!)
    this.machine(node).settle()
  }

  /** Delivers the messages between `nodes` that `passes` accepts, until none is left. Drops and returns all others. */
  exchange(nodes: string, passes: Filter = () => true): ReadonlyArray<Sent> {
    const { machines, network } = this.schedule
    const dropped: Array<Sent> = []
    for (;;) {
      for (const [id, machine] of machines) if (!this.slowDisks.includes(id)) machine.syncAll()
      const sent = network.take(0, true)
      if (sent === undefined) return dropped
      const { from, message, to } = sent
      const arrives = nodes.includes(from) && nodes.includes(to) && passes(message, to)
      this.trace?.(`${from} ${arrives ? ">" : "x"} ${to} ${JSON.stringify(message)}`)
      if (arrives) this.act(to, (raft) => raft.receive(from, message))
      else dropped.push(sent)
    }
  }

  /** Puts dropped messages back on the network, and exchanges messages between `nodes`. */
  deliverLate(messages: ReadonlyArray<Sent>, nodes: string, passes?: Filter): void {
    for (const sent of messages) this.schedule.network.send(sent)
    this.exchange(nodes, passes)
  }

  /** Crashes and restarts the nodes. They lose their unsynced writes and forget their leader. */
  restart(nodes: string): void {
    for (const node of nodes) {
      this.machine(node).crash(0)
      this.machine(node).start()
    }
  }

  /** Lets the node win a pre-vote with `voters`. Returns its vote requests, undelivered. */
  nominate(node: string, voters: string): ReadonlyArray<Sent> {
    this.act(node, (raft) => raft.campaign())
    return this.exchange(node + voters, ({ _tag }) => _tag.startsWith("pre-vote"))
      .filter(({ message }) => message._tag === "vote")
  }

  /** Holds an election among the node and `voters`. If the node wins, none of its entries is delivered yet. */
  elect(node: string, voters: string): void {
    this.restart(this.machine(node).raft!.role === "leader" ? node + voters : voters)
    // The first attempt may only teach the node the current term.
    for (let attempt = 0; attempt < 2; attempt++) {
      this.act(node, (raft) => raft.campaign())
      this.exchange(node + voters, ({ _tag }) => _tag.includes("vote"))
    }
  }

  /** Lets the leader send a heartbeat, which makes it replicate its log to `followers`. */
  replicate(leader: string, followers: string, passes?: Filter): ReadonlyArray<Sent> {
    for (let tick = 0; tick < options.heartbeatTicks; tick++) this.act(leader, (raft) => raft.tick())
    return this.exchange(leader + followers, passes)
  }

  /** Elects the node and commits its first entry. */
  lead(node: string, followers: string): void {
    this.elect(node, followers)
    this.replicate(node, followers)
  }

  propose(node: string, count = 1): void {
    for (let i = 0; i < count; i++) this.act(node, (raft) => raft.propose(new Uint8Array(1)))
  }

  read(node: string): void {
    this.schedule.read(this.machine(node))
  }

  /** Requests a change of voters, such as "+d" or "-a". */
  change(node: string, changes: ReadonlyArray<string>, how: "simple" | "enter-joint" = "simple"): void {
    const request: ChangeRequest = {
      _tag: how,
      autoLeave: true,
      changes: changes.map(([sign, id]) => ({ _tag: sign === "+" ? "voter" : "remove", node: id as PeerId }))
    }
    this.act(node, (raft) => raft.change(request))
  }
}
