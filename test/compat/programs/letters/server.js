/** Logs each attempt to deliver an effect or a result. With GOLDEN_OUTAGE, all but "stamp" and "jam" fail, and so wait. */
import { defineServer } from "hostless/server"
import { appendFileSync } from "node:fs"

/** @param {unknown} value @param {{ key: string, room: string }} context */
const deliver = (value, { key, room }) => {
  appendFileSync(new URL("deliveries", import.meta.url), `${JSON.stringify({ room, key, value })}\n`)
  if (process.env["GOLDEN_OUTAGE"] === "true" && value !== "stamp" && value !== "jam") {
    throw new Error("The backend is down.")
  }
}

export default defineServer({
  onAuth: ({ token }) => ({ id: `${token}`.toLowerCase(), name: `${token}`, data: "the club" }),
  ...(process.env["GOLDEN_ORDERING"] === "tick" && { onMatchEnd: deliver }),
  onEffect: (effect, context) => {
    deliver(effect, context)
    return `${effect} delivered`
  }
})
