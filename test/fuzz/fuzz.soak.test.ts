/** A minute of fuzzing with a fresh seed. */
import { execFile } from "node:child_process"
import { fileURLToPath } from "node:url"
import { promisify } from "node:util"
import { assert, test } from "vitest"
import { testSeed } from "../setup/chance.ts"

interface Row {
  readonly target: string
  readonly inputs: number
  readonly edges: number
}

const [viteNode, config, main] = ["../../node_modules/vite-node/dist/cli.mjs", "vite.config.ts", "main.ts"]
  .map((path) => fileURLToPath(new URL(path, import.meta.url))) as [string, string, string]

test("fuzzing finds no bug, and gets coverage in every target", async () => {
  const { stdout } = await promisify(execFile)(
    process.execPath,
    [viteNode, "--config", config, main, "--seconds", "4", "--json"],
    { env: { ...process.env, TEST_SEED: String(testSeed) }, maxBuffer: 1024 * 1024 }
  )
  const rows = JSON.parse(stdout) as ReadonlyArray<Row>
  for (const { edges, inputs, target } of rows) assert.isTrue(edges > 50 && inputs > 50, `${target}: ${stdout}`)
})
