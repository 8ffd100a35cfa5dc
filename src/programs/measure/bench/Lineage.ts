/**
 * Reads a host change from node statuses: whether every node has completed it, and whether anything was rolled back.
 */
import type { Status } from "../../../protocol/Status.ts"
import { gatherRules } from "../../../showcase/games/gather/Field.ts"

/** The statuses once every survivor is playing in a newer epoch, or null. */
export const takenOver = (all: ReadonlyArray<Status | null>, epoch: number): ReadonlyArray<Status> | null => {
  const known = all.filter((status) => status !== null)
  return known.length === all.length && known.every((status) => (status.epoch ?? 0) > epoch && hasGoneOn(status))
    ? known
    : null
}

/** Whether the node is the host, or has completed the change to the host that it follows. */
const hasGoneOn = (status: Status): boolean => {
  const reign = status.reigns.find((one) => one.epoch === status.epoch)
  return reign !== undefined && (reign.host === status.peerId ? status.role === "host" : reign.interregnumMs !== null)
}

/**
 * Returns a test, to be called with successive statuses, of whether a node is playing under its current host. A node
 * that has only known one host has seen no change, so its clock must advance between two statuses.
 */
export const progressCheck = (): (status: Status) => boolean => {
  const clocks = new Map<string, number>()
  return (status) => {
    if (hasGoneOn(status)) return true
    const under = `${status.peerId} ${status.epoch} ${status.host}`
    const clock = clocks.get(under)
    if (clock === undefined) clocks.set(under, status.clock)
    return clock !== undefined && status.clock > clock
  }
}

/** Describes the clocks and scores that went backwards. A score may only drop when a new round starts. */
export const regressions = (before: Status, after: Status): ReadonlyArray<string> => {
  const found: Array<string> = []
  const told = (what: string, was: number, is: number) => found.push(`${after.name}: ${what} from ${was} to ${is}`)
  if (after.clock < before.clock) told("the clock", before.clock, after.clock)
  if (after.seq < before.seq) told("the last event", before.seq, after.seq)
  const newRound = before.players.some((player) => mayHaveWon(player, before, after))
  for (const player of before.players) {
    const now = after.players.find((one) => one.room === player.room && one.seat === player.seat)
    if (now === undefined) continue
    if (now.gamesWon < player.gamesWon) told(`rounds won by ${player.name}`, player.gamesWon, now.gamesWon)
    if (now.score < player.score && !newRound) {
      told(`the score of ${player.name}`, player.score, now.score)
    }
  }
  if (found.length > 0) found.push(`${after.name}: ${standings(before)}; then ${standings(after)}`)
  return found
}

/** No player can score faster than this. */
const ticksPerPoint = 10

/** Whether a player may have won a round in between. For one who has left, the only evidence is the elapsed time. */
const mayHaveWon = (player: Status["players"][number], before: Status, after: Status): boolean => {
  const now = after.players.find((one) => one.room === player.room && one.seat === player.seat)
  const missing = gatherRules.pointsToWin - player.score
  if (missing <= 0) return true
  return now === undefined
    ? (after.clock - before.clock) / ticksPerPoint >= missing
    : now.gamesWon > player.gamesWon
}

/** Every seat with its score and rounds won. */
const standings = ({ clock, players }: Status): string =>
  `at ${clock} ${
    players.map((one) => `${one.name} (${one.seat}) ${one.score}/${one.gamesWon}${one.away ? " away" : ""}`).join(", ")
  }`
