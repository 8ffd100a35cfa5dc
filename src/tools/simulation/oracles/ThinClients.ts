/** Checks promise 2 for thin clients, which outlive the servers they connect to. */
import { equals, type Reign, type ReignRef } from "../../../protocol/Reign.ts"
import type { ShownView } from "../../../services/clients/GameClient.ts"
import type { SimulatedPlayer } from "../SimulatedPlayer.ts"
import type { Known } from "./Known.ts"
import { Setbacks } from "./Setbacks.ts"
import type { World } from "./World.ts"

/** The last view shown to a client. */
interface Sight {
  readonly shown: ShownView
  readonly line: ReignRef | null
  readonly atMs: number
  /** The nodes that held it at that time. */
  readonly holders: ReadonlyArray<Known>
  /** The seeds of the rooms that those nodes held. */
  readonly seeds: ReadonlyArray<number>
}

/** The root of the only reign with some epoch, or null if several reigns had that epoch. */
export const lineOf = (reigns: ReadonlyArray<Reign>): ReignRef | null => reigns.length === 1 ? reigns[0]!.root : null

/** Whether a state that these nodes held at that time must still exist. */
const isKept = (
  { memory, quorum, splits }: World,
  { atMs, holders, line }: Pick<Sight, "atMs" | "holders" | "line">
): boolean =>
  quorum ? line !== null && memory.holds(line, atMs) : !splits.since(atMs) && holders.some(({ node }) => node.isUp)

export class ThinClientOracle {
  private readonly sights = new Map<SimulatedPlayer, Sight>()
  readonly setbacks = new Setbacks(() => this.world.nowMs())

  constructor(private readonly world: World) {}

  showed(player: SimulatedPlayer, shown: ShownView): void {
    const { world } = this
    const { epoch, view } = shown
    const line = lineOf(world.reignsOf(epoch))
    const before = this.sights.get(player)
    const holders = world.alive().filter(({ standing, state }) =>
      state !== null && state.seq >= view.seq && equals(standing?.reign?.root ?? null, line)
    )
    const what = before === undefined ? null : setBack(before.shown, shown)
    // A view may arrive after all its holders have stopped. It then shows the same room as the view that it continues.
    const seeds = holders.length === 0 && what === null ? before?.seeds ?? [] : holders.map(({ state }) => state!.seed)
    // A client that was paused may read views from a reign that has since ended. They are dated like the previous view.
    const isLate = before?.shown.epoch === epoch && world.reignsOf(epoch + 1 as typeof epoch).length > 0
    this.sights.set(player, { shown, line, atMs: isLate ? before.atMs : world.nowMs(), holders, seeds })
    if (before === undefined || what === null || this.setbacks.seesAnother(player)) return
    const sameLine = !world.quorum || equals(before.line, line)
    const hasEnded = before.seeds.some((seed) => world.endedRooms.has(seed))
    if (sameLine && !hasEnded && isKept(world, before)) world.fail("2", `client ${player.name} saw ${what}`)
    else this.setbacks.saw(player, what)
  }
}

const setBack = ({ view: before }: ShownView, { view }: ShownView): string | null => {
  if (view.clock < before.clock) return `its clock go back from ${before.clock} to ${view.clock}`
  for (const [seat, [number]] of Object.entries(before.acks)) {
    const now = view.acks[seat]
    const samePlayer = view.seats[seat]?.profile.name === before.seats[seat]?.profile.name
    if (now !== undefined && samePlayer && now[0] < number) {
      return `the acknowledgement of seat ${seat} go back from ${number} to ${now[0]}`
    }
  }
  return null
}
