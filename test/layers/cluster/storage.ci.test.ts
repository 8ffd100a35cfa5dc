import { describe } from "vitest"
import * as VirtualTime from "../../../src/tools/simulation/time/VirtualTime.ts"
import { raftOf } from "./fleet.ts"
import { storageSuite } from "./storageSuite.ts"

describe("cluster storage on Raft", () => storageSuite((test) => VirtualTime.runSync(test(raftOf(3)))))
