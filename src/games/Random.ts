/** The deterministic generator of `core/data/Random`, together with the schema for storing it in a game's state. */
export { make, nextInt, nextUint32, type Random, shuffle, source } from "../core/data/Random.ts"
export { Random as Schema } from "./Schemas.ts"
