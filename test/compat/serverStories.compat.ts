import { testStoriesOf } from "./storyTests.ts"

testStoriesOf("servers")
