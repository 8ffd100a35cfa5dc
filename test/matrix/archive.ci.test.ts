import { describe } from "vitest"
import { indexed, indexedWithQuorum } from "../layers/host/sleep/archiveStories.ts"
import { each } from "../layers/host/sleep/each.ts"

describe("the archive", () => each(indexed, "bully"))
describe("the archive, with a quorum", () => each(indexedWithQuorum, "quorum"))
