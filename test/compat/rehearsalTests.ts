/** `hostless rehearse` reads every kind of storage, with rooms of release 0.4.0 in it, and changes none. */
import { readdirSync, statSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { assert, test } from "vitest"
import { run, temporaryDirectory } from "../journeys/process/nodes.ts"
import { hasPostgres } from "../journeys/process/postgres.ts"
import { firstRowInCi } from "../setup/slow.ts"
import { deploy } from "./deployment.ts"
import { programsFor, restore } from "./golden.ts"
import { frozen, head } from "./releases.ts"
import { stories } from "./stories.ts"

/** The migration fails in the main room alone. */
const faulty = `import { game } from "hostless/games"
import letters from "./rules.js"
const migrate = (old) => old.moves.includes("2: say one") ? old : letters.definition.migrations[1](old)
export default game({ ...letters.definition, migrations: { 1: migrate } })`

const rehearser = (ordering = "tick") => {
  const project = join(programsFor(head), "letters")
  writeFileSync(join(project, "faulty.js"), faulty)
  return (file: string, ...where: ReadonlyArray<string>) =>
    run(["rehearse", "--game", join(project, file), "--cluster", "golden", ...where], {
      GOLDEN_VERSION: "2",
      GOLDEN_ORDERING: ordering
    })
}

const filesIn = (directory: string): ReadonlyArray<string> =>
  readdirSync(directory, { recursive: true }).map((name) => `${name} ${statSync(join(directory, `${name}`)).mtimeMs}`)

export const testRehearsals = (): void => {
  const titles = ["server-crashed", "committed-crashed", "runner-crashed", "postgres-crashed"]
  firstRowInCi(test)(titles)(
    "%s is rehearsed beside its running process, and after a kill",
    async (title, { skip }) => {
      const story = stories[title]!
      if (story.isPostgres && !hasPostgres) skip("PostgreSQL is not installed")
      const storage = await restore(frozen("0.4.0", "stories", `${title}.${story.isPostgres ? "sql" : "zip"}`))
      const where = story.isPostgres ? ["--storage", storage] : ["--data-dir", join(storage, "one")]
      const game = await deploy(head, story, storage, "open")
      const rehearse = rehearser(story.ordering)
      await game.start(1)
      await (await game.enter("Bo", { room: "main" })).moves["act"]!("say again")

      const good = await rehearse("rules.js", ...where)
      assert.match(good.stdout, /\d rooms would be updated\n {2}0 rooms would fail/, good.stdout + good.stderr)
      await game.stop("SIGKILL")
      const files = () => story.isPostgres ? [] : filesIn(storage)
      const [before, bad] = [files(), await rehearse("faulty.js", ...where)]
      assert.match(bad.stdout, /^main: .*cannot be migrated.*history.* 1 room would fail/s, bad.stdout + bad.stderr)
      assert.deepEqual([good.code, bad.code, files()], [0, 1, before])
    }
  )

  test("a missing or empty directory is an error", async () => {
    const [rehearse, directory] = [rehearser(), temporaryDirectory()]
    for (
      const [place, message] of [[join(directory, "typo"), "does not exist"], [directory, "holds no room"]] as const
    ) {
      const { code, stderr } = await rehearse("rules.js", "--data-dir", place)
      assert.include(stderr, message)
      assert.deepEqual([code, filesIn(directory)], [1, []])
    }
  })
}
