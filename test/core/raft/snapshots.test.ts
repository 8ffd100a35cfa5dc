import { assert, describe, it } from "vitest"
import { a, b, bytes, c, Cluster } from "./Cluster.ts"

const three = [a, b, c]

/** A cluster whose leader has compacted entries that the third node never received. */
const compacted = () => {
  const cluster = new Cluster(three, { trailingEntries: 0, catchUpEntriesMax: 0 })
  const leader = cluster.elect(a)
  leader.propose("x", "y", "z")
  cluster.among(a, b)
  leader.raft.compact(leader.raft.commit, bytes("xyz"))
  leader.settle()
  return { cluster, leader }
}

describe("snapshots (Raft paper, section 7)", () => {
  it("replace entries that a follower lacks and the leader has compacted", () => {
    const { cluster, leader } = compacted()
    const late = cluster.node(c)
    assert.isAbove(leader.raft.firstIndex, late.raft.lastIndex)
    cluster.round(4)
    assert.deepEqual(late.restored.map(({ data, index }) => [index, data]), [[4, bytes("xyz")]])
    assert.deepEqual(late.applied, [])
    leader.propose("more")
    cluster.deliver()
    assert.deepEqual(late.applied, ["more"])
    assert.deepEqual(late.raft.configuration.voters, three)
  })

  it("are applied and acknowledged once they are on disk", () => {
    const { cluster } = compacted()
    const late = cluster.node(c)
    late.syncs = false
    cluster.round(4)
    assert.isEmpty(late.restored)
    late.sync()
    assert.strictEqual(late.restored.length, 1)
    assert.isNotEmpty(cluster.pending("append-accepted", a))
  })

  it("are resent after a timeout, or when the caller reports a failure", () => {
    const { cluster, leader } = compacted()
    const lost = ({ message }: { readonly message: { readonly _tag: string } }) => message._tag === "snapshot"
    let sent = 0
    cluster.round(250, (one) => {
      if (lost(one)) sent++
      return lost(one)
    })
    assert.isTrue(sent >= 2 && sent <= 4, `${sent}`)
    leader.raft.snapshotFailed(c)
    leader.settle()
    cluster.round(4)
    assert.strictEqual(cluster.node(c).restored.length, 1)
  })

  it("are restored on restart, followed by the later entries", () => {
    const { cluster, leader } = compacted()
    leader.propose("more")
    cluster.among(a, b)
    leader.applied.length = 0
    leader.restart()
    assert.deepEqual(leader.restored.map(({ data }) => data), [bytes("xyz")])
    cluster.round(40)
    assert.deepEqual(leader.applied, ["more"])
  })

  it("are ignored if they are stale", () => {
    const { cluster, leader } = compacted()
    cluster.round(4)
    const { snapshot } = leader.disk.stored
    leader.propose("more")
    cluster.deliver()
    const node = cluster.node(c)
    const { commit } = node.raft
    node.raft.receive(a, { _tag: "snapshot", term: 1, snapshot })
    node.settle()
    assert.strictEqual(node.raft.commit, commit)
    assert.strictEqual(node.restored.length, 1)
  })

  it("do not roll back a follower that has committed and compacted further", () => {
    const { cluster, leader } = compacted()
    cluster.round(4)
    const { snapshot: old } = leader.disk.stored
    leader.propose("more", "and more")
    cluster.deliver()
    const node = cluster.node(c)
    node.raft.compact(node.raft.commit, bytes("xyz more and more"))
    node.settle()
    const { commit, lastIndex } = node.raft
    assert.isAbove(node.raft.firstIndex, old.index + 1)
    node.raft.receive(a, { _tag: "snapshot", term: 1, snapshot: old })
    node.settle()
    assert.deepEqual([node.raft.commit, node.raft.lastIndex], [commit, lastIndex])
    assert.lengthOf(node.restored, 1)
    assert.deepEqual(node.disk.stored.snapshot.data, bytes("xyz more and more"))
    // It reports its position, so that the leader continues from there.
    assert.deepEqual(cluster.pending("append-accepted", a).at(-1)?.match, commit)
  })

  it("commit the matching entries in a follower's log, and keep later ones", () => {
    const cluster = new Cluster(three, { trailingEntries: 0, catchUpEntriesMax: 0 })
    const leader = cluster.elect(a)
    leader.propose("x", "y", "z")
    // The third node has every entry, but does not know that any is committed.
    cluster.deliver(({ message, to }) =>
      to === c && (message._tag === "heartbeat" || (message._tag === "append" && message.entries.length === 0))
    )
    const node = cluster.node(c)
    assert.deepEqual([node.raft.commit, node.raft.lastIndex], [1, 4])
    leader.raft.compact(3, bytes("xy"))
    leader.settle()
    node.raft.receive(a, { _tag: "snapshot", term: 1, snapshot: leader.disk.stored.snapshot })
    node.settle()
    assert.deepEqual([node.raft.commit, node.raft.lastIndex], [3, 4])
    assert.isEmpty(node.restored)
    assert.deepEqual(node.applied, ["x", "y"])
  })

  it("leave some earlier entries for followers that are slightly behind", () => {
    const cluster = new Cluster(three, { trailingEntries: 10 })
    const leader = cluster.elect(a)
    leader.propose("x", "y")
    cluster.among(a, b)
    leader.raft.compact(3, bytes("xy"))
    leader.settle()
    cluster.round(4)
    assert.isEmpty(cluster.node(c).restored)
    assert.deepEqual(cluster.node(c).applied, ["x", "y"])
  })

  it("never compact unapplied entries", () => {
    const { leader } = compacted()
    assert.throws(() => leader.raft.compact(leader.raft.commit + 1, bytes("")))
  })
})
