/** `hostless new`: creates a game project from a template. */
import { Args, Command, Options, Prompt } from "@effect/cli"
import { Console, Effect, Option } from "effect"
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs"
import { basename, join, resolve } from "node:path"
import { pathToFileURL } from "node:url"
import { DetailedError } from "../../services/node/DetailedError.ts"
import { games } from "../../showcase/games/BuiltIn.ts"
import { ownFile } from "../cli/ChildNode.ts"
import * as ExitCode from "../cli/ExitCode.ts"
import { agentsFile } from "./AgentsFile.ts"

/** The project cannot be created. `detail` gives the reason and what to do. */
export class NewGameError extends DetailedError<NewGameError>()("NewGameError", {}) {}

/** Each is a directory of `program/templates`. */
const templates = {
  blank: "the smallest Vite app in TypeScript: start your own game here",
  cards: "a React app with hidden hands, a turn timer and chat: Crazy Eights with bluffing",
  arena: "a Vite app with a canvas, mouse and touch: a shooter for 16 players",
  duel: "a Vite app with rollback, sound and touch: a fighting game for two at 60 Hz",
  swarm: "a Vite app with a camera, a leaderboard and bots: an .io game for 100 players",
  party: "a React app for a TV and phones, with room codes and optional accounts: draw and guess",
  tick: "plain JavaScript without an app, drawn by a scene in the built-in page: collect coins"
}
type Template = keyof typeof templates
const kinds = Object.keys(templates) as Array<Template>

/** Whether it brings its own web app, rather than a scene for the built-in page. */
const isApp = (template: Template): boolean => template !== "tick"

/** The game's name in the templates. */
const placeholder = "my-game"

const check = (given: string): Effect.Effect<string, NewGameError> => {
  const because = (detail: string) => Effect.fail(new NewGameError({ detail }))
  const directory = resolve(given)
  const name = basename(directory)
  if (!/^[a-z][a-z0-9-]{0,47}$/.test(name)) {
    return because(
      `${
        JSON.stringify(name)
      } is not a valid game name. Use up to 48 of a-z, 0-9 and -, starting with a letter, such as "coins".`
    )
  }
  // The page would draw it with the built-in game's scene.
  if (Object.hasOwn(games, name)) {
    return because(`${name} is the name of a built-in game. Choose another name, such as "my-${name}".`)
  }
  const isTaken = existsSync(directory) &&
    (!statSync(directory).isDirectory() || readdirSync(directory).some((file) => file !== ".git"))
  return isTaken ? because(`${directory} already exists and is not empty. Choose another name.`) : Effect.succeed(given)
}

const failure = (what: string) => (error: unknown): NewGameError =>
  new NewGameError({ detail: `${what}: ${(error as Error).message}` })

/**
 * Puts this copy of hostless into the project as a tarball, which the template's package.json depends on. A path to the
 * copy itself would not do: an npx cache can vanish, and a linked checkout would bring a second copy of Effect.
 */
const vendorLibrary = (directory: string): Effect.Effect<void, NewGameError> =>
  Effect.tryPromise({
    try: async () => {
      const library: { writeLibrary: (tarball: string) => void } = await import(
        pathToFileURL(ownFile("library.js")).href
      )
      library.writeLibrary(join(directory, "vendor", "hostless.tgz"))
    },
    catch: failure(`Cannot copy hostless into ${directory}`)
  })

const copyTemplate = (directory: string, template: Template): Effect.Effect<void, NewGameError> =>
  Effect.try({
    try: () => {
      for (const folder of [isApp(template) ? "src" : "scene", "vendor"]) {
        mkdirSync(join(directory, folder), { recursive: true })
      }
      const source = ownFile(`templates/${template}`)
      for (const file of readdirSync(source, { recursive: true, encoding: "utf8" })) {
        if (statSync(join(source, file)).isDirectory()) continue
        const text = readFileSync(join(source, file), "utf8").replaceAll(placeholder, basename(directory))
        // npm leaves .gitignore out of packages, so the template calls it _gitignore.
        writeFileSync(join(directory, file.replace(/^_/, ".")), text)
      }
      writeFileSync(join(directory, "AGENTS.md"), agentsFile(isApp(template)))
    },
    catch: failure(`Cannot write ${directory}`)
  })

/** Empties the directory again, so that the same command can be retried. It held nothing but `.git` before. */
const removeProject = (directory: string): Effect.Effect<void> =>
  Effect.ignore(Effect.try(() => {
    for (const name of readdirSync(directory).filter((name) => name !== ".git")) {
      rmSync(join(directory, name), { recursive: true, force: true })
    }
  }))

const write = (directory: string, template: Template): Effect.Effect<void, NewGameError> =>
  copyTemplate(directory, template).pipe(
    Effect.zipRight(vendorLibrary(directory)),
    Effect.onError(() => removeProject(directory))
  )

const askName = Prompt.text({
  message: "What is your game called?",
  validate: (name) => Effect.mapError(check(name || placeholder), ({ detail }) => detail)
})
const askTemplate = Prompt.select<Template>({
  message: "What kind of game is it?",
  choices: kinds.map((value) => ({ value, title: value, description: templates[value] }))
})

const options = {
  name: Args.text({ name: "name" }).pipe(
    Args.withDescription("name of the game and of the directory to create; prompts if omitted"),
    Args.optional
  ),
  template: Options.choice("template", kinds).pipe(
    Options.withDescription(`${kinds.map((kind) => `${kind} (${templates[kind]})`).join(", ")}; default: blank`),
    Options.optional
  )
}

export const command = Command.make("new", options, ({ name, template }) =>
  Effect.gen(function*() {
    if (Option.isNone(name) && !process.stdin.isTTY) {
      return yield* new NewGameError({ detail: "The game needs a name, for example: hostless new coins" })
    }
    const given = Option.isSome(name) ? yield* check(name.value) : yield* askName
    const directory = resolve(given)
    const chosen = Option.getOrNull(template) ?? (Option.isSome(name) ? "blank" : yield* askTemplate)
    yield* write(directory, chosen)
    yield* Console.log(`Created ${basename(directory)}. Next steps:\n\n  cd ${given}\n  npm install\n  npm run dev`)
  }).pipe(Effect.catchTags({ NewGameError: ExitCode.complain, QuitException: () => ExitCode.failed }))).pipe(
    Command.withDescription("Creates a game project with rules, a page and tests.")
  )
