/** All stories about sign-in and quotas. */
import type { Play } from "../../../mutation/Mutant.ts"
import * as quotas from "./quotaStories.ts"
import * as signIn from "./signInStories.ts"

export const ofAllWays = { ...signIn.stories, ...quotas.stories }

export const stories = {
  ...ofAllWays,
  "a gateway without onAuth admits nobody": signIn.gatewayWithoutOnAuth,
  "sleeping rooms have a quota, and returning to them is free": quotas.sleepingRooms
}

export type Scenario = keyof typeof stories

export const play: Play<Scenario> = (title) =>
  stories[title]("runners").then(() => null, ({ message }: Error) => message)
