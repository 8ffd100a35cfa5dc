/** Arbitrary values from clients, sent through real sessions. */
import { it } from "vitest"
import { echo, play } from "./sessions.ts"

it("arbitrary values leave the servers and journals of a game that keeps them alike", () =>
  play("quorum", echo("tick"), 12))
