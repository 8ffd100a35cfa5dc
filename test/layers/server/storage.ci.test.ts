import { describe } from "vitest"
import * as VirtualTime from "../../../src/tools/simulation/time/VirtualTime.ts"
import { inMemory } from "./fleet.ts"
import { storageSuite } from "./storageSuite.ts"

describe("the virtual database", () => storageSuite((test) => VirtualTime.runSync(test(inMemory()))))
