/** The file that `hostless serve` loads. Each build provides its own library. */
import * as library from "hostless/games"
import { gameOf } from "./rules.mjs"

export default gameOf(library)
