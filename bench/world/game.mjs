/** The file that `hostless serve` loads. */
import { gameOf } from "./world.mjs"

export default gameOf(JSON.parse(process.env.WORLD_ROW))
