import { assert, test } from "vitest"
import { loggable } from "../../src/core/data/text/Thrown.ts"

test.each([
  ["rejected eyJhbGc.e30.c2ln twice", "rejected [token] twice"],
  ["sent Bearer 0123456789abcdef and Basic YWRhOnNlY3JldC13b3Jk", "sent Bearer [token] and Basic [token]"],
  ["sent Bearer eyJh.e30", "sent Bearer [token]"],
  ["postgres://ada:p@ss:word@db.example/game", "postgres://ada:[token]@db.example/game"],
  ["Basic rules at http://db.example:80/@ada", "Basic rules at http://db.example:80/@ada"]
])("%s is logged as %s", (text, logged) => {
  assert.strictEqual(loggable(text), logged)
})
