/** A small game under the built Vite plugin, with its terminal, its pages' overlay and players in Node. */
import { once } from "node:events"
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { createLogger, createServer, type HotPayload } from "vite"
import { onTestFinished } from "vitest"
import WebSocket from "ws"
import { connect } from "../../../dist/browser/client/index.js"
import { game, move, Schema } from "../../../dist/entries/games.js"
import { hostless, type HostlessOptions } from "../../../dist/tools/vite/index.js"
import { root } from "./commands.ts"
import { eventually, temporaryDirectory } from "./nodes.ts"

/** `members` begin on line 12. With `playing`, they can replace the rule of the one move. */
export const rules = (members = "", topLevel = ""): string => `import { Schema } from "effect"
import { game, move } from "hostless/games"
type Word = string
const words = Schema.Array(Schema.String)
const say = (state, word: Word, seat) => void state.words.push(seat + word)
const playing = (rule, Arg = Schema.String) => ({ play: move(Arg, rule) })
const base = {
  name: "notes", tickRate: 10, State: Schema.Struct({ words }), setup: () => ({ words: [] }), step: () => {},
  view: (s) => s, moves: playing((s, word, { seat }) => say(s, word, seat))
}
export default game({ ...base,
${members}
})
${topLevel}`

/** Players keep these rules while the server's change. */
export const notes = game({
  name: "notes",
  tickRate: 10,
  State: Schema.Any,
  setup: () => ({}),
  moves: { play: move(Schema.String, () => {}) }
})

export const soon = (what: string, holds: () => unknown): Promise<unknown> =>
  eventually(what, async () => holds() || null, { everyMs: 50, timeoutMs: 60_000 })

export const devProject = async (files: Record<string, string>, options: Partial<HostlessOptions> = {}) => {
  const project = temporaryDirectory()
  const write = (name: string, text: string): void => writeFileSync(join(project, name), text)
  mkdirSync(join(project, "node_modules"))
  symlinkSync(root, join(project, "node_modules/hostless"))
  symlinkSync(join(root, "node_modules/effect"), join(project, "node_modules/effect"))
  for (const [name, text] of Object.entries({ "package.json": "{\"type\":\"module\"}", ...files })) write(name, text)
  const [said, errors, sent] = [[] as Array<string>, [] as Array<string>, [] as Array<HotPayload>]
  const info = (line: string): void => void said.push(line)
  const plugin = hostless({ game: "game.ts", ...options })
  const vite = await createServer({
    root: project,
    plugins: [plugin],
    customLogger: { ...createLogger(), info, warn: info, error: (line) => errors.push(line) },
    server: { host: "127.0.0.1", port: 0, fs: { strict: false } }
  })
  onTestFinished(({ task }) => {
    for (const error of task.result?.errors ?? []) error.message += `\n${[...said, ...errors].join("\n")}`
    return vite.close()
  })
  const url = (await vite.listen()).resolvedUrls!.local[0]!
  const socket = new WebSocket(`${url}?token=${vite.config.webSocketToken}`, "vite-hmr")
  await once(socket.on("message", (data) => sent.push(JSON.parse(String(data)))), "open")
  const nodes = async (): Promise<Array<string>> => (await fetch(`${url}@hostless/nodes`)).json() as never
  await nodes()
  let savedAtMs = 0
  return {
    api: plugin.api,
    project,
    url,
    said,
    errors,
    sent,
    write,
    lines: (text: string) => said.filter((line) => line.includes(text)),
    /** Resolves with what the pages are sent. */
    save: async (text: string, name = "game.ts"): Promise<HotPayload> => {
      await soon("the watcher, which ignores a second change that comes at once", () => Date.now() - savedAtMs > 200)
      const before = sent.length
      write(name, text)
      const result = await soon("a reload or an error", () => sent.slice(before).find(({ type }) => type !== "update"))
      savedAtMs = Date.now()
      return result as HotPayload
    },
    player: async (first = 0) => {
      const urls = async () => (await nodes()).filter((_, at, all) => at === first || all.length <= first)
      const room = await connect({ game: notes, url: urls, WebSocket, timeoutMs: 60_000 })
      onTestFinished(() => room.close())
      return room
    }
  }
}
