/** The projects that `hostless new` created in each release pass their own tests and build with the built package. */
import { strict as assert } from "node:assert"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { test } from "vitest"
import { complete } from "../journeys/process/commands.ts"
import { node } from "../journeys/process/nodes.ts"
import { filesIn } from "./project.ts"
import { head } from "./releases.ts"
import {
  builtAlways,
  distinct,
  expectBuilds,
  installTemplates,
  isSource,
  isTypeScript,
  sourceOf,
  templates
} from "./templates.ts"

const typed = distinct(templates.filter(isTypeScript), isSource)

/** The tests cover the rules, which lie beside them. Only `replay.test.js` reads the replays. */
const isReadBy = (test: string) => (path: string): boolean =>
  /^[^/]+\.[jt]s$/.test(path) || (test === "replay.test.js" && path.endsWith(".hostless-replay"))

/** Runs the test files through one module, which loads the library once for all of them. The runner prints TAP. */
const expectPassing = async (suffix: string, ...runner: ReadonlyArray<string>): Promise<void> => {
  const directory = installTemplates(templates)
  const tests = new Set(templates.flatMap((one) => filesIn(sourceOf(one))).filter((path) => path.endsWith(suffix)))
  const files = [...tests].flatMap((path) =>
    distinct(templates.filter((one) => filesIn(sourceOf(one)).includes(path)), isReadBy(path))
      .map((template) => `${template}/${path}`)
  )
  writeFileSync(join(directory, `all${suffix}`), files.map((path) => `import "./${path}"\n`).join(""))
  // Vitest would otherwise transform the linked package.
  const config =
    "export default { test: { testTimeout: 0, setupFiles: ['yield.js'], server: { deps: { external: [/dist/] } } } }"
  writeFileSync(join(directory, "vitest.config.js"), config)
  // The tests never yield by themselves, and Vitest gives up on a worker that is unresponsive for a minute.
  writeFileSync(
    join(directory, "yield.js"),
    "import { afterEach } from 'vitest'\nafterEach(() => new Promise((done) => setTimeout(done, 50)))"
  )
  const report = await complete(directory, node, ...runner, `all${suffix}`)
  assert.ok((report.match(/^ok /gm)?.length ?? 0) >= files.length, report)
}

test("the tests in JavaScript pass, and the rules reproduce the replays that their release recorded", () =>
  expectPassing(".test.js", "--test-reporter=tap"))

test("the tests in TypeScript pass", () =>
  expectPassing(".test.ts", join(head, "node_modules", "vitest", "vitest.mjs"), "run", "--reporter=tap-flat"))

test.each(typed)("%s has no type error", async (template) => {
  const project = join(installTemplates([template]), template)
  await complete(project, node, join(head, "node_modules", "typescript", "bin", "tsc"))
})

test.each(builtAlways)("%s builds as a web page", expectBuilds)
