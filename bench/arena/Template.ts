/** The arena template as a definition, from which the studies make their own variants of the game. */
import { FileSystem } from "@effect/platform"
import { Effect } from "effect"
import { join, resolve } from "node:path"
import { pathToFileURL } from "node:url"
import type { Input, View } from "../../program/templates/arena/schemas.ts"
import { type BotContext, type Context, game, type SeatInput, withoutDraft } from "../../src/entries/games.ts"
import type { AnyGame } from "../../src/games/Game.ts"
import * as ProjectVite from "../../src/tools/vite/ProjectVite.ts"
import { writeForNode } from "../../src/tools/vite/Rules.ts"

/** The members of the template's definition that the studies use. */
export interface Definition {
  /** It is a rule in `withoutDraft`, so it returns the next state. */
  readonly step: (state: View, inputs: ReadonlyArray<SeatInput<Input>>, ctx: Context) => View
  readonly ahead: (view: View) => View
  readonly predict: (view: View, seat: number, inputs: ReadonlyArray<Input>) => View
  readonly bot: (ctx: BotContext<View>) => { readonly input: Input } | null
}

export const gameOf = <Variant extends Pick<Definition, "step">>(definition: Variant): AnyGame =>
  game({ ...definition, step: withoutDraft(definition.step) } as never)

/** The input that the template's bot sends now, if any. */
export const inputOf = ({ bot }: Definition, view: View, seat: number, random: () => number): Input | null =>
  bot({ view, privateView: undefined, seat, random, memory: {} })?.input ?? null

const opening = "export default game({"

/** Copies the template into a temporary project that uses this clone. Its `game.js` exports the definition. */
export const load = Effect.gen(function*() {
  const files = yield* FileSystem.FileSystem
  const directory = join(yield* files.makeTempDirectoryScoped({ prefix: "hostless-arena-" }), "arena")
  yield* files.copy(resolve("program/templates/arena"), directory)
  yield* files.makeDirectory(join(directory, "node_modules"))
  yield* files.symlink(resolve("."), join(directory, "node_modules/hostless"))
  yield* files.symlink(resolve("node_modules/effect"), join(directory, "node_modules/effect"))
  yield* files.writeFileString(join(directory, "package.json"), JSON.stringify({ type: "module" }))
  yield* files.remove(join(directory, "vite.config.ts"))
  const file = join(directory, "game.ts")
  const output = join(directory, "game.js")
  const source = yield* files.readFileString(file)
  if (!source.includes(opening)) return yield* Effect.dieMessage(`The arena template lacks "${opening}".`)
  yield* files.writeFileString(file, source.replace(opening, "export default ({"))
  const definition: Definition = yield* Effect.promise(async () => {
    const found = { ...ProjectVite.find(resolve("package.json")), directory }
    await ProjectVite.using(found, (vite, config) => writeForNode(vite, config, file, output, "portable"))
    return (await import(pathToFileURL(output).href)).default
  })
  return { definition, directory }
}).pipe(Effect.orDie)
