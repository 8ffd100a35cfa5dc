/** `hostless new`: a game of one's own to begin with. */
import { Args, Command, Options, Prompt } from "@effect/cli"
import { Console, Effect, Option } from "effect"
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs"
import { basename, join, resolve } from "node:path"
import { games } from "../games/index.ts"
import { Told } from "../services/Told.ts"
import { ownFile } from "./ChildNode.ts"
import * as ExitCode from "./ExitCode.ts"

/** No game can be begun there. `detail` says why, and what to do. */
export class NewGameError extends Told<NewGameError>()("NewGameError", {}) {}

/** Each is a directory of `program/templates`; `all` has what they share. */
const templates = {
  tick: "people come and go while it moves: run for coins",
  match: "a lobby, a countdown, a winner: push each other off the ice",
  committed: "moves that are never taken back: four in a row"
}
type Template = keyof typeof templates
const kinds = Object.keys(templates) as Array<Template>

/** What the templates call their game. */
const placeholder = "my-game"

const check = (given: string): Effect.Effect<string, NewGameError> => {
  const because = (detail: string) => Effect.fail(new NewGameError({ detail }))
  const directory = resolve(given)
  const name = basename(directory)
  if (!/^[a-z][a-z0-9-]{0,47}$/.test(name)) {
    return because(`${JSON.stringify(name)} is no name for a game: say one of a-z, 0-9 and -, such as "coins".`)
  }
  // Pages would show it by the scene of that game.
  if (Object.hasOwn(games, name)) {
    return because(`A game named ${name} comes with hostless: say another name, such as "my-${name}".`)
  }
  const isTaken = existsSync(directory) &&
    (!statSync(directory).isDirectory() || readdirSync(directory).some((file) => file !== ".git"))
  return isTaken ? because(`There is something in ${directory} already: say another name.`) : Effect.succeed(given)
}

const write = (directory: string, template: Template) =>
  Effect.try({
    try: () => {
      mkdirSync(join(directory, "scene"), { recursive: true })
      for (const source of [ownFile("templates/all"), ownFile(`templates/${template}`)]) {
        for (const file of readdirSync(source, { recursive: true, encoding: "utf8" })) {
          if (statSync(join(source, file)).isDirectory()) continue
          const text = readFileSync(join(source, file), "utf8").replaceAll(placeholder, basename(directory))
          // npm packs no file named .gitignore.
          writeFileSync(join(directory, file.replace(/^_/, ".")), text)
        }
      }
    },
    catch: (error) => new NewGameError({ detail: `${directory} cannot be written (${(error as Error).message}).` })
  })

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
    Args.withDescription("what the game is called; a directory of that name is made for it; without one you are asked"),
    Args.optional
  ),
  template: Options.choice("template", kinds).pipe(
    Options.withDescription(`${kinds.map((kind) => `${kind} (${templates[kind]})`).join(", ")}; by default tick`),
    Options.optional
  )
}

export const command = Command.make("new", options, ({ name, template }) =>
  Effect.gen(function*() {
    if (Option.isNone(name) && !process.stdin.isTTY) {
      return yield* new NewGameError({ detail: "Say what the game is called, such as \"coins\"." })
    }
    const given = Option.isSome(name) ? yield* check(name.value) : yield* askName
    const directory = resolve(given)
    yield* write(directory, Option.getOrNull(template) ?? (Option.isSome(name) ? "tick" : yield* askTemplate))
    yield* Console.log(`${basename(directory)} is there. Go on with:\n\n  cd ${given}\n  npm install\n  npm start`)
  }).pipe(Effect.catchTags({ NewGameError: ExitCode.complain, QuitException: () => ExitCode.failed }))).pipe(
    Command.withDescription("Begins a game of your own: rules, a scene, a bot and tests to change.")
  )
