/** Checks that only read the built files. */
import { spawnSync } from "node:child_process"
import { readdirSync } from "node:fs"
import { join, relative, sep } from "node:path"
import { assert, test } from "vitest"
import { ofContents } from "../../../scripts/release/findings.js"
import { newerFeaturesIn } from "../browser/newerFeatures.ts"
import { root } from "./commands.ts"

const filesIn = (folder: string): ReadonlyArray<string> =>
  readdirSync(join(root, folder), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ name, parentPath }) => relative(root, join(parentPath, name)).replaceAll(sep, "/"))

test.each(["dist/web", "dist/tab", "dist/browser", "program/templates"])(
  "%s needs no newer browser than the manual says",
  (folder) => {
    assert.deepEqual(newerFeaturesIn(join(root, folder)), [])
  }
)

test("the release script expects every built file", () => {
  const built = filesIn("dist").filter((path) => !/^dist\/\.|\.map$/.test(path))
  const tracked = new Set(["README.md", ...filesIn("src")])
  assert.deepEqual(ofContents("", { name: "hostless" }, ["LICENSE", "README.md", ...built], tracked), [])
})

test("the declarations compile without skipLibCheck", () => {
  const entries = filesIn("dist").filter((path) => path.endsWith("/index.d.ts"))
  const options = "--ignoreConfig --noEmit --strict --module nodenext --target es2022 --types node".split(" ")
  const tsc = join(root, "node_modules/typescript/bin/tsc")
  const { stderr, stdout } = spawnSync(process.execPath, [tsc, ...options, ...entries], { cwd: root, encoding: "utf8" })
  // Some of the other packages have errors of their own.
  assert.deepEqual([stderr, ...stdout.split("\n").filter((line) => /^(?:dist\/|error)/.test(line))], [""])
})
