/** What players and the backend saw of a stored game, and the check that any later version still shows it to them. */
import { expect } from "vitest"
import type { Room } from "../../src/browser/client/index.ts"
import { agreed } from "../journeys/process/nodes.ts"
import { type Delivery, type Deployment, until } from "./deployment.ts"

export const seenIn = (ada: Room, bo: Room) => ({
  id: ada.id,
  seats: [ada.seat, bo.seat],
  players: ada.players.map(({ name, seat }) => `${seat} ${name}`),
  options: ada.match?.options ?? null,
  view: ada.view as { readonly lines: ReadonlyArray<string>; readonly count: number }
})

type PromisedRoom = ReturnType<typeof seenIn> & { readonly listing: Awaited<ReturnType<Deployment["roomsOf"]>>[number] }

export interface Promised {
  /** The deadline of the room "due" passes between recording and opening. */
  readonly rooms: ReadonlyArray<PromisedRoom>
  /** The rooms that were deleted or, in 0.4.0, whose rules threw. */
  readonly ended: ReadonlyArray<string>
  /** The room whose rules threw at the answer to the effect "jam". It gets that answer when it resumes. */
  readonly suspended?: string
  /** The effects and results that the backend failed to handle. */
  readonly waiting: ReadonlyArray<Delivery>
}

/** The list of rooms and the details of a match can lag a moment behind the view. */
const lagging = { timeout: 120_000, interval: 250 }

const byId = (a: { readonly id: string }, b: { readonly id: string }): number => a.id < b.id ? -1 : 1

const isReminder = ({ value }: Delivery): boolean => value === "reminder"

/** Both players get their seats back, find every move and each answer once, and can play on. */
const continues = async (
  game: Deployment,
  { listing, ...seen }: PromisedRoom,
  { suspended, waiting }: Promised
): Promise<void> => {
  const { id, view } = seen
  // In a new room, this order would swap their seats.
  const bo = await game.enter("Bo", listing.code === null ? { room: id, create: false } : { code: listing.code })
  const ada = await game.enter("Ada", { room: id, create: false })
  const answers = waiting.flatMap(({ room, value }) =>
    room === id && typeof value === "string" ? `${value} delivered` : []
  )
  if (id === suspended) answers.push("jam delivered")
  const added = id === "due" ? ["time is up", "reminder delivered"] : answers
  const shown = () => until(`${added} in ${id}`, () => added.every((line) => ada.view.lines.includes(line)))
  await shown()
  if (listing.stage !== "over") {
    await bo.moves["act"]!("say more")
    added.push(`${bo.seat}: say more`)
    await shown()
  }
  await expect.poll(() => seenIn(ada, bo), lagging).toEqual({
    ...seen,
    view: { ...view, lines: [...view.lines, ...added] }
  })
}

export interface Opening {
  /** The version of the game that opens the data. */
  readonly version: number
  /** The version that the release was undoing by itself, which now has to be asked for. */
  readonly undoes?: number
}

/** Starts the deployment on stored data, and checks it through the client and the server file alone. */
export const expectKept = async (game: Deployment, { undoes, version }: Opening, promised: Promised): Promise<void> => {
  const { ended, rooms, waiting } = promised
  await game.start(version, game.shape.names, ...undoes === undefined ? [] : ["--undo-version", `${undoes}`])
  if (game.shape.names.length > 1) await game.untilAll("one host", agreed)

  // No client has connected yet, so the storage alone must lead to these rooms.
  const reminders = rooms.filter(({ id }) => id === "due").length
  const delivered = () => game.deliveries().filter((one) => !isReminder(one))
  await until("the waiting effects", () => delivered().length >= waiting.length)
  await until("the deadline of a sleeping room", () => game.deliveries().filter(isReminder).length >= reminders)

  const listings = rooms.map(({ id, listing }) => id === "due" ? { ...listing, deadlineAtMs: null } : listing)
  await expect.poll(async () => (await game.roomsOf("Bo")).toSorted(byId), lagging).toMatchObject(listings.sort(byId))

  await Promise.all(rooms.map((room) => continues(game, room, promised)))
  for (const room of ended) {
    await expect(game.enter("Ada", { room, create: false }), room).rejects.toMatchObject({ reason: "no-room" })
  }
  expect(delivered()).toMatchObject(waiting)
  expect(game.deliveries().filter(isReminder)).toHaveLength(reminders)
  await game.stop("SIGKILL")
}
