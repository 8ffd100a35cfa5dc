import { Schema } from "effect"
import { define, refuse } from "hostless/games"

const State = Schema.Struct({ sticks: Schema.Int, lastSeat: Schema.Int, chat: Schema.Array(Schema.String) })
const Take = Schema.TaggedStruct("take", { count: Schema.Literal(1, 2, 3) })
const Chat = Schema.TaggedStruct("chat", { text: Schema.String.pipe(Schema.maxLength(200)) })

const say = (state: typeof State.Type, line: string) => ({ ...state, chat: [...state.chat, line].slice(-20) })

export const Sticks = define({
  name: "sticks",
  version: 1,
  tickRate: 10,
  ordering: "tick",
  seats: { min: 2, max: 2 },
  State,
  Input: Schema.Null,
  Action: Schema.Union(Take, Chat),
  initial: (): typeof State.Type => ({ sticks: 21, lastSeat: 0, chat: [] }),
  join: (state) => state,
  leave: (state) => state,
  onAction: (state, action, seat) => {
    if (action._tag === "chat") return say(state, `Seat ${seat}: ${action.text}`)
    if (seat === state.lastSeat) return refuse("It is not your turn.")
    if (action.count > state.sticks) return refuse(`Only ${state.sticks} sticks are left.`)
    return { ...state, sticks: state.sticks - action.count, lastSeat: seat }
  },
  onSpectatorAction: (state, action, name) =>
    action._tag === "chat" ? say(state, `${name}: ${action.text}`) : refuse("Spectators can only chat."),
  view: (state) => state,
  outcome: (state) => ({ standings: [], winner: null, over: state.sticks === 0 })
})
