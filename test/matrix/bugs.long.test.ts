import { failureStories, inCi, otherStories } from "./bugStories.ts"
import { ways } from "./modes.ts"

const others = ways.filter((way) => !inCi.includes(way))

failureStories("throws", others)
failureStories("makes the state invalid", ways)
otherStories(others)
