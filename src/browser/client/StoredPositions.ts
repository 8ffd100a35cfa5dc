/**
 * Where a page stores how far it has seen each room (see `core/client/session/Positions`). `played:ROOM` is beside the seat.
 * Closing a tab clears `sessionStorage`, so there is a copy in `localStorage`, where `played` lists the rooms.
 */
import type { PositionStore } from "../../core/client/session/Positions.ts"
import { continues } from "../../core/client/session/Views.ts"
import { guardOf } from "../../protocol/described/Description.ts"
import type { RoomId } from "../../protocol/Ids.ts"
import type { StoredPosition } from "../../protocol/StoredPosition.ts"
import { storedNames, storedPosition } from "./Stored.inlined.ts"
import type { TabStore } from "./TabStore.ts"

/** The most rooms in the storage that outlasts the tab. Each takes up to 1 KB. */
export const lastingMax = 100

const isPosition = guardOf(storedPosition)
const isNames = guardOf(storedNames)

export class StoredPositions {
  /** The shared entry that this page has last read or written. */
  private known: string | null = null
  private listed: string | null = null

  /** `address` is where the app looks for its cluster. Null if the storage belongs to one match, as between tabs. */
  constructor(
    private readonly own: TabStore,
    private readonly lasting: TabStore | null,
    private readonly address: string | null
  ) {}

  of(room: RoomId, cluster: string): PositionStore {
    const name = `played:${room}`
    const source = `${cluster} ${this.address ?? ""}`
    return {
      read: () => {
        const stored = this.read(name)
        if (stored === null) return null
        if (this.address === null) return { ...stored, untilMs: Number.MAX_SAFE_INTEGER }
        return (stored.source ?? source) === source ? stored : { ...stored, untilMs: 0 }
      },
      write: (position) => {
        const text = JSON.stringify(position && { ...position, source })
        this.own.write(name, text)
        if (this.lasting !== null && (position === null || this.mayShare(name, position))) this.share(name, text)
      }
    }
  }

  /** Stores the position for a page that continues this session at once. */
  handOver(room: RoomId, position: StoredPosition): void {
    this.own.write(`played:${room}`, JSON.stringify(position))
  }

  private read(name: string): StoredPosition | null {
    const own = this.own.readJson(name, isPosition)
    const shared = this.lasting?.readJson(name, isPosition) ?? null
    const isSameLog = own === null || shared === null || continues(own, shared) || continues(shared, own)
    if (isSameLog) this.known = this.lasting?.read(name) ?? null
    return own ?? shared
  }

  /** Another tab may have seen play that this one has not, and has to find its position when it is reopened. */
  private mayShare(name: string, position: StoredPosition): boolean {
    const other = this.lasting!.read(name) === this.known ? null : this.lasting!.readJson(name, isPosition)
    return other === null || other.seq < position.lineage[0]!.seq || continues(other, position)
  }

  private share(name: string, text: string): void {
    const lasting = this.lasting!
    this.known = text
    lasting.write(name, text)
    if (this.listed === name) return
    this.listed = name
    const names = [...new Set([name, ...lasting.readJson("played", isNames) ?? []])]
    for (const old of names.splice(lastingMax)) lasting.remove(old)
    lasting.write("played", JSON.stringify(names))
  }
}
