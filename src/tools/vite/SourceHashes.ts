/**
 * The rules' fingerprint is made from their sources, because compiled code differs between Node and tabs, and between
 * releases of the compiler. So a compiled module lists the hashes of its sources in a comment.
 */
import { createHash } from "node:crypto"
import { existsSync, readFileSync, realpathSync } from "node:fs"
import { basename, isAbsolute } from "node:path"
import type * as Vite from "vite"

const listMark = "\n// Sources: "

/** Git and editors change line endings and the byte order mark, and a source map names directories. */
const normalised = (text: string): string =>
  text.replace(/^\xef\xbb\xbf/, "").replaceAll("\r\n", "\n").replace(/^\/\/# sourceMappingURL=.*/m, "")

/** Read files as `latin1`, which keeps every byte. The game's own file has no `name`, so that it can be renamed. */
export const hashOfSource = (name: string, text: string): string =>
  createHash("sha256").update(`${name}\0${normalised(text)}`).digest("hex").slice(0, 16)

/** The list begins with the hash of the code itself. */
export const withHashes = (code: string, hashes: Iterable<string>): string =>
  `${code}${listMark}${[hashOfSource("", Buffer.from(code).toString("latin1")), ...[...hashes].sort()].join(" ")}\n`

/** Null if the module has no list, or has been edited since it was compiled. */
export const hashesIn = (module: string): ReadonlyArray<string> | null => {
  const text = normalised(module)
  const at = text.lastIndexOf(listMark)
  const [own, ...hashes] = text.slice(at + listMark.length).trim().split(" ")
  return at >= 0 && own === hashOfSource("", text.slice(0, at)) ? hashes : null
}

/** The modules that the bundler and hostless add for their own purposes. */
const isHelper = /^\0?(?:vite[/:]|rolldown[/:]|commonjs|hostless|@oxc-project)/

/** Adds the hashes of a build's files and virtual modules to `hashes`, and those of the `constants` that they name. */
export const hashing = (game: string, constants: Record<string, unknown>, hashes: Set<string>): Vite.Plugin => ({
  name: "hostless:source-hashes",
  buildEnd(error) {
    if (error !== undefined) return
    const entry = realpathSync(game)
    for (const id of this.getModuleIds()) {
      const file = id.replace(/^\0|\?.*/g, "")
      const isFile = isAbsolute(file) && existsSync(file)
      const text = isFile ? readFileSync(file, "latin1") : isHelper.test(id) ? null : this.getModuleInfo(id)?.code
      if (text == null || (text === "" && !isFile)) continue
      hashes.add(hashOfSource(isFile && realpathSync(file) === entry ? "" : basename(file), text))
      for (const [name, value] of Object.entries(constants)) {
        if (name.split(/\.(?=\w+$)/).every((part) => text.includes(part))) {
          hashes.add(hashOfSource(name, JSON.stringify([value])))
        }
      }
    }
  }
})
