/** The projects that `hostless new` created in each release. */
import { strict as assert } from "node:assert"
import { cpSync, existsSync } from "node:fs"
import { join } from "node:path"
import { complete } from "../process/commands.ts"
import { temporaryDirectory } from "../process/nodes.ts"
import { install } from "./project.ts"
import { commandOf, frozen, frozenIn, head, releases } from "./releases.ts"

/** As `RELEASE/TEMPLATE`. */
export const templates: ReadonlyArray<string> = releases()
  .flatMap((release) => frozenIn(release, "templates").map((name) => `${release}/${name}`))

/** Each commit builds one with a scene, one Vite app in JavaScript and one in TypeScript. A long test builds the others. */
export const builtAlways: ReadonlyArray<string> = ["0.3.0/tick", "0.3.0/arena", "0.4.0/party"]

export const sourceOf = (template: string): string => frozen(template.replace("/", "/templates/"))

export const isTypeScript = (template: string): boolean => existsSync(join(sourceOf(template), "game.ts"))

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
