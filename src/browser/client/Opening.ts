/** What a room needs before it connects: its storage, its nodes and, in a built site, the node in this tab. */
import type { AnyGame } from "../../games/Game.ts"
import { roomIn } from "../../protocol/RoomLink.ts"
import type { Elsewhere } from "../../protocol/Session.ts"
import type { Clock } from "../webrtc/Clock.ts"
import { ClientError } from "./ClientError.ts"
import { type GuestSecret, guestSecretOf } from "./Guest.ts"
import { Nodes } from "./Nodes.ts"
import { isAfterUpdate } from "./reloadForUpdate.ts"
import type { Announce } from "./RoomNotices.ts"
import { type BrowserProfile, profileOrNone } from "./saved/BrowserProfile.ts"
import { MatchIndex } from "./saved/MatchIndex.ts"
import { Seats } from "./Seats.ts"
import type { Token } from "./SignIn.ts"
import { StoredPositions } from "./StoredPositions.ts"
import type { NodeInTab } from "./tab/NodeInTab.ts"
import { type Entry, loadShell, type Shell, siteFolder } from "./tab/SiteFolder.ts"
import { type StorageLike, TabStore } from "./TabStore.ts"
import type { Transport } from "./Transport.ts"
import { meta, type WebOptions, webTransport } from "./WebTransport.ts"

export interface Options extends WebOptions, Entry {
  readonly game?: AnyGame | undefined
  readonly name?: string | undefined
  readonly token?: Token | undefined
  readonly storage?: StorageLike | undefined
  readonly seatKey?: string | undefined
  readonly transport?: Transport | undefined
  /** Replaces the real browser in a simulation. */
  readonly browser?: BrowserProfile | undefined
  readonly timeoutMs?: number | undefined
  readonly relocate?: ((to: Elsewhere) => Promise<boolean>) | undefined
}

/** An updated node waits for up to a minute for the others to restart, and then keeps the seats for two. */
export const usualTimeoutMs = (): number => isAfterUpdate() ? 120_000 : 15_000

/** The node in this tab, and what the page shows around it. */
export interface Tab {
  readonly node: NodeInTab
  readonly invitedRoom: string | null
  readonly announce?: Announce | undefined
  readonly offerCode: Shell["offerCode"]
  /** Keeps a node that would stop with its last room running, until the returned function is called. */
  readonly retain?: () => () => void
  readonly showRemoval?: Shell["showRemoval"]
  readonly showProgress?: Shell["showProgress"]
  readonly invite?: () => void
  readonly enter?: (room: string) => void
}

export interface Opening {
  readonly clock: Clock
  readonly tab: Tab | null
  readonly seats: Seats
  readonly guest: GuestSecret
  /** Null outside a browser, and if the app has its own `storage`. */
  readonly index: MatchIndex | null
  /** The key that came with the page's link. */
  readonly key: string | undefined
  readonly positions: StoredPositions
  readonly nodes: Nodes
  readonly invitedRoom: string | null
  /** A link counts once, so that a reload does not take back a player who has moved on. A failed attempt keeps it. */
  readonly useLink: () => void
  /** The link to the game, unless that is the node's own page or the node runs in this tab. */
  readonly link: string | null
}

/** In a built site, shows the start screen or joins the game in the link. Null in any other page. */
export const tabOfSite = async (options: Options, arrival?: Promise<void>): Promise<Tab | null> => {
  const { game, name, transport, url } = options
  const site = url === undefined && transport === undefined ? siteFolder() : null
  if (site === null) return null
  const shell = await loadShell(site)
  const node = await shell.open(game !== undefined, name, options, arrival).catch((error: ClientError) => {
    // The shell has its own copy of the class.
    throw error.name === "ClientError" ? new ClientError(error.reason, error.message) : error
  })
  return { ...shell, node, invitedRoom: shell.invitedRoom() }
}

const localStorageOrNone = (): StorageLike | undefined => {
  try {
    return globalThis.window?.localStorage
  } catch {
    return undefined
  }
}

const positionsOf = ({ storage, url }: Options, tab: Tab | null, prefix: string, store: TabStore): StoredPositions => {
  if (tab !== null || storage !== undefined) return new StoredPositions(store, null, storage === undefined ? null : "")
  const local = localStorageOrNone()
  // A URL's query and fragment may hold secrets.
  const address = typeof url === "function" ? "" : `${url ?? ""}`.replace(/[?#].*/, "")
  return new StoredPositions(store, local === undefined ? null : new TabStore(prefix, local), address)
}

export const open = async (options: Options, tab: Tab | null, clock: Clock): Promise<Opening> => {
  const { game, seatKey, timeoutMs = usualTimeoutMs(), url } = options
  const href = globalThis.location?.href
  const prefix = game === undefined ? "hostless" : `hostless:app:${game.name}`
  const store = TabStore.ofPage(prefix, options.storage ?? tab?.node.storage)
  const lasting = game === undefined ? new TabStore(prefix, tab?.node.storage ?? localStorageOrNone()) : null
  const browser = tab?.node.page ?? options.browser ?? (options.storage === undefined ? profileOrNone() : null)
  const index = browser && await MatchIndex.open(browser, game?.name, url)
  // The site's bare address has no key. One in the link replaces this one.
  const savedKey = index?.all.find((record) => record.key)?.key
  if (savedKey !== undefined && store.read("key") === null) store.write("key", savedKey)
  const transport = options.transport ?? tab?.node.transport ?? await webTransport(options, store, timeoutMs)
  // An app that is served elsewhere finds its nodes by itself, and needs a key only if this page's link had one.
  const key = store.read("key")
  // The key has left the URL, and a client without a game may need it too.
  if (key !== null) new TabStore("hostless", options.storage).write("key", key)
  const isOwnPage = href !== undefined && game !== undefined && meta("hostless-node") === null
  const linked = tab?.invitedRoom ?? roomIn(url) ?? roomIn(href)
  const keyed = seatKey === undefined
    ? null
    : new TabStore(`${prefix}:${seatKey}`, options.storage ?? tab?.node.storage ?? localStorageOrNone())
  return {
    clock,
    tab,
    guest: guestSecretOf(game?.name, options.storage),
    seats: new Seats(keyed ?? store, lasting, tab === null && keyed === null ? index : null),
    // The index would offer this client the seat of any closed tab.
    index: tab === null && keyed !== null ? null : index,
    key: key ?? undefined,
    positions: positionsOf(options, tab, prefix, store),
    // Nodes that one cluster advertised must not be used for another.
    nodes: new Nodes(transport, store, `nodes:${typeof url === "function" ? "" : url ?? ""}`, clock),
    invitedRoom: linked === store.read("invited") ? null : linked,
    useLink: () => linked && store.write("invited", linked),
    link: isOwnPage ? href.split("#")[0] + (key === null ? "" : `#key=${key}`) : null
  }
}
