/** The flags with which `hostless meet` names STUN and TURN servers to its players. */
import type { Command } from "@effect/cli"
import { Effect, Either, Redacted } from "effect"
import type * as MeetServer from "../layers/meet/MeetServer.ts"
import { iceUrl } from "../webrtc/IceCheck.ts"
import * as IceOptions from "./IceOptions.ts"
import { StartError } from "./NodeProgram.ts"
import * as SecretOption from "./SecretOption.ts"

/** Anybody can fetch credentials, and test guesses of the secret against them. */
const secretForm = /^[!-~]{16,512}$/

export const all = {
  stun: IceOptions.ice("stun", "a STUN server for the folder's page"),
  turn: IceOptions.ice("turn", "a TURN server whose credentials are handed out at /turn; needs its secret"),
  turnSecret: SecretOption.fileOnly({
    name: "turn-secret",
    variable: "GAME_TURN_SECRET",
    noun: "TURN secret",
    description: "a file that holds coturn's static-auth-secret",
    parse: (text, source) =>
      secretForm.test(text) ? Either.right(Redacted.make(text)) : Either.left(
        `The TURN secret in ${source} must have 16 to 512 ASCII characters, without spaces. `
          + "Create one with \"openssl rand -hex 32\"."
      )
  })
}

const repaired = (urls: ReadonlyArray<string>): ReadonlyArray<string> => urls.flatMap((url) => iceUrl(url) ?? [])

export const serversOf = (
  { stun, turn, turnSecret: secret }: Command.Command.ParseConfig<typeof all>
): Effect.Effect<Pick<MeetServer.Options, "stun" | "turn">, StartError> => {
  if (turn.length > 0 && secret === undefined) {
    return new StartError({
      detail: "--turn needs coturn's static-auth-secret. Set GAME_TURN_SECRET, or give --turn-secret-file."
    })
  }
  if (turn.length === 0 && secret !== undefined) {
    return new StartError({ detail: "A TURN secret is set, but no server. Add --turn turn:HOST:3478." })
  }
  return Effect.succeed({ stun: repaired(stun), turn: secret && { urls: repaired(turn), secret } })
}
