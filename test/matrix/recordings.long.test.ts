import { inCi } from "./bugStories.ts"
import { ways } from "./modes.ts"
import { recordingStories } from "./recordings.ts"

recordingStories(ways.filter((way) => !inCi.includes(way)))
