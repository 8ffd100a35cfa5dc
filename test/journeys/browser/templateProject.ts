/** A template's project as a user gets it: created by `hostless new` outside the checkout, and installed by npm. */
import { strict as assert } from "node:assert"
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { onTestFinished } from "vitest"
import { complete, quietly } from "../process/commands.ts"
import { eventually, node, program, Run, temporaryDirectory } from "../process/nodes.ts"
import { cached } from "./buildCache.ts"

/** Returns the directory of a new project, which belongs to the calling test. */
export const createTemplate = async (template: string, name = template): Promise<string> => {
  const parent = temporaryDirectory()
  await cached(
    `new ${template} ${name}`,
    parent,
    () => complete(parent, node, program, "new", name, "--template", template)
  )
  return join(parent, name)
}

/** Also installs the project. Templates with the same dependencies share one `npm install`. */
export const installTemplate = async (template: string): Promise<string> => {
  const project = await createTemplate(template)
  const { name: _name, ...manifest } = JSON.parse(readFileSync(join(project, "package.json"), "utf8"))
  await cached(JSON.stringify(manifest), join(project, "node_modules"), () => complete(project, "npm", ...quietly))
  return project
}

export const edit = (file: string, from: string | RegExp, to: string): void => {
  const text = readFileSync(file, "utf8")
  assert.notEqual(text.replace(from, to), text, `${from} in ${file}`)
  writeFileSync(file, text.replace(from, to))
}

/** Kills npm and everything that it started. */
export const crash = async (victim: Run): Promise<void> => {
  if (victim.running) process.kill(-victim.child.pid!, "SIGKILL")
  await victim.ended
}

/** Runs `npm run dev` in a project, and returns the page's address. */
export const serveProject = (project: string): Promise<string> => {
  const launcher = ["setsid", "npm", "run", "dev", "--prefix", project, "--"] as const
  const vite = new Run(["--host", "127.0.0.1", "--port", "0"], {}, launcher)
  onTestFinished(() => crash(vite))
  return eventually("Vite's address", async () => /http:\S+/.exec(vite.stdout)?.[0] ?? null)
}

export const startDevServer = async (template: string): Promise<string> => serveProject(await installTemplate(template))

/** Makes the rules of the `tick` template a committed game, in which every input moves the players. */
export const makeCommitted = (project: string): void =>
  edit(join(project, "game.js"), "tickRate: 10,", "tickRate: 10, ordering: \"committed\",")
