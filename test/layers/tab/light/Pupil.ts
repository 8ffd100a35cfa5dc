/** One player of a classroom, through all the tabs that this player opens. It uses only the public room. */
import type {
  Absence,
  ClientError,
  HostOptions,
  Rollback,
  Room,
  TabRoom,
  TabStatus
} from "../../../../src/browser/client/index.ts"
import type { AnyGame } from "../../../../src/games/Game.ts"
import type { Browser } from "../evenings/Browser.ts"
import { type Internet, Tab } from "../evenings/Tab.ts"
import type { World } from "../evenings/World.ts"

export type TabOptions<G extends AnyGame> = Partial<HostOptions<G>>

/** An action of the ledger game. It is `unknown` if its tab has closed before the answer. */
export interface Note {
  readonly number: number
  state: "pending" | "confirmed" | "refused" | "unknown"
  settledAtMs: number
}

/** What the pupils share. */
interface Classroom<G> {
  readonly world: World
  readonly internet: Internet
  readonly game: G
  link: string | undefined
  noteCount: number
}

export class Pupil<G extends AnyGame = AnyGame> {
  tab!: Tab
  private readonly closing = new WeakSet<Tab>()
  private frozenAtMs = -Infinity
  private thawedAtMs = -Infinity
  room: TabRoom<G> | null = null
  status: TabStatus | null = null
  absence: Absence | null = null
  /** Why `host` has rejected. */
  error: ClientError | null = null
  isBlocked = false
  firstSeat: number | null = null
  /** Counts the promotions and demotions of tabs that had a room. */
  roleChanges = 0
  readonly notes: Array<Note> = []
  readonly rollbacks: Array<Rollback & { readonly atMs: number }> = []

  constructor(private readonly classroom: Classroom<G>, readonly browser: Browser, private options: TabOptions<G>) {
    this.reopen()
  }

  get name() {
    return this.browser.name
  }

  get role() {
    return this.status?.role
  }

  get isAwake() {
    return this.tab.isOpen && !this.tab.isFrozen
  }

  get isPlaying() {
    return this.isAwake && this.room?.connection.status === "connected"
  }

  get isHost() {
    return this.isPlaying && this.role === "replica" && this.room!.connection.host === this.room!.connection.node
  }

  /** Sends the next note of the ledger game. */
  act(): Note {
    const { classroom } = this
    const note: Note = { number: ++classroom.noteCount, state: "pending", settledAtMs: Infinity }
    const sentAtMs = classroom.world.nowMs
    const settle = (state: Note["state"], detail = "") => {
      if (note.state !== "pending") return
      this.log(`note ${note.number} is ${state} ${detail}`)
      const [{ nowMs }, { frozenAtMs, thawedAtMs }] = [classroom.world, this]
      // No round trip fits in this time, so the result had been waiting in the frozen tab.
      const wasBuffered = sentAtMs <= frozenAtMs && nowMs - thawedAtMs < 10
      Object.assign(note, { state, settledAtMs: wasBuffered ? frozenAtMs : nowMs })
    }
    this.notes.push(note)
    void (this.room as Room).moves.note!({ note: note.number }).then(
      () => settle("confirmed"),
      ({ message, reason }: ClientError) => settle(reason === "unknown" ? reason : "refused", message)
    )
    return note
  }

  continueWithout() {
    this.log("* continues without the others")
    this.absence!.continueWithout()
  }

  /** Only the page stops, as in `confirm()`. Returns a function that ends this. */
  block() {
    this.log("* is blocked")
    this.isBlocked = true
    this.tab.main.freeze(false)
    return () => {
      this.isBlocked = false
      this.tab.main.thaw()
    }
  }

  hide() {
    this.log("* hides")
    this.tab.show("hidden")
  }

  show() {
    this.log("* shows")
    this.tab.show("visible")
  }

  /** Stops without a warning, like a laptop whose lid is closed. */
  freeze() {
    this.frozenAtMs = this.classroom.world.nowMs
    this.log("* freezes")
    this.tab.freeze(true)
  }

  thaw() {
    this.thawedAtMs = this.classroom.world.nowMs
    this.log("* wakes")
    this.tab.thaw()
  }

  close(how: "close" | "crash" = "close") {
    this.log(`* ${how}`)
    this.closing.add(this.tab)
    this.tab.close(how)
    for (const note of this.notes) if (note.state === "pending") note.state = "unknown"
  }

  crash() {
    this.close("crash")
  }

  /** Opens the link again. If the tab is still open, this is a reload. */
  reopen(options: TabOptions<G> = {}) {
    const { browser, classroom, name } = this
    const reloaded = this.tab?.isOpen ? this.tab : undefined
    if (reloaded !== undefined) this.close()
    const { game, internet, link, world } = classroom
    const tab = this.tab = new Tab(world, internet, browser, name, reloaded?.url ?? link, reloaded?.session)
    this.room =
      this.status =
      this.absence =
      this.error =
        null
    this.options = { ...this.options, ...options }
    this.log("* opens")
    void tab.host({ game, name, ...this.options, onStatus: this.onStatus, onAbsence: this.onAbsence }).then(
      (room) => tab.isOpen && this.enter(room),
      (error: ClientError) => tab.isOpen && this.log(`host() failed: ${this.error = error}`)
    )
    classroom.link ??= tab.url
  }

  toString() {
    const { absence, error, name, role, room, status, tab } = this
    if (!this.isAwake) return `${name}: ${tab.isOpen ? "frozen" : "closed"}`
    const connection = room && `${room.connection.status} seat=${room.seat} host=${room.connection.hostPlayer}`
    const parts = [role, status?.stage, connection, absence && `awaits ${absence.names}`, status?.failure, error]
    return `${name}: ${parts.filter(Boolean).join(" ")}`
  }

  private log(line: string) {
    this.classroom.world.log(`${this.name}: ${line}`)
  }

  private readonly onStatus = (status: TabStatus) => {
    const [role, stage] = [this.role, this.status?.stage]
    this.status = status
    if (role !== this.role && this.room !== null && status.stage !== "stopped") this.roleChanges++
    if (role !== this.role || stage !== status.stage) this.log(`${this.role} ${status.stage} ${status.failure ?? ""}`)
    this.options.onStatus?.(status)
  }

  private readonly onAbsence = (absence: Absence | null) => {
    if (absence !== this.absence) this.log(`waits for ${absence?.names.map(String).join(", ") ?? "nobody"}`)
    this.absence = absence
    this.options.onAbsence?.(absence)
  }

  private enter(room: TabRoom<G>) {
    const { tab } = this
    this.room = room
    let logged = ""
    const update = () => {
      this.firstSeat ??= room.seat
      const { epoch, host, node, status } = room.connection
      const line = `${status} seat=${room.seat} node=${node} host=${host} epoch=${epoch}`
      if (line !== logged) this.log(logged = line)
    }
    update()
    room.subscribe(update)
    room.onError((error) => this.log(`error: ${error.message}`))
    room.onRollback((rollback) => {
      // Nobody reads a notice in a page that is closing, so the next page must repeat it.
      if (this.closing.has(tab)) return
      this.log(`${rollback.ticks} ticks were undone (${rollback.cause})`)
      this.rollbacks.push({ ...rollback, atMs: this.classroom.world.nowMs })
    })
  }
}
