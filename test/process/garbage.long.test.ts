/** Garbage on every port of running nodes, in enough volume to reveal a memory leak. */
import { soaked } from "../setup/soak.ts"
import { garbage } from "./garbageSuite.ts"

garbage(soaked(2_000, 20_000))
