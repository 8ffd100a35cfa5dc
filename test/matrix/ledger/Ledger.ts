/** A story makes its moves through the ledger, which accounts for all of them at the end. */
import type { World } from "../../layers/tab/evenings/World.ts"
import { patienceMs, type Running } from "../harness/Running.ts"
import type { Mode } from "../modes.ts"
import { ofRules } from "./changes.ts"
import type { Move, View } from "./game.ts"
import { entriesOf, type Entry, type History, type Intent } from "./History.ts"
import type { Recorder } from "./Recorder.ts"
import { verdict } from "./verdict.ts"
import type { Violation } from "./Violation.ts"

export class Ledger {
  constructor(
    private readonly world: World,
    private readonly mode: Mode,
    private readonly running: Running,
    private readonly recorder: Recorder
  ) {}

  get history(): History {
    return this.recorder.history
  }

  /** The players whose pages show a room, and who can therefore move. */
  get present(): ReadonlyArray<string> {
    return [...this.recorder.pages.keys()]
  }

  view(player: string): View {
    return this.recorder.pages.get(player)!.room.view as View
  }

  note(intent: Intent): void {
    this.world.log(`story: ${Object.values(intent).join(" ")}`)
    this.recorder.operated(intent)
  }

  /** Sends one move. Resolves to null once it is acknowledged, or else to the reason why it failed. */
  move(player: string, details: Omit<Move, "move"> = {}): Promise<string | null> {
    return this.recorder.send(player, details)
  }

  /** Each player makes a move, which must be acknowledged. An outdated page is reloaded first, as an app would. */
  async play(players = this.running.players): Promise<void> {
    const late = this.world.sleep(patienceMs).then(() => "no result")
    const turn = async (player: string): Promise<string | null> => {
      if ((await this.running.roomOf(player)).connection.status === "outdated") await this.running.join(player)
      return this.move(player)
    }
    await Promise.all(players.map(async (player) => {
      const reason = await Promise.race([turn(player), late])
      if (reason !== null) throw new Error(`stuck: ${player} cannot move (${reason})`)
    }))
  }

  /** Runs `faults` while everybody who is present keeps sending moves, without waiting for their results. */
  async during(faults: () => Promise<unknown>, everyMs = 700): Promise<void> {
    let cancel: () => void
    const send = (): void => {
      for (const player of this.present) void this.move(player)
      cancel = this.world.after(everyMs * (0.5 + Math.random()), send)
    }
    send()
    // The first fault strikes at some step of these moves' round trip. `Math.random` follows the story's seed.
    await this.world.sleep(20 * Math.random())
    await faults().finally(() => cancel())
  }

  /** Heals the network and brings back everybody who has moved. They move once more, so no final view is stale. */
  async audit(): Promise<void> {
    const { running, world } = this
    const players = new Set([...running.players, ...entriesOf(this.history, "sent").map(({ player }) => player)])
    if (players.size === 0) throw new Error("story: nobody has played")
    running.heal()
    await Promise.all([...players].filter((one) => !running.players.includes(one)).map((one) => running.join(one)))
    await running.settle()
    await this.play()
    // The last views and effects have to arrive, and anything that is wrongly repeated needs time to show.
    await world.sleep(1_000)
    const violations = this.violations()
    if (violations.length > 0) throw new Error(violations.slice(0, 10).join("\n"))
  }

  /** Checks which rules have applied the moves so far. Unlike `audit`, it needs no settled cluster. */
  auditRules(): void {
    const violations = [...ofRules(this.mode, this.history)]
    if (violations.length > 0) throw new Error(violations.slice(0, 10).join("\n"))
  }

  private violations(): ReadonlyArray<Violation> {
    const finals = [...this.recorder.pages].map(([player, { room }]): Entry => {
      const { deadlines, moves } = this.view(player)
      return { type: "final", atMs: this.world.nowMs, player, room: room.id, moves, deadlines }
    })
    return verdict(this.mode, [...this.history, ...finals])
  }
}
