/** Finds hooks that a server file defines where they would never run. A lost `onAuth` would admit everybody. */
import { distance } from "fastest-levenshtein"
import type { ServerHooks } from "../server/ServerHooks.ts"

const names = ["onAuth", "onEffect", "onMatchEnd", "onUndo", "onError"] as const

const letters = (name: string): string => Array.from(name).sort().join("")

/** One wrong letter, or swapped ones. */
const isClose = (a: string, b: string): boolean => distance(a, b) <= 1 || letters(a) === letters(b)

const hookMeantBy = (name: string): keyof ServerHooks | undefined => {
  const plain = name.toLowerCase().replaceAll("_", "")
  if (/^on(?:auth(?:enticat|ori[sz])|login$|signin$)/.test(plain)) return "onAuth"
  return plain.startsWith("on") ? names.find((hook) => isClose(plain, hook.toLowerCase())) : undefined
}

/** Reads descriptors, because a getter of the user's may throw. */
const functionsOf = (object: unknown): ReadonlyArray<string> =>
  Object.entries(Object.getOwnPropertyDescriptors(Object(object)))
    .flatMap(([name, { value }]) => typeof value === "function" ? name : [])

/** What is wrong with the module, or null. `hooks` is its default export. */
export const problemOf = (module: Readonly<Record<string, unknown>>, hooks: ServerHooks): string | null => {
  const places: ReadonlyArray<readonly [place: string, name: string]> = [
    ...functionsOf({ ...module }).map((name) => [`the export ${name}`, name] as const),
    ...functionsOf(Object.getPrototypeOf(hooks)).map((name) => [`the method ${name}`, name] as const),
    ...Object.keys(module).filter((name) => functionsOf(module[name]).includes("onAuth"))
      .map((name) => [`${name}.onAuth`, "onAuth"] as const)
  ]
  for (const [place, name] of places) {
    const hook = hookMeantBy(name)
    if (hook === undefined || hooks[hook] !== undefined) continue
    return `${place} would never run. Pass it as ${hook} in "export default defineServer({ … })", or rename it.`
  }
  return null
}

/** For a game that runs without `onAuth`: the problem if its rules have one, or null. */
export const problemOfGame = (game: { readonly name: string }): string | null => {
  const name = functionsOf(game).find((one) => one !== "onSignIn" && hookMeantBy(one) === "onAuth")
  return name === undefined
    ? null
    : `${name} would never run in the rules of ${game.name}. Move it to onAuth in a server file, and add --server.`
}
