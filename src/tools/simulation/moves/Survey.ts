/** Counts what the rules make of the search's moves, and keeps positions from which play may be unable to go on. */
import { SchemaAST } from "effect"
import { source } from "../../../core/data/Random.ts"
import { isContainer } from "../../../core/data/StateHash.ts"
import type { AnyGame } from "../../../games/Game.ts"
import { type Move, presentIn } from "./Move.ts"
import { below, pick, type Source } from "./Primitives.ts"
import type { Position, Referee } from "./Referee.ts"

export interface MoveCount {
  readonly tried: number
  readonly accepted: number
  /** The most frequent reason for a refusal, or null. */
  readonly reason: string | null
}

const reasonsMax = 64
const samplesMax = 300
/** A position is suspect once this many actions in a row have changed nothing. */
const suspectStreak = 6
const secondTries = 500

/** Names the kinds of a game's actions by the literal that tells them apart, if there is one. */
const namerOf = ({ Action }: AnyGame): (action: unknown) => string => {
  const ast = Action && SchemaAST.typeAST(Action.ast)
  const members: ReadonlyArray<SchemaAST.AST> = ast === undefined ? [] : SchemaAST.isUnion(ast) ? ast.types : [ast]
  const literalKeys = members.filter(SchemaAST.isTypeLiteral).map(({ propertySignatures }) =>
    propertySignatures.filter(({ type }) => SchemaAST.isLiteral(type)).map(({ name }) => String(name))
  )
  const key = literalKeys[0]?.find((name) => literalKeys.every((names) => names.includes(name)))
  const words = new Set<unknown>(members.filter(SchemaAST.isLiteral).map(({ literal }) => literal))
  return (action) =>
    typeof action === "string" && words.has(action)
      ? action
      : String(key !== undefined && isContainer(action) ? Reflect.get(action, key) : "action")
}

/** Every item that is offered has the same chance to stay. */
class Sample<A> {
  readonly items: Array<A> = []
  private offered = 0

  constructor(private readonly random: Source) {}

  offer(item: A): void {
    const at = this.offered++ < samplesMax ? this.items.length : below(this.random, this.offered)
    if (at < samplesMax) this.items[at] = item
  }
}

export class Survey {
  /** The fewest players with whom an action has changed the game. */
  playersMin = Infinity
  private tried = 0
  private changed = 0
  private streak = 0
  private readonly nameOf: (action: unknown) => string
  private readonly kinds = new Map<string, { tried: number; accepted: number; reasons: Map<string, number> }>()
  private readonly random = source(1)
  private readonly afterLeaving = new Sample<Position>(this.random)
  private readonly refusing = new Sample<Position>(this.random)
  private readonly byStage = new Map<string | undefined, Sample<Position>>()
  /** By the name of their kind. */
  private readonly refused = new Map<string, Sample<unknown>>()
  private readonly effective = new Sample<unknown>(this.random)

  constructor(game: AnyGame) {
    this.nameOf = namerOf(game)
  }

  /** `refusal` is the referee's. */
  note(from: Position, move: Move, to: Position, refusal: string | null | undefined): void {
    if (move._tag === "left" && to !== from) this.afterLeaving.offer(to)
    if (move._tag !== "action" || refusal === undefined) return
    const name = this.nameOf(move.action)
    const kind = this.kinds.getOrInsertComputed(name, () => ({
      tried: 0,
      accepted: 0,
      reasons: new Map<string, number>()
    }))
    kind.tried++
    this.sampleIn(this.byStage, from.state.match?.stage).offer(from)
    if (kind.accepted === 0) this.sampleIn(this.refused, name).offer(move.action)
    if (refusal === null) kind.accepted++
    else if (kind.reasons.has(refusal) || kind.reasons.size < reasonsMax) {
      kind.reasons.set(refusal, (kind.reasons.get(refusal) ?? 0) + 1)
    }
    this.tried++
    this.streak = to === from ? this.streak + 1 : 0
    if (this.streak > 0 && this.streak % suspectStreak === 0) this.refusing.offer(from)
    if (to === from || move.seat === null) return
    this.changed++
    this.effective.offer(move.action)
    if ((from.state.match?.stage ?? "playing") === "playing") {
      this.playersMin = Math.min(this.playersMin, from.state.seats.length)
    }
  }

  /** The search spends few moves in a lobby, so the actions that were never accepted get more tries, in all stages alike. */
  retryRefused(referee: Referee): void {
    const { random } = this
    for (const [name, kind] of this.kinds) {
      referee.watch(secondTries, () => {
        if (kind.accepted > 0) return
        const sampled = pick(random, pick(random, [...this.byStage.values()])!.items)!
        // A move in the lobby may need somebody to be ready.
        const ready = random() < 0.5 ? pick(random, presentIn(sampled.state)) : undefined
        const from = ready === undefined ? sampled : referee.after(sampled, { _tag: "ready", seat: ready })
        const seat = pick(random, presentIn(from.state)) ?? null
        const move = { _tag: "action", seat, action: pick(random, this.refused.get(name)!.items) } as const
        if (seat !== null) this.note(from, move, referee.after(from, move), referee.refusal)
      })
    }
  }

  get counts(): Readonly<Record<string, MoveCount>> {
    return Object.fromEntries(Array.from(this.kinds, ([name, { accepted, reasons, tried }]) => {
      const [commonest] = [...reasons].sort((a, b) => b[1] - a[1])
      return [name, { tried, accepted, reason: commonest?.[0] ?? null }]
    }))
  }

  /** How many actions it has taken on average to change the game. */
  get triesPerChange(): number {
    return this.changed === 0 ? Infinity : this.tried / this.changed
  }

  /** Some actions that have changed the game. */
  get actions(): ReadonlyArray<unknown> {
    return this.effective.items
  }

  /** Those with the fewest moves first. */
  get suspects(): ReadonlyArray<Position> {
    return [...new Set([...this.afterLeaving.items, ...this.refusing.items])]
      .sort((a, b) => a.trail.length - b.trail.length)
  }

  private sampleIn<Key, A>(samples: Map<Key, Sample<A>>, key: Key): Sample<A> {
    return samples.getOrInsertComputed(key, () => new Sample<A>(this.random))
  }
}
