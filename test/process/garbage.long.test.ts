// @duration 100 s
/** Garbage on every port of running nodes, in enough volume to reveal a memory leak. */
import { shortened } from "../setup/slice.ts"
import { garbage } from "./garbageSuite.ts"

garbage(shortened(2_000, 20_000))
