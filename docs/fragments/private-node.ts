/** A code block from docs/lan.md, with the declarations needed to type-check it. */
import { Config } from "effect"
import { LanNode } from "hostless/layers"
import { Invitation } from "hostless/protocol"
import { Taps } from "../examples/own-game.ts"

export const founder = LanNode.layer({ game: Taps, address: "0.0.0.0", invitation: Invitation.create() })

export const guest = LanNode.layerOfConfig({
  game: Config.succeed(Taps),
  address: Config.succeed("0.0.0.0"),
  invitation: Config.redacted("INVITATION"),
  guest: Config.succeed(true)
})
