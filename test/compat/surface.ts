/**
 * Lists the parts of the public interface that have no TypeScript declaration, one fact per line. Each line is a
 * promise, so a later version is compatible if it still has every line.
 */
import { strict as assert } from "node:assert"
import { existsSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { WebSocket } from "ws"
import { Run, temporaryDirectory } from "../journeys/process/nodes.ts"
import { type Scenario, scenarios, start } from "./golden.ts"
import { layoutOf, schemaFields } from "./layout.ts"
import { entryPointsOf, filesIn } from "./project.ts"
import { commandOf } from "./releases.ts"

const output = async (root: string, ...args: ReadonlyArray<string>): Promise<string> => {
  const run = new Run(args, {}, commandOf(root))
  assert.equal((await run.ended).code, 0, await run.said())
  return run.stdout
}

const builtIn = new Set(["-h", "--help", "--version", "--completions", "--log-level", "--wizard"])

/**
 * Commands that the launcher forwards to `bench/`. Only their names are listed: asking them for their flags would
 * start a build.
 */
const study = /^(?:maelstrom|bench (?:broker|computing|election|raft|raft-frames|rooms|smoothing|udp))$/

/** The completion script describes all commands at once. */
const commands = async (root: string): Promise<ReadonlyArray<string>> => {
  const script = await output(root, "--completions", "bash")
  const blocks = [...script.matchAll(/^ +(hostless[\w-]*)\)\n +opts="(.*)"([^]*?)^ +esac/gm)]
  assert.ok(blocks.length > 0, "The completion script has an unknown format.")
  return blocks.flatMap(([, id, options, values]) => {
    const path = id!.split("__").slice(1)
    const words = options!.split(" ").filter((word) => !builtIn.has(word))
    const choices = [...values!.matchAll(/(--[\w-]+)\)\n.*compgen -W "(.*?)"/g)]
      .flatMap(([, flag, all]) => builtIn.has(flag!) ? [] : all!.split(",").map((choice) => `${flag} ${choice}`))
    const flags = study.test(path.join(" ")) ? [] : [...words.filter((word) => word.startsWith("-")), ...choices]
    return ["", ...flags].map((flag) => ["command hostless", ...path, flag].join(" ").trimEnd())
  })
}

/** The modules below `src/<folder>`, without comments. */
const sources = (root: string, folder: string): ReadonlyArray<string> =>
  filesIn(join(root, "src", folder)).filter((path) => path.endsWith(".ts"))
    .map((path) => readFileSync(join(root, "src", folder, path), "utf8").replace(/^\s*(?:\/\/|\/?\*).*$/gm, ""))

/** Releases up to 0.5.0 have the event relay in `src/layers`. */
const layerSources = (root: string): ReadonlyArray<string> =>
  ["layers", "showcase/eventrelay"].filter((folder) => existsSync(join(root, "src", folder)))
    .flatMap((folder) => sources(root, folder))

const routes = (root: string): ReadonlyArray<string> =>
  layerSources(root).flatMap((
    text
  ) => [...text.matchAll(/HttpRouter\.(get|post|put|patch|del)\(\s*(?:[\w.]+,\s*)?"(.+?)"/g)])
    .map(([, method, path]) => `${method === "del" ? "DELETE" : method!.toUpperCase()} ${path}`)

/** Most metrics appear in `/metrics` only after their first event, so their names are read from the code. */
const metrics = (root: string): ReadonlyArray<string> =>
  [...layerSources(root), ...sources(root, "services")].filter((text) => text.includes("Metric."))
    .flatMap((text) => [...text.matchAll(/\b(counter|gauge|histogram)\(\s*"(\w+)"/g)])
    .map(([, kind, name]) =>
      `${name!.startsWith("hostless_") ? name : `hostless_${name}${kind === "counter" ? "_total" : ""}`} ${kind}`
    )

const variables = (root: string): ReadonlyArray<string> =>
  sources(root, "programs").flatMap((text) => [...text.matchAll(/"(GAME_[A-Z_]+)"/g)]).map(([, name]) => name!)

const acceptsWebSocket = (url: string): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = new WebSocket(url, { origin: new URL(url).origin })
    socket.on("error", () => resolve(false)).on("open", () => {
      resolve(true)
      socket.terminate()
    })
  })

/** Starts a process, checks which of the declared routes it serves, and describes the files that it writes. */
const observed = async (root: string, title: string, scenario: Scenario): Promise<ReadonlyArray<string>> => {
  const directory = temporaryDirectory()
  const { kill, until, url } = await start(root, scenario, directory, 1)
  await until("a player", ({ players }) => players.length > 0)
  const role = scenario.runnerAt === undefined ? "node" : "runner"
  const lines: Array<string> = []
  for (const route of routes(root).filter((one) => /^GET [^:*]+$/.test(one))) {
    const response = await fetch(`${url}${route.slice("GET ".length)}`)
    await response.arrayBuffer()
    if (response.status !== 404) lines.push(`route ${route} is served by a ${role}`)
  }
  if (await acceptsWebSocket(`${url}/session`)) lines.push(`route WebSocket /session is served by a ${role}`)
  const exposed = [...(await (await fetch(`${url}/metrics`)).text()).matchAll(/^# TYPE (hostless_\w+ \w+)/gm)]
  const declared = metrics(root)
  assert.ok(exposed.length > 0, "/metrics has no metrics.")
  for (const [, metric] of exposed) assert.ok(declared.includes(metric!), `surface.ts does not find ${metric}.`)
  await kill()
  return [...lines, ...layoutOf(directory).map((line) => `file ${title} ${line}`)]
}

/** The schemas of stored data, by module in `src/protocol`. */
const storedSchemas = {
  Committed: ["Command", "CommittedSnapshot"],
  Journal: ["PlainRecord"],
  Members: ["StoredMembers"],
  Registry: ["Registry", "StorageRequest"],
  Trace: ["Trace"],
  Voters: ["Origin", "Roster"]
}

const fields = async (root: string, module: string, name: string): Promise<ReadonlyArray<string>> => {
  const file = join(root, "dist", "protocol", `${module}.js`)
  return existsSync(file) ? schemaFields((await import(file))[name].ast, name) : []
}

/** The facts about the built checkout at `root`, sorted. */
export const surfaceOf = async (root: string): Promise<string> => {
  const cli = await commands(root)
  const titles = cli.includes("command hostless runner")
    ? ["committed-log", "journal-raft", "runner-raft"]
    : ["committed-log"]
  const files = await Promise.all(titles.map((title) => {
    const scenario = scenarios[title]!
    // The golden data is being opened at the runner's usual address.
    return observed(root, title, scenario.runnerAt === undefined ? scenario : { ...scenario, runnerAt: "127.3.9.9" })
  }))
  const stored = await Promise.all(
    Object.entries(storedSchemas).flatMap(([module, names]) => names.map((name) => fields(root, module, name)))
  )
  const lines = [
    ...cli,
    ...files.flat(),
    ...entryPointsOf(root).map(([specifier]) => `import ${specifier}`),
    ...routes(root).map((route) => `route ${route}`),
    ...metrics(root).map((metric) => `metric ${metric}`),
    ...variables(root).map((name) => `variable ${name}`),
    ...(await fields(root, "Status", "Status")).map((field) => `status ${field}`),
    ...stored.flat().map((field) => `stored ${field}`)
  ]
  return `${[...new Set(lines)].sort().join("\n")}\n`
}
