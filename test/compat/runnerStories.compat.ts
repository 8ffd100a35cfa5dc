import { testStoriesOf } from "./storyTests.ts"

testStoriesOf("runners")
