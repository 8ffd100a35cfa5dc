/** A committed log means the same on every node, whatever its rules are and wherever they fail. */
import { strict as assert } from "node:assert"
import { install, RuleTimeout } from "../../../../src/core/host/faults/TimeLimit.ts"
import { ownState } from "../../../../src/core/room/context/OwnState.ts"
import { decodeBody, encodeBody } from "../../../../src/protocol/Frame.ts"
import type { RoomId } from "../../../../src/protocol/Ids.ts"
import { formatOfBody } from "../../../../src/protocol/StoredFormat.ts"
import { logOf, type Node, nodeOf } from "./machines.ts"

const repeats = (words: ReadonlyArray<string>, word: string): boolean => words.includes(word)

const agree = (nodes: ReadonlyArray<Node>, words: string): void => {
  for (const node of nodes) {
    assert.equal(node.words(), words, "diverged: the words differ")
    assert.deepEqual(node.state(), nodes[0]!.state(), "diverged: the states differ")
  }
}

/** No node shows a room of an earlier release until a leader has logged its rules. */
const heldWords = ({ rooms }: Node, room = "a"): string | undefined =>
  (ownState(rooms.log()!.all.rooms.get(room as RoomId)?.game) as ReadonlyArray<string> | undefined)?.join(" ")

const hold = (nodes: ReadonlyArray<Node>, words: string): void => {
  for (const node of nodes) assert.equal(heldWords(node), words, "diverged: the words differ")
  assert.deepEqual(
    nodes.at(-1)!.rooms.log()!.all.rooms,
    nodes[0]!.rooms.log()!.all.rooms,
    "diverged: the states differ"
  )
}

const restoredFrom = ({ machine }: Node, node: Node): Node => {
  node.machine.restore(machine.snapshot())
  return node
}

const storedBy = ({ machine }: Node) =>
  decodeBody(machine.snapshot()) as { content: { rooms: Array<{ room: string; bytes: Uint8Array }> } }

const second = { version: 2, migrations: { 1: (words: ReadonlyArray<string>) => [...words, "v2"] } }
const always = (): boolean => true

export const scenarios = {
  "a move that fails only after another stays refused under corrected rules": () => {
    const nodes = [nodeOf(1, repeats), nodeOf(2, repeats), nodeOf(3)] as const
    const log = logOf(nodes)
    log.commit(nodes[0].say("x"), nodes[1].say("x"))
    assert.deepEqual(storedBy(restoredFrom(nodes[0], nodeOf(4))), storedBy(nodes[0]))
    log.settle()
    agree([...nodes, log.replayedBy(nodeOf(4))], "x")
    assert.deepEqual(nodes.map(({ failures }) => failures.length), [1, 0, 0])
  },

  "a verdict never covers a request that its node has not seen": () => {
    const nodes = [nodeOf(1, repeats), nodeOf(2, repeats), nodeOf(3)] as const
    const log = logOf(nodes)
    const late = nodes[1].say("z")
    log.commit(nodes[0].say("x"))
    log.commit(late, nodes[2].say("y"))
    log.settle()
    agree(nodes, "x z y")
  },

  "a move that fails only on an outdated state is neither refused nor reported": () => {
    const nodes = [nodeOf(1), nodeOf(2, (words, word) => word === "y" && words.length === 0)] as const
    const log = logOf(nodes)
    log.commit(nodes[0].say("x"), nodes[1].say("y"))
    log.settle()
    agree(nodes, "x y")
    assert.deepEqual(nodes[1].failures, [])
  },

  "a node never runs a move that another has tried": () => {
    const nodes = [nodeOf(1), nodeOf(2, always)] as const
    const log = logOf(nodes)
    for (const word of ["x", "y"]) log.commit(nodes[0].say(word))
    agree([...nodes, log.replayedBy(nodeOf(3, always))], "x y")
  },

  "a large state takes effect whole, even through a snapshot, and later records are small": () => {
    const node = nodeOf(1)
    const log = logOf([node])
    const [first, last] = node.say("long")!.gathered.entries
    node.machine.apply(first!)
    const other = restoredFrom(node, nodeOf(2))
    agree([node, other], "")
    for (const { machine } of [node, other]) machine.apply(last!)
    agree([node, other], "x".repeat(40_000))
    log.commit(node.say("y"))
    assert.ok(log.entries.at(-1)!.length < 1_000)
  },

  "other rules keep a room, and continue it without the requests of the earlier ones": () => {
    const [old, other, next] = [nodeOf(1), nodeOf(2), nodeOf(3, undefined, second)]
    const log = logOf([old, other, next])
    log.commit(old.say("x"), other.say("waiting"), next.say("early"))
    assert.equal(next.state(), undefined, "shown: the room has other rules")
    const [late, lateOpening] = [old.say("late"), old.propose({ _tag: "open", room: "c", seed: 1 })]
    log.commit(next.lead(2))
    assert.equal(next.state(), undefined, "shown: the room is not migrated yet")
    log.settle()
    log.commit(late, lateOpening)
    log.settle()
    agree([next, log.replayedBy(nodeOf(4, always, second))], "x v2")
    assert.deepEqual([old.state(), next.state("c")], [undefined, undefined])
  },

  "a leader that has missed a change of rules does not undo it": () => {
    const [old, next] = [nodeOf(1), nodeOf(2, undefined, second)]
    const log = logOf([old, next])
    log.commit(old.say("x"))
    const unaware = old.lead(3)
    log.commit(next.lead(2), unaware)
    log.settle()
    agree([next], "x v2")
  },

  "a failing migration strands one room, and runs once in a process": () => {
    let calls = 0
    const picky = (words: ReadonlyArray<string>) => words.includes("x") ? ++calls : words
    const [old, bad, good] = [
      nodeOf(1),
      nodeOf(2, undefined, { version: 2, migrations: { 1: picky } }),
      nodeOf(3, undefined, second)
    ]
    const log = logOf([old, bad, good])
    log.commit(old.say("x"), old.say("y", "b"))
    for (const epoch of [2, 3]) {
      log.commit(bad.lead(epoch))
      log.settle()
    }
    assert.equal(calls, 1, "spread: the migration has run again")
    assert.deepEqual([bad.words(), bad.words("b")], [undefined, "y"])
    assert.match([...good.rooms.log()!.blocked.values()].join(), /^Room "a" cannot be migrated/)
    log.commit(good.lead(4))
    log.settle()
    agree([good, bad], "x v2")
  },

  "a new log has no entry or snapshot in an earlier format": () => {
    const node = nodeOf(1)
    const log = logOf([node])
    log.commit(node.say("x"))
    let follower = nodeOf(2)
    assert.equal(follower.machine.snapshot().length, 0)
    for (const entry of log.entries) {
      follower.machine.apply(entry)
      assert.deepEqual([entry, follower.machine.snapshot()].map(formatOfBody), [5, 5])
      follower = restoredFrom(follower, nodeOf(2))
    }
    agree([node, follower], "x")
  },

  "no move of an earlier format is acknowledged once the switch has begun": () => {
    const nodes = [nodeOf(1), nodeOf(2)] as const
    const log = logOf(nodes, false)
    const [early, late] = [nodes[1].say("x"), nodes[1].say("y")]
    nodes[0].group.isSupported = true
    log.commit(early, nodes[0].propose())
    const base = nodes[0].propose()
    log.commit(late)
    hold(nodes, "x")
    log.commit(base)
    hold(nodes, "x")
  },

  "other rules take an earlier release's rooms only from the tip of the same commands": () => {
    const old = nodeOf(1)
    const log = logOf([old], false)
    log.commit(old.say("x"))
    const origin = { rules: old.rooms.rules, tip: { steps: [...log.entries], state: old.machine.snapshot() } }
    hold([log.replayedBy(nodeOf(2, always, {}, origin))], "x")
    assert.equal(log.replayedBy(nodeOf(2, undefined, second, origin)).rooms.awaiting(), null)
    log.commit(old.say("y"))
    const behind = log.replayedBy(nodeOf(2, undefined, second, origin))
    assert.ok(behind.rooms.awaiting(), "diverged: other rules have applied a move")
    hold([restoredFrom(behind, nodeOf(3))], "x y")
    log.entries.splice(-2, 1)
    hold([log.replayedBy(nodeOf(2, undefined, {}, origin))], "y")
  },

  "a loop reaches no other node, although the log has moved on": () => {
    let loops = 0
    const bug = (_: unknown, word: string): void => {
      if (word === "loop") throw new RuleTimeout(`loop ${++loops}`)
    }
    const nodes = [nodeOf(1, bug), nodeOf(2, bug)] as const
    const log = logOf(nodes)
    log.commit(nodes[0].say("x"), nodes[1].say("loop"))
    log.settle()
    agree(nodes, "x")
    assert.equal(loops, 1, "spread: another node has run the loop")
    assert.equal(nodes[0].state()!.suspended?.rule, "moves.say")
  },

  "a leader that holds a room back for a follower's loop accepts its suspension": () => {
    const bug = (_: unknown, word: string): void => {
      if (word === "loop") throw new RuleTimeout()
    }
    const [leader, follower] = [nodeOf(1), nodeOf(2, bug)]
    const log = logOf([leader, follower])
    // The hold lasts for a multiple of the time limit.
    const uninstall = install({ limitMs: 2_000, run: () => null })
    leader.ruleRunner.onSlow("follower" as never, "a" as never, true)
    uninstall()
    log.commit(follower.say("loop"))
    log.settle()
    assert.equal(leader.state()!.suspended?.rule, "moves.say", "stuck: the room is not suspended")
  },

  "a stored room that cannot be read is kept, while the others play": () => {
    for (const damage of [{ game: 7 }, { seats: "none" }]) {
      const [leader, other] = [nodeOf(1), nodeOf(2)]
      const log = logOf([leader, other])
      const [stored, bytes] = [storedBy(other), encodeBody({ ...other.state(), ...damage }, "msgpack")]
      stored.content.rooms[0]!.bytes = bytes
      const opening = other.propose({ _tag: "open", room: "a", seed: 2 })
      log.commit(leader.say("x"))
      stored.content = { ...storedBy(other).content, rooms: stored.content.rooms }
      for (const { machine } of [leader, other]) machine.restore(encodeBody(stored, "msgpack"))
      log.commit(opening, other.say("z", "b"))
      log.settle()
      assert.equal(other.state(), undefined, "replaced: the room is open")
      assert.deepEqual([...storedBy(other).content.rooms[0]!.bytes], [...bytes], "replaced: the room is gone")
      assert.equal(other.words("b"), "z")
    }
  },

  "entries from before the switch replay as they did": () => {
    const node = nodeOf(1, repeats)
    const log = logOf([node], false)
    log.commit(node.say("x"), node.say("x"), node.say("invalid", "b"))
    assert.deepEqual([heldWords(node), heldWords(node, "b")], [undefined, "7"], "early: the log has switched")
    node.group.isSupported = true
    log.settle()
    for (const { rooms } of [node, log.replayedBy(nodeOf(2, repeats)), restoredFrom(node, nodeOf(2))]) {
      assert.deepEqual([rooms.present().size, [...rooms.log()!.blocked.keys()]], [0, ["b"]])
    }
  },

  "an entry that cannot be decoded is never proposed, and never skipped silently": () => {
    const [before, after, entry] = [nodeOf(1), nodeOf(1), encodeBody({ format: 2, wishes: 7 }, "msgpack")]
    logOf([before], false)
    before.machine.apply(entry)
    assert.ok(before.rooms.log()!.hasSkipped)
    logOf([after]).commit(after.propose({ _tag: "open", room: "c", seed: -1 }, { _tag: "open", room: "d", seed: 1 }))
    assert.deepEqual([...after.rooms.present().keys()], ["a", "b", "d"])
    assert.throws(() => after.machine.apply(entry), /cannot be decoded/)
  }
}

export type Scenario = keyof typeof scenarios

export const play = (scenario: Scenario): string | null => {
  try {
    scenarios[scenario]()
    return null
  } catch (error) {
    return (error as Error).message
  }
}
