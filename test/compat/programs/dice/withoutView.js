/** The game with `prediction` after the changelog's upgrade step: servers refuse its `view`, so the page computes that. */
import { game } from "hostless/games"
import { dice } from "./rules.js"

/** @type {typeof dice} */
export const withoutView = (version, kind, setting) =>
  game(/** @type {any} */ ({ ...dice(version, kind, setting).definition, view: undefined }))

export default withoutView(Number(process.env["GOLDEN_VERSION"] ?? 1), "predicted", {
  hasBug: !!process.env["GOLDEN_BUG"]
})
