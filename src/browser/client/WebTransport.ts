/** Finds nodes by URL: those that the app names or its page describes, and those that the cluster advertises. */
import { secretIn } from "../../protocol/LinkParameters.ts"
import { roomIn, withRoom } from "../../protocol/RoomLink.ts"
import { ClientError } from "./ClientError.ts"
import type { TabStore } from "./TabStore.ts"
import type { Endpoint, Transport } from "./Transport.ts"
import { fetchJson, parseUrl, type WebSocketClass, webSocketEndpoint } from "./WebSocketEndpoint.ts"

type Urls = string | ReadonlyArray<string>

export interface WebOptions {
  /**
   * The URL that a node printed, such as `http://10.0.0.5:8080/#key=…`, or several. A function is called again whenever
   * the client looks for a node. A script may also give the address of Vite's dev server.
   * @default the nodes of the Vite plugin, or the node that served the page
   */
  readonly url?: Urls | (() => Urls | Promise<Urls>) | undefined
  /**
   * The key for URLs that have none, such as a private cluster's player key.
   * @default the `#key=…` of the link that opened this tab
   */
  readonly key?: string | undefined
  /**
   * The WebSocket class, such as that of the `ws` package.
   * @default globalThis.WebSocket
   */
  readonly WebSocket?: WebSocketClass | undefined
}

/** The Vite plugin answers only once its nodes have started. */
const startMsMax = 60_000

export const meta = (name: string): string | null =>
  globalThis.document?.querySelector(`meta[name="${name}"]`)?.getAttribute("content") ?? null

/** The Vite plugin names a list of nodes in the page. A node that serves an app names its own root. */
const urlsOfPage = async (): Promise<Urls> => {
  const list: string | null = Reflect.get(globalThis, "hostlessNodeList") ?? meta("hostless-nodes")
  const root = meta("hostless-node")
  if (list !== null) {
    return await fetchJson(new URL(list, location.href), undefined, startMsMax) as Array<string> | null ?? []
  }
  if (root !== null) return new URL(root, location.href).href
  throw new ClientError(
    "invalid",
    "connect() needs a url, unless the page is served by the hostless Vite plugin or by a node with --app."
  )
}

/**
 * A script has no page that names the nodes, so its only URL may be that of a dev server, which lists them. The first answer
 * decides, so that a node is asked only once.
 */
const urlsOfScript = (url: string, timeoutMs: number): () => Promise<Urls> => {
  const { base, key } = parseUrl(url, "")
  const list = new URL("/@hostless/nodes", base)
  let isDevServer = key === "" ? undefined : false
  return async () => {
    const nodes = isDevServer === false ? null : await fetchJson(list, undefined, timeoutMs)
    isDevServer ??= Array.isArray(nodes)
    return Array.isArray(nodes) ? nodes.map((one) => new URL(one, base).href) : url
  }
}

/** Moves the key from the page's link to the tab's storage, because URLs get seen, copied and saved in the history. */
const keyOfLink = async (store: TabStore, timeoutMs: number): Promise<string> => {
  const hash = globalThis.location?.hash ?? ""
  const ticket = secretIn(hash, "ticket")
  const root = meta("hostless-node")
  let key = secretIn(hash, "key")
  if (ticket !== null && root !== null) {
    const arrive = new URL("arrive", new URL(root, location.href))
    key = (await fetchJson(arrive, JSON.stringify({ ticket }), timeoutMs) as { readonly key: string } | null)?.key ??
      null
  }
  if (key !== null && /^(?:[0-9a-f]{32}|p1-[0-9a-z]{32})$/i.test(key)) {
    store.write("key", key)
    // A guest's ticket stays until `readGuestLink` takes it.
    const [guest] = /hostless-guest=\w+/.exec(hash) ?? []
    const path = location.pathname + location.search + (guest ? `#${guest}` : "")
    history.replaceState(history.state, "", withRoom(path, roomIn(location.hash)))
  }
  return store.read("key") ?? ""
}

export const webTransport = async (options: WebOptions, store: TabStore, timeoutMs: number): Promise<Transport> => {
  const { url: named = urlsOfPage, WebSocket: Class = globalThis.WebSocket } = options
  if (Class === undefined) {
    throw new ClientError("invalid", "There is no global WebSocket. Pass one to connect(), such as that of \"ws\".")
  }
  const key = options.key ?? await keyOfLink(store, timeoutMs)
  // @ts-expect-error As in `connect`. A production page needs no dev server.
  const isScript = !import.meta.env?.PROD && typeof named === "string" && key === "" &&
    globalThis.document === undefined
  const url = isScript ? urlsOfScript(named, timeoutMs) : named
  const endpointsOf = (text: string): ReadonlyArray<Endpoint> => {
    const node = parseUrl(text, key)
    return [webSocketEndpoint(node.base, node.key, Class)]
  }
  return {
    endpoints: async (advertised) => {
      const given = [typeof url === "function" ? await url() : url].flat()
      const others = advertised.filter((one) => /^https?:\/\/[^#]+#key=[0-9a-f]{32}$/.test(one))
      return [...new Set([...given, ...others])].flatMap(endpointsOf)
    }
  }
}
