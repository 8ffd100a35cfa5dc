/** The example of docs/attach.md, installed from the packed package and built as that page says. */
import { randomUUID } from "node:crypto"
import { cpSync, readFileSync, renameSync } from "node:fs"
import { join } from "node:path"
import { beforeAll, describe, expect, onTestFinished, test } from "vitest"
import { WebSocket } from "ws"
import { connect } from "../../../dist/browser/client/index.js"
import { complete, pack, quietly, root, sharedDirectory } from "../process/commands.ts"
import { eventually, Lan, Run } from "../process/nodes.ts"
import { compile, examples, install } from "../process/packedProject.ts"
import { hasPostgres, postgres, session } from "../process/postgres.ts"
import { browsing } from "./browsing.ts"

const key = "0123456789abcdef".repeat(2)

describe.skipIf(!hasPostgres)("correspondence chess in Express (needs PostgreSQL)", () => {
  const { open } = browsing({ webgl: false })
  const directory = sharedDirectory()
  const project = join(directory, "chess")
  beforeAll(async () => {
    renameSync(await pack(directory, "--ignore-scripts"), join(directory, "hostless.tgz"))
    cpSync(join(examples, "chess"), project, { recursive: true })
    await install(project, "attach.md")
    for (const line of readFileSync(join(root, "docs/attach.md"), "utf8").match(/^npx .+/gm)!) {
      await complete(project, ...line.split(" "))
    }
    await complete(project, "npm", "pkg", "set", "type=module")
    await complete(project, "npm", ...quietly, "--save-dev", "@types/express", "@types/pg")
    await compile(project)
  }, 900_000)

  test("does each task with one call, and survives a crash and a restart", async () => {
    const [lan, database] = [new Lan(), await postgres()]
    const ip = lan.nextAddress()
    const start = async (port: number) => {
      const env = { DATABASE_URL: database.url, GAME_KEY: key, GAME_IP: ip, HOST: ip, PORT: `${port}` }
      const run = new Run(["server.mjs"], { ...env, PGCONNECT_TIMEOUT: "30" }, ["env", "-C", project, process.execPath])
      await run.firstLine()
      return { run, origin: `http://${ip}:${port}` }
    }
    let server = await start(3000)
    const sql = await session(database.url)
    await sql("INSERT INTO accounts VALUES ('ada', 'ada', false), ('bo', 'bo', false), ('eve', 'eve', true)")
    const call = async (token: string, route: string, body?: object, status = 200) => {
      const [method, path] = route.split(" ")
      const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" }
      const response = await fetch(`${server.origin}/api${path}`, { method, headers, body: JSON.stringify(body) })
      const text = await response.text()
      expect(response.status, `${route}: ${text}\n${server.run.stderr}`).toBe(status)
      return text.startsWith("{") ? JSON.parse(text) : text
    }
    const winnersOf = (id: string) =>
      eventually("the result", async () => {
        const rows = await sql(`SELECT winner FROM results WHERE match = '${id}'`)
        return rows.length === 0 ? null : rows.map(({ winner }) => winner)
      })

    const [id, copy, cheated] = [randomUUID(), randomUUID(), randomUUID()]
    const challenge = () => call("ada", `PUT /matches/${id}`, { opponent: "bo", options: { daysPerMove: 7 } })
    await challenge()
    expect(await challenge()).toEqual({ id, isRepeat: true })
    expect(await call("ada", `PUT /matches/${cheated}`, {}, 400)).toMatchObject({ field: "seats.1.account" })
    await call("ada", `GET /staff/matches/${id}`, undefined, 403)

    const { errors, page } = await open("about:blank")
    page.once("dialog", (dialog) => dialog.accept("ada"))
    await page.goto(`${server.origin}/?match=${id}`)
    await page.getByText("R  N  B  Q").waitFor()
    await page.getByLabel("Your move").fill("f3")
    await page.keyboard.press("Enter")
    await page.getByText("Saved.").waitFor()
    expect(errors).toEqual([])
    await page.close()
    await eventually(
      "Bo's turn",
      async () => (await call("bo", "GET /matches")).rooms[0]?.players[1].hasTurn || null
    )
    expect((await call("bo", `GET /matches/${id}`)).view.moves).toEqual(["f3"])

    const second = await start(3001)
    const { default: game } = await import(join(project, "game.js"))
    const { url } = await (await fetch(`${server.origin}/settings`)).json()
    const enter = async (token: string) => {
      const room = await connect({ game, url: [server.origin + url, second.origin + url], room: id, token, WebSocket })
      onTestFinished(() => room.close())
      return room
    }
    const [ada, bo] = [await enter("ada"), await enter("bo")]
    await expect(enter("eve")).rejects.toThrow()
    await expect(bo.moves.play("Ke2")).rejects.toThrow("not legal")
    await bo.moves.play("e5")
    const order = () => call("eve", `PUT /staff/matches/${id}/orders/1`, { account: "bo", extraDays: 2 })
    await Promise.all([order(), order()])

    await server.run.kill()
    server = second
    await ada.moves.play("g4")
    expect(await order()).toEqual({ id, isRepeat: true })
    const { options, state } = await call("eve", `GET /staff/matches/${id}`)
    expect(state).toMatchObject({ moves: ["f3", "e5", "g4"], extraDays: { 2: 2 } })
    expect(options).toEqual({ daysPerMove: 7 })
    const exported = await call("eve", `GET /staff/matches/${id}/file`)

    server = await start(3000)
    second.run.signal("SIGTERM")
    expect(await second.run.end(60_000)).toEqual({ code: 0, signal: null })
    expect(second.run.stdout).toBe("Listening.\n")
    expect(second.run.stderr).toContain("backend call")
    await bo.moves.play("Qh4#")
    expect(await winnersOf(id)).toEqual(["bo"])

    await call("eve", `PUT /staff/matches/${copy}/file`, exported)
    expect((await call("eve", `GET /staff/matches/${copy}`)).state).toEqual(state)
    expect(await call("eve", `POST /staff/matches/${copy}/resume`)).toEqual({ id: copy, isRepeat: true })
    await call("eve", `POST /staff/matches/${copy}/end`, { winner: "ada" })
    expect(await winnersOf(copy)).toEqual(["ada"])
    await call("eve", `DELETE /staff/matches/${copy}`)
    await call("eve", `GET /staff/matches/${copy}`, undefined, 404)

    await call("ada", `PUT /matches/${cheated}`, { opponent: "bo" })
    await call("eve", `DELETE /staff/matches/${cheated}/players/ada`)
    expect(await winnersOf(cheated)).toEqual(["bo"])

    const { rooms } = await call("eve", "DELETE /staff/accounts/ada/matches?dryRun")
    expect(rooms.map((room: { id: string }) => room.id).sort()).toEqual([id, cheated].sort())
    await call("eve", "DELETE /staff/accounts/ada/matches?force=true")
    expect(await call("bo", "GET /matches")).toEqual({ rooms: [], next: null })
  })
})
