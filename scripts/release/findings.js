/** Finds problems that block a release. Each is reported in a sentence that says what to do. */
import { moduleOf } from "../entryPoints.js"

/** @param {string} changelog @param {string} heading a version, or `Unreleased` */
export const sectionOf = (changelog, heading) =>
  changelog.split(/^## /m).find((section) => section.startsWith(`[${heading}]`))?.replace(/.*/, "").trim() ?? ""

/** @param {string} changelog @param {string} version */
export const ofChangelog = (changelog, version) => [
  ...(/^- /m.test(sectionOf(changelog, version))
    ? []
    : [`CHANGELOG.md has no entry for ${version}. List the changes under "## [Unreleased]".`]),
  ...(/^- /m.test(sectionOf(changelog, "Unreleased"))
    ? [`CHANGELOG.md has entries that are newer than ${version}. Choose the next version.`]
    : [])
]

const page =
  /^dist\/web\/(?:(?:relay\/)?index\.html|assets\/[\w.-]+-[\w-]{8}\.(?:js|css|png)|hold\.js|icon\.(?:png|svg)|manifest\.webmanifest|licences\.md)$/
const lab = /^dist\/lab\/(?:index\.html|\w+-\w{8}\.(?:js|css)|offline\.js|icon\.svg|licences\.md)$/
const inspector = /^dist\/inspector\/(?:index\.html|main-\w{8}\.(?:js|css)|icon\.svg|licences\.md)$/
const tab =
  /^dist\/tab\/(?:(?:ex|im)ports\.json|licences\.md|loading\.js|shell\.css|(?:node|qr|script)\/[\w-]+\.js|pictures\/[\w-]+\.(?:jpg|png))$/
const commonjs = /^dist\/commonjs\/(?:[\w.-]+\.cjs|licences\.md)$/
const program =
  /^dist\/program\/(?:(?:compiler|games|help|main|own|simulation|sqliteThreadMain)\.js|overview\.json|[\w.-]+-[\w-]{8}\.js|licences\.md)$/

/**
 * A file belongs in a package if git tracks it or its source, or if it is part of a bundle.
 * @param {string} directory the package's directory with a trailing slash, or "" for the root
 * @param {{ name: string, exports?: Record<string, import("../entryPoints.js").Target>, bin?: Record<string, string> }} manifest
 * @param {ReadonlyArray<string>} packed
 * @param {ReadonlySet<string>} tracked
 */
export const ofContents = (directory, { bin = {}, exports = {}, name }, packed, tracked) => {
  /** @param {string} path */
  const isCompiled = (path) => {
    const [, module] = /^dist\/(.*?)\.(?:js|d\.ts)$/.exec(path) ?? []
    return module !== undefined && tracked.has(`src/${module}.ts`)
  }
  /** @param {string} path */
  const belongs = (path) =>
    path === "LICENSE" || [page, lab, inspector, tab, commonjs].some((bundle) => bundle.test(path)) || (directory === ""
      ? tracked.has(path) || program.test(path) || isCompiled(path)
      : tracked.has(directory + path) || program.test(path) || path === "dist/hostless.tgz")
  const modules = Object.values(exports).map(moduleOf).filter((path) => path.endsWith(".js")).flatMap((path) =>
    path.includes("*") ? [] : [path, path.replace(/js$/, "d.ts")]
  )
  const needed = ["LICENSE", "README.md", ...modules, ...Object.values(bin)].map((path) => path.replace("./", ""))
  return [
    ...packed.filter((path) => !belongs(path))
      .map((path) =>
        `${name} contains an unexpected file, ${path}. Remove it, or exclude it with "files" in ${directory}package.json.`
      ),
    ...needed.filter((path) => !packed.includes(path)).map((path) =>
      `${name} is missing ${path}. Check "files" in ${directory}package.json.`
    )
  ]
}
