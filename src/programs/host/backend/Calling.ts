/** What the subcommands of `hostless rooms` share: their options, their client and their output. */
import { type Command, HelpDoc, Options, ValidationError } from "@effect/cli"
import { Console, Effect, Option } from "effect"
import { escapeControls } from "../../../core/data/text/Escapes.ts"
import type { Answers, CallName, RequestOf } from "../../../protocol/BackupCalls.ts"
import { readable } from "../../../protocol/Ids.ts"
import { plainUrl } from "../../../protocol/Pasted.ts"
import { fromJson, toJson } from "../../../protocol/PlainData.ts"
import { callerOf, connectRooms, type ConnectRoomsOptions } from "../../../server/ConnectRooms.ts"
import { type RoomsClient, RoomsFailure } from "../../../services/backend/RoomsClient.ts"
import * as ExitCode from "../../cli/ExitCode.ts"
import * as InputFile from "../../cli/InputFile.ts"
import * as OptionChecks from "../../cli/OptionChecks.ts"
import * as BackendToken from "../../node/BackendToken.ts"
import * as NodePage from "../../node/NodePage.ts"
import * as RunningNodes from "../../node/RunningNodes.ts"

/** The server itself waits for a failover, so this only bridges a dropped connection. */
const retryForMs = 2_000
const restartWithinMs = 30_000
const pageWithinMs = 90_000

export const flag = (name: string, description: string): Options.Options<boolean> =>
  Options.withDescription(Options.boolean(name), description)

export const optional = <A>(
  option: Options.Options<A>,
  placeholder: string,
  description: string
): Options.Options<A | undefined> =>
  Options.map(OptionChecks.optional(option, placeholder, description), Option.getOrUndefined)

const usageError = (problem: string): ValidationError.ValidationError =>
  ValidationError.invalidValue(HelpDoc.p(problem))

/** The value of whichever of these options is given. */
export const oneOf = <A>(
  options: Readonly<Record<string, Options.Options<A | undefined>>>
): Options.Options<A | undefined> =>
  Options.mapEffect(Options.all(Object.values(options)), (values) => {
    const given = values.filter((value) => value !== undefined)
    return given.length > 1
      ? Effect.fail(usageError(`Give only one of --${Object.keys(options).join(", --")}.`))
      : Effect.succeed(given[0])
  })

export const textOf = (path: string): Effect.Effect<string, string> =>
  InputFile.readText(path, { kind: "a request", megabytesMax: 16 })

const parse = (source: string, text: string): Effect.Effect<unknown, string> =>
  Effect.try({
    try: () => fromJson(text),
    catch: (error) => `${source} is not valid JSON: ${(error as Error).message}`
  })

/** `--NAME JSON` or `--NAME-file FILE`. A string needs no quotes, which a command line loses anyway. */
export const jsonOption = (name: string, description: string): Options.Options<unknown> => {
  const read = (option: string, from: (text: string) => Effect.Effect<unknown, string>) =>
    Options.mapEffect(Options.text(option), (text) => Effect.mapError(from(text), usageError))
  const inline = (text: string): Effect.Effect<unknown, string> =>
    Effect.catchIf(parse(`--${name}`, text), () => !/^[[{"]/.test(text), () => Effect.succeed(text))
  return oneOf({
    [name]: optional(read(name, inline), "JSON", description),
    [`${name}-file`]: optional(
      read(`${name}-file`, (path) => Effect.flatMap(textOf(path), (text) => parse(path, text))),
      "FILE",
      `reads the ${name} from a JSON file`
    )
  })
}

export const target = {
  url: NodePage.urlOption,
  token: BackendToken.ofCaller,
  json: flag("json", "prints the result or the error as JSON")
}

type Target = Command.Command.ParseConfig<typeof target>

/** Indented JSON. Players' text in it cannot control a terminal. */
export const printed = (value: unknown): string => escapeControls(JSON.stringify(JSON.parse(toJson(value)), null, 2))

const serverOf = ({ token, url }: Omit<Target, "json">, running: ReadonlyArray<string>): ConnectRoomsOptions => {
  if (token === undefined) {
    const detail = "This needs the servers' backend token. Give it with --backend-token-file or GAME_BACKEND_TOKEN."
    throw new RoomsFailure({ reason: "unauthorized", detail })
  }
  const page = Option.getOrUndefined(Option.map(url, plainUrl)) ?? running[0]
  if (page === undefined) {
    throw new Error("None of your nodes runs on this machine. Give a server's address with --url.")
  }
  return { url: /^[a-z]+:\/\//i.test(page) ? page : `http://${page}`, token, retryForMs }
}

const earlierRelease = "The servers run an earlier release of hostless. Run the command with that release."

/** The commands choose their own paths, so a server that refuses one lacks that call. */
const failureOf = (error: unknown): RoomsFailure =>
  !(error instanceof RoomsFailure)
    ? new RoomsFailure({ reason: "invalid", detail: (error as Error).message })
    : error.field === "path"
    ? new RoomsFailure({ reason: "unsupported", detail: earlierRelease })
    : error

export type Ask = <Name extends CallName>(name: Name, request: RequestOf<Name>) => Promise<Answers[Name]>

const askOf = (server: ConnectRoomsOptions): Ask => {
  const call = callerOf(server)
  return (name, request) => call(name, toJson(request), pageWithinMs) as never
}

/** For a command that makes many calls, and so should outlast a restart. Its errors are messages for the user. */
export const connect = (given: Omit<Target, "json">) =>
  RunningNodes.all.pipe(
    Effect.tryMap({
      try: (running) => {
        const server = serverOf(given, running)
        const first = askOf(server)
        const later = askOf({ ...server, retryForMs: restartWithinMs })
        let hasAnswered = false
        return <Name extends CallName>(name: Name, request: RequestOf<Name>): Effect.Effect<Answers[Name], string> =>
          Effect.tryPromise({
            try: () => (hasAnswered ? later : first)(name, request).finally(() => hasAnswered = true),
            catch: (error) => failureOf(error).message
          })
      },
      catch: (error) => failureOf(error).message
    })
  )

export type Connection = Effect.Effect.Success<ReturnType<typeof connect>>

export const complain = (detail: string): Effect.Effect<void> =>
  ExitCode.complain({ _tag: "RoomsError", detail: detail.split("\n").map(readable).join("\n") })

/** Makes the call and prints its result. */
export const run = <A>(
  given: Target,
  call: (rooms: RoomsClient, ask: Ask) => Promise<A>,
  describe: (result: A) => string
): Effect.Effect<void> =>
  RunningNodes.all.pipe(
    Effect.tryMapPromise({
      try: async (running) => {
        const server = serverOf(given, running)
        return call(connectRooms(server), askOf(server))
      },
      catch: failureOf
    }),
    Effect.matchEffect({
      onSuccess: (result) => Console.log(given.json ? printed(result) : describe(result)),
      onFailure: ({ field, message: detail, reason }) =>
        Effect.zipRight(
          given.json ? Console.log(printed({ reason, field, detail })) : Effect.void,
          complain(detail.replace(/\s+/g, " "))
        )
    })
  )
