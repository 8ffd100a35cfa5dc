/** A player's app in one tab. It uses only the public room, and passes on what it sees to the oracle. */
import type { Absence, ClientError, TabRoom, TabStatus } from "../../../../src/browser/client/index.ts"
import { repeat } from "../../../../src/browser/webrtc/Clock.ts"
import type { notebook } from "../../hosting/actions/notebook.ts"
import type { Oracle } from "./Oracle.ts"
import type { Tab } from "./Tab.ts"
import type { World } from "./World.ts"

type Game = ReturnType<typeof notebook>

const checkEveryMs = 250

export class App {
  room: TabRoom<Game> | null = null
  absence: Absence | null = null
  status: TabStatus | null = null
  /** The notes whose `send` has not settled. */
  readonly pending = new Set<number>()
  isWriting = true
  private aborting = new AbortController()

  constructor(
    readonly tab: Tab,
    private readonly game: Game,
    private readonly world: World,
    private readonly oracle: Oracle
  ) {
    this.mount()
    const chance = world.chance.stream(tab.name)
    repeat(tab.clock, checkEveryMs, () => {
      if (this.room !== null) oracle.viewed(tab.name, tab.slot!, this.room.view, checkEveryMs)
      if (this.isWriting && this.pending.size < 3 && chance.happens(0.25)) this.write()
    })
  }

  get isPlaying() {
    return this.room?.connection.status === "connected" && this.room.seat !== null
  }

  /** Closes the room and at once opens it again, as React does. */
  remount() {
    this.aborting.abort()
    this.aborting = new AbortController()
    this.room = null
    this.mount()
  }

  write() {
    const { oracle, pending, room, tab } = this
    if (room === null || room.seat === null) return
    const note = oracle.sent(tab.slot!)
    pending.add(note)
    void room.moves.write({ note }).then(
      () => "confirmed" as const,
      ({ reason }: ClientError) => reason === "unknown" ? reason : "refused" as const
    ).then((state) => {
      this.world.log(`${tab.name}: note ${note} is ${state}`)
      pending.delete(note)
      oracle.settled(note, state)
    })
  }

  private mount() {
    const { aborting: { signal }, game, oracle, tab, world } = this
    const log = (line: string) => world.log(`${tab.name}: ${line}`)
    const onStatus = (status: TabStatus) => {
      if (status.stage !== this.status?.stage) log(`${status.stage} ${status.failure ?? ""}`)
      if (status.failure !== null) oracle.fail("playable", `${tab.name}'s node has stopped: ${status.failure}`)
      this.status = status
    }
    const onAbsence = (absence: Absence | null) => {
      log(`waits for ${absence?.names.map(String).join(", ") ?? "nobody"}`)
      this.absence = absence
    }
    void tab.host({ game, name: tab.name, signal, onStatus, onAbsence }).then((room) => {
      if (signal.aborted) return
      this.room = room
      room.onError((error) => log(`error: ${error.message}`))
      room.onHostChange(({ epoch, host }) => log(`${host} hosts epoch ${epoch}`))
      room.onRollback(({ cause, ticks }) => {
        log(`${ticks} ticks were undone (${cause})`)
        oracle.rolledBack(tab.slot!)
      })
    }, (error) => {
      if (tab.isOpen && !signal.aborted) oracle.fail("playable", `${tab.name}'s host() failed: ${error}`)
    })
  }
}
