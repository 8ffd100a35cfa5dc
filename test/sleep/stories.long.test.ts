// @duration 60 s
import { assert, describe, test } from "vitest"
import { alone, play, type Scenario, together, withoutQuorum } from "./stories.ts"

const each = (stories: object, mode: Scenario["mode"] & string) =>
  test.each(Object.keys(stories) as Array<Scenario["name"]>)("%s", async (name) => {
    const lines: Array<string> = []
    const finding = await play({ name, mode }, 0, (line) => lines.push(line))
    assert.isNull(finding, lines.slice(-30).join("\n"))
  })

describe("one server", () => each(alone, "bully"))
describe("bully", () => each({ ...together, ...withoutQuorum }, "bully"))
describe("a quorum", () => each(together, "quorum"))
describe("Raft", () => each(together, "raft"))
