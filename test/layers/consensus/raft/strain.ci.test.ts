/** A follower catches up under load, over slow links that lose packets or whole messages. */
import { assert, describe, it } from "vitest"
import { make as makeRandom, source } from "../../../../src/core/data/Random.ts"
import { initial } from "../../../../src/core/raft/Configuration.ts"
import { fresh } from "../../../../src/core/raft/Entry.ts"
import * as Command from "../../../../src/layers/consensus/raft/Command.ts"
import { defaults } from "../../../../src/layers/consensus/raft/RaftLogOptions.ts"
import { RaftNode } from "../../../../src/layers/consensus/raft/RaftNode.ts"
import type { PeerId } from "../../../../src/protocol/Ids.ts"
import type { RaftMessage } from "../../../../src/protocol/Raft.ts"
import { StateMachine } from "../../../../src/services/consensus/StateMachine.ts"
import { idOf } from "../../../../src/tools/transportkit/LinkNodes.ts"

const stepMs = 0.5
const latencyMs = 0.5
/** 100 Mbit/s each way. */
const bytesPerMs = 12_500
const packetBytes = 1_200
const commandsPerMs = 12
const command = Command.note(new Uint8Array(64))

const bytesOf = (message: RaftMessage): number => {
  switch (message._tag) {
    case "snapshot-part":
      return message.bytes.length
    case "append":
      return message.entries.reduce(
        (sum, [, content]) => sum + (content instanceof Uint8Array ? content.length + 8 : 64),
        64
      )
    default:
      return 64
  }
}

interface Sent {
  readonly from: PeerId
  readonly to: PeerId
  readonly message: RaftMessage
  readonly atMs: number
}

/** The fractions that are lost for good, or retransmitted in order by the link. */
interface Loss {
  readonly messages: number
  readonly packets: number
}

/** Three nodes with a state of the given size, on their own clock. */
class Desk {
  nowMs = 0
  readonly nodes: ReadonlyArray<RaftNode>
  private readonly busyUntil = new Map<string, number>()
  private readonly arrivesAt = new Map<string, number>()
  private sent: Array<Sent> = []
  private readonly away = new Set<PeerId>()
  private readonly chance = source(1)

  constructor(stateBytes: number, private readonly loss: Loss) {
    const state = new Uint8Array(stateBytes)
    const voters = [1, 2, 3].map(idOf)
    this.nodes = voters.map((id, at) => {
      const node = new RaftNode(
        id,
        fresh(initial(voters)),
        makeRandom(at + 1),
        at * 2 ** 26,
        StateMachine.make({ apply: () => new Uint8Array(0), snapshot: () => state, restore: () => {} }),
        defaults,
        { wake: () => {}, leadership: () => {}, makeNonce: () => "0123456789abcdef" }
      )
      for (const peer of voters) if (peer !== id) node.linkUp(peer)
      return node
    })
  }

  get leader(): RaftNode | undefined {
    return this.nodes.find(({ raft }) => raft.isEstablished)
  }

  cut(id: PeerId): void {
    this.away.add(id)
    this.link((node, peer) => node.linkDown(peer), id)
  }

  heal(id: PeerId): void {
    this.away.delete(id)
    this.link((node, peer) => node.linkUp(peer), id)
  }

  private link(change: (node: RaftNode, peer: PeerId) => void, id: PeerId): void {
    for (const node of this.nodes) {
      if (node.raft.self === id) { for (const { raft } of this.nodes) if (raft.self !== id) change(node, raft.self) }
      else change(node, id)
    }
  }

  step(): void {
    this.nowMs += stepMs
    const due = this.sent.filter(({ atMs }) => atMs <= this.nowMs)
    if (due.length > 0) this.sent = this.sent.filter(({ atMs }) => atMs > this.nowMs)
    for (const { from, message, to } of due) {
      const wrong = this.nodes.find(({ raft }) => raft.self === to)!.receive(from, message)
      assert.isNull(wrong)
    }
    const { leader } = this
    for (let n = 0; n < commandsPerMs * stepMs; n++) leader?.raft.propose(command)
    for (const node of this.nodes) {
      if (this.nowMs % defaults.tickMs === 0) node.tick()
      node.turn()
      const { writes } = node
      node.writes = []
      for (const { messages, number } of writes) {
        for (const envelope of messages) node.post(envelope)
        node.persisted(number)
      }
      for (const one of node.outgoing.splice(0)) this.send(node.raft.self, one.to, one.message)
    }
  }

  private send(from: PeerId, to: PeerId, message: RaftMessage): void {
    const way = `${from} ${to}`
    const packets = Math.ceil(bytesOf(message) / packetBytes)
    let atMs = Math.max(this.nowMs, this.busyUntil.get(way) ?? 0)
    let rounds = 0
    for (let left = packets; left > 0; rounds++) {
      atMs += left * packetBytes / bytesPerMs
      let lost = 0
      for (let n = 0; n < left; n++) if (this.chance() < this.loss.packets) lost++
      left = lost
    }
    this.busyUntil.set(way, atMs)
    if (this.away.has(from) || this.away.has(to) || this.chance() < this.loss.messages) return
    const arrivesMs = Math.max(this.arrivesAt.get(way) ?? 0, atMs + (2 * rounds - 1) * latencyMs)
    this.arrivesAt.set(way, arrivesMs)
    this.sent.push({ from, to, message, atMs: arrivesMs })
  }

  until(is: () => boolean, withinMs: number): void {
    const endMs = this.nowMs + withinMs
    while (!is() && this.nowMs < endMs) this.step()
  }
}

describe("a follower that needs a 20 MB snapshot under 12,000 commands per second", () => {
  for (
    const [what, loss, withinMs] of [
      ["over 100 Mbit/s, is back within 5 s", { messages: 0, packets: 0 }, 5_000],
      ["also where the links lose 20 % of all packets", { messages: 0, packets: 0.2 }, 5_000],
      ["also where every fifth message gets lost, within 10 s", { messages: 0.2, packets: 0 }, 10_000]
    ] as const
  ) {
    it(what, () => {
      const desk = new Desk(20_000_000, loss)
      desk.until(() => desk.leader !== undefined, 2_000)
      const leader = desk.leader!
      const follower = desk.nodes.find((node) => node !== leader)!
      desk.cut(follower.raft.self)
      desk.until(() => leader.raft.firstIndex > follower.raft.lastIndex + 1, 60_000)
      desk.heal(follower.raft.self)
      const healedMs = desk.nowMs
      desk.until(() => leader.hasCaughtUp(follower.raft.self), 30_000)
      assert.isAtMost(desk.nowMs - healedMs, withinMs)
    })
  }
})
