/** The page's remote control for replays. The node runs each replay as a room, so any scene can draw it. */
import type { Registry } from "@effect-atom/atom-react"
import { mainRoom, type Profile, type RoomId, type SeatId } from "../../../protocol/Ids.ts"
import type { Programme, Showing, Steering } from "../../../protocol/Showing.ts"
import * as state from "../state.ts"
import { words } from "../words/words.ts"
import { isSame } from "./MatchShown.ts"

interface Page {
  readonly ask: (path: string, method: "GET" | "POST", body?: string | Blob) => Promise<Response>
  readonly watch: (room: RoomId) => void
  readonly sit: (room: RoomId, profile: Profile) => void
  readonly lobby: (room: RoomId) => void
}

/** The page polls because markers are still being computed and other viewers may control the replay too. */
const checkEveryMs = 1_000

export class Replaying {
  /** The next command to send. Commands are merged, because dragging the slider outpaces the responses. */
  private wanted: Steering | null = null
  private isAsking = false

  constructor(private readonly registry: Registry.Registry, private readonly page: Page) {}

  start(): void {
    setInterval(() => this.steer({}), checkEveryMs)
    addEventListener("dragover", (event) => event.dataTransfer?.types.includes("Files") && event.preventDefault())
    addEventListener("drop", (event) => {
      const file = event.dataTransfer?.files[0]
      if (file === undefined) return
      event.preventDefault()
      void this.open(file)
    })
  }

  /** Fetches the list of recordings. With `goes`, also opens the replay that the node was started with, if any. */
  async look(goes: boolean): Promise<void> {
    const programme = await this.ask<Programme>("").catch(() => null)
    this.registry.set(state.recordings, programme?.recordings ?? [])
    this.registry.set(state.olderRecordings, programme?.next ?? null)
    if (!goes || programme?.featured == null || this.showing !== null) return
    await this.show("/steer", JSON.stringify({ room: programme.featured, steering: {} }))
  }

  /** Adds the next page to the list of recordings. */
  async listOlder(after: string): Promise<void> {
    const programme = await this.ask<Programme>(`?after=${encodeURIComponent(after)}`).catch(() => null)
    if (programme === null || this.registry.get(state.olderRecordings) !== after) return
    this.registry.set(state.recordings, [...this.registry.get(state.recordings), ...programme.recordings])
    this.registry.set(state.olderRecordings, programme.next ?? null)
  }

  /** Opens a replay file, or a recording by its id. */
  open(what: Blob | string): Promise<void> {
    return typeof what === "string" ? this.show("/recorded", JSON.stringify({ id: what })) : this.show("/file", what)
  }

  close(): void {
    this.registry.set(state.showing, null)
    this.page.lobby(mainRoom)
  }

  steer(steering: Steering): void {
    if (this.showing === null) return
    const by = steering.by === undefined ? {} : { by: steering.by + (this.wanted?.by ?? 0) }
    this.wanted = { ...this.wanted, ...steering, ...by }
    if (!this.isAsking) void this.say()
  }

  private get showing(): Showing | null {
    return this.registry.get(state.showing)
  }

  private async say(): Promise<void> {
    this.isAsking = true
    for (let before = this.showing; this.wanted !== null && before !== null; before = this.showing) {
      const steering = this.wanted
      this.wanted = null
      const now = await this.ask<Showing | null>("/steer", JSON.stringify({ room: before.room, steering })).catch(() =>
        null
      )
      if (this.showing?.room !== before.room || isSame(before, now)) continue
      if (now === null) this.close()
      else this.steered(before, now, steering.playAs)
    }
    this.isAsking = false
  }

  private steered(before: Showing, now: Showing, asked: SeatId | undefined): void {
    this.registry.set(state.showing, now)
    const player = this.registry.get(state.players).find(({ seat }) => seat === asked && seat === now.playedAs)
    if (player !== undefined) this.page.sit(now.room, { name: player.name, color: player.color })
    else if (before.playedAs !== null && now.playedAs === null) this.page.watch(now.room)
  }

  private async show(path: string, body: string | Blob): Promise<void> {
    this.registry.set(state.replayRefusal, null)
    try {
      const showing = await this.ask<Showing>(path, body)
      this.registry.set(state.showing, showing)
      this.page.watch(showing.room)
    } catch (error) {
      this.registry.set(
        state.replayRefusal,
        error instanceof TypeError ? words.page.noAnswer : (error as Error).message
      )
    }
  }

  private async ask<A>(path: string, body?: string | Blob): Promise<A> {
    const response = await this.page.ask(`api/replays${path}`, body === undefined ? "GET" : "POST", body)
    if (!response.ok) throw new Error(await response.text())
    return await response.json() as A
  }
}
