/** Every architecture rule catches its violations, and allows code that only looks similar. */
import { spawnSync } from "node:child_process"
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { dirname, join } from "node:path"
import { fileURLToPath } from "node:url"
import { afterEach, assert, beforeEach, describe, it } from "vitest"

const project = fileURLToPath(new URL("../..", import.meta.url))

let root: string
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "hostless-architecture-"))
})
afterEach(() => rmSync(root, { recursive: true, force: true }))

const write = (files: Record<string, string>): void => {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), text)
  }
}

/** Runs the check on a file tree. Returns its exit code, and `path:line rule` for each violation. */
const check = (files: Record<string, string>) => {
  write(files)
  const { status, stderr, stdout } = spawnSync(
    process.execPath,
    [join(project, "scripts/architecture/check.js"), "--root", root],
    { encoding: "utf8" }
  )
  assert.strictEqual(stderr, "")
  const lines = stdout.trimEnd().split("\n").slice(0, -1)
  return { status, found: lines.map((line) => line.slice(0, line.indexOf(": "))), text: stdout }
}

/** The tree has exactly these violations. */
const expectViolations = (files: Record<string, string>, found: ReadonlyArray<string>): void => {
  const result = check(files)
  assert.deepStrictEqual(result.found, found, result.text)
  assert.strictEqual(result.status, found.length === 0 ? 0 : 1)
}

describe("import rules", () => {
  const order = ["protocol", "core", "games", "services", "layers", "programs"]
  /** Use a folder from the lowest group of src/layers. */
  const folderOf = (module: string): string =>
    ({ core: "core/data", layers: "layers/network", web: "browser/shell" })[module] ?? `${module}/any`
  const each = Object.fromEntries(
    [...order, "web"].map((module) => [`src/${folderOf(module)}/A.ts`, "export const a = 1\n"])
  )

  it("imports go only downwards", () => {
    const files = { ...each }
    const found: Array<string> = []
    for (const [above, importer] of order.entries()) {
      files[`src/${folderOf(importer)}/B.ts`] = order
        .map((module) => `import { a } from "../../${folderOf(module)}/A.ts"\n`).join("")
      for (const below of order.keys()) {
        if (below > above) found.push(`src/${folderOf(importer)}/B.ts:${below + 1} imports`)
      }
    }
    expectViolations(files, found.sort())
  })

  it("only the files that open a storage may import its reader of old data", () => {
    const room = "import { a } from \"../../../upgrade/Room.ts\"\n"
    expectViolations({
      "src/upgrade/Room.ts": "export const a = 1\n",
      "src/upgrade/Inner.ts": "export { a } from \"./Room.ts\"\n",
      "src/layers/peer/sleeping/SleeperFile.ts": `${room}import "../../../upgrade/Inner.ts"\n`,
      "src/layers/peer/sleeping/Typed.ts": room.replace("import", "import type"),
      "src/layers/peer/sleeping/Waking.ts": `${room}await import("../../../upgrade/Room.ts")\n`
    }, [
      "src/layers/peer/sleeping/SleeperFile.ts:2 upgrade",
      "src/layers/peer/sleeping/Typed.ts:1 upgrade",
      "src/layers/peer/sleeping/Waking.ts:1 upgrade",
      "src/layers/peer/sleeping/Waking.ts:2 upgrade"
    ])
  })

  it("the shell may import protocol, core and games", () => {
    const all = [...order, "web"]
    expectViolations({
      ...each,
      "src/browser/shell/B.tsx": all.map((module) => `import { a } from "../../${folderOf(module)}/A.ts"\n`).join(""),
      "src/layers/network/C.ts": "import { a } from \"../../browser/shell/A.ts\"\n"
    }, [...[4, 5, 6].map((line) => `src/browser/shell/B.tsx:${line} imports`), "src/layers/network/C.ts:1 imports"])
  })

  it("the built-in page may import the public client, but none of its internals", () => {
    const modules = [
      "browser/client/index",
      "browser/client/Client",
      "browser/client/tab/Slots",
      "core/client/session/Step",
      "browser/webrtc/Clock"
    ]
    expectViolations({
      ...Object.fromEntries(modules.map((name) => [`src/${name}.ts`, "export const a = 1\n"])),
      "src/showcase/page/B.tsx": modules.map((name) => `import type { a } from "../../${name}.ts"\n`).join("")
    }, [2, 3, 4, 5].map((line) => `src/showcase/page/B.tsx:${line} imports`))
  })

  it("layers import only lower levels, and every folder has a level", () => {
    expectViolations({
      "src/entries/layers.ts": "export * as A from \"./node/A.ts\"\n",
      "src/layers/sqlite/A.ts": [
        "import { a } from \"../network/udp/A.ts\"",
        "import { b } from \"./B.ts\"",
        "import { c } from \"../consensus/A.ts\"",
        "import type { D } from \"../node/A.ts\""
      ].join("\n"),
      "src/layers/sqlite/deeper/A.ts": "import { a } from \"../A.ts\"\nimport { b } from \"../../hosting/A.ts\"\n",
      "src/layers/Flat.ts": "",
      "src/layers/cellar/A.ts": ""
    }, [
      "src/layers/Flat.ts:1 groups",
      "src/layers/cellar/A.ts:1 groups",
      "src/layers/sqlite/A.ts:3 groups",
      "src/layers/sqlite/A.ts:4 groups",
      "src/layers/sqlite/deeper/A.ts:2 groups"
    ])
  })

  it("the peers' engine and the server's import nothing of each other", () => {
    expectViolations({
      "src/layers/peer/ticking/A.ts": "import \"../../hosting/A.ts\"\nimport \"../../server/A.ts\"\n",
      "src/layers/tab/A.ts": "import \"../peer/A.ts\"\nimport \"../server/A.ts\"\n",
      "src/layers/server/A.ts":
        "import \"../hosting/A.ts\"\nimport type { A } from \"../peer/A.ts\"\nimport \"../tab/A.ts\"\n",
      "src/layers/hosting/A.ts": "import \"../peer/A.ts\"\n",
      "src/layers/node/A.ts": "import \"../peer/A.ts\"\nimport \"../server/A.ts\"\n"
    }, [
      "src/layers/hosting/A.ts:1 groups",
      "src/layers/peer/ticking/A.ts:2 groups",
      "src/layers/server/A.ts:2 groups",
      "src/layers/server/A.ts:3 groups",
      "src/layers/tab/A.ts:2 groups"
    ])
  })

  it("the folders of core import only those before them", () => {
    expectViolations({
      "src/core/room/A.ts": "import \"../data/A.ts\"\nimport \"../host/A.ts\"\n",
      "src/core/Loose.ts": ""
    }, ["src/core/Loose.ts:1 groups", "src/core/room/A.ts:2 groups"])
  })

  it("the engine does not import the showcase, although two entry points export it", () => {
    const game = "export { a } from \"../showcase/games/A.ts\"\n"
    expectViolations({ "src/entries/games.ts": game, "src/games/A.ts": game, "src/core/index.ts": game }, [
      "src/core/index.ts:1 imports",
      "src/games/A.ts:1 imports"
    ])
  })

  it("a file that cannot be parsed is reported", () => {
    expectViolations({ "src/core/data/A.ts": "import \"../../layers/A.ts\"\nconst = (\n" }, [
      "src/core/data/A.ts:1 syntax"
    ])
  })

  it("every import syntax is checked", () => {
    expectViolations({
      "src/core/data/B.ts": [
        "import \"../../layers/A.ts\"",
        "import {",
        "  a",
        "} from '../../layers/A.ts'",
        "import type { A } from \"../../layers/A.ts\"",
        "export { b } from \"../../layers/A.ts\"",
        "export const c = () => import(\"../../layers/A.ts\")",
        "export type D = import(\"../../layers/A.ts\").D",
        "import { own } from \"../../index.ts\"",
        "import { self } from \"hostless/layers\"",
        "import { outside } from \"../../../test/A.ts\""
      ].join("\n")
    }, [1, 4, 5, 6, 7, 8, 9, 10, 11].map((line) => `src/core/data/B.ts:${line} imports`))
  })

  it("comments, strings, templates and regular expressions are ignored", () => {
    expectViolations({
      "src/core/data/B.ts": [
        "// import \"../../layers/A.ts\"",
        "/* import \"../../layers/A.ts\" */ const quote = /[\"'`/]/",
        "const text = 'import \"../../layers/A.ts\"'",
        "const template = `${`from \"../../layers/A.ts\" ${{ a: \"}\" }}`} from \"../../layers/A.ts\"`",
        "const half = 4 / 2 // \" /",
        "import { a } from \"../../layers/A.ts\""
      ].join("\n")
    }, ["src/core/data/B.ts:6 imports"])
  })

  it("src has only the listed folders", () => {
    expectViolations({ "src/extra/A.ts": "", "src/main.ts": "" }, ["src/extra/A.ts:1 imports", "src/main.ts:1 imports"])
  })
})

it("layers do not fork unsupervised fibers", () => {
  const text = "// forkScoped\nEffect.forkScoped(effect)\nEffect.fork(effect)\nfork(effect)\n"
  expectViolations({ "src/layers/network/A.ts": text, "src/services/A.ts": text }, [
    "src/layers/network/A.ts:2 fibers",
    "src/layers/network/A.ts:3 fibers"
  ])
})

it("Node's sockets are used only through guards", () => {
  const text = [
    "import type { Socket } from \"node:net\"",
    "import { isIPv4 } from \"node:net\"",
    "import { createServer } from \"node:http\"",
    "import * as Net from \"node:net\"",
    ""
  ].join("\n")
  expectViolations({
    "src/layers/network/udp/A.ts": text,
    "src/layers/network/sockets/B.ts": text,
    "src/programs/C.ts": text
  }, [
    "src/layers/network/udp/A.ts:3 sockets",
    "src/layers/network/udp/A.ts:4 sockets",
    "src/programs/C.ts:3 sockets",
    "src/programs/C.ts:4 sockets"
  ])
})

it("tests are never retried", () => {
  const text = "describe(\"it\", { retry: 2, timeout: 1 }, () => {})\n// retry: 2\nconst Retry = { retry: 0 }\n"
  expectViolations({ "test/A.test.ts": text, "src/core/data/A.ts": text }, ["test/A.test.ts:1 retries"])
})

it("no test sets a shorter timeout than its project's", () => {
  const text = "it(\"a\", { timeout: 30_000 }, () => {})\nit(\"b\", { timeout: 600_000 }, () => {})\n"
  expectViolations({ "test/A.test.ts": text }, ["test/A.test.ts:1 timeouts"])
})

it("bench may import src, but not the reverse", () => {
  expectViolations({
    "bench/Study.ts":
      "import * as main from \"../src/programs/main.ts\"\nimport { a } from \"../src/core/data/A.ts\"\n",
    "src/core/data/A.ts": "export const a = 1\n",
    "src/programs/main.ts": "import * as Study from \"../../bench/Study.ts\"\n"
  }, ["src/programs/main.ts:1 imports"])
})

it("node: modules are used only in Node code, and Effect is not used in core", () => {
  const text = [
    "import * as fs from \"node:fs\"",
    "import { Effect } from \"effect\"",
    "import type { Schema } from \"effect\"",
    "import type { Socket } from \"node:net\"",
    "import { type Chunk } from \"effect/Chunk\""
  ].join("\n")
  expectViolations({
    "src/core/data/A.ts": text,
    "src/services/A.ts": text,
    "src/layers/network/A.ts": text,
    "src/programs/A.ts": text
  }, [
    "src/core/data/A.ts:1 packages",
    "src/core/data/A.ts:2 packages",
    "src/core/data/A.ts:5 packages",
    "src/services/A.ts:1 packages"
  ])
})

it("vague file names are rejected", () => {
  expectViolations({
    "src/core/data/utils/A.ts": "",
    "src/core/data/utils/B.ts": "",
    "src/layers/network/Helpers.ts": "",
    "test/common.test.ts": "",
    "bench/misc.json": "{}",
    "src/core/data/CommonPrefix.ts": ""
  }, [
    "bench/misc.json:1 names",
    "src/core/data/utils:1 names",
    "src/layers/network/Helpers.ts:1 names",
    "test/common.test.ts:1 names"
  ])
})

it("runMain is used only in programs", () => {
  const text = "// runMain is for programs\nNodeRuntime.runMain(program)\n"
  expectViolations({ "src/programs/main.ts": text, "src/layers/network/A.ts": text }, [
    "src/layers/network/A.ts:2 run-main"
  ])
})

it("barrel files exist only at entry points", () => {
  const text = "export * from \"./A.ts\"\nexport * as A from \"./A.ts\"\nexport { a } from \"./A.ts\"\n"
  expectViolations({
    "src/entries/games.ts": text,
    "src/core/index.ts": text,
    "src/core/raft/index.ts": text,
    "src/core/data/All.ts": text,
    "src/A.ts": "",
    "src/core/data/A.ts": ""
  }, [
    "src/A.ts:1 imports",
    "src/core/data/All.ts:1 barrels",
    "src/core/data/All.ts:2 barrels",
    "src/core/raft/index.ts:1 barrels",
    "src/core/raft/index.ts:2 barrels"
  ])
})

it("no marks of unfinished work", () => {
  const marks = ["TODO", "FIXME", "XXX"]
  expectViolations({
    "src/core/data/A.ts": marks.map((mark) => `// ${mark}: later\n`).join(""),
    "src/showcase/page/style.css": `/* ${marks[0]} */`,
    "bench/A.ts": `// ${marks[0]}`,
    "test/A.ts": `// ${marks[0]}`
  }, [
    "bench/A.ts:1 marks",
    "src/core/data/A.ts:1 marks",
    "src/core/data/A.ts:2 marks",
    "src/core/data/A.ts:3 marks",
    "src/showcase/page/style.css:1 marks"
  ])
})

it("games use multiplication instead of the power operator", () => {
  const text = "/** x ** 2 */\nexport const square = (x: number) => x ** 2\n"
  expectViolations({ "src/games/A.ts": text, "src/browser/shell/A.ts": text }, ["src/games/A.ts:2 arithmetic"])
})

it("disabling a lint or type rule needs a reason", () => {
  const text = [
    "// oxlint-disable-next-line no-console",
    "export const a = 1",
    "// oxlint-disable-next-line no-console -- this is the console",
    "export const b = 1",
    "/** This is the console, too. */",
    "// oxlint-disable-next-line no-console",
    "export const c = 1",
    "// @ts-expect-error",
    "export const d = 1",
    "// @ts-expect-error a string is not a number",
    "export const e = \"@ts-ignore\""
  ].join("\n")
  const found = [
    "bench/A.ts:1 reasons",
    "bench/A.ts:8 reasons",
    "src/core/data/A.ts:1 reasons",
    "src/core/data/A.ts:8 reasons"
  ]
  expectViolations({ "bench/A.ts": text, "src/core/data/A.ts": text, "test/A.ts": text }, found)
})

describe("the lock file", () => {
  const lock = (packages: Record<string, object>) => ({
    "package-lock.json": `${JSON.stringify({ lockfileVersion: 3, packages }, null, 2)}\n`
  })

  it("has one copy of packages compared by reference, and no registry URLs", () => {
    expectViolations(
      lock({ "": {}, "node_modules/effect": {}, "node_modules/b": {}, "node_modules/a/node_modules/b": {} }),
      []
    )
    expectViolations(
      lock({
        "node_modules/a/node_modules/effect": {},
        "node_modules/effect": { resolved: "https://example.org/effect.tgz" }
      }),
      ["package-lock.json:5 lock", "package-lock.json:6 lock"]
    )
  })

  it("has the packages for all platforms, which complete-lock.js adds", () => {
    const version = "1.2.3"
    const names = ["@a/a-linux-arm64-musl", "@a/a-darwin-x64", "@a/a-linux-x64-gnu", "@a/a-win32-x64-msvc"]
    const before = {
      "": {},
      "node_modules/@a/a-linux-x64-gnu": {
        version,
        integrity: "sha512-a",
        cpu: ["x64"],
        optional: true,
        os: ["linux"]
      },
      "node_modules/@a/a-win32-x64-msvc": { version: "1.0.0" },
      "node_modules/a": {
        version,
        dev: true,
        optionalDependencies: Object.fromEntries(names.map((name) => [name, version]))
      }
    }
    expectViolations(lock(before), ["package-lock.json:19 lock"])
    const complete = () =>
      spawnSync(process.execPath, [join(project, "scripts/complete-lock.js"), "--root", root], { encoding: "utf8" })
    assert.strictEqual(complete().stdout, "3 packages added to package-lock.json.\n")
    const after = JSON.parse(readFileSync(join(root, "package-lock.json"), "utf8"))
    assert.deepStrictEqual(after, {
      lockfileVersion: 3,
      packages: {
        ...before,
        "node_modules/@a/a-darwin-x64": { version, cpu: ["x64"], dev: true, optional: true, os: ["darwin"] },
        "node_modules/@a/a-linux-arm64-musl": {
          version,
          cpu: ["arm64"],
          dev: true,
          libc: ["musl"],
          optional: true,
          os: ["linux"]
        },
        "node_modules/a/node_modules/@a/a-win32-x64-msvc": {
          version,
          cpu: ["x64"],
          dev: true,
          optional: true,
          os: ["win32"]
        }
      }
    })
    expectViolations({}, [])
    assert.strictEqual(complete().stdout, "0 packages added to package-lock.json.\n")
  })
})

it("the linter bans global clocks, randomness and output in code that runs in virtual time", () => {
  const banned = [
    "Date.now()",
    "new Date()",
    "performance.now()",
    "Math.random()",
    "setTimeout(() => 1, 1)",
    "setInterval(() => 1, 1)",
    "console.log(1)",
    "process.env.HOME"
  ]
  const text = `export const all = [\n${banned.map((each) => `  ${each}`).join(",\n")}\n]\n`
  write({
    "src/core/A.ts": text,
    "src/layers/network/A.ts": text,
    "src/games/A.ts": "export const x = Math.hypot(3, 4)\n"
  })
  copyFileSync(join(project, ".oxlintrc.json"), join(root, ".oxlintrc.json"))
  const { status, stdout } = spawnSync(
    process.execPath,
    [join(project, "node_modules/oxlint/bin/oxlint"), "--deny-warnings", "--format=unix", "src"],
    { cwd: root, encoding: "utf8" }
  )
  const found = stdout.split("\n").flatMap((line) => /src\/\w+\/A\.ts:\d+/.exec(line)?.[0] ?? [])
  assert.deepStrictEqual(
    [...new Set(found)].sort(),
    [...banned.map((_, index) => `src/core/A.ts:${index + 2}`), "src/games/A.ts:1"],
    stdout
  )
  assert.strictEqual(status, 1)
})

describe("documents", () => {
  const there = { "src/games/A.ts": "", "test/core/A.test.ts": "" }

  it("mention only existing files and folders, in code and in links", () => {
    expectViolations({
      ...there,
      "README.md":
        "# src/gone/A.ts is no code\n\n`src/games/A.ts`, `src/games/`, [A](src/games/A.ts#a)\n\n[B](src/games/B.ts)\n",
      "docs/architecture/walks.md": [
        "`src/games/A.ts` (`step`), `src/games/B.ts` and `see test/core/B.test.ts`",
        "`test/*/A.test.ts`, `test/*/B.test.ts`, `src/games/<Name>.ts`, `hostless/src/x`, `src/main.ts`, `https://a.b/src/x`",
        "",
        "```",
        "npx vitest run test/core/A.test.ts",
        "npx vitest run test/core/C.test.ts",
        "```",
        "",
        "[up](../../README.md), [away](../README.md), [out](https://example.org/docs/x.md), [here](#words)"
      ].join("\n"),
      "CHANGELOG.md": "`src/gone/A.ts`\n"
    }, [
      "README.md:5 paths",
      "docs/architecture/walks.md:1 paths",
      "docs/architecture/walks.md:1 paths",
      "docs/architecture/walks.md:2 paths",
      "docs/architecture/walks.md:6 paths",
      "docs/architecture/walks.md:9 paths"
    ])
  })

  it("have diagrams generated from the imports, without transitive arrows", () => {
    const page = "docs/architecture/modules.md"
    write({
      [page]:
        "# Modules\n\n<!-- drawn: modules -->\n<!-- end -->\n\n<!-- drawn: layers -->\nold\n<!-- end -->\n\nEnd.\n",
      "src/protocol/A.ts": "",
      "src/core/data/A.ts": "import type { A } from \"../../protocol/A.ts\"\n",
      "src/entries/layers.ts": "export * as A from \"./network/A.ts\"\n",
      "src/layers/network/A.ts":
        "import { a } from \"../../core/data/A.ts\"\nimport { b } from \"../../protocol/A.ts\"\n",
      "src/layers/sqlite/A.ts": "import { a } from \"../network/A.ts\"\n// import \"../hosting/A.ts\"\n",
      "src/layers/hosting/A.ts": "import { a } from \"../sqlite/A.ts\"\nimport { b } from \"../network/A.ts\"\n"
    })
    assert.deepStrictEqual(check({}).found, [`${page}:4 drawn`])
    const { status, stderr } = spawnSync(
      process.execPath,
      [join(project, "scripts/architecture/draw.js"), "--root", root],
      { encoding: "utf8" }
    )
    assert.strictEqual(stderr, "")
    assert.strictEqual(status, 0)
    const drawn = readFileSync(join(root, page), "utf8")
    const arrows = drawn.split("\n").filter((line) => line.includes("-->") && !line.startsWith("<!--"))
    assert.deepStrictEqual(arrows, [
      "  core --> protocol",
      "  layers --> core",
      "  hosting --> sqlite",
      "  sqlite --> network"
    ])
    assert.include(drawn, "<!-- end -->\n\nEnd.\n")
    expectViolations({}, [])
    write({ "src/layers/hosting/A.ts": "import { b } from \"../network/A.ts\"\n" })
    assert.deepStrictEqual(check({}).found, [`${page}:${drawn.split("\n").indexOf("  hosting --> sqlite") + 1} drawn`])
  })
})

it("rejects unknown arguments", () => {
  const { status, stderr } = spawnSync(process.execPath, [
    join(project, "scripts/architecture/check.js"),
    "--roof",
    root
  ], {
    encoding: "utf8"
  })
  assert.strictEqual(status, 2)
  assert.include(stderr, "Invalid arguments: --roof")
})
