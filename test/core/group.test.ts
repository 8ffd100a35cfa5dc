/** How nodes form groups: founding, adding and removing members, and which of two groups yields. */
import { assert, describe, it } from "vitest"
import * as Changes from "../../src/core/election/group/Changes.ts"
import * as Founding from "../../src/core/election/group/Founding.ts"
import * as Meeting from "../../src/core/election/group/Meeting.ts"
import { heavier } from "../../src/core/election/group/PeerReports.ts"
import * as Recovering from "../../src/core/election/group/Recovering.ts"
import { toInvite } from "../../src/core/election/group/Regrouping.ts"
import { stageOf } from "../../src/core/election/group/Stage.ts"
import { initial } from "../../src/core/raft/Configuration.ts"
import type { GroupWeight, Presence } from "../../src/protocol/Group.ts"
import { Epoch, GroupId, PeerId } from "../../src/protocol/Ids.ts"

const id = (n: number): PeerId => PeerId.make(`${n.toString(16).padStart(8, "0")}-0000-4000-8000-000000000000`)
const group = (name: string) => GroupId.make(name)

const sight = (of: string | null, leader: number | null, more: Partial<Presence> = {}): Presence => ({
  _tag: "presence",
  group: of === null ? null : group(of),
  term: 1,
  leader: leader === null ? null : id(leader),
  voters: of === null ? [] : [id(9)],
  learners: [],
  seq: 0,
  seated: true,
  phase: "played",
  recoveries: 0,
  age: [0, 0],
  dissolved: [],
  ...more
})

describe("a node without a group", () => {
  const patience = { listenMs: 300, patienceMs: 1_500 }
  const next = (
    sights: ReadonlyArray<readonly [number, Presence | null]>,
    forMs: number,
    dissolved: ReadonlyArray<string> = [],
    silent: ReadonlyArray<number> = []
  ) =>
    Founding.next({
      self: id(2),
      sights: new Map(sights.map(([n, one]) => [id(n), one])),
      silent: new Set(silent.map(id)),
      dissolved: new Set(dissolved.map(group)),
      forMs
    }, patience)

  it("founds one after listening, if it knows no peers", () => {
    assert.strictEqual(next([], 299)._tag, "wait")
    assert.strictEqual(next([], 300)._tag, "found")
  })

  it("defers to a higher node for a while", () => {
    assert.strictEqual(next([[3, sight(null, null)], [1, sight(null, null)]], 1_499)._tag, "wait")
    assert.strictEqual(next([[3, sight(null, null)]], 1_500)._tag, "found")
    assert.strictEqual(next([[1, sight(null, null)]], 300)._tag, "found")
  })

  it("waits for peers that have not reported yet, and for a group that currently has no leader", () => {
    assert.strictEqual(next([[1, null]], 400)._tag, "wait")
    assert.strictEqual(next([[1, sight("a", null)]], 400)._tag, "wait")
    assert.strictEqual(next([[1, sight("a", null)]], 1_500)._tag, "found")
  })

  it("asks a group's leader at once, choosing the heaviest group", () => {
    assert.deepStrictEqual(next([[1, sight("a", 1)]], 0), {
      _tag: "ask",
      group: group("a"),
      leader: id(1)
    })
    const two = { voters: [id(5), id(6)] }
    assert.deepStrictEqual(next([[1, sight("b", 1)], [6, sight("a", 5, two)]], 0), {
      _tag: "ask",
      group: group("a"),
      leader: id(5)
    })
  })

  it("trusts only the leader's own report of who leads", () => {
    const step = next([[6, sight("a", 5)], [7, sight("a", 7)], [8, sight("a", 5)]], 0)
    assert.deepStrictEqual(step, { _tag: "ask", group: group("a"), leader: id(7) })
  })

  it("prefers any leader that responds to a silent one, but founds no group beside that one", () => {
    const heavy = sight("a", 5, { voters: [id(5), id(6)] })
    const step = next([[1, sight("b", 1)], [5, heavy], [6, heavy]], 0, [], [5])
    assert.deepStrictEqual(step, { _tag: "ask", group: group("b"), leader: id(1) })
    assert.strictEqual(next([[5, heavy]], 60_000, [], [5])._tag, "wait")
  })

  it("never asks to join a dissolved group", () => {
    assert.strictEqual(next([[1, sight("a", 1)]], 100, ["a"])._tag, "wait")
  })
})

describe("a group's leader", () => {
  const none = new Map<PeerId, Changes.Absence>()
  const next = (given: {
    readonly voters: ReadonlyArray<number>
    readonly learners?: ReadonlyArray<number>
    readonly asks?: ReadonlyArray<readonly [number, "fresh" | "welcomed" | "learner"]>
    readonly absences?: ReadonlyArray<readonly [number, Changes.Absence["how"], number]>
    readonly behind?: ReadonlyArray<number>
  }) =>
    Changes.next({
      self: id(1),
      voters: given.voters.map(id),
      learners: (given.learners ?? []).map(id),
      asks: new Map((given.asks ?? []).map(([n, stage]) => [id(n), { stage }])),
      absences: given.absences === undefined
        ? none
        : new Map(given.absences.map(([n, how, forMs]) => [id(n), { how, forMs }])),
      hasCaughtUp: (peer) => !(given.behind ?? []).map(id).includes(peer)
    }, 10_000)
  const change = (_tag: "voter" | "learner" | "remove", n: number): Changes.Step => ({
    _tag: "change",
    change: { _tag, node: id(n) }
  })

  it("admits a node step by step", () => {
    assert.deepStrictEqual(next({ voters: [1], asks: [[2, "fresh"]] }), { _tag: "welcome", peer: id(2) })
    assert.deepStrictEqual(next({ voters: [1], asks: [[2, "welcomed"]] }), change("learner", 2))
    assert.deepStrictEqual(next({ voters: [1], learners: [2], asks: [[2, "learner"]] }), change("voter", 2))
    assert.isNull(next({ voters: [1], learners: [2], asks: [[2, "learner"]], behind: [2] }))
    assert.isNull(next({ voters: [1, 2], asks: [[2, "learner"]] }))
  })

  it("does not promote a learner that does not yet know it is one", () => {
    assert.isNull(next({ voters: [1], learners: [2], asks: [[2, "welcomed"]] }))
  })

  it("removes a member that has lost its state before readmitting it", () => {
    assert.deepStrictEqual(next({ voters: [1, 2, 3], asks: [[2, "fresh"]] }), change("remove", 2))
    assert.deepStrictEqual(next({ voters: [1, 3], learners: [2], asks: [[2, "fresh"]] }), change("remove", 2))
  })

  it("admits newcomers before it changes the voters, which may have to wait for them", () => {
    const ready = [2, "learner"] as const
    assert.deepStrictEqual(next({ voters: [1], learners: [2, 3], asks: [ready, [3, "fresh"]] }), change("remove", 3))
    assert.deepStrictEqual(next({ voters: [1], learners: [2], asks: [ready, [3, "welcomed"]] }), change("learner", 3))
    assert.deepStrictEqual(next({ voters: [1, 2], asks: [[2, "fresh"], [3, "fresh"]] }), {
      _tag: "welcome",
      peer: id(3)
    })
  })

  it("removes a member that said goodbye, however few remain", () => {
    assert.deepStrictEqual(next({ voters: [1, 2, 3], absences: [[3, "left", 0]] }), change("remove", 3))
    assert.deepStrictEqual(next({ voters: [1, 2], absences: [[2, "left", 0]] }), change("remove", 2))
  })

  it("never lets a leaving voter take the last majority with it", () => {
    const down = [3, "ended", 0] as const
    assert.deepStrictEqual(next({ voters: [1, 2, 3], absences: [[2, "leaving", 0], down] }), change("remove", 3))
    assert.isNull(next({ voters: [1, 2, 3], absences: [[2, "left", 0], down] }))
    assert.deepStrictEqual(next({ voters: [1, 2, 3, 4], absences: [[2, "left", 0], down] }), change("remove", 2))
    assert.deepStrictEqual(
      next({ voters: [1, 2, 3, 4, 5], absences: [[2, "leaving", 0], down, [4, "silent", 0]] }),
      change("remove", 3)
    )
    assert.deepStrictEqual(
      next({ voters: [1, 2, 3], absences: [[2, "leaving", 0], [3, "leaving", 0]] }),
      change("remove", 2)
    )
  })

  it("removes vanished members, longest absent first, while three remain", () => {
    const five = { voters: [1, 2, 3, 4, 5] }
    assert.isNull(next({ ...five, absences: [[4, "ended", 9_999]] }))
    assert.deepStrictEqual(
      next({ ...five, absences: [[4, "ended", 10_000], [5, "silent", 12_000]] }),
      change("remove", 5)
    )
    assert.deepStrictEqual(next({ voters: [1, 2, 3, 4], absences: [[4, "ended", 10_000]] }), change("remove", 4))
    assert.isNull(next({ voters: [1, 2, 3], absences: [[3, "ended", 99_000]] }))
    assert.deepStrictEqual(
      next({ voters: [1, 2, 3], learners: [4], absences: [[4, "silent", 10_000]] }),
      change("remove", 4)
    )
  })

  it("continues alone in a group of two if the other process has exited, but not if it is only silent", () => {
    assert.deepStrictEqual(next({ voters: [1, 2], absences: [[2, "ended", 0]] }), change("remove", 2))
    assert.isNull(next({ voters: [1, 2], absences: [[2, "silent", 99_000]] }))
  })
})

describe("a node's membership stage", () => {
  const [self, other] = [id(1), id(2)]
  const at = { configurationIndex: 5, committed: null, welcomedAt: 3 }
  const voters = initial([self, other])
  const learner = { ...initial([other]), learners: [self] }

  const added = { index: 5, configuration: learner }

  it("follows from the log entries about its current incarnation", () => {
    assert.strictEqual(stageOf(self, { ...at, configuration: voters }), "voter")
    assert.strictEqual(stageOf(self, { ...at, configuration: voters, configurationIndex: 3 }), "welcomed")
    assert.strictEqual(stageOf(self, { ...at, configuration: learner, committed: added }), "learner")
    assert.strictEqual(stageOf(self, { ...at, configuration: initial([other]) }), "welcomed")
  })

  it("is learner only once that is committed", () => {
    for (const committed of [null, { index: 4, configuration: initial([other]) }, { ...added, index: 3 }]) {
      assert.strictEqual(stageOf(self, { ...at, configuration: learner, committed }), "welcomed")
    }
  })

  it("stays learner while a later change is not known to be committed, unless that removes it", () => {
    const later = { ...at, configurationIndex: 6, committed: added }
    assert.strictEqual(stageOf(self, { ...later, configuration: { ...learner, learners: [self, id(3)] } }), "learner")
    assert.strictEqual(stageOf(self, { ...later, configuration: initial([other]) }), "welcomed")
  })

  it("is voter from the start for the founder", () => {
    const founded = { configuration: initial([self]), configurationIndex: 0, committed: null, welcomedAt: -1 }
    assert.strictEqual(stageOf(self, founded), "voter")
  })
})

describe("a group that has permanently lost its majority", () => {
  const voters = [1, 2, 3, 4, 5].map(id)
  const holds = (...age: readonly [number, number]) => sight("a", null, { voters, age })
  const successor = (mine: Presence, others: ReadonlyArray<readonly [number, Presence]>) =>
    Recovering.successor({ self: id(1), own: mine, sights: new Map(others.map(([n, one]) => [id(n), one])) })

  it("recovers from the waiting node with the newest log", () => {
    assert.strictEqual(successor(holds(3, 9), [[2, holds(3, 8)]]), id(1))
    assert.strictEqual(successor(holds(3, 9), [[2, holds(4, 1)]]), id(2))
    assert.strictEqual(successor(holds(3, 9), [[2, holds(3, 9)]]), id(2), "one of two that hold the same")
    assert.strictEqual(successor(holds(3, 9), [[2, holds(3, 10)], [7, sight("b", 7, { age: [9, 9] })]]), id(2))
  })

  it("recovers from a node that has the newest log, but has missed its own removal", () => {
    const inEpoch = (epoch: number, members: ReadonlyArray<number>, seq: number) => {
      const ref = { epoch: Epoch.make(epoch), host: id(3) }
      const stake = { reign: { ...ref, members: members.map(id), root: { ...ref, epoch: Epoch.make(1) } }, held: 8 }
      return sight("a", null, { voters: members.map(id), stake, age: [8, seq] })
    }
    assert.strictEqual(successor(inEpoch(8, [1, 2, 3], 20), [[2, inEpoch(10, [2, 3], 10)]]), id(1))
    assert.isNull(successor(inEpoch(10, [1, 2, 3], 20), [[2, inEpoch(8, [2, 3], 10)]]), "the other one is out of date")
  })

  it("does not recover while there is a majority or a leader", () => {
    assert.isNull(successor(holds(3, 9), [[2, holds(3, 8)], [3, holds(3, 8)]]))
    assert.isNull(successor(holds(3, 9), [[2, sight("a", 4, { voters })]]))
    assert.isNull(successor(sight(null, null), [[2, holds(3, 8)]]))
  })
})

describe("a voter that has forgotten another's removal", () => {
  const ref = { epoch: Epoch.make(4), host: id(1) }
  const stake = { reign: { ...ref, members: [id(1), id(2)], root: ref }, held: 4 }
  const forgetful = sight("a", null, { voters: [id(1), id(2)], stake })
  const removed = sight("a", null, { voters: [id(1), id(3)], stake: { ...stake, held: 3 }, age: [1, 0] })
  const beside = (other: Presence) => ({ self: id(1), own: forgetful, sights: new Map([[id(2), other]]) })

  it("invites it into a new group, since no election can succeed", () => {
    assert.deepStrictEqual(toInvite(beside(removed)), [id(2)])
    assert.deepStrictEqual(toInvite(beside({ ...removed, voters: forgetful.voters })), [])
    assert.deepStrictEqual(toInvite(beside({ ...removed, learners: [id(2)] })), [], "a learner votes")
  })

  it("can be recovered by an operator", () => assert.strictEqual(Recovering.successor(beside(removed)), id(2)))
})

describe("two groups that meet", () => {
  const weight = (name: string, voters: number, seq: number): GroupWeight => ({
    group: group(name),
    recoveries: 0,
    seated: true,
    voters,
    seq
  })
  const leads = (n: number, of: string, voters: number, seq: number) =>
    [id(n), sight(of, n, { voters: Array.from({ length: voters }, (_, i) => id(10 + i)), seq })] as const

  it("are compared by having a player, then by voters, then by newest event, then by id", () => {
    assert.isTrue(heavier(weight("a", 1, 0), { ...weight("b", 2, 9), seated: false }))
    assert.isTrue(heavier(weight("a", 2, 0), weight("b", 1, 9)))
    assert.isTrue(heavier(weight("a", 1, 9), weight("b", 1, 8)))
    assert.isTrue(heavier(weight("b", 1, 9), weight("a", 1, 9)))
    assert.isTrue(heavier({ ...weight("a", 1, 0), recoveries: 1 }, weight("b", 5, 9)), "a person has decided for it")
  })

  it("are compared by one of their leaders, whose decision is final", () => {
    const small = weight("b", 1, 0)
    assert.deepStrictEqual(Meeting.next(small, new Map([leads(5, "a", 3, 10)]), new Set()), [
      { _tag: "dissolve", into: group("a") }
    ])
    assert.deepStrictEqual(Meeting.next(weight("b", 4, 0), new Map([leads(5, "a", 3, 10)]), new Set()), [
      { _tag: "tell", to: id(5), lighter: weight("a", 3, 10), heavier: weight("b", 4, 0) }
    ])
    assert.isEmpty(Meeting.next(weight("a", 1, 0), new Map([leads(5, "b", 3, 10)]), new Set()))
  })

  it("need not merge if one is dissolved or only known indirectly", () => {
    const sights = new Map([leads(5, "a", 3, 10)])
    assert.isEmpty(Meeting.next(weight("b", 1, 0), sights, new Set([group("a")])))
    const follower = new Map([[id(6), sight("a", 5)]])
    assert.isEmpty(Meeting.next(weight("b", 1, 0), follower, new Set()))
  })
})
