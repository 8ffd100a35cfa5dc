/** What the stories about rollbacks, forgotten migrations and backups share. */
import { Layer } from "effect"
import type { ClientError, Room } from "../../../src/browser/client/index.ts"
import { Deployment } from "../../../src/services/host/RuleErrors.ts"
import * as DiskHealth from "../../../src/services/storage/DiskHealth.ts"
import type { Definition } from "../../setup/definition.ts"
import type { Release } from "../harness/Driver.ts"
import type { Running } from "../harness/Running.ts"
import { rulesFor, type View } from "../ledger/game.ts"
import { modes, type Way } from "../modes.ts"

export const asServers = {
  services: Layer.merge(Layer.succeed(Deployment, { hasOperator: true, isStored: true }), DiskHealth.layer)
} as Partial<Release>

export const gameOf = (way: Way, rules: Definition = {}) => rulesFor(modes[way], { tickRate: 2, ...rules })

export const movesIn = (room: Room): ReadonlyArray<string> => (room.view as View).moves

/** Joins, makes the moves and closes the page. Returns what the player has seen. */
export const play = async (running: Running, name: string, room: string, ...moves: ReadonlyArray<string>) => {
  const page = await running.join(name, { room })
  for (const move of moves) await page.moves.play!({ move })
  const seen = { seat: page.seat, moves: movesIn(page) }
  running.close(name)
  return seen
}

export const refusal = (running: Running, name: string, room: string): Promise<string> =>
  running.join(name, { room }).then(() => "admitted", ({ reason }: ClientError) => reason)

/** Stops all nodes, and starts them with another release. */
export const replaceAll = async (running: Running, release: Partial<Release>, nodes = running.nodes): Promise<void> => {
  running.release = { ...running.release, undoVersion: undefined, ...release }
  await running.restart(...nodes)
}
