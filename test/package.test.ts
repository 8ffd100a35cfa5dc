/** The packages' manifests. `process/package.journey.test.ts` installs the packages. */
import { spawnSync } from "node:child_process"
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { assert, describe, it, onTestFinished } from "vitest"
import { version } from "../src/programs/Version.ts"

const read = (path: string): string => readFileSync(fileURLToPath(new URL(`../${path}`, import.meta.url)), "utf8")
const library = JSON.parse(read("package.json"))
const program = JSON.parse(read("program/package.json"))

describe("the packages", () => {
  it("let a program import an entry point, but no file behind it", () => {
    const project = mkdtempSync(join(tmpdir(), "hostless-exports-"))
    onTestFinished(() => rmSync(project, { recursive: true }))
    const installed = join(project, "node_modules", "hostless")
    mkdirSync(join(installed, "dist", "services"), { recursive: true })
    writeFileSync(join(installed, "package.json"), read("package.json"))
    for (const name of ["index", "Election"]) writeFileSync(join(installed, "dist", "services", `${name}.js`), "")
    const paths = ["services", "services/Election", "services/Election.js", "dist/services/Election.js"]
    const program = `for (const path of ${JSON.stringify(paths)})
      console.log(await import("hostless/" + path).then(() => "imported", (error) => error.code))`
    const { stdout } = spawnSync(process.execPath, ["--input-type=module", "-e", program], { cwd: project })
    const refused = "ERR_PACKAGE_PATH_NOT_EXPORTED"
    assert.deepStrictEqual(String(stdout).trim().split("\n"), ["imported", refused, refused, refused])
  })

  it("depend on every peer that their dependencies require, because Yarn installs none by itself", () => {
    const peersOf = ({ peerDependencies = {}, peerDependenciesMeta = {} }: typeof library) =>
      Object.keys(peerDependencies).filter((name) => peerDependenciesMeta[name]?.optional !== true)
    const names = Object.keys(library.dependencies)
    const manifests = [library, ...names.map((name) => JSON.parse(read(`node_modules/${name}/package.json`)))]
    assert.includeMembers(names, manifests.flatMap(peersOf))
  })

  it("depend on Effect, so that an app may have another version, and declare optional integrations as peers", () => {
    assert.deepStrictEqual(Object.keys(library.dependencies), [
      "@effect/cluster",
      "@effect/experimental",
      "@effect/platform",
      "@effect/platform-node",
      "@effect/rpc",
      "@effect/sql",
      "@effect/workflow",
      "@exodus/bytes",
      "@msgpack/msgpack",
      "@noble/ciphers",
      "@noble/curves",
      "@noble/hashes",
      "@standard-schema/spec",
      "effect",
      "fastest-levenshtein",
      "fflate",
      "ipaddr.js",
      "jose",
      "mime",
      "negotiator",
      "parse5",
      "range-parser",
      "ws"
    ])
    for (const [name, range] of Object.entries(library.peerDependencies)) {
      // A narrower range would stop npm from installing hostless in an app that has another version and never uses ours.
      const isInMostApps = name === "react" || name === "vite" || name === "boardgame.io"
      assert.strictEqual(range, isInMostApps ? "*" : library.devDependencies[name], name)
    }
    const create = JSON.parse(read("create-hostless/package.json"))
    for (const told of [version, program.version, create.version, create.dependencies["hostless-cli"]]) {
      assert.strictEqual(told, library.version)
    }
    assert.isUndefined(program.dependencies)
  })

  it.each(["arena", "blank", "cards", "duel", "party", "swarm", "tick"])(
    "scaffold a new game with the versions that they are tested with: %s",
    (name) => {
      const { dependencies, devDependencies } = JSON.parse(read(`program/templates/${name}/package.json`))
      for (const [name, range] of Object.entries({ ...dependencies, ...devDependencies })) {
        assert.strictEqual(
          range,
          name === "hostless"
            ? "file:vendor/hostless.tgz"
            : library.dependencies[name] ?? library.devDependencies[name],
          name
        )
      }
    }
  )

  it("ask for the same Node as the command does", () => {
    for (const path of ["package.json", "program/package.json", "create-hostless/package.json"]) {
      assert.include(read("program/oldNode.js"), `< ${JSON.parse(read(path)).engines.node.replace(">=", "")})`)
    }
  })

  it("are locked by checksum on every system", () => {
    const { packages } = JSON.parse(read("package-lock.json"))
    for (const [path, { integrity, link }] of Object.entries<{ integrity?: string; link?: boolean }>(packages)) {
      if (path.startsWith("node_modules/") && link !== true) assert.isString(integrity, path)
    }
  })
})
