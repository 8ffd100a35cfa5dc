/** `hostless meet`: the server at which tabs find each other. */
import { Args, Command, Options } from "@effect/cli"
import { Console, Effect, Either, Option, Redacted } from "effect"
import { existsSync } from "node:fs"
import { join, resolve } from "node:path"
import { iceUrl } from "../../browser/webrtc/IceCheck.ts"
import * as MeetServer from "../../layers/http/meet/MeetServer.ts"
import * as Networks from "../../layers/network/sockets/Networks.ts"
import * as OwnAddress from "../../layers/node/OwnAddress.ts"
import * as ExitCode from "../cli/ExitCode.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"
import * as SecretOption from "../cli/SecretOption.ts"
import { numberIn } from "../node/Hosting.ts"
import * as IceOptions from "../node/IceOptions.ts"
import * as NodeOptions from "../node/NodeOptions.ts"
import * as NodeProgram from "../node/NodeProgram.ts"
import { StartError } from "../node/NodeProgram.ts"
import * as ProxyOptions from "../node/ProxyOptions.ts"

/** Anybody can fetch credentials, and test guesses of the secret against them. */
const secretForm = /^[!-~]{16,512}$/

/** The flags with which `hostless meet` names STUN and TURN servers to its players. */
const iceOptions = {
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

const iceServersOf = (
  { stun, turn, turnSecret: secret }: Command.Command.ParseConfig<typeof iceOptions>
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

const { defaults } = MeetServer

const megabytes = (option: string, least: number, usual: number, description: string): Options.Options<number> =>
  OptionChecks.integer(option, least, 100_000_000).pipe(
    Options.withPseudoName("MB"),
    Options.withDescription(`${description} (default: ${usual})`),
    Options.withDefault(usual)
  )

const options = {
  directory: Args.text({ name: "folder" }).pipe(
    Args.withDescription("a folder from \"hostless build\" to serve; its page then uses this meeting server"),
    Args.optional
  ),
  port: OptionChecks.optional(
    OptionChecks.integer("port", 0, NodeOptions.portMax),
    "PORT",
    `the port for the relay and the page; 0 picks any free port (or PORT; default: ${defaults.port})`
  ),
  ip: NodeOptions.ip,
  connections: OptionChecks.count("connections", 1, 100_000, defaults.connectionsMax, "the maximum number of clients"),
  perAddress: OptionChecks.count(
    "per-address",
    1,
    100_000,
    defaults.perAddressMax,
    "the maximum number of clients per remote address"
  ),
  rate: OptionChecks.count(
    "rate",
    1,
    1_000,
    defaults.perSecondMax,
    "the rate limit per client, in messages per second"
  ),
  roomQuota: megabytes(
    "room-quota",
    0,
    defaults.roomMegabytes,
    "the megabytes per room and hour that are carried for players with no other route; 0 carries none"
  ),
  totalQuota: megabytes("total-quota", 1, defaults.totalMegabytes, "the megabytes per hour for all rooms together"),
  signalQuota: megabytes(
    "signal-quota",
    1,
    defaults.signalMegabytes,
    "the megabytes of signalling that are sent per hour; one address may cause a quarter"
  ),
  ...iceOptions,
  allowEmbed: NodeOptions.allowEmbed(
    "lets only the named sites show the folder's page in a frame; repeatable (default: any site may)"
  ),
  ...ProxyOptions.trust
}

type Given = Command.Command.ParseConfig<typeof options>

/** Everybody can download the folder's files, so it must not be a project. */
const problemOf = (directory: string): string | null =>
  !existsSync(join(directory, "index.html"))
    ? `There is no index.html in ${directory}. Give the folder that "hostless build" wrote.`
    : existsSync(join(directory, "package.json"))
    ? `${directory} is a project, and serving it would publish its files. Give the folder that "hostless build" wrote.`
    : null

const problemWithoutFolder = ({ allowEmbed, stun }: Given): string | null => {
  const flag = allowEmbed.length > 0 ? "--allow-embed" : stun.length > 0 ? "--stun" : null
  return flag && `${flag} applies to a page. Give the folder that "hostless build" wrote.`
}

const meet = Effect.fnUntraced(function*(given: Given) {
  const directory = Option.getOrUndefined(given.directory)
  const detail = directory === undefined ? problemWithoutFolder(given) : problemOf(directory)
  if (detail !== null) return yield* new NodeProgram.StartError({ detail })
  const address = yield* OwnAddress.find(Option.getOrUndefined(given.ip))
  const port = yield* MeetServer.serve({
    ...yield* iceServersOf(given),
    address,
    port: Option.getOrUndefined(given.port) ?? (yield* numberIn("PORT", NodeOptions.portMax)) ?? defaults.port,
    directory: directory === undefined ? undefined : resolve(directory),
    allowEmbed: given.allowEmbed,
    connectionsMax: given.connections,
    perAddressMax: given.perAddress,
    perSecondMax: given.rate,
    roomMegabytes: given.roomQuota,
    totalMegabytes: given.totalQuota,
    signalMegabytes: given.signalQuota,
    ...ProxyOptions.trusted(given)
  })
  const scheme = directory === undefined ? "ws" : "http"
  const urls = Networks.addressesOf(address).map((one) => `${scheme}://${Networks.withPort(one, port)}/`)
  yield* NodeProgram.untilInterrupted(Console.log(urls.join("\n")))
})

export const command = Command.make(
  "meet",
  options,
  (given) => Effect.catchAll(Effect.scoped(meet(given)), ExitCode.complainOf({ "LinkError:port": "--port" }))
).pipe(
  Command.withDescription("Runs the meeting server at which browser tabs find each other, and can serve their page.")
)
