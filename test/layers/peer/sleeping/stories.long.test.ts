import { describe } from "vitest"
import { each } from "./each.ts"
import { alone, together, withoutQuorum } from "./stories.ts"

describe("one server", () => each(alone, "bully"))
describe("bully", () => each({ ...together, ...withoutQuorum }, "bully"))
