// oxlint-disable no-explicit-any -- The state of an earlier version has no type.
import type { Context } from "hostless/games"

// In game.ts, set `version: 2` and add `migrations`.
export const migrations = {
  1: (old: any, ctx: Context) => {
    // Version 1 counted down in `step`, ten times a second.
    if (old.turn === null) ctx.after(old.timer * 100, "nextHand")
    ctx.turn(old.turn ?? [], { ms: old.turn === null ? null : old.timer * 100 })
    // A finished match keeps its winner.
    if (ctx.stage === "over") ctx.end()
    ctx.lobby.chat = old.chat
    // The names, the options, the turn and the generator are now in the context.
    const { deck, faceDown, hands, moves, pile, players, suspect, top } = old
    const points = Object.fromEntries(Object.keys(players).map((seat) => [seat, players[seat].points]))
    return { deck, faceDown, hands, log: moves, pile, points, suspect, top }
  }
}
