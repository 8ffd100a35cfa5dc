import { inCi } from "./bugStories.ts"
import { recordingStories } from "./recordings.ts"

recordingStories(inCi)
