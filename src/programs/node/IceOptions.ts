/** The flags that name relays, and STUN and TURN servers. */
import { type Command, Options } from "@effect/cli"
import { Effect, Option } from "effect"
import type { Servers } from "../../browser/webrtc/Driver.ts"
import { iceUrl, splitIce } from "../../browser/webrtc/IceCheck.ts"
import { credentialsUrl, relayUrl, splitRelays } from "../../browser/webrtc/ServerUrls.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"
import { StartError } from "./NodeProgram.ts"

/** Each value may be a list. An error never quotes it, because it may hold a password. */
const urls =
  (split: (text: string) => ReadonlyArray<string>) =>
  (option: string, example: string, isValid: (text: string) => boolean, description: string) =>
    OptionChecks.parsedOption(
      Options.map(Options.repeated(Options.text(option)), (all) => all.flatMap(split)),
      (all) => all.every(isValid) ? [...new Set(all)] : null,
      () => `--${option} takes a URL such as ${example}. It must have a scheme, and no password.`
    ).pipe(Options.withPseudoName("URL"), Options.withDescription(`${description}; repeatable`))

/** A relative URL must look like one, so that a host name without its scheme is not mistaken for a path. */
export const baseFor = (text: string): string | undefined => /^\.{0,2}\//.test(text) ? "https://site/" : undefined

/** `--relay`. Only a page has a base for relative URLs. */
export const relay = (description: string, isForPage: boolean = false) =>
  urls(splitRelays)(
    "relay",
    isForPage ? "wss://relay.example or ./meet" : "wss://relay.example",
    (text) => relayUrl(text, isForPage ? baseFor(text) : undefined) !== null,
    description
  )

/** `--stun` or `--turn`. A URL that needs repair is passed on as it is, so that `checkIce` names it. */
export const ice = (option: "stun" | "turn", description: string, scheme: string = option) =>
  urls(splitIce)(
    option,
    `${option}:${option}.example:3478`,
    (text) => iceUrl(text)?.startsWith(scheme) === true,
    description
  )

/** All flags except `--stun`, whose wording depends on the command. */
export const turn = {
  turn: ice("turn", "a TURN server, for players who cannot connect directly; needs --turn-user and --turn-password"),
  turnUser: OptionChecks.optional(Options.text("turn-user"), "NAME", "the user name for --turn"),
  turnPassword: OptionChecks.optional(Options.text("turn-password"), "TEXT", "the password for --turn"),
  turnCredentials: OptionChecks.optional(
    OptionChecks.parsedOption(
      Options.text("turn-credentials"),
      (text) => credentialsUrl(text, baseFor(text)) === null ? null : text,
      () => "--turn-credentials takes a URL such as https://example.org/turn, without a password."
    ),
    "URL",
    "fetches TURN servers and short-lived credentials from this URL"
  ),
  relayOnly: Options.boolean("relay-only").pipe(
    Options.withDescription("hides IP addresses from other players, by using only TURN and \"hostless meet\"")
  )
}

export const all = {
  stun: ice("stun", "a STUN server for WebRTC (default: those of the link's page)", ""),
  ...turn
}

export type Given = Command.Command.ParseConfig<typeof all>

/** The settings that the flags give. A setting without a flag is absent. */
export const serversOf = (given: Given): Effect.Effect<Omit<Servers, "relays">, StartError> => {
  const [username, credential, turnCredentials] = [given.turnUser, given.turnPassword, given.turnCredentials]
    .map((one) => Option.getOrUndefined(one))
  if (given.turn.length > 0 && !(username && credential)) {
    return new StartError({ detail: "--turn needs --turn-user and --turn-password. Or use --turn-credentials URL." })
  }
  if (given.turn.length === 0 && (username ?? credential) !== undefined) {
    return new StartError({ detail: "--turn-user and --turn-password need --turn URL." })
  }
  const iceServers = [
    ...given.stun.map((urls) => ({ urls })),
    ...given.turn.length === 0 ? [] : [{ urls: given.turn, username, credential }]
  ]
  return Effect.succeed({
    ...iceServers.length > 0 && { iceServers },
    ...turnCredentials !== undefined && { turnCredentials },
    ...given.relayOnly && { relayOnly: true }
  })
}
