/** The data behind the scoreboard, the list of nodes and the notice about bots. */
import { assert, describe, it } from "vitest"
import type { NodeView } from "../../../src/protocol/Session.ts"
import type { RoomView } from "../../../src/protocol/View.ts"
import { attendanceOf } from "../../../src/showcase/page/play/Attendance.ts"
import { BotDepartures } from "../../../src/showcase/page/play/BotDepartures.ts"
import { scoreLines } from "../../../src/showcase/page/play/ScoreLines.ts"

describe("the scoreboard", () => {
  const players = ["Ada", "Bo"].map((name, i) => ({ seat: i + 1, name, color: "#112233", away: false, hosts: false }))

  it("lists seated players who have no score yet", () => {
    const lines = scoreLines(players, [], 2).map(({ name, own, score }) => [name, score, own])
    assert.deepEqual(lines, [["Ada", null, false], ["Bo", null, true]])
  })

  it("ranks by wins and then by score, and leaves out seats that are empty", () => {
    const standings = [[1, 9, 0], [2, 1, 1], [3, 9, 9]].map(([seat, score, gamesWon]) => ({ seat, score, gamesWon }))
    assert.deepEqual(scoreLines(players, standings, null).map(({ name }) => name), ["Bo", "Ada"])
  })
})

describe("the count of nodes", () => {
  const own = { name: "pc", state: "waiting", self: true } as NodeView
  const down = { name: "pc", state: "down", self: false } as NodeView

  it("includes a node that responds but has no host", () => {
    assert.deepEqual(attendanceOf({ nodes: [own, down] }), { online: 1, total: 2, unlisted: [] })
  })

  it("agrees with the halt card while a majority is missing", () => {
    const count = (...nodes: ReadonlyArray<NodeView>) => attendanceOf({ nodes, missing: ["pc", "Bo"], voters: 3 })
    assert.deepEqual(count(own), { online: 1, total: 3, unlisted: ["pc", "Bo"] })
    assert.deepEqual(count(own, down), { online: 1, total: 3, unlisted: ["Bo"] })
  })
})

describe("a bot that leaves", () => {
  /** Each step is a time and the names in the room. Names that start with R are bots. */
  const noticeAfter = (...steps: ReadonlyArray<readonly [number, string]>): string | undefined => {
    const departures = new BotDepartures()
    for (const [nowMs, names] of steps) {
      const seats = names.split(" ").map((name) => [name, { profile: { name, ...(name[0] === "R" && { bot: true }) } }])
      departures.viewed({ room: "main", seats: Object.fromEntries(seats) } as RoomView, nowMs)
    }
    return departures.last?.text
  }

  it("is explained if a player has just joined", () => {
    const text = "Bo joined, so the bot Rex left."
    assert.strictEqual(noticeAfter([0, "Ada Rex"], [100, "Ada Rex Bo"], [200, "Ada Bo"]), text)
    assert.strictEqual(noticeAfter([0, "Ada Rex"], [100, "Ada Bo"]), text)
  })

  it("is not blamed on a player who was already there", () => {
    assert.isUndefined(noticeAfter([0, "Ada Rex"], [100, "Ada"]))
    assert.isUndefined(noticeAfter([0, "Ada Rex"], [100, "Ada Rex Bo"], [60_000, "Ada Bo"]))
  })
})
