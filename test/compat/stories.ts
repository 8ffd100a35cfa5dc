/** How a release produces the golden data of a published game: sleeping rooms, waiting effects, crashes and updates. */
import { expect } from "vitest"
import type { Room } from "../../src/browser/client/index.ts"
import { saveEveryMs } from "../../src/layers/peer/sleeping/IndexFiles.ts"
import { idOfRoom } from "../../src/protocol/Unlisted.ts"
import { agreed, sleep } from "../journeys/process/nodes.ts"
import { type Choice, type Deployment, type Shape, until } from "./deployment.ts"
import { type Opening, type Promised, seenIn } from "./promised.ts"

export interface Story extends Shape, Opening {
  /** Begins with version 1 running, and ends with every process stopped. */
  readonly record: (game: Deployment) => Promise<Promised>
}

/** The clients of Ada and Bo in one room. */
type Table = readonly [Room, Room]

const move = async ([ada, bo]: Table, ...actions: ReadonlyArray<string>): Promise<void> => {
  for (const action of actions) {
    await bo.moves["act"]!(action)
    const line = action === "order stamp" ? "stamp delivered" : `${bo.seat}: ${action}`
    await until(`Ada to see "${line}"`, () => ada.view.lines.includes(line))
  }
}

/** Seats both players, starts the match if it has not begun, and makes the moves. */
const play = async (game: Deployment, choice: Choice, ...actions: ReadonlyArray<string>): Promise<Table> => {
  const ada = await game.enter("Ada", choice)
  await until("the match to begin", () => {
    if (ada.match?.stage === "lobby") ada.setReady()
    return game.shape.ordering === "committed" || (ada.match?.stage === "playing" && ada.match.options !== undefined)
  })
  const table = [ada, await game.enter("Bo", { room: ada.id })] as const
  await move(table, ...actions)
  return table
}

const close = (tables: ReadonlyArray<Table>): void => tables.flat().forEach((client) => client.close())

const putToSleep = async (game: Deployment, tables: ReadonlyArray<Table>): Promise<void> => {
  close(tables)
  const ids = new Set(tables.map(([ada]) => ada.id))
  await game.untilAll("the rooms to sleep", ({ rooms }) => rooms.every(({ room }) => !ids.has(room)))
}

/** Makes the Raft log so long that it has a snapshot. */
const fillLog = async ([ada]: Table, entries: number): Promise<void> => {
  // A game that ticks acknowledges only at its tick rate, but a runner stores four times as often.
  const delaysMs = ada.match === null ? [0] : [0, 30, 60, 90, 120, 150, 180, 210]
  for (let count = 0; count < entries; count += delaysMs.length) {
    await Promise.all(delaysMs.map((ms) => sleep(ms).then(() => ada.moves["act"]!("count"))))
  }
}

const promisesOf = async (game: Deployment, tables: ReadonlyArray<Table>, effects: number): Promise<Promised> => {
  const waiting = () => game.deliveries().filter(({ value }) => value !== "stamp" && value !== "jam")
  await until("an attempt at each effect", () => waiting().length === effects)
  const own = await game.roomsOf("Bo")
  const rooms = tables.map(([ada, bo]) => ({
    ...seenIn(ada, bo),
    listing: own.find(({ id }) => id === idOfRoom(ada.id))!
  }))
  return { rooms, ended: [], waiting: waiting() }
}

/** A room that the backend has created for both players. */
const arranged = async (game: Deployment): Promise<Table> => {
  const seats = ["Ada", "Bo"].map((name) => ({ account: name.toLowerCase(), name, data: "the club" }))
  const { id } = await game.backend().create({ seats, start: true })
  const table = [await game.enter("Ada", { room: id }), await game.enter("Bo", { room: id })] as const
  await until("the match to begin", () => table.every(({ match }) => match?.stage === "playing"))
  await move(table, "say welcome")
  return table
}

/** Rooms in every condition, and then a crash. A committed game on servers has no backend calls. */
const crash = (logEntries: number) => async (game: Deployment): Promise<Promised> => {
  const isTicking = game.shape.ordering === undefined
  const [main, quick, coded, jammed, ...timed] = await Promise.all([
    play(game, { room: "main" }, "say one", "order stamp", "order parcel"),
    play(game, { quickMatch: true }, "say two", "order flowers"),
    play(game, { unlisted: true }, "say three"),
    play(game, { room: "jammed" }, "say four"),
    ...isTicking
      ? [
        play(game, { room: "won" }, "win"),
        play(game, { room: "asleep", options: { language: "fi" } }, "say five", "wait 30"),
        play(game, { room: "due" }, "wait 1")
      ]
      : []
  ])
  const deleted = isTicking ? [await play(game, { room: "deleted" }, "say six")] : []
  if (isTicking) await putToSleep(game, [coded, ...deleted, ...timed.slice(1)])
  await fillLog(main, logEntries)
  if (isTicking) {
    // The room has slept, so its stored copy must not bring it back.
    close([await play(game, { room: "deleted" })])
    await game.backend().delete("deleted")
    timed.push(await arranged(game))
  }
  await move(jammed, "order jam")
  await until("the room to be suspended", () => jammed[0].connection.status === "suspended")
  const late = await play(game, { room: "late" }, "order card")
  await expect(late[1].moves["act"]!("throw")).rejects.toMatchObject({ reason: "refused" })
  await move(main, "say last")
  const promised = await promisesOf(game, [main, quick, coded, jammed, late, ...timed], isTicking ? 4 : 3)
  await game.stop("SIGKILL")
  return { ...promised, ended: isTicking ? ["deleted"] : [], suspended: "jammed" }
}

/** A clock that is far ahead has expired a sleeping room, so only its copy is left. */
const expire = async (game: Deployment): Promise<Promised> => {
  const table = await play(game, { room: "asleep" }, "say one")
  await putToSleep(game, [table])
  const promised = await promisesOf(game, [table], 0)
  await game.stop("SIGTERM")
  game.setWrongClock()
  await game.start(1)
  const isGone = () => game.backend().read("asleep").then(() => false, ({ reason }) => reason === "not-found")
  await until("the room to expire", isGone)
  await game.stop("SIGTERM")
  return promised
}

/** So many rooms sleep that the server has written its index of them. */
const index = async (game: Deployment): Promise<Promised> => {
  const table = await play(game, { room: "asleep" }, "say one", "wait 30")
  await putToSleep(game, [table])
  for (let count = 0; count < 64; count++) await game.backend().create({ seats: [{ account: "cy" }] })
  await game.untilAll("the rooms to sleep", ({ rooms }) => rooms.every(({ room }) => room === "main"))
  await sleep(2 * saveEveryMs)
  const promised = await promisesOf(game, [table], 0)
  await game.stop("SIGKILL")
  return promised
}

/** A crash just after a deletion, before a snapshot has replaced its entry in the Raft log. */
const deletion = async (game: Deployment): Promise<Promised> => {
  const table = await play(game, { room: "main" }, "say one")
  close([await play(game, { room: "deleted" }, "say two")])
  const promised = await promisesOf(game, [table], 0)
  await game.backend().delete("deleted")
  await game.stop("SIGKILL")
  return { ...promised, ended: ["deleted"] }
}

/** Rules whose `State` rejects a stored room have blocked it. */
const block = async (game: Deployment): Promise<Promised> => {
  const table = await play(game, { room: "spoilt" }, "say spoil")
  const promised = await promisesOf(game, [table], 0)
  await game.stop("SIGKILL")
  close([table])
  game.setBug("state")
  await game.start(1)
  await expect(game.enter("Ada", { room: "spoilt" })).rejects.toMatchObject({ reason: "migration" })
  await game.stop("SIGKILL")
  return promised
}

/** A room with a waiting effect, and two that sleep. */
const beforeUpdate = async (game: Deployment) => {
  const tables = await Promise.all([
    play(game, { room: "main" }, "say one", "order parcel"),
    play(game, { room: "asleep" }, "say two", "wait 30"),
    play(game, { room: "due" }, "wait 1")
  ])
  await putToSleep(game, tables.slice(1))
  return tables
}

/** The first server has version 2 and waits for the others, which have played on and then stopped. */
const rollingUpdate = async (game: Deployment): Promise<Promised> => {
  const tables = await beforeUpdate(game)
  await game.stop("SIGTERM", ["one"])
  await game.start(2, ["one"])
  await move(tables[0], "say meanwhile")
  const promised = await promisesOf(game, tables, 1)
  await game.stop("SIGKILL", ["one"])
  for (const name of ["two", "three"]) await game.stop("SIGTERM", [name])
  return promised
}

/** Stops everything cleanly, and makes a move in one room with version 2. */
const update = async (game: Deployment, tables: ReadonlyArray<Table>, room: string): Promise<Table> => {
  close(tables)
  await game.stop("SIGTERM")
  await game.start(2)
  return play(game, { room }, "say updated")
}

/** One sleeping room has moved to version 2 and sleeps again, and the other has not woken yet. */
const partlyMigrated = async (game: Deployment): Promise<Promised> => {
  const tables = await beforeUpdate(game)
  const moved = await update(game, tables, "asleep")
  await putToSleep(game, [moved])
  const promised = await promisesOf(game, [tables[0], moved, tables[2]], 1)
  await game.stop("SIGKILL")
  return promised
}

/** Version 2 has run and stopped, and only the first process has returned to version 1. */
const undo = async (game: Deployment): Promise<Promised> => {
  const table = await play(game, { room: "main" }, "say one", "order parcel")
  let promised = await promisesOf(game, [table], 1)
  close([await update(game, [table], "main")])
  await game.stop("SIGTERM")
  await game.start(1, ["one"], "--undo-version", "2")
  if (game.shape.runnerAt !== undefined) {
    promised = await promisesOf(game, [await play(game, { room: "main" }, "say again")], 1)
  }
  await game.stop("SIGKILL")
  return promised
}

/** All voters have crashed, and these have run version 2 since. A majority of them migrates the match. */
const committedUpdate = (updated: ReadonlyArray<string>) => async (game: Deployment): Promise<Promised> => {
  const hasMajority = updated.length > 1
  const table = await play(game, { room: "main" }, "say one", "order parcel")
  let promised = await promisesOf(game, [table], 1)
  await game.stop("SIGKILL")
  close([table])
  await game.start(2, updated)
  if (hasMajority) promised = await promisesOf(game, [await play(game, { room: "main" }, "say updated")], 1)
  else await game.untilAll("the old log to be copied", ({ uptimeMs }) => uptimeMs > 5_000)
  await game.stop("SIGKILL")
  return promised
}

const [one, three] = [{ names: ["one"] }, { names: ["one", "two", "three"] }]
const ordering = "committed"

export const stories: Readonly<Record<string, Story>> = {
  "server-crashed": { ...one, version: 1, record: crash(0) },
  "server-partly-migrated": { ...one, version: 2, record: partlyMigrated },
  "server-expired": { ...one, version: 1, record: expire },
  "server-indexed": { ...one, version: 1, record: index },
  "server-blocked": { ...one, version: 1, record: block },
  "servers-updating": { ...three, args: ["--quorum"], version: 2, record: rollingUpdate },
  "servers-undoing": { names: ["one", "two"], version: 1, undoes: 2, record: undo },
  "committed-crashed": { ...one, ordering, version: 1, record: crash(1_100) },
  "committed-minority-updated": { ...three, ordering, version: 2, record: committedUpdate(["three"]) },
  "committed-majority-updated": { ...three, ordering, version: 2, record: committedUpdate(["two", "three"]) },
  "runner-crashed": { ...one, runnerAt: "127.3.9.21", version: 1, record: crash(3_200) },
  "runner-partly-migrated": { ...one, runnerAt: "127.3.9.22", version: 2, record: partlyMigrated },
  "runner-undone": { ...one, runnerAt: "127.3.9.23", version: 1, record: undo },
  "runner-deleting": { ...one, runnerAt: "127.3.9.27", version: 1, record: deletion },
  "runner-expired": { ...one, runnerAt: "127.3.9.26", version: 1, record: expire },
  "postgres-crashed": { ...one, runnerAt: "127.3.9.24", isPostgres: true, version: 1, record: crash(0) },
  "postgres-partly-migrated": { ...one, runnerAt: "127.3.9.25", isPostgres: true, version: 2, record: partlyMigrated }
}

/** Plays a story on empty storage. */
export const record = async (game: Deployment, story: Story): Promise<Promised> => {
  await game.start(1)
  if (story.names.length > 1) await game.untilAll("one host", agreed)
  if (story.names.length > 2) await game.untilAll("three voters", ({ election }) => election.voters.length === 3)
  return story.record(game)
}
