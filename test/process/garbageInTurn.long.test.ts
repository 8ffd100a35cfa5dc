/** A little garbage of each kind on every port of running nodes. `garbage.long.test.ts` sends 20,000 of each. */
import { garbageInTurn } from "./garbageSuite.ts"

garbageInTurn(50)
