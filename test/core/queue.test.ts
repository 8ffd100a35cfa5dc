import { describe, expect, it } from "vitest"
import { haveMetTooOften, noteAfter } from "../../src/core/host/players/Meetings.ts"
import { clientRoomsMax, demandFor, hasSlot, isSpent } from "../../src/core/host/sequencer/Lifecycle.ts"
import * as Match from "../../src/core/room/Match.ts"
import { Pool, type PoolRules } from "../../src/core/room/queue/Pool.ts"
import * as Queue from "../../src/core/room/queue/Queue.ts"
import { balanced, type Candidate, fullTeams, partialTeams, type Teams } from "../../src/core/room/queue/Teams.ts"
import type { RoomState } from "../../src/core/room/Room.ts"
import type { RoomId, SeatId, Seq } from "../../src/protocol/Ids.ts"
import type { Report } from "../../src/protocol/Queue.ts"
import { createMatchRoom, createQuickRoom, isQuickRoom } from "../../src/protocol/Unlisted.ts"
import { Doubles } from "../matrix/players/game.ts"

const idOf = (number: number): string => `${number}`.padStart(16, "0")

const matchesOf = (pool: Pool<Candidate>, atMs: number): ReadonlyArray<Teams<Candidate>> =>
  [...pool.look(atMs)].filter((teams) => teams !== null)

/** The documented choice, which stored logs rely on: every party examines all the others. It removes those that it pairs. */
const exhaustive = (rules: PoolRules, waiting: Set<Candidate>, atMs: number): ReadonlyArray<Teams<Candidate>> => {
  const { gap, partialAfterMs, teams, teamSize } = rules
  const empty: Teams<Candidate> = Array.from({ length: teams }, () => [])
  const oldestFirst = [...waiting].sort((a, b) => a.sinceMs - b.sinceMs)
  return oldestFirst.flatMap((first) => {
    if (!waiting.has(first)) return []
    const waitedMs = atMs - first.sinceMs
    const distance = ({ rating }: Candidate): number => gap === null ? 0 : Math.abs(rating - first.rating)
    const allowed = gap === null ? 0 : gap.first + gap.perSecond * waitedMs / 1_000
    const others = oldestFirst.filter((one) => one !== first && waiting.has(one) && distance(one) <= allowed)
    const accepted = [first, ...others.sort((a, b) => distance(a) - distance(b))]
    const found = fullTeams(accepted, empty, teamSize) ??
      (waitedMs >= partialAfterMs ? partialTeams(accepted, empty, teamSize) : null)
    for (const party of found?.flat() ?? []) waiting.delete(party)
    return found === null ? [] : [balanced(found)]
  })
}

describe("a pool", () => {
  it("makes the same matches as an exhaustive search, while parties come and go and their gaps grow", () => {
    let seed = 1
    const below = (limit: number): number => (seed = seed * 48_271 % 2_147_483_647) % limit
    let matches = 0
    for (let run = 0; run < 150; run++) {
      const rules: PoolRules = {
        teams: 1 + below(3),
        teamSize: 1 + below(4),
        gap: below(5) === 0 ? null : { first: 10 * below(4), perSecond: 10 * below(3) },
        partialAfterMs: below(4) === 0 ? 6_000 : Infinity,
        playersMin: 1
      }
      const pool = new Pool<Candidate>(rules)
      const waiting = new Set<Candidate>()
      for (let atMs = 10_000, number = 0; atMs < 20_000; atMs += 500) {
        for (let left = below(3) === 0 ? below(12) : 0; left > 0; left--) {
          const members = Array.from({ length: 1 + below(rules.teamSize) }, () => idOf(number++))
          const party = { members, rating: 10 * below(30), sinceMs: atMs - 500 * below(4) }
          pool.add(party)
          waiting.add(party)
        }
        const leaver = [...waiting][below(30)]
        if (leaver !== undefined && waiting.delete(leaver)) pool.remove(leaver)
        const expected = exhaustive(rules, waiting, atMs)
        expect(matchesOf(pool, atMs), `run ${run} at ${atMs}`).toEqual(expected)
        matches += expected.length
      }
    }
    expect(matches).toBeGreaterThan(1_000)
  })

  it("reads as much for each party of a large crowd as of a small one, and nothing until something changes", () => {
    const readsFor = (size: number): number => {
      const pool = new Pool<Candidate>(
        { teams: 2, teamSize: 3, gap: { first: 1_000, perSecond: 25 }, partialAfterMs: Infinity, playersMin: 1 }
      )
      let reads = 0
      for (let number = 0; number < size; number++) {
        const members = [idOf(2 * number), idOf(2 * number + 1)]
        pool.add({
          get members() {
            reads++
            return members
          },
          rating: number * 7_919 % 800,
          sinceMs: number
        })
      }
      expect([...pool.look(5_000)]).toEqual(Array.from({ length: size }, () => null))
      expect([...pool.look(60_000)]).toEqual([])
      return reads
    }
    expect(readsFor(4_000) / readsFor(1_000)).toBeLessThan(4.1)
  })
})

describe("the main room's queue", () => {
  const [first, second] = [idOf(1), idOf(2)]
  const reportOf = (number: number): Report => (
    {
      room: `room-${number}` as RoomId,
      seq: 1 as Seq,
      options: {},
      parties: [{ members: [idOf(number)], rating: 1_000 }]
    }
  )
  const reported = (queue: typeof Queue.empty, by: string, atMs: number, ...rooms: ReadonlyArray<Report>) =>
    Queue.reported(queue, { _tag: "waiting", by, rooms, atMs })
  const placesIn = (queue: typeof Queue.empty, atMs: number) =>
    Array.from(Queue.searchersIn(queue, atMs), ({ sinceMs }) => sinceMs)

  it("keeps a node's rooms by its lease, and lets another node take them over with their places", () => {
    const listed = reported(Queue.empty, first, 0, reportOf(1), reportOf(2))
    const renewed = reported(listed, first, 6_000)
    expect(renewed.waiting).toBe(listed.waiting)
    expect([placesIn(renewed, 15_000), placesIn(renewed, 16_000)]).toEqual([[0, 0], []])
    expect(Queue.isNews(renewed, second, reportOf(1), 11_000)).toBe(false)
    expect(placesIn(reported(renewed, second, 14_000, reportOf(1)), 20_000)).toEqual([0])
  })

  it("accepts only one of two proposals for a party", () => {
    const queue = reported(Queue.empty, first, 0, reportOf(1), reportOf(2), reportOf(3))
    const pairings = [[1, 2], [2, 3]].map((numbers) => ({
      room: `match-${numbers}` as RoomId,
      options: {},
      lineup: {
        atMs: 0,
        parties: numbers.map((number) => ({ members: [idOf(number)], from: reportOf(number).room, sinceMs: 0 }))
      }
    }))
    const request = { _tag: "paired", pairings, atMs: 0 } as const
    expect(Queue.accepted(queue, request)).toEqual([pairings[0]])
    expect(Queue.accepted(Queue.withPairings(queue, [pairings[0]!], 0), request)).toEqual([])
  })
})

it("admits a match's room beyond the limit, up to twice as many, and keeps slots for it below the hard limit", () => {
  const bytes = (length: number): Uint8Array => new Uint8Array(length).fill(27)
  const fits = (room: RoomId, open: number, limit: number): boolean =>
    hasSlot(open, () => 0, clientRoomsMax(Doubles, limit), demandFor(room))
  const [match, waiting] = [createMatchRoom(bytes), createQuickRoom(bytes)]
  expect(isQuickRoom(match)).toBe(true)
  expect([fits(waiting, 16, 16), fits(match, 31, 16), fits(match, 32, 16)]).toEqual([false, true, false])
  expect([fits(waiting, 1_000, 1_024), fits(match, 1_023, 1_024), fits(match, 1_024, 1_024)]).toEqual([
    false,
    true,
    false
  ])
})

it("lets a storage delete only the rooms of quick match in which nothing is under way", () => {
  const over = { room: `quick--${"0".repeat(20)}`, match: Match.over(Match.opened), game: null }
  const spent = (changes: object): boolean => isSpent({ ...over, ...changes } as RoomState)
  expect([{}, { match: Match.opened }, { room: "code--aaa-aaa", isParty: true }].map(spent)).toEqual([true, true, true])
  const kept = [
    { room: "garden" },
    { room: "code--aaa-aaa" },
    { match: { ...Match.opened, stage: "frozen" } },
    { match: null },
    { outbox: { pending: [{}] } },
    { suspended: {} }
  ]
  expect(kept.filter(spent)).toEqual([])
})

it("counts the last day's meetings of opponents, and not those of partners", () => {
  const players = ["a", "b", "c"].map((letter, at) => ({ seat: at + 1 as SeatId, player: letter.repeat(32) }))
  const skills = players.map(({ seat }) => ({ seat, team: seat === 3 ? 2 : 1, mu: 25, sigma: 5 }))
  const note = [0, 1_000].reduce<string | null>(
    (before, atMs) => noteAfter(before, { key: "", players, skills } as never, 1 as SeatId, atMs),
    null
  )
  const meets = (at: number, team: number, nowMs: number): boolean =>
    haveMetTooOften(
      [{ players: [players[0]!.player], team: 1, note }, { players: [players[at]!.player], team, note: null }],
      2,
      nowMs
    )
  expect([meets(2, 2, 2_000), meets(2, 1, 2_000), meets(1, 2, 2_000), meets(2, 2, 86_400_000)]).toEqual([
    true,
    false,
    false,
    false
  ])
})
