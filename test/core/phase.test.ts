import { assert, it } from "vitest"
import { type Marks, phaseOf } from "../../src/core/room/Phase.ts"

const allowed = (marks: object) =>
  Object.entries(phaseOf({ ended: false, ...marks } as Marks)).flatMap(([name, isAllowed]) => isAllowed ? name : [])

it.each([
  [{}, ["isOpen", "takesEvents", "ticks", "maySkipTicks", "plays", "isOwned", "isSound"]],
  [{ paused: {} }, ["isOpen", "takesEvents", "ticks", "isOwned", "isSound"]],
  [{ suspended: {} }, ["isOpen", "takesEvents", "ticks", "maySkipTicks", "isOwned"]],
  [{ closing: true }, ["takesEvents", "isOwned", "isSound"]],
  [{ sealed: 0 }, ["isOpen", "isSound"]],
  [{ stranded: {} }, ["isOpen"]],
  [{ ended: true }, ["isOwned", "isSound"]],
  [{ closing: true, sealed: 2 }, ["isSound"]],
  [{ closing: true, suspended: {} }, ["takesEvents", "isOwned"]]
])("a room with %j", (marks, expected) => assert.sameMembers(allowed(marks), expected))
