/** What a client needs for `track` and `trackPrivate`. A page without the game's rules loads this module on demand. */
export { Prediction } from "../prediction/Prediction.ts"
export { PrivateMotion } from "./PrivateMotion.ts"
export { Smoothing } from "./Smoothing.ts"
