import { describe } from "vitest"
import { each } from "./each.ts"
import { together, withQuorum } from "./stories.ts"

describe.each(["quorum", "raft"] as const)("%s", (mode) => each({ ...together, ...withQuorum }, mode))
