import { assert, describe, it } from "vitest"
import { affordableLoad, type Moment } from "../../../src/showcase/page/play/FreeMoment.ts"

const playing: Moment = {
  stance: "playing",
  stage: null,
  isBetweenRounds: false,
  canOthersPlay: true,
  isHidden: false,
  isBusy: false
}

describe("the page load that a player can afford", () => {
  it.each<[string, Partial<Moment>, ReturnType<typeof affordableLoad>]>([
    ["during a round", {}, null],
    ["between rounds", { isBetweenRounds: true }, "quick"],
    ["between rounds, alone", { isBetweenRounds: true, canOthersPlay: false }, "any"],
    ["in a hidden tab", { isHidden: true }, "any"],
    ["in a hidden tab during a match", { isHidden: true, stage: "playing" }, null],
    ["in a paused match", { stage: "frozen", canOthersPlay: false }, null],
    ["after a match that needs them", { stage: "over", canOthersPlay: false }, "any"],
    ["after a match that could restart without them", { stage: "over" }, "quick"],
    ["when ready for a match", { stage: "lobby", isBusy: true }, null],
    ["in the lobby", { stance: "lobby" }, "quick"],
    ["while asking for a seat", { stance: "joining", isHidden: true }, null]
  ])("%s", (_, moment, load) => assert.strictEqual(affordableLoad({ ...playing, ...moment }), load))
})
