import { failureStories, inCi, otherStories } from "./bugStories.ts"

failureStories("throws", inCi)
otherStories(inCi)
