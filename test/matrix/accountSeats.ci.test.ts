import { assert, it } from "vitest"
import { rulesFor } from "./ledger/game.ts"
import { modes } from "./modes.ts"
import { story } from "./ways.ts"

const hooks = { onAuth: () => ({ id: "ada" }) }

it("an account keeps its seat if the event that returned it never reaches a majority", () =>
  story("Raft", rulesFor(modes.Raft), hooks, async (running, world) => {
    const { seat } = await running.join("phone", { token: "ada" })
    running.close("phone")
    const host = await running.host()
    await world.sleep(500)
    running.cut(host)
    const joining = running.join("laptop", { token: "ada", through: host })
    world.after(2_000, () => running.heal())
    const laptop = await joining
    await running.settle()
    await laptop.moves.play!({ move: "back" })
    assert.equal(laptop.seat, seat)
  }))
