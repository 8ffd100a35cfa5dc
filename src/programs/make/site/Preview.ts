/** What a site says about its game before any script runs: the title, the icon, and the preview that chat apps show. */
import { getBOMEncoding } from "@exodus/bytes/encoding-browser.js"
import * as Fs from "node:fs"
import { basename, extname, join } from "node:path"
import { decodeText } from "../../../core/data/text/TextFile.ts"
import type { AnyGame } from "../../../games/Game.ts"
import * as Html from "../../../layers/http/assets/Html.ts"

/** A page's text, to be saved again as UTF-8. It keeps a byte order mark, which overrides the charset that it declares. */
export const readPage = (path: string): string => {
  const bytes = Fs.readFileSync(path)
  const text = decodeText(bytes, basename(path))
  return getBOMEncoding(bytes) === null ? text : `\ufeff${text}`
}

/** The options of `hostless build`. */
export interface Given {
  readonly title?: string | undefined
  readonly description?: string | undefined
  readonly icon?: string | undefined
  readonly picture?: string | undefined
  readonly url?: string | undefined
}

export interface Preview extends Given {
  readonly defaultTitle: string
  /** Whether `picture` is an option, rather than a file that the project happens to have. */
  readonly isPictureGiven: boolean
  readonly needsMajority: boolean
}

const builtIn: Readonly<Record<string, string>> = {
  gather: "Collect gems, steal them from your friends, and wear the crown.",
  pong: "Two to four friends each guard one side of the court.",
  raftian: "A demonstration of Raft for three or more players: cities trade blows, and a majority confirms every move."
}

const imageTypes: Readonly<Record<string, string>> = {
  ".png": "image/png",
  ".jpg": "image/jpeg",
  ".jpeg": "image/jpeg",
  ".webp": "image/webp"
}

const descriptionIn = (directory: string): string | undefined => {
  try {
    const { description } = JSON.parse(decodeText(Fs.readFileSync(join(directory, "package.json"))))
    return typeof description === "string" && description !== "" ? description : undefined
  } catch {
    return undefined
  }
}

/** Throws for an invalid option. */
export const check = ({ icon, picture, title, url }: Given): void => {
  if (title?.trim() === "") throw new Error("--title must not be empty.")
  for (const [flag, path] of [["--icon", icon], ["--picture", picture]] as const) {
    if (path === undefined) continue
    if (Fs.statSync(path, { throwIfNoEntry: false })?.isFile() !== true) {
      throw new Error(`${flag}: there is no file ${path}.`)
    }
    if (!(extname(path).toLowerCase() in imageTypes)) {
      throw new Error(`${flag} takes a PNG, JPEG or WebP file, not ${path}.`)
    }
  }
  if (url !== undefined && !(/^https?:\/\/[^?#]+$/i.test(url) && URL.canParse(url))) {
    throw new Error("--url takes the address at which the site will be, such as https://my.example/coins/.")
  }
}

/** `project` is the directory of the user's own game, and `pictures` has those of the built-in games. */
export const of = (game: AnyGame, given: Given, project: string | null, pictures: string): Preview => {
  const inProject = (name: string): string | undefined =>
    Object.keys(imageTypes).flatMap((type) => [`${name}${type}`, `public/${name}${type}`])
      .map((path) => join(project!, path)).find((path) => Fs.existsSync(path))
  return {
    ...given,
    defaultTitle: game.name.replace(/[-_]+/g, " ").replace(/^\p{Ll}/u, (letter) => letter.toUpperCase()),
    description: given.description ?? (project === null ? builtIn[game.name] : descriptionIn(project)),
    icon: given.icon ?? (project === null ? join(pictures, `${game.name}-icon.png`) : inProject("icon")),
    picture: given.picture ?? (project === null ? join(pictures, `${game.name}.jpg`) : inProject("picture")),
    isPictureGiven: given.picture !== undefined,
    needsMajority: game.ordering === "committed"
  }
}

const isTitle: Html.Selector = ({ tagName }) => tagName === "title"

/** Selects `meta` elements. `pattern` is a regular expression for the attribute's whole value. */
const metaWith = (attribute: string, pattern: string): Html.Selector => (element) =>
  element.tagName === "meta" && new RegExp(`^${pattern}$`, "i").test(Html.attributeOf(element, attribute)?.trim() ?? "")

const linkTo = (relation: string): Html.Selector => (element) =>
  element.tagName === "link" && (Html.attributeOf(element, "rel") ?? "").toLowerCase().split(/\s+/).includes(relation)

/** Removes what the built-in page says about hostless itself. */
export const blank = (html: string): string =>
  Html.without(html, isTitle, metaWith("name", "description"), linkTo("manifest"))

/** The app's own tags that the preview replaces. */
const replacedBy = ({ description, icon, isPictureGiven, title }: Preview): ReadonlyArray<Html.Selector> => [
  isTitle,
  ...icon === undefined ? [] : ["icon", "apple-touch-icon"].map(linkTo),
  ...title === undefined ? [] : [metaWith("property", "og:title")],
  ...description === undefined
    ? []
    : ["name", "property"].map((attribute) => metaWith(attribute, "(?:og:)?description")),
  ...isPictureGiven ? [metaWith("property", "og:image(?::\\w+)?")] : []
]

/** Describes the game in `index.html`, and adds the files that this names. An app keeps its own tags, unless an option is given. */
export const write = (site: string, preview: Preview): void => {
  const page = join(site, "index.html")
  const original = readPage(page)
  const html = Html.without(original, ...replacedBy(preview))
  const kept = Html.elementsOf(html)
  const ownTitle = Html.elementsOf(original).find(isTitle)
  const ownDescription = kept.find(metaWith("name", "description"))
  const title = preview.title ?? ((ownTitle && Html.textOf(ownTitle)) || preview.defaultTitle)
  const description = preview.description ?? (ownDescription && Html.attributeOf(ownDescription, "content"))
  const [icon, picture] = (["icon", "picture"] as const).map((name) => {
    const source = preview[name]
    const copy = source && `game-${name}${extname(source).toLowerCase()}`
    if (copy !== undefined) Fs.copyFileSync(source!, join(site, copy))
    return copy
  })
  const folder = preview.url && new URL(preview.url.replace(/(?:\/index\.html|\/)?$/, "/")).href
  const hasManifest = kept.some(linkTo("manifest"))
  const shownIcon = icon ?? ["icon.png"].find((name) => Fs.existsSync(join(site, name)))
  if (!hasManifest) {
    const icons = shownIcon === undefined
      ? []
      : [{ src: shownIcon, type: imageTypes[extname(shownIcon)], sizes: "any" }]
    const manifest = { name: title, description, display: "fullscreen", icons }
    Fs.writeFileSync(join(site, "manifest.webmanifest"), JSON.stringify(manifest))
  }
  const meta = (attribute: string, name: string, content: string | undefined): string =>
    content === undefined || kept.some(metaWith(attribute, name))
      ? ""
      : `<meta ${attribute}="${name}" content="${Html.escaped(content)}">`
  const image = picture ?? shownIcon
  const tags = [
    `<title>${Html.escaped(title)}</title>`,
    meta("name", "description", description),
    meta("property", "og:type", "website"),
    meta("property", "og:title", title),
    meta("property", "og:description", description ?? "Open the link to play with your friends."),
    meta("property", "og:image", image && (folder ?? "./") + image),
    meta("name", "twitter:card", picture && "summary_large_image"),
    meta("name", "hostless-description", description),
    meta("name", "hostless-picture", picture && `./${picture}`),
    meta("name", "hostless-majority", preview.needsMajority ? "" : undefined),
    icon === undefined ? "" : `<link rel="icon" href="./${icon}"><link rel="apple-touch-icon" href="./${icon}">`,
    hasManifest ? "" : "<link rel=\"manifest\" href=\"./manifest.webmanifest\">"
  ]
  Fs.writeFileSync(page, Html.withHeadTags(html, "end", tags.join("")))
}
