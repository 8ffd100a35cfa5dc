/** A command compiles a game again only if an input has changed, or may have. */
import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { assert, describe, it, onTestFinished, vi } from "vitest"
import * as CompileCache from "../../src/programs/rules/CompileCache.ts"
import * as BuiltServer from "../../src/tools/vite/BuiltServer.ts"

const plainConfig = `import { hostless } from "hostless/vite"\nexport default { define: { A: process.env.LEVEL } }`

const projectWith = (config: string, rules = "export default 1") => {
  const parent = mkdtempSync(join(tmpdir(), "cache-"))
  const project = join(parent, "project")
  mkdirSync(project)
  onTestFinished(() => {
    vi.unstubAllEnvs()
    rmSync(parent, { recursive: true })
  })
  const write = (name: string, text: string): void => {
    writeFileSync(join(project, name), text)
    utimesSync(join(project, name), 1, 1)
  }
  write("vite.config.js", config)
  write("game.ts", rules)
  const configFiles = [join(project, "vite.config.js")]
  const sources = [join(project, "game.ts"), ...configFiles]
  let compiled = 0
  /** Returns the number of the compilation whose result a start gets. */
  const start = async (meanwhile = () => {}): Promise<string> => {
    const { module } = await CompileCache.through({ project, directory: join(project, "node_modules/x") }, async () => {
      meanwhile()
      return { module: { code: `${++compiled}`, map: null, sources }, configFiles, envDirectory: project }
    })
    return module.code
  }
  return { project, start, write }
}

describe("the cache", () => {
  type Write = (name: string, text: string) => void
  it.each<readonly [string, (write: Write) => unknown]>([
    ["a source", (write) => write("game.ts", "export default 2")],
    ["the config", (write) => write("vite.config.js", "export default {}")],
    ["a new .env file", (write) => write(".env.local", "VITE_A=1")],
    ["a lock file", (write) => write("../package-lock.json", "{}")],
    ["a module that an import could mean", (write) => write("game.js", "")],
    ["a variable for Vite", () => vi.stubEnv("VITE_A", "1")],
    ["a variable that the config names", () => vi.stubEnv("LEVEL", "1")]
  ])("holds until a change of %s", async (_, change) => {
    const { start, write } = projectWith(plainConfig)
    await start()
    write("notes.txt", "")
    vi.stubEnv("GAME_UNRELATED", "1")
    assert.equal(await start(), "1")
    change(write)
    assert.deepEqual([await start(), await start()], ["2", "2"])
  })

  it.each([
    [`import { readFileSync } from "node:fs"`, ""],
    [`import levels from "vite-plugin-levels"`, ""],
    ["export default { define: { AT: Date.now() } }", ""],
    [plainConfig, `import.meta.glob("./maps/*")`]
  ])("is not used with %s %s", async (config, rules) => {
    const { start } = projectWith(config, rules)
    assert.deepEqual([await start(), await start()], ["1", "2"])
  })

  it("does not keep the result if a source was saved during the compilation", async () => {
    const { project, start } = projectWith(plainConfig)
    await start(() => utimesSync(join(project, "game.ts"), new Date(), new Date(Date.now() + 10)))
    assert.equal(await start(), "2")
  })
})

it("a server's built file holds both modules, and is refused if it is cut short", () => {
  const modules = { rules: "export const server = \"ü\"\r\n\u2028", server: "secret\n" }
  const text = BuiltServer.format(modules)
  assert.deepEqual(BuiltServer.parse(text.replaceAll("\n", "\r\n")), modules)
  assert.throws(() => BuiltServer.parse(text.slice(0, text.indexOf("secret"))), /cut short/)
  assert.isNull(BuiltServer.parse(modules.rules))
})
