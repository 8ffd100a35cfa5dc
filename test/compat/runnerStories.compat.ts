import { testRehearsals } from "./rehearsalTests.ts"
import { testStoriesOf } from "./storyTests.ts"

testStoriesOf("runners")
// These use the addresses of the stories' runners, so they cannot run at the same time.
testRehearsals()
