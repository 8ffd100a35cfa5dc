/** A random evening of a large party: tabs join, hide, freeze, close, crash and return while everybody plays. */
import type { Chance } from "../../../../../src/tools/simulation/time/Chance.ts"
import { type Classroom, inClassroom, ledgerGame, steplessGame } from "../Classroom.ts"
import { Audit, type Player } from "./Audit.ts"

/** Most faults need only a few light clients, and small parties are much cheaper. */
export const planOf = (seed: number) => ({
  seed,
  tabs: [30, 5, 6, 8, 4, 16, 5, 7, 10, 6][seed % 10]!,
  replicas: [3, 3, 3, 3, 2, 3, 3, 3, 3, 1, 3, 4, 2][seed % 13]!,
  isTicking: seed % 7 === 3,
  isMeet: seed % 3 === 1,
  /** Whether players may continue without the ones that they wait for. */
  isHasty: seed % 11 % 4 === 2,
  /** Whether all replicas may also freeze together, and a tab may crash just as it is promoted. */
  isRough: seed % 200 > 100,
  events: 12
})
export type Plan = ReturnType<typeof planOf>

const weights = { join: 2, return: 4, hide: 3, freeze: 2, close: 3, crash: 2, reload: 2, wipeOut: 3, breakUp: 0.7 }

export class Evening {
  readonly audit: Audit
  private readonly chance: Chance
  /** The events that can justify a promotion and a demotion. */
  private causes = 0
  private isActing = true

  constructor(readonly classroom: Classroom, private readonly plan: Plan) {
    this.audit = new Audit(classroom)
    this.chance = classroom.world.chance.stream("story")
    this.keepActing(classroom.world.chance.stream("actions"))
  }

  stop(player: Player, how: "close" | "crash" | "freeze" | "reopen") {
    if (player.role === "replica") this.causes++
    if (how === "crash") this.audit.crashing(player)
    this.audit.stopping(player)
    player[how]()
  }

  /** If a player is asked, the player continues without the others. */
  choose() {
    const asked = this.classroom.awake.find(({ absence }) => absence !== null)
    if (asked === undefined) return
    this.audit.choosing()
    this.causes += this.plan.replicas
    asked.continueWithout()
  }

  /** Waits until the remaining tabs have a host, by a player's choice if necessary. The audit notices if they never get one. */
  async takeover(stepMs = 50) {
    const { audit, classroom, classroom: { world } } = this
    const isOver = () => audit.finding !== null || audit.present.length === 0 || classroom.host !== undefined
    await world.until(() => isOver() || classroom.isAsking, 60_000)
    if (!isOver()) this.choose()
    for (const endMs = world.nowMs + 60_000; !isOver() && world.nowMs < endMs;) await world.sleep(stepMs)
  }

  async playRandomly() {
    const { audit, chance, classroom, classroom: { world }, plan } = this
    await classroom.join(1)
    await this.admit(Math.ceil(plan.tabs * chance.between(0.6, 1)))
    await world.sleep(chance.between(500, 3_000))
    for (let count = 0; count < plan.events && audit.finding === null; count++) {
      // Some actions are always on their way when a fault strikes.
      this.act(chance)
      await world.sleep(chance.between(0, 250))
      await this.happen(chance.weighted<keyof typeof weights>(weights))
      await world.sleep(chance.happens(0.3) ? chance.between(0, 500) : chance.between(500, 4_000))
      if (plan.isHasty) this.choose()
    }
    await this.admit(plan.tabs)
  }

  async end() {
    const { audit, classroom: { pupils }, plan } = this
    if (audit.finding !== null) return
    await this.bringBack(pupils.length)
    this.isActing = false
    await audit.end(Math.min(plan.replicas, pupils.length), plan.replicas + 2 * this.causes)
  }

  private async happen(event: keyof typeof weights) {
    const { chance, classroom: { awake, pupils, replicas } } = this
    const player = chance.pick(replicas.length > 0 && chance.happens(0.6) ? replicas : awake) as Player | undefined
    if (event === "join") await this.admit(1 + chance.below(10))
    else if (event === "return" || player === undefined) await this.bringBack(1 + chance.below(pupils.length))
    else if (event === "hide") {
      this.causes++
      if (player.tab.state === "visible") player.hide()
      else player.show()
    } else if (event === "freeze") this.freeze(player)
    else if (event === "wipeOut") await this.wipeOut()
    else if (event === "breakUp") await this.inBurst(chance.shuffled(awake), (one) => this.stop(one, "close"))
    else this.stop(player, event === "reload" ? "reopen" : event)
  }

  private freeze(player: Player) {
    const [{ chance, classroom }, { tab }] = [this, player]
    this.stop(player, "freeze")
    classroom.world.after(chance.between(200, chance.pick([3_000, 20_000])), () => tab.isFrozen && player.thaw())
  }

  private async wipeOut() {
    const { chance, classroom, plan: { isHasty, isRough } } = this
    for (const replica of classroom.replicas) {
      if (isRough && chance.happens(0.4)) this.freeze(replica)
      else this.stop(replica, chance.happens(0.8) ? "crash" : "close")
    }
    if (isRough && chance.happens(0.4)) {
      await classroom.world.until(() => classroom.replicas.length > 0, 10_000)
      await classroom.world.sleep(chance.between(0, 600))
      for (const successor of classroom.replicas.slice(0, 1)) this.stop(successor, "crash")
    }
    if (isHasty && chance.happens(0.7)) await this.takeover()
  }

  private admit(count: number) {
    const { classroom, plan } = this
    const length = Math.min(count, plan.tabs - classroom.pupils.length)
    return this.inBurst(Array.from({ length }), () => classroom.open())
  }

  private bringBack(count: number) {
    const away = this.chance.shuffled(this.classroom.pupils.filter(({ isAwake }) => !isAwake))
    return this.inBurst(away.slice(0, count), (player) => {
      if (!player.tab.isOpen) player.reopen()
      else if (player.tab.isFrozen) player.thaw()
    })
  }

  private async inBurst<A>(all: ReadonlyArray<A>, run: (one: A) => void) {
    const withinMs = this.chance.pick([0, 1_000, 5_000])
    for (const one of all) {
      run(one)
      await this.classroom.world.sleep(this.chance.between(0, 2 * withinMs / all.length))
    }
  }

  private act(chance: Chance) {
    const seated = this.classroom.awake.filter(({ room }) => room?.seat != null)
    if (seated.length > 0) chance.pick(seated).act()
  }

  /** The long pauses let the game become idle. */
  private keepActing(chance: Chance) {
    if (!this.isActing) return
    this.act(chance)
    this.classroom.world.after(chance.between(0, chance.happens(0.1) ? 6_000 : 800), () => this.keepActing(chance))
  }
}

export type Story = (evening: Evening) => Promise<void>

/** Runs an evening, by default a random one, and returns its finding and its counts. */
export const play = (plan: Plan, trace?: (line: string) => void, story: Story = (one) => one.playRandomly()) => {
  const { isMeet, isTicking, replicas, seed } = plan
  return inClassroom(
    { game: isTicking ? ledgerGame : steplessGame, isMeet, replicas, seed, trace },
    async (classroom) => {
      const evening = new Evening(classroom, plan)
      await story(evening)
      await evening.end()
      return { finding: evening.audit.finding, ...evening.audit.counts, seconds: classroom.world.nowMs / 1000 }
    }
  )
}
