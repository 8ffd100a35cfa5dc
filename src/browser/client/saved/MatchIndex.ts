/**
 * The matches of one site that this browser can return to. Each has an entry of its own, `ID:match`, because tabs that
 * shared a list would overwrite each other's changes. The tab that plays a match holds the lock named `ID`.
 */
import { guardOf } from "../../../protocol/described/Description.ts"
import type { SeatToken } from "../../../protocol/Ids.ts"
import { ClientError } from "../ClientError.ts"
import { type MatchRecord, matchRecord } from "../Stored.inlined.ts"
import { siteFolder } from "../tab/SiteFolder.ts"
import { meta, type WebOptions } from "../WebTransport.ts"
import type { BrowserProfile } from "./BrowserProfile.ts"

export type { MatchRecord }

const isRecord = guardOf(matchRecord)
const recordKey = /^hostless-(?:node|seat)-\w+:match$/
/** Only the server knows whether a seat has ended, so this many stay after their time. */
const overdueMax = 20

/** Tells the sites and servers of one origin apart. A URL's query and fragment may hold secrets. */
const addressesOf = (url: WebOptions["url"]): ReadonlyArray<string> => {
  if (typeof url === "function") return [""]
  if (url !== undefined) return [url].flat().map((one) => String(one).replace(/\/?(?:[?#].*)?$/, ""))
  const root = siteFolder()?.concat("..") ?? meta("hostless-node")
  return [root === null ? "" : new URL(root, location.href).pathname]
}

export class MatchIndex {
  private constructor(
    readonly browser: BrowserProfile,
    private readonly game: string | undefined,
    private readonly addresses: ReadonlyArray<string>
  ) {}

  /** Without `game`, it has the matches of every game at this address. */
  static async open(browser: BrowserProfile, game?: string, url?: WebOptions["url"]): Promise<MatchIndex> {
    await browser.durable.restore()
    const index = new MatchIndex(browser, game, addressesOf(url))
    const overdue = index.all.filter((record) => record.seat !== undefined && !index.isOffered(record))
    for (const { id } of overdue.slice(overdueMax)) index.remove(id)
    return index
  }

  /** The most recent first, and spares last. */
  get all(): ReadonlyArray<MatchRecord> {
    return this.browser.durable.keys().flatMap((key) => recordKey.test(key) && this.read(key) || [])
      .filter(({ addresses, game }) =>
        game === (this.game ?? game) && addresses.some((one) => this.addresses.includes(one))
      )
      .sort((a, b) => Number(a.isSpare ?? 0) - Number(b.isSpare ?? 0) || b.playedAtMs - a.playedAtMs)
  }

  isOffered({ untilMs }: MatchRecord): boolean {
    return this.browser.clock.dateMs() < untilMs
  }

  /** @throws ClientError unless the match is stored with this field. */
  get<Field extends "link" | "seat">(id: string, field: Field): NonNullable<MatchRecord[Field]> {
    const value = this.all.find((record) => record.id === id)?.[field]
    if (value == null) throw notSaved()
    return value
  }

  withToken(token: SeatToken | null): MatchRecord | undefined {
    return this.all.find(({ seat }) => seat?.token === token)
  }

  write(record: Omit<MatchRecord, "addresses">): void {
    this.browser.durable.set(`${record.id}:match`, JSON.stringify({ ...record, addresses: this.addresses }))
  }

  remove(id: string): void {
    this.browser.durable.set(`${id}:match`, null)
  }

  /** An entry that cannot be read is left in place, since a later release may have written it. */
  private read(key: string): MatchRecord | null {
    try {
      const value: unknown = JSON.parse(this.browser.durable.get(key) ?? "null")
      if (value === null || isRecord(value)) return value
    } catch {
      // It is reported below.
    }
    console.warn(`hostless: cannot read the saved match "${key}".`)
    return null
  }
}

export const notSaved = (): ClientError => new ClientError("no-room", "This match is no longer saved in this browser.")
