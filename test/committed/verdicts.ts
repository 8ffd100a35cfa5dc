/** A committed log means the same on every node, wherever the rules fail. */
import { strict as assert } from "node:assert"
import { RuleTimeout } from "../../src/core/faults/TimeLimit.ts"
import { decodeBody, encodeBody } from "../../src/protocol/Frame.ts"
import { logOf, type Node, nodeOf } from "./machines.ts"

const repeats = (words: ReadonlyArray<string>, word: string): boolean => words.includes(word)

const agree = (nodes: ReadonlyArray<Node>, words: string): void => {
  for (const node of nodes) {
    assert.equal(node.words(), words, "diverged: the words differ")
    assert.deepEqual(node.state(), nodes[0]!.state(), "diverged: the states differ")
  }
}

const restoredFrom = ({ machine }: Node, node: Node): Node => {
  node.machine.restore(machine.snapshot())
  return node
}

const storedBy = ({ machine }: Node) => decodeBody(machine.snapshot()) as { rooms: Array<{ room: string }> }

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
    const late = nodes[1].say("x")
    log.commit(nodes[0].say("x"))
    log.commit(late, nodes[2].say("y"))
    log.settle()
    agree(nodes, "x y")
  },

  "a move that fails only on an outdated state is neither refused nor reported": () => {
    const nodes = [nodeOf(1), nodeOf(2, (words, word) => word === "y" && words.length === 0)] as const
    const log = logOf(nodes)
    log.commit(nodes[0].say("x"), nodes[1].say("y"))
    log.settle()
    agree(nodes, "x y")
    assert.deepEqual(nodes[1].failures, [])
  },

  "a node that alone fails keeps what it misses, and takes the room from another": () => {
    const failing = (n: number) => nodeOf(n, (_, word) => word === "long")
    const [leader, other] = [nodeOf(1), failing(2)]
    const log = logOf([leader, other])
    for (const word of ["long", "x"]) log.commit(leader.say(word))
    log.commit(other.say("z", "b"))
    assert.equal(other.words("b"), "z")
    agree([leader, restoredFrom(other, nodeOf(3))], leader.words()!)
    other.supply.poll()
    log.commit(other.propose())
    leader.supply.poll()
    log.commit(leader.say("y"))
    log.settle()
    agree([leader, other, log.replayedBy(failing(3))], leader.words()!)
  },

  "a state from before the failure is not taken": () => {
    const nodes = [nodeOf(1), nodeOf(2, (_, word) => word === "x"), nodeOf(3, (_, word) => word === "y")] as const
    const log = logOf(nodes)
    log.commit(nodes[0].say("w"))
    log.commit(nodes[0].say("x"))
    nodes[1].supply.poll()
    log.commit(nodes[1].propose())
    nodes[0].supply.poll()
    const part = nodes[0].propose()
    log.commit(nodes[0].say("v"))
    log.commit(nodes[0].say("y"), part)
    assert.equal(nodes[2].words(), "w x v", "diverged: a move is gone")
    log.settle()
    agree(nodes, "w x v y")
  },

  "a sole node recovers from a failure that does not recur": () => {
    let calls = 0
    const node = nodeOf(1, () => ++calls === 2)
    const log = logOf([node])
    log.commit(node.say("x"))
    log.settle()
    agree([node], "x")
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
    assert.equal(nodes[0].state()!.suspended?.rule, "onSpectatorAction")
  },

  "a stored room that cannot be read is kept, until another node supplies it": () => {
    for (const damage of [{ game: 7 }, { seats: "none" }]) {
      const [leader, other] = [nodeOf(1), nodeOf(2)]
      const log = logOf([leader, other])
      log.commit(leader.say("x"))
      const stored = storedBy(other)
      const damaged = Object.assign(stored.rooms[0]!, damage)
      other.machine.restore(encodeBody(stored, "msgpack"))
      log.commit(leader.propose({ _tag: "open", room: "a", seed: 2 }), other.say("z", "b"))
      assert.equal(other.state(), undefined, "replaced: the room is open")
      assert.deepEqual(storedBy(other).rooms.find(({ room }) => room === "a"), damaged, "replaced: the room is gone")
      assert.equal(other.words("b"), "z")
      log.settle()
      agree([leader, other], "x")
    }
  },

  "entries from before the switch replay as they did": () => {
    const node = nodeOf(1, repeats)
    const log = logOf([node], false)
    log.commit(node.say("x"), node.say("x"), node.say("invalid", "b"))
    assert.deepEqual([node.words(), node.words("b")], [undefined, "7"], "early: the log has switched")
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
    assert.ok(before.rooms.hasSkipped())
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
