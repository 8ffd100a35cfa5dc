import express, { type ErrorRequestHandler, type Router } from "express"
import { type RoomsClient, RoomsFailure } from "hostless/server"
import { accountOf } from "./database.js"
import type game from "./game.js"

const statuses: Record<string, number> = { invalid: 400, "not-found": 404, unavailable: 503 }

const explain: ErrorRequestHandler = (error, _req, res, next) =>
  error instanceof RoomsFailure
    ? res.status(statuses[error.reason] ?? 409).json({ error: error.message, field: error.field })
    : next(error)

export const routes = (rooms: RoomsClient<typeof game>): Router => {
  const players = express.Router().use(async (req, res, next) => {
    res.locals.me = await accountOf(req.get("authorization")?.replace("Bearer ", ""))
    return res.locals.me ? next() : res.sendStatus(401)
  }, express.json({ limit: "2mb" }))

  players.put("/matches/:id", async ({ body, params: { id } }, res) => {
    const seats = [{ account: res.locals.me.id }, { account: body?.opponent }]
    res.json(await rooms.create({ id, seats, options: body?.options, start: true }))
  })
  players.get("/matches", async ({ query }, res) => {
    res.json(await rooms.list({ account: res.locals.me.id, after: query.after?.toString() }))
  })
  players.get("/matches/:id", async ({ params: { id } }, res) => {
    res.json(await rooms.read(id, { player: res.locals.me.id }))
  })

  const staff = express.Router().use((_req, res, next) => res.locals.me.staff ? next() : res.sendStatus(403))

  staff.get("/matches/:id", async ({ params: { id } }, res) => {
    res.json(await rooms.read(id))
  })
  staff.put("/matches/:id/orders/:key", async ({ body, params: { id, key } }, res) => {
    res.json(await rooms.send(id, body, { key }))
  })
  staff.delete("/matches/:id/players/:account", async ({ params: { account, id } }, res) => {
    res.json(await rooms.remove(id, account))
  })
  staff.post("/matches/:id/end", async ({ body, params: { id } }, res) => {
    res.json(await rooms.end(id, { winner: body?.winner }))
  })
  staff.delete("/matches/:id", async ({ params: { id } }, res) => {
    res.json(await rooms.delete(id))
  })
  staff.post("/matches/:id/resume", async ({ body, params: { id } }, res) => {
    res.json(await rooms.resume(id, { state: body?.state }))
  })
  staff.get("/matches/:id/file", async ({ params: { id } }, res) => {
    res.json({ file: await rooms.export(id) })
  })
  staff.put("/matches/:id/file", async ({ body, params: { id } }, res) => {
    res.json(await rooms.import(body?.file, { id }))
  })
  staff.delete("/accounts/:account/matches", async ({ params: { account }, query }, res) => {
    res.json(await rooms.erase(account, { dryRun: query.dryRun !== undefined, force: query.force === "true" }))
  })

  return players.use("/staff", staff).use(explain)
}
