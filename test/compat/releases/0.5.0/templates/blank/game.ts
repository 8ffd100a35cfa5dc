import { define, refuse, Schema } from "hostless/games"

/** Players add 1 to 3 to a count, but never twice in a row. The one who reaches 21 wins. */
export default define({
  name: "my-blank",
  State: Schema.Struct({ count: Schema.Int, lastSeat: Schema.NullOr(Schema.Int) }),
  Action: Schema.Struct({ add: Schema.Literal(1, 2, 3) }),
  initial: () => ({ count: 0, lastSeat: null }),
  onAction: ({ count, lastSeat }, { add }, seat) => {
    if (seat === lastSeat) return refuse("Wait for another player, or open a second tab.")
    return { count: count >= 21 ? add : count + add, lastSeat: seat }
  }
})
