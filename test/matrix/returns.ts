/** Takes one player away at each stage and in each manner, and compares the outcomes with the table in the docs. */
import { Schema } from "effect"
import { strict as assert } from "node:assert"
import { readFileSync } from "node:fs"
import type { ClientError, Room } from "../../src/browser/client/index.ts"
import type { AnyGame } from "../../src/entries/games.ts"
import type { World } from "../layers/tab/evenings/World.ts"
import { gameWith, type State } from "./game.ts"
import type { JoinOptions } from "./harness/Driver.ts"
import type { Running } from "./harness/Running.ts"
import { modes, type Way } from "./modes.ts"
import { accounts, begin, outcomeOf } from "./seats.ts"
import { story } from "./ways.ts"

const [header, , ...rows] = /^\| The player leaves[^]*?\|(?=\n\n)/m.exec(
  readFileSync("docs/reference.md", "utf8")
)![0]
  .split("\n").map((line) => line.split("|").slice(1, -1).map((cell) => cell.trim()))

export const columns: ReadonlyArray<string> = header!.slice(1)
const manners = ["cut", "closed tab", "other device"] as const
const dayMs = 24 * 3_600_000

interface Stage {
  /** How Ada finds a room in which she is alone. Otherwise Bo is with her. */
  readonly finds?: "quickMatch" | "unlisted"
  readonly match?: "playing" | "pending" | "over"
  readonly manners?: ReadonlyArray<typeof manners[number]>
}

const stages: Readonly<Record<string, Stage>> = {
  "While searching": { finds: "quickMatch", manners: ["cut", "closed tab"] },
  "While searching, for another device": { finds: "quickMatch", manners: ["other device"] },
  "In the lobby": {},
  "In the lobby of their own code": { finds: "unlisted" },
  "On their turn": { match: "playing" },
  "With a move pending": { match: "pending" },
  "After the end": { match: "over" }
}

/** Each `pool` of quick match has its own rooms. */
const duelOf = (hasLifetime: boolean): AnyGame =>
  gameWith(["matches", "private views", ...hasLifetime ? ["sleeping" as const] : []], {
    tickRate: 4,
    Options: Schema.Struct({ pool: Schema.Int }),
    defaults: { pool: 0 },
    leave: (state: State, ctx) => state.winner = 3 - ctx.seat
  })

/** Brings Ada to the stage, and returns the steps of her absence. */
const prepare = async (running: Running, world: World, { finds, match }: Stage, manner: string, pool: number) => {
  const [page, opponent] = [`Ada ${pool}`, `Bo ${pool}`]
  const asked: JoinOptions = finds ? { room: undefined, [finds]: true, options: { pool } } : { room: `room-${pool}` }
  const first = await running.join(page, asked)
  const bo = finds ? null : await running.join(opponent, asked)
  if (match !== undefined) await begin(world, first, bo!)
  if (match === "over") await first.moves.win!()
  const { id, privateView, seat } = first
  const again = finds === "unlisted" ? { room: id } : asked
  let [ada, error]: [Room, string | null] = [first, null]
  const failed = ({ reason }: ClientError): void => void (error ??= reason)
  first.onError((one) => manner === "cut" && failed(one))
  let pending: Promise<string> | undefined

  const outcome = async (): Promise<string> => {
    if (error !== null) return error === "no-room" ? "No room" : error
    const isSame = ada.id === id && ada.seat === seat
    const isSent = pending !== undefined && manner === "cut" && isSame
    assert.deepEqual([await pending === "ok", ada.view?.notes ?? []], [isSent, isSent ? [1] : []])
    if (ada.seat === null) return "No seat"
    if (manner === "other device" && first.seat !== null) {
      if (first.id === ada.id) return "Both devices play"
      first.leave()
    }
    if (finds === "quickMatch") {
      const other = await running.join(opponent, asked)
      await world.sleep(3_000)
      return other.id !== ada.id ? "Waits apart" : isSame ? "Same seat" : "Searches again"
    }
    if (match === undefined || match === "over") return isSame ? "Same seat" : "New seat"
    if (!isSame) return ada.view?.winner === bo!.seat ? "Has forfeited" : "New seat"
    assert.deepEqual(ada.privateView, privateView)
    await ada.moves.note!(2)
    return "Plays on"
  }
  return {
    outcome,
    leave: (): void => {
      running.cut(page)
      // A message in a stalled connection would still arrive, so the page sends once it has given that up.
      world.after(4_500, () => {
        if (match !== "pending") return
        pending = outcomeOf(first.moves.note!(1))
        if (manner === "closed tab") running.close(page)
      })
    },
    close: (): void => running.close(page),
    open: (): Promise<unknown> =>
      running.join(manner === "closed tab" ? page : `laptop ${pool}`, { ...again, token: page })
        .then((room) => ada = room, failed)
  }
}

/** Of a day, `runMs` really pass, which outlasts every timeout of these stages. The nodes' clocks skip the rest. */
const tell = (way: Way, column: string, chosen: typeof rows, runMs: number): Promise<void> =>
  story(way, duelOf(column.includes("lifetime")), accounts, async (running, world) => {
    const cells = await Promise.all(
      chosen.flatMap((row) =>
        (stages[row[0]!]!.manners ?? manners).map((manner) => ({ row, manner, stage: stages[row[0]!]! }))
      )
        .map(async (cell, pool) => ({ ...cell, ...await prepare(running, world, cell.stage, cell.manner, pool) }))
    )
    const open = (manner: string) => Promise.all(cells.filter((one) => one.manner === manner).map((one) => one.open()))
    for (const { close, leave, manner, stage } of cells) {
      if (manner === "closed tab" && stage.match !== "pending") close()
      else leave()
    }
    await world.sleep(runMs)
    if (column.includes("day")) { for (const node of running.nodes) world.aheadMs.set(node, dayMs - runMs) }
    await open("other device")
    running.heal()
    await open("closed tab")
    await world.sleep(8_000)
    const found = await Promise.all(cells.map(async (cell) => ({ ...cell, actual: await cell.outcome() })))
    const expected = (row: ReadonlyArray<string>) =>
      row[header!.indexOf(column)]!.split(". Runners: ").at(modes[way].engine === "runners" ? -1 : 0)
    const wrong = found.filter(({ actual, row }) => actual !== expected(row))
    assert.equal(wrong.map(({ actual, manner, row }) => `${row[0]}, ${manner}: ${actual}`).join("\n"), "")
  }, {
    limitMs: runMs + 120_000,
    nodes: modes[way].engine === "runners" ? ["A", "gateway 1", "gateway 2"] : ["A", "B"]
  })

export const checkColumn = async (way: Way, column: string): Promise<void> => {
  assert.deepEqual(rows.map(([stage]) => stage), Object.keys(stages))
  if (column !== "For a day") return tell(way, column, rows, 1_000 * Number(/(\d+) s/.exec(column)?.[1] ?? 90))
  const hasCode = ([stage]: ReadonlyArray<string>): boolean => stages[stage!]!.finds === "unlisted"
  await tell(way, column, rows.filter((row) => !hasCode(row)), 120_000)
  await tell(way, column, rows.filter(hasCode), 1_260_000)
}
