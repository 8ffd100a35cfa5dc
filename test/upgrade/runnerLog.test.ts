/** What the frozen Raft storages of runners do not show: large, repeated and unreadable entries, and changing voters. */
import { assert, describe, it } from "vitest"
import { type Configuration, initial } from "../../src/core/raft/Configuration.ts"
import { type Entry, fresh } from "../../src/core/raft/Entry.ts"
import * as Command from "../../src/layers/consensus/raft/Command.ts"
import { peerIdOf } from "../../src/layers/node/virtual/VirtualNode.ts"
import { decodeBody, encodeBody } from "../../src/protocol/Frame.ts"
import type { GroupId } from "../../src/protocol/Ids.ts"
import * as Majority from "../../src/upgrade/runners/Majority.ts"
import { contentsOf, logOf } from "../../src/upgrade/runners/StorageLog.ts"

const group = "v1-1"
const applicant = { peerId: peerIdOf(0), process: "0".repeat(32), name: "a", address: "10.0.0.1", port: 1, group }

const piecesOf = (request: object, id: number): Array<Uint8Array> => {
  const bytes = encodeBody(request, "msgpack")
  const size = 60_000
  const of = Math.ceil(bytes.length / size)
  return Array.from(
    { length: of },
    (_, at) =>
      encodeBody({ from: peerIdOf(0), id, at, of, bytes: bytes.subarray(at * size, (at + 1) * size) }, "msgpack")
  )
}

/** The commands follow those that give shard 0 the epoch 2. */
const roomsAfter = (commands: ReadonlyArray<Uint8Array>) => {
  const first = [{ _tag: "join", applicant, joined: 0, atMs: 1 }, { _tag: "acquire", by: 1, shards: [0] }]
    .flatMap((command) => piecesOf({ _tag: "commit", command }, 0))
  const entries = [
    Command.open("0".repeat(16)),
    ...[...first, ...commands].map((body, at) => Command.numbered(1, at + 1, at, body))
  ].map((data, at): Entry => ({ _tag: "command", index: at + 1, term: 1, data }))
  const { rooms } = contentsOf(logOf({ ...fresh(initial([peerIdOf(0)])), entries }))
  return new Map(rooms.map(({ rows }) => [rows[0]!.room as string, rows]))
}

const append = (room: string, seq: number, { epoch = 2, id = 1, isSnapshot = true, seed = 1, size = 0 } = {}) => {
  const bytes = encodeBody({ seed, padding: new Uint8Array(size) }, "msgpack")
  return piecesOf({ _tag: "append", group, rows: [{ room, shard: 0, epoch, seq, isSnapshot, bytes }] }, id)
}

const seqsAfter = (...commands: ReadonlyArray<ReadonlyArray<Uint8Array>>) =>
  roomsAfter(commands.flat()).get("table")?.map(({ seq }): number => seq)

describe("a log", () => {
  it("keeps a repeated write once, and drops those that were fenced off or late", () => {
    const next = append("table", 6, { isSnapshot: false })
    const dropped = [append("table", 7, { epoch: 1 }), append("table", 4, { seed: 2 })]
    assert.deepEqual(seqsAfter(append("table", 5), next, next, ...dropped), [5, 6])
  })

  it("joins pieces in any order, and ignores a request that lacks one", () => {
    const whole = append("table", 5, { size: 200_000 }).toReversed()
    const cut = append("table", 6, { size: 200_000, id: 2 }).slice(1)
    assert.deepEqual(seqsAfter(whole.slice(0, 2), cut, whole.slice(2)), [5])
  })

  it("keeps the rooms that a full storage evicted, unless a new match has taken the name", () => {
    const others = Array.from({ length: 17 }, (_, at) => append(`world-${at}`, 1, { size: 2_100_000 })).flat()
    const rooms = roomsAfter([
      append("table", 5),
      append("reused", 90),
      others,
      append("table", 6, { isSnapshot: false }),
      append("table", 4),
      append("reused", 1, { seed: 2 })
    ].flat())
    assert.equal(rooms.size, 19)
    assert.deepEqual(rooms.get("table")!.map(({ seq }): number => seq), [5, 6])
    assert.propertyVal(decodeBody(rooms.get("reused")![0]!.bytes), "seed", 2)
  })

  it.each([
    [encodeBody({ format: 4 }, "msgpack"), /An entry has format 4/],
    [Uint8Array.of(255), /An entry cannot be decoded/],
    [piecesOf({ _tag: "append", group }, 1)[0]!, /A request cannot be decoded/]
  ])("is refused if an entry is unreadable (%#)", (command, message) => {
    assert.throws(() => roomsAfter([...append("table", 5), command]), message)
  })
})

describe("among voters", () => {
  const of = (...ranks: ReadonlyArray<number>): Configuration => initial(ranks.map(peerIdOf))
  const voter = (rank: number, term: number, index: number, configuration = of(0, 1, 2), cluster = "one") => ({
    path: `${rank}`,
    log: {
      label: { voter: peerIdOf(rank), cluster: cluster as GroupId },
      configuration,
      last: { term, index },
      stored: fresh(configuration)
    }
  })
  const chosen = (...all: ReadonlyArray<Majority.Found>): string => {
    const choice = Majority.choose(all)
    return choice._tag === "separate" ? "separate" : choice.minority === null ? choice.newest.path : "minority"
  }

  it("a later term beats a longer log", () => {
    assert.equal(chosen(voter(0, 1, 90), voter(1, 2, 50), voter(2, 2, 40)), "1")
  })

  it("a copy, a learner or another cluster's voter makes no majority", () => {
    const others = [voter(0, 1, 8), voter(3, 1, 9), voter(1, 1, 9, of(0, 1, 2), "two")]
    assert.deepEqual(others.map((other) => chosen(voter(0, 1, 9), other)), ["minority", "minority", "separate"])
  })

  it("a change needs a majority of both the old and the new ones", () => {
    const joint = { ...of(0, 1, 3), outgoing: of(0, 1, 2).voters }
    assert.deepEqual([3, 2, 1].map((rank) => chosen(voter(0, 1, 9, joint), voter(rank, 1, 5))), [
      "minority",
      "minority",
      "0"
    ])
  })

  it("only the one with the only vote is sole", () => {
    const all = [of(0), { ...of(0), learners: [peerIdOf(1)] }, of(1), of(0, 1), { ...of(0), outgoing: of(0, 1).voters }]
    assert.deepEqual(all.map((one) => Majority.isSole(voter(0, 1, 1, one).log)), [true, true, false, false, false])
  })
})
