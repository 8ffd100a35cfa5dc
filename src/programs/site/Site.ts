/** Assembles a static site from a page, a `NodeFolder` and `hostless.json`. Failures are errors with a message for the user. */
import { JSONSchema, Option } from "effect"
import * as Fs from "node:fs"
import { tmpdir } from "node:os"
import { basename, dirname, extname, join, parse, resolve, sep } from "node:path"
import type { AnyGame } from "../../games/Game.ts"
import { withHeadTags } from "../../layers/screens/AppFiles.ts"
import * as PageFiles from "../../layers/screens/PageFiles.ts"
import { shapesViews } from "../../layers/screens/RulesFiles.ts"
import type { Servers } from "../../webrtc/Driver.ts"
import * as NodeFolder from "./NodeFolder.ts"
import * as ProjectVite from "./ProjectVite.ts"

export interface Plan {
  readonly game: AnyGame
  /** The module of the user's own game. */
  readonly file: string | undefined
  readonly scene: string | undefined
  readonly app: string | undefined
  readonly out: string
  readonly servers: Servers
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
  if (!Fs.existsSync(out)) return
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
    const isAsset = info.isFile() && PageFiles.sceneExtensions.has(extname(path))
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
  for (const name of ["index.html", "assets", "icon.png", "icon.svg", "manifest.webmanifest", "licences.md"]) {
    // The page takes the rules' libraries from the node's folder here.
    const filter = (path: string): boolean => !basename(path).startsWith("rules-")
    Fs.cpSync(join(web, name), join(site, name), { recursive: true, filter })
  }
  if (scene !== undefined) copyScene(scene, site)
  const about = {
    scene: scene !== undefined,
    input: Option.getOrNull(Option.liftThrowable(() => JSONSchema.make(game.Input))()),
    ...(node.rules !== null && shapesViews(game) && { rules: { path: `${node.name}/${node.rules}` } })
  }
  Fs.writeFileSync(join(site, "game.json"), JSON.stringify(about))
}

/** Writes the app or the built-in page. */
const writePage = async (
  { app, file, game, scene }: Plan,
  node: NodeFolder.NodeFolder,
  site: string
): Promise<void> => {
  if (app !== undefined) return Fs.cpSync(app, site, { recursive: true, dereference: true })
  if (file === undefined || scene !== undefined) return copyPage(game, scene, node, site)
  const project = dirname(file)
  if (!ProjectVite.isApp(project)) return copyPage(game, [join(project, "scene.js")].find(Fs.existsSync), node, site)
  const vite = await ProjectVite.load(file)
  if (vite === null) throw new Error(`Vite is not installed in ${project}. Run "npm install" there.`)
  await ProjectVite.buildApp(vite, project, site)
}

/** Marks every page as part of the site. Returns warnings. */
const markPages = (site: string, folder: string): ReadonlyArray<string> =>
  Fs.readdirSync(site, { recursive: true, encoding: "utf8" }).filter((path) => path.endsWith(".html")).flatMap(
    (path) => {
      const html = Fs.readFileSync(join(site, path), "utf8")
      const url = `${"../".repeat(path.split(sep).length - 1) || "./"}${folder}/`
      const tags = `<meta name="hostless-site" content="${url}"><link rel="modulepreload" href="${url}shell.js">`
      Fs.writeFileSync(join(site, path), withHeadTags(html, tags))
      return /<(?:script|link)[^>]*\s(?:src|href)=["']\/(?!\/)/i.test(html)
        ? [`${path} has absolute URLs, so the site works only at a fixed path. With Vite, build the app with --base ./`]
        : []
    }
  )

/** Returns warnings. A failed build leaves an earlier one as it was. */
export const write = async (given: Plan): Promise<ReadonlyArray<string>> => {
  const plan = { ...given, file: given.file && resolve(given.file) }
  const { game, out, servers } = plan
  checkOut(plan)
  const node = await NodeFolder.make(game, plan.file, builtFolder("tab", "exports.json"))
  const site = Fs.mkdtempSync(join(tmpdir(), "hostless-site-"))
  try {
    await writePage(plan, node, site)
    const warnings = markPages(site, node.name)
    Fs.mkdirSync(join(site, node.name))
    for (const [name, text] of node.files) Fs.writeFileSync(join(site, node.name, name), text)
    Fs.writeFileSync(join(site, settingsName), `${JSON.stringify({ game: game.name, ...servers }, null, 2)}\n`)

    Fs.mkdirSync(out, { recursive: true })
    const names = Fs.readdirSync(site)
    for (const name of [...names, ...Fs.readdirSync(out).filter(NodeFolder.isNodeFolder)]) {
      if (!name.startsWith(".")) Fs.rmSync(join(out, name), { recursive: true, force: true })
    }
    for (const name of names) Fs.cpSync(join(site, name), join(out, name), { recursive: true })
    return warnings
  } finally {
    Fs.rmSync(site, { recursive: true, force: true })
  }
}
