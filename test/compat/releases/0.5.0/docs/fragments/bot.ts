import { define, Schema } from "hostless/games"

export default define({
  name: "count",
  State: Schema.Struct({ count: Schema.Int, lastSeat: Schema.Int }),
  Action: Schema.Int.pipe(Schema.between(1, 3)),
  initial: () => ({ count: 0, lastSeat: 0 }),
  onAction: ({ count }, add, seat) => ({ count: count + add, lastSeat: seat }),
  bot: {
    start: 0,
    // Waits for 20 ticks after another player's move, and then adds 1 to 3.
    think: (view, seat, waited, random) => {
      if (view.lastSeat === seat) return { input: null, memory: 0 }
      if (waited < 20) return { input: null, memory: waited + 1 }
      return { input: null, memory: 0, action: 1 + Math.floor(random() * 3) }
    }
  }
})
