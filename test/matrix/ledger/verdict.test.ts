import { assert, describe, it } from "vitest"
import { modes, type Way, ways } from "../modes.ts"
import type { Observation, Operation } from "./History.ts"
import { verdict } from "./verdict.ts"

/** A number lets that many milliseconds pass. */
type Step = number | Operation | Observation
type Steps = ReadonlyArray<Step | ReadonlyArray<Step>>

const ada = { player: "Ada", room: "table" }
const on = (type: Extract<Operation, { node: string }>["type"]) => (nodes: string): ReadonlyArray<Step> =>
  [...nodes].map((node) => ({ type, node }))
const [start, stop, kill, cutPower] = [on("start"), on("stop"), on("kill"), on("power cut")]
const wipe = (nodes: string) => [...kill(nodes), ...on("wipe")(nodes), ...start(nodes)]
const cut = (...side: Array<string>): Step => ({ type: "cut", side })
const [heal, settled] = [{ type: "heal" }, { type: "settled" }] as const
const sent = (move: string, page = 1, version = 1): Step => ({ type: "sent", ...ada, move, page, version })
const acked = (move: string, page = 1): Array<Step> => [sent(move, page), { type: "acknowledged", move }]
const failed = (move: string, reason: string): Array<Step> => [sent(move), { type: "failed", move, reason }]
const effect = (name: string, key = name): Step => ({ type: "effect", room: "table", effect: name, key })
const notice = (place = {}): Step => ({ type: "rollback", ...ada, cause: "split", seconds: 1, ...place })
const vanished: Step = { type: "vanished", move: "a" }
const final = (moves: string, more = {}): Step => ({ type: "final", ...ada, moves: [...moves], deadlines: [], ...more })
const a = acked("a")

/** The kinds of violation in a history of three nodes. */
const kindsOf = (way: Way, steps: Steps): string => {
  let atMs = 0
  const history = [start("ABC"), settled, ...steps].flat().flatMap((step) => {
    if (typeof step !== "number") return [{ ...step, atMs }]
    atMs += step
    return []
  })
  return verdict(modes[way], history).map((violation) => violation.split(":")[0]).join()
}

it.each<[string, Steps, string]>([
  ["moves that are there once", [a, acked("b"), final("ab")], ""],
  ["a missing move", [a, acked("b"), final("b")], "lost"],
  ["a move that vanishes and returns", [a, vanished, final("a")], "lost"],
  ["a move in the wrong room", [a, final(""), final("a", { room: "den" })], "lost,phantom"],
  ["a move that is there twice", [a, final("aa")], "repeated"],
  ["a deadline that fires twice", [final("", { deadlines: ["d", "d"] })], "repeated"],
  ["swapped moves of one page", [a, acked("b"), final("ba")], "reordered"],
  ["swapped moves of two pages", [a, acked("b", 2), final("ba")], ""],
  ["a move that nobody sent", [final("a")], "phantom"],
  ["a refused move that is applied", [failed("a", "refused"), final("a")], "phantom"],
  ["unknown results, applied or not", [failed("a", "unknown"), failed("b", "unknown"), final("a")], ""],
  ["an unknown result, applied twice", [failed("a", "unknown"), final("aa")], "repeated"],
  ["a move without a result", [sent("a"), final("a")], "unanswered"],
  ["different final views", [a, final("a"), final("", { player: "Bo" })], "diverged"],
  ["a room without a final view", [a], "unread"]
])("judges %s", (_, steps, kinds) => assert.equal(kindsOf("tabs", steps), kinds))

it.each<[string, Steps, string]>([
  ["a notice", [vanished, 500, notice()], ""],
  ["a notice on the player's return", [60_000, notice(), vanished], ""],
  ["no notice", [vanished], "untold"],
  ["a notice to another player", [vanished, notice({ player: "Bo" })], "untold"],
  ["a notice in another room", [vanished, notice({ room: "den" }), final("", { room: "den" })], "untold"],
  ["the notice of an earlier loss", [notice(), 5_000, vanished], "untold"],
  ["the notice of a later loss", [vanished, 5_000, notice()], "untold"]
])("judges an allowed loss with %s", (_, steps, kinds) => {
  assert.equal(kindsOf("LAN", [cut("A"), notice(), 1, a, heal, ...steps, final("")]), kinds)
})

it.each<[string, Way, Steps, string]>([
  ["comes twice with one key", "Raft", [a, effect("a"), effect("a"), final("a")], ""],
  ["never comes", "Raft", [a, final("a")], "effect missing"],
  ["never comes for a deadline", "Raft", [final("", { deadlines: ["d"] })], "effect missing"],
  ["has two keys", "LAN", [a, effect("a"), effect("a", "other"), final("a")], "effect repeated"],
  ["has a key on each side of a split", "LAN", [cut("A"), a, effect("a"), effect("a", "other"), final("a")], ""],
  ["shares its key", "Raft", [a, acked("b"), effect("a"), effect("b", "a"), final("ab")], "key reused"],
  ["is undone despite a majority", "Raft", [cut("A"), effect("a"), final("")], "effect undone"],
  ["is undone by a split", "LAN", [cut("A"), effect("a"), final("")], ""],
  ["dies with two runners", "runners", [effect("a"), kill("AB"), final("")], "effect undone"]
])("judges an effect that %s", (_, way, steps, kinds) => assert.equal(kindsOf(way, steps), kinds))

const [undo, undone] = [{ type: "undo", version: 2 }, { type: "undone", version: 2 }] as const
const inVersion2: Array<Step> = [sent("a", 1, 2), { type: "acknowledged", move: "a" }, effect("a")]
const applied = (rules: string): Step => ({ type: "applied", move: "a", rules })

it.each<[string, Steps, string]>([
  ["an undo", [inVersion2, undo, vanished, notice(), undone, final("")], ""],
  ["a move during an undo", [undo, inVersion2, vanished, notice(), undone, final("")], ""],
  ["an undo without a notice", [inVersion2, undo, vanished, undone, final("")], "untold"],
  ["an undo that keeps a move", [inVersion2, undo, undone, final("a")], "not undone"],
  ["an undo before its request", [inVersion2, vanished, notice(), undo, undone, final("")], "lost"],
  ["an undo that goes too far", [a, effect("a"), undo, notice(), undone, final("")], "lost,effect undone"],
  ["a loss after that version has returned", [undo, undone, inVersion2, notice(), final("")], "lost,effect undone"],
  ["an undone effect with two keys", [inVersion2, effect("a", "other"), undo, notice(), final("")], "effect repeated"],
  ["a move under its own rules", [inVersion2, applied("2a"), final("a")], ""],
  ["a move that edited rules apply again", [inVersion2, applied("2a"), applied("2b"), final("a")], "reapplied"],
  ["a move under another version", [inVersion2, applied("3a"), final("a")], "wrong rules"],
  ["a move under a canary", [{ type: "canary", rules: "2a" }, inVersion2, applied("2a"), final("a")], "canary"],
  ["a room that is migrated twice", [{ type: "shown", ...ada, version: 2, migratedTo: 3 }, final("")], "mismigrated"]
])("judges %s", (_, steps, kinds) => assert.equal(kindsOf("Raft", steps), kinds))

describe("even with a notice, only some modes may lose a move", () => {
  const withoutMajority: Array<Way> = ["LAN", "peers", "broker"]
  const voters: Array<Way> = ["quorum", "Raft", "committed", "committed tabs"]

  it.each<[string, Steps, ReadonlyArray<Way>]>([
    ["without a fault", [a], []],
    ["before one crash", [a, kill("A")], []],
    ["before one power cut", [a, cutPower("A")], []],
    ["during a split", [cut("A"), a, heal], withoutMajority],
    ["just after a split", [cut("A"), heal, 1_000, a], withoutMajority],
    ["before a split", [a, cut("A"), 5_000, heal], []],
    ["long after a split", [cut("A"), heal, 11_000, a], []],
    ["once a split has settled", [cut("A"), heal, settled, a], []],
    ["while only a client is cut off", [cut("Ada"), a], []],
    ["just before two crashes", [a, 50, kill("AB")], withoutMajority],
    ["long before two crashes", [a, 200, kill("AB")], []],
    ["just before all crash", [a, kill("ABC"), start("ABC")], ["LAN"]],
    ["whose result is on its way when all crash", [a[0]!, 9, kill("ABC"), start("ABC"), 1, a[1]!], []],
    ["that restarted nodes acknowledge", [a[0]!, 9, kill("ABC"), start("ABC"), 100, a[1]!], []],
    ["just before all lose power", [a, cutPower("ABC")], ["LAN"]],
    ["long before all lose power", [a, 200, cutPower("ABC")], ["LAN"]],
    ["before wipes, one at a time", [a, 200, wipe("A"), settled, wipe("B"), settled, wipe("C")], []],
    ["before a majority is wiped", [a, 200, wipe("AB")], voters],
    ["before all are wiped", [a, 200, wipe("ABC")], [...withoutMajority, "tabs", ...voters]],
    ["after all were wiped", [wipe("ABC"), settled, a], []],
    ["when a stale node runs alone", [kill("A"), a, stop("BC"), start("A"), 5_000, start("BC")], withoutMajority],
    ["when the last node of a rolling restart is wiped", [stop("AB"), a, 200, wipe("C")], [...withoutMajority, "tabs"]],
    ["before faults that follow its loss", [a, vanished, 200, wipe("ABC")], []]
  ])("%s", (_, steps, allowed) => {
    for (const way of ways) {
      assert.equal(kindsOf(way, [...steps, notice(), final("")]), allowed.includes(way) ? "" : "lost", way)
    }
  })
})
