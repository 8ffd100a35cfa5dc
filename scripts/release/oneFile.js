/** The program in one file: a script for machines with Node, and a single executable application for those without. */
import { createHash } from "node:crypto"
import { readdirSync, readFileSync, statSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { brotliCompressSync, constants } from "node:zlib"
import { readJson, run } from "./commands.js"

/** Packs a directory in the launcher's format. The output is reproducible. @param {string} directory */
export const archiveOf = (directory) => {
  const contents = new Map(
    readdirSync(directory, { recursive: true, encoding: "utf8" })
      .filter((path) => statSync(join(directory, path)).isFile())
      .map((path) => path.replaceAll("\\", "/")).sort()
      .map((path) => [path, readFileSync(join(directory, path))])
  ).set("import.cjs", Buffer.from("module.exports = (url) => import(url)\n"))
  const files = JSON.stringify(Array.from(contents, ([path, { length }]) => [path, length]))
  const bytes = brotliCompressSync(Buffer.concat([...contents.values()]), {
    params: { [constants.BROTLI_PARAM_QUALITY]: 9 }
  })
  const hash = createHash("sha256").update(files).update(bytes).digest("hex").slice(0, 16)
  return { id: `${readJson("package.json").version}-${hash}`, files, bytes }
}

/** @typedef {ReturnType<typeof archiveOf>} Archive */

/** @param {Archive} archive @param {string} source the arguments of `Buffer.from` that give its bytes */
const launcher = ({ files, id }, source) => `${readFileSync(join(import.meta.dirname, "launcher.cjs"), "utf8")}
exports.launch({ id: "${id}", files: ${files}, bytes: () => Buffer.from(${source}) })
`

/** @param {Archive} archive @param {string} file */
export const writeScript = (archive, file) =>
  writeFileSync(file, `#!/usr/bin/env node\n${launcher(archive, `"${archive.bytes.toString("base64")}", "base64"`)}`, {
    mode: 0o755
  })

/** @param {Archive} archive @param {string} file @param {{ node: string, scratch: string }} tools */
export const writeExecutable = (archive, file, { node, scratch }) => {
  const [main, program, config] = ["main.cjs", "program.br", "sea.json"].map((name) => join(scratch, name))
  writeFileSync(main, launcher(archive, `require("node:sea").getRawAsset("program")`))
  writeFileSync(program, archive.bytes)
  const settings = { main, output: file, assets: { program }, disableExperimentalSEAWarning: true }
  writeFileSync(config, JSON.stringify(settings))
  run(node, "--build-sea", config)
  if (process.platform === "darwin") run("codesign", "--force", "--sign", "-", file)
}
