/** The `AGENTS.md` of a new, installed project: its links lead to files, and its commands pass. */
import { existsSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { assert, test } from "vitest"
import { installTemplate } from "../browser/templateProject.ts"
import { complete } from "./commands.ts"

test.each(["blank", "tick"])("the AGENTS.md of %s is true", async (template) => {
  const project = await installTemplate(template)
  const text = readFileSync(join(project, "AGENTS.md"), "utf8")
  const paths = Array.from(text.matchAll(/\]\((.+)\)|`(\w+\.[jt]s|src)`/g), ([, link, file]) => link ?? file!)
  assert.isAbove(paths.length, 10)
  assert.deepEqual(paths.filter((path) => !existsSync(join(project, path))), [])
  for (const line of /```sh\n([^`]+)\n```/.exec(text)![1]!.split("\n")) {
    const [command, ...args] = line.split(" ")
    await complete(project, command!, ...args)
  }
})
