/**
 * Signed-in players who keep moving, and a visitor who keeps loading the page. It runs in a built project, reads one
 * order a line and answers each with a line of JSON.
 */
import { connect } from "hostless/client"
import { createInterface } from "node:readline"
import { setTimeout as sleep } from "node:timers/promises"
import { WebSocket } from "ws"

const [url, key] = process.argv.slice(2)
const [players, problems, loops] = [[], [], []]
let game
let isPlaying = true
let pages = 0

const until = async (holds) => {
  while (!holds()) await sleep(100)
}

const load = async (path, headers) => {
  const response = await fetch(new URL(path, url), { headers })
  if (!response.ok) throw new Error(`${path} answered ${response.status}`)
  return { type: response.headers.get("content-type"), text: await response.text() }
}

const visit = async () => {
  const files = (await load("/")).text.match(/[^"]*assets\/[^"]+/g)
  // A slow phone asks for the scripts a little later.
  await sleep(500)
  for (const path of files) if ((await load(path)).type.includes("html")) throw new Error(`${path} is a page`)
  pages++
}

const repeat = (who, step, pauseMs) =>
  loops.push((async () => {
    for (;;) {
      await sleep(pauseMs)
      if (!isPlaying) return
      await step().catch((error) => problems.push(`${new Date().toISOString()} ${who}: ${error} ${error.cause ?? ""}`))
    }
  })())

class Player {
  sent = 0
  acknowledged = []
  /** Moves that were under way when the page had to reload. They may or may not have arrived. */
  interrupted = []
  longestMs = 0
  items = new Map()

  constructor(name, entry) {
    Object.assign(this, { name, entry })
  }

  async open() {
    const { entry, items, name } = this
    const storage = {
      getItem: (item) => items.get(item) ?? null,
      setItem: (item, value) => items.set(item, value),
      removeItem: (item) => items.delete(item)
    }
    const token = async () => (await load("/token", { cookie: `user=${name}` })).text
    this.room = await connect({ ...entry, game, key, name, storage, token, url, WebSocket, onUpdating: () => {} })
    this.room.onError((error) => error.isOutdated || problems.push(`${name}: ${error}`))
    this.seat ??= this.room.seat
    return this
  }

  get isOutdated() {
    return this.room.connection.status === "outdated"
  }

  async move() {
    const beganMs = performance.now()
    if (this.isOutdated) {
      this.room.close()
      await this.open()
    }
    const [{ room }, number] = [this, ++this.sent]
    const sending = room.view.drawer === this.seat
      ? room.moves.draw({ ink: 0, pen: 0, points: [{ x: number, y: 0 }], continues: false })
      : room.moves.guess(`${number}`)
    await sending.then(() => this.acknowledged.push(number), (error) => {
      if (!error.isOutdated && !this.isOutdated) throw error
      this.interrupted.push(number)
    })
    this.longestMs = Math.max(this.longestMs, performance.now() - beganMs)
  }

  get report() {
    const { acknowledged, interrupted, longestMs, name, room: { seat, view } } = this
    const stored = view.drawer === this.seat
      ? view.strokes.map(({ points }) => points[0].x)
      : view.guesses.filter((guess) => guess.name === name).map(({ text }) => Number(text))
    return { name, firstSeat: this.seat, seat, acknowledged, interrupted, stored, longestMs }
  }
}

const add = async (entry) => players[players.push(await new Player(`p${players.length}`, entry).open()) - 1]

const orders = {
  /** The rules that a page gets when it loads. */
  publish: async (file) => void (game = (await import(file)).default),
  /** Starts a match, and returns its code. */
  table: async (size) => {
    const table = [await add({ unlisted: true })]
    const { code } = await new Promise((offered) => table[0].room.offerCode(offered))
    while (table.length < size) table.push(await add({ code }))
    for (const { room } of table) room.setReady()
    await until(() => table[0].room.view?.phase === "choosing")
    await table[0].room.moves.choose(0)
    await until(() => table.every(({ room }) => room.view?.phase === "drawing"))
    for (const player of table) repeat(player.name, () => player.move(), 3_000 + 100 * player.seat)
    return code
  },
  visit: () => void repeat("a visitor", visit, 250),
  progress: () => ({ moves: players.map(({ acknowledged }) => acknowledged.length), problems }),
  finish: async () => {
    isPlaying = false
    await Promise.all(loops)
    await sleep(2_000)
    return { pages, problems, players: players.map(({ report }) => report) }
  },
  /** Ends the matches. */
  leave: () => players.forEach(({ room }) => room.leave())
}

for await (const line of createInterface({ input: process.stdin })) {
  const [order, argument] = JSON.parse(line)
  console.log(JSON.stringify({ answer: await orders[order](argument) }))
}
