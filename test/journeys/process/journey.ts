/** The steps of a journey: players use the public client while real processes die, and every move must count once. */
import { pathToFileURL } from "node:url"
import { assert, onTestFinished } from "vitest"
import { WebSocket } from "ws"
import { type ClientError, connect, type Room } from "../../../src/browser/client/index.ts"
import { type notebook, type Notes, refusalOf } from "../../layers/hosting/actions/notebook.ts"
import { checkpoint, type Deployment } from "./deployments.ts"
import { eventually, sleep } from "./nodes.ts"

type Notebook = ReturnType<typeof notebook>

const timeoutMs = 60_000

const until = (what: string, holds: () => boolean) =>
  eventually(what, async () => holds() || null, { everyMs: 10, timeoutMs })

/** Seats three players, who are spread over all endpoints. Where the host is an endpoint, one loses their connection. */
export const beginJourney = async ({ gameFile, host, machines, pages, ready }: Deployment) => {
  const game: Notebook = (await import(pathToFileURL(gameFile).href)).default
  const enter = async (url: () => ReadonlyArray<string>, spectate: boolean): Promise<Room<Notebook>> => {
    const room = await connect({ game, url, spectate, timeoutMs, WebSocket: WebSocket as never })
    onTestFinished(room.close)
    return room
  }
  const players = await Promise.all([0, 1, 2].map(async (at) => {
    const room = await enter(() => pages().length === 0 ? [] : [pages()[at % pages().length]!], false)
    return { room, seat: room.seat!, results: new Map<number, string>() }
  }))
  const sent: Array<number> = []

  /** Each player sends ten notes, spread over two ticks, without waiting for the results. */
  const send = async (): Promise<void> => {
    for (let count = 0; count < 10; count++) {
      await sleep(20)
      const note = sent.push(sent.length + 1)
      for (const { results, room } of players) {
        room.moves.write({ note }).then(
          () => results.set(note, "applied"),
          ({ reason }: ClientError) => results.set(note, reason)
        )
      }
    }
  }

  /** Every move is acknowledged, and a new spectator at each endpoint sees it once and in order. */
  const check = async (): Promise<void> => {
    await until("the result of every move", () => players.every(({ results }) => results.size === sent.length))
    const applied = sent.filter((note) => refusalOf(note) === null)
    const verdicts = sent.map((note) => applied.includes(note) ? "applied" : "refused")
    for (const { results } of players) assert.deepEqual(sent.map((note) => results.get(note)), verdicts)
    const expected: Notes = Object.fromEntries(players.map(({ seat }) => [seat, applied]))
    for (const page of pages()) {
      const room = await enter(() => [page], true)
      await until("the last move", () => players.every(({ seat }) => room.view[seat]?.includes(applied.at(-1)!)))
      assert.deepEqual(room.view, expected, page)
      room.close()
    }
  }

  const play = () => send().then(check)
  await play()

  return {
    /** Kills the host with moves in flight, plays on without it, and restarts it. */
    loseHost: async (): Promise<void> => {
      await ready()
      const machine = await host()
      await send()
      await machine.node.kill()
      await play()
      await machine.start()
      await ready()
      await play()
    },

    /** Runners acknowledge a move before they store it. They deliver an effect only afterwards. */
    untilStored: async (): Promise<void> => {
      await players[0]!.room.moves.write({ note: checkpoint.note })
      await until("the checkpoint", () => machines.some(({ node }) => node.stderr.includes(checkpoint.line)))
    },

    /** Kills every process, so that only the storage holds the match. The same clients then play on in their seats. */
    loseAll: async (meanwhile?: () => Promise<unknown>): Promise<void> => {
      await Promise.all(machines.map(({ node }) => node.kill()))
      await meanwhile?.()
      await Promise.all(machines.map((machine) => machine.start()))
      await ready()
      await until("the players to reconnect", () => players.every(({ room }) => room.connection.status === "connected"))
      await play()
    }
  }
}

/** A slow failover or restart must not cost a player their seat. */
export const keptSeats = { HOSTLESS_SEAT_KEPT_MS: "600000" }
