import { game, Schema } from "hostless/games"
import { connectRooms, defineServer, RoomsFailure } from "hostless/server"

declare const order: { readonly id: string }
declare const refund: (order: unknown, reason: string) => Promise<void>
declare const tournament: {
  nextMatch(after: string, result: unknown): Promise<{ id: string; accounts: Array<string> }>
}

const Chess = game({
  State: Schema.Struct({ hints: Schema.Int }),
  Command: Schema.Struct({ hints: Schema.Int }),
  setup: () => ({ hints: 0 }),
  onCommand: (state, { hints }) => {
    state.hints += hints
  }
})

const rooms = connectRooms<typeof Chess>({ url: "http://127.0.0.1:8080/", token: process.env["GAME_BACKEND_TOKEN"]! })

const { id } = await rooms.create({ seats: [{ account: "u17", name: "Ada" }, { account: "u42", name: "Bo" }] })
await rooms.send(id, { hints: 3 }, { key: order.id })
console.log((await rooms.read(id)).state.hints)

// @ts-expect-error -- commands are checked against the game's schema
await rooms.send(id, { hints: "3" }, { key: order.id })

try {
  await rooms.send(id, { hints: 3 }, { key: order.id })
} catch (error) {
  if (error instanceof RoomsFailure && error.reason === "refused") await refund(order, error.message)
  else throw error
}

export default defineServer({
  onMatchEnd: async (result, context) => {
    const next = await tournament.nextMatch(context.room, result)
    await context.rooms.create({ id: next.id, seats: next.accounts.map((account) => ({ account })) })
  }
})
