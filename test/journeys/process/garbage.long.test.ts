/** Garbage on every port of running nodes. The soak sends enough of each kind to reveal a memory leak. */
import { soaked } from "../../setup/soak.ts"
import { garbage, garbageInTurn } from "./garbageSuite.ts"

soaked(() => garbageInTurn(50), () => garbage(20_000))()
