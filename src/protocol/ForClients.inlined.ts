/**
 * What a client needs from the modules that declare schemas. The build runs every `*.inlined.ts` module and writes its exports
 * as data, so a client imports no Effect through it, and its checks follow the schemas.
 */
import { describe } from "./described/Describe.ts"
import { Profile, RoomId } from "./Ids.ts"
import { RoomOptions } from "./Match.ts"
import { AnyWelcome, NodeMessage } from "./Session.ts"
import { OwnView, RoomView } from "./View.ts"

export { actionBytesMax, actionsPerBatchMax, lateReasons } from "./Action.ts"
export { countMax, mainRoom } from "./Ids.ts"
export { optionLimits } from "./Match.ts"
export { protocolVersion } from "./Reachability.ts"
export { turnTimer } from "./RuleEnvelope.ts"
export { earlierMax } from "./SeatTokens.ts"

export const anyWelcome = describe(AnyWelcome)
export const nodeMessage = describe(NodeMessage)
export const ownView = describe(OwnView)
export const playerName = describe(Profile.fields.name)
export const roomId = describe(RoomId)
export const roomOptions = describe(RoomOptions)
export const roomView = describe(RoomView)
