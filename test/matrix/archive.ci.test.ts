import { describe } from "vitest"
import { indexed, indexedWithQuorum } from "../layers/peer/sleeping/archiveStories.ts"
import { each } from "../layers/peer/sleeping/each.ts"

describe("the archive", () => each(indexed, "bully"))
describe("the archive, with a quorum", () => each(indexedWithQuorum, "quorum"))
