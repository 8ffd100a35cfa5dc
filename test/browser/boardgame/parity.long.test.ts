/** The same requests go to boardgame.io's own `Master` and to hostless, which must accept and show the same. */
// oxlint-disable typescript/no-explicit-any -- The test handles the states of any game.
import type { State } from "boardgame.io"
import { createMatch, getFilterPlayerView, ProcessGameConfig, Sync } from "boardgame.io/internal"
import { Master } from "boardgame.io/master"
import { afterEach, assert, beforeEach, test, vi } from "vitest"
import { fromBoardgameIO } from "../../../src/browser/boardgame/index.ts"
import type { Request } from "../../../src/browser/boardgame/Match.ts"
import { testRoom } from "../../../src/tools/testkit/index.ts"
import { fc } from "../../setup/chance.ts"
import { soaked } from "../../setup/soak.ts"
import { type AnyGame, market, marketData, race, raid, tower } from "./games.ts"

beforeEach(() => {
  for (const name of ["error", "log"] as const) vi.spyOn(console, name).mockImplementation(() => {})
})
afterEach(() => void vi.restoreAllMocks())

const copy = (value: any): any =>
  Array.isArray(value)
    ? value.map(copy)
    : typeof value === "object" && value !== null
    ? Object.fromEntries(Object.entries(value).map(([key, part]) => [key, copy(part)]))
    : value

/** Stores copies, as a database does. Otherwise the reducer's changes in place would reach its undo history. */
const storageOf = (game: AnyGame, numPlayers: number, setupData: unknown) => {
  const created = createMatch({ game, numPlayers, setupData: copy(setupData), unlisted: false })
  assert("metadata" in created)
  const kept = { ...created, state: copy(created.initialState) as State, log: [] as Array<unknown> }
  const storage = Object.assign(Object.create(Sync.prototype), {
    fetch: () => copy(kept),
    setMetadata: () => {},
    setState: (_id: string, state: State, deltalog: ReadonlyArray<unknown> = []) => {
      // It also stores the state after an invalid move, with whatever that has changed in place.
      if (state._stateID === kept.state._stateID) return
      kept.state = copy(state)
      kept.log.push(...copy(deltalog))
    }
  })
  return { kept, storage }
}

/** As JSON, without the APIs that boardgame.io leaks for plugins that have no `flush`. */
const textOf = (state: State): string =>
  JSON.stringify({
    G: state.G,
    ctx: state.ctx,
    plugins: Object.fromEntries(Object.entries(state.plugins).map(([name, { data }]) => [name, { data }])),
    _stateID: state._stateID,
    _undo: state._undo,
    _redo: state._redo
  })

/** A node refuses a move that throws, but a test room passes the error on. */
const reasonOf = (send: () => string | null): string | null => {
  try {
    return send()
  } catch (error) {
    return String(error)
  }
}

const argument = fc.oneof(
  { weight: 6, arbitrary: fc.integer({ min: 0, max: 4 }) },
  fc.constantFrom<unknown>(
    "bid",
    "trade",
    "mourn",
    "discard",
    null,
    { next: "1" },
    { all: "discard" },
    { b: 1, a: [2] }
  )
)

const step = fc.record({
  kind: fc.nat(19),
  choice: fc.nat(),
  args: fc.array(argument, { maxLength: 1 }),
  /** Mostly an active player, or little would happen. */
  player: fc.nat(),
  isAnybody: fc.nat(7).map((n) => n === 3),
  isStale: fc.nat(9).map((n) => n === 3)
})

const games: Record<string, { make: () => AnyGame; setupData?: unknown; reaches: ReadonlyArray<string> }> = {
  market: { make: market, setupData: marketData, reaches: ["bid", "buy", "nap", "endPhase", "setPhase", "gameover"] },
  raid: {
    make: raid,
    reaches: ["draw", "roll", "attack", "muster", "discard", "sigh", "stale discard", "setStage", "UNDO"]
  },
  tower: { make: tower, reaches: ["stack", "shake", "mark", "UNDO", "REDO", "endTurn", "disabled", "plugin"] },
  race: { make: race, reaches: ["run", "pass", "setActivePlayers", "endGame", "gameover"] }
}

test.each(Object.entries(games))(
  "%s plays as on boardgame.io's server",
  async (_name, { make, reaches, setupData }) => {
    const rules = fromBoardgameIO(make())
    const game = ProcessGameConfig(make())
    const filter = getFilterPlayerView(game)
    const reached = new Set<string>()
    const steps = fc.array(step, { maxLength: 120, size: "max" })

    const property = fc.property(fc.integer({ min: 2, max: 3 }), steps, async (numPlayers, all) => {
      const ids = Array.from({ length: numPlayers }, (_, id) => String(id))
      const { kept, storage } = storageOf(game, numPlayers, setupData)
      let sent: any
      const master = new Master(game, storage, { send: (data) => sent = data, sendAll: () => {} })
      // The seats are in the opposite order to the `playerID`s.
      const room = testRoom(rules, { players: ids })
      const seatOf = (id: string): number => numPlayers - Number(id)
      assert.isNull(room.moves(1).create({ numPlayers, setupData }))
      for (const playerID of ids) assert.isNull(room.moves(seatOf(playerID)).claim({ playerID }))

      const compare = async (): Promise<void> => {
        await master.onSync("match", null)
        const { view } = room
        for (const id of [null, ...ids]) {
          const theirs = filter(id, sent).args[1] as { state: State; log: unknown }
          const own = id === null ? null : room.privateView(seatOf(id))
          assert.equal(textOf(JSON.parse((own ?? view).state!)), textOf(theirs.state))
          const log = view.log.map((text, at) => JSON.parse(own?.log[at] ?? text))
          assert.deepEqual(log, JSON.parse(JSON.stringify(theirs.log)))
          const first = filter(id, { type: "update", args: ["match", kept.initialState] }).args[1] as State
          assert.equal(textOf(JSON.parse((own ?? view).initial!)), textOf(first))
        }
      }

      await compare()
      for (const { args, choice, isAnybody, isStale, kind, player } of all) {
        const { _stateID, ctx, G } = kept.state
        const active = ids.filter((id) => game.flow.isPlayerActive(G, ctx, id))
        const from = isAnybody || active.length === 0 ? ids : active
        const playerID = from[player % from.length]!
        const open = game.moveNames.filter((name) => game.flow.getMove(ctx, name, playerID))
        const names = kind < 2 ? game.flow.eventNames : kind < 3 || open.length === 0 ? game.moveNames : open
        const name = names[choice % names.length]!
        const stateID = _stateID - Number(isStale)
        const request: Request = kind < 15
          ? { type: kind < 2 ? "GAME_EVENT" : "MAKE_MOVE", name, args, stateID }
          : { type: kind < 18 ? "UNDO" : "REDO", stateID }

        const reason = reasonOf(() => room.moves(seatOf(playerID)).play(request))
        if (request.type === "GAME_EVENT" && !game.flow.enabledEventNames.includes(name)) {
          assert.isString(reason)
          if (reason!.includes("disabled")) reached.add("disabled")
        } else {
          const payload = "name" in request ? { type: name, args: copy(args) } : { type: null, args: null }
          const action = { type: request.type, payload: { ...payload, playerID } }
          await master.onUpdate(action as never, stateID, "match", playerID).catch(() => {})
          assert.equal(reason === null, kept.state._stateID > _stateID, `${JSON.stringify(request)}: ${reason}`)
        }
        if (reason === null) reached.add(`${isStale ? "stale " : ""}${"name" in request ? name : request.type}`)
        if (reason?.includes("plugin referee")) reached.add("plugin")
        if (kept.state.ctx.gameover !== undefined) reached.add("gameover")
        await compare()
      }
    })
    await fc.assert(property, { numRuns: soaked(20, 500) })
    assert.includeMembers([...reached], [...reaches])
  }
)
