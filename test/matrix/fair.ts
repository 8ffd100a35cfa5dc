/** Stories about fairness: turns, outages, absences, lobbies and results. Each runs on servers and between tabs. */
import assert from "node:assert/strict"
import { isDeepStrictEqual } from "node:util"
import type { ConnectedRoom } from "../../src/browser/client/ConnectedRoom.ts"
import type { GameRoom } from "../../src/browser/client/index.ts"
import { withSource } from "../../src/core/host/faults/Revision.ts"
import {
  type AnyGame,
  game,
  keepsDate,
  move,
  moveForEveryone,
  outOfTurn,
  Schema,
  timer
} from "../../src/entries/games.ts"
import type { World } from "../layers/tab/evenings/World.ts"
import type { Play } from "../mutation/Mutant.ts"
import { failureOf } from "./guests.ts"
import type { JoinOptions } from "./harness/Driver.ts"
import type { Running } from "./harness/Running.ts"
import { modes, type Way } from "./modes.ts"
import { story } from "./ways.ts"

type Page = GameRoom<AnyGame>

const State = Schema.Struct({ log: Schema.Array(Schema.String) })
const setup = () => ({ log: [] })

const until = async (world: World, what: string, holds: () => boolean, withinMs = 30_000) =>
  assert(await world.until(holds, withinMs), `stuck: ${what}`)

const joined = async (running: Running, names: ReadonlyArray<string>, options: JoinOptions = {}) => {
  const pages: Array<Page> = []
  for (const name of names) pages.push(await running.join(name, options) as Page)
  return pages
}

const begin = async (world: World, pages: ReadonlyArray<Page>, stage = "playing") => {
  for (const page of pages) page.setReady()
  await until(world, "the match has not begun", () => pages.every(({ match }) => match!.stage === stage))
}

const started = async (running: Running, world: World, names = ["Ada", "Bo"]) => {
  const pages = await joined(running, names)
  await begin(world, pages)
  return pages
}

const failOver = async (running: Running, room?: string) => {
  await running.killHost(room)
  await running.host(room)
}

const near = (kind: string, actual: number | null, expected: number, marginMs: number) =>
  assert(actual !== null && Math.abs(actual - expected) <= marginMs, `${kind}: ${actual} ms, not ${expected}`)

export const turnsWith = (ms: number, more = {}) =>
  game({
    players: { min: 2, max: 4 },
    turns: { ms },
    State,
    setup,
    moves: {
      take: (state, ctx) => {
        state.log.push(ctx.name)
        ctx.endTurn()
      },
      answer: (state, ctx) => {
        state.log.push("answer")
        ctx.turn(ctx.seat)
      },
      resign: outOfTurn((_, ctx) => ctx.end({ winner: ctx.next(ctx.seat) })),
      say: moveForEveryone(Schema.String, (state, text) => void state.log.push(text))
    },
    onTurnEnd: (state, ctx) => {
      const { grantedMs, waiting } = ctx.currentTurn!
      if (waiting.length > 0) state.log.push(`timeout after ${grantedMs > 0 ? "an outage" : "its time"}`)
    },
    bot: () => ({ move: "take" }),
    absence: "forfeit",
    ...more
  })

const late = "late: The move was made before this turn began."

/** Ends every node of a story between tabs, or else every server. Returns a function that starts them again. */
const blackout = async (running: Running, way: Way, how: "kill" | "stop") => {
  const { nodes } = running
  await running[how](...nodes)
  return async () => {
    await running.start(...nodes)
    if (modes[way].engine !== "tabs") await running.settle()
    return await running.roomOf("Ada") as Page
  }
}

const outage = (how: "kill" | "stop") => (way: Way) =>
  story(way, turnsWith(30_000), null, async (running, world) => {
    const [before] = await started(running, world)
    await world.sleep(20_000)
    near("timer", before!.timeLeft(), 10_000, 300)
    const restart = await blackout(running, way, how)
    await world.sleep(60_000)
    const ada = await restart()
    await until(world, "Ada is not back", () => ada.connection.status === "connected" && ada.seat !== null)
    await world.sleep(500)
    assert.deepEqual(ada.view.log, [], "charged: the turn has timed out during the outage")
    assert(ada.timeLeft()! <= 12_000, `refilled: the turn has ${ada.timeLeft()} ms left`)
    await until(world, "the turn does not end", () => ada.view.log.length > 0)
    assert.deepEqual(ada.view.log, ["timeout after an outage"])
  })

const Lobby = game({
  players: { min: 2, max: 4 },
  Options: Schema.Struct({ stake: Schema.Int, packs: Schema.Array(Schema.String) }),
  defaults: { stake: 1, packs: [] },
  lobby: {
    moves: {
      stake: move(Schema.Int, (_, stake, ctx) => ctx.setOptions({ stake })),
      packs: move(Schema.Array(Schema.String), (_, packs, ctx) => ctx.setOptions({ packs })),
      hurry: (_, ctx) => ctx.after(5_000, "begin")
    },
    timers: { begin: (_, ctx) => ctx.start() }
  },
  shownTimers: ["begin"],
  State,
  setup,
  moves: { win: (_, ctx) => ctx.end({ winner: ctx.seat }) }
})

const Duel = game({
  players: { min: 2, max: 2 },
  State,
  setup,
  moves: { win: (_, ctx) => ctx.end({ winner: ctx.seat }) }
})

const search = { room: undefined, quickMatch: true }

export const everywhere = {
  "a move from a tunnel is late once its turn has timed out": (way) =>
    story(way, turnsWith(4_000), null, async (running, world) => {
      const [ada, bo] = await started(running, world)
      assert.deepEqual([ada!.turn, bo!.turn], [{ seats: [1], mine: true }, { seats: [1], mine: false }])
      assert.equal(await failureOf(bo!.moves.take!()), "refused: It is not your turn.")
      // A tab that is cut off would play on alone, so there the move waits behind a slow link.
      if (modes[way].engine === "tabs") running.narrow("Ada", 0.01)
      else running.cut("Ada")
      const moved = failureOf(ada!.moves.take!())
      await until(world, "the turn has not passed", () => bo!.turn!.mine)
      await bo!.moves.take!()
      await failOver(running)
      running.heal()
      assert.equal(await moved, late, "stale: the move was applied in a later turn")
      assert.deepEqual(bo!.view.log, ["timeout after its time", "Bo"])
    }),

  "a double click answers one question, and a failover makes no move late": (way) =>
    story(way, turnsWith(60_000), null, async (running, world) => {
      const [ada, bo] = await started(running, world)
      const clicks = await Promise.all(
        [ada!.moves.answer!(), ada!.moves.answer!(), ada!.moves.say!("hi")].map(failureOf)
      )
      assert.deepEqual(ada!.view.log, ["answer", "hi"], "stale: the second click has answered too")
      assert.equal(clicks[1], late)
      await running.killHost()
      await ada!.moves.take!()
      await until(world, "the turn has not passed", () => bo!.turn!.mine)
      await ada!.moves.resign!()
      assert.deepEqual([ada!.result?.winner, ada!.turn, ada!.timeLeft()], [2, null, null])
    }),

  "it is nobody's turn until the countdown is over": (way) =>
    story(way, turnsWith(60_000), null, async (running, world) => {
      const pages = await joined(running, ["Ada", "Bo"])
      const [ada] = pages
      await begin(world, pages, "countdown")
      assert.deepEqual(ada!.turn, { seats: [1], mine: false })
      await until(world, "the first turn has not begun", () => ada!.turn!.mine)
      await ada!.moves.take!()
    }),

  "taps during the countdown, or from the last match, do not count": (way) =>
    story(way, Duel, null, async (running, world) => {
      const pages = await joined(running, ["Ada", "Bo"])
      const [ada, bo] = pages
      await begin(world, pages, "countdown")
      const early = failureOf(ada!.moves.win!())
      await failOver(running)
      assert.equal(await early, "late: The move was made before this match began.", "stale: a false start has counted")
      await until(world, "the match has not begun", () => bo!.match!.stage === "playing")
      await bo!.moves.win!()
      assert.deepEqual(bo!.result?.winners, [2])
    }),

  "a crash of all servers neither charges a turn nor refills it": outage("kill"),
  "a restart of all servers neither charges a turn nor refills it": outage("stop"),

  "a failover adds no time to a turn": (way) =>
    story(way, turnsWith(30_000), null, async (running, world) => {
      const [ada] = await started(running, world)
      await world.sleep(20_000)
      const atMs = world.nowMs
      await failOver(running)
      await until(world, "the turn does not end", () => ada!.view.log.length > 0)
      near("refilled", world.nowMs - atMs, 10_000, 1_500)
    }),

  "a phone that is locked for a minute keeps its seat, but not for three": (way) =>
    story(way, Duel, null, async (running, world) => {
      const [, bo] = await started(running, world)
      running.close("Ada")
      await world.sleep(30_000)
      await failOver(running)
      await world.sleep(30_000)
      assert.equal((await running.join("Ada")).seat, 1)
      assert.equal(bo!.result, null)
      running.close("Ada")
      await until(world, "Ada has not forfeited", () => bo!.result !== null, 180_000)
      assert.deepEqual(bo!.result?.winners, [2])
    }),

  "nobody forfeits to an opponent who is away too": (way) =>
    story(way, game({ ...Duel.definition, absenceMs: { match: 10_000 } }), null, async (running, world) => {
      const watcher = await running.join("Sam", { spectate: true }) as Page
      await started(running, world)
      running.close("Ada", "Bo")
      await world.sleep(15_000)
      await failOver(running)
      await world.sleep(10_000)
      assert.equal(watcher.result, null, "forfeited: both players were away")
      await running.join("Ada")
      await world.sleep(3_000)
      assert.equal((await running.join("Bo")).seat, 2, "forfeited: Bo had no time to reconnect")
      running.close("Ada", "Bo")
      await until(world, "the match has not ended", () => watcher.result !== null, 180_000)
      assert.deepEqual(watcher.result?.winners, [], "forfeited: nobody has returned")
    }),

  "a start waits for a player who reloads, but not for long": (way) =>
    story(way, Lobby, null, async (running, world) => {
      const [ada, bo] = await joined(running, ["Ada", "Bo", "Cy", "Di"])
      ada!.setReady()
      bo!.setReady()
      running.close("Cy", "Di")
      await failOver(running)
      await world.sleep(1_500)
      const cy = await running.join("Cy")
      cy.setReady()
      await until(world, "the match has not begun", () => ada!.match!.stage === "playing")
      assert.deepEqual(ada!.match!.players, [1, 2, 3], "missed: the match began without Cy")
    }),

  "new options undo every ready, and a lobby's timer starts the match": (way) =>
    story(way, Lobby, null, async (running, world) => {
      const [ada, bo, cy] = await joined(running, ["Ada", "Bo", "Cy"])
      for (const change of [() => ada!.moves.stake!(100), () => ada!.moves.packs!(["sea", "sky"])]) {
        bo!.setReady()
        await until(world, "Bo is not ready", () => ada!.players[1]!.ready)
        const { options } = ada!
        // Cy's ready is on its way when the options change.
        const changed = change()
        await world.sleep(1)
        cy!.setReady()
        // Cy's page takes a stale ready back by itself, so every view has to be checked.
        const ready = new Set<string>()
        const unsubscribe = ada!.subscribe(() => {
          if (isDeepStrictEqual(ada!.options, options)) return
          for (const player of ada!.players) if (player.ready) ready.add(player.name)
        })
        await changed
        await world.sleep(1_000)
        unsubscribe()
        assert.notDeepEqual(ada!.options, options)
        assert.deepEqual([...ready], [], "unseen: a ready has outlasted its options")
        assert.equal(bo!.match!.ready, false)
      }
      bo!.setReady()
      cy!.setReady()
      await ada!.moves.hurry!()
      await world.sleep(2_000)
      near("timer", ada!.timeLeft("begin"), 3_000, 300)
      await failOver(running)
      await until(world, "the match has not begun", () => ada!.match!.stage === "playing")
      assert.deepEqual([ada!.match!.players, ada!.options], [[2, 3], { stake: 100, packs: ["sea", "sky"] }])
    }),

  "a team's win is final, with its data": (way) => {
    const Teams = game({
      State,
      setup,
      moves: { win: (_, ctx) => ctx.end({ scores: { 1: 5, 2: 3, 3: 5 }, data: { team: "red" } }) }
    })
    return story(way, Teams, null, async (running, world) => {
      const [ada, bo] = await joined(running, ["Ada", "Bo", "Cy"])
      await ada!.moves.win!()
      await failOver(running)
      await running.settle()
      ada!.leave()
      await until(world, "Ada has not left", () => bo!.players.length === 2)
      assert.deepEqual([bo!.result?.winners, bo!.result?.data], [[1, 3], { team: "red" }], "changed: the result")
    })
  },

  "a hidden turn tells each client only whether it may move": (way) => {
    const Night = game({
      players: { min: 3 },
      turns: true,
      Event: Schema.String,
      State,
      setup: (ctx) => {
        ctx.turn([1, 3], { ms: 20_000 })
        return { log: [] }
      },
      moves: {
        bite: (_, ctx) => {
          ctx.announce("bitten", { to: [1, 3] })
          ctx.endTurn()
        }
      },
      onTurnEnd: (_, ctx) => ctx.turn([1, 2, 3], { shown: true }),
      view: () => ({}),
      privateView: () => null
    })
    return story(way, Night, null, async (running, world) => {
      const pages = await started(running, world, ["Ada", "Bo", "Cy"])
      const heard = pages.map(() => [] as Array<unknown>)
      for (const [at, page] of pages.entries()) page.onEvent((event) => heard[at]!.push(event))
      const turns = () => world.sleep(500).then(() => pages.map(({ turn }) => turn))
      const hidden = (...mine: Array<boolean>) => mine.map((one) => ({ seats: null, mine: one }))
      assert.deepEqual(await turns(), hidden(true, false, true), "leaked: the werewolves")
      await pages[0]!.moves.bite!()
      await failOver(running)
      assert.deepEqual(await turns(), hidden(false, false, true))
      await pages[2]!.moves.bite!()
      assert.deepEqual((await turns())[1], { seats: [1, 2, 3], mine: true })
      assert.deepEqual(heard.map(({ length }) => length), [2, 0, 2])
    })
  }
} satisfies Record<string, (way: Way) => Promise<void>>

/** Tabs have no quick match and no unlisted rooms. */
export const onServers = {
  "quick match passes over a room whose winner only looks at the result": (way) =>
    story(way, Duel, null, async (running, world) => {
      const [ada, bo] = await joined(running, ["Ada", "Bo"], search)
      await begin(world, [ada!, bo!])
      await ada!.moves.win!()
      bo!.leave()
      await failOver(running, ada!.id)
      await world.sleep(2_000)
      const [cy] = await joined(running, ["Cy"], search)
      assert.notEqual(cy!.id, ada!.id, "offered: a finished room")
      cy!.leave()
      ada!.setReady()
      await world.sleep(11_000)
      await begin(world, [ada!, ...await joined(running, ["Di"], search)])
    }),

  "an idle searcher blocks nobody": (way) =>
    story(way, Duel, null, async (running, world) => {
      const [ada, ...others] = await joined(running, ["Ada", "Bo", "Cy"], search)
      for (const page of others) page.setReady()
      await failOver(running, ada!.id)
      await until(world, "Bo and Cy do not play", () => others.every(({ match }) => match!.stage === "playing"))
      assert.equal(ada!.match!.stage, "lobby")
    }),

  "a quick match starts without an idle player, who searches again when ready": (way) =>
    story(way, Lobby, null, async (running, world) => {
      const [ada, ...others] = await joined(running, ["Ada", "Bo", "Cy"], search)
      await begin(world, others)
      assert.deepEqual(ada!.match!.players, [2, 3])
      ada!.setReady()
      await until(world, "Ada has not moved on", () => ada!.id !== others[0]!.id && ada!.match!.ready)
    }),

  "a new room with other options is a new room": (way) =>
    story(way, Lobby, null, async (running) => {
      const open = (stake: number) =>
        running.join("Ada", { room: undefined, unlisted: true, options: { stake } }) as Promise<Page>
      const first = await open(5)
      assert.equal((await open(5)).id, first.id)
      const second = await open(7)
      assert.deepEqual([second.id === first.id, second.options.stake], [false, 7])
    })
} satisfies Record<string, (way: Way) => Promise<void>>

const day = 24 * 60 * 60_000

const Auction = game({
  lifetime: { roomMs: 30 * day },
  State,
  setup,
  moves: {
    open: move(Schema.Int, (_, ms, ctx) => {
      ctx.after(ms, "note", { key: "sold", keepsDate: true })
      ctx.after(ms + 1_000, "note", { key: "first" })
      ctx.after(ms + 2_000, "note", { key: "second" })
      ctx.after(ms + 600_000, "note", { key: "later" })
    })
  },
  timers: {
    note: (state, ctx) => void state.log.push(`${ctx.key} ${Math.round(ctx.timeGranted("note", ctx.key) / 5_000) * 5}`)
  }
})

const alone = { nodes: ["server"] }

const close = timer(Schema.String, (state: { log: Array<string> }, lot) => void state.log.push(lot))

const saleWith = (rule: typeof close) =>
  game({
    lifetime: { roomMs: 30 * day },
    State,
    setup,
    moves: {
      open: (_, ctx) => {
        ctx.after(60_000, "close", { arg: "vase" })
        ctx.after(60_000, "remind")
      }
    },
    timers: { close: rule, remind: (state) => void state.log.push("reminder") }
  })

const Kiosk = (ordering: "tick" | "committed") =>
  game({
    ordering,
    State: Schema.Struct({ orders: Schema.Int }),
    Effect: Schema.String,
    setup: () => ({ orders: 0 }),
    moves: {
      order: move(Schema.Int, (state, length, ctx) => {
        state.orders++
        ctx.emit(ctx.name.padEnd(length))
      })
    }
  })

/** The backend fails for Ada alone, who keeps ordering things of this length. */
export const withFailingEffects = (way: Way, length: number): Promise<void> => {
  let isFixed = false
  const onEffect = (name: string): void => {
    if (name.startsWith("Ada") && !isFixed) throw new Error("a bug in onEffect")
  }
  return story(way, Kiosk(modes[way].ordering ?? "tick"), { onEffect }, async (running, world) => {
    const [ada, bo] = await joined(running, ["Ada", "Bo"])
    const orders: Array<Promise<unknown>> = []
    for (let count = 0; count < 270; count++) {
      orders.push(ada!.moves.order!(length))
      await world.sleep(40)
    }
    let isServed = false
    void bo!.moves.order!(1).then(() => isServed = true)
    await until(world, "one player has paused the room", () => isServed, 2_000)
    assert(bo!.view.orders < 100, `${bo!.view.orders} orders`)
    isFixed = true
    await Promise.all(orders)
    await until(world, "the waiting moves were not made", () => bo!.view.orders === 271)
  })
}

export const onRunners = {
  "an edit of the rules keeps a turn and a lobby's timer running": () => {
    const lobby = { timers: { begin: () => {} }, moves: { hurry: (_, ctx) => ctx.after(60_000, "begin") } }
    const edition = (fingerprint: string) =>
      withSource(turnsWith(60_000, { lobby, shownTimers: ["begin"] }), () => ({ digest: fingerprint, fingerprint }))
    return story("runners", edition("a"), null, async (running, world) => {
      await started(running, world)
      await (await running.join("Cy", { room: "lobby" }) as Page).moves.hurry!()
      running.close("Ada", "Bo", "Cy")
      running.release = { ...running.release, game: edition("b") }
      await running.restart("server")
      near("timer", (await running.join("Ada") as Page).timeLeft(), 55_000, 5_000)
      near("timer", (await running.join("Cy", { room: "lobby" }) as Page).timeLeft("begin"), 55_000, 5_000)
    }, alone)
  },

  "a database outage does not run out a turn": () =>
    story("runners", turnsWith(30_000), null, async (running, world) => {
      const [ada, bo] = await started(running, world)
      await world.sleep(15_000)
      running.cut("database")
      await world.sleep(5_000)
      const moved = ada!.moves.take!()
      await world.sleep(90_000)
      running.heal()
      await moved
      assert.deepEqual(ada!.view.log, ["Ada"], "charged: a turn has timed out during the outage")
      await world.sleep(1_000)
      near("timer", bo!.timeLeft(), 29_000, 2_000)
    }),

  "keepsDate in a timer's definition reaches a timer that is already stored": () =>
    story("runners", saleWith(close), null, async (running, world) => {
      await (await running.join("Ada")).moves.open!()
      running.close("Ada")
      await world.sleep(1_000)
      running.kill("server")
      await world.sleep(90_000)
      running.release = { ...running.release, game: saleWith(keepsDate(close)) }
      await running.start("server")
      const ada = await running.join("Ada")
      await world.sleep(1_000)
      assert.deepEqual(ada.view.log, ["vase"])
      await until(world, "the other timer has not run", () => ada.view.log.length === 2, 70_000)
    }, alone),

  "sleep is no outage, but an outage postpones a sleeping room's timers in their order": () =>
    story("runners", Auction, null, async (running, world) => {
      await (await running.join("Ada")).moves.open!(60_000)
      running.close("Ada")
      await world.sleep(50_000)
      assert.equal(await running.isAwake(), false)
      running.kill("server")
      await world.sleep(39_500)
      await running.start("server")
      await world.sleep(3_000)
      // The next process must know of the first outage too.
      await running.restart("server")
      const ada = await running.join("Ada")
      assert.deepEqual(ada.view.log, ["sold 0"], "charged: the timers have run")
      await until(world, "the timers have not run", () => ada.view.log.length === 3, 20_000)
      assert.deepEqual(ada.view.log, ["sold 0", "first 40", "second 40"], "refilled: by more than the outage")
    }, alone)
} satisfies Record<string, () => Promise<void>>

const Chat = game({
  State,
  setup,
  moves: {
    say: moveForEveryone(Schema.String, (state, text, ctx) => {
      state.log.push(`${ctx.account(ctx.seat)?.id ?? "?"}: ${text}`)
      if (text === "spam") ctx.remove(ctx.seat)
    }),
    ban: move(Schema.String, (_, id, ctx) => ctx.remove(id))
  }
})

const accounts = { onAuth: ({ token }: { token: string | null }) => ({ id: token! }) }

const watch = async (running: Running, name: string, options: JoinOptions = {}) => {
  const page = await running.join(name, { spectate: true, token: name, ...options }) as Page
  page.onError(() => {})
  return page
}

export const ofSpectators = {
  "a flood is limited, and the rules remove a spectator who has no account": (way) =>
    story(way, Chat, null, async (running, world) => {
      const [ada] = await joined(running, ["Ada"])
      const sam = await watch(running, "Sam", { token: undefined })
      const results = await Promise.all(Array.from({ length: 200 }, () => failureOf(sam.moves.say!("hi"))))
      assert.equal(results.at(-1), "refused: You are sending too quickly.", "flooded: nothing was refused")
      near("flooded", sam.view.log.length, 25, 5)
      await failOver(running)
      await world.sleep(2_000)
      await Promise.all(["spam", "more"].map((text) => failureOf(sam.moves.say!(text))))
      await until(world, "Sam is still there", () => sam.connection.isRemoved === true)
      await world.sleep(500)
      assert.equal(ada!.view.log.at(-1), "?: spam")
    })
} satisfies Record<string, (way: Way) => Promise<void>>

export const withAccounts = {
  "the rules and the backend ban a spectator's account": (way) =>
    story(way, Chat, accounts, async (running, world) => {
      const ada = await running.join("Ada", { token: "Ada" }) as Page
      const pests = [await watch(running, "Sam"), await watch(running, "Tom")]
      await pests[0]!.moves.say!("hi")
      await ada.moves.ban!("Sam")
      await running.backend().remove("table", "Tom")
      await until(world, "they are still there", () => pests.every(({ connection }) => connection.isRemoved))
      for (const pest of pests) assert.match(await failureOf(pest.moves.say!("again")), /^cancelled/)
      await failOver(running)
      await ada.moves.say!("secret")
      assert.deepEqual(ada.view.log, ["Sam: hi", "Ada: secret"])
      await world.sleep(1_000)
      for (const pest of pests) assert.deepEqual(pest.view.log, ["Sam: hi"], "watched: after the ban")
      assert.match(await failureOf(running.join("Sam")), /^removed/)
      assert.match(await failureOf(running.join("Tom", { token: "Tom" })), /^removed/)
    }),

  "a backend's room can be watched without offering seats": (way) =>
    story(way, Chat, accounts, async (running) => {
      const { id: room } = await running.backend().create({ seats: [{ account: "Ada" }], watchable: true })
      await (await watch(running, "Sam", { room })).moves.say!("hi")
      assert.match(await failureOf(running.join("Tom", { room, token: "Tom" })), /^locked/)
    }),

  "a player's list of rooms says whose turn it is": (way) =>
    story(way, turnsWith(day, { lifetime: { roomMs: 30 * day } }), accounts, async (running, world) => {
      const pages = [await running.join("Ada", { token: "Ada" }), await running.join("Bo", { token: "Bo" })] as Array<
        Page
      >
      await begin(world, pages)
      await pages[0]!.moves.take!()
      await world.sleep(500)
      const lists = await Promise.all(
        pages.map((page) => (page as never as ConnectedRoom).finder.find({ _tag: "own" }))
      )
      assert.deepEqual(lists.map(([room]) => room!.hasTurn), [undefined, true])
    })
} satisfies Record<string, (way: Way) => Promise<void>>

const stories = { ...everywhere, ...onServers, ...ofSpectators }

export interface Scenario {
  readonly way: Way
  readonly title: keyof typeof stories
}

export const tell: Play<Scenario> = ({ title, way }) =>
  stories[title](way).then(() => null, ({ message }: Error) => message)
