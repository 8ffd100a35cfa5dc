import { connect, listReplays } from "hostless/client"
import { game as defineGame, Schema } from "hostless/games"

declare const draw: (view: unknown) => void
declare const slider: HTMLInputElement

const game = defineGame({
  State: Schema.Struct({ winner: Schema.NullOr(Schema.Int) }),
  setup: () => ({ winner: null }),
  replays: { keepMs: 7 * 24 * 3_600_000 },
  moves: { win: (_, ctx) => ctx.end({ winner: ctx.seat }) }
})

const room = await connect({ game })

const id = room.result?.replay
if (id !== undefined) {
  const past = await connect({ game, replay: id })
  past.onView(draw)
  past.subscribe(() => {
    slider.max = String(past.playback.durationMs)
    slider.value = String(past.playback.positionMs)
  })
  slider.oninput = () => past.seek(slider.valueAsNumber)
}

for (const { endedAtMs, id, players, result } of await listReplays({ game, limit: 10 })) {
  console.log(id, new Date(endedAtMs), players, result)
}

defineGame({
  State: Schema.Struct({ points: Schema.Int }),
  setup: () => ({ points: 0 }),
  version: 2,
  migrations: { 1: (old) => ({ points: old.score }) },
  replays: {
    keepMs: 7 * 24 * 3_600_000,
    convert: { view: (old, version) => version === 1 ? { points: old.score } : old }
  }
})
