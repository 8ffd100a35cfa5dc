/** Many tabs on one link, in virtual time. Set `TRACE=1` to print what happens. */
import { Schema } from "effect"
import assert from "node:assert/strict"
import { type AnyGame, type Draft, game, move, withoutDraft } from "../../../../src/entries/games.ts"
import type { Definition } from "../../../setup/definition.ts"
import { Browser } from "../evenings/Browser.ts"
import { type Internet, internetIn } from "../evenings/Tab.ts"
import { World } from "../evenings/World.ts"
import { Pupil, type TabOptions } from "./Pupil.ts"

export const Ledger = Schema.Struct({ notes: Schema.Array(Schema.Int) })
export type Ledger = typeof Ledger.Type

export const write = (ledger: Draft<Ledger>, { note }: { readonly note: number }): void => void ledger.notes.push(note)

export const Note = Schema.Struct({ note: Schema.Int })

/** Writes down every move, so that a lost, repeated or reordered one shows. */
export const ledgerWith = (changes: Definition = {}) =>
  game({
    name: "ledger",
    tickRate: 10,
    players: { max: 32 },
    State: Ledger,
    setup: () => ({ notes: [] }),
    step: () => {},
    moves: { note: move(Note, write) },
    ...changes as {}
  })

export const ledgerGame = ledgerWith()

export const steplessGame = ledgerWith({ step: undefined })

/** Returns a new state on every tick, so that the replicas never rest. */
export const restless: Definition = { step: withoutDraft((ledger: Ledger) => ({ ...ledger })) }

export class Classroom<G extends AnyGame = typeof ledgerGame> {
  /** Everybody who has ever opened the link, in that order. */
  readonly pupils: Array<Pupil<G>> = []
  link: string | undefined
  noteCount = 0
  private readonly cuts = new Set<(one: number, other: number) => boolean>()

  constructor(readonly world: World, readonly internet: Internet, readonly game: G, readonly options: TabOptions<G>) {
    internet.reach = (a, b) => [...this.cuts].some((isCut) => isCut(a, b) || isCut(b, a)) ? null : "direct"
  }

  get awake() {
    return this.pupils.filter(({ isAwake }) => isAwake)
  }

  get replicas() {
    return this.awake.filter(({ role }) => role === "replica")
  }

  get lights() {
    return this.awake.filter(({ role }) => role === "light")
  }

  get host() {
    return this.awake.find(({ isHost }) => isHost)
  }

  get isAsking() {
    return this.awake.some(({ absence }) => absence !== null)
  }

  /** The first player who is asked continues without the others. */
  async choose() {
    await this.until("a player is asked", () => this.isAsking)
    assert(this.host === undefined, "A tab hosts without a player's choice.")
    this.awake.find(({ absence }) => absence !== null)!.continueWithout()
  }

  /** Opens a tab without waiting for it. The first one starts the game. */
  open(options: TabOptions<G> = {}, browser = new Browser(`P${this.pupils.length + 1}`)) {
    const pupil = new Pupil(this, browser, { ...this.options, ...options })
    this.pupils.push(pupil)
    return pupil
  }

  /** Opens more tabs, each once the one before it plays. */
  async join(count: number, options: TabOptions<G> = {}) {
    const joined: Array<Pupil<G>> = []
    while (joined.length < count) {
      const pupil = this.open(options)
      await this.until(`${pupil.name} plays`, () => pupil.isPlaying)
      joined.push(pupil)
    }
    return joined
  }

  /** Blocks WebRTC between two groups, or between one and everybody else. Returns a function that ends this. */
  cut(some: ReadonlyArray<Pupil<G>>, others?: ReadonlyArray<Pupil<G>>) {
    const has = (group: typeof some, home: number) => group.some(({ tab }) => tab.homes.includes(home))
    const isCut = (a: number, b: number) => has(some, a) && (others === undefined ? !has(some, b) : has(others, b))
    this.cuts.add(isCut)
    return () => void this.cuts.delete(isCut)
  }

  /** Fails with the state of every tab if the condition does not come true. */
  async until(what: string, isTrue: () => boolean, withinMs = 30_000) {
    if (await this.world.until(isTrue, withinMs)) return
    assert.fail(`Waited in vain until ${what}.\n${this.pupils.join("\n")}`)
  }

  /** Waits until all tabs that are awake play under one host, with this number of replicas if one is given. */
  settle(replicas?: number, withinMs?: number) {
    return this.until(`all play under one host${replicas === undefined ? "" : `, with ${replicas} replicas`}`, () => {
      const host = this.host?.room!.connection.host
      return this.awake.every(({ isPlaying, room }) => isPlaying && room!.connection.host === host)
        && (replicas === undefined || this.replicas.length === replicas)
    }, withinMs)
  }

  /** Each pupil sends a note, which must be confirmed. */
  async act(pupils: ReadonlyArray<Pupil<G>> = this.awake) {
    const notes = pupils.map((pupil) => pupil.act())
    await this.until("the actions are confirmed", () => notes.every(({ state }) => state === "confirmed"))
  }

  /**
   * Checks that all tabs that are awake have their first seat and the same ledger, with each confirmed note once, and
   * that nobody was told of a loss. With `mayLose`, a note may be missing if its author was told. Returns those notes.
   */
  async check({ mayLose = false } = {}) {
    await this.settle()
    const isAnswered = ({ notes }: Pupil<G>) => notes.every(({ state }) => state !== "pending")
    await this.until("every action is answered", () => this.awake.every(isAnswered))
    const ledgers = () => this.awake.map(({ room }) => (room!.view as Ledger | null)?.notes ?? [])
    await this.until("all see the same ledger", () => new Set(ledgers().map(String)).size === 1)
    const written = new Set(ledgers()[0])
    assert.equal(written.size, ledgers()[0]!.length, "The ledger has a note twice.")
    return this.pupils.flatMap(({ firstSeat, isAwake, name, notes, rollbacks, room }) => {
      if (isAwake) assert.equal(room!.seat, firstSeat, `${name} had seat ${firstSeat}, and now has ${room!.seat}.`)
      const refused = notes.find(({ number, state }) => state === "refused" && written.has(number))
      assert(refused === undefined, `${name}'s note ${refused?.number} was refused, but is in the ledger.`)
      const lost = notes.filter(({ number, state }) => state === "confirmed" && !written.has(number))
      for (const { number, settledAtMs } of lost) {
        assert(mayLose, `${name}'s confirmed note ${number} is lost.`)
        const isTold = rollbacks.some(({ atMs }) => atMs >= settledAtMs)
        assert(isTold || !isAwake, `${name} was not told that note ${number} is lost.`)
      }
      assert(mayLose || rollbacks.length === 0, `${name} was told of a loss: ${JSON.stringify(rollbacks)}`)
      return lost
    })
  }
}

export type Setting<G extends AnyGame> = TabOptions<G> & {
  readonly seed?: number
  /** Whether the meeting server relays frames, as `hostless meet` does. */
  readonly isMeet?: boolean
  readonly hasWitness?: boolean
  readonly trace?: ((line: string) => void) | undefined
}

/** Runs a story. All other settings are passed to each tab's `host`. */
export const inClassroom = <A, G extends AnyGame = typeof ledgerGame>(
  { hasWitness, isMeet, seed = 1, trace, ...options }: Setting<G>,
  story: (classroom: Classroom<G>) => Promise<A>
): Promise<A> => {
  const print = (line: string) => void process.stdout.write(`${line}\n`)
  const world = new World(seed, trace ?? (process.env["TRACE"] === undefined ? undefined : print))
  const rules = options.game ?? ledgerGame as unknown as G
  return world.run(async () => story(new Classroom(world, await internetIn(world, isMeet, hasWitness), rules, options)))
}
