/** The state machines and proposers of a committed game, with a log whose order the test decides. */
import { Effect, Schema } from "effect"
import { RuleRunner } from "../../../../src/core/host/faults/RuleRunner.ts"
import type { Failure } from "../../../../src/core/host/faults/Trial.ts"
import { ownState } from "../../../../src/core/room/context/OwnState.ts"
import { type AnyGame, game as gameOf, moveForEveryone } from "../../../../src/entries/games.ts"
import { decodeOutcomes } from "../../../../src/layers/peer/committed/Commands.ts"
import type { Origin } from "../../../../src/layers/peer/committed/EarlierLog.ts"
import { ProposalQueue } from "../../../../src/layers/peer/committed/ProposalQueue.ts"
import * as Rooms from "../../../../src/layers/peer/committed/Rooms.ts"
import { Vetting } from "../../../../src/layers/peer/committed/Vetting.ts"
import type { Command, CommittedRequest } from "../../../../src/protocol/Committed.ts"
import type { PeerId, RoomId } from "../../../../src/protocol/Ids.ts"
import { CurrentGame } from "../../../../src/services/host/CurrentGame.ts"
import type { Definition } from "../../../setup/definition.ts"

type Words = ReadonlyArray<string>
type Bug = (words: Words, word: string) => unknown

const idOf = (n: number) => `0000000${n}-0000-4000-8000-000000000000` as PeerId
const ignore = (): void => {}

/** Collects words. A word for which `bug` holds makes the rules throw. Only version 1 can apply an earlier release's entries. */
const gameWith = (bug: Bug, changes: Definition): AnyGame => {
  const said = (words: Words, word: string): string => {
    if (bug(words, word)) throw new Error("no rule for that")
    return word === "long" ? "x".repeat(40_000) : word === "invalid" ? 7 as never : word
  }
  const shared = {
    name: "words",
    ordering: "committed",
    State: Schema.Array(Schema.String),
    Input: Schema.String,
    view: () => null
  } as const
  const onAction = (words: Words, { arg }: { readonly arg: string }): Words => [...words, said(words, arg)]
  const Action = Schema.Struct({ move: Schema.Literal("say"), arg: Schema.String })
  const former = { ...shared, version: 1, Action, initial: () => [], onAction, onSpectatorAction: onAction }
  return gameOf({
    ...shared,
    setup: () => [],
    step: () => {},
    rateLimit: false,
    moves: { say: moveForEveryone(Schema.String, (words, word) => void words.push(said(words, word))) },
    formerRules: changes.version === undefined ? [former] : [],
    ...changes as {}
  })
}

/** Node 1 leads at first. */
export const nodeOf = (n: number, bug: Bug = ignore, changes: Definition = {}, origin?: Origin) => {
  const [self, game, failures] = [idOf(n), gameWith(bug, changes), [] as Array<Failure>]
  const group = { isSupported: false, isLeader: n === 1 }
  const time = { nowMs: 0 }
  const rooms = Effect.runSync(Rooms.Rooms.pipe(Effect.provide(Rooms.layer), Effect.provideService(CurrentGame, game)))
  rooms.origin = origin ?? rooms.origin
  const ruleRunner = new RuleRunner(game, {
    self,
    rules: rooms.rules,
    hasOperator: true,
    isStored: true,
    nowMs: () => 0,
    wallMs: () => 0,
    failed: (failure) => failures.push(failure),
    failedAlone: ignore,
    requestHalt: ignore,
    resumed: ignore
  })
  const membership = { self, isLeader: () => group.isLeader, changed: ignore }
  /** Writes the entries of an earlier release for as long as the test withholds the switch. */
  class Delaying extends Vetting {
    override get isNeeded(): boolean {
      return (group.isSupported || rooms.log()?.isClosed === true || rooms.log()?.records != null) && super.isNeeded
    }

    override get mustWait(): boolean {
      const { inForce, isClosed, problem } = rooms.log()!
      return isClosed ? super.mustWait : (inForce === null && !group.isLeader) || problem !== null
    }

    override allows(request: CommittedRequest): boolean {
      return !rooms.log()!.isClosed || super.allows(request)
    }

    override command(wishes: ReadonlyArray<CommittedRequest>): Command {
      return rooms.log()!.isClosed ? super.command(wishes) : { format: 2, node: self, wishes }
    }
  }
  const queue = new ProposalQueue(self, 4, new Delaying(membership, game, rooms, ruleRunner, () => time.nowMs))
  const propose = (...wishes: ReadonlyArray<object>) => {
    for (const wish of wishes) queue.add(wish as never)
    const gathered = queue.gather()
    return gathered && { gathered, queue }
  }
  const state = (room = "a") => rooms.present().get(room as RoomId)
  let number = 0
  return {
    failures,
    group,
    machine: rooms.machine(),
    propose,
    queue,
    rooms,
    state,
    ruleRunner,
    time,
    lead: (epoch: number) => {
      group.isLeader = true
      return propose({ _tag: "reigns", reign: { epoch, host: self }, cause: "handover", follows: rooms.reign()!.epoch })
    },
    words: (room = "a") => (ownState(state(room)?.game) as Words | undefined)?.join(" "),
    say: (word: string, room = "a") =>
      propose({
        _tag: "actions",
        room,
        sender: String(n).repeat(64),
        by: "Ada",
        number: ++number,
        since: 1,
        actions: [{ move: "say", arg: word }]
      })
  }
}
export type Node = ReturnType<typeof nodeOf>

/** A log with the rooms `a` and `b`. The first node must be node 1. */
export const logOf = (nodes: ReadonlyArray<Node>, isSupported = true) => {
  const entries: Array<Uint8Array> = []
  const commit = (...proposals: ReadonlyArray<ReturnType<Node["propose"]>>): void => {
    for (const { gathered, queue } of proposals.filter((one) => one !== null)) {
      entries.push(...gathered.entries)
      const results = gathered.entries.map((entry) => nodes.map(({ machine }) => machine.apply(entry))[0]!)
      queue.settle(gathered, decodeOutcomes(results.at(-1)!))
    }
  }
  /** Commits whatever the nodes propose by themselves. */
  const settle = (): void => {
    for (let round = 0; round < 6; round++) {
      for (const node of nodes) commit(node.propose())
    }
  }
  const replayedBy = (node: Node): Node => {
    for (const entry of entries) node.machine.apply(entry)
    return node
  }
  nodes[0]!.group.isSupported = isSupported
  settle()
  const openings = ["a", "b"].map((room) => ({ _tag: "open", room, seed: 1 }))
  commit(nodes[0]!.propose({ _tag: "reigns", reign: { epoch: 1, host: idOf(1) }, cause: "start" }, ...openings))
  settle()
  return { commit, entries, replayedBy, settle }
}
