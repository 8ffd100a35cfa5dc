/** The players, in a process of their own. It does what `run.mjs` asks, and answers when that is done. */
import { setTimeout as sleep } from "node:timers/promises"

const [url, colyseusPlayers] = process.argv.slice(2)
const withinMs = 60_000

/** A server must not look cheap because it has lost players or moves. */
const troubles = []
const onTrouble = (trouble) => void troubles.push(`${trouble}`)

const hostlessRooms = async () => {
  const [{ connect }, { ParkableSocket }, { default: game }] = await Promise.all(
    ["hostless/client", "./parking.mjs", "./game.mjs"].map((name) => import(name))
  )
  const begin = (room) =>
    new Promise((done) => {
      const stop = room.subscribe(() => {
        if (room.match?.stage !== "playing") return
        stop()
        clearTimeout(timer)
        done()
      })
      const report = () => onTrouble(`a match has not begun: ${JSON.stringify([room.connection, room.match])}`)
      const timer = setTimeout(report, withinMs / 2)
      room.setReady(true)
    })
  let count = 0
  // A few at a time, so that players arrive no faster than the server admits them.
  const doors = Array.from({ length: 8 }, () => Promise.resolve())
  const seatBoth = async (
    options
  ) => [await connect({ ...options, name: "Ada" }), await connect({ ...options, name: "Bo" })]
  return async () => {
    const sockets = []
    const WebSocket = function(...given) {
      return sockets[sockets.length] = new ParkableSocket(...given)
    }
    const options = { game, url, WebSocket, room: `room-${++count}`, roomList: false, timeoutMs: withinMs }
    const door = count % doors.length
    const players = await (doors[door] = doors[door].then(() => seatBoth(options)))
    for (const room of players) room.onError((error) => error.reason === "closed" || onTrouble(error))
    if (game.match !== undefined) await Promise.all(players.map(begin))
    const watching = players.map((room) =>
      room.subscribe(() => room.connection.status === "connected" || onTrouble(`a player is ${room.connection.status}`))
    )
    return {
      move: (cell) => players[0].moves.mark(cell),
      park: () => {
        for (const stop of watching) stop()
        for (const socket of sockets) if (socket.readyState === socket.OPEN) socket.park(onTrouble)
        for (const room of players) room.close()
      },
      close: async () => {
        for (const stop of watching) stop()
        await players[0].moves.close()
        for (const room of players) room.close()
      }
    }
  }
}

const open = colyseusPlayers ? (await import(colyseusPlayers)).roomsAt(url, onTrouble) : await hostlessRooms()
const rooms = []
let turn = 0

const tasks = {
  open: async () => rooms.push(await open()),
  park: async () => (await open()).park(),
  move: () => rooms[++turn % rooms.length].move(turn % 64),
  close: () => rooms.pop().close(),
  match: async () => {
    const room = await open()
    await room.move(0)
    await room.close()
  }
}

const inTime = async (task) => {
  const late = new AbortController()
  const timeout = sleep(withinMs, null, late).then(() => onTrouble(`"${task}" took more than ${withinMs} ms`), () => {})
  await Promise.race([tasks[task](), timeout]).finally(() => late.abort())
}

/** Starts `perSecond` tasks a second, and slows down only if `pendingMax` are unfinished. */
process.on("message", async ({ count, pendingMax, perSecond, task }) => {
  const pending = new Set()
  const beganMs = performance.now()
  for (let number = 0; number < count && troubles.length === 0; number++) {
    const earlyMs = beganMs + 1_000 * number / perSecond - performance.now()
    if (earlyMs > 0) await sleep(earlyMs)
    if (pending.size >= pendingMax) await Promise.race(pending)
    const running = inTime(task).catch(onTrouble).finally(() => pending.delete(running))
    pending.add(running)
  }
  await Promise.all(pending)
  process.send({ troubles: troubles.splice(0) })
})
process.on("disconnect", () => process.exit())
process.send("ready")
