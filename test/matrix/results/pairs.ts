/** Plays a match for each pair of the features that can meet in a result, and checks them all with one oracle. */
// oxlint-disable typescript/no-explicit-any -- the rules differ from case to case, and are one line each
import { Schema } from "effect"
import { expect } from "vitest"
import type { GameRoom, MatchEnd } from "../../../src/browser/client/index.ts"
import { game, move, outOfTurn, type PlayerContext } from "../../../src/entries/games.ts"
import type { Play } from "../../mutation/Mutant.ts"
import { codeOf, type Stage, staged } from "../players/stage.ts"

const features = [
  "teams",
  "turns",
  "breaks",
  "parties",
  "ratings",
  "bots",
  "leavers",
  "rematches",
  "rewinding"
] as const
type Has = Partial<Record<typeof features[number], true>>

const Ints = Schema.Record({ key: Schema.String, value: Schema.Int })

/** The best single player is in the worse team, whoever plays with whom. */
const points: Record<string, number> = { Ada: 9, Bo: 8, Cy: 10, Di: 0 }
const names = Object.keys(points)

const anyTime = (has: Has, rule: (state: any, ctx: PlayerContext) => void) =>
  has.turns ?? has.breaks ? outOfTurn(rule) : rule

const rulesFor = (has: Has) =>
  game({
    name: "pairs",
    tickRate: 4,
    players: { min: 4, max: 4 },
    ...(has.teams ?? has.parties ?? has.ratings) &&
      { queue: { rated: has.ratings === true, ...has.teams && { teams: 2 } } },
    ...(has.turns ?? has.breaks) && { turns: true },
    ...has.bots && { bot: ({ seat, view }: any) => seat in view.points ? null : { move: "score", arg: points["Cy"] } },
    ...has.rewinding &&
      {
        step: () => {},
        pauseWhenAway: false,
        rewind: { ms: 1_000, snapBeyond: 5, of: ({ target }: any) => ({ target: [target] }) }
      },
    absenceMs: { match: 1_000 },
    State: Schema.Struct({ points: Ints, order: Schema.Array(Schema.Int), target: Schema.Int }),
    setup: () => ({ points: {}, order: [], target: 0 }),
    moves: {
      score: move(Schema.Int, (state, count, ctx) => {
        state.points[ctx.seat] = count
        state.order.push(ctx.seat)
        if (has.breaks) ctx.turn([], { ms: 500 })
        else if (has.turns) ctx.endTurn()
      }),
      shoot: anyTime(has, (state, ctx) => {
        if (ctx.seen(ctx.seat)["target"]?.[0] === 0) state.target += 100
      }),
      resign: anyTime(has, (_state, ctx) => ctx.resign()),
      whistle: anyTime(has, (_state, ctx) => ctx.end())
    },
    scores: (state) => state.points,
    Saved: Schema.Struct({ wins: Schema.Int, place: Schema.Int }),
    savedDefaults: { wins: 0, place: 0 },
    settle: (saved, { players, winners }, seat) => {
      saved.place = players.find((one) => one.seat === seat)!.place
      if (winners.includes(seat)) saved.wins++
    }
  })

type Page = GameRoom<ReturnType<typeof rulesFor>>
type Pages = Record<string, Page>

const meet = async (stage: Stage, has: Has): Promise<Pages> => {
  const open = (name: string, options: object) => stage.open(name, options) as unknown as Promise<Page>
  const pages: Pages = {}
  for (const [leader, friend] of has.parties ? [["Ada", "Bo"], ["Cy", "Di"]] as const : []) {
    pages[leader] = await open(leader, { party: true })
    pages[friend] = await open(friend, { code: codeOf(pages[leader] as never) })
  }
  const way = has.teams ?? has.parties ?? has.ratings ? { quickMatch: true } : { room: "table" }
  for (const name of names) pages[name] ??= await open(name, way)
  await stage.world.sleep(500)
  return pages
}

/** Who should be placed where, worked out from the points alone. */
const expectedOf = (teams: Record<string, unknown>, exits: Record<string, string>) => {
  const totalOf = (team: unknown) => names.reduce((sum, name) => sum + (teams[name] === team ? points[name]! : 0), 0)
  const totals = [...new Set(names.filter((name) => !(name in exits)).map((name) => teams[name]))].map(totalOf)
  return Object.fromEntries(names.map((name) => {
    const ahead = name in exits ? totals : totals.filter((total) => total > totalOf(teams[name]))
    return [name, { place: ahead.length + 1, exit: exits[name] ?? null }]
  }))
}

const playMatch = async (
  stage: Stage,
  has: Has,
  pages: Pages,
  exits: Record<string, string>,
  ended: Array<MatchEnd>
) => {
  const { Ada: ada, Bo: bo, Cy: cy, Di: di } = pages as Record<string, Page> & Record<"Ada" | "Bo" | "Cy" | "Di", Page>
  for (const page of Object.values(pages)) page.setReady()
  await stage.playing(Object.values(pages) as never)
  const seats = Object.fromEntries(names.map((name) => [name, pages[name]!.seat!]))
  const teamOf = (seat: number) => di.players.find((one) => one.seat === seat)!.team ?? -seat
  const teams = Object.fromEntries(names.map((name) => [name, teamOf(seats[name]!)]))
  const isRated = di.rated
  const before = await Promise.all(names.map((name) => stage.player(name)))

  if (exits["Cy"]) cy.close()
  const scorers = names.filter((name) => exits[name] !== "replaced")
  await Promise.all(scorers.map(async (name) => {
    await stage.until(() => pages[name]!.turn?.mine !== false)
    await pages[name]!.moves.score(points[name]!)
  }))
  await stage.until(() => di.view.order.length === 4)
  if (has.turns ?? has.breaks) {
    await stage.until(() => di.turn!.seats!.length > 0)
    expect(di.turn!.seats, "order").toEqual([di.view.order[0]])
    const [first, second, third] = di.view.order.map(teamOf)
    if (has.teams) expect([first === second, first === third], "order").toEqual([false, true])
  }
  if (has.rewinding) {
    await Promise.all([bo.moves.shoot(), bo.moves.shoot(), di.moves.shoot()])
    expect(di.view.target, "killed again").toBe(100)
  }
  if (exits["Ada"]) await (exits["Ada"] === "left" ? ada.leave() : ada.moves.resign())
  await stage.world.sleep(500)
  if (di.result === null) await di.moves.whistle()
  await stage.world.sleep(1_000)

  const result = di.result!
  const expected = expectedOf(teams, exits)
  const placed = Object.fromEntries(result.players.map(({ exit, name, place }) => [name, { place, exit }]))
  expect(placed, "places").toEqual(expected)
  const winners = names.filter((name) => expected[name]!.place === 1)
  expect(result.winners, "winners").toEqual(winners.map((name) => seats[name]).sort())
  expect([bo.result, result.rated], "pages").toEqual([result, isRated])
  expect(ended.pop(), "onMatchEnd").toMatchObject(result)
  expect((await stage.running.backend().read(di.id)).result, "backend").toMatchObject(result)
  const last = Math.max(...result.players.map(({ place }) => place))
  for (const [at, name] of names.entries()) {
    const { rating, saved } = await stage.player(name)
    const { place, ratingChange } = result.players.find((one) => one.name === name)!
    expect(saved, "saved").toEqual({ wins: before[at]!.saved.wins + Number(winners.includes(name)), place })
    expect(ratingChange, "rating").toBe(isRated ? rating - before[at]!.rating : null)
    if (!isRated) expect(rating, "rating").toBe(before[at]!.rating)
    else if (place === 1) expect(ratingChange, "rating").toBeGreaterThan(0)
    else if (place === last || has.teams) expect(ratingChange, "rating").toBeLessThan(0)
  }
  const changes = result.players.toSorted((a, b) => a.place - b.place).map(({ ratingChange }) => ratingChange ?? 0)
  if (!has.teams) expect(changes, "rating").toEqual(changes.toSorted((a, b) => b - a))
  return isRated
}

const tell = (has: Has): Promise<void> => {
  const ended: Array<MatchEnd> = []
  const hooks = { guests: true, onMatchEnd: (result: MatchEnd) => void ended.push(result) }
  return staged(rulesFor(has), async (stage) => {
    const pages = await meet(stage, has)
    // A player who has left or was replaced is not there for a rematch.
    const lastExits = { ...has.bots && { Cy: "replaced" }, ...has.leavers && { Ada: "left" } }
    const firstExits = has.rematches ? { ...has.leavers && { Ada: "resigned" } } : lastExits
    const isRated = await playMatch(stage, has, pages, firstExits, ended)
    // Without teams, friends are opponents.
    expect(isRated).toBe(has.ratings === true && (has.teams === true || has.parties !== true))
    if (has.rematches) expect(await playMatch(stage, has, pages, lastExits, ended)).toBe(false)
  }, { nodes: ["server"], hooks })
}

const pairs = features.flatMap((one, at) => features.slice(at + 1).map((other) => [one, other]))

export const stories: Record<string, () => Promise<void>> = Object.fromEntries(
  [...pairs, features].map((
    some
  ) => [some.join(" and "), () => tell(Object.fromEntries(some.map((one) => [one, true])))])
)

export const play: Play<string> = (title) => stories[title]!().then(() => null, ({ message }: Error) => message)
