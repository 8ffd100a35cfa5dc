/** `hostless build`: writes a game as a static site that runs in its players' tabs. */
import { Args, Command, HelpDoc, Options } from "@effect/cli"
import { Console, Effect, Option, Record, Struct } from "effect"
import { existsSync } from "node:fs"
import { resolve } from "node:path"
import { checkIce, sentenceOf } from "../../browser/webrtc/IceCheck.ts"
import { problemOfReplicas } from "../../core/tab/ReplicaCount.ts"
import * as ProjectVite from "../../tools/vite/ProjectVite.ts"
import { compiledMark, writeForNode } from "../../tools/vite/Rules.ts"
import * as ExitCode from "../cli/ExitCode.ts"
import * as OptionChecks from "../cli/OptionChecks.ts"
import * as IceOptions from "../node/IceOptions.ts"
import * as NodeOptions from "../node/NodeOptions.ts"
import * as NodeProgram from "../node/NodeProgram.ts"
import * as OwnGame from "../rules/OwnGame.ts"
import { textOf } from "../rules/Stamp.ts"
import * as Site from "./site/Site.ts"

/** `program/own.js` has the same list. */
const usualFiles = ["./game.js", "./game.ts", "./src/game.js", "./src/game.ts"]

const options = {
  out: Options.text("out").pipe(
    Options.withPseudoName("DIR"),
    Options.withDescription("the directory to write (default: dist-web)"),
    Options.withDefault("dist-web")
  ),
  relay: IceOptions.relay(
    "the meeting server at which players find each other: \"hostless meet\" or a Nostr relay (default: none)",
    true
  ),
  stun: IceOptions.ice(
    "stun",
    "a STUN server, with which players on different networks connect directly (default: none)"
  ),
  ...IceOptions.turn,
  replicas: OptionChecks.optional(
    Options.text("replicas"),
    "N",
    "how many tabs run the rules and hold the match, or \"all\"; the others are their clients (default: 3)"
  ),
  scene: OptionChecks.optional(
    Options.text("scene"),
    "FILE",
    "the scene module for your own game (default: scene.js beside the game, if it exists)"
  ),
  app: OptionChecks.optional(
    Options.text("app"),
    "DIR",
    "your own built app, in place of the built-in page (default: the Vite app of the game's project, if there is one)"
  ),
  title: OptionChecks.optional(
    Options.text("title"),
    "TEXT",
    "the title of the page and of a link's preview (default: the app's title, or the game's name)"
  ),
  description: OptionChecks.optional(
    Options.text("description"),
    "TEXT",
    "a sentence for the start screen and a link's preview (default: the one in package.json, or the app's)"
  ),
  icon: OptionChecks.optional(Options.text("icon"), "FILE", "a square image (default: icon.png in the project)"),
  picture: OptionChecks.optional(
    Options.text("picture"),
    "FILE",
    "an image of 1200 by 630 pixels for the start screen and a link's preview (default: picture.png in the project)"
  ),
  url: OptionChecks.optional(
    Options.text("url"),
    "URL",
    "the site's public address, which most chat apps need to show the picture"
  ),
  rules: OptionChecks.optional(
    Options.text("rules"),
    "FILE",
    "also writes your game's rules to this file, for servers that have neither Vite nor the source"
  )
}

type Given = Command.Command.ParseConfig<typeof options> & OwnGame.Chosen

const warningsOf = ({ game, relay, relayOnly, stun, turn, turnCredentials }: Given): ReadonlyArray<string> => [
  ...relay.length > 0 ? [] : [
    "No relay is named, so only tabs of one browser can play together. Add --relay URL, or serve the site with "
    + "\"hostless meet\"."
  ],
  ...relay.length === 0 || relayOnly || stun.length + turn.length > 0 || Option.isSome(turnCredentials) ? [] : [
    "No STUN server is named, so most players on different networks cannot connect, except through \"hostless meet\". "
    + "Add --stun URL."
  ],
  ...!relayOnly || turn.length > 0 || Option.isSome(turnCredentials) ? [] : [
    "No TURN server is named, so with --relay-only players can only connect through \"hostless meet\"."
  ],
  ...turn.length === 0 ? [] : [
    "Every visitor can read the TURN password in hostless.json, and use the server. Prefer --turn-credentials URL."
  ],
  ...relay.filter((url) => /^(?:ws|http):\/\/(?!localhost|127\.)/i.test(url)).map((url) =>
    `Browsers block ${url} on a site that is served over HTTPS. Use wss:// there.`
  ),
  ...game.privateView === undefined ? [] : [
    `${game.name} has private views, but they hide nothing here: every tab holds the whole state, and its player can `
    + "read it. Play with people you trust, or run the game on a server."
  ],
  ...game.AccountData === undefined ? [] : [
    `${game.name} has AccountData, but nobody signs in between tabs, so join gets no account. Accounts need a server.`
  ],
  ...(game.remembers ?? game.queue) === undefined ? [] : [
    `${game.name} has Saved or a queue, but tabs save no data, have no leaderboards and pair nobody. Those need a server.`
  ],
  ...game.lifetime === undefined ? [] : [
    `${game.name} has a lifetime, but deadlines fire only while a tab is open, and a browser may delete an unused match `
    + "earlier (Safari does after seven days). To keep matches reliably, run the game on a server."
  ]
]

const writeRules = async (game: string | undefined, output: string): Promise<void> => {
  if (game === undefined) throw new Error("Every node has the built-in games. Remove --rules.")
  if (!/\.m?js$/.test(output)) throw new Error("--rules takes the name of a .js or .mjs file.")
  if (existsSync(output) && textOf(output)?.startsWith(compiledMark) !== true) {
    throw new Error(`${output} exists, and holds no compiled rules. Choose another file with --rules.`)
  }
  const file = resolve(game)
  const path = resolve(output)
  await ProjectVite.using(ProjectVite.find(file), (vite, config) => writeForNode(vite, config, file, path, "portable"))
}

const build = (given: Given) =>
  Effect.gen(function*() {
    const { app, file, game, out, relay: relays, scene } = given
    if (Option.isSome(app) && Option.isSome(scene)) {
      return yield* new NodeProgram.StartError({ detail: "An app does not use a scene. Remove --app or --scene." })
    }
    if (file === undefined && Option.isSome(scene)) {
      return yield* new NodeProgram.StartError({ detail: `${game.name} has its own scene. Remove --scene.` })
    }
    if (game.Effect !== undefined) {
      return yield* new NodeProgram.StartError({
        detail: `${game.name} has effects, which need a server file, so it cannot be played between tabs. `
          + "Build its app with Vite, and run \"hostless serve\" with --server and --app."
      })
    }
    const count = Option.getOrUndefined(given.replicas)
    const replicas = count === undefined || count === "all" ? count : /^\d+$/.test(count) ? Number(count) : NaN
    const problem = problemOfReplicas(replicas, game)
    if (problem !== null) return yield* new NodeProgram.StartError({ detail: `--replicas ${problem}` })
    yield* NodeProgram.checkScene(scene)
    yield* NodeProgram.checkApp(app)
    const flags = yield* IceOptions.serversOf(given)
    const { iceServers, problems } = checkIce(flags.iceServers ?? [])
    const servers = { relays, ...flags, iceServers }
    const sources = { file, scene: Option.getOrUndefined(scene), app: Option.getOrUndefined(app) }
    const described = Struct.pick(given, "title", "description", "icon", "picture", "url")
    const preview = Record.map(described, Option.getOrUndefined)
    const rules = Option.getOrUndefined(given.rules)
    const page = yield* Effect.tryPromise({
      try: async () => {
        if (rules !== undefined) await writeRules(file, rules)
        return Site.write({ ...sources, game, out, preview, replicas, servers })
      },
      catch: (error) => new NodeProgram.StartError({ detail: (error as Error).message })
    })
    for (const warning of [...page.warnings, ...problems.map(sentenceOf), ...warningsOf(given)]) {
      yield* Console.error(`hostless: ${warning}`)
    }
    const quoted = /^[\w./-]+$/.test(out) ? out : JSON.stringify(out)
    yield* Console.log(
      `${rules === undefined ? "" : `Wrote the rules to ${rules}.\n`}`
        + `Built ${game.name} in ${out}, with ${page.name}. Upload that directory to any web server, or try it here:\n\n  hostless meet ${quoted}`
    )
  }).pipe(Effect.catchAll(ExitCode.complain))

const commandOf = (game: Args.Args<OwnGame.Chosen>) =>
  Command.make("build", { ...options, game }, (given) => build({ ...given, ...given.game })).pipe(
    Command.withDescription("Writes a game as a static web page that runs in its players' tabs.")
  )

export const command = commandOf(Args.map(NodeOptions.game("build"), (game) => ({ game })))

/** The command for the user's own game. */
export const ownCommand = commandOf(
  Args.text({ name: "file" }).pipe(
    Args.withDescription(`the module that exports your game (default: game.js or game.ts, here or in src)`),
    Args.withDefault(usualFiles.find((file) => existsSync(file)) ?? usualFiles[0]!),
    Args.mapEffect((file) =>
      Effect.mapBoth(OwnGame.load(file), { onSuccess: (game) => ({ game, file }), onFailure: HelpDoc.p })
    )
  )
)
