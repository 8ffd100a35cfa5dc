/** The projects that `hostless new` created in each release pass their own tests and build with the built package. */
import { strict as assert } from "node:assert"
import { cpSync, existsSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { describe, test } from "vitest"
import { complete, sharedDirectory } from "../process/commands.ts"
import { node } from "../process/nodes.ts"
import { filesIn, install } from "./project.ts"
import { commandOf, frozen, frozenIn, head, releases } from "./releases.ts"

describe.each(releases().filter((release) => frozenIn(release, "templates").length > 0))(
  "templates of %s",
  (release) => {
    const directory = install(head, sharedDirectory())
    cpSync(frozen(release, "templates"), directory, { recursive: true })

    test("their tests pass, and their rules reproduce the replays that the release recorded", async () => {
      // One process loads the library once for all of them.
      const files = filesIn(frozen(release, "templates")).filter((path) => path.endsWith(".test.js"))
      writeFileSync(join(directory, "all.js"), files.map((path) => `import "./${path}"\n`).join(""))
      const report = await complete(directory, node, "--test-reporter=tap", "all.js")
      assert.ok(Number(/^# pass (\d+)/m.exec(report)?.[1]) >= files.length, report)
    })

    test.each(frozenIn(release, "templates"))("%s builds as a web page", async (template) => {
      await complete(join(directory, template), ...commandOf(head), "build", "./game.js")
      assert.ok(existsSync(join(directory, template, "dist-web", "index.html")))
    })
  }
)
