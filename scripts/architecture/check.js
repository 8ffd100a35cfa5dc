#!/usr/bin/env node
/** The architecture check: project rules that neither the compiler nor the linter enforces. */
import { existsSync, readdirSync, readFileSync } from "node:fs"
import { join, posix, resolve } from "node:path"
import { filesBelow } from "../filesBelow.js"
import { drawn } from "./draw.js"
import { checkImports, isEntryPoint, moduleAt } from "./imports.js"
import { codeFile, lineAt, sourceOf } from "./sources.js"

const help = `Usage: node scripts/architecture/check.js [--root DIR]

Checks the architecture rules that neither the compiler nor the linter enforces:

  imports     a module of src imports only those that scripts/architecture/imports.js allows, and nothing outside src;
              the built-in page uses the client only through its index.ts
  upgrade     a reader of old data in src/upgrade is imported only by the files that open its storage
  groups      every file of src/core and src/layers is in a group, and a group imports only lower ones
  packages    no node: modules in code that browsers load; no Effect in core, except types
  names       no directory or file named utils, common, helpers or misc
  run-main    runMain only in src/programs
  barrels     "export * as" only in an entry point
  fibers      src/layers starts fibers only through services/node/Supervisor, which supervises them
  sockets     only src/layers/network/sockets creates Node servers and sockets, because it catches exceptions in listeners
  marks       no TODO, FIXME or XXX in src or bench
  arithmetic  no ** in a game's rules: its rounding differs between engines
  retries     no test is retried: a guarantee that fails one run in three is broken
  timeouts    no test has a shorter timeout than its project, so a busy machine cannot fail it
  reasons     disabling a lint or type rule in src or bench needs a reason, in that comment or the one before it
  drawn       the diagrams in docs/architecture match the output of scripts/architecture/draw.js
  paths       files that documents link to or name in code (src/…, test/…, bin/…, docs/…, bench/…, .ci/…) exist;
              CHANGELOG.md is exempt
  lock        package-lock.json has one copy of effect, each @effect package, react and phaser, the packages of every
              platform, and no registry URLs

Prints one line per violation, with its location and a fix. Exits with 1 if there are any.

  --root DIR  the project to check (default: this one)
  --help      show this help`

/** The directories whose file names are checked. */
const named = ["src", "test", "bench", "bin", "scripts", "docs"]
const textFile = /\.(?:[cm]?[jt]s|[jt]sx|css|html|json|md|txt|svg|glsl)$/
/** Packages that break when there are two of them: tags, hooks and registries are compared by reference. */
const onlyOnce = /^(?:effect|@effect\/.*|@effect-atom\/.*|react|react-dom|phaser)$/

/**
 * @typedef {import("./sources.js").Source} Source
 * @typedef {import("./sources.js").Violation} Violation
 */

/**
 * One violation for each match of a global pattern.
 * @param {Source} source
 * @param {string} text
 * @param {RegExp} pattern
 * @param {string} rule
 * @param {(match: RegExpMatchArray) => string} say
 * @returns {Array<Violation>}
 */
const matches = (source, text, pattern, rule, say) =>
  [...text.matchAll(pattern)].map((match) => ({
    file: source.path,
    line: lineAt(text, match.index),
    rule,
    text: say(match)
  }))

/**
 * The rules for both src and bench.
 * @param {Source} source
 * @returns {Array<Violation>}
 */
const checkText = (source) => [
  ...matches(
    source,
    source.text,
    /\b(?:TODO|FIXME|XXX)\b/g,
    "marks",
    (match) => `${match[0]}: do it now, or describe the limitation and its reason in a comment`
  ),
  ...checkReasons(source)
]

/**
 * Outside src/layers/network/sockets, only types and the `isIP` functions may be imported from Node's network modules.
 * @param {Source} source
 * @returns {Array<Violation>}
 */
const checkSockets = (source) =>
  source.imports
    .filter(({ specifier, typesOnly }) => /^node:(?:net|https?|http2|tls|dgram)$/.test(specifier) && !typesOnly)
    .filter(({ names }) => !names?.every((name) => /^isIP(?:v[46])?$/.test(name)))
    .map(({ line }) => ({
      file: source.path,
      line,
      rule: "sockets",
      text: "an exception in a listener would crash the process: create the socket with layers/network/sockets/Guarded"
    }))

/**
 * The rules for src only.
 * @param {Source} source
 * @returns {Array<Violation>}
 */
const checkSource = (source) => {
  const isCode = codeFile.test(source.path)
  const module = moduleAt(source.path) ?? ""
  return [
    ...(isCode ? checkImports(source) : []),
    ...(isCode && module !== "programs"
      ? matches(
        source,
        source.code,
        /\brunMain\b/g,
        "run-main",
        () => "runMain belongs in src/programs: export an Effect or a Layer from here"
      )
      : []),
    ...(isCode && !isEntryPoint(source.path)
      ? matches(
        source,
        source.code,
        /\bexport\s+(?:type\s+)?\*/g,
        "barrels",
        () => "no barrel here: export by name, or from an entry point"
      )
      : []),
    ...(isCode && ["layers", "showcase/eventrelay"].includes(module)
      ? matches(
        source,
        source.code,
        /\b(?:forkScoped|forkDaemon|forkIn|runFork|makeRuntime|Effect\.fork)\b/g,
        "fibers",
        (match) =>
          `${match[0]}: this fiber could fail unnoticed; start it as a supervised fiber with services/node/Supervisor`
      )
      : []),
    ...(isCode && !source.path.startsWith("src/layers/network/sockets/") ? checkSockets(source) : []),
    ...(isCode && ["games", "showcase/games"].includes(module)
      ? matches(
        source,
        source.code,
        /\*\*/g,
        "arithmetic",
        () => "** rounds differently between engines: multiply instead"
      )
      : [])
  ]
}

/**
 * Reports each vague name once, at its first occurrence in the sorted list.
 * @param {ReadonlyArray<string>} files
 * @returns {Array<Violation>}
 */
const checkNames = (files) => {
  const reported = new Set()
  return files.flatMap((file) => {
    const parts = file.split("/")
    const at = parts.findIndex((part) => /^(?:utils?|commons?|helpers?|misc)(?:\.|$)/i.test(part))
    const path = parts.slice(0, at + 1).join("/")
    if (at < 0 || reported.has(path)) return []
    reported.add(path)
    return [{ file: path, line: 1, rule: "names", text: `"${parts[at]}" is too vague: name it after what it contains` }]
  })
}

/**
 * The reason is in the comment itself, or in a comment that ends on the line before.
 * @param {Source} source
 * @returns {Array<Violation>}
 */
const checkReasons = (source) => {
  const lines = source.comments.split("\n")
  return matches(
    source,
    source.comments,
    /\b(?:oxlint|eslint)-disable\b(?![^\n]* -- \S)|@ts-(?:ignore|nocheck|expect-error)\b(?![^\n\w]*\w)/g,
    "reasons",
    (match) => `give a reason in the same comment ("${match[0]} … -- the reason") or in one before it`
  ).filter(({ line }) => (lines[line - 2] ?? "").trim() === "")
}

/**
 * @param {string} root
 * @param {ReadonlyArray<Source>} sources
 * @returns {Array<Violation>}
 */
const checkDrawn = (root, sources) =>
  drawn(root, sources).filter((page) => page.drawn !== page.text).map(({ drawn, path, text }) => {
    const lines = drawn.split("\n")
    return {
      file: path,
      line: text.split("\n").findIndex((line, index) => line !== lines[index]) + 1,
      rule: "drawn",
      text: "the diagram is out of date: run node scripts/architecture/draw.js"
    }
  })

/**
 * Checks the links in documents, and the paths in their code spans and blocks. `*` matches any name.
 * @param {string} root
 * @returns {Array<Violation>}
 */
const checkPaths = (root) => {
  const tops = readdirSync(root).filter((name) => name.endsWith(".md") && name !== "CHANGELOG.md")
  const documents = [...tops, ...["docs", "bench", ".github"].flatMap((folder) => filesBelow(root, folder))]
    .filter((path) => path.endsWith(".md"))
  const all = () =>
    ["src", "test", "bin", "scripts", "docs", "bench", ".ci"].flatMap((folder) => filesBelow(root, folder))
  /** @type {Array<string> | null} */
  let known = null
  /** @param {string} path */
  const isThere = (path) => {
    if (!path.includes("*")) return existsSync(join(root, path))
    known ??= all()
    const pattern = new RegExp(`^${path.split("*").map((part) => part.replace(/[.]/g, "\\.")).join("[^/]*")}(?:/|$)`)
    return known.some((file) => pattern.test(file))
  }
  return documents.flatMap((file) => {
    const text = readFileSync(join(root, file), "utf8")
    /** @param {number} index @param {string} path @returns {Array<Violation>} */
    const look = (index, path) =>
      isThere(path) ? [] : [{
        file,
        line: lineAt(text, index),
        rule: "paths",
        text: `${path} does not exist: update the reference`
      }]
    const code = [...text.matchAll(/^```[^]*?^```|`[^`\n]+`/gm)].flatMap((span) =>
      [...span[0].matchAll(/(?<![\w./@-])(?:(?:src|test|bin|scripts|docs|bench)\/|\.ci\/)[\w./*-]*[\w*/]/g)]
        // Our own files are in modules, so one directly in src belongs to the reader's project.
        .filter(([path]) => !/^src\/\w+\.\w+$/.test(path))
        .flatMap((match) => look(span.index + match.index, match[0]))
    )
    const links = [...text.matchAll(/\]\((?!\w+:)([^)#\s]+)(?:#[^)\s]*)?\)/g)].flatMap((match) =>
      look(match.index, posix.normalize(posix.join(posix.dirname(file), match[1] ?? "")))
    )
    return [...code, ...links]
  })
}

/**
 * @param {string} root
 * @returns {Array<Violation>}
 */
const checkLock = (root) => {
  const file = "package-lock.json"
  if (!existsSync(join(root, file))) return []
  const text = readFileSync(join(root, file), "utf8")
  /** @type {Record<string, { optionalDependencies?: Record<string, string> }>} */
  const packages = JSON.parse(text).packages ?? {}
  const folder = "node_modules/"
  /** The paths of each package, by name. @type {Map<string, Array<string>>} */
  const copies = new Map()
  for (const path of Object.keys(packages).filter((each) => each.includes(folder))) {
    const name = path.slice(path.lastIndexOf(folder) + folder.length)
    copies.set(name, [...(copies.get(name) ?? []), path])
  }
  /** @param {string} path @param {string} say @returns {Violation} */
  const violation = (path, say) => ({
    file,
    line: lineAt(text, Math.max(0, text.indexOf(JSON.stringify(path)))),
    rule: "lock",
    text: say
  })
  const addresses = /"resolved": "https?:/.exec(text)
  return [
    ...[...copies].filter(([name, paths]) => paths.length > 1 && onlyOnce.test(name)).map(([name, paths]) =>
      violation(
        paths.at(-1) ?? "",
        `${paths.length} copies of ${name} (${paths.join(", ")}): use one version, with "overrides" if necessary`
      )
    ),
    ...Object.entries(packages).flatMap(([path, { optionalDependencies = {} }]) => {
      const missing = Object.keys(optionalDependencies).filter((name) => !copies.has(name))
      return missing.length === 0
        ? []
        : [violation(path, `"npm ci" will refuse it without ${missing.join(", ")}: run node scripts/complete-lock.js`)]
    }),
    ...(addresses === null ? [] : [{
      file,
      line: lineAt(text, addresses.index),
      rule: "lock",
      text: "contains registry URLs: run npm install with --omit-lockfile-registry-resolved"
    }])
  ]
}

/**
 * @param {string} root
 * @returns {Array<Violation>}
 */
const check = (root) => {
  const files = named.flatMap((directory) => filesBelow(root, directory))
  const sources = files.filter((path) => textFile.test(path)).map((path) => sourceOf(root, path))
  return [
    ...checkNames(files),
    ...sources.flatMap(({ error, path }) =>
      error === null ? [] : [{ file: path, line: 1, rule: "syntax", text: error }]
    ),
    ...sources.filter(({ parts }) => parts[0] === "src" || parts[0] === "bench").flatMap(checkText),
    ...sources.filter(({ parts }) => parts[0] === "src").flatMap(checkSource),
    ...sources.filter((source) => source.parts[0] === "test").flatMap((source) =>
      matches(
        source,
        source.code,
        /\bretry\s*:\s*[1-9{]/g,
        "retries",
        () => "do not retry tests; scale time limits with the machine's load instead (test/journeys/process/machine.ts)"
      ).concat(matches(
        source,
        source.code,
        /\btimeout\s*:\s*\d{1,2}_?\d{3}\b/g,
        "timeouts",
        () => "a short timeout fails on a busy machine: use the project's (vitest.config.ts) or a longer one"
      ))
    ),
    ...checkDrawn(root, sources.filter(({ parts }) => parts[0] === "src")),
    ...checkPaths(root),
    ...checkLock(root)
  ].sort((a, b) => a.file < b.file ? -1 : a.file > b.file ? 1 : a.line - b.line)
}

const args = process.argv.slice(2)
if (args.includes("--help") || args.includes("-h")) {
  console.log(help)
} else if (args.length > 0 && (args.length !== 2 || args[0] !== "--root" || !existsSync(String(args[1])))) {
  console.error(`Invalid arguments: ${args.join(" ")}\n\n${help}`)
  process.exitCode = 2
} else {
  const root = resolve(args[1] ?? join(import.meta.dirname, "../.."))
  const violations = check(root)
  for (const { file, line, rule, text } of violations) console.log(`${file}:${line} ${rule}: ${text}`)
  console.log(
    violations.length === 0
      ? "The architecture check passed."
      : `${violations.length} violation${
        violations.length === 1 ? "" : "s"
      } of the architecture rules (--help lists them).`
  )
  process.exitCode = violations.length === 0 ? 0 : 1
}
