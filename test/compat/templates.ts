/** The projects that `hostless new` created in each release. */
import { strict as assert } from "node:assert"
import { cpSync, existsSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { complete } from "../journeys/process/commands.ts"
import { temporaryDirectory } from "../journeys/process/nodes.ts"
import { filesIn, install } from "./project.ts"
import { commandOf, frozen, frozenIn, head, releases } from "./releases.ts"

/** As `RELEASE/TEMPLATE`. */
export const templates: ReadonlyArray<string> = releases()
  .flatMap((release) => frozenIn(release, "templates").map((name) => `${release}/${name}`))

/** Each commit builds one with a scene, one Vite app in JavaScript and one in TypeScript. A long test builds the others. */
export const builtAlways: ReadonlyArray<string> = ["0.3.0/tick", "0.3.0/arena", "0.5.0/party"]

export const sourceOf = (template: string): string => frozen(template.replace("/", "/templates/"))

export const isTypeScript = (template: string): boolean => existsSync(join(sourceOf(template), "game.ts"))

/** Keeps only the newest of the templates whose files are the same, among the files that `matters` accepts. */
export const distinct = (chosen: ReadonlyArray<string>, matters: (path: string) => boolean): ReadonlyArray<string> => {
  const contentsOf = (template: string): string =>
    filesIn(sourceOf(template)).filter(matters).map((path) =>
      path + readFileSync(join(sourceOf(template), path), "hex")
    )
      .join()
  return [...new Map(chosen.map((template) => [contentsOf(template), template])).values()]
}

/** Whether a file can affect a build or a type check. */
export const isSource = (path: string): boolean => !/^README\.md$|^\.|\.hostless-replay$/.test(path)

/** Copies them into a directory in which the built package is installed. */
export const installTemplates = (chosen: ReadonlyArray<string>): string => {
  const directory = install(head, temporaryDirectory())
  for (const template of chosen) cpSync(sourceOf(template), join(directory, template), { recursive: true })
  return directory
}

export const expectBuilds = async (template: string): Promise<void> => {
  const project = join(installTemplates([template]), template)
  await complete(project, ...commandOf(head), "build", isTypeScript(template) ? "./game.ts" : "./game.js")
  assert.ok(existsSync(join(project, "dist-web", "index.html")))
}
