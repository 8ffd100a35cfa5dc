#!/usr/bin/env node
/** Prepares a release, as docs/release.md describes. It neither publishes nor pushes. */
import { readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { parseArgs } from "node:util"
import { main, readJson, root, run } from "./release/commands.js"
import * as Findings from "./release/findings.js"

const help = `Usage: npm run release -- VERSION [--dry-run | --notes]

Checks the working tree, the changelog and the contents of the three packages. If they pass, it sets the version everywhere, dates the
changelog, commits and tags. Pushing the tag publishes it.

  --dry-run  run the checks without changing anything
  --notes    only print the changelog's section for that version
  --help     show this help`

const packages = ["", "program/", "create-hostless/"]
const names = packages.map((directory) => readJson(directory, "package.json").name)

/** @param {string} path */
const read = (path) => readFileSync(join(root, path), "utf8")

/** The new contents of every file that states the version. @param {string} from @param {string} to */
const bumped = (from, to) => {
  const own = new RegExp(
    `("name": "(?:${names.join("|")})",\\s+"version": "|"(?:${names.join("|")})": "\\^?)\\d[^"]*`,
    "g"
  )
  const manifests = ["package-lock.json", ...packages.map((at) => `${at}package.json`)]
  const heading = `## [Unreleased]\n\n## [${to}] - ${new Date().toISOString().slice(0, 10)}`
  return new Map(manifests.map((path) => [path, read(path).replace(own, (_, before) => before + to)]))
    .set("src/programs/Version.ts", read("src/programs/Version.ts").replace(from, to))
    .set("docs/formats.md", read("docs/formats.md").replace(`describes hostless ${from}`, `describes hostless ${to}`))
    .set("CHANGELOG.md", read("CHANGELOG.md").replace("## [Unreleased]", heading))
}

/** @param {string} tag @param {boolean} isNew */
const ofGit = (tag, isNew) => {
  const changed = run("git", "status", "--short").trimEnd()
  const isElsewhere = run("git", "tag", "--list", tag) !== "" &&
    (isNew || run("git", "tag", "--points-at=HEAD", tag) === "")
  return [
    ...(changed === "" ? [] : [`Commit or discard these changes:\n${changed}`]),
    ...(isElsewhere ? [`${tag} already points at another commit. Choose the next version.`] : [])
  ]
}

const ofPackages = () => {
  console.error("Building if needed, and checking the packages…")
  run(process.execPath, "scripts/build.js", "--if-needed")
  const tracked = new Set(run("git", "ls-files").split("\n"))
  return packages.flatMap((directory) => {
    const which = directory === "" ? "--ignore-scripts" : `--workspace=${directory}`
    /** @type {[{ name: string, size: number, files: Array<{ path: string }> }]} */
    const [{ files, name, size }] = JSON.parse(run("npm", "pack", "--dry-run", "--json", "--silent", which))
    console.error(`  ${name}: ${files.length} files, ${Math.ceil(size / 1000)} KB`)
    return Findings.ofContents(directory, readJson(directory, "package.json"), files.map(({ path }) => path), tracked)
  })
}

await main(help, () => {
  const { positionals, values } = parseArgs({
    allowPositionals: true,
    options: { "dry-run": { type: "boolean" }, notes: { type: "boolean" } }
  })
  const version = positionals.join(" ")
  const present = readJson("package.json").version
  if (values.notes) return console.log(Findings.sectionOf(read("CHANGELOG.md"), version))
  if (!/^\d+\.\d+\.\d+$/.test(version) || version.localeCompare(present, "en", { numeric: true }) < 0) {
    throw new Error(`Give a version of the form X.Y.Z, ${present} or higher: npm run release -- VERSION --dry-run`)
  }
  const tag = `v${version}`
  const changes = version === present ? new Map() : bumped(present, version)
  const findings = [
    ...ofGit(tag, changes.size > 0),
    ...Findings.ofChangelog(changes.get("CHANGELOG.md") ?? read("CHANGELOG.md"), version),
    ...ofPackages()
  ]
  if (findings.length > 0) {
    throw new Error([...findings, `${version} cannot be released. Nothing was changed.`].join("\n"))
  }
  if (values["dry-run"]) return console.log(`${version} can be released. Nothing was changed.`)
  for (const [path, text] of changes) writeFileSync(join(root, path), text)
  if (changes.size > 0) run("git", "commit", "--all", "--message", `Release ${version}`)
  run("git", "tag", "--annotate", tag, "--message", `hostless ${version}`)
  console.log(`${tag} is tagged. "git push --follow-tags" publishes it.`)
})
