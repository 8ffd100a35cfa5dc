/** The keys of `players.update` on PostgreSQL, where several servers write at once. */
import { Effect } from "effect"
import { assert, test } from "vitest"
import { game, Schema } from "../../../src/entries/games.ts"
import * as PlayerStore from "../../../src/layers/server/players/PlayerStore.ts"
import { PlayerTables } from "../../../src/layers/server/players/PlayerTables.ts"
import { refuse } from "../../../src/server/index.ts"
import { playersIn } from "../../layers/server/storage/postgresPlayers.ts"
import { hasPostgres, postgres } from "./postgres.ts"

const Bank = game({
  State: Schema.Struct({}),
  setup: () => ({}),
  moves: { look: () => {} },
  Saved: Schema.Struct({ gold: Schema.Int }),
  savedDefaults: { gold: 0 }
})

test.skipIf(!hasPostgres)("a key has one outcome on all servers (needs PostgreSQL)", async () => {
  const { url } = await postgres()
  const server = Effect.map(
    playersIn(url, "game/test"),
    (database) => PlayerStore.make(new PlayerTables(database, "bank/test"), Bank, null)
  )
  await Effect.gen(function*() {
    const [one, other] = yield* Effect.all([server, server])
    const outcomeOf = Effect.match({ onSuccess: () => "done", onFailure: ({ detail }: { detail: string }) => detail })
    const reject = (key: string) => outcomeOf(one.update("ada", () => refuse("No\0'."), key))
    const earn = (key: string) => outcomeOf(other.update("ada", (saved) => (saved as { gold: number }).gold++, key))
    assert.deepEqual([yield* reject("first"), yield* earn("first")], ["No\ufffd'.", "No\ufffd'."])

    let gold = 0
    for (let count = 0; count < 20; count++) {
      const outcomes = yield* Effect.all([earn(`${count}`), reject(`${count}`)], { concurrency: 2 })
      assert.equal(outcomes[0], outcomes[1])
      if (outcomes[0] === "done") gold++
    }
    assert.deepEqual((yield* one.read("ada"))!.saved, { gold })
  }).pipe(Effect.scoped, Effect.runPromise)
})
