/**
 * The steps of one round through each interface, as `[name, times, step]`. Each step runs in all matches at once, and gets the
 * match's number and its own. This file runs inside the project, so that it imports `hostless` as a user does.
 */
import { authHeaders, connect, listReplays, loadLeaderboard, loadPlayer } from "hostless/client"
import { connectRooms } from "hostless/server"
import assert from "node:assert/strict"
import { randomBytes } from "node:crypto"
import { on, once } from "node:events"
import game from "./game.mjs"

const hex = () => randomBytes(16).toString("hex")
const pieceFor = (count) => count * 7_919 % Number(process.env.OBJECTS)

/** The queue decides who meets whom, so the players are sorted into their matches afterwards. */
const queueOf = (search, roomOf) => {
  const players = []
  return {
    find: async () => players.push(...await Promise.all([search(), search()])),
    playersOf: (match) => [...Map.groupBy(players, roomOf).values()][match].toSorted((a, b) => a.seat - b.seat)
  }
}

const until = async (room, holds) => {
  const { promise, resolve } = Promise.withResolvers()
  const unsubscribe = room.subscribe(() => holds(room) && resolve())
  if (!holds(room)) await promise
  unsubscribe()
}

const client = ({ key, settled, url, WebSocket }) => {
  const { find, playersOf } = queueOf(async () => {
    const items = new Map()
    const storage = { getItem: (name) => items.get(name) ?? null, setItem: (name, text) => void items.set(name, text) }
    const guest = { game, url, key, WebSocket, storage }
    const room = await connect({ ...guest, quickMatch: true, roomList: false, timeoutMs: 120_000 })
    room.setReady()
    await until(room, ({ match }) => match?.stage === "playing")
    return { guest, room, seat: room.seat }
  }, ({ room }) => room.id)
  const guestOf = (match) => playersOf(match)[0].guest
  const inTurn = async (match, count) => {
    const { room } = playersOf(match)[count % 2]
    await until(room, ({ turn }) => turn.mine)
    return room
  }
  const replays = []
  const board = async (match, options) =>
    assert.ok((await loadLeaderboard({ ...guestOf(match), board: "wins", limit: 10, ...options })).entries.length > 0)
  return [
    ["Two new guests start a rated match", 1, find],
    ["A move", 100, async (match, count) => (await inTurn(match, count)).moves.go(pieceFor(count))],
    ["The match ends and is settled", 1, async (match) => {
      const room = await inTurn(match, 0)
      await Promise.all([settled(room.id), room.moves.win()])
    }],
    ["Read a player", 10, async (match) => assert.equal((await loadPlayer(guestOf(match))).saved.wins, 1)],
    ["Read the top ten", 10, (match) => board(match, {})],
    ["Read a player's neighbours", 10, (match) => board(match, { aroundMe: true })],
    ["Call a route as a guest", 10, async (match) => {
      const response = await fetch(`${url}api/game/wins`, { headers: await authHeaders(guestOf(match)) })
      assert.equal(await response.json(), 1)
    }],
    ["List a player's replays", 10, async (match) => assert.equal((await listReplays(guestOf(match))).length, 1)],
    ["Open a replay", 1, async (match) => {
      replays[match] = await connect({ ...guestOf(match), replay: playersOf(match)[0].room.result.replay })
      replays[match].pause()
    }],
    ["Both players leave", 1, (match) => {
      replays[match].close()
      return Promise.all(playersOf(match).map(({ room }) => room.leave()))
    }]
  ]
}

const json = (patches) => ({ key, settled, url, WebSocket }) => {
  const { find, playersOf } = queueOf(async () => {
    const socket = new WebSocket(`${url.replace("http", "ws")}session?json=1`, { headers: { "hostless-key": key } })
    const messages = on(socket, "message")
    const send = (message) => socket.send(JSON.stringify(message))
    const state = {}
    /** Keeps the few fields that the benchmark needs. */
    const read = async (holds) => {
      for (;;) {
        const message = JSON.parse((await messages.next()).value[0])
        Object.assign(state, message.state)
        for (const { path, value } of message.patch ?? []) {
          const [, name, member] = path.split("/")
          if (member === undefined) state[name] = value
          else if (name === "match" || name === "turn") state[name][member] = value
        }
        if (holds(message)) return message
        assert.ok(message.type !== "end" && message.type !== "error", JSON.stringify(message))
      }
    }
    await once(socket, "open")
    send({ type: "join", seatToken: hex(), clientId: hex(), token: `guest:${hex()}`, quickMatch: true, patches })
    send({ type: "ready", ready: true })
    await read(() => state.match?.stage === "playing")
    let number = 0
    const move = async (action) => {
      if (!state.turn.mine) await read(() => state.turn.mine)
      send({ type: "actions", number: ++number, since: state.seq, actions: [action] })
      assert.deepEqual((await read(({ type }) => type === "results")).results, [{ status: "applied" }])
    }
    const leave = () => {
      send({ type: "leave" })
      return read(({ type }) => type === "end")
    }
    return { leave, move, room: state.room, seat: state.seat }
  }, ({ room }) => room)
  return [
    ["Two new guests start a rated match", 1, find],
    ["A move", 100, (match, count) => playersOf(match)[count % 2].move({ move: "go", arg: pieceFor(count) })],
    ["The match ends and is settled", 1, (match) => {
      const [{ move, room }] = playersOf(match)
      return Promise.all([settled(room), move({ move: "win" })])
    }],
    ["Both players leave", 1, (match) => Promise.all(playersOf(match).map(({ leave }) => leave()))]
  ]
}

const backend = ({ settled, token, url }) => {
  const rooms = connectRooms({ url, token })
  const made = []
  return [
    ["Create a match", 1, async (match) => {
      const account = hex()
      made[match] = { account, ...await rooms.create({ seats: [{ account }, { account: hex() }], start: true }) }
    }],
    ["Send a command", 20, (match, count) => rooms.send(made[match].id, pieceFor(count), { key: `${count}` })],
    ["Read the state", 10, (match) => rooms.read(made[match].id)],
    ["List an account's rooms", 10, async (match) => {
      assert.equal((await rooms.list({ account: made[match].account })).rooms.length, 1)
    }],
    ["The match ends and is settled", 1, (match) => {
      const { account, id } = made[match]
      return Promise.all([settled(id), rooms.end(id, { winner: account })])
    }],
    ["Delete it", 1, (match) => rooms.delete(made[match].id)]
  ]
}

export const interfaces = { client, "JSON with patches": json(true), "JSON": json(false), backend }
