/** A game that uses everything a server file and a lobby offer. */
import { fatal } from "../../../../src/core/host/faults/Revision.ts"
import { type AnyGame, game, move, moveForEveryone, Schema } from "../../../../src/entries/games.ts"
import type { Definition } from "../../../setup/definition.ts"

const Strings = Schema.Record({ key: Schema.String, value: Schema.String })

const mayBuy = (random: () => number) =>
  random() < 0.3 ? { move: "buy", arg: { item: Math.floor(random() * 1e6) } } as const : null

/** The shop without matches. */
export const market = (ordering: "tick" | "committed", changes: Definition = {}): AnyGame =>
  game({
    name: "shop",
    tickRate: 10,
    ordering,
    State: Schema.Struct({
      ids: Strings,
      teams: Strings,
      log: Schema.Array(Schema.String),
      sales: Schema.Int,
      winner: Schema.NullOr(Schema.Int)
    }),
    actionBytesMax: 15_360,
    Effect: Schema.Struct({ seat: Schema.Int, item: Schema.Int, sale: Schema.Int }),
    Answer: Schema.Int,
    AccountData: Schema.NullOr(Schema.Struct({ rank: Schema.Int })),
    setup: ({ lobby }) => ({ ids: {}, teams: lobby ?? {}, log: [], sales: 0, winner: null }),
    join: ({ ids }, ctx) => {
      const account = ctx.account(ctx.seat)
      ids[ctx.seat] = `${account?.id}/${account?.data?.rank}`
    },
    leave: ({ ids }, { seat }) => void delete ids[seat],
    step: () => {},
    moves: {
      buy: move(Schema.Struct({ item: Schema.Int, times: Schema.optional(Schema.Int) }), (state, bought, ctx) => {
        const { item, times = 1 } = bought
        for (let left = times; left > 0; left--) ctx.emit({ seat: ctx.seat, item, sale: state.sales++ })
      }),
      team: move(Schema.String, ({ teams }, team, { seat }) => void (teams[seat] = team)),
      cheer: moveForEveryone(Schema.String, ({ log }, text) => void log.push(text)),
      kick: move(Schema.Struct({ seat: Schema.Int, wins: Schema.optional(Schema.Boolean) }), (state, kicked, ctx) => {
        ctx.remove(kicked.seat)
        if (kicked.wins !== true) return
        state.winner = ctx.seat
        ctx.end()
      }),
      lock: move(Schema.Boolean, (_state, isLocked, ctx) => ctx.lock(isLocked)),
      win: (state, ctx) => {
        state.winner = ctx.seat
        ctx.end()
      },
      fail: () => {
        throw fatal("a mistake that ends the room")
      }
    },
    onAnswer: (state, { item }, answer) => {
      state.log = [...state.log, `${item}: ${answer.ok ? answer.value : answer.reason}`].slice(-8)
    },
    scores: ({ winner }) => winner === null ? {} : { [winner]: 1 },
    bot: ({ random }) => mayBuy(random),
    ...changes as {}
  })

/** The lobby's state lists the teams that players have picked. */
export const shopWith = (changes: Definition): AnyGame =>
  market("tick", {
    Options: Schema.Struct({ size: Schema.Int.pipe(Schema.between(1, 8)) }),
    defaults: { size: 2 },
    players: ({ size }) => ({ min: Math.min(2, size), max: size }),
    absence: "forfeit",
    pauseWhenAway: false,
    lateJoin: true,
    lobby: {
      State: Strings,
      setup: () => ({}),
      moves: {
        pick: move(Schema.String, (teams, team, { seat }) => void (teams[seat] = team)),
        resize: move(Schema.Int, (_teams, size, ctx) => {
          if (ctx.seat !== ctx.players[0]!.seat) return ctx.refuse("Not now.")
          ctx.setOptions({ size })
        }),
        expel: move(Schema.Int, (_teams, seat, ctx) => ctx.remove(seat))
      }
    },
    bot: ({ random, view }) => view.sales > 40 ? { move: "win" } : mayBuy(random),
    ...changes
  })

export const shop = shopWith({})

/** The shop with a seat for every simulated player. */
export const mall = shopWith({ defaults: { size: 8 } })
