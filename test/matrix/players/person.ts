/** A game in which each player has a secret, and the means to tell stories about one person on several devices. */
import { Schema } from "effect"
import type { GameRoom } from "../../../src/browser/client/index.ts"
import { authHeaders } from "../../../src/browser/client/players.ts"
import { game } from "../../../src/entries/games.ts"
import { hashOf } from "../../../src/layers/server/players/PlayerTables.ts"
import type { PlayersClient, ServerHooks } from "../../../src/server/index.ts"
import type { JoinOptions } from "../harness/Driver.ts"
import type { Options } from "../ways.ts"
import { type Stage, staged } from "./stage.ts"

const dayMs = 86_400_000

export const Letters = game({
  name: "letters",
  tickRate: 2,
  lifetime: { roomMs: 30 * dayMs },
  replays: { keepMs: dayMs },
  State: Schema.Struct({ moves: Schema.Int }),
  Saved: Schema.Struct({ wins: Schema.Int, bag: Schema.Array(Schema.String) }),
  savedDefaults: { wins: 0, bag: [] },
  setup: () => ({ moves: 0 }),
  moves: { play: (state) => void state.moves++, win: (_state, ctx) => ctx.end({ winner: ctx.seat }) },
  view: (state) => state,
  privateView: (_state, seat) => `the secret of seat ${seat}`,
  settle: (saved, result, seat) => void (result.winners.includes(seat) && saved.wins++),
  mergeSaved: (saved, guest) => {
    saved.wins += guest.wins
    saved.bag.push(...guest.bag)
  },
  leaderboards: { wins: (saved) => saved.wins }
})

export type Page = GameRoom<typeof Letters>

export const lettersWith = (changes: object): typeof Letters =>
  game({ ...Letters.definition, ...changes } as never) as never

export interface Cast {
  readonly stage: Stage
  /** The backend's client, of whichever server has last run `onAuth`. */
  readonly players: () => Promise<PlayersClient<typeof Letters>>
  readonly enter: (device: string, room: string, options?: JoinOptions) => Promise<Page>
  readonly saved: (device: string, token?: string | null) => Promise<typeof Letters["~types"]["saved"]>
  /** The id of the first guest of this device, who is created. */
  readonly guestOf: (device: string) => Promise<string>
}

/** A token is an account's id, which a space and a name may follow. */
export const cast = (
  rules: typeof Letters,
  tell: (cast: Cast) => Promise<void>,
  options: Options = { nodes: ["server"] }
): Promise<void> => {
  let given: PlayersClient<typeof Letters>
  const hooks: ServerHooks = {
    guests: true,
    onAuth: ({ players, token }) => {
      given = players as never
      const [id, name] = token!.split(" ")
      return { id: id!, name }
    }
  }
  return staged(rules, (stage) =>
    tell({
      stage,
      players: () => stage.player("the backend's device", "backend").then(() => given),
      enter: (device, room, more) => stage.open(device, { room, ...more }) as never,
      saved: async (device, token) => (await stage.player(device, token)).saved as never,
      guestOf: async (device) => {
        await stage.player(device)
        const { authorization } = await authHeaders({ ...stage.browserOf(device), game: rules })
        return `guest:${hashOf(`guest 0 ${authorization.slice(-32)}`)}`
      }
    }), { ...options, hooks })
}
