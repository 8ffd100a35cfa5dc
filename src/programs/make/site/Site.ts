/** Assembles a static site from a page, a `NodeFolder` and `hostless.json`. Failures are errors with a message for the user. */
import { JSONSchema, Option } from "effect"
import * as Fs from "node:fs"
import { tmpdir } from "node:os"
import { basename, dirname, join, parse, posix, relative, resolve, sep } from "node:path"
import { setTimeout as sleep } from "node:timers/promises"
import type { Servers } from "../../../browser/webrtc/Driver.ts"
import type { ReplicaCount } from "../../../core/tab/ReplicaCount.ts"
import type { AnyGame } from "../../../games/Game.ts"
import * as HashedNames from "../../../layers/http/assets/HashedNames.ts"
import * as Html from "../../../layers/http/assets/Html.ts"
import * as PageFiles from "../../../layers/http/assets/PageFiles.ts"
import * as PublicFiles from "../../../layers/http/assets/PublicFiles.ts"
import * as ProjectVite from "../../../tools/vite/ProjectVite.ts"
import { lexer } from "../../rules/Imports.ts"
import * as AppBuild from "./AppBuild.ts"
import * as NodeFolder from "./NodeFolder.ts"
import * as Preview from "./Preview.ts"

const lockName = ".hostless-building"
const retryMs = 50

const tryLock = (lock: string): boolean => {
  try {
    Fs.mkdirSync(lock)
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EEXIST") return false
    throw error
  }
}

/** Puts a finished site in place of an earlier one. Builds take turns, so that the folder never mixes two of them. */
export const install = async (site: string, out: string, patienceMs = 10_000): Promise<void> => {
  const lock = join(out, lockName)
  Fs.mkdirSync(out, { recursive: true })
  for (let waitedMs = 0; !tryLock(lock); waitedMs += retryMs) {
    if (waitedMs >= patienceMs) throw new Error(`Another build is writing to ${out}. If none is, delete ${lock}.`)
    await sleep(retryMs)
  }
  try {
    const names = Fs.readdirSync(site)
    for (const name of [...names, ...Fs.readdirSync(out).filter(NodeFolder.isNodeFolder)]) {
      Fs.rmSync(join(out, name), { recursive: true, force: true })
    }
    for (const name of names) Fs.cpSync(join(site, name), join(out, name), { recursive: true })
  } finally {
    Fs.rmdirSync(lock)
  }
}

/** Whether a build is replacing the folder's contents, or was killed while it did. */
const isBusy = (out: string): boolean => Fs.existsSync(join(out, lockName))

/** These modules and all that they import statically. */
const closureOf = async (site: string, entries: ReadonlyArray<string>): Promise<ReadonlySet<string>> => {
  const importsIn = await lexer()
  const paths = new Set(entries)
  for (const path of paths) {
    for (const { specifier: name, type } of importsIn(Fs.readFileSync(join(site, path), "utf8"))) {
      if (type !== "dynamic" && name.startsWith(".")) paths.add(posix.join(path, "..", name))
    }
  }
  return paths
}

/** The URLs of a page's scripts and `link` elements. */
const resourcesOf = (html: string): ReadonlyArray<string> =>
  Html.elementsOf(html).filter(({ tagName }) => tagName === "script" || tagName === "link")
    .flatMap((element) => Html.attributeOf(element, element.tagName === "script" ? "src" : "href")?.trim() ?? [])

/**
 * Marks a site's pages as part of it, and lets them load in parallel the modules that they will need. `later` has the
 * modules that the page itself loads on demand, but always needs. Returns warnings.
 */
const markPages = async (
  site: string,
  { codeHash, fingerprint, imported, name: folder }: NodeFolder.NodeFolder,
  later: ReadonlyArray<string>
): Promise<ReadonlyArray<string>> => {
  const inFolder = (paths: ReadonlyArray<string>) => paths.map((path) => posix.join(folder, path))
  const needed = [...await closureOf(site, [...inFolder(["shell.js", "node.js", ...imported.atOnce]), ...later])]
  const ofEngine = [...await closureOf(site, inFolder(imported.forReplicas))]
  const forFounders = JSON.stringify(ofEngine.filter((one) => !needed.includes(one)).map((one) => `./${one}`))
  return Fs.readdirSync(site, { recursive: true, encoding: "utf8" }).filter((path) => path.endsWith(".html")).flatMap(
    (path) => {
      const html = Preview.readPage(join(site, path))
      const top = "../".repeat(path.split(sep).length - 1) || "./"
      const resources = resourcesOf(html)
      // Any other page may never start a node.
      const preloads = (path === "index.html" ? needed : needed.slice(0, 1))
        .filter((one) => !resources.some((url) => `/${url}`.endsWith(`/${one}`)))
        .map((one) => `<link rel="modulepreload" fetchpriority="low" href="${Html.escaped(top + one)}">`)
      const rules = Object.entries({ rules: codeHash, fingerprint })
        .map(([name, hash]) => hash === null ? "" : `<meta name="hostless-${name}" content="${hash}">`).join("")
      const data = path === "index.html" ? ` data-engine="${Html.escaped(forFounders)}"` : ""
      const loading = Html.withHeadTags(
        html,
        "end",
        `${rules}<script async src="${top}${folder}/loading.js"${data}></script>${preloads.join("")}`
      )
      Fs.writeFileSync(
        join(site, path),
        Html.withHeadTags(loading, "start", `<meta name="hostless-site" content="${top}${folder}/">`)
      )
      return resources.some((url) => /^\/(?!\/)/.test(url))
        ? [`${path} has absolute URLs, so the site works only at a fixed path. With Vite, build the app with --base ./`]
        : []
    }
  )
}

export interface Plan {
  readonly game: AnyGame
  /** The module of the user's own game. */
  readonly file: string | undefined
  readonly scene: string | undefined
  readonly app: string | undefined
  readonly out: string
  readonly servers: Servers
  readonly replicas?: ReplicaCount | undefined
  readonly preview?: Preview.Given
}

const settingsName = "hostless.json"

const isWithin = (inner: string, outer: string): boolean =>
  join(resolve(inner), sep).startsWith(join(resolve(outer), sep))

/** Only an earlier build is overwritten. Hidden files such as `.git` do not count, and are kept. */
const checkOut = ({ app, out }: Plan): void => {
  const refuse = (why: string): never => {
    throw new Error(`${out} ${why}. Choose another directory with --out.`)
  }
  if (app !== undefined && (isWithin(out, app) || isWithin(app, out))) refuse("overlaps with the app")
  if (!Fs.existsSync(out) || isBusy(out)) return
  if (!Fs.statSync(out).isDirectory()) refuse("is a file")
  const names = Fs.readdirSync(out).filter((name) => !name.startsWith("."))
  if (names.includes("package.json")) refuse("is a project")
  if (names.length > 0 && !names.some(NodeFolder.isNodeFolder)) refuse("is not empty, and holds no earlier build")
}

const builtFolder = (folder: string, file: string): string => {
  const web = PageFiles.built(`../${folder}/${file}`)
  if (web === null) throw new Error("This copy of hostless is not fully built. Run \"npm run build\" in its directory.")
  return join(web, "..", folder)
}

/** Copies what a node would serve of the scene: the module, and the directory of the same name. */
const copyScene = (scene: string, site: string): void => {
  const { base, dir, name } = parse(Fs.realpathSync(scene))
  const isServed = (path: string): boolean => {
    const info = Fs.lstatSync(path)
    const isAsset = info.isFile() && PageFiles.isSceneAsset(path)
    return !basename(path).startsWith(".") && (isAsset || info.isDirectory())
  }
  Fs.cpSync(join(dir, base), join(site, "scene", base))
  if (Fs.existsSync(join(dir, name))) {
    Fs.cpSync(join(dir, name), join(site, "scene", name), { recursive: true, filter: isServed })
  }
  Fs.writeFileSync(join(site, "scene.js"), PageFiles.sceneStub(base))
}

const copyPage = (game: AnyGame, scene: string | undefined, node: NodeFolder.NodeFolder, site: string): void => {
  const web = builtFolder("web", "index.html")
  for (const name of ["index.html", "assets", "hold.js", "icon.png", "icon.svg", "licences.md"]) {
    Fs.cpSync(join(web, name), join(site, name), { recursive: true })
  }
  Fs.writeFileSync(join(site, "index.html"), Preview.blank(Fs.readFileSync(join(web, "index.html"), "utf8")))
  HashedNames.write(site, Fs.readdirSync(join(site, "assets")).map((name) => `assets/${name}`))
  if (scene !== undefined) copyScene(scene, site)
  const about = {
    scene: scene !== undefined,
    input: Option.getOrNull(Option.liftThrowable(() => JSONSchema.make(game.Input))()),
    ...(node.rules !== null && { rules: { path: `${node.name}/${node.rules}` } })
  }
  Fs.writeFileSync(join(site, "game.json"), JSON.stringify(about))
}

/** Copies what a node would serve of an app. Returns warnings. */
const copyApp = (app: string, site: string, out: string): ReadonlyArray<string> => {
  const { hidden: leftOut, links, secrets } = PublicFiles.copy(app, site)
  const hidden = leftOut.filter((path) => path !== HashedNames.fileName)
  HashedNames.write(site, HashedNames.read(app) ?? [])
  if (links.includes("index.html")) {
    throw new Error(`index.html is a symbolic link that leads out of ${app}. Replace it with a copy.`)
  }
  const listed = (paths: ReadonlyArray<string>): string =>
    `${paths.slice(0, 10).join(", ")}${paths.length > 10 ? ` and ${paths.length - 10} more` : ""}`
  // Directories are replaced, but hidden files at the top are kept.
  const stale = hidden.filter((path) => !path.includes(sep) && Fs.existsSync(join(out, path)))
  return [
    ...hidden.length === 0 ? [] : [`Hidden files were left out: ${listed(hidden)}.`],
    ...secrets.length === 0 ? [] : [`Files that seem to hold secrets were left out: ${listed(secrets)}.`],
    ...links.length === 0 ? [] : [
      `Symbolic links that lead to no public file of the app were left out: ${
        listed(links)
      }. Copy any that players need into the app.`
    ],
    ...stale.length === 0 ? [] : [`${out} already holds ${listed(stale)}. Delete whatever must not be uploaded.`]
  ]
}

/** What `writePage` has written. */
interface Page {
  /** For the user. */
  readonly name: string
  readonly node: NodeFolder.NodeFolder
  readonly warnings: ReadonlyArray<string>
  /** Modules that the page loads on demand, but always needs. */
  readonly later: ReadonlyArray<string>
}

const unusedServerFile = "The server file does not run between tabs, so anyone with the link can play, and no result "
  + "is reported. To use it, run \"hostless serve\" with --server."

/** Builds the Vite app of the game's project. Null if there is none. */
const writeViteApp = async (
  file: string,
  { game, out }: Plan,
  prebuilt: string,
  site: string
): Promise<Page | null> => {
  const project = ProjectVite.find(file)
  const hasPage = Fs.existsSync(join(project.directory, "index.html"))
  const hasScene = Fs.existsSync(join(file, "../scene.js"))
  const mayBeApp = project.vite === null ? project.hasConfig && hasPage : project.hasConfig || (hasPage && !hasScene)
  if (!mayBeApp) return null
  const name = `the Vite app in ${relative(".", project.directory) || "this directory"}`
  // Vite copies all of public/, hidden files included.
  const built = Fs.mkdtempSync(join(tmpdir(), "hostless-app-"))
  try {
    const warnings: Array<string> = []
    const entries = await ProjectVite.using(project, async (vite, config) => {
      if (ProjectVite.hasServerFile(config)) warnings.push(unusedServerFile)
      return AppBuild.isApp(config) && await AppBuild.write(vite, config, { file, game, prebuilt }, built)
    })
    if (entries === false) return null
    const node = entries ? NodeFolder.leadingTo(entries, game, prebuilt) : await NodeFolder.make(game, file, prebuilt)
    return { name, node, warnings: [...warnings, ...copyApp(built, site, out)], later: [] }
  } finally {
    Fs.rmSync(built, { recursive: true, force: true })
  }
}

/** Writes the app or the built-in page. */
const writePage = async (plan: Plan, site: string): Promise<Page> => {
  const { app, file, game, out } = plan
  const prebuilt = builtFolder("tab", "exports.json")
  const isOpen = file !== undefined && app === undefined && plan.scene === undefined
  const viteApp = isOpen ? await writeViteApp(file, plan, prebuilt, site) : null
  if (viteApp !== null) return viteApp
  const node = await NodeFolder.make(game, file, prebuilt)
  if (app !== undefined) return { name: `the app in ${app}`, node, warnings: copyApp(app, site, out), later: [] }
  const scene = isOpen ? [join(dirname(file), "scene.js")].find(Fs.existsSync) : plan.scene
  copyPage(game, scene, node, site)
  const isNeeded = (name: string): boolean =>
    name.startsWith("phaser") || name.toLowerCase().startsWith(`${game.name}scene-`)
  return {
    name: `the built-in page${scene === undefined ? "" : ` and ${basename(scene)}`}`,
    node,
    warnings: isOpen && scene === undefined
      ? [
        "The project has no scene.js, and no Vite app with an index.html. If you have built an app, name it with --app DIR."
      ]
      : [],
    later: Fs.readdirSync(join(site, "assets")).filter(isNeeded).map((name) => `assets/${name}`)
  }
}

/** Returns which page it has used, and warnings. A failed build leaves an earlier one as it was. */
export const write = async (given: Plan): Promise<Pick<Page, "name" | "warnings">> => {
  const plan = { ...given, file: given.file && resolve(given.file) }
  const { file, game, out, preview = {}, replicas, servers } = plan
  checkOut(plan)
  Preview.check(preview)
  const site = Fs.mkdtempSync(join(tmpdir(), "hostless-site-"))
  try {
    const { later, name, node, warnings } = await writePage(plan, site)
    Fs.mkdirSync(join(site, node.name))
    for (const [path, text] of node.files) Fs.writeFileSync(join(site, node.name, path), text)
    const project = file === undefined ? null : ProjectVite.find(file).directory
    Preview.write(site, Preview.of(game, preview, project, join(builtFolder("tab", "exports.json"), "pictures")))
    const ofPages = await markPages(site, node, later)
    const settings = { game: game.name, ...servers, replicas }
    Fs.writeFileSync(join(site, settingsName), `${JSON.stringify(settings, null, 2)}\n`)
    await install(site, out)
    return { name, warnings: [...warnings, ...ofPages] }
  } finally {
    Fs.rmSync(site, { recursive: true, force: true })
  }
}
