#!/usr/bin/env node
/** Builds the single-file distributions, which run without installation. */
import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync, statSync } from "node:fs"
import { tmpdir } from "node:os"
import { join, resolve } from "node:path"
import { parseArgs } from "node:util"
import { main, readJson, root, run } from "./release/commands.js"
import { writeImage } from "./release/image.js"
import { archiveOf, writeExecutable, writeScript } from "./release/oneFile.js"
import { playOnce } from "./release/trial.js"

const nodeMajor = 26

const help = `Usage: npm run package -- [script] [executable] [image] [--out DIR] [--node FILE]

Builds files that run without installation: by default the script and the executable. Both are smoke-tested.

  script       hostless.cjs, for machines with Node ${nodeMajor} or newer
  executable   hostless-SYSTEM-PROCESSOR, for this platform, with Node included
  image        hostless-image.tar, an OCI image; needs Linux and umoci, but no container engine

  --out DIR    the output directory (default: release/)
  --node FILE  the Node binary to include (default: the newest Node ${nodeMajor} on npm)
  --help       show this help`

const { arch, platform } = process
const [system, ending] = platform === "win32" ? ["win", ".exe"] : [platform, ""]
/** @type {Readonly<Record<string, string>>} */
const names = { script: "hostless.cjs", executable: `hostless-${system}-${arch}${ending}`, image: "hostless-image.tar" }

const fetchNode = () => {
  const name = `node-${system === "darwin" && arch === "arm64" ? "bin-" : ""}${system}-${arch}`
  const prefix = `.cache/node-${nodeMajor}`
  run("npm", "install", "--prefix", prefix, "--no-save", "--no-audit", "--no-package-lock", `${name}@${nodeMajor}`)
  return join(root, prefix, "node_modules", name, "bin", `node${ending}`)
}

/** Lays out `hostless-cli` as npm would install it. @param {string} directory */
const install = (directory) => {
  const { files } = readJson("program/package.json")
  for (const name of ["package.json", ...files].filter((name) => existsSync(join(root, "program", name)))) {
    cpSync(join(root, "program", name), join(directory, name), { recursive: true })
  }
  run(process.execPath, "program/pack.js", directory)
}

/** Builds one file in `scratch` and returns its path. @param {string} kind @param {string} scratch @param {string | undefined} givenNode */
const make = async (kind, scratch, givenNode) => {
  const program = join(scratch, "program")
  const file = join(scratch, names[kind])
  install(program)
  if (kind === "script") {
    writeScript(archiveOf(program), file)
    await playOnce([process.execPath, file], scratch)
    return file
  }
  const node = resolve(givenNode ?? fetchNode())
  const licence = ["../LICENSE", "../../LICENSE"].map((path) => join(node, path)).find(existsSync)
  if (licence === undefined) throw new Error(`No LICENSE found next to ${node}. Use an official Node distribution.`)
  cpSync(licence, join(program, "LICENSE-NODE"))
  if (kind === "image") writeImage(program, file, { node, scratch })
  else {
    writeExecutable(archiveOf(program), file, { node, scratch })
    await playOnce([file], scratch)
  }
  return file
}

await main(help, async () => {
  const { positionals, values: { node, out = join(root, "release") } } = parseArgs({
    allowPositionals: true,
    options: { out: { type: "string" }, node: { type: "string" } }
  })
  const unknown = positionals.find((kind) => !Object.hasOwn(names, kind))
  if (unknown !== undefined) {
    throw new Error(`Unknown target "${unknown}". Choose from ${Object.keys(names).join(", ")}.`)
  }
  console.error("Building if needed…")
  run(process.execPath, "scripts/build.js", "--if-needed")
  mkdirSync(out, { recursive: true })
  for (const kind of positionals.length > 0 ? positionals : ["script", "executable"]) {
    console.error(`Building the ${kind}…`)
    const scratch = mkdtempSync(join(tmpdir(), "hostless-package-"))
    const file = resolve(out, names[kind])
    try {
      cpSync(await make(kind, scratch, node), file)
    } finally {
      rmSync(scratch, { recursive: true, force: true })
    }
    console.log(`${file}  ${(statSync(file).size / 1e6).toFixed(1)} MB`)
  }
})
