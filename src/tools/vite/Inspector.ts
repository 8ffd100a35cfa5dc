/** Serves the inspector on the dev server's port. */
import { readFile } from "node:fs/promises"
import type { IncomingMessage, RequestListener } from "node:http"
import { extname, relative } from "node:path"
import { setTimeout as sleep } from "node:timers/promises"
import { fileURLToPath } from "node:url"
import type * as Library from "qrcode"
import { type Connect, normalizePath, type ViteDevServer } from "vite"
import { passFor } from "../../layers/hosting/backend/FrameAccounts.ts"
import { type Answer, type Backing, failure, post, serve } from "../../layers/http/assets/InspectorRoutes.ts"
import { urlOf } from "../../layers/network/sockets/RequestChecks.ts"
import type { Measures } from "../../protocol/Inspection.ts"
import type { About, SourceExcerpt } from "../../protocol/InspectorServer.ts"
import type { DevNode } from "./DevCluster.ts"
import type { DevSession } from "./DevSession.ts"

/** QR codes, from the copy of `qrcode` that built sites use. A project need not have installed that package. */
const loadQrLibrary = async (): Promise<typeof Library> =>
  (await import(/* @vite-ignore */ new URL("../../../dist/tab/qr/qrcode.js", import.meta.url).href)).default

const qrMargin = 2

const qrDataUrl = async (text: string): Promise<string> =>
  `data:image/svg+xml,${
    encodeURIComponent(await (await loadQrLibrary()).toString(text, { type: "svg", margin: qrMargin }))
  }`

/** Two rows in each line, black on white whatever the terminal's theme. */
const qrForTerminal = async (text: string): Promise<string> => {
  const { data, size } = (await loadQrLibrary()).create(text).modules
  const at = (x: number, y: number): number => x >= 0 && x < size && data[y * size + x] ? 1 : 0
  const places = Array.from({ length: size + 2 * qrMargin }, (_, index) => index - qrMargin)
  return places.filter((y) => y % 2 === 0)
    .map((y) => `  \x1b[107;30m${places.map((x) => " ▀▄█"[at(x, y) + 2 * at(x, y + 1)]).join("")}\x1b[0m`)
    .join("\n")
}

export const path = "/@hostless/inspector"

const linesAround = 4
const hostWithinMs = 10_000
const checkEveryMs = 100

/** Vite's client runs before the app in every page, also if a framework has written the HTML. */
export const withFrameModule = (code: string, id: string): { readonly code: string; readonly map: null } | null => {
  if (!/vite[^/]*\/dist\/client\/client\.mjs(?:\?|$)/.test(id)) return null
  const file = new URL(
    `../../browser/client/frame/InspectedFrame${extname(fileURLToPath(import.meta.url))}`,
    import.meta.url
  )
  return { code: `${code}\nimport ${JSON.stringify(normalizePath(fileURLToPath(file)))}\n`, map: null }
}

const hostOf = async (session: DevSession): Promise<DevNode | null> => {
  for (let waitedMs = 0; waitedMs < hostWithinMs && (await session.nodes()).length > 0; waitedMs += checkEveryMs) {
    const host = await session.cluster.host()
    if (host !== undefined) return host
    await sleep(checkEveryMs)
  }
  return null
}

const forward = async (session: DevSession, call: string, body: string): Promise<Answer> => {
  const ask = ({ url }: DevNode): Promise<Answer> => post(new URL(call, url), session.backendToken, body)
  const host = await hostOf(session)
  if (host === null) return failure(503, "unavailable", "No node is the host. See Vite's terminal.")
  const answer = await ask(host)
  if (call !== "api/dev/measure" || answer.status !== 200) return answer
  // Each node counts the bytes of its own clients.
  const others = await Promise.all(session.cluster.nodes.filter(({ name }) => name !== host.name).map(ask))
  const all = [answer, ...others].filter(({ status }) => status === 200).map((one): Measures => JSON.parse(one.body))
  return { status: 200, body: JSON.stringify({ ...all[0], players: all.flatMap(({ players }) => players) }) }
}

const about = async ({ config, resolvedUrls }: ViteDevServer, { cluster }: DevSession): Promise<About> => {
  const url = resolvedUrls?.network[0]
  const host = await cluster.host()
  return {
    mode: "dev",
    app: config.base,
    nodes: cluster.nodes.map(({ name }) => ({ name, isHost: name === host?.name })),
    phone: url === undefined ? null : { url, qrCode: await qrDataUrl(url) }
  }
}

/** A stack may come from somebody else's recording, so only the game's own sources are read. */
const excerptOf = async (
  { config }: ViteDevServer,
  { sources }: DevSession,
  stack: string
): Promise<SourceExcerpt | null> => {
  for (const [, place = "", ...numbers] of stack.matchAll(/^\s*at (?:[^/\\\n]*? \()?(.+):(\d+):(\d+)\)?$/gm)) {
    const file = normalizePath(place.startsWith("file:") ? fileURLToPath(place) : place)
    if (!sources.has(file) || file.includes("/node_modules/")) continue
    const [line = 1, column = 1] = numbers.map(Number)
    const all = (await readFile(file, "utf8")).split(/\r?\n/).map((text, index) => ({ line: index + 1, text }))
    return {
      file: normalizePath(relative(config.root, file)),
      line,
      column,
      lines: all.filter((one) => Math.abs(one.line - line) <= linesAround),
      editorUrl: `${config.base}__open-in-editor?file=${encodeURIComponent(`${file}:${line}:${column}`)}`
    }
  }
  return null
}

/** A middleware for `path`. */
export const make =
  (server: ViteDevServer, sessionFor: (request: IncomingMessage) => DevSession): RequestListener =>
  (request: Connect.IncomingMessage, response) => {
    // The page's URLs are relative.
    if (request.originalUrl === path) return void response.writeHead(302, { location: `${path}/` }).end()
    const session = sessionFor(request)
    const backing: Backing = {
      forward: (call, body) => forward(session, call, body),
      local: {
        about: () => about(server, session),
        crash: async () => ({ killed: await session.crash() }),
        source: ({ stack }) => excerptOf(server, session, String(stack)),
        pass: async ({ account }) => passFor(String(account), session.backendToken)
      }
    }
    serve(backing, urlOf(request).pathname.slice(1), request, response)
  }

/** Follows Vite's own addresses in the terminal. */
export const printUrls = async ({ config: { logger }, resolvedUrls }: ViteDevServer): Promise<void> => {
  const local = resolvedUrls?.local[0]
  const network = resolvedUrls?.network[0]
  const link = local === undefined ? "needs localhost, so use --host without an address" : new URL(`${path}/`, local)
  logger.info(`  ➜  Inspector: ${link}`)
  if (network !== undefined) logger.info(`\n${await qrForTerminal(network)}\n  Scan to play at ${network}\n`)
}
