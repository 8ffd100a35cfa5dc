/** The files that a release's backend calls have saved, an exported room and a recording, open in the built package. */
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { describe, expect, test } from "vitest"
import type * as Testkit from "../../src/tools/testkit/index.ts"
import { temporaryDirectory } from "../journeys/process/nodes.ts"
import { deploy } from "./deployment.ts"
import { programsFor } from "./golden.ts"
import { importFrom } from "./project.ts"
import { type Promised, seenIn } from "./promised.ts"
import { frozen, frozenIn, frozenJson, head, releases } from "./releases.ts"

describe.each(releases().filter((one) => frozenIn(one, "data").includes("asleep.room.json")))("%s", (release) => {
  const read = (name: string): string => readFileSync(frozen(release, "data", name), "utf8")
  /** Both files come from the storage of this story. */
  const promised = (room: string) =>
    frozenJson<Promised>(release, "stories", "server-crashed.json").rooms.find(({ id }) => id === room)!

  test("its exported room is imported with its seats, moves and deadline", async () => {
    const { listing, ...seen } = promised("asleep")
    const game = await deploy(head, { names: ["one"] }, temporaryDirectory(), "open")
    await game.start(1)
    const { id } = await game.backend().import(read("asleep.room.json"))
    // In a new room, this order would swap their seats.
    const bo = await game.enter("Bo", { room: id, create: false })
    const ada = await game.enter("Ada", { room: id, create: false })
    await expect.poll(() => seenIn(ada, bo), { timeout: 120_000 }).toEqual(seen)
    expect((await game.backend().read(id)).deadlineAtMs).toBeCloseTo(listing.deadlineAtMs!, -4)
  })

  test("its recording repeats the failure, and continues once the rules are fixed", async () => {
    const { testRoom } = await importFrom<typeof Testkit>(head, "hostless/testkit")
    const { letters } = await import(join(programsFor(head), "letters", "rules.js"))
    const recording = read("jammed.hostless-recording")
    expect(() => testRoom(letters(1, "tick", "answer"), { recording })).toThrow("A mistake in the rules.")
    const { view } = promised("jammed")
    expect(testRoom(letters(1, "tick"), { recording }).view).toEqual({
      ...view,
      lines: [...view.lines, "jam delivered"]
    })
  })
})
