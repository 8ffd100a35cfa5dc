/** Searches for moves at which a rule fails. It needs no nodes, so it tries far more of them than a simulated cluster. */
import { source } from "../../../core/data/Random.ts"
import { isContainer, own } from "../../../core/data/StateHash.ts"
import { Memories } from "../../../core/host/Bot.ts"
import { ownState } from "../../../core/room/context/OwnState.ts"
import { optionRulesOf } from "../../../core/room/Rules.ts"
import { mayIdle } from "../../../core/room/Stepless.ts"
import type { RoomOptions } from "../../../protocol/Match.ts"
import { type BotTurn, generated, isPlaying, ofBots } from "./Choice.ts"
import { idle, type Move } from "./Move.ts"
import { below, pick, type Source } from "./Primitives.ts"
import { type Finding, isOver, type Position, type Referee } from "./Referee.ts"
import { Survey } from "./Survey.ts"
import { Values } from "./Values.ts"

const fieldsMax = 512
/** Counters and coordinates never run out of new values. */
const valuesMax = 32
/** Later items of a list would crowd out the other fields. */
const itemsMax = 16

/**
 * Keeps the positions in which a field of the state has had a new value, as a fuzzer keeps the inputs that cover new code.
 * A failure that needs several particular moves can then be found one move at a time.
 */
class Corpus {
  /** For each field and value, the position with the fewest moves. */
  private readonly fields = new Map<string, Map<unknown, Position>>()

  add(position: Position, before: Position | null): void {
    const { game, match, seats } = position.state
    this.note("room", `${match?.stage} ${seats.length}`, position)
    this.visit("state", ownState(game), ownState(before?.state.game), position)
  }

  /** Every field has the same chance, however many values it has. */
  pick(random: Source): Position | undefined {
    return pick(random, [...pick(random, [...this.fields.values()])?.values() ?? []])
  }

  private visit(path: string, value: unknown, before: unknown, position: Position): void {
    if (value === before || value instanceof Uint8Array) return
    if (!isContainer(value)) return this.note(path, value, position)
    const keys = Object.keys(value)
    if (!isContainer(before) || Object.keys(before).length !== keys.length) this.note(path, keys.length, position)
    for (const key of keys.slice(0, Array.isArray(value) ? itemsMax : fieldsMax)) {
      this.visit(`${path}.${key}`, own(value, key), isContainer(before) ? own(before, key) : undefined, position)
    }
  }

  private note(path: string, value: unknown, position: Position): void {
    if (!this.fields.has(path) && this.fields.size < fieldsMax) this.fields.set(path, new Map())
    const values = this.fields.get(path)
    if (values === undefined) return
    const known = values.get(value)
    if (known ? position.trail.length < known.trail.length : values.size < valuesMax) values.set(value, position)
  }
}

export interface Options {
  readonly seed: number
  readonly movesMax: number
  /** Null for the game's defaults. */
  readonly room: RoomOptions | null
  readonly hasTime: () => boolean
}

/** Consecutive moves in one style. `moves` are those that the bots have chosen but not made yet. */
interface Walk extends BotTurn {
  readonly number: number
  readonly position: Position
  readonly movesLeft: number
  readonly style: "generated" | "waiting" | "bots"
}

const batchSize = 250
const walkMovesMax = 4_000
/** After this many walks, the bots play one long game. Its positions are then starting points for the others. */
const walksBeforeBots = 100

class Walker {
  readonly survey: Survey
  private readonly corpus = new Corpus()
  private readonly values: Values
  private walk: Walk | null = null

  constructor(private readonly referee: Referee, private readonly room: RoomOptions | null) {
    this.survey = new Survey(referee.game)
    this.values = new Values(referee.game)
  }

  step(random: Source): void {
    const last = this.walk
    const walk = last === null || last.movesLeft === 0 || isOver(last.position.state) ? this.begin(random) : last
    const { memories, moves: [move, ...moves] } = walk.moves.length > 0 ? walk : this.choose(walk, random)
    this.walk = { ...walk, memories, moves, movesLeft: walk.movesLeft - 1, position: this.after(walk.position, move!) }
  }

  private after(from: Position | null, move: Move): Position {
    const position = this.referee.after(from, move)
    if (from !== null) this.survey.note(from, move, position, this.referee.refusal)
    if (position !== from && position.trail.length < walkMovesMax) this.corpus.add(position, from)
    return position
  }

  private begin(random: Source): Walk {
    const { bot, match, seats } = this.referee.game
    const options = this.room ?? optionRulesOf(this.referee.game)?.defaults ?? null
    const { max, min } = match?.players(options) ?? seats
    const players = Math.min(max, min + below(random, random() < 0.9 ? 3 : 16))
    const known = random() < 0.95 ? this.corpus.pick(random) : undefined
    const position = known ?? this.after(null, { _tag: "open", seed: below(random, 2 ** 32), players, options })
    const fresh = { number: (this.walk?.number ?? 0) + 1, position, moves: [], memories: new Memories() }
    if (fresh.number === walksBeforeBots && bot) return { ...fresh, style: "bots", movesLeft: walkMovesMax }
    // Walks of 1 to 2 moves, of 2 to 4 and so on each get an equal share of all moves.
    const movesLeft = Math.min(walkMovesMax, Math.floor(1 / random()))
    // Without `step`, waiting changes nothing that the generated moves do not.
    const waiting = mayIdle(this.referee.game) ? "generated" : "waiting"
    const style = pick(random, ["generated", "generated", waiting, bot ? "bots" : "generated"] as const)!
    return { ...fresh, style, movesLeft }
  }

  private choose({ memories, position, style }: Walk, random: Source): BotTurn {
    const { game } = this.referee
    if (style === "generated" || !isPlaying(position) || (style === "waiting" && random() < 0.02)) {
      return { memories, moves: [generated(game, this.values, position, random)] }
    }
    return style === "bots" ? ofBots(game, position, memories, random) : { memories, moves: [idle] }
  }
}

/** Returns the first failure, and the number of moves up to it. The same seed tries the same moves. */
export const search = (
  referee: Referee,
  { hasTime, movesMax, room, seed }: Options
): { readonly finding: Finding | null; readonly tried: number; readonly survey: Survey } => {
  const walker = new Walker(referee, room)
  const seeds = source(seed)
  let finding = null as Finding | null
  let tried = 0
  while (finding === null && tried < movesMax && hasTime()) {
    // Each step has a seed of its own, so it makes the same move again after an interruption.
    const batch = Array.from({ length: Math.min(batchSize, movesMax - tried) }, () => below(seeds, 2 ** 32))
    finding = referee.watch(batch.length, (at) => walker.step(source(batch[at]!)))
    tried += batch.length
  }
  return { finding, tried, survey: walker.survey }
}
