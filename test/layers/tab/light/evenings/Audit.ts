/** Watches a classroom through the public API, and keeps the first broken promise. */
import type { Classroom, ledgerGame } from "../Classroom.ts"
import type { Pupil } from "../Pupil.ts"
import { Risks } from "./Risks.ts"
import { toldWithinMs, Witness } from "./Witness.ts"

export type Player = Pupil<typeof ledgerGame>

const checkEveryMs = 50
/** A tab plays within this long, unless it has told its player whom it waits for. */
const stuckMs = 30_000

interface Record {
  readonly witness: Witness
  playedAtMs: number
  stuckForMs: number
  /** Whether the tab has played since it was opened or frozen, and so waits only for members of the pair. */
  isPresent: boolean
}

export class Audit {
  finding: string | null = null
  private readonly risks = new Risks()
  /** When the other member of each player's pair last crashed. */
  private readonly bereftAtMs = new Map<Player, number>()
  private hostedAtMs = 0
  private readonly records = new Map<Player, Record>()
  private readonly firstShownMs = new Map<number, number>()

  constructor(private readonly classroom: Classroom) {
    let apartAtMs = 0
    const look = () => {
      const { awake, host, pupils, world } = classroom
      for (const player of awake) this.look(player, checkEveryMs)
      const isWhole = pupils.every(({ isPlaying, room }) =>
        isPlaying && room!.connection.host === host?.room!.connection.node
      )
      if (!isWhole) apartAtMs = world.nowMs
      else if (world.nowMs - apartAtMs >= toldWithinMs) this.risks.met(world.nowMs)
      classroom.world.after(checkEveryMs, look)
    }
    look()
  }

  get present() {
    return this.classroom.awake.filter((player) => this.recordOf(player).isPresent)
  }

  get counts() {
    const { pupils } = this.classroom
    return {
      confirmed: pupils.flatMap(({ notes }) => notes).filter(({ state }) => state === "confirmed").length,
      lost: new Set([...this.records.values()].flatMap(({ witness }) => witness.lost)).size,
      notices: pupils.flatMap(({ rollbacks }) => rollbacks).length,
      roleChanges: pupils.reduce((sum, { roleChanges }) => sum + roleChanges, 0)
    }
  }

  fail(promise: string, detail: string) {
    if (this.finding !== null) return
    const { pupils, world } = this.classroom
    world.log(`FINDING ${promise}: ${detail}\n${pupils.join("\n")}`)
    this.finding = `${promise}: ${detail} (at ${(world.nowMs / 1000).toFixed(1)} s)`
  }

  /** Call this just before a tab crashes. */
  crashing(player: Player) {
    const { awake, world: { nowMs } } = this.classroom
    if (nowMs - (this.bereftAtMs.get(player) ?? -Infinity) < 1_000) this.risks.diedTogether()
    const own = player.browser.pairs
    const partner = awake.find((one) => one !== player && !one.browser.pairs.isDisjointFrom(own))
    if (partner !== undefined) this.bereftAtMs.set(partner, nowMs)
  }

  /** Call this just before a tab closes, crashes or freezes. */
  stopping(player: Player) {
    this.look(player, 0)
    Object.assign(this.recordOf(player), { stuckForMs: 0, isPresent: false })
  }

  /** Call this when a player continues without the others. */
  choosing() {
    this.risks.chose(
      Math.min(this.hostedAtMs, ...this.classroom.awake.map((one) => this.recordOf(one).playedAtMs || Infinity)),
      this.records.size
    )
  }

  /** With everybody back, the party must come to rest with this many replicas. */
  async end(replicas: number, roleChangesMax: number) {
    const { classroom } = this
    const { pupils, world } = classroom
    const expect = async (promise: string, what: string, isTrue: () => boolean, withinMs: number) => {
      if (!await world.until(() => this.finding !== null || isTrue(), withinMs)) this.fail(promise, what)
    }
    const differ = (of: (player: Player) => unknown) => new Set(pupils.map(of)).size
    const hasOneHost = () =>
      pupils.every(({ isPlaying }) => isPlaying) && pupils.filter(({ isHost }) => isHost).length === 1
      && differ(({ room }) => room!.connection.host) === 1
    const isVisible = ({ tab }: Player) => tab.state === "visible"
    const hasReplicas = () =>
      classroom.replicas.length === replicas
      && (classroom.replicas.every(isVisible) || !classroom.lights.some(isVisible))
    await expect("playable", "everybody is back, but not all play under one host", hasOneHost, stuckMs)
    await expect("roles", `there are not ${replicas} replicas, visible ones first`, hasReplicas, 90_000)
    if (this.finding !== null) return
    const { roleChanges } = this.counts
    const notes = pupils.map((player) => player.act())
    const isAnswered = () =>
      notes.every(({ state }) => state === "confirmed")
      && pupils.every((player) => player.notes.every(({ state }) => state !== "pending"))
    await expect("answered", "an action is not confirmed", isAnswered, 10_000)
    await world.sleep(toldWithinMs + 500)
    if (!hasOneHost()) this.fail("playable", "the party has lost its host without a fault")
    if (differ(({ room }) => String(room!.view.notes)) > 1) this.fail("agreed", "the tabs end with different views")
    if (differ(({ room }) => room!.seat) < pupils.length) this.fail("seated", "two players share a seat")
    if (this.counts.roleChanges > roleChanges) this.fail("roles", "a role has changed without a cause")
    if (roleChanges > roleChangesMax) this.fail("roles", `${roleChanges} changes are more than ${roleChangesMax}`)
  }

  private look(player: Player, passedMs: number) {
    const { absence, error, name, notes, rollbacks, room, status } = player
    const [record, atMs] = [this.recordOf(player), this.classroom.world.nowMs]
    if (error ?? status?.failure) this.fail("playable", `${name} has stopped: ${error ?? status?.failure}`)
    if (player.isHost) this.hostedAtMs = atMs
    if (player.isPlaying) {
      Object.assign(record, { playedAtMs: atMs, stuckForMs: 0, isPresent: true })
      const sight = { atMs, ledger: room!.view.notes, seat: room!.seat, sent: notes, notices: rollbacks.length }
      return record.witness.saw(sight, passedMs)
    }
    const isExplained = absence !== null || status?.stage === "nobody" || record.playedAtMs === 0
    if (isExplained && this.classroom.host === undefined) return
    if ((record.stuckForMs += passedMs) > stuckMs) this.fail("playable", `${player} is stuck`)
  }

  private recordOf(player: Player): Record {
    if (!this.records.has(player)) {
      const fail = (promise: string, detail: string) => this.fail(promise, `${player.name} ${detail}`)
      const witness = new Witness(this.risks, this.firstShownMs, fail)
      this.records.set(player, { witness, playedAtMs: 0, stuckForMs: 0, isPresent: false })
    }
    return this.records.get(player)!
  }
}
