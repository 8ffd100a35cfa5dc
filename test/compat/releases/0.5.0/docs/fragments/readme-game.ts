import { define, Schema } from "hostless/games"

export default define({
  name: "tug",
  State: Schema.Struct({ rope: Schema.Int }),
  Action: Schema.Literal("pull"),
  initial: () => ({ rope: 0 }),
  onAction: ({ rope }, _pull, seat) => ({ rope: rope + (seat % 2 === 1 ? 1 : -1) })
})
