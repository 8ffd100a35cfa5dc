import { defineServer } from "hostless/server"

declare const database: { query(text: string, values: Array<unknown>): Promise<unknown> }

export default defineServer({
  onUndo: async ({ room, rounds }) => {
    await database.query("DELETE FROM results WHERE room = $1 AND round = ANY($2)", [room, rounds])
  }
})
