/** The nodes of a history, with the edition that each has installed, and the faults that strike them. */
import type { Chance } from "../../../src/tools/simulation/time/Chance.ts"
import { isGateway } from "../harness/Driver.ts"
import type { Stage } from "../ways.ts"
import { type Edition, firstEdition, gameOf } from "./game.ts"
import { Pages } from "./Pages.ts"

/** Less than the minute for which a host may wait for a missing node, because none is missing by then. */
const patienceMs = 40_000

export class Fleet {
  readonly pages: Pages
  readonly chance: Chance
  /** The edition that all nodes ran last. */
  current = firstEdition
  private readonly editions = [firstEdition]
  private readonly installed = new Map<string, Edition>()

  /** `faultRate` is the probability of a fault after each step of a deploy. */
  constructor(readonly stage: Stage, private readonly faultRate: number) {
    this.pages = new Pages(stage)
    this.chance = stage.world.chance.stream("faults")
  }

  get isTabs(): boolean {
    return this.stage.mode.engine === "tabs"
  }

  get nodes(): ReadonlyArray<string> {
    if (this.isTabs) return [...this.pages.rooms.keys()]
    return [..."ABC", ...this.stage.mode.engine === "runners" ? ["gateway"] : []]
  }

  /** The nodes that can host, in a random order. */
  hosts(): ReadonlyArray<string> {
    return this.chance.shuffled(this.nodes.filter((node) => !isGateway(node)))
  }

  /** New code, by default with a version that has not been used. */
  write(version = Math.max(...this.editions.map((edition) => edition.version)) + 1): Edition {
    const letter = String.fromCharCode(97 + this.editions.filter((edition) => edition.version === version).length)
    this.editions.push({ name: `${version}${letter}`, version })
    return this.editions.at(-1)!
  }

  async start(node: string, edition = this.installed.get(node) ?? this.current): Promise<void> {
    const { mode, running, world } = this.stage
    this.installed.set(node, edition)
    if (this.isTabs) return void this.pages.open(node, edition)
    const { name, undoVersion } = edition
    world.log(`story: ${node} has ${name}${undoVersion === undefined ? "" : ` and --undo-version ${undoVersion}`}`)
    running.release = { ...running.release, game: gameOf(mode, edition), undoVersion }
    await running.start(node)
  }

  async end(
    nodes: ReadonlyArray<string>,
    how: "stop" | "kill" | "cutPower" = this.chance.weighted({ stop: 3, kill: 2, cutPower: 1 })
  ): Promise<void> {
    const { running } = this.stage
    if (this.isTabs && how !== "stop") await this.awaitNotices(nodes)
    await running[how](...nodes.filter((node) => running.nodes.includes(node)))
  }

  /** A page reports a loss half a second after it has shown it. The ledger does not accept that notice from a later page. */
  private async awaitNotices(players: ReadonlyArray<string>): Promise<void> {
    const { ledger: { history }, world } = this.stage
    const shown = history.findLast((entry) => entry.type === "vanished" && players.includes(entry.move.split("-")[0]!))
    const waitMs = (shown?.atMs ?? -Infinity) + 750 - world.nowMs
    if (waitMs > 0) await world.sleep(waitMs)
  }

  /** Without disks, the rooms survive only if the node has them again before the next one restarts. */
  async replace(node: string, edition?: Edition): Promise<void> {
    await this.end([node])
    await this.start(node, edition)
    if (this.stage.mode.storage === "none") await this.stage.running.settlesWithin(3_000)
    else await this.pause()
  }

  pause(): Promise<void> {
    return this.stage.world.sleep(this.chance.between(0, this.chance.pick([20, 400, 1_200])))
  }

  /** A killed node restarts with the edition that it has. A cut may last into the next steps. */
  async disturb(faults: ReadonlyArray<"kill" | "cut"> = ["kill", "cut"]): Promise<void> {
    const { chance, stage: { running, world } } = this
    if (!chance.happens(this.faultRate)) return
    const node = chance.pick(this.nodes)
    if (chance.pick(faults) === "kill") {
      await this.end([node], "kill")
      await this.pause()
      await this.start(node)
    } else {
      running.cut(node)
      world.after(chance.between(300, 2_500), () => running.heal())
    }
    await this.pause()
  }

  async until(what: () => string, holds: () => boolean): Promise<void> {
    const { world } = this.stage
    for (const endMs = world.nowMs + patienceMs; !holds(); await world.sleep(100)) {
      if (world.nowMs > endMs) throw new Error(`stuck: ${what()}`)
      if (this.isTabs) this.pages.refresh()
    }
  }

  /** Waits until this edition, or else any, has applied a new move of each player. */
  async expectPlay(edition?: Edition, players = this.pages.playing): Promise<void> {
    const { ledger } = this.stage
    const [waiting, moving] = [new Set(players), new Set<string>()]
    const move = async (player: string): Promise<void> => {
      moving.add(player)
      const isAcknowledged = await ledger.move(player) === null && ledger.present.includes(player)
      if (isAcknowledged && (!edition || ledger.view(player).appliedBy!.at(-1) === edition.name)) waiting.delete(player)
      moving.delete(player)
    }
    const describe = (player: string): string => `${player} (${this.pages.statusOf(player)})`
    await this.until(
      () => `${edition?.name ?? "the game"} has applied no move of ${[...waiting].map(describe).join(", ")}`,
      () => {
        for (const player of ledger.present) if (waiting.has(player) && !moving.has(player)) void move(player)
        return waiting.size === 0
      }
    )
  }

  /** Ends the faults, and waits until the edition that all nodes have is in force. */
  async converge(edition: Edition): Promise<void> {
    const { running } = this.stage
    running.heal()
    await this.expectPlay(this.current = edition)
    if (!await running.settlesWithin(patienceMs)) throw new Error(`stuck: the nodes of ${edition.name} do not settle`)
  }
}
