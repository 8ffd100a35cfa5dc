// @duration 420 s
/** Garbage on every port of running nodes, in enough volume to reveal a memory leak. */
import { garbage } from "./garbageSuite.ts"

garbage(20_000)
