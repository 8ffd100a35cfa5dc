/** Runs a Dockerfile's steps without Docker. The machine stands in for the base image, so a stage is only its WORKDIR. */
import { strict as assert } from "node:assert"
import { createHash } from "node:crypto"
import { copyFileSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs"
import { basename, dirname, join, relative } from "node:path"
import { complete } from "../process/commands.ts"
import { temporaryDirectory } from "../process/nodes.ts"

export interface Image {
  /** Holds the contents of `workdir`. */
  files: string
  workdir: string
  env: Record<string, string>
  user: string
  command: ReadonlyArray<string>
}

const linesOf = (file: string) => readFileSync(file, "utf8").split("\n").filter((line) => /^[^#\s]/.test(line))

export const variablesOf = (pairs: ReadonlyArray<string>): Record<string, string> =>
  Object.fromEntries(pairs.map((pair) => /^(\w+)=(.*)$/.exec(pair)!.slice(1)))

/** The files under a path, each with its place under `to`. */
const copiesOf = (from: string, to: string, isIgnored: (path: string) => boolean): Array<[string, string]> =>
  isIgnored(from)
    ? []
    : statSync(from).isDirectory()
    ? readdirSync(from).flatMap((name) => copiesOf(join(from, name), join(to, name), isIgnored))
    : [[from, to.endsWith("/") ? join(to, basename(from)) : to]]

/** Returns a function that builds the project. Like Docker, it repeats a RUN only if something before it has changed. */
export const builder = (project: string) => {
  const layers = new Map<string, string>()
  const ignored = linesOf(join(project, ".dockerignore"))
    .map((line) => new RegExp(`^${line.replaceAll(".", "\\.").replaceAll("*", "[^/]*")}$`))
  const isIgnored = (path: string) => ignored.some((pattern) => pattern.test(relative(project, path)))

  return async (): Promise<Image> => {
    const stages = new Map<string | undefined, Image>()
    let [image, history] = [undefined as unknown as Image, createHash("sha256")]
    const copy = (words: Array<string>) => {
      const stage = words[0]!.startsWith("--from=") ? stages.get(words.shift()!.slice(7))! : null
      const to = join(image.files, words.pop()!)
      const sources = words.map((path) =>
        stage ? join(stage.files, relative(stage.workdir, path)) : join(project, path)
      )
      for (const [from, target] of sources.flatMap((source) => copiesOf(source, to, isIgnored))) {
        history.update(readFileSync(from))
        mkdirSync(dirname(target), { recursive: true })
        // It may be a hard link into a layer.
        rmSync(target, { force: true })
        copyFileSync(from, target)
      }
    }
    const run = async (words: Array<string>) => {
      const key = history.copy().digest("hex")
      if (!layers.has(key)) {
        const env = Object.entries({ npm_config_prefer_offline: true, npm_config_audit: false, ...image.env })
        await complete(image.files, "env", ...env.map((pair) => pair.join("=")), "sh", "-c", words.join(" "))
        layers.set(key, image.files)
      }
      image.files = join(temporaryDirectory(), "files")
      await complete(project, "cp", "-al", layers.get(key)!, image.files)
    }
    const steps: Record<string, (words: Array<string>) => unknown> = {
      FROM: ([base, , name]) => {
        assert.match(base!, /^node:/)
        history = createHash("sha256")
        image = { files: join(temporaryDirectory(), "files"), workdir: "/", env: {}, user: "0:0", command: [] }
        stages.set(name, image)
      },
      WORKDIR: ([path]) => image.workdir = path!,
      COPY: copy,
      RUN: run,
      ENV: (pairs) => Object.assign(image.env, variablesOf(pairs)),
      USER: ([user]) => image.user = user!,
      EXPOSE: ([port]) => assert.equal(port, image.env["PORT"]),
      CMD: (words) => image.command = JSON.parse(words.join(" "))
    }
    for (const line of linesOf(join(project, "Dockerfile"))) {
      const [name, ...words] = line.split(" ")
      history.update(line)
      await (steps[name!] ?? assert.fail(`Unknown instruction: ${line}`))(words)
    }
    return image
  }
}
