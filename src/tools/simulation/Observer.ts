/** Passes what the processes of a run do on to the oracles and the trace. */
import type { Standing } from "../../services/Election.ts"
import type { FaultInjector } from "./faults/FaultInjector.ts"
import { EventOracle } from "./oracles/Events.ts"
import { ExactnessOracle } from "./oracles/Exactness.ts"
import { JournalOracle } from "./oracles/Journals.ts"
import type { Oracles } from "./oracles/Oracles.ts"
import type { TurnOracle } from "./oracles/Turns.ts"
import { UndoneOracle } from "./oracles/Undone.ts"
import { UpgradeOracle } from "./oracles/Upgrades.ts"
import type { World } from "./oracles/World.ts"
import type { ClusterObserver } from "./ProcessFactory.ts"
import type { Settings } from "./Settings.ts"
import { rulesOf } from "./Setup.ts"
import { SimulatedNode } from "./SimulatedNode.ts"
import type { SimulatedProcess } from "./SimulatedProcess.ts"
import type { Twins } from "./Twins.ts"

interface Dependencies {
  readonly note: (who: string | null, words: string) => void
  readonly verbose: boolean
  readonly injector: () => FaultInjector
  readonly twins: () => Twins
  readonly turns: TurnOracle
}

export const observerOf = (
  settings: Settings,
  world: Pick<World, "cables" | "disturbances" | "fail" | "nowMs" | "quorum">,
  oracles: Oracles,
  { injector, note, turns, twins, verbose }: Dependencies
) => {
  const { fail } = world
  /** The name of the last process with each id. */
  const names = new Map<string, string>()
  const named = (id: string): string => names.get(id) ?? id
  const { game: old, upgrade: next } = settings
  const exactness = new Map([old, next ?? old].map((game) => [game.version, new ExactnessOracle(game, world)]))
  const upgrades = next === undefined
    ? null
    : new UpgradeOracle({ ...rulesOf(settings), ...world, old, next, oracles })
  const events = new EventOracle(world)
  const journals = new JournalOracle(world, oracles.syncs)
  const { tickRate } = settings.game
  const undone = new UndoneOracle({ ...world, tickRate, mustStoredWin: settings.script !== undefined })
  const observer: ClusterObserver = {
    confirmed: (player, shown) => {
      exactness.get(player.game.version)!.confirmed(player, shown)
      events.confirmed(player, shown)
    },
    restored: (node, journal) => {
      journals.restored(node, journal)
      oracles.restored(node)
      undone.restored(node)
      upgrades?.restored(node)
    },
    stopsAsTwin: (node) => twins().stopsAsTwin(node),
    linked: (node, name) => twins().linked(node, name),
    served: (state, { game }) => {
      exactness.get(game.version)!.served(state)
      events.served(state, game)
    },
    started: (process: SimulatedProcess) => {
      names.set(process.peerId, process.name)
      note(process.name, `starts as ${process.peerId}`)
      if (process instanceof SimulatedNode) oracles.started(process)
    },
    noticed: (process, notice) => {
      oracles.noticed(process, notice)
      undone.noticed(process, notice)
      events.noticed(process, notice)
    },
    decided: turns.decided.bind(turns),
    played: oracles.played.bind(oracles),
    unseated: oracles.unseated.bind(oracles),
    showed: oracles.showed.bind(oracles),
    stood: (node: SimulatedNode, standing: Standing) => {
      note(node.name, wordsOf(standing, named))
      oracles.stood(node, standing)
      if (standing.role === "peer") injector().followed(node.peerId, standing.reign!.host)
    },
    died: ({ name }: SimulatedProcess, what: string) => fail("alive", `a fiber of ${name} died: ${what}`),
    broke: ({ name }: SimulatedProcess, what: string) => fail("invariant", `${name}: ${what}`),
    said: (process, words) => {
      undone.said(process, words)
      upgrades?.said(process, words)
      if (verbose) note(process.name, words)
    }
  }
  return { events, named, observer, undone, upgrades }
}

const wordsOf = ({ cause, reign, role }: Standing, named: (id: string) => string): string =>
  reign === null
    ? `is ${role}`
    : `is ${role} in epoch ${reign.epoch} of ${named(reign.host)} (${cause})`
