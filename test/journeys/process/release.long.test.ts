/** `npm run release`, in a scratch repository with a copy of this one's files. */
import { strict as assert } from "node:assert"
import { cpSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { test } from "vitest"
import { commitAll, complete, copyCheckout, root } from "./commands.ts"
import { temporaryDirectory } from "./nodes.ts"

test("a dry run finds a missing entry and an unexpected file; once they are fixed, the version is set and tagged", async () => {
  const clone = temporaryDirectory()
  const run = (line: string) => complete(clone, ...line.split(" "))
  const write = (path: string, text: string) => writeFileSync(join(clone, path), text)
  await copyCheckout(clone)
  cpSync(join(root, "dist"), join(clone, "dist"), { recursive: true })
  symlinkSync(join(root, "node_modules"), join(clone, "node_modules"))
  write("CHANGELOG.md", "## [Unreleased]\n\n## [0.0.1]\n\n- Old.\n")
  await commitAll(clone)

  write("dist/web/secrets.env", "")
  await assert.rejects(
    run("node scripts/release.js 99.0.0 --dry-run"),
    /no entry for 99\.0\.0[^]*an unexpected file, dist\/web\/secrets\.env/
  )
  assert.equal(await run("git status --short") + await run("git tag"), "")

  rmSync(join(clone, "dist/web/secrets.env"))
  write("CHANGELOG.md", "## [Unreleased]\n\n- New.\n\n## [0.0.1]\n\n- Old.\n")
  await run("git commit -qam Changes")
  await run("node scripts/release.js 99.0.0")
  assert.equal(await run("git describe --dirty"), "v99.0.0\n")
  assert.equal(await run("node scripts/release.js 99.0.0 --notes"), "- New.\n")
  assert.equal(JSON.parse(readFileSync(join(clone, "package-lock.json"), "utf8")).packages.program.version, "99.0.0")
  await run("env COUNTS=test-results/counts node_modules/.bin/vitest run --project unit test/package.test.ts")
})
