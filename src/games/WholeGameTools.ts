/** The `ClientTools` of a game that has its rules and its schemas. */
import { Predictor } from "../core/client/prediction/Predictor.ts"
import { foresee, viewCodec } from "../core/client/session/ViewCodec.ts"
import { foreseenMsMax } from "../core/client/smoothing/Smoothing.ts"
import * as smoothing from "../core/client/smoothing/SmoothingTools.ts"
import { problemsBy, stripped } from "../core/data/ClientValues.ts"
import { parsed } from "../core/room/Actions.ts"
import { predicts } from "../core/room/PredictedRules.ts"
import type { ClientTools } from "./ClientTools.ts"
import { prepare } from "./Prepare.ts"

export const wholeGameTools: ClientTools = {
  viewCodec,
  problemsBy,
  smoothing,
  rules: {
    prepare,
    predictorOf: (rules, settings) => predicts(rules) ? new Predictor({ ...settings, rules }) : null,
    foresee,
    foreseenTicks: (tickRate) => Math.floor(foreseenMsMax * tickRate / 1_000),
    parsed,
    stripped
  },
  load: null
}
