/**
 * Golden data of `programs/dice`. A release plays it and crashes. It then reopens a copy of the storage and plays on,
 * and every later version must play on in exactly the same way: with the same dice, timers and effects.
 */
import { expect } from "vitest"
import type { GameRoom } from "../../src/browser/client/index.ts"
import type { ContextGame } from "../../src/entries/games.ts"
import { agreed, sleep } from "../journeys/process/nodes.ts"
import { type Choice, type Delivery, type Deployment, type Shape, until } from "./deployment.ts"

export type Client = GameRoom<ContextGame>

/** The clients of Ada and Bo in one room. */
type Table = readonly [Client, Client]

export interface Opening {
  /** The version of the game that opens the data. */
  readonly version: number
  readonly undoes?: number
}

export interface DiceStory extends Shape {
  /** What happens last before the crash: an update to version 2, or play without the first of three nodes. */
  readonly ending?: "updated" | "one behind"
  readonly openings: Readonly<Record<string, Opening>>
}

const one = { names: ["one"] }
const three = { names: ["one", "two", "three"], ending: "one behind" } as const
const continued = { continued: { version: 1 } }
const migrated = { migrated: { version: 2 } }
const updated = { ending: "updated", openings: { continued: { version: 2 } } } as const
const undoable = { ...updated, openings: { ...updated.openings, undone: { version: 1, undoes: 2 } } }

export const diceStories: Readonly<Record<string, DiceStory>> = {
  server: { ...one, dice: "tick", ...undoable },
  quorum: { ...three, dice: "tick", args: ["--quorum"], openings: continued },
  voters: { ...three, dice: "tick", runnerAt: "127.3.9.31", openings: migrated },
  postgres: { ...one, dice: "tick", runnerAt: "127.3.9.34", isPostgres: true, ...undoable },
  "committed-servers": { ...three, dice: "committed", ordering: "committed", openings: migrated },
  "committed-runner": { ...one, dice: "committed", ordering: "committed", runnerAt: "127.3.9.35", ...updated },
  "predicted-server": { ...one, dice: "predicted", openings: migrated },
  "predicted-runner": { ...one, dice: "predicted", runnerAt: "127.3.9.36", ...updated }
}

/** With `prediction`, a client gets the whole state, from which this computes the view of `rules.js`. */
const viewOf = ({ view }: Client): Client["view"] =>
  view?.held === undefined ? view : { lines: view.lines ?? view.history, mood: view.mood ?? null, hands: view.hands }

const linesOf = (client: Client): ReadonlyArray<string> => viewOf(client)?.lines ?? []

const shown = (table: Table, text: string): Promise<unknown> =>
  until(
    `"${text}" in ${table[0].id}`,
    () => table.every((client) => linesOf(client).some((line) => line.includes(text)))
  )

const inHours = (ms: number | null): number | null => ms === null ? null : Math.round(ms / 3_600_000)

const seenIn = ([ada, bo]: Table) => ({
  seats: [ada.seat, bo.seat],
  players: ada.players.map(({ name, seat }) => `${seat} ${name}`),
  match: ada.match && { stage: ada.match.stage, options: ada.match.options },
  lobby: ada.lobby ?? null,
  view: viewOf(ada),
  privateViews: [ada.privateView, bo.privateView],
  hoursLeft: ada.match && ["early", "late", 1].map((key) => inHours(ada.timeLeft("bell", key)))
})

/** What the players and the server file saw before the crash. */
export interface Recorded {
  readonly rooms: Readonly<Record<string, ReturnType<typeof seenIn>>>
  /** The effects and results that the backend failed to handle. */
  readonly waiting: ReadonlyArray<Delivery>
  /** Set if the time until the data is opened counts as an outage, after which the timers of "due" depend on the real time. */
  readonly isOutage?: boolean
}

/** A story's JSON file. `playedOn` has the release's result of `playOn` for each opening. */
export interface FrozenDice {
  readonly recorded: Recorded
  readonly playedOn: Readonly<Record<string, unknown>>
}

const enter = async (game: Deployment, name: string, choice: Choice): Promise<Client> => {
  const client = await game.enter(name, choice) as Client
  await until("the details of the match", () => game.shape.dice === "committed" || client.match?.options !== undefined)
  return client
}

const begin = (table: Table): Promise<unknown> =>
  until("the match to begin", () => {
    const stages = table.map(({ match }) => match?.stage ?? "playing")
    if (stages.every((stage) => stage === "lobby" || stage === "over")) table.forEach((client) => client.setReady())
    return stages.every((stage) => stage === "playing")
  })

/** Both players roll. With prediction, Bo also changes his input, for which `step` draws a die. */
const roll = async (game: Deployment, table: Table, word: string): Promise<void> => {
  for (const client of table) await client.moves.roll!(word)
  await shown(table, `${table[1].seat} rolls ${word}`)
  if (game.shape.dice !== "predicted") return
  const input = linesOf(table[1]).length
  table[1].setInput(input)
  await shown(table, `holds ${input} `)
}

const seat = async (game: Deployment, room: string): Promise<Table> => {
  const hasLobby = game.shape.dice !== "committed"
  const ada = await enter(game, "Ada", { room, ...hasLobby && room !== "main" && { options: { sides: 20 } } })
  const bo = await enter(game, "Bo", { room, ...hasLobby && { playerOptions: { piece: "boot" } } })
  if (hasLobby) {
    await bo.moves.team!("red")
    await until("the team", () => ada.lobby.teams[bo.seat!] === "red")
  }
  return [ada, bo]
}

/** In a new room, this order would swap their seats. */
const returnTo = async (game: Deployment, room: string): Promise<Table> => {
  const bo = await enter(game, "Bo", { room, create: false })
  return [await enter(game, "Ada", { room, create: false }), bo]
}

const wind = async (table: Table, hoursByKey: ReadonlyArray<readonly [string | number, number]>): Promise<void> => {
  for (const [key, hours] of hoursByKey) await table[1].moves.wind!({ key, hours })
  await table[1].moves.look!()
  await shown(table, "looks")
}

const gift = (game: Deployment) => game.backend().send("main", "a gift", { key: "gift" })

/** What happens in each room after the first rolls. The data is opened 48 hours later. */
const scripts: Readonly<Record<string, (table: Table, game: Deployment) => Promise<unknown>>> = {
  main: async (table, game) => {
    await table[1].moves.order!("parcel")
    if (game.shape.dice === "committed") return
    await gift(game)
    await wind(table, [["late", 700], [1, 100]])
  },
  asleep: (table) => wind(table, [["late", 700], ["early", 200]]),
  due: (table) => wind(table, [["late", 30], ["early", 20], [1, 300]]),
  over: (table) => table[1].moves.win!().then(() => shown(table, "wins")),
  jammed: async ([ada, bo]) => {
    await bo.moves.jam!()
    await until("the room to be suspended", () => ada.connection.status === "suspended")
  }
}

/** The last line that each room gains by itself, once it is opened with a backend that is up and rules without the bug. */
const awaited: Readonly<Record<string, string>> = {
  main: "parcel delivered",
  due: "late rings",
  jammed: "the jam clears"
}

const untilSettled = async (game: Deployment): Promise<void> => {
  const { names, runnerAt } = game.shape
  if (names.length === 1 || runnerAt !== undefined) return
  await game.untilAll("three voters", (status, all) => agreed(status, all) && status.election.voters.length === 3)
}

/** Plays a story on empty storage, and ends with every process killed. */
export const recordDice = async (game: Deployment, { dice, ending, runnerAt }: DiceStory): Promise<Recorded> => {
  await game.start(1)
  await untilSettled(game)
  const ids = dice === "committed" ? ["main"] : ["lobby", ...Object.keys(scripts)]
  const tables = new Map(
    await Promise.all(ids.map(async (id) => {
      const table = await seat(game, id)
      if (id !== "lobby") {
        await begin(table)
        await roll(game, table, "first")
        await scripts[id]!(table, game)
      }
      return [id, table] as const
    }))
  )
  const rooms = Object.fromEntries([...tables].map(([id, table]) => [id, seenIn(table)]))
  const leave = (id: string): void => tables.get(id)?.forEach((client) => client.close())
  const sleepers = ["asleep", "due"]
  sleepers.forEach(leave)
  await game.untilAll("the rooms to sleep", (status) => status.rooms.every(({ room }) => !sleepers.includes(room)))
  await until("an attempt at the effect and the result", () => game.deliveries().length === (ids.length > 1 ? 2 : 1))

  let main = tables.get("main")!
  if (ending === "updated") {
    ids.forEach(leave)
    await game.stop("SIGTERM")
    await game.start(2)
    main = await returnTo(game, "main")
  } else if (ending === "one behind") {
    await game.stop("SIGKILL", ["one"])
  }
  await roll(game, main, "last")
  const recorded = {
    rooms: { ...rooms, main: seenIn(main) },
    waiting: game.deliveries(),
    isOutage: runnerAt !== undefined
  }
  // A server shows a move before its disk has it.
  await sleep(1_000)
  await game.stop("SIGKILL")
  ids.forEach(leave)
  main.forEach((client) => client.close())
  return recorded
}

/** Returns to a room, starts a match if none is running, and makes more moves. */
export const playOnIn = async (game: Deployment, id: string) => {
  const table = await returnTo(game, id)
  if (id in awaited) await shown(table, awaited[id]!)
  const found = seenIn(table)
  await begin(table)
  await roll(game, table, "again")
  if (game.shape.dice !== "committed") {
    await table[0].moves.look!()
    await shown(table, `${table[0].seat} looks`)
  }
  return { found, playedOn: seenIn(table) }
}

/** Plays on in these rooms of a running deployment, and returns everything that the players and the backend saw. */
export const playOn = async (game: Deployment, { waiting }: Recorded, ids: ReadonlyArray<string>) => {
  // No client has connected yet, so the storage alone must lead to these.
  await until("the waiting effects", () => game.deliveries().length >= waiting.length)
  const rooms = await Promise.all(ids.map(async (id) => [id, await playOnIn(game, id)] as const))
  expect(game.deliveries()).toMatchObject(waiting)
  if (game.shape.dice !== "committed") expect(await gift(game)).toMatchObject({ isRepeat: true })
  return Object.fromEntries(rooms)
}

/** Starts the deployment on stored data, and plays on. Of three nodes, the one that is behind is needed for a majority. */
export const reopen = async (game: Deployment, { undoes, version }: Opening, recorded: Recorded) => {
  const { names, runnerAt } = game.shape
  const undo = undoes === undefined ? [] : ["--undo-version", `${undoes}`]
  const majority = names.filter((name) => name !== "two")
  const hasVoters = names.length > 1 && runnerAt !== undefined
  await game.start(version, hasVoters ? [await game.convert(version, majority)] : majority, ...undo)
  const ids = Object.keys(recorded.rooms).filter((id) => id !== "due" || !recorded.isOutage)
  const rooms = await playOn(game, recorded, ids)
  if (names.includes("two") && !hasVoters) await game.start(version, ["two"])
  await untilSettled(game)
  await game.stop("SIGKILL")
  return rooms
}
