/** Arbitrary values from clients, sent to every template. */
import { describe, it } from "vitest"
import { template, templates } from "../../setup/templates.ts"
import { echo, play } from "./sessions.ts"

describe.each(["LAN", "quorum", "runners"] as const)("%s", (way) => {
  it.each(templates)("the %s template", async (name) => play(way, await template(name), 24))
  it("a game that keeps them", () => play(way, echo("tick"), 40))
})

it.each(["committed", "committed runners"] as const)(
  "a game that keeps them: %s",
  (way) => play(way, echo("committed"), 40)
)
