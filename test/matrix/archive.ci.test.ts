import { describe } from "vitest"
import { indexed, indexedWithQuorum } from "../sleep/archiveStories.ts"
import { each } from "../sleep/each.ts"

describe("the archive", () => each(indexed, "bully"))
describe("the archive, with a quorum", () => each(indexedWithQuorum, "quorum"))
