/** One view of the cluster, in the forms that its clients may see. Each message is encoded lazily, and only once. */
import * as RoomChanges from "../../core/screen/RoomChanges.ts"
import { hash } from "../../core/StateHash.ts"
import type { Cluster, Elsewhere, RoomSummary } from "../../protocol/Session.ts"
import { isUnlisted } from "../../protocol/Unlisted.ts"
import type { ClusterView } from "../../services/GameClient.ts"
import { encode } from "./Screen.ts"

/** What one client is shown. */
export interface Sight {
  readonly isNearby: boolean
  /** Whether it gets all listed rooms. */
  readonly hasList: boolean
  /** The room that it gets besides those. */
  readonly own: string | null
}

type Details = Omit<Cluster, "_tag" | "log" | "rooms">

const newsOfRoom = ({ clock: _, ...room }: RoomSummary): number => hash(room)

const newsOfDetails = ({ host, nodes, ...rest }: Details): number =>
  hash([rest, host?.peerId ?? null, nodes.map(({ rttMs: _, ...node }) => node)])

export class Form {
  private readonly news: number
  private whole: Uint8Array | undefined
  private readonly changes = new WeakMap<Form, Uint8Array>()

  constructor(
    private readonly details: Details,
    private readonly log: Cluster["log"],
    private readonly rooms: Cluster["rooms"]
  ) {
    this.news = newsOfDetails(details)
  }

  /** The message for a client that holds `base`. */
  bodyAfter(base: Form | null): Uint8Array {
    const { details, log, rooms } = this
    if (base === null) return this.whole ??= encode({ _tag: "cluster", ...details, log, rooms })
    const body = this.changes.get(base) ?? encode({
      _tag: "changes",
      ...this.news !== base.news && { details },
      ...hash(log) !== hash(base.log) && { log },
      rooms: RoomChanges.between(base.rooms, rooms)
    })
    this.changes.set(base, body)
    return body
  }
}

export class Edition {
  private readonly news: number
  private readonly listNews: number
  private readonly roomNews: ReadonlyMap<string | null, number>
  private readonly unavailable: ReadonlySet<string | null>
  private readonly forms = new Map<string, Form>()

  constructor(private readonly view: ClusterView, private readonly nearby: ReadonlyArray<Elsewhere>) {
    const { log, pages, rooms, unavailableRooms = [], ...rest } = view
    const listed = rooms.filter(({ room }) => !isUnlisted(room))
    this.news = hash([newsOfDetails({ ...rest, elsewhere: pages }), log, nearby])
    this.roomNews = new Map(rooms.map((one) => [one.room, newsOfRoom(one)]))
    this.unavailable = new Set(unavailableRooms)
    this.listNews = hash([
      listed.map(({ room }) => this.roomNews.get(room)),
      unavailableRooms.filter((room) => !isUnlisted(room))
    ])
  }

  /** It differs between two editions if they look different, apart from round trips and clocks. */
  newsFor({ hasList, own }: Sight): string {
    return `${this.news} ${hasList && this.listNews} ${this.roomNews.get(own)} ${this.unavailable.has(own)} ${own}`
  }

  formFor({ hasList, isNearby, own }: Sight): Form {
    const key = JSON.stringify([isNearby, hasList, own])
    const known = this.forms.get(key)
    if (known !== undefined) return known
    const { log, pages, rooms, unavailableRooms = [], ...rest } = this.view
    const isShown = (room: string): boolean => room === own || (hasList && !isUnlisted(room))
    const unavailable = unavailableRooms.filter(isShown)
    const elsewhere = isNearby ? [...this.nearby, ...pages] : pages
    const details = { ...rest, elsewhere, ...unavailable.length > 0 && { unavailableRooms: unavailable } }
    const form = new Form(details, log, rooms.filter(({ room }) => isShown(room)))
    this.forms.set(key, form)
    return form
  }
}
