/** The identities of the benchmark's nodes. */
import { PeerId } from "../../src/protocol/Ids.ts"

/** The id of node n, counting from 1. */
export const idOf = (n: number): PeerId => PeerId.make(`${`${n}`.padStart(8, "0")}-0000-4000-8000-000000000000`)
